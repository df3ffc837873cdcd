"""Limits a class to 30 methods and 15 data members."""

import re
from dataclasses import dataclass

from source_tree import Violation

MAX_METHODS = 30
MAX_MEMBERS = 15
MAX_EXCEPTIONS = 10
# The classes that may exceed the limits, as "layer::Class" or "gui::Class", each with its reason.
EXCEPTIONS = {
    "diagnosis::ViewMatrix": "Each view updates the names, columns and cached counts together, and "
                             "most methods are one-line queries of that table.",
    "session::JoinMachine": "One state machine. Its transition table covers all of its methods.",
    "session::LiveCluster": "Implements LabWorld and HostControl, which alone have over 30 methods.",
    "sim::Cluster": "The facade of the simulator. It implements LabWorld and TransportHandler and "
                    "delegates to the clock, the hosts, the transport and the monitor.",
    "swim::MemberTable": "A container with one accessor per column. Every row change must update "
                         "the probe order and the totals together.",
    "swim::Node": "The public facade of the protocol components. Twelve of its methods implement "
                  "io::StateMachine.",
    "gui::WindowMenus": "A flat catalog with one member per menu action and no other state.",
    "gui::SessionBridge": "The facade of the GUI: one accessor per model and one slot per request.",
    "gui::NodeTableModel": "Rows, order and filter must change together between Qt's model signals.",
    "gui::MatrixView": "An item view: 18 of its methods are subclass hooks and Qt overrides.",
}
TABLE_PATH = "tests/lint/class_sizes.py"

HEAD = re.compile(r"^[ \t]*(?:template\s*<[^;{}]*>\s*)?(class|struct)\s+([\w:]+)"
                  r"(?:\s+final)?\s*(?::[^:;{}][^;{}]*)?\{", re.MULTILINE)
# Declarations that may look like a method but are not.
NO_METHOD = re.compile(r"^\s*(?:friend|using|typedef|static_assert|Q_[A-Z]+|enum|struct|class)\b")
ACCESS = re.compile(r"\b(?:public|private|protected|Q_SIGNALS)\s*(?:Q_SLOTS)?\s*:(?!:)")
MEMBER = re.compile(r"\bm_\w+\s*(?:\[\w*\]\s*)*(?:[={]|$)")
# A data member of any name: a type and a name, after template arguments and initializers are removed.
FIELD = re.compile(r"^\s*(?!static\b)[\w:]+[\w:\s*&]*[\s*&]\w+\s*(?:\[\w*\]\s*)*$")
CALLS = re.compile(r"\boperator\s*\(\)\s*\(\)")
ATTRIBUTE = re.compile(r"\[\[.*?\]\]")


@dataclass(frozen=True)
class ClassSize:
    line: int
    name: str
    methods: int
    members: int

    @property
    def large(self):
        return self.methods > MAX_METHODS or self.members > MAX_MEMBERS


def class_sizes(tree):
    """A class has at most 30 methods and 15 data members, unless it is listed in EXCEPTIONS."""
    unused = set(EXCEPTIONS)
    for source in tree.engine() + tree.gui():
        scope = "gui" if source.parts[0] == "gui" else source.layer
        for size in classes(source):
            name = f"{scope}::{size.name}"
            if size.large and name in unused:
                unused.remove(name)
            elif size.large:
                yield Violation(source.path, size.line,
                                f"{name} has {size.methods} methods and {size.members} members; "
                                f"the limits are {MAX_METHODS} and {MAX_MEMBERS}")
    for name in sorted(unused):
        yield Violation(TABLE_PATH, 1, f"{name} needs no exception; remove it from EXCEPTIONS")
    if len(EXCEPTIONS) > MAX_EXCEPTIONS:
        yield Violation(TABLE_PATH, 1,
                        f"EXCEPTIONS has {len(EXCEPTIONS)} entries; the limit is {MAX_EXCEPTIONS}")


def classes(source):
    """Yields the size of each class in `source`. Nested classes are counted separately. The fields
    of a plain struct are not counted, unless the struct is a private implementation (`A::Impl`)."""
    for match in HEAD.finditer(source.code):
        keyword, name = match.groups()
        body = _body(source.code, match.end())
        line = source.code.count("\n", 0, match.end()) + 1
        yield ClassSize(line, name, *_count(body, is_record=keyword == "struct" and "::" not in name))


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


def _count(body, is_record):
    """Returns (methods, members) of a result of _body(). All operator() overloads of a visitor
    count as one method."""
    body = ACCESS.sub(";", ATTRIBUTE.sub(" ", body))
    methods = members = visits = 0
    for statement in re.split(r";|\}(?!\s*[;,])", body):
        # Skip a constructor's member initializer list.
        statement = re.split(r"(?<=\))\s*(?:noexcept\s*)?:(?!:)", statement)[0]
        if MEMBER.search(statement):
            members += 1
        elif _is_field(statement):
            members += not is_record
        elif "()" in statement and not NO_METHOD.match(statement):
            visits += CALLS.search(statement) is not None
            methods += 1
    return methods - max(visits - 1, 0), members


def _is_field(statement):
    declaration = re.sub(r"<.*>", " ", re.split(r"[={]", statement)[0], flags=re.DOTALL)
    return bool(FIELD.match(declaration)) and not NO_METHOD.match(statement) \
        and "operator" not in declaration
