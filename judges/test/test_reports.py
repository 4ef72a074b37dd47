import tempfile
import unittest
from pathlib import Path

import reports


class ReportsTest(unittest.TestCase):
    def setUp(self):
        self.checkout = Path(self.enterContext(tempfile.TemporaryDirectory()))

    def write(self, name, text):
        file = self.checkout / name
        file.parent.mkdir(parents=True, exist_ok=True)
        with file.open("a") as output:
            output.write(text)

    def row(self, kind, name, seconds=1, reason="", suite="quick"):
        self.write(f"target/reports/{suite}/cli.tsv", f"{kind}\t{name}\t{seconds * 1000}\t{reason}\n")

    def report(self, allowed="", system="debian", *, is_whole=False):
        return reports.report(self.checkout, is_whole=is_whole, allowed=allowed, system=system)

    def test_prints_the_ten_slowest_classes(self):
        for seconds in range(1, 13):
            self.row("class", f"a.T{seconds}Test", seconds)
        self.row("passed", "a.T12Test$Nested#works", 11)

        lines, passed = self.report()

        self.assertEqual(lines[1:-1], [f"{seconds:5} s  a.T{seconds}Test" for seconds in range(12, 2, -1)])
        self.assertTrue(passed)

    def test_fails_for_a_skip_that_is_not_listed(self):
        self.row("skipped", "a.PageTest$Dark#opens", reason="no browser")

        lines, passed = self.report("a.PageTest#draws\n# a.PageTest\na.Page")

        self.assertIn("  NOT ALLOWED: a.PageTest#opens: no browser", lines)
        self.assertFalse(passed)

    def test_prints_a_listed_skip(self):
        self.row("skipped", "a.PageTest#works", reason="aborted: no browser")

        for allowed in ("a.PageTest", "a.PageTest#works # a comment", "a.PageTest ubuntu debian"):
            lines, passed = self.report(allowed)
            self.assertEqual((lines[-1], passed), ("  a.PageTest#works: aborted: no browser", True))
        self.assertFalse(self.report("a.PageTest ubuntu")[1])

    def test_fails_for_a_class_that_did_not_run(self):
        self.write("cli/src/test/java/a/ForgottenTest.java", "class ForgottenTest {}")
        self.row("class", "a.ForgottenTest")
        self.write("cli/src/test/java/a/BaseTest.java", "abstract class BaseTest {}")

        lines, passed = self.report()

        self.assertEqual(lines[2:-1], ["Skipped:", "  NOT ALLOWED: a.ForgottenTest: it did not run"])
        self.assertFalse(passed)

    def test_expects_a_daily_class_only_in_the_whole_run(self):
        self.write("e2e/src/test/java/a/OldEngineTest.java", '@Tag("daily")\nclass OldEngineTest {}')

        self.assertTrue(self.report()[1])
        self.assertFalse(self.report(is_whole=True)[1])

    def test_fails_for_a_test_in_two_suites(self):
        for suite, method in (("quick", "cases"), ("quick", "cases"), ("quick", "works"), ("slow", "works")):
            self.row("passed", f"a.PageTest#{method}", suite=suite)

        lines, passed = self.report()

        self.assertEqual((lines[2:], passed), (["RAN TWICE: a.PageTest#works"], False))
