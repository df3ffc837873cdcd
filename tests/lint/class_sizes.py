"""How large a class may be: one reason to change, at most 30 methods and 15 members."""

import re
from dataclasses import dataclass

from source_tree import Violation

MAX_METHODS = 30
MAX_MEMBERS = 15
# A larger class says in the comment at its top why it is one, in a sentence with these words.
REASON = re.compile(r"(?i)\bone class because\b")

HEAD = re.compile(r"^[ \t]*(?:template\s*<[^;{}]*>\s*)?(?:class|struct)\s+([\w:]+)"
                  r"(?:\s+final)?\s*(?::[^:;{}][^;{}]*)?\{", re.MULTILINE)
# What carries no state and is no question to the class, though it may look like a function.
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
    """A class has at most 30 methods and 15 members, or says at its top why it is one class."""
    for source in tree.engine() + tree.gui():
        for size in classes(source):
            if size.large and not size.has_reason:
                yield Violation(source.path, size.line,
                                f"{size.name} has {size.methods} methods and {size.members} members, "
                                "and its top does not say why it is one class")


def classes(source):
    """The size of each class that is defined in `source`, nested ones on their own."""
    for match in HEAD.finditer(source.code):
        body = _body(source.code, match.end())
        line = source.code.count("\n", 0, match.end()) + 1
        yield ClassSize(line, match[1], *_count(body), _has_reason(source.text, match.start()))


def _body(code, start):
    """What stands at the class's own level: the insides of all brackets are left out."""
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
    """(methods, members) of a body whose brackets are empty. What a visitor does with each kind of
    event is one method, however many kinds there are."""
    body = ACCESS.sub(";", ATTRIBUTE.sub(" ", body))
    methods = members = visits = 0
    for statement in re.split(r";|\}(?!\s*[;,])", body):
        # A constructor's list of members declares none.
        statement = re.split(r"(?<=\))\s*(?:noexcept\s*)?:(?!:)", statement)[0]
        if MEMBER.search(statement):
            members += 1
        elif "()" in statement and not NO_METHOD.match(statement):
            visits += CALLS.search(statement) is not None
            methods += 1
    return methods - max(visits - 1, 0), members


def _has_reason(text, start):
    """Whether the comment that ends right above `start` gives the reason."""
    above = text[:start].rstrip("\n").split("\n")
    comment = []
    while above and above[-1].lstrip().startswith(("//", "/*", "*")):
        comment.insert(0, above.pop().lstrip(" /*"))
    return bool(REASON.search(" ".join(comment)))
