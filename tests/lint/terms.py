"""Checks the Chinese translations and lessons against the terminology table."""

import re
import xml.etree.ElementTree as xml

from source_tree import Violation

GLOSSARY = "resources/translations/README.md"
CHINESE = "resources/translations/swimscope_zh_CN.ts"
ROW = re.compile(r"^\| ([^|]+) \| ([^|]+) \|$", re.MULTILINE)
# "caption at 5s : TEXT", and its translation "caption[zh_CN] TEXT" below it.
LESSON_LINE = re.compile(
    r"^(caption|question|choice|correct|explanation|task|hint|title)(\[zh_CN\])? (?:.*? : )?(.*)$")


def chinese_terms(tree):
    """If the English text uses a listed term, the Chinese text uses its translation or the term
    itself."""
    terms = _glossary(tree)
    names = [name for names, _ in terms for name in names]
    for name in sorted({name for name in names if names.count(name) > 1}):
        yield Violation(GLOSSARY, 1, f"\"{name}\" is listed twice")
    for path, line, english, chinese in _pairs(tree):
        for names, translations in terms:
            term = re.search(rf"\b(?:{'|'.join(map(re.escape, names))})\b", english, re.IGNORECASE)
            if term and not any(text in chinese for text in [*translations, term[0]]):
                expected = " or ".join(translations)
                yield Violation(path, line, f"translate \"{term[0]}\" as {expected}: {chinese}")


def _glossary(tree):
    file = tree.root / GLOSSARY
    rows = ROW.findall(file.read_text(encoding="utf-8")) if file.exists() else []
    return [(names.split(", "), translations.split(", ")) for names, translations in rows
            if names not in ("English", "---")]


def _pairs(tree):
    """Yields (path, line, English, Chinese) for every translated text."""
    file = tree.root / CHINESE
    for message in xml.parse(file).getroot().iter("message") if file.exists() else []:
        translation = "".join(message.find("translation").itertext()).strip()
        yield CHINESE, 1, message.findtext("source"), translation
    for lesson in sorted((tree.root / "resources/demos").glob("*.demo")):
        english = {}
        for line, text in enumerate(lesson.read_text(encoding="utf-8").splitlines(), start=1):
            entry = LESSON_LINE.match(text)
            if entry and entry[2]:
                yield (lesson.relative_to(tree.root).as_posix(), line, english.get(entry[1], ""),
                       entry[3])
            elif entry:
                english[entry[1]] = entry[3]
