#!/bin/bash
# tests/collector/powershell.sh FOLDER ARGUMENT…: runs PowerShell, which it installs in FOLDER if the
# machine has none. It keeps its caches there, and calls nobody. Exit status 77: there is none.
keep=$1
if ! pwsh=$(type -P pwsh); then
    pwsh=$keep/powershell/bin/pwsh
    mkdir -p "$keep"
    install=$(dirname -- "${BASH_SOURCE[0]}")/../../tools/install-packages
    if [ ! -x "$pwsh" ] && ! why=$(flock "$keep" "$install" powershell "$keep/powershell" 2>&1); then
        echo "$why"
        echo "SKIPPED: there is no PowerShell (pwsh): ${why##*clustersim: }"
        exit 77
    fi
fi
mkdir -p "$keep/home"
# Compiling its code a second time would take longer than it saves.
HOME=$keep/home XDG_CACHE_HOME=$keep/home XDG_CONFIG_HOME=$keep/home XDG_DATA_HOME=$keep/home \
    POWERSHELL_TELEMETRY_OPTOUT=1 POWERSHELL_UPDATECHECK=Off DOTNET_EnableDiagnostics=0 \
    DOTNET_TieredPGO=0 DOTNET_TC_CallCountThreshold=ffff \
    NO_COLOR=1 TZ=Europe/Berlin exec "$pwsh" -NoProfile "${@:2}"
