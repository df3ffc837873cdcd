"""Extracts the templates of base::Phrase and checks their Chinese translations."""

import re
import xml.etree.ElementTree as xml

from source_tree import Violation

CHINESE = "resources/translations/swimscope_zh_CN.ts"
CONTEXT = "Engine"
STRING = r'"(?:[^"\\\n]|\\.)*"'
LITERAL = rf"((?:{STRING}\s*)+)"
ONE_FORM = re.compile(rf"\b(?:phrase|Template<\d+>)\(\s*{LITERAL}[,)]")
# The count argument before the two forms must not contain a string literal.
TWO_FORMS = re.compile(rf'\b(?:plural|counted)\([^";]*?,\s*{LITERAL},\s*{LITERAL}[,)]')
PLACEHOLDER = re.compile(r"\{\d\}")
DECLARED_CONTEXT = re.compile(r"\bQ_DECLARE_TR_FUNCTIONS\((\w+)\)")
GUI_TEXT = re.compile(rf"\b(?:tr|QT_TR_NOOP)\(\s*{LITERAL}")
CONSOLE = "engine/programs/cli/terminal/console.cpp"
CLI_WORDING = "engine/programs/options/cli_wording.cpp"
CLI_WORDING_ROW = re.compile(rf"\{{\s*{LITERAL},\s*{LITERAL}")
QUOTED_COMMAND = re.compile(r'["“](?:kubectl )?[a-z]+ --[^"”]*["”]')
OPTION = re.compile(r"(?<![a-z-])--[a-z]")
# A template that is only a placeholder needs no translation.
PLACEHOLDER_ONLY = "{0}"


def engine_templates(tree):
    """Yields (source, line, key, is plural) for each template. The key of a plural is its plural
    form."""
    for source in tree.engine() + tree.gui():
        text = source.without_comments
        for line, match in source.matches(ONE_FORM, text):
            yield source, line, _joined(match[1]), False
        for line, match in source.matches(TWO_FORMS, text):
            yield source, line, _joined(match[2]), True


def engine_translations(tree):
    """Each template has a finished translation with the same placeholders, and none is obsolete."""
    known = _translations(tree)
    used = set()
    for source, line, key, plural in engine_templates(tree):
        used.add(key)
        if key == PLACEHOLDER_ONLY:
            continue
        if key not in known:
            yield Violation(source.path, line, f"not in {CHINESE}: {key}")
            continue
        translation, numerus = known[key]
        if not translation or set(PLACEHOLDER.findall(translation)) != set(
                PLACEHOLDER.findall(key)):
            yield Violation(source.path, line, f"the translation has different placeholders: {key}")
        elif numerus != plural:
            yield Violation(source.path, line, f"the plural forms do not match: {key}")
    for key in sorted(set(known) - used):
        yield Violation(CHINESE, 1, f"obsolete translation: {key}")


def options_in_messages(tree):
    """The GUI shows no command-line options, so only CLI_WORDING adds them to an engine message.
    Console commands and their usage are exempt."""
    known = _translations(tree)
    for source, line, key, _ in engine_templates(tree):
        if str(source.path) == CONSOLE:
            continue
        for text in (key, known.get(key, ("",))[0]):
            if OPTION.search(QUOTED_COMMAND.sub("", text)) or "(CLI:" in text:
                yield Violation(source.path, line, f"move the option to {CLI_WORDING}: {text}")
    for source in tree.gui():
        for line, match in source.matches(GUI_TEXT, source.without_comments):
            if OPTION.search(_joined(match[1])):
                yield Violation(source.path, line, f"option in GUI text: {_joined(match[1])}")


def cli_wordings(tree):
    """Each row of CLI_WORDING replaces a whole existing template and keeps its placeholders."""
    keys = {key for _, _, key, _ in engine_templates(tree)}
    for source in tree.engine():
        if str(source.path) != CLI_WORDING:
            continue
        for line, match in source.matches(CLI_WORDING_ROW, source.without_comments):
            key, text = _joined(match[1]), _joined(match[2])
            if key not in keys:
                yield Violation(source.path, line, f"no such template: {key}")
            elif set(PLACEHOLDER.findall(text)) != set(PLACEHOLDER.findall(key)):
                yield Violation(source.path, line, f"the placeholders differ: {text}")


def gui_translations(tree):
    """Every translation context that a GUI class declares exists in the translation file."""
    file = tree.root / CHINESE
    contexts = set(re.findall("<name>(.*)</name>", file.read_text(encoding="utf-8"))
                   if file.exists() else [])
    for source in tree.gui():
        for line, match in source.matches(DECLARED_CONTEXT, source.code):
            if match[1] not in contexts:
                yield Violation(source.path, line, f"{CHINESE} has no context {match[1]}")


def _translations(tree):
    """Returns {source text: (finished translation or "", is plural)}."""
    file = tree.root / CHINESE
    if not file.exists():
        return {}
    found = {}
    for context in xml.parse(file).getroot().iter("context"):
        if context.findtext("name") != CONTEXT:
            continue
        for message in context.iter("message"):
            translation = message.find("translation")
            text = "".join(translation.itertext()).strip()
            unfinished = translation.get("type") is not None
            found[message.findtext("source")] = ("" if unfinished else text,
                                                 message.get("numerus") == "yes")
    return found


def _joined(literal):
    pieces = re.findall(r'"((?:[^"\\\n]|\\.)*)"', literal)
    return re.sub(r"\\(.)", r"\1", "".join(pieces))
