# The mock's cluster: two nodes, a SQL Server failover cluster instance, and XProtect in a role.
$Unset = [uint32]::MaxValue
$XProtect = [ordered]@{
    'Management Server' = 'Milestone XProtect Management Server'
    'Event Server'      = 'MilestoneEventServerService'
    'Log Server'        = 'Milestone XProtect Log Server'
    'Data Collector'    = 'Milestone XProtect Data Collector Server'
}

function New-Group([string]$Name, [GroupType]$Type, $Owners = @()) {
    $isEmpty = $Type -eq 'AvailableStorage'
    $group = [pscustomobject]@{
        Name = $Name; GroupType = $Type; IsCoreGroup = $Type -lt 100; OwnerNode = $Nodes[1]; Cluster = $Cluster
        State = [ClusterGroupState][int]$isEmpty; PersistentState = [uint32]!$isEmpty; Priority = 2000u
        FailoverThreshold = $Unset; FailoverPeriod = 6u; AutoFailbackType = 0u; FailbackWindowStart = $Unset; FailbackWindowEnd = $Unset
        AntiAffinityClassNames = [Collections.Specialized.StringCollection]::new()
        PreferredSite = [Collections.Specialized.StringCollection]::new(); Description = 'SECRET'; Mock = @{ Owners = @($Owners) }
    }
    $script:Groups += $group
    $group
}

function Add-Resource($Group, [string]$Name, [string]$Type, [string]$Needs, $Parameters) {
    $script:Resources += [pscustomobject]@{
        Name = $Name; OwnerGroup = $Group; OwnerNode = $Group.OwnerNode; State = [ClusterResourceState]::Online; Cluster = $Cluster
        ResourceType = [pscustomobject]@{ Name = $Type; DisplayName = 'SECRET, because it is translated' }
        PersistentState = 1u; SeparateMonitor = $Type -like 'SQL*'; LooksAlivePollInterval = $Unset; IsAlivePollInterval = $Unset
        PendingTimeout = 180000u; DeadlockTimeout = 300000u; RestartAction = 2u; RestartThreshold = 1u; RestartPeriod = 900000u
        RestartDelay = 500u; RetryPeriodOnFailure = 3600000u; Description = 'SECRET'
        Mock = @{ Owners = $Nodes; Needs = $Needs; Parameters = $Parameters }
    }
}

function Add-AccessPoint($Group, [string]$AddressResource, [string]$Address, [string]$NameResource, [string]$Name) {
    Add-Resource $Group $AddressResource 'IP Address' '' ([ordered]@{
        Network = $Networks[0].Name; Address = $Address; SubnetMask = '255.255.255.0'; EnableDhcp = 0u })
    Add-Resource $Group $NameResource 'Network Name' "([$AddressResource])" ([ordered]@{
        Name = $Name; DnsName = $Name; HostRecordTTL = 1200u; ResourceData = [Text.Encoding]::ASCII.GetBytes('SECRET'); CreatingDC = 'SECRET' })
}

# DiskVolumeInfo: the number of partitions; then offset, length, number, drive letter and GUID.
function Add-Disk($Group, [string]$Name, [char]$Letter, [long]$Size) {
    $volumes = [byte[]]@(foreach ($field in 1l, 1048576l, $Size, 1, (1 -shl ([int]$Letter - 65)), 0l, 0l) { [BitConverter]::GetBytes($field) })
    Add-Resource $Group $Name 'Physical Disk' '' ([ordered]@{ DiskVolumeInfo = $volumes; DiskArbInterval = 3u; DiskIdGuid = 'SECRET' })
}

function New-Networks {
    $script:Networks = foreach ($n in 1..3) {
        [pscustomobject]@{
            Name = ('Public', 'Heartbeat', 'iSCSI')[$n - 1]; Id = "00000000-0000-4000-8000-00000000000$n"; Address = "10.20.$n.0"
            AddressMask = '255.255.255.0'; Role = [ClusterNetworkRole](3, 1, 0)[$n - 1]; State = [ClusterNetworkState]::Up
            Metric = [uint32](70240, 30240, 70241)[$n - 1]; Description = 'SECRET'
        }
    }
    $script:Interfaces = foreach ($network in $Networks) {
        foreach ($node in $Nodes) {
            [pscustomobject]@{
                Name = "$($node.Name) - $($network.Name)"; Node = $node.Name; Network = $network; Adapter = 'Ethernet Adapter'
                Address = $network.Address -replace '0$', "1$($node.Id)"; DhcpEnabled = 0u; State = [ClusterNetworkState]::Up
            }
        }
    }
}

function Add-Instance {
    $sql = New-Group 'SQL Server (VMS)' Unknown $Nodes
    Add-AccessPoint $sql 'SQL IP Address 1 (SQLVMS)' 10.20.1.21 'SQL Network Name (SQLVMS)' SQLVMS
    Add-Disk $sql 'SQL Disk' S 200GB
    Add-Resource $sql 'SQL Server (VMS)' 'SQL Server' '([SQL Disk]) and ([SQL Network Name (SQLVMS)])' ([ordered]@{
        VirtualServerName = 'SQLVMS'; InstanceName = 'VMS'; HealthCheckTimeout = 60000u; FailureConditionLevel = 3u })
    Add-Resource $sql 'SQL Server Agent (VMS)' 'SQL Server Agent' '([SQL Server (VMS)])' ([ordered]@{ VirtualServerName = 'SQLVMS'; InstanceName = 'VMS' })
}

function New-Cluster {
    $script:Cluster = [pscustomobject]@{
        Name = 'CLUSTER1'; Domain = 'example.local'; Description = 'SECRET'; SharedVolumeSecurityDescriptor = [byte[]](1, 0, 4)
        SameSubnetDelay = 1000u; SameSubnetThreshold = 20u; CrossSubnetDelay = 1000u; CrossSubnetThreshold = 20u
        CrossSiteDelay = 1000u; CrossSiteThreshold = 20u; PreferredSite = ''; ClusSvcHangTimeout = 135u; HangRecoveryAction = 6u
        ClusSvcRegroupTickInMilliseconds = 300u; QuarantineThreshold = 3u; QuarantineDuration = 7200u; DrainOnShutdown = 1u
        ShutdownTimeoutInMinutes = 20u; ClusterGroupWaitDelay = 120u; GroupDependencyTimeout = 600u; DynamicQuorum = 1u
        QuorumArbitrationTimeMax = 20u; WitnessRestartInterval = 15u; ClusterEnforcedAntiAffinity = 0u; LowerQuorumPriorityNodeId = 0u
    }
    $script:Nodes = foreach ($n in 1, 2) {
        [pscustomobject]@{
            Name = "NODE$n"; Id = "$n"; State = [ClusterNodeState]::Up; NodeWeight = 1u; DynamicWeight = 1u; BuildNumber = 20348u
            Manufacturer = 'Example'; Model = 'Server'; SerialNumber = 'SECRET'; Description = 'SECRET'; Cluster = $Cluster
        }
    }
    $script:FaultDomains = foreach ($node in $Nodes) { [pscustomobject]@{ Name = $node.Name; Type = [FaultDomainType]::Node; ParentName = $null } }
    $script:Groups = $script:Resources = $script:Volumes = @()
    New-Networks

    $null = New-Group $(if ($Odd) { "Verf$([char]0xFC)gbarer Speicher" } else { 'Available Storage' }) AvailableStorage
    $core = New-Group $(if ($Odd) { 'Clustergruppe' } else { 'Cluster Group' }) Cluster
    Add-AccessPoint $core 'Cluster IP Address' 10.20.1.20 'Cluster Name' CLUSTER1
    if ($Odd) {
        Add-Resource $core Cloudzeuge 'Cloud Witness' '' ([ordered]@{ AccountName = 'SECRET'; PrimaryKey = 'SECRET'; PrimaryToken = 'SECRET' })
    } else {
        Add-Disk $core 'Witness Disk' Q 1GB
    }
    $script:Quorum = [pscustomobject]@{ Cluster = $Cluster; QuorumResource = $Resources[-1]; QuorumType = [ClusterQuorumType]::Majority }

    if ($Replicated) { Add-AvailabilityGroup } else { Add-Instance }

    $vms = New-Group XProtect GenericService $Nodes[0]
    Add-AccessPoint $vms 'XProtect IP Address' 10.20.1.22 'XProtect Name' XPROTECT
    foreach ($name in $XProtect.Keys) {
        Add-Resource $vms $name 'Generic Service' '([XProtect Name])' ([ordered]@{ ServiceName = $XProtect[$name]; StartupParameters = '-password SECRET' })
    }
    if (-not $Odd) { return }
    $files = New-Group 'Akten [a-z]*' FileServer
    $null = $files.AntiAffinityClassNames.Add('Akten')
    Add-Resource $files 'Export [1]' 'Generic Application' '' ([ordered]@{ CommandLine = 'export.exe /key:SECRET' })
    Add-Resource $files Archiv 'Generic Service' '' ([ordered]@{ ServiceName = 'ArchivDienst' })
    Add-Resource $files "Dateiserver (\\AKTEN) & 'mehr'" 'File Server' '' ([ordered]@{})
    $script:Volumes = [pscustomobject]@{ Name = 'Volume 1'; State = [ClusterResourceState]::Online; OwnerNode = $Nodes[0] }
}

# ---- What Windows knows on the node $Here ----

function Get-Services {
    $state = if ($Here -eq 'NODE2') { 'Running' } else { 'Stopped' }
    $rows = @(
        , ('MSSQL$VMS', 'SQL Server (VMS)', 'EXAMPLE\sql', 'Manual', $state)
        , ('SQLAgent$VMS', 'SQL Server Agent (VMS)', 'EXAMPLE\sql', 'Manual', $state)
        , ('W3SVC', 'World Wide Web Publishing Service', 'LocalSystem', 'Auto', 'Running')
        , ('ClusSvc', 'Cluster Service', 'LocalSystem', 'Auto', 'Running')
        , ('Payroll', 'SECRET', 'SECRET', 'Auto', 'Running')
        if ($Odd -and $Here -eq 'NODE2') { , ('ArchivDienst', 'Archiv', 'LocalSystem', 'Manual', $state) }
        foreach ($name in $XProtect.Keys) { , ($XProtect[$name], "Milestone XProtect $name", 'EXAMPLE\xprotect', 'Manual', $state) }
    )
    foreach ($row in $rows) {
        [pscustomobject]@{ SystemName = $Here; Name = $row[0]; DisplayName = $row[1]; StartName = $row[2]; StartMode = $row[3]; State = $row[4]; PathName = 'SECRET' }
    }
}

function Get-Adapters {
    foreach ($interface in $Interfaces.Where({ $_.Node -eq $Here })) {
        $isPublic = $interface.Network.Name -eq 'Public'
        [pscustomobject]@{
            DNSHostName = $Here; IPAddress = [string[]]$interface.Address; IPSubnet = [string[]]'255.255.255.0'; MACAddress = 'SECRET'
            DefaultIPGateway = $isPublic ? [string[]]'10.20.1.1' : $null
            DNSServerSearchOrder = $isPublic ? [string[]]('10.20.1.5', '10.20.1.6') : $null
        }
    }
}

# NODE2 has the shared disk, unless 'Disk' fails.
function Get-Registry {
    $root = 'HKLM:\SOFTWARE\Microsoft\Microsoft SQL Server'
    $disk = if ($Here -eq 'NODE2' -and $Failing -notcontains 'Disk') { 'shared' } else { 'offline' }
    $keys = @{
        "$root\Instance Names\SQL"                 = [ordered]@{ VMS = 'MSSQL16.VMS' }
        "$root\MSSQL16.VMS\Cluster"                = [ordered]@{ ClusterName = 'SQLVMS' }
        "$root\MSSQL16.VMS\MSSQLServer\Parameters" = [ordered]@{ SQLArg0 = '-dSECRET'; SQLArg1 = "-e$Disks/$disk/ERRORLOG"; SQLArg2 = '-E' }
    }
    if ($Replicated) {
        $keys.Remove("$root\MSSQL16.VMS\Cluster")
        $keys["$root\MSSQL16.VMS\MSSQLServer\Parameters"].SQLArg1 = "-e$Disks/local [1]/ERRORLOG"
    }
    if ($Odd -and $Here -eq 'NODE1') {
        $keys["$root\Instance Names\SQL"].PSA = 'MSSQL16.PSA'
        $keys["$root\MSSQL16.PSA\MSSQLServer\Parameters"] = [ordered]@{ SQLArg0 = "-e$Disks/local [1]/ERRORLOG" }
    }
    $keys
}
