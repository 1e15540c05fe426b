# The mock's availability group. NODE2 has the primary. On NODE1, data movement has been suspended for
# two hours, and XProtect's login is missing. Columns and their types are those of SQL Server 2022.
function Add-AvailabilityGroup {
    $role = New-Group AG1 Unknown $Nodes
    Add-AccessPoint $role AG1_10.20.1.21 10.20.1.21 AG1_SQLVMS SQLVMS
    Add-Resource $role AG1 'SQL Server Availability Group' '([AG1_SQLVMS])' ([ordered]@{
        LeaseTimeout = 30000u; HealthCheckTimeout = 30000u; FailureConditionLevel = 3u; DumpPath = 'SECRET' })
}

function Get-SqlRows([string]$Query) {
    $isPrimary = $Here -eq 'NODE2'
    if ($Query -match 'sys\.availability_replicas') {
        foreach ($node in $Nodes) {
            [ordered]@{ name = 'AG1'; resource_id = 'SECRET'; db_failover = $true; required_synchronized_secondaries_to_commit = 0
                replica_server_name = "$($node.Name)\VMS"; availability_mode_desc = 'SYNCHRONOUS_COMMIT'; failover_mode_desc = 'AUTOMATIC'
                session_timeout = 15; edition = 'Enterprise Edition (64-bit)'; product_version = '16.0.1000.6' }
        }
    } elseif ($Query -match 'sys\.databases') {
        foreach ($name in 'master', 'Surveillance', 'Surveillance_IDP', 'SurveillanceLogServerV2') {
            $row = [ordered]@{ server_name = "$Here\VMS"; name = $name; group_name = 'AG1'; is_suspended = -not $isPrimary
                synchronization_state_desc = $isPrimary ? 'SYNCHRONIZED' : 'NOT SYNCHRONIZING'; seconds_since_commit = $isPrimary ? 1 : 7200 }
            if ($name -eq 'master') { @($row.Keys)[2..5].ForEach({ $row[$_] = [DBNull]::Value }) }
            $row
        }
    } elseif ($Query -match 'sys\.server_principals') {
        foreach ($name in @('EXAMPLE\sql'; if ($isPrimary) { 'EXAMPLE\xprotect' })) { [ordered]@{ server_name = "$Here\VMS"; name = $name } }
    }
}

class SqlDataAdapter {
    [object[]]$Rows
    [int] Fill([Data.DataTable]$Table) {
        foreach ($name in $this.Rows[0].Keys) { $null = $Table.Columns.Add($name, [object]) }
        foreach ($row in $this.Rows) { $null = $Table.Rows.Add([object[]]@($row.Values)) }
        return $this.Rows.Count
    }
}

function New-Object([string]$TypeName, [object[]]$ArgumentList) {
    if ($TypeName -eq 'Data.DataTable') { return , [Data.DataTable]::new() }
    $query, $connection = $ArgumentList
    if ($connection -cne 'Server=.\VMS;Integrated Security=SSPI') { throw "The connection string is invalid: $connection" }
    if ($query -notmatch '^SELECT ' -or $query -match ';|\b(INTO|EXEC)') { throw "The query may change something: $query" }
    if ($Failing -contains "SQL $Here") { throw 'Fehler bei der Anmeldung' }
    [SqlDataAdapter]@{ Rows = @(Get-SqlRows $query) }
}
