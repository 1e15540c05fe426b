<#
.SYNOPSIS
Times a failover test on a real cluster, and writes a record for "clustersim judge".
.DESCRIPTION
This script only observes. It shows each step with its command, undo and hazard, and you perform it in
another window. Run the script on a computer that no step affects, as a user who can read the cluster,
connect to the databases and log in to XProtect. It needs Windows PowerShell 5.1 or PowerShell 7, and the
module FailoverClusters. The commands of the steps are for this computer, too.

It uses your Windows identity, checks certificates, and asks only the addresses in $Drill or those that you
give it. It writes one new file, which has the design and no password or token. Ctrl-C loses nothing of it.
Its exit status is 0 if the drill is complete, 1 if it was stopped, and 2 if a check before it failed.

It was tested with PowerShell 7 against a stand-in, and has not been run on a real cluster yet. Please send
your first record to the authors of clustersim, or tell them what went wrong.
.PARAMETER Record
The file to write. It must not exist. The default is record.jsonl, or record-2.jsonl and so on.
.PARAMETER CheckOnly
Shows the steps and makes the checks, and then ends.
.PARAMETER Interval
The seconds between two polls of a probe. Each poll of LogIn is a log-in to XProtect.
.PARAMETER TimeLimit
The seconds in which a service must answer. A slower one counts as unavailable.
.PARAMETER Without
Probes to leave out: SqlServer, LogIn, Api, Events.
.PARAMETER ManagementServer
The address of the Management Server, in place of that of the design: https://vms.example.com
.PARAMETER SqlServer
The same of SQL Server: sql.example.com\INSTANCE or sql.example.com,1433
.PARAMETER TrustSqlCertificate
Encrypts the connection to SQL Server, and accepts its certificate unchecked. That is for SQL Server's default
certificate, which is self-signed and new at each start. All other certificates are still checked.
.PARAMETER SqlWithoutEncryption
Connects to SQL Server without asking for encryption, and so without checking its certificate.
.PARAMETER Perform
For a laboratory: a script block that performs each step in your place. It gets the step's entry in $Drill.
It must return as soon as the step has begun, or once it has finished if the step is Awaited.
.PARAMETER Remark
A sentence for the record and its reports.
#>
[CmdletBinding(PositionalBinding = $false)]
param(
    [string]$Record,
    [switch]$CheckOnly,
    [ValidateRange(0.2, 60)][double]$Interval = 1,
    [ValidateRange(1, 120)][int]$TimeLimit = 5,
    [string[]]$Without = @(),
    [string]$ManagementServer,
    [string]$SqlServer,
    [switch]$TrustSqlCertificate,
    [switch]$SqlWithoutEncryption,
    [scriptblock]$Perform,
    [string]$Remark
)
$ErrorActionPreference = 'Stop'

# ---- The steps, and what is watched. The commands here are text: the script never runs them. ----

$Drill = @{}

# ---- The probes. Each returns what it sees. If it throws, its answer is "unknown", never "down". ----

$askCluster = { param($With, $Memory)
    $ErrorActionPreference = 'Stop'
    # The cluster's own name moves, too, so a node is asked. If it hangs, the next poll asks the next one.
    foreach ($attempt in $With.Nodes) {
        $node = $With.Nodes[[int]$Memory.Next % $With.Nodes.Count]
        $Memory.Next++
        try {
            $nodes = @(Get-ClusterNode -Cluster $node)
            $groups = @(Get-ClusterGroup -Cluster $node)
            $resources = @(Get-ClusterResource -Cluster $node)
            if (-not $Memory.Name) {
                $Memory.Witness = "$((Get-ClusterQuorum -Cluster $node).QuorumResource)"
                $Memory.Name = "$((Get-Cluster -Name $node).Name)"
            }
        } catch { $failure = $_; continue }
        $Memory.Next--
        $found = @{}
        foreach ($one in $nodes) { $found["node/$($one.Name)"] = "$($one.State)" }
        foreach ($one in $groups) { $found["group/$($one.Name)"] = "$($one.State) on $($one.OwnerNode)" }
        foreach ($one in $resources) { $found["resource/$($one.Name)"] = "$($one.State) on $($one.OwnerNode)" }
        $states = [ordered]@{}
        foreach ($part in $With.Parts) {  # with the spelling of the design
            $state, $owner = $found[$part.Id.Split('/')[0] + '/' + $part.Name] -split ' on ', 2
            if ($owner) { $state += ' on ' + @($With.Nodes -eq $owner; $owner)[0] }
            if ($state) { $states[$part.Id] = $state }
        }
        $roles = @($groups | Where-Object { "$($_.GroupType)" -notin 'Cluster', 'AvailableStorage' })
        return @{ Seen = [ordered]@{ states = $states }; Name = $Memory.Name
            Nodes = @($nodes | ForEach-Object { "$($_.Name)" }); Roles = @($roles | ForEach-Object { "$($_.Name)" })
            Witness = $found["resource/$($Memory.Witness)"]
            Resources = @($resources | ForEach-Object { @{ Name = "$($_.Name)"; Type = "$($_.ResourceType)"
                        Role = "$($_.OwnerGroup)"; State = "$($_.State)" } }) }
    }
    throw $failure
}

$askSqlServer = { param($With)
    $ErrorActionPreference = 'Stop'
    # Only these errors say that the server or a database is away: timeouts, network errors, a server that
    # starts or stops, and a database that is offline or recovering. A refused log-in is the probe's own problem.
    $away = -2, -1, 2, 53, 64, 121, 233, 258, 1225, 10053, 10054, 10060, 10061, 10065, 6005, 17142, 18401,
        596, 823, 904, 911, 921, 922, 926, 927, 941, 942, 945, 952, 976, 983, 988, 4060
    function Test-Call([scriptblock]$Call) {
        try { $null = & $Call; return $true } catch {
            for ($cause = $_.Exception; $cause; $cause = $cause.InnerException) {
                if ($cause.GetType().Name -eq 'SqlException' -and $away -contains $cause.Number) { return $false }
            }
            throw
        }
    }
    $settings = New-Object Data.SqlClient.SqlConnectionStringBuilder
    $settings['Data Source'] = 'tcp:' + $With.Server
    $settings['Integrated Security'] = $true
    $settings['Encrypt'] = $With.Encrypt
    $settings['TrustServerCertificate'] = $With.Trust
    # Asks all addresses at once, as an offline one costs 21 s. Older clients refuse that for a named instance.
    $settings['MultiSubnetFailover'] = $With.Server -notmatch '\\'
    $settings['Connect Timeout'] = $With.TimeLimit
    $settings['Pooling'] = $false  # a pool would repeat an error for up to a minute
    $connection = New-Object Data.SqlClient.SqlConnection $settings.ConnectionString
    try {
        $isOpen = Test-Call { $connection.Open() }
        $works = [ordered]@{}
        foreach ($name in $With.Databases) {
            $works["database/$name"] = $isOpen -and "$($connection.State)" -eq 'Open' -and (Test-Call {
                    $query = $connection.CreateCommand()
                    $query.CommandTimeout = $With.TimeLimit
                    $query.CommandText = 'SELECT TOP 1 1 FROM [' + $name.Replace(']', ']]') + '].sys.objects'
                    $query.ExecuteScalar()
                })
        }
    } finally { $connection.Dispose() }
    if (-not $With.Role) { return @{ Seen = [ordered]@{ works = $works } } }
    $serves = @{ $With.Role = $isOpen -and @($works.Values) -notcontains $false }
    if ($With.IsInstance) { $works[$With.Role] = $isOpen }  # a listener answers before its group does
    @{ Seen = [ordered]@{ works = $works; serves = $serves } }
}

$askXProtect = { param($With, $Memory)
    $ErrorActionPreference = 'Stop'
    Add-Type -AssemblyName System.Net.Http
    # The status of the answer and its text. The status is 0 if the server is away or too slow.
    function Send-Request([string]$Path, [string]$Token, [string]$Form) {
        $request = New-Object Net.Http.HttpRequestMessage -Property @{ RequestUri = $With.Address + $Path }
        if ($Token) { $null = $request.Headers.TryAddWithoutValidation('Authorization', "Bearer $Token") }
        if ($Form) {
            $request.Method = [Net.Http.HttpMethod]::Post
            $request.Content = New-Object Net.Http.StringContent $Form, $null, 'application/x-www-form-urlencoded'
        }
        try {
            $response = $client.SendAsync($request, $deadline.Token).GetAwaiter().GetResult()
            return [int]$response.StatusCode, $response.Content.ReadAsStringAsync().GetAwaiter().GetResult()
        } catch {
            $causes = @(for ($cause = $_.Exception; $cause; $cause = $cause.InnerException) {
                    $cause.GetType().Name; "$($cause.SocketErrorCode)"; "$($cause.Status)" })
            $own = 'AuthenticationException', 'TrustFailure', 'NetworkDown', 'NetworkUnreachable'
            $away = 'TaskCanceledException', 'OperationCanceledException', 'ConnectionRefused', 'ConnectionReset',
                'TimedOut', 'HostUnreachable', 'ConnectionClosed', 'IOException', 'HttpIOException'
            if (@($causes | Where-Object { $own -contains $_ }).Count -or
                -not @($causes | Where-Object { $away -contains $_ }).Count) { throw }
            return 0, ''
        }
    }
    function Test-Status([int]$Status, [string]$Path) {
        if ($Status -eq 200) { return $true }
        if ($Status -eq 0 -or $Status -ge 500) { return $false }
        throw "$($With.Address)$Path answers with HTTP $Status."
    }
    function Get-Token {  # nothing if the Identity Provider is away
        $form = 'grant_type=windows_credentials&client_id=GrantValidatorClient'
        $status, $text = Send-Request '/IDP/connect/token' '' $form
        if (-not (Test-Status $status '/IDP/connect/token')) { return }
        if ($text -notmatch '"access_token"\s*:\s*"([\w.~+/=-]+)"') { throw 'The answer to the log-in has no token.' }
        $Memory.Age = [Diagnostics.Stopwatch]::StartNew()
        $Matches[1]
    }
    $handler = New-Object Net.Http.HttpClientHandler -Property @{
        UseDefaultCredentials = $true; AllowAutoRedirect = $false; UseProxy = $false }
    $client = New-Object Net.Http.HttpClient $handler
    $deadline = New-Object Threading.CancellationTokenSource (1000 * $With.TimeLimit)
    try {
        if ($With.IsLogIn -or -not $Memory.Token) { $Memory.Token = Get-Token }
        if (-not $Memory.Token -and -not $With.IsLogIn) { throw 'The probe cannot log in.' }
        $works = $false
        if ($Memory.Token) {  # a token alone proves only the Identity Provider
            $status, $null = Send-Request $With.Path $Memory.Token
            if ($status -eq 401) { $Memory.Token = $null }
            $works = Test-Status $status $With.Path
        }
        if ($works -and $Memory.Age.Elapsed.TotalMinutes -gt 5) {  # so that the token outlasts an outage
            $Memory.Token = @(Get-Token; $Memory.Token)[0]
        }
    } finally { $client.Dispose(); $deadline.Dispose() }
    @{ Seen = [ordered]@{ works = @{ $With.Subject = $works } } }
}

# Runs beside the script, once for each probe. A poll that hangs is left behind.
$watch = { param($Probe, $Shared)
    $ErrorActionPreference = 'Stop'
    $memory = @{}
    $hanging = @()
    while (-not $Shared.IsOver) {
        $from = $Shared.Clock.ElapsedMilliseconds
        $limit = $Probe.LimitMs
        try {
            $hanging = @($hanging | Where-Object { -not $_.IsCompleted })
            if ($hanging.Count -ge 10) { throw 'Ten earlier polls still hang.' }
            if (-not $shell) {
                $shell = [PowerShell]::Create().AddScript($Probe.Code).AddArgument($Probe.With).AddArgument($memory)
                $limit += 15000  # to load modules
            }
            $shell.Streams.ClearStreams()
            $call = $shell.BeginInvoke()
            if (-not $call.AsyncWaitHandle.WaitOne($limit)) {
                $hanging += $call
                $null = $shell.BeginStop($null, $null)
                $shell = $null
                throw "The probe gave no answer within $($limit / 1000) s."
            }
            $answer = $shell.EndInvoke($call)[0]
        } catch { $answer = @{ Seen = @{ unknown = $_.Exception.GetBaseException().Message } } }
        $to = $Shared.Clock.ElapsedMilliseconds
        $Shared.Answers[$Probe.Name] = $answer
        if ($Shared.Writer -and $from -ge $Shared.Zero) {
            $seen = ConvertTo-Json -Compress $answer.Seen
            $new = if ($seen -cne $written -or $answer.Seen.unknown) { ',' + $seen.Substring(1) } else { '}' }
            if ($new -ne '}') { $Shared.Changed = $to - $Shared.Zero }
            $written = $seen
            $Shared.Writer.WriteLine('{"probe":"' + $Probe.Name + '","from_ms":' + ($from - $Shared.Zero) +
                ',"to_ms":' + ($to - $Shared.Zero) + $new)
            $Shared.Recorded[$Probe.Name] = $true
        }
        $next = $from + $Shared.IntervalMs
        while (-not $Shared.IsOver -and ($rest = $next - $Shared.Clock.ElapsedMilliseconds) -gt 0) {
            Start-Sleep -Milliseconds ([Math]::Min($rest, 200))
        }
    }
    if ($hanging | Where-Object { -not $_.IsCompleted }) { $Shared.Hangs = $true }
}

function Get-Probe {
    $limit = 1000 * $TimeLimit
    if ($Drill.Cluster) { @{ Name = 'Cluster'; Code = "$askCluster"; LimitMs = $limit; With = $Drill } }
    $limit += 2000  # the other probes keep to the time limit themselves
    if ($Drill.SqlServer) {
        $address = if ($SqlServer) { $SqlServer } else { $Drill.SqlServer }
        @{ Name = 'SqlServer'; Code = "$askSqlServer"; LimitMs = $limit; Address = $address
            With = @{ Server = $address; Encrypt = -not $SqlWithoutEncryption; IsInstance = $Drill.IsInstance
                Trust = [bool]$TrustSqlCertificate; TimeLimit = $TimeLimit; Databases = $Drill.Databases
                Role = $Drill.SqlRole } }
    }
    $address = $(if ($ManagementServer) { $ManagementServer } else { "$($Drill.ManagementServer)" }) -replace '/+$'
    if ($address -notmatch '^https?://') { $address = "http://$address" }
    $cameras = '/api/rest/v1/cameras?page=0&size=1'
    $paths = [ordered]@{ LogIn = $cameras; Api = $cameras; Events = '/api/rest/v1/events?page=0&size=1' }
    foreach ($name in $paths.Keys | Where-Object { $Drill[$_] }) {
        @{ Name = $name; Code = "$askXProtect"; LimitMs = $limit; Address = $address; With = @{ Address = $address
                Path = $paths[$name]; Subject = $Drill[$name]; IsLogIn = $name -eq 'LogIn'; TimeLimit = $TimeLimit } }
    }
}

# ---- The checks before the drill. Each returns a sentence for everything that is wrong. ----

# Roles, and resources in roles, that the design lacks. Only a service must have its name: a disk, for example,
# may stand for one of the design's disks in its role. Addresses and names keep no data.
function Get-Stranger($Answer) {
    $known = @($Drill.Parts | ForEach-Object { $_.Name }) + $Drill.NotSimulated
    $Answer.Roles | Where-Object { $known -notcontains $_ } | ForEach-Object { "the role $_" }
    $spare = @{}
    foreach ($part in $Drill.Parts | Where-Object { $_.Type -and -not $Answer.Seen.states[$_.Id] }) {
        if ($part.Type -notlike 'Generic *') { $spare["$($part.Role)/$($part.Type)"]++ }
    }
    foreach ($one in $Answer.Resources | Where-Object { $known -notcontains $_.Name }) {
        if ($Answer.Roles -notcontains $one.Role -or $known -notcontains $one.Role) { continue }
        if ($one.Type -match ' Address$|Network Name$' -or $spare["$($one.Role)/$($one.Type)"]-- -gt 0) { continue }
        "the resource $($one.Name) in $($one.Role)"
    }
}

function Test-ClusterAnswer($Answer) {
    if ($Answer.Name -ne $Drill.Cluster) { "The cluster is called $($Answer.Name), and not $($Drill.Cluster)." }
    $Answer.Nodes | Where-Object { $Drill.Nodes -notcontains $_ } | ForEach-Object { "The design lacks the node $_." }
    if ($Drill.HasWitness -and "$($Answer.Witness)" -notlike 'Online on *') {
        'The design has a witness, but the cluster has none that is Online.'
    }
    $Answer.Resources | Where-Object { $_.State -eq 'Failed' } | ForEach-Object { "$($_.Name) is Failed." }
    if (-not $Drill.ForLaboratory) {
        Get-Stranger $Answer | ForEach-Object {
            "The design lacks $_, so the steps are not known to be safe for it. Import the cluster again." }
    }
    foreach ($part in $Drill.Parts) {
        $state, $owner = $Answer.Seen.states[$part.Id] -split ' on ', 2
        if (-not $state) {
            $missing = "The cluster has no $($part.Id.Split('/')[0]) called $($part.Name)."
            if ($part.Needed) { $missing } else { Write-Host "$missing It is not watched." }
        } elseif ($part.State -and ($part.State -split ' or ') -notcontains $state) {
            "$($part.Name) is $state, but the scenario starts with it $($part.State)."
        } elseif ($part.Owner -and $part.Owner -ne $owner) {
            "$($part.Name) is on $owner, but the scenario starts with it on $($part.Owner). Move it there."
        }
    }
}

function Test-Probe($Probe) {
    $answer = $Shared.Answers[$Probe.Name]
    $what = "The probe $($Probe.Name)" + $(if ($Probe.Address) { " ($($Probe.Address))" })
    $remedy = if ($Probe.Name -ne 'Cluster') { " To go on without it, add -Without $($Probe.Name)." }
    if ($answer.Seen.unknown -and $Probe.With.Encrypt -and -not $Probe.With.Trust) {
        $remedy = " If SQL Server has its default, self-signed certificate, add -TrustSqlCertificate.$remedy"
    }
    if ($answer.Seen.unknown) { return "$what does not work: $($answer.Seen.unknown.TrimEnd('. ')).$remedy" }
    if ($Probe.Name -eq 'Cluster') { return Test-ClusterAnswer $answer }
    $down = @($answer.Seen.works.Keys | Where-Object { -not $answer.Seen.works[$_] }) -replace '^\w+/'
    if ($down) { "$what finds $($down -join ', ') unavailable.$remedy" }
}

# ---- The drill ----

function Get-Time { $Shared.Clock.ElapsedMilliseconds - $Shared.Zero }

function Write-Line($Members) { $Shared.Writer.WriteLine((ConvertTo-Json -Compress $Members)) }

function Show-Step($Step) {
    Write-Host "`nStep $($Step.Number) of $($Drill.Steps.Count): $($Step.Text)"
    if ($Step.Laboratory) { Write-Host "  ONLY FOR A LABORATORY. $($Step.Laboratory)" -ForegroundColor Red }
    foreach ($name in 'Check', 'Command', 'Undo', 'Hazard') {
        $text = $Step[$name]
        if ($TrustSqlCertificate) {
            $text = $text -replace 'Invoke-Sqlcmd (?=-)', 'Invoke-Sqlcmd -TrustServerCertificate '
        }
        if ($text) { Write-Host "  ${name}: $text" }
    }
}

function Test-Seen($Step) {
    foreach ($probe in $probes) {
        $seen = $Shared.Answers[$probe.Name].Seen
        if ($Step.UntilState -like '*working' -and $seen.works -and $seen.works.Contains($Step.UntilSubject)) {
            return $seen.works[$Step.UntilSubject] -eq ($Step.UntilState -eq 'working')
        }
        if ($Step.UntilState -notlike '*working' -and $seen.states) {
            $state, $owner = $seen.states[$Step.UntilSubject] -split ' on ', 2
            return $state -eq $Step.UntilState -and (-not $Step.UntilOwner -or $owner -eq $Step.UntilOwner)
        }
    }
}

function Wait-Until([scriptblock]$IsDue) {  # and shows meanwhile which services come and go
    while (-not (& $IsDue)) {
        foreach ($watcher in $watchers | Where-Object { $_.Call.IsCompleted }) {
            $null = $watcher.Shell.EndInvoke($watcher.Call)  # throws what ended it, such as a full disk
        }
        foreach ($probe in $probes) {
            $seen = $Shared.Answers[$probe.Name].Seen
            $now = if (@($seen.works.Values) -contains $false) { 'unavailable' } else { 'available' }
            if ($seen.unknown) { $now = 'unknown' }
            if ($Shared.Writer -and $now -ne $probe.Shown) {
                Write-Host "  $(Get-Date -Format HH:mm:ss) $($probe.Name) is $now."
                $probe.Shown = $now
            }
        }
        Start-Sleep -Milliseconds 50
    }
}

function Wait-Time([long]$Due, [string]$What) {
    $rest = $Due - (Get-Time)
    if ($rest -gt 2000) { Write-Host "`n$What at $((Get-Date).AddMilliseconds($rest).ToString('HH:mm:ss'))." }
    Wait-Until { (Get-Time) -ge $Due }
}

# Whether all services work, all parts have their states from before the steps, and nothing has changed for a while.
function Test-Recovered($Before) {
    if ((Get-Time) -lt $Shared.Changed + $Drill.QuietMs) { return $false }
    foreach ($probe in $probes) {
        $seen = $Shared.Answers[$probe.Name].Seen
        if ($seen.unknown -or @($seen.works.Values) -contains $false) { return $false }
        foreach ($id in $Before.Keys | Where-Object { $seen.states }) {
            if (($seen.states[$id] -replace ' on .*') -ne ($Before[$id] -replace ' on .*')) { return $false }
        }
    }
    $true
}

function Wait-Enter([string]$Prompt) {
    if ($null -eq (Read-Host "  $Prompt")) { throw 'Nobody is there to press Enter.' }
}

function Invoke-Step($Step) {
    $due = 0
    if ($Step.UntilSubject) {
        $awaited = "$($Step.UntilSubject -replace '^\w+/') is $($Step.UntilState)"
        Write-Host "`nStep $($Step.Number) waits until $awaited."
        $limit = (Get-Time) + $Drill.LengthMs
        Wait-Until { (Test-Seen $Step) -or (Get-Time) -gt $limit }
        if ((Get-Time) -gt $limit) { throw "No poll has shown that $awaited." }
        $due = Get-Time
    } elseif ($Step.After) { $due = $Drill.Steps[$Step.After - 1].Time }
    Wait-Time ($due + $Step.DelayMs) "Step $($Step.Number) is due"
    Show-Step $Step
    if (-not $Perform) { Wait-Enter 'Get ready, press Enter, and perform the step at once' }
    $Step.Time = $from = Get-Time
    $line = [ordered]@{ step = $Step.Id; from_ms = $from }
    if ($Step.Remark) { $line.remark = $Step.Remark }
    Write-Line $line
    if ($Perform) { $null = & $Perform $Step.Clone() }
    elseif ($Step.Awaited) { Wait-Enter 'Press Enter when it has finished' }
    else { Wait-Enter 'Press Enter as soon as it has begun' }
    $line.to_ms = Get-Time
    if ($Step.Awaited) { $Step.Time = $line.to_ms }
    Write-Line $line
}

function Get-RecordPath {
    $name = if ($Record) { $Record } else { 'record.jsonl' }
    for ($number = 2; -not $Record -and (Test-Path -LiteralPath $name); $number++) { $name = "record-$number.jsonl" }
    $ExecutionContext.SessionState.Path.GetUnresolvedProviderPathFromPSPath($name)
}

function Open-Record([string]$Path, [string]$Scenario) {
    $file = [IO.File]::Open($Path, 'CreateNew', 'Write', 'Read')
    $writer = New-Object IO.StreamWriter $file -Property @{ AutoFlush = $true; NewLine = "`n" }
    $head = [ordered]@{ drill = 1; started = [DateTime]::UtcNow.ToString('s') + 'Z'; interval_ms = $Shared.IntervalMs }
    if ($Remark) { $head.remark = $Remark }
    $writer.WriteLine((ConvertTo-Json -Compress $head))
    $writer.WriteLine($Scenario)
    $Shared.Zero = $Shared.Clock.ElapsedMilliseconds
    $Shared.Writer = [IO.TextWriter]::Synchronized($writer)
}

function Invoke-Drill([string]$Scenario) {
    Write-Host $Drill.Title
    foreach ($step in $Drill.Steps) { Show-Step $step }
    Write-Host ''
    if ($Drill.LeftOut) { Write-Host $Drill.LeftOut }
    $Drill.Limits | ForEach-Object { Write-Host $_ }
    Write-Host ('The steps are only known to be safe if the cluster is as the design says. This script does not ' +
        'check its settings, replicas, storage paths, other software or backups. Do that first, by the ' +
        "preparation in the acceptance test plan (clustersim assess --test-plan).`nChecking the probes ...")
    Wait-Until { $Shared.Answers.Count -eq $probes.Count }
    $path = Get-RecordPath
    $problems = @(foreach ($probe in $probes) { Test-Probe $probe })
    $problems += @($left | Where-Object { 'SqlServer', 'LogIn', 'Api', 'Events' -notcontains $_ } |
            ForEach-Object { "-Without takes SqlServer, LogIn, Api and Events, not $_." })
    if (-not $probes) { $problems += 'No probe is left.' }
    if (Test-Path -LiteralPath $path) { $problems += "$path exists. Name a new file with -Record." }
    foreach ($problem in $problems) { Write-Warning $problem }
    if ($problems) { Write-Host 'The drill has not begun.'; return 2 }
    if ($CheckOnly) { Write-Host "The script's checks have passed."; return 0 }
    Open-Record $path $Scenario
    Write-Host "The script's checks have passed. The record is $path."
    Wait-Until { $Shared.Recorded.Count -eq $probes.Count -and (Get-Time) -gt 3 * $Shared.IntervalMs }
    $before = $Shared.Answers.Cluster.Seen.states
    foreach ($step in $Drill.Steps) { Invoke-Step $step }
    $last = if ($Drill.Steps) { $Drill.Steps[-1].Time } else { 0 }
    $latest = $last + $Drill.WatchAfterMs
    Write-Host ("`nThe drill ends once everything has been back for $($Drill.QuietMs / 1000) s, and at " +
        "$((Get-Date).AddMilliseconds($latest - (Get-Time)).ToString('HH:mm:ss')) at the latest.")
    $earliest = $last + $Drill.WatchLeastMs + $Drill.QuietMs
    Wait-Until { (Get-Time) -ge $latest -or ((Get-Time) -ge $earliest -and (Test-Recovered $before)) }
    $Shared.End = 'complete'
    Write-Host "`nThe drill is complete. Next: clustersim judge $(Split-Path -Leaf $path) --report measured.pdf"
    0
}

$Shared = [hashtable]::Synchronized(@{ Clock = [Diagnostics.Stopwatch]::StartNew(); IntervalMs = [int](1000 * $Interval)
        Answers = [hashtable]::Synchronized(@{}); Recorded = [hashtable]::Synchronized(@{}); End = 'stopped' })
$left = @($Without -split ',' | ForEach-Object { $_.Trim() })
$probes = @(Get-Probe | Where-Object { $_.Name -eq 'Cluster' -or $left -notcontains $_.Name })
$watchers = @(foreach ($probe in $probes) {
        $probe.Shown = 'available'
        $shell = [PowerShell]::Create().AddScript("$watch").AddArgument($probe).AddArgument($Shared)
        @{ Shell = $shell; Call = $shell.BeginInvoke() }
    })
try {
    # The record begins with the scenario and its design, so that "clustersim judge" needs no other file.
    exit (Invoke-Drill 'THE SCENARIO')
} catch {
    Write-Warning "The drill was stopped: $($_.Exception.GetBaseException().Message)"
    exit 1
} finally {
    $Shared.IsOver = $true
    if ($Shared.Writer) {
        $end = Get-Time
        foreach ($watcher in $watchers) { $null = $watcher.Call.AsyncWaitHandle.WaitOne(1000 * $TimeLimit + 20000) }
        Write-Line ([ordered]@{ end = $Shared.End; to_ms = $end })
        $Shared.Writer.Dispose()
        if ($Shared.Hangs) { Write-Host 'The record is saved. A poll still hangs, and PowerShell will wait for it.' }
    }
    foreach ($step in $Drill.Steps | Where-Object { $_.Undo -and $null -ne $_.Time }) {
        Write-Host "To undo step $($step.Number), unless a later step has: $($step.Undo)"
    }
}
