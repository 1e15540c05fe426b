# Exports a Windows failover cluster for "clustersim import". Run it on one node, as administrator:
#   powershell -ExecutionPolicy Bypass -File collect.ps1 [-Destination FOLDER] [-Days 7]
# It reads the settings named below, and the last days of cluster.log and of the cluster's events.
# It also reads Windows' events about its own restarts, and about the services of XProtect and SQL Server.
# Of SQL Server, it copies the current ERRORLOG and each older one that was written to in those days.
# It copies them whole: their first lines can be months old.
# With availability groups, it asks each node's SQL Server, as you, for the replicas and for the names
# of the databases and Windows logins. That needs VIEW SERVER STATE and VIEW ANY DEFINITION.
# It reaches the other nodes by PowerShell remoting, and changes no setting.
# It writes one new folder; Get-ClusterLog also renews Cluster\Reports\cluster.log on each node.
# It exports no password, key or command line. But it copies logs as they are: the files contain
# names of computers and accounts, addresses, and whatever programs have logged.
# It was tested with PowerShell 7 against a mock, and has not been run on a real cluster.
param([string]$Destination = 'cluster-export', [ValidateRange(1, 365)][int]$Days = 7)
$ErrorActionPreference = 'Stop'
$PSDefaultParameterValues = @{ '*:ErrorAction' = 'Stop' }
$folder = $ExecutionContext.SessionState.Path.GetUnresolvedProviderPathFromPSPath($Destination)
if ([IO.Directory]::CreateDirectory($folder).GetFileSystemInfos()) {
    Write-Warning "$folder is not empty. Name a new folder with -Destination."; exit 2
}
$now = Get-Date
$thisNode = if ($env:COMPUTERNAME) { $env:COMPUTERNAME } else { [Environment]::MachineName }
$export = [ordered]@{ Format = 'clustersim-collector'; Version = 1
    Collected = $now.ToUniversalTime().ToString('s') + 'Z'; Computer = $thisNode
    UtcOffsetMinutes = [int]([DateTimeOffset]$now).Offset.TotalMinutes; Failures = @() }

function Step([string]$Step, [string]$Of, [scriptblock]$Action) {  # records a failure, and goes on
    try { & $Action } catch {
        $export.Failures += [ordered]@{ Step = $Step; Object = $Of; Error = "$($_.Exception.Message)" }
        Write-Warning "$("$Step $Of".Trim()) failed: $($_.Exception.Message)"
    }
}
function OnNode([string]$Computer, [scriptblock]$Code, [object[]]$With = @()) {
    if ($Computer -eq $thisNode) { & $Code @With }
    else { Invoke-Command -ComputerName $Computer -ScriptBlock $Code -ArgumentList $With }
}
function Plain($Value) {  # enumerations as numbers, other objects by their names
    if ($Value -is [enum]) { [long]$Value } elseif ($Value -is [ValueType]) { $Value }
    elseif ($Value -is [string]) { "$Value" } elseif ($null -ne $Value) { "$($Value.Name)" }
}
filter Pick([string]$Names) {  # only these properties of each object
    $picked = [ordered]@{}
    foreach ($name in -split $Names) {
        if ($_.$name -is [Collections.IEnumerable] -and $_.$name -isnot [string]) {
            $picked[$name] = @(foreach ($one in $_.$name) { Plain $one })
        } elseif ($null -ne $_.$name) { $picked[$name] = Plain $_.$name }
    }
    $picked
}
function Section([string]$Section, [string]$Command, [string]$Properties) {
    Step $Command '' { $export[$Section] = @(& $Command | Pick $Properties) }
}
function Owners($Object) { foreach ($owner in ($Object | Get-ClusterOwnerNode).OwnerNodes) { Plain $owner } }

# ---- What runs on each node ----
$readAdapters = { Get-CimInstance Win32_NetworkAdapterConfiguration -Filter 'IPEnabled=TRUE' }
$readServices = { $inRoles = $args; Get-CimInstance Win32_Service | Where-Object {
    $inRoles -contains $_.Name -or "$($_.Name) $($_.DisplayName)" -match 'SQL|Milestone|XProtect|W3SVC|^ClusSvc ' } }
$readIscsi = { if ((Get-Service MSiSCSI).Status -eq 'Running') { Get-IscsiConnection } }
$readEvents = { param($Log, [long]$Days)
    $query = "*[System[(Provider[@Name='Microsoft-Windows-FailoverClustering'] or " +
        "(Provider[@Name='Microsoft-Windows-Kernel-General'] and (EventID=12 or EventID=13)) or " +  # start and end
        "(Provider[@Name='Microsoft-Windows-Kernel-Power'] and (EventID=41)) or " +  # an unexpected restart
        "(Provider[@Name='User32'] and (EventID=1074)) or " +  # who asked for a restart
        "(Provider[@Name='EventLog'] and (EventID=6008)) or (Provider[@Name='Service Control Manager'] and " +
        "(EventID=7000 or (EventID>=7022 and EventID<=7024) or EventID=7031 or EventID=7034 or EventID=7036))) and " +
        "TimeCreated[timediff(@SystemTime) <= $($Days * 86400000)]]]"
    $found = Get-WinEvent -LogName $Log -FilterXPath $query -Oldest -ErrorAction SilentlyContinue -ErrorVariable bad
    foreach ($e in $found) {  # one event that can't be read is an error, but mustn't cost the others
        if ($e.ProviderName -eq 'Service Control Manager' -and
            "$($e.Properties[0].Value)" -notmatch '^Milestone |XProtect|^SQL Server \(') { continue }
        ConvertTo-Json -Compress ([ordered]@{ Id = $e.Id; Version = $e.Version; Level = $e.Level
            Provider = $e.ProviderName; Log = $Log; Computer = $e.MachineName; ProcessId = $e.ProcessId
            Time = $e.TimeCreated.ToUniversalTime().ToString('o').Substring(0, 23) + 'Z'
            Names = @(foreach ($m in [regex]::Matches($e.ToXml(), '<Data Name=.(\w+)')) { $m.Groups[1].Value })
            Values = @(foreach ($p in $e.Properties) { "$($p.Value)" }); Message = "$($e.Message)" })
    }
    foreach ($one in $bad) { if ($one.FullyQualifiedErrorId -notlike 'NoMatchingEventsFound*') { throw $one } }
}
$findErrorlogs = {  # an instance's start parameter -e names its ERRORLOG
    $root = 'HKLM:\SOFTWARE\Microsoft\Microsoft SQL Server'
    if (-not (Test-Path -LiteralPath "$root\Instance Names\SQL")) { return }
    foreach ($instance in (Get-ItemProperty -LiteralPath "$root\Instance Names\SQL").PSObject.Properties) {
        if ($instance.Name -match '^PS(Path|ParentPath|ChildName|Drive|Provider)$') { continue }
        $start = (Get-ItemProperty -LiteralPath "$root\$($instance.Value)\MSSQLServer\Parameters").PSObject.Properties
        $path = "$(@($start.Value) -clike '-e*')" -replace '^-e *'
        @{ Name = $instance.Name; Path = $path; IsHere = [IO.File]::Exists($path)
            IsShared = Test-Path -LiteralPath "$root\$($instance.Value)\Cluster" }
    }
}
$readErrorlogs = { param([IO.FileInfo]$Current, $Days)
    foreach ($file in $Current.Directory.GetFiles($Current.Name + '*')) {
        $number = $file.Name.Substring($Current.Name.Length)
        $isOld = $file.LastWriteTime -lt (Get-Date).AddDays(-$Days)
        if ($number -and ($number -notmatch '^\.\d+$' -or $isOld)) { continue }
        $reader = [IO.BinaryReader]$file.Open('Open', 'Read', 'ReadWrite, Delete')  # SQL Server goes on writing
        try { while (($bytes = $reader.ReadBytes(1MB)).Length) { @{ Number = $number; Bytes = $bytes } } }
        finally { $reader.Close() }
    }
}
$askSql = { param([string]$Instance, [string]$Query)
    $server = if ($Instance -eq 'MSSQLSERVER') { '.' } else { ".\$Instance" }
    $table = New-Object Data.DataTable
    $null = (New-Object Data.SqlClient.SqlDataAdapter $Query, "Server=$server;Integrated Security=SSPI").Fill($table)
    $table.Rows
}
function Query([string]$Section, [string]$Query, [string]$Columns) {  # the instance $sql on $node
    $export[$Section] += @(OnNode $node $askSql $sql.Name, $Query | Pick $Columns)
}
function Replicas {  # the columns of sys.availability_groups differ between versions
    Query Replicas "SELECT g.*, replica_server_name, availability_mode_desc, failover_mode_desc, session_timeout,
        SERVERPROPERTY('Edition') AS edition, SERVERPROPERTY('ProductVersion') AS product_version
        FROM sys.availability_groups g JOIN sys.availability_replicas r ON r.group_id = g.group_id" 'name db_failover
        required_synchronized_secondaries_to_commit replica_server_name availability_mode_desc failover_mode_desc
        session_timeout edition product_version'
    Query Databases 'SELECT @@SERVERNAME AS server_name, d.name, g.name AS group_name, s.is_suspended,
        s.synchronization_state_desc, DATEDIFF(second, s.last_commit_time, GETDATE()) AS seconds_since_commit
        FROM sys.databases d LEFT JOIN sys.dm_hadr_database_replica_states s ON s.database_id = d.database_id AND
        s.is_local = 1 LEFT JOIN sys.availability_groups g ON g.group_id = s.group_id
        WHERE d.source_database_id IS NULL' 'server_name name group_name is_suspended synchronization_state_desc
        seconds_since_commit'
    Query Logins "SELECT @@SERVERNAME AS server_name, name FROM sys.server_principals
        WHERE type = 'U' AND is_disabled = 0" 'server_name name'
}

try {  # ---- The configuration ----
    Step Get-Cluster '' { $export.Cluster = Get-Cluster | Pick 'Name Domain SameSubnetDelay SameSubnetThreshold
        CrossSubnetDelay CrossSubnetThreshold CrossSiteDelay CrossSiteThreshold PreferredSite ClusSvcHangTimeout
        HangRecoveryAction ClusSvcRegroupTickInMilliseconds QuarantineThreshold QuarantineDuration DrainOnShutdown
        ShutdownTimeoutInMinutes ClusterGroupWaitDelay GroupDependencyTimeout DynamicQuorum QuorumArbitrationTimeMax
        WitnessRestartInterval ClusterEnforcedAntiAffinity LowerQuorumPriorityNodeId' }
    Step Get-ClusterQuorum '' { $export.Quorum = Get-ClusterQuorum | Pick 'QuorumResource QuorumType' }
    Section Nodes Get-ClusterNode 'Name Id State NodeWeight DynamicWeight BuildNumber Manufacturer Model'
    Section Networks Get-ClusterNetwork 'Name Id State Role Address AddressMask Metric'
    Section Interfaces Get-ClusterNetworkInterface 'Name State Node Network Adapter Address DhcpEnabled'
    Section SharedVolumes Get-ClusterSharedVolume 'Name State OwnerNode'
    Section FaultDomains Get-ClusterFaultDomain 'Name Type ParentName'
    Step Get-ClusterGroup '' { $export.Groups = @(foreach ($group in Get-ClusterGroup) {
        $row = $group | Pick 'Name State OwnerNode IsCoreGroup GroupType Priority FailoverThreshold FailoverPeriod
            AutoFailbackType FailbackWindowStart FailbackWindowEnd PersistentState AntiAffinityClassNames PreferredSite'
        Step Get-ClusterOwnerNode $row.Name { $row.PreferredOwners = @(Owners $group) }
        $row
    }) }
    $private = -split 'Address Network SubnetMask EnableDhcp Name DnsName HostRecordTTL RegisterAllProvidersIP
        ServiceName InstanceName VirtualServerName HealthCheckTimeout FailureConditionLevel LeaseTimeout DiskVolumeInfo
        DiskArbInterval DiskRunChkDsk SharePath ArbitrationDelay'
    Step Get-ClusterResource '' { $export.Resources = @(foreach ($resource in Get-ClusterResource) {
        $row = $resource | Pick 'Name State ResourceType OwnerGroup OwnerNode PersistentState SeparateMonitor
            LooksAlivePollInterval IsAlivePollInterval PendingTimeout DeadlockTimeout RestartAction RestartThreshold
            RestartPeriod RestartDelay RetryPeriodOnFailure'
        Step Get-ClusterResourceDependency $row.Name {
            $row.DependencyExpression = "$(($resource | Get-ClusterResourceDependency).DependencyExpression)" }
        Step Get-ClusterOwnerNode $row.Name { $row.PossibleOwners = @(Owners $resource) }
        Step Get-ClusterParameter $row.Name { $export.Parameters += @($resource | Get-ClusterParameter |
            Where-Object { $private -contains $_.Name } | Pick 'Name Value' |
            ForEach-Object { $_.Insert(0, 'Resource', $row.Name); $_ }) }
        $row
    }) }

    # ---- The nodes and their logs ----
    $shared = @{}  # for each clustered SQL Server: whether a node had its disk
    $services = @(foreach ($one in $export.Parameters) { if ($one.Name -eq 'ServiceName') { $one.Value } })
    $hasReplicas = $export.Resources.ResourceType -contains 'SQL Server Availability Group'
    foreach ($node in $(if ($export.Nodes) { $export.Nodes.Name } else { $thisNode })) {
        Write-Host "Reading $node. Its cluster.log can take minutes."
        Step Win32_NetworkAdapterConfiguration $node { $export.Adapters += @(OnNode $node $readAdapters |
            Pick 'DNSHostName IPAddress IPSubnet DefaultIPGateway DNSServerSearchOrder') }
        Step Win32_Service $node { $export.Services += @(OnNode $node $readServices $services |
            Pick 'SystemName Name DisplayName StartName StartMode State') }
        Step Get-IscsiConnection $node { $export.Iscsi += @(OnNode $node $readIscsi |
            Pick 'TargetAddress') }
        Step Get-ClusterLog $node { $written = Get-ClusterLog -Node $node -Destination $folder -TimeSpan ($Days * 1440)
            if (-not $written -and -not [IO.Directory]::GetFiles($folder, "$node*.log")) { throw 'It wrote no file.' } }
        foreach ($log in 'System', 'Microsoft-Windows-FailoverClustering/Operational') {
            [string[]]$lines = @(Step Get-WinEvent "$node $log" { OnNode $node $readEvents $log, $Days })
            if ($lines) { Step Get-WinEvent "$node $log" {
                [IO.File]::AppendAllLines([IO.Path]::Combine($folder, 'events.jsonl'), $lines) } }
        }
        foreach ($sql in Step ERRORLOG $node { OnNode $node $findErrorlogs }) {
            if ($sql.IsShared -and $shared[$sql.Name]) { continue }
            if ($sql.IsShared) { $shared[$sql.Name] = $sql.IsHere; if (-not $sql.IsHere) { continue } }
            $prefix = if ($sql.IsShared) { $sql.Name } else { "$node.$($sql.Name)" }
            if ($hasReplicas -and -not $sql.IsShared) { Step Replicas $prefix { Replicas } }
            Step ERRORLOG $prefix { if (-not $sql.IsHere) { throw "There is no file '$($sql.Path)'." }
                OnNode $node $readErrorlogs $sql.Path, $Days | ForEach-Object {
                    $copy = [IO.File]::Open([IO.Path]::Combine($folder, "$prefix.ERRORLOG$($_.Number)"), 'Append')
                    try { $copy.Write($_.Bytes, 0, $_.Bytes.Length) } finally { $copy.Close() } } }
        }
    }
    foreach ($instance in $shared.Keys) {
        Step ERRORLOG $instance { if (-not $shared[$instance]) { throw 'No node that answered has its disk online.' } }
    }
} finally {
    [IO.File]::WriteAllText([IO.Path]::Combine($folder, 'configuration.json'),
        (ConvertTo-Json $export -Depth 5) + "`n")
}
Write-Host "Wrote $folder. Failed steps: $($export.Failures.Count)."
Write-Host "Copy the folder to your PC, and run: clustersim import FOLDER"
if ($export.Cluster -and $export.Nodes -and $export.Groups -and $export.Resources) { exit 0 }
Write-Warning 'The configuration is incomplete. Run this as administrator, on a node whose Cluster service runs.'
Write-Warning 'If Get-Cluster is unknown there, first run: Install-WindowsFeature RSAT-Clustering-PowerShell'
exit 1
