"""Limits a class to 30 methods and 15 data members."""

import re
from dataclasses import dataclass

from source_tree import Violation

MAX_METHODS = 30
MAX_MEMBERS = 15
# A larger class must justify its size with this phrase in its doc comment.
REASON = re.compile(r"(?i)\bone class because\b")

HEAD = re.compile(r"^[ \t]*(?:template\s*<[^;{}]*>\s*)?(?:class|struct)\s+([\w:]+)"
                  r"(?:\s+final)?\s*(?::[^:;{}][^;{}]*)?\{", re.MULTILINE)
# Declarations that may look like a method but are not.
NO_METHOD = re.compile(r"^\s*(?:friend|using|typedef|static_assert|Q_[A-Z]+|enum|struct|class)\b")
ACCESS = re.compile(r"\b(?:public|private|protected|Q_SIGNALS)\s*(?:Q_SLOTS)?\s*:(?!:)")
MEMBER = re.compile(r"\bm_\w+\s*(?:\[\w*\]\s*)*(?:[={]|$)")
CALLS = re.compile(r"\boperator\s*\(\)\s*\(\)")
ATTRIBUTE = re.compile(r"\[\[.*?\]\]")


@dataclass(frozen=True)
class ClassSize:
    line: int
    name: str
    methods: int
    members: int
    has_reason: bool

    @property
    def large(self):
        return self.methods > MAX_METHODS or self.members > MAX_MEMBERS


def class_sizes(tree):
    """A class has at most 30 methods and 15 data members, or its doc comment justifies more."""
    for source in tree.engine() + tree.gui():
        for size in classes(source):
            if size.large and not size.has_reason:
                yield Violation(source.path, size.line,
                                f"{size.name} has {size.methods} methods and {size.members} members, "
                                "and its doc comment gives no reason")


def classes(source):
    """Yields the size of each class in `source`. Nested classes are counted separately."""
    for match in HEAD.finditer(source.code):
        body = _body(source.code, match.end())
        line = source.code.count("\n", 0, match.end()) + 1
        yield ClassSize(line, match[1], *_count(body), _has_reason(source.text, match.start()))


def _body(code, start):
    """Returns the class body with the contents of all brackets removed."""
    depth = {"{": 0, "(": 0}
    opening = {"}": "{", ")": "("}
    kept = []
    for at in range(start, len(code)):
        letter = code[at]
        if letter in opening:
            depth[opening[letter]] -= 1
            if depth["{"] < 0:
                break
        if not any(depth.values()):
            kept.append(letter)
        if letter in depth:
            depth[letter] += 1
    return "".join(kept)


def _count(body):
    """Returns (methods, members) of a result of _body(). All operator() overloads of a visitor
    count as one method."""
    body = ACCESS.sub(";", ATTRIBUTE.sub(" ", body))
    methods = members = visits = 0
    for statement in re.split(r";|\}(?!\s*[;,])", body):
        # Skip a constructor's member initializer list.
        statement = re.split(r"(?<=\))\s*(?:noexcept\s*)?:(?!:)", statement)[0]
        if MEMBER.search(statement):
            members += 1
        elif "()" in statement and not NO_METHOD.match(statement):
            visits += CALLS.search(statement) is not None
            methods += 1
    return methods - max(visits - 1, 0), members


def _has_reason(text, start):
    """Returns whether the comment directly above `start` justifies the class size."""
    above = text[:start].rstrip("\n").split("\n")
    comment = []
    while above and above[-1].lstrip().startswith(("//", "/*", "*")):
        comment.insert(0, above.pop().lstrip(" /*"))
    return bool(REASON.search(" ".join(comment)))
