# Runs the collector against the mock, once for each case, and checks what it writes. Each case
# leaves a folder of its name in $Work.
param([string]$Script, [string]$Work)
$env:COMPUTERNAME = 'NODE1'
Import-Module $PSScriptRoot/FailoverClusters -DisableNameChecking -WarningAction Ignore -ErrorAction Stop
trap { Write-Host "FAILED: $_ $($_.ScriptStackTrace)"; exit 1 }

# ---- Its text ----

. $PSScriptRoot/syntax.ps1 $Script

# Whoever adds a command, parameter or method makes sure that it changes nothing, and that 5.1 has it.
$own = $parts.Where({ $_.GetType().Name -eq 'FunctionDefinitionAst' }).Name
$commands = $parts.Where({ $_.GetType().Name -eq 'CommandAst' }).ForEach({ $_.GetCommandName() })
Expect 'commands other than Get-*' ($commands.Where({ $_ -and $_ -notin $own -and $_ -notlike 'Get-*' }) | Sort-Object -Unique) (
    'ConvertTo-Json ForEach-Object Invoke-Command New-Object Test-Path Where-Object Write-Host Write-Warning')
Expect 'commands of sections' $parts.Where({
    $_.GetType().Name -eq 'CommandAst' -and $_.GetCommandName() -eq 'Section' -and $_.CommandElements[2].Value -notlike 'Get-*' }) ''
Expect parameters ($parts.Where({ $_.GetType().Name -eq 'CommandParameterAst' }).ParameterName | Sort-Object -Unique) (
    'ArgumentList Compress ComputerName Depth Destination ErrorAction ErrorVariable Filter FilterXPath LiteralPath LogName Node Oldest ScriptBlock TimeSpan')
Expect methods ($parts.Where({ $_.GetType().Name -eq 'InvokeMemberExpressionAst' }).Member.Value | Sort-Object -Unique) (
    'AddDays AppendAllLines Close Combine CreateDirectory Exists Fill GetFiles GetFileSystemInfos GetUnresolvedProviderPathFromPSPath ' +
    'Insert Matches Open ReadBytes Substring ToString ToUniversalTime ToXml Trim Write WriteAllText')

# ---- Its runs ----

function Get-Files([string]$Case) { [IO.Directory]::GetFiles("$Work/$Case").ForEach({ [IO.Path]::GetFileName($_) }) | Sort-Object }
function Get-Content([string]$Case) { (Get-Files $Case).ForEach({ [IO.File]::ReadAllText("$Work/$Case/$_") }) -join "`n" }

# Returns the configuration. $Failures: each recorded step with its object, or a number of objects.
function Test-Case([string]$Case, [string[]]$Failing, [string]$Failures, [int]$Status, [string]$Culture = 'de-DE', [switch]$Odd, [int]$Days = 7,
    [switch]$Replicated, [switch]$System) {
    [cultureinfo]::CurrentCulture = $Culture
    Reset-Mock -Failing $Failing -Odd:$Odd -Replicated:$Replicated -System:$System -Disks "$Work/.disks"
    $printed = & $Script -Destination "$Work/$Case" -Days $Days *>&1
    Expect "${Case}: exit status" $LASTEXITCODE $Status
    $export = ConvertFrom-Json ([IO.File]::ReadAllText("$Work/$Case/configuration.json"))
    $recorded = foreach ($step in $export.Failures | Group-Object Step) {
        if ($step.Count -gt 4) { "$($step.Name) x$($step.Count)" } else { $step.Group.ForEach({ "$($_.Step) $($_.Object)".Trim() }) }
    }
    Expect "${Case}: failures" ($recorded -join ', ') $Failures
    Expect "${Case}: printed failures" @($printed -match ' failed: ').Count $export.Failures.Count
    Expect "${Case}: failures without a reason" $export.Failures.Where({ -not $_.Error }) ''
    Expect "${Case}: errors that nothing caught" @($printed).Where({ $_ -is [Management.Automation.ErrorRecord] }) ''
    Expect "${Case}: what to do next" @($printed -match 'clustersim import').Count 1
    Expect "${Case}: how to get the cmdlets" @($printed -match 'RSAT-Clustering-PowerShell').Count $Status
    Expect "${Case}: secrets" ([regex]::Matches((Get-Content $Case), '.*(SECRET|PSComputerName|ResourceData).*')) ''
    $export
}

$null = Test-Case system -System
$export = Test-Case healthy -Culture en-US
Expect files (Get-Files healthy) 'configuration.json events.jsonl NODE1_cluster.log NODE2_cluster.log VMS.ERRORLOG VMS.ERRORLOG.1'
Expect 'the copy of the ERRORLOG' (Get-FileHash "$Work/healthy/VMS.ERRORLOG").Hash (Get-FileHash "$Work/.disks/shared/ERRORLOG").Hash
Expect 'a list of one' (ConvertTo-Json -Compress $export.Groups[3].PreferredOwners) '["NODE1"]'
Expect 'an empty list' (ConvertTo-Json -Compress $export.Groups[1].PreferredOwners) '[]'
Expect 'no dependency' (ConvertTo-Json $export.Resources[0].DependencyExpression) '""'
Expect 'enumerations' $export.Groups.GroupType '2 1 9999 108'
foreach ($culture in 'de-DE', 'th-TH') {
    $null = Test-Case $culture -Culture $culture
    Expect "${culture}: the same files" ((Get-Content $culture) -ceq (Get-Content healthy)) $true
}

$before = Get-Content healthy
$null = & $Script -Destination "$Work/healthy" *>&1
Expect 'a folder with files' "$LASTEXITCODE $((Get-Content healthy) -ceq $before)" '2 True'

$export = Test-Case 'odd [1]' -Odd -Days 90
Expect 'odd: files' (Get-Files 'odd [1]') ('configuration.json events.jsonl NODE1.example.local_cluster.log NODE1.PSA.ERRORLOG ' +
    'NODE2.example.local_cluster.log VMS.ERRORLOG VMS.ERRORLOG.1 VMS.ERRORLOG.2')
Expect 'odd: a clustered service of another maker' $export.Services.Where({ $_.Name -eq 'ArchivDienst' }).SystemName NODE2
Expect 'odd: names' $export.Groups[0, 4].Name "Verf$([char]0xFC)gbarer Speicher Akten [a-z]*"

$export = Test-Case replicated -Replicated
Expect 'replicas, as each instance sees them' $export.Replicas.replica_server_name 'NODE1\VMS NODE2\VMS NODE1\VMS NODE2\VMS'
Expect 'databases in no group' $export.Databases.Where({ -not $_.group_name }).name 'master master'
$null = Test-Case one-replica 'SQL NODE1' 'Replicas NODE1.VMS' -Replicated

foreach ($command in 'Get-ClusterQuorum', 'Get-ClusterNetwork', 'Get-ClusterNetworkInterface', 'Get-ClusterSharedVolume', 'Get-ClusterFaultDomain') {
    $null = Test-Case $command $command $command
}
$null = Test-Case Get-Cluster Get-Cluster Get-Cluster 1
$null = Test-Case Get-ClusterNode Get-ClusterNode 'ERRORLOG VMS, Get-ClusterNode' 1
$null = Test-Case Get-ClusterGroup Get-ClusterGroup Get-ClusterGroup 1
$null = Test-Case Get-ClusterResource Get-ClusterResource Get-ClusterResource 1
$null = Test-Case Get-ClusterOwnerNode Get-ClusterOwnerNode 'Get-ClusterOwnerNode x18'
$null = Test-Case Get-ClusterParameter Get-ClusterParameter 'Get-ClusterParameter x14'
$export = Test-Case Get-ClusterResourceDependency Get-ClusterResourceDependency 'Get-ClusterResourceDependency x14'
Expect 'an unknown dependency' ($null -eq $export.Resources[1].DependencyExpression) $true
$export = Test-Case one-dependency 'Get-ClusterResourceDependency Log Server' 'Get-ClusterResourceDependency Log Server'
Expect 'the next dependency' $export.Resources[-1].DependencyExpression '([XProtect Name])'
$null = Test-Case Get-ClusterLog Get-ClusterLog 'Get-ClusterLog NODE1, Get-ClusterLog NODE2'
$null = Test-Case Get-CimInstance 'Get-CimInstance NODE1' 'Win32_NetworkAdapterConfiguration NODE1, Win32_Service NODE1'
$null = Test-Case Get-IscsiConnection 'Get-IscsiConnection NODE2', 'Get-Service NODE1' 'Get-IscsiConnection NODE1, Get-IscsiConnection NODE2'
$logs = 'Get-WinEvent NODE2 System, Get-WinEvent NODE2 Microsoft-Windows-FailoverClustering/Operational'
$null = Test-Case Get-WinEvent 'Get-WinEvent NODE2' $logs
$null = Test-Case one-event 'Get-WinEvent NODE1 System', 'Get-WinEvent NODE2 System' 'Get-WinEvent NODE1 System, Get-WinEvent NODE2 System'
Expect 'the other events' (Get-FileHash "$Work/one-event/events.jsonl").Hash (Get-FileHash "$Work/healthy/events.jsonl").Hash
$null = Test-Case Get-ItemProperty Get-ItemProperty 'ERRORLOG NODE1, ERRORLOG NODE2'
$null = Test-Case disk-offline Disk 'ERRORLOG VMS'
$null = Test-Case node-down Invoke-Command, 'Get-ClusterLog NODE2' (
    "ERRORLOG NODE2, ERRORLOG VMS, Get-ClusterLog NODE2, Get-IscsiConnection NODE2, $logs, Win32_NetworkAdapterConfiguration NODE2, Win32_Service NODE2")
$all = -split 'Get-Cluster Get-ClusterFaultDomain Get-ClusterGroup Get-ClusterNetwork Get-ClusterNetworkInterface Get-ClusterNode
    Get-ClusterQuorum Get-ClusterResource Get-ClusterSharedVolume'
$null = Test-Case service-down $all "ERRORLOG VMS, $($all -join ', ')" 1

$env:COMPUTERNAME = $null
Reset-Mock -Failing Get-ClusterNode, Get-ClusterLog -Disks "$Work/.disks"
$printed = & $Script -Destination "$Work/.unnamed" *>&1
Expect 'without COMPUTERNAME' @($printed -like "Get-ClusterLog $([Environment]::MachineName) failed*").Count 1
exit [int]($problems -gt 0)
