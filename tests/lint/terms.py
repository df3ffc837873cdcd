"""One idea has one name in Chinese: translations and lessons against their glossary."""

import re
import xml.etree.ElementTree as xml

from source_tree import Violation

GLOSSARY = "resources/translations/README.md"
CHINESE = "resources/translations/swimscope_zh_CN.ts"
ROW = re.compile(r"^\| ([^|]+) \| ([^|]+) \|$", re.MULTILINE)
# "caption at 5s TEXT", and its translation "caption[zh_CN] at 5s TEXT" below it.
LESSON_LINE = re.compile(r"^(caption|question|choice|right|because|task|title)(\[zh_CN\])? (.*)$")


def chinese_terms(tree):
    """Where English says a term of the glossary, Chinese says its word, or keeps the term."""
    terms = _glossary(tree)
    names = [name for names, _ in terms for name in names]
    for name in sorted({name for name in names if names.count(name) > 1}):
        yield Violation(GLOSSARY, 1, f"\"{name}\" stands there twice")
    for path, line, english, chinese in _pairs(tree):
        for names, words in terms:
            said = re.search(rf"\b(?:{'|'.join(map(re.escape, names))})\b", english, re.IGNORECASE)
            if said and not any(word in chinese for word in [*words, said[0]]):
                yield Violation(path, line, f"\"{said[0]}\" is {' or '.join(words)}: {chinese}")


def _glossary(tree):
    file = tree.root / GLOSSARY
    rows = ROW.findall(file.read_text(encoding="utf-8")) if file.exists() else []
    return [(names.split(", "), words.split(", ")) for names, words in rows
            if names not in ("English", "---")]


def _pairs(tree):
    """Yields the path, the line, the English and the Chinese of every text that has both."""
    file = tree.root / CHINESE
    for message in xml.parse(file).getroot().iter("message") if file.exists() else []:
        translation = "".join(message.find("translation").itertext()).strip()
        yield CHINESE, 1, message.findtext("source"), translation
    for lesson in sorted((tree.root / "resources/demos").glob("*.demo")):
        english = {}
        for line, text in enumerate(lesson.read_text(encoding="utf-8").splitlines(), start=1):
            told = LESSON_LINE.match(text)
            if told and told[2]:
                yield (lesson.relative_to(tree.root).as_posix(), line, english.get(told[1], ""),
                       told[3])
            elif told:
                english[told[1]] = told[3]
