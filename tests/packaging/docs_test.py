"""Usage: docs_test.py SOURCE_DIRECTORY CLI GUI

Checks that the reference pages match the programs and their sources, that the index is
complete and that the architecture page stays short."""
import os
import re
import subprocess
import sys
import unittest
from pathlib import Path

ROOT, CLI, GUI = map(Path, sys.argv[1:4])
OPTION = re.compile(r"(?<![\w-])--[a-z][a-z-]*")


def read(path):
    return (ROOT / path).read_text(encoding="utf-8")


def run(*command, text=""):
    return subprocess.run(command, input=text, capture_output=True, text=True, timeout=60,
                          check=True, env={**os.environ, "QT_QPA_PLATFORM": "offscreen"}).stdout


def section(page, title):
    return page.split(f"\n## {title}\n")[1].split("\n## ")[0]


def row_names(text):
    """Returns the first word of each table row that starts with code."""
    return set(re.findall(r"^\| `([\w-]+)", text, re.MULTILINE))


class PagesTest(unittest.TestCase):
    def test_architecture_page_is_short(self):
        self.assertLessEqual(len(read("docs/internals/architecture.md").split()), 1500,
                             "Move details to the header of the class that owns them.")

    def test_index_lists_every_page(self):
        docs = ROOT / "docs"
        pages = {page.relative_to(docs).as_posix() for page in docs.rglob("*.md")} - {"README.md"}
        listed = re.findall(r"^- \[.*?\]\((.*?)\)", read("docs/README.md"), re.MULTILINE)
        self.assertCountEqual(listed, pages)


class FindingsTest(unittest.TestCase):
    def test_headings_match_the_rule_registry(self):
        registered = re.findall(r"^SWIMSCOPE_RULE\((\w+)\)", read("engine/monitor/diagnosis/rule_list.inc"),
                                re.MULTILINE)
        sources = "\n".join(map(read, (ROOT / "engine/monitor/diagnosis/rules").rglob("*.cpp")))
        codes = dict(re.findall(r'^Rule make(\w+)Rule\(\).*?\.code = "(.*?)"', sources,
                                re.MULTILINE | re.DOTALL))
        self.assertTrue(registered)
        self.assertCountEqual(codes, registered)
        products = "\n".join(map(read, (ROOT / "engine/products").rglob("*.cpp")))
        product_codes = re.findall(r'(?:\.code|\bk\w+Code) = "(.*?)"', products)
        headings = re.findall(r"^### (.*)", read("docs/reference/findings.md"), re.MULTILINE)
        self.assertCountEqual(headings, [*codes.values(), *product_codes])


class CliTest(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        cls.page = read("docs/reference/cli.md")
        cls.help = run(CLI, "--help-all")
        listing = cls.help.split("\nCommands")[1].split("\n\n")[0]
        cls.commands = set(re.findall(r"^  (\w+)", listing, re.MULTILINE))
        cls.console_help = run(CLI, "--bind", "127.0.0.1:0", text="help\nquit\n")

    def test_commands_match_the_help(self):
        self.assertEqual(row_names(section(self.page, "Commands")), self.commands)

    def test_console_commands_match_the_help(self):
        # Each command is followed by an indented description. Event lines start with a time.
        printed = set(re.findall(r"^([a-z-]+).*\n    ", self.console_help, re.MULTILINE))
        self.assertEqual(row_names(section(self.page, "Console commands")), printed)

    def test_options_match_the_help(self):
        texts = [self.help, self.console_help, run(GUI, "--help-all")]
        texts += [run(CLI, command, "--help-all") for command in self.commands]
        self.assertEqual(set(OPTION.findall(self.page)), set(OPTION.findall("\n".join(texts))))


class JsonTest(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        cls.page = read("docs/reference/json.md")
        cls.sources = "\n".join(read(path) for path in (ROOT / "engine/programs/cli").rglob("*.cpp")
                                if path.parent.name in ("commands", "output", "terminal"))

    def test_events_match_the_sources(self):
        # An event name is passed to a function that starts a line, or is a journal kind.
        calls = re.findall(r'\bbeginLine\(([^,]*)', self.sources)
        emitted = set(re.findall(r'"(\w+)"', " ".join(calls)))
        emitted.update(re.findall(r'\{\w+, "(\w+)",', read("engine/monitor/events/journal_entry.cpp")))
        # Each table of the state report starts with the event name of its rows.
        reports = [ROOT / "engine/monitor/events/state_report.cpp",
                   *(ROOT / "engine/products").rglob("*.cpp")]
        emitted.update(re.findall(r'(?:StateTable table|tables.push_back\()\{\s*"(\w+)"',
                                  "\n".join(map(read, reports))))
        tables = re.findall(r"^\| Event \|.*\n(?:\|.*\n)+", self.page, re.MULTILINE)
        self.assertEqual(row_names("".join(tables)), emitted)

    def test_every_key_is_documented(self):
        keys = re.findall(r'\badd(?:Null|Milliseconds|Time|Objects?|If\w+)?\("([\w.]+)"', self.sources)
        self.assertTrue(keys)
        self.assertEqual({key for key in keys if f"`{key}`" not in self.page}, set())

    def test_schema_version_matches_the_sources(self):
        version = re.search(r"kJsonSchemaVersion = (\d+)", read("engine/programs/cli/output/json_line.cpp"))[1]
        self.assertIn(f"schema version is **{version}**", self.page)


if __name__ == "__main__":
    unittest.main(argv=sys.argv[:1])
