#!/usr/bin/env python3
"""Tests the command line of swimscope-study. Usage: program_test.py PROGRAM [CLASS]"""

import json
import subprocess
import sys
import tempfile
import unittest

PROGRAM = sys.argv.pop(1)


def run(arguments, stdout=subprocess.PIPE):
    return subprocess.run([PROGRAM, *arguments.split()], stdout=stdout, stderr=subprocess.PIPE,
                          text=True, check=False)


class StudyProgramTest(unittest.TestCase):
    def test_check_reports_failed_assertions(self):
        for assertion, status in (("converged", 0), ("diverged", 1)):
            with self.subTest(assertion), tempfile.NamedTemporaryFile("w") as script:
                print(f"nodes 3\nrun 5s\nexpect {assertion}", file=script, flush=True)
                result = run(f"check {script.name}")
                self.assertEqual(result.returncode, status, result.stdout)
                self.assertIn(f"{status} failed", result.stdout)

    def test_chaos_runs_consecutive_seeds(self):
        result = run("chaos --seed 3 --runs 2")
        self.assertEqual(result.returncode, 0, result.stdout)
        self.assertIn("seeds 3 to 4: 0 failed", result.stdout)

    def test_diagnosis_uses_cause_mode_and_seed(self):
        result = json.loads(
            run("diagnosis --json --cause dead --mode observe --seed 7 --incidents 2").stdout)
        self.assertEqual((list(result["byCause"]), result["mode"], result["seed"]),
                         (["dead"], "observe", 7))
        self.assertEqual(result["incidents"], 2)

    def test_ablation_runs_only_the_selected_cause(self):
        result = json.loads(run("ablation --json --cause hung --incidents 1 --max-nodes 5").stdout)
        self.assertEqual((list(result["byCause"]), result["identified"]), (["hung"], 0))

    def test_healthy_cause_injects_no_fault(self):
        result = json.loads(run("diagnosis --json --cause healthy --incidents 1").stdout)
        self.assertEqual(result["byCause"], {})
        self.assertGreater(result["nodeHours"], 0)

    def test_explain_prints_one_incident_by_default(self):
        self.assertEqual(run("diagnosis --explain --cause dead").stdout.count("False findings:"), 1)

    def test_write_error_is_reported(self):
        with open("/dev/full", "w", encoding="ascii") as full:
            result = run("diagnosis --explain --cause dead", stdout=full)
        self.assertEqual(result.returncode, 2)
        self.assertIn("Cannot write output", result.stderr)

    def test_invalid_options_exit_with_two(self):
        for arguments in ("", "check", "check absent.demo", "chaos --runs 0",
                          "diagnosis --cause x", "diagnosis --mode x", "diagnosis --explain",
                          "ablation --cause healthy"):
            with self.subTest(arguments):
                self.assertEqual(run(arguments).returncode, 2)


class PaperExperimentTest(unittest.TestCase):
    def test_paper_experiments_print_their_tables(self):
        for name, title in (("swim", "Time to first detection"),
                            ("dissemination", "Effect of the retransmit limit"),
                            ("lifeguard", "falsePositiveRatio: ")):
            with self.subTest(name):
                result = run(f"{name} --quick --seed 3")
                self.assertEqual(result.returncode, 0, result.stderr)
                self.assertIn("seed: 3\n", result.stdout)
                self.assertIn(title, result.stdout)


if __name__ == "__main__":
    unittest.main()
