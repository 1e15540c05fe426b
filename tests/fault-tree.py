"""fault-tree.py PROGRAM: SCRAM, which shares no code with clustersim, confirms a plausible range.

The design has only failures that each take a role down until they are repaired, so its downtime is
that of a fault tree with one gate. Each mean time is lognormal, with 90 % within its range.
"""
import json
import math
import re
import subprocess
import sys
import tempfile
from pathlib import Path

DESIGN = Path(__file__).parent.parent / "scenarios/designs/two-node.json"
KINDS = ("StorageFailure", "DiskFailure", "SitePower")
YEAR_US = 365 * 86400e6
Z_95 = 1.644854


def campaign(program: str, *options: str) -> dict:
    command = [program, "campaign", str(DESIGN), "--json", *options]
    return json.loads(subprocess.run(command, capture_output=True, check=True).stdout)


def deviate(ends: list[float]) -> str:
    low, high = sorted(math.log(end) for end in ends)
    return (f'<lognormal-deviate><float value="{(low + high) / 2}"/>'
            f'<float value="{(high - low) / 2 / Z_95}"/></lognormal-deviate>')


def tree_of(result: dict, parts: dict[str, int]) -> str:
    """Parts of one kind share their parameter: who is wrong about one is wrong about all."""
    ends = {(it["name"].split(" of ")[0], it["about"]): [it["best_us"], it["worst_us"]]
            for it in result["guesses"]}
    events = [(kind, f"{kind}{i}") for kind, count in parts.items() for i in range(count)]
    return "".join([
        '<opsa-mef><define-fault-tree name="Role"><define-gate name="down"><or>',
        *(f'<basic-event name="{name}"/>' for _, name in events),
        "</or></define-gate></define-fault-tree><model-data>",
        *(f'<define-parameter name="{kind}"><div>{deviate(ends[kind, "repair"])}'
          f'{deviate(ends[kind, "every"])}</div></define-parameter>' for kind in parts),
        *(f'<define-basic-event name="{name}"><parameter name="{kind}"/></define-basic-event>'
          for kind, name in events),
        "</model-data></opsa-mef>"])


def range_by_scram(tree: str) -> tuple[float, float]:
    with tempfile.TemporaryDirectory() as folder:
        file = Path(folder, "tree.xml")
        file.write_text(tree)
        report = subprocess.run(
            ["scram", "--uncertainty", "true", "--num-trials", "50000", "--num-quantiles", "20",
             "--seed", "1", str(file)], capture_output=True, check=True, text=True).stdout
    ends = [float(end) for end in re.findall(r'<quantile [^>]*upper-bound="([^"]+)"', report)]
    return ends[0] * YEAR_US, ends[18] * YEAR_US


def main(program: str) -> int:
    names = [it["name"] for it in campaign(program, "--years", "10")["failures"]]
    kinds = [name.split(" of ")[0] for name in names]
    off = [f"--set=Failures.{kind}.Every=never" for kind in sorted(set(kinds) - set(KINDS))]
    result = campaign(program, "--years", "20000", "--set=Storage.StartTime=0s", *off)
    role = next(it for it in result["services"] if it["doubtLowYear_us"])
    own = role["doubtLowYear_us"], role["doubtHighYear_us"]
    parts = {kind: sum(it["name"].split(" of ")[0] == kind for it in role["causes"])
             for kind in KINDS}
    other = range_by_scram(tree_of(result, parts))
    for name, ends in ("clustersim", own), ("SCRAM", other):
        print(f"{name}: {ends[0] / 6e7:.0f} to {ends[1] / 6e7:.0f} min a year")
    return int(any(abs(a / b - 1) > 0.1 for a, b in zip(own, other)))


if __name__ == "__main__":
    sys.exit(main(sys.argv[1]))
