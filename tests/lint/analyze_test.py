"""Runs analyze.py on a small project. Needs the tools that packaging/analyze installs."""

import json
import shutil
import subprocess
import sys
import tempfile
import unittest
from pathlib import Path

HERE = Path(__file__).resolve().parent
LIST = "tests/lint/exempt_files.txt"
CLONED_BRANCH = "inline int {}(bool b) {{ if (b) {{ return 1; }} else {{ return 1; }} }}\n"
UNTYPED = "def double(number):\n    return 2 * number\n"


class AnalyzeTest(unittest.TestCase):
    def setUp(self):
        self.root = Path(self.enterContext(tempfile.TemporaryDirectory())).resolve()
        shutil.copy(HERE.parents[1] / ".clang-tidy", self.root)
        self.write("engine/old.h", CLONED_BRANCH.format("old"))
        self.write("packaging/old.py", UNTYPED)
        self.write(LIST, "# Comment\nengine/old.h\npackaging/old.py\n")
        self.git("init")
        self.git("add", ".")
        self.git("-c", "user.name=test", "-c", "user.email=test@example.org", "commit", "-m", "Old")

    def write(self, name, text):
        (self.root / name).parent.mkdir(parents=True, exist_ok=True)
        (self.root / name).write_text(text, "utf-8")

    def write_unit(self, name, text):
        self.write(name, text)
        unity = "build/dev/Unity/unity.cxx"
        self.write(unity, f'#include "{self.root / name}"\n')
        command = f"c++ -I{self.root} -DFROM_BUILD=1 -std=c++23 --param=ggc-min-heapsize=1"
        self.write("build/dev/compile_commands.json",
                   json.dumps([{"file": str(self.root / unity), "command": command}]))

    def git(self, *arguments):
        subprocess.run(["git", *arguments], cwd=self.root, check=True, capture_output=True)

    def analyze(self, status, *arguments):
        done = subprocess.run([sys.executable, "-B", HERE / "analyze.py", *arguments],
                              cwd=self.root, capture_output=True, text=True)
        self.assertEqual(done.returncode, status, done.stdout + done.stderr)
        return done.stdout

    def test_new_source_uses_exempt_header_and_current_standard_library(self):
        self.write_unit("engine/new.cpp", '#include <version>\n#include "engine/old.h"\n'
                        "static_assert(FROM_BUILD && __cpp_lib_format);\n")
        self.assertIn("passed: engine/new.cpp", self.analyze(0))

    def test_reports_new_test_header_and_example(self):
        self.write_unit("tests/new_test.cpp", "int divide() { int zero = 0; return 1 / zero; }\n")
        self.write("engine/new.h", CLONED_BRANCH.format("header"))
        self.write("engine/examples/new.cpp", CLONED_BRANCH.format("example"))
        output = self.analyze(1)
        self.assertRegex(output, r"tests/new_test.cpp:1:.*core.DivideZero")
        self.assertRegex(output, r"engine/new.h:1:.*bugprone-branch-clone")
        self.assertRegex(output, r"examples/new.cpp:1:.*bugprone-branch-clone")

    def test_reports_new_python_outside_tests(self):
        self.write("tests/new.py", UNTYPED)
        self.write("packaging/new.py", "import old\n\nold.double(1)\n")
        self.write("packaging/script", f"#!/usr/bin/env python3\n{UNTYPED}")
        output = self.analyze(1)
        self.assertRegex(output, r"packaging/script:2:.*no-untyped-def")
        self.assertIn("Found 1 error in 1 file (checked 2 source files)", output)

    def test_reports_new_go_file(self):
        self.write("tests/peer/go.mod", "module peer\n\ngo 1.27\n")
        self.write("tests/peer/new.go", "package main\n\nfunc main() {\n\tx := 1\n\tx = x\n}\n")
        self.assertRegex(self.analyze(1), r"new.go:5:.*self-assignment")

    def test_checks_only_the_given_files(self):
        self.write("packaging/new.py", UNTYPED)
        self.assertIn("Files to check: 0", self.analyze(0, LIST))
        self.analyze(2, "packaging/missing.py")

    def test_moved_file_stays_exempt(self):
        self.git("mv", "packaging/old.py", "packaging/moved.py")
        self.git("rm", "engine/old.h")
        self.assertIn("engine/old.h does not exist", self.analyze(1))
        self.analyze(0, "--follow-moves")
        self.assertEqual((self.root / LIST).read_text("utf-8"), "# Comment\npackaging/moved.py\n")
        self.assertIn("Files to check: 0", self.analyze(0))


if __name__ == "__main__":
    unittest.main()
