"""Random takeovers with sizes, overlapping faults and restarts, for the oracle's rules on video.

Usage: video.py PROGRAM FIRST-SEED COUNT
"""
import json
import random
import subprocess
import sys
import tempfile
from pathlib import Path
from typing import Any

RECORDERS = ["REC1", "REC2", "REC3"]
STANDBYS = ["FOREC1", "FOREC2"]
INIT = ["init", "design", "--template", "xprotect", "--rooms", "2", "--recording-servers", "3",
        "--standby-pool", "2", "--cameras", "150"]


def sizes(draw: random.Random) -> dict[str, Any]:
    """The disks last from minutes to hours. Each size may be missing."""
    changes: dict[str, Any] = {}
    for name in RECORDERS:
        changes[f"XProtect.Components[Recording Server {name}].BitRate"] = f"{draw.randint(1, 8)} Mbit/s"
    for name in STANDBYS:
        for member, most, unit in (("VideoStorage", 200, "GB"), ("MaxIntake", 600, "Mbit/s"),
                                   ("MergeRate", 600, "Mbit/s")):
            if draw.random() < 0.75:
                path = f"XProtect.Components[Failover Recording Server {name}].{member}"
                changes[path] = f"{draw.randint(1, most)} {unit}"
    if draw.random() < 0.5:
        changes["FaultDomains[Room A].Bandwidth"] = f"{draw.randint(50, 900)} Mbit/s"
    return changes


def fault(draw: random.Random) -> list[dict[str, Any]]:
    """A fault within six hours, and mostly its repair."""
    name = draw.choice(RECORDERS * 2 + STANDBYS)
    component = {"component": f"{'Failover ' * (name in STANDBYS)}Recording Server {name}"}
    verb, repair, operands = draw.choice(
        [("PowerLoss", "PowerOn", {"computer": name})] * 4 + [
            ("Restart-Computer", "", {"computer": name}),
            ("PullCable", "PlugCable", {"computer": name, "network": "Public"}),
            ("FailVideoStorage", "RepairVideoStorage", component),
            ("KillComponent", "", component),
            ("CutLink", "MendLink", {"domain": "Room A", "toDomain": "Room B"}),
            ("FailDomain", "RepairDomain", {"domain": draw.choice(["Room A", "Room B"])})])
    at = draw.randint(60, 6 * 3600)
    steps = [(verb, at)] + [(repair, at + draw.randint(1, 3 * 3600))] * bool(repair and draw.random() < 0.9)
    return [{"at": f"{time}s", "do": do, "mayHaveNoEffect": True, **operands} for do, time in steps]


def main() -> int:
    program, first, count = sys.argv[1], int(sys.argv[2]), int(sys.argv[3])
    with tempfile.TemporaryDirectory() as name:
        folder = Path(name)
        subprocess.run([program, *INIT, folder / "d.json"], check=True)
        (folder / "tests").mkdir()
        for seed in range(first, first + count):
            draw = random.Random(seed)
            actions = [step for _ in range(draw.randint(2, 7)) for step in fault(draw)]
            scenario = {"design": "../d.json", "changes": sizes(draw), "until": "12h", "actions": actions}
            (folder / "tests" / f"{seed}.json").write_text(json.dumps(scenario), encoding="utf-8")
        result = subprocess.run([program, "test", "tests"], cwd=folder, check=False,
                                stdout=subprocess.PIPE, text=True)
        print(result.stdout, end="")
        return result.returncode or int(f" {count} test case" not in result.stdout.replace(",", ""))


if __name__ == "__main__":
    sys.exit(main())
