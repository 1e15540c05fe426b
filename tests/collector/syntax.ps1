# Checks that Windows PowerShell 5.1 can read a script. It is dot-sourced, and leaves Expect, $problems
# and the nodes of the syntax tree in $parts.
param([string]$Script)
$problems = 0

function Expect([string]$What, $Found, $Expected) {
    if ("$Found" -ceq "$Expected") { return }
    Write-Host "FAILED: ${What}: expected '$Expected', found '$Found'"
    $script:problems++
}

$errors = $null
$tree = [Management.Automation.Language.Parser]::ParseFile($Script, [ref]$null, [ref]$errors)
$parts = $tree.FindAll({ $true }, $true)
Expect 'syntax errors' $errors ''
Expect 'lines beyond 120 columns' ([IO.File]::ReadAllLines($Script).Where({ $_.Length -gt 120 })) ''
Expect 'characters beyond ASCII' ([IO.File]::ReadAllBytes($Script) -gt 126) ''
Expect 'syntax that Windows PowerShell 5.1 lacks' $parts.Where({
    $_.GetType().Name -in 'TernaryExpressionAst', 'PipelineChainAst' -or $_.NullConditional -or $_.Background -or $_.CleanBlock -or
    "$($_.Operator)" -like 'QuestionQuestion*' -or
    ($_.GetType().Name -eq 'ConstantExpressionAst' -and $_.Extent.Text -match '^\d+(u|ul|us|uy|y|s|n)$|^0b') -or
    ($_.GetType().Name -like '*String*ExpressionAst' -and $_.Extent.Text -cmatch '`(e|u\{)') }) ''

