import json
import unittest
from pathlib import Path

import jsonschema
import yaml

ROOT = Path(__file__).parents[2]
SCHEMA = json.loads((ROOT / "apiarist.schema.json").read_text())


def errors(text: str) -> list[str]:
    return [error.message for error in jsonschema.Draft7Validator(SCHEMA).iter_errors(yaml.safe_load(text))]


class SchemaTest(unittest.TestCase):
    def test_is_a_schema(self) -> None:
        jsonschema.Draft7Validator.check_schema(SCHEMA)

    def test_accepts_the_files_of_all_versions(self) -> None:
        files = [ROOT / "apiarist.yaml", *ROOT.glob("compat/*/*.yaml")]
        self.assertGreater(len(files), 1)
        for file in files:
            self.assertEqual(errors(file.read_text()), [], file)

    def test_accepts_former_keys_and_other_spellings(self) -> None:
        group = "{DEFAULT_MAX_WORKER_NODES: '2', capacity: {scaleDown: Advise}, tags: {a: 1.10}}"
        self.assertEqual(errors("{cluster: a, x-b: 1, logs: , storage: {efs: 1}, groups: {web: " + group + "}}"), [])

    def test_refuses_wrong_keys_and_values(self) -> None:
        for keys in [
            "min: 1",
            "max: 501",
            "max: 1, mni: 1",
            "max: 1, spot: 0.5",
            "max: 1, capacity: {scaleUp: advise}",
        ]:
            self.assertEqual(len(errors("{cluster: a, groups: {web: {" + keys + "}}}")), 1, keys)

    def test_refuses_a_file_without_a_group(self) -> None:
        self.assertEqual(len(errors("")), 1)
        for keys in ["", "groups: ", "groups: {}", "groups: {web: }", "groups: {web: {}}"]:
            self.assertEqual(len(errors("{cluster: a, " + keys + "}")), 1, keys)
