"""Prints the slowest test classes of the last run, and every skipped one.

Exits with 1 after a skip that allowed-skips.txt does not list. A class that should have run and has no report counts
as skipped.
"""

import platform
import re
import sys
from collections import Counter
from pathlib import Path
from xml.etree import ElementTree

SLOWEST = 10


def read_reports(checkout: Path) -> tuple[dict[str, float], dict[str, str]]:
    """Returns the seconds of each class, and the reason of each skipped CLASS or CLASS#METHOD."""
    seconds: dict[str, float] = {}
    skipped = {}
    for file in sorted(checkout.glob("*/target/surefire-reports/TEST-*.xml")):
        suite = ElementTree.parse(file).getroot()
        # A report includes the nested classes. Its cases may name a superclass, or have a display name.
        owner = suite.attrib["name"].split("$")[0]
        # A class that aborts in @BeforeAll has a report without any case.
        for case in suite.iter("testcase"):
            seconds[owner] = max(seconds.get(owner, 0), float(suite.attrib["time"]))
            for skip in case.iter("skipped"):
                method = re.sub(r"\W.*", "", case.attrib["name"])
                reason = skip.get("message") or (skip.text or "no reason").strip().splitlines()[0]
                skipped[f"{owner}#{method}" if method else owner] = reason
    return seconds, skipped


def expected_classes(checkout: Path) -> set[str]:
    """Returns all test classes, except for the shares that `./apiarist test` has left out."""
    left_out = (checkout / "target/left-out").read_text().split()
    classes = set()
    for sources in checkout.glob("*/src/test/java"):
        for file in sources.rglob("*Test.java"):
            path = file.relative_to(sources)
            if str(path) not in left_out and f"abstract class {file.stem}" not in file.read_text():
                classes.add(".".join(path.with_suffix("").parts))
    return classes


def is_allowed(test: str, allowed: str, system: str) -> bool:
    for line in allowed.splitlines():
        name, *systems = re.sub(r"(^|\s)#.*", "", line).split() or [""]
        if name in (test, test.split("#")[0]) and (not systems or system in systems):
            return True
    return False


def report(checkout: Path, allowed: str, system: str) -> tuple[list[str], bool]:
    """Returns the lines to print, and whether every skip is allowed."""
    seconds, skipped = read_reports(checkout)
    skipped |= dict.fromkeys(expected_classes(checkout) - seconds.keys(), "it did not run")
    refused = [test for test in skipped if not is_allowed(test, allowed, system)]
    return [
        "The slowest classes:",
        *(f"{time:5.0f} s  {name}" for name, time in Counter(seconds).most_common(SLOWEST)),
        "Skipped:",
        *(f"  {'NOT ALLOWED: ' * (test in refused)}{test}: {reason}" for test, reason in sorted(skipped.items())),
        *(["Make these tests run, or list them in judges/allowed-skips.txt."] if refused else []),
    ], not refused


if __name__ == "__main__":
    folder = Path(__file__).resolve().parent
    lines, passed = report(
        folder.parent, (folder / "allowed-skips.txt").read_text(), platform.freedesktop_os_release()["ID"]
    )
    print("\n".join(lines))
    sys.exit(0 if passed else 1)
