# Proves from the syntax tree that a drill's script changes nothing but its record. $Template is the script
# without its data, and each of $Scripts must add nothing to it but tables of constants.
param([string]$Template, [Parameter(ValueFromRemainingArguments)][string[]]$Scripts)
trap { Write-Host "FAILED: $_ $($_.ScriptStackTrace)"; exit 1 }
. $PSScriptRoot/../collector/syntax.ps1 $Template

function Get-Parts([string]$Type) { $parts.Where({ $_.GetType().Name -eq $Type }) }

# Whoever adds a command, method or type makes sure that it changes nothing, and that 5.1 has it.
$own = (Get-Parts FunctionDefinitionAst).Name
$commands = Get-Parts CommandAst
Expect commands ($commands.ForEach({ $_.GetCommandName() }).Where({ $_ -and $_ -notin $own }) | Sort-Object -Unique) (
    'Add-Type ConvertTo-Json ForEach-Object Get-Cluster Get-ClusterGroup Get-ClusterNode Get-ClusterQuorum ' +
    'Get-ClusterResource Get-Date New-Object Read-Host Split-Path Start-Sleep Test-Path Where-Object Write-Host Write-Warning')
Expect 'script blocks that it calls' $commands.Where({ -not $_.GetCommandName() }).ForEach({ $_.CommandElements[0].Extent.Text }) (
    '$Call $IsDue $Perform')
Expect 'assemblies' $commands.Where({ $_.GetCommandName() -eq 'Add-Type' }).Extent.Text 'Add-Type -AssemblyName System.Net.Http'
Expect 'objects' ($commands.Where({ $_.GetCommandName() -eq 'New-Object' }).ForEach({ $_.CommandElements[1].Extent.Text }) | Sort-Object) (
    'Data.SqlClient.SqlConnection Data.SqlClient.SqlConnectionStringBuilder IO.StreamWriter Net.Http.HttpClient ' +
    'Net.Http.HttpClientHandler Net.Http.HttpRequestMessage Net.Http.StringContent Threading.CancellationTokenSource')
$calls = Get-Parts InvokeMemberExpressionAst
Expect methods ($calls.ForEach({ $_.Member.Extent.Text }) | Sort-Object -Unique) (
    'AddArgument AddMilliseconds AddScript BeginInvoke BeginStop ClearStreams Clone Contains Create CreateCommand Dispose ' +
    'EndInvoke ExecuteScalar GetAwaiter GetBaseException GetResult GetType GetUnresolvedProviderPathFromPSPath Min Open ' +
    'ReadAsStringAsync Replace SendAsync Split StartNew Substring Synchronized ToString Trim TrimEnd TryAddWithoutValidation ' +
    'WaitOne WriteLine')
Expect 'code for other runspaces' $calls.Where({ $_.Member.Value -eq 'AddScript' }).ForEach({ $_.Arguments.Extent.Text }) (
    '$Probe.Code "$watch"')
Expect 'code of probes' (Get-Parts HashtableAst).KeyValuePairs.Where({ $_.Item1.Value -eq 'Code' }).Item2.Extent.Text (
    '"$askCluster" "$askSqlServer" "$askXProtect"')
Expect queries (Get-Parts AssignmentStatementAst).Where({ $_.Left.Extent.Text -like '*CommandText' }).Right.Extent.Text (
    "'SELECT TOP 1 1 FROM [' + `$name.Replace(']', ']]') + '].sys.objects'")
Expect redirections (Get-Parts FileRedirectionAst) ''

# All that a script does: its nodes without constants, and without the tables and lists that hold them.
function Get-Behaviour([string]$Path) {
    $errors = $null
    $tree = [Management.Automation.Language.Parser]::ParseFile($Path, [ref]$null, [ref]$errors)
    Expect "syntax errors in $Path" $errors ''
    $data = 'ArrayExpressionAst', 'CommandExpressionAst', 'ConstantExpressionAst', 'HashtableAst', 'PipelineAst',
        'StatementBlockAst', 'StringConstantExpressionAst'
    foreach ($node in $tree.FindAll({ $true }, $true)) {
        if ($node.GetType().Name -notin $data -and $node.Extent.Text -notin '$true', '$false') { $node.GetType().Name }
    }
}
foreach ($one in $Scripts) { Expect "code beyond the template in $one" ("$(Get-Behaviour $one)" -eq "$(Get-Behaviour $Template)") $true }
exit [int]($problems -gt 0)
