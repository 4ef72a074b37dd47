"""reports.py [--all]: prints the slowest test classes of a run of CI, and every skipped test.

Exits with 1 after a skip that allowed-skips.txt does not list, and if two suites ran the same test. A class that should
have run and has no result counts as skipped.
"""

import platform
import re
import sys
from collections import Counter
from pathlib import Path
from typing import NamedTuple

SLOWEST = 10


class Row(NamedTuple):
    """A line of a report, as SuiteReport.java describes it."""

    suite: str
    kind: str
    name: str
    milliseconds: str
    reason: str


def read_reports(checkout: Path) -> list[Row]:
    return [
        Row(file.parent.name, *line.decode().split("\t"))
        for file in sorted(checkout.glob("target/reports/*/*.tsv"))
        for line in file.read_bytes().splitlines()
    ]


def expected_classes(checkout: Path, *, is_whole: bool) -> set[str]:
    """Returns all test classes that the run includes."""
    classes = set()
    for sources in checkout.glob("*/src/test/java"):
        for file in sources.rglob("*Test.java"):
            text = file.read_text()
            is_daily = '@Tag("daily")' in text.splitlines()
            if f"abstract class {file.stem}" not in text and (is_whole or not is_daily):
                classes.add(".".join(file.relative_to(sources).with_suffix("").parts))
    return classes


def slowest(rows: list[Row]) -> list[str]:
    milliseconds: Counter[str] = Counter()
    for row in rows:
        if row.kind == "class":
            milliseconds[row.name] += int(row.milliseconds)
    return [f"{time / 1000:5.0f} s  {name}" for name, time in milliseconds.most_common(SLOWEST)]


def skips(rows: list[Row], expected: set[str]) -> dict[str, str]:
    """Returns the reason of each skipped CLASS or CLASS#METHOD, without the names of nested classes."""
    with_result = {re.sub(r"[$#].*", "", row.name) for row in rows if row.kind != "class"}
    skipped = {re.sub(r"\$[^#]*", "", row.name): row.reason for row in rows if row.kind == "skipped"}
    return skipped | dict.fromkeys(expected - with_result, "it did not run")


def repeated(rows: list[Row]) -> list[str]:
    suites = Counter(name for _, name in {(row.suite, row.name) for row in rows if row.kind == "passed"})
    return sorted(name for name, count in suites.items() if count > 1)


def is_allowed(test: str, allowed: str, system: str) -> bool:
    for line in allowed.splitlines():
        name, *systems = re.sub(r"(^|\s)#.*", "", line).split() or [""]
        if name in (test, test.split("#")[0]) and (not systems or system in systems):
            return True
    return False


def report(checkout: Path, *, is_whole: bool, allowed: str, system: str) -> tuple[list[str], bool]:
    """Returns the lines to print, and whether the run is accepted."""
    rows = read_reports(checkout)
    skipped = skips(rows, expected_classes(checkout, is_whole=is_whole))
    twice = repeated(rows)
    refused = [test for test in skipped if not is_allowed(test, allowed, system)]
    return [
        "The slowest classes:",
        *slowest(rows),
        "Skipped:",
        *(f"  {'NOT ALLOWED: ' * (test in refused)}{test}: {reason}" for test, reason in sorted(skipped.items())),
        *(["Make these tests run, or list them in judges/allowed-skips.txt."] if refused else []),
        *(f"RAN TWICE: {test}" for test in twice),
    ], not refused and not twice


if __name__ == "__main__":
    folder = Path(__file__).resolve().parent
    lines, passed = report(
        folder.parent,
        is_whole="--all" in sys.argv,
        allowed=(folder / "allowed-skips.txt").read_text(),
        system=platform.freedesktop_os_release()["ID"],
    )
    print("\n".join(lines))
    sys.exit(0 if passed else 1)
