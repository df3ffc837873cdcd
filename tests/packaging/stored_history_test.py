"""Compares the replay of a history of release 0.8.0 with what that release printed for it.

Usage: stored_history_test.py SWIMSCOPE_NODE
"""

import json
import pathlib
import shutil
import subprocess
import sys
import tempfile
import unittest

VECTORS = pathlib.Path(__file__).resolve().parents[1] / "vectors"
PROGRAM = sys.argv.pop(1)


def without_new_fields(actual, expected):
    """Returns `actual` without the object keys that `expected` lacks, which later releases add."""
    if isinstance(actual, dict) and isinstance(expected, dict):
        return {key: without_new_fields(actual[key], value)
                for key, value in expected.items() if key in actual}
    if isinstance(actual, list) and isinstance(expected, list) and len(actual) == len(expected):
        return [without_new_fields(*pair) for pair in zip(actual, expected, strict=True)]
    return actual


class StoredHistory(unittest.TestCase):
    maxDiff = None

    def test_replays_every_event_and_payload(self):
        with tempfile.TemporaryDirectory() as folder:
            history = shutil.copy(VECTORS / "history_0.8.0.swimscope", folder)
            replay = subprocess.run([PROGRAM, "replay", history, "--json"], capture_output=True,
                                    check=True, timeout=60)
        actual = [json.loads(line) for line in replay.stdout.splitlines()]
        expected = [json.loads(line)
                    for line in (VECTORS / "history_0.8.0.jsonl").read_bytes().splitlines()]
        self.assertEqual([line["event"] for line in actual], [line["event"] for line in expected])
        for number, (line, recorded) in enumerate(zip(actual, expected, strict=True), 1):
            del recorded["schema"]
            self.assertEqual(without_new_fields(line, recorded), recorded, f"line {number}")


if __name__ == "__main__":
    unittest.main()
