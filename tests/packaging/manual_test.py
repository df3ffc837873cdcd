"""Usage: manual_test.py WRITER PROGRAM...

Checks the generated man pages and completions with man, bash, zsh and fish."""
import shutil
import subprocess
import sys
import tempfile
import unittest
from pathlib import Path

WRITER, *PROGRAMS = sys.argv[1:]


def run(*command):
    if not shutil.which(command[0]):
        print(f"case manual: not run: {command[0]} is not installed")
        raise unittest.SkipTest(command[0])
    return subprocess.run(command, capture_output=True, text=True, timeout=60, check=True)


class ManualTest(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        cls.directory = tempfile.TemporaryDirectory()
        cls.addClassCleanup(cls.directory.cleanup)
        cls.share = Path(cls.directory.name)
        run(sys.executable, "-B", WRITER, str(cls.share), *PROGRAMS)

    def page(self, name):
        return run("man", "--encoding=UTF-8", "--local-file",
                   str(self.share / f"man/man1/{name}.1")).stdout

    def test_every_subcommand_has_a_man_page_without_warnings(self):
        pages = sorted(path.stem for path in (self.share / "man/man1").iterdir())
        self.assertEqual(pages, ["swimscope", "swimscope-node"] + [
            f"swimscope-node-{subcommand}"
            for subcommand in ("connectivity", "doctor", "join", "members", "replay", "report",
                               "send", "serve", "simulate", "status")])
        for name in pages:
            result = run("man", "--warnings", "--encoding=UTF-8", "--local-file", "-Tutf8", "-Z",
                         str(self.share / f"man/man1/{name}.1"))
            self.assertEqual(result.stderr, "", name)

    def test_man_page_contains_options_commands_and_extra_sections(self):
        page = self.page("swimscope-node")
        for expected in ("--advertise IP:PORT", "broadcast [--envelope", "JSON", "SWIMSCOPE_KEYS",
                         "swimscope-node-doctor(1)"):
            self.assertIn(expected, page)
        self.assertNotRegex(page, r"\d\d:\d\d:\d\d\.\d+ ", "the page contains event lines")
        self.assertIn("--simulate", self.page("swimscope"))

    def bash(self, *arguments):
        script = ('source "$0"; COMP_WORDS=("$@"); COMP_CWORD=$(($# - 1)); '
                  '_${1//-/_}; printf "%s\\n" "${COMPREPLY[@]}"')
        file = self.share / "bash-completion/completions" / arguments[0]
        return run("bash", "-c", script, str(file), *arguments).stdout.split()

    def zsh(self, *arguments):
        """Returns the arguments passed to zsh's completion functions, which are stubbed because
        they need a terminal."""
        script = ('fpath=("$0" $fpath); autoload -U "_$1"; words=("$@"); CURRENT=$#; '
                  '_arguments() { print -rl -- "$@" }; _describe() { print -rl -- "${(@P)2}" }; '
                  '"_$1"')
        return run("zsh", "-fc", script, str(self.share / "zsh/vendor-completions"),
                   *arguments).stdout

    def fish(self, line):
        file = self.share / "fish/vendor_completions.d" / f"{line.split()[0]}.fish"
        output = run("fish", "--no-config", "-c", f"source {file}; complete -C '{line}'").stdout
        return [entry.split("\t")[0] for entry in output.splitlines()]

    def test_bash_completes_subcommands_options_and_values(self):
        self.assertEqual(self.bash("swimscope-node", "do"), ["doctor"])
        self.assertCountEqual(self.bash("swimscope-node", "status", "--rat"),
                              ["--rate", "--rate-limit"])
        self.assertEqual(self.bash("swimscope-node", "--rat"), ["--rate-limit"])
        self.assertEqual(self.bash("swimscope-node", "join", "--na"), ["--name"])
        self.assertEqual(self.bash("swimscope-node", "replay", "--a"), ["--at", "--all", "--app"])
        self.assertEqual(self.bash("swimscope-node", "status", "--app", "s"), ["serf"])
        self.assertEqual(self.bash("swimscope", "--timing", "l"), ["lan", "local"])

    def test_zsh_completes_subcommands_options_and_values(self):
        self.assertIn("doctor:Diagnose", self.zsh("swimscope-node", "do"))
        self.assertIn("--rate[", self.zsh("swimscope-node", "status", "--rat"))
        self.assertNotIn("--rate[", self.zsh("swimscope-node", "--rat"))
        self.assertIn(":(auto lan wan local)", self.zsh("swimscope", "--timing", "l"))

    def test_fish_completes_subcommands_options_and_values(self):
        self.assertEqual(self.fish("swimscope-node do"), ["doctor"])
        # fish 4 also offers options that contain the typed letters as a subsequence.
        self.assertEqual(self.fish("swimscope-node status --rate-"), ["--rate-limit"])
        self.assertIn("--rate", self.fish("swimscope-node status --rat"))
        self.assertNotIn("--rate", self.fish("swimscope-node --rat"))
        self.assertEqual(self.fish("swimscope-node status --app se"), ["serf"])
        self.assertEqual(self.fish("swimscope --timing l"), ["lan", "local"])


if __name__ == "__main__":
    unittest.main(argv=sys.argv[:1])
