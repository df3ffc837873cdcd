"""Checks that the documents and sections cited in comments and documents exist."""

import posixpath
import re

from source_tree import Violation

# Matches "protocol.md 4.4", "docs/internals/testing.md" and "protocol.md sections 4 to 7". A name after a
# variable, as in "$folder/README.md" and "%1.md", is not a citation.
CITATION = re.compile(
    r"(?<![\w./$%-])(?P<name>[\w.-]+(?:/[\w.-]+)*\.md)\b`?"
    r"(?P<sections>(?:\s+sections?)?\s+\d+(?:\.\d+)*(?:(?:,| and| to)\s+\d+(?:\.\d+)*)*)?")
LINK = re.compile(r"\]\((?!\w+:)([^)#\s]*)(?:#([^)\s]+))?\)")
NUMBER = re.compile(r"\d+(?:\.\d+)*")
HEADING = re.compile(r"^#+ +(.+?)\s*$", re.MULTILINE)
# The protocol reference and the library guide also name Go identifiers.
PAGE = re.compile(r"docs/(internals/(architecture|diagnosis|security|simulator)|CONTRIBUTING|SECURITY)\.md$"
                  r"|(engine|gui|tests)/README\.md$")
# An identifier, a file, or a path such as `sim/cluster` or `tests/interop/test_*.py`.
NAMED = re.compile(r"`([A-Za-z_]\w*(?:(?:::|/)[\w*]+)*(?:\.(?:h|cpp|py|inc|proto|txt))?/?)`")
# A citation may continue on the next comment line.
NEXT_LINE = re.compile(r"\n[ \t]*(?://[/!]?|#|\*)?[ \t]*")


def citations(tree):
    """Every cited document and section exists."""
    documents = {path: file.read_text(encoding="utf-8") for path, file in tree.documents()}
    texts = {source.path: source.text for source in tree.sources} | documents
    for path, text in texts.items():
        for match in CITATION.finditer(NEXT_LINE.sub(_blank_out, text)):
            line = text.count("\n", 0, match.start()) + 1
            cited = _document(documents, path, match["name"])
            if cited is None:
                yield Violation(path, line, f"missing document: {match['name']}")
                continue
            known = _numbers(documents[cited])
            for number in NUMBER.findall(match["sections"] or ""):
                if number not in known:
                    yield Violation(path, line, f"{cited} has no section {number}")
    for path, text in documents.items():
        yield from _broken_links(tree, documents, path, text)


def _blank_out(match):
    return " " * len(match[0])


def _document(documents, path, name):
    """Resolves `name` relative to the citing file, to the root, or as a unique path suffix."""
    beside = posixpath.normpath(posixpath.join(posixpath.dirname(path), name))
    if beside in documents or name in documents:
        return beside if beside in documents else name
    ending = [known for known in documents if known.endswith(f"/{name}")]
    return ending[0] if len(ending) == 1 else None


def _numbers(document):
    found = (NUMBER.match(heading) for heading in HEADING.findall(document))
    return {match[0] for match in found if match}


def _broken_links(tree, documents, path, text):
    for match in LINK.finditer(text):
        line = text.count("\n", 0, match.start()) + 1
        target = (tree.root / path).parent / match[1] if match[1] else tree.root / path
        if not target.exists():
            yield Violation(path, line, f"broken link: {match[1]}")
        elif match[2] and match[2] not in _anchors(target.read_text(encoding="utf-8")):
            yield Violation(path, line, f"the document has no heading #{match[2]}")


def _anchors(document):
    """Returns the link anchors of the headings: lowercase, without punctuation, hyphens for
    spaces."""
    return {re.sub(r"[^\w\- ]", "", heading.lower()).replace(" ", "-")
            for heading in HEADING.findall(document)}


def names_in_documents(tree):
    """Every identifier and path in the developer documents exists."""
    known = {word for source in tree.sources for word in re.findall(r"\w+", source.text)}
    known |= {name for source in tree.sources for name in (source.name, source.stem)}
    for path, file in tree.documents():
        if not PAGE.match(path):
            continue
        text = file.read_text(encoding="utf-8")
        for match in NAMED.finditer(text):
            name = match[1].rstrip("/")
            # The result must not depend on what has been built.
            if name.startswith("build/"):
                continue
            there = (any(any(place.glob(form)) for form in (name, f"{name}.h")
                         for place in (file.parent, tree.root, tree.root / "engine", *tree.root.glob("engine/*/")))
                     if "/" in name else known.issuperset(name.split("::")))
            if not there:
                yield Violation(path, text.count("\n", 0, match.start()) + 1, f"unknown name: {name}")
