import tempfile
import unittest
from pathlib import Path

import surefire


class SurefireTest(unittest.TestCase):
    def setUp(self):
        self.checkout = Path(self.enterContext(tempfile.TemporaryDirectory()))
        self.write("target/left-out", "a/OtherShareTest.java\n")

    def write(self, name, text):
        file = self.checkout / name
        file.parent.mkdir(parents=True, exist_ok=True)
        file.write_text(text)

    def ran(self, name, seconds=1, method="works", result=""):
        case = f'<testcase classname="a display name" name="{method}">{result}</testcase>'
        suite = f'<testsuite name="{name}" time="{seconds}">{case}</testsuite>'
        self.write(f"cli/target/surefire-reports/TEST-{name}.xml", suite)

    def report(self, allowed="", system="debian"):
        return surefire.report(self.checkout, allowed, system)

    def test_prints_the_ten_slowest_classes(self):
        for seconds in range(1, 13):
            self.ran(f"a.T{seconds}Test", seconds)
        self.ran("a.T12Test$Nested", 11)

        lines, passed = self.report()

        self.assertEqual(lines[1:-1], [f"{seconds:5} s  a.T{seconds}Test" for seconds in range(12, 2, -1)])
        self.assertTrue(passed)

    def test_fails_for_a_skip_that_is_not_listed(self):
        self.ran("a.PageTest$Dark", method="opens(Path)[1]", result='<skipped message="no browser"/>')

        lines, passed = self.report("a.PageTest#draws\n# a.PageTest\na.Page")

        self.assertIn("  NOT ALLOWED: a.PageTest#opens: no browser", lines)
        self.assertFalse(passed)

    def test_prints_a_listed_skip(self):
        self.ran("a.PageTest", result="<skipped>aborted: no browser\n at a line</skipped>")

        for allowed in ("a.PageTest", "a.PageTest#works # a comment", "a.PageTest ubuntu debian"):
            lines, passed = self.report(allowed)
            self.assertEqual((lines[-1], passed), ("  a.PageTest#works: aborted: no browser", True))
        self.assertFalse(self.report("a.PageTest ubuntu")[1])

    def test_fails_for_a_class_that_did_not_run(self):
        self.write("cli/src/test/java/a/ForgottenTest.java", "class ForgottenTest {}")
        self.write("cli/target/surefire-reports/TEST-a.xml", '<testsuite name="a.ForgottenTest" time="1"/>')
        self.write("cli/src/test/java/a/OtherShareTest.java", "class OtherShareTest {}")
        self.write("cli/src/test/java/a/BaseTest.java", "abstract class BaseTest {}")

        lines, passed = self.report()

        self.assertEqual(lines[1:-1], ["Skipped:", "  NOT ALLOWED: a.ForgottenTest: it did not run"])
        self.assertFalse(passed)
