"""Parses the JSON of swimscope-node, and rejects names that its reference does not list.

A check for an absent line would otherwise pass after a rename. docs_test.py compares the reference
with the sources."""

import json
import re
from pathlib import Path

_PAGE = (Path(__file__).resolve().parents[3] / "docs/reference/json.md").read_text(encoding="utf-8")


def _list_events(text):
    tables = re.findall(r"^\| Event \|.*\n(?:\|.*\n)+", text, re.MULTILINE)
    return set(re.findall(r"^\| `(\w+)`", "".join(tables), re.MULTILINE))


_KEYS = set(re.findall(r"`(\w+)`", _PAGE))
_STATE_EVENTS = _list_events(_PAGE.split("\n## Application state events\n")[1].split("\n## ")[0])
_LINE_EVENTS = _list_events(_PAGE) - _STATE_EVENTS
_REPORT_ARRAYS = {"finding": "findings", "verdict": "verdicts", "diagnosis": "diagnoses",
                  "notice": "notices", "pollFailed": "pollFailures", "ping": "pings",
                  "link": "links", "memberList": "memberLists"}


class _EventName(str):
    """The event of a line. Comparing it with a name that no line can have is an error."""

    def __eq__(self, other):
        assert str(other) in _LINE_EVENTS, f"swimscope-node prints no line named {other!r}"
        return str(self) == str(other)

    def __ne__(self, other):
        return not self == other

    __hash__ = str.__hash__


def parse_line(text):
    """Parses a line of swimscope-node or of a Go peer."""
    value = json.loads(text)
    if isinstance(value, dict) and {"schema", "event"} <= value.keys():
        value["event"] = _EventName(value["event"])
    return value


def has_fields(value, fields):
    if "schema" in value:
        assert fields.keys() <= _KEYS, f"swimscope-node prints no key {fields.keys() - _KEYS}"
    return all(value.get(key) == wanted for key, wanted in fields.items())


def select(lines, event):
    """Returns the objects of one event in a stream, or in the report that is the only line."""
    if len(lines) != 1 or lines[0]["event"] != "report":
        assert event in _LINE_EVENTS, f"swimscope-node prints no line named {event!r}"
        return [line for line in lines if line["event"] == event]
    if event in _STATE_EVENTS:
        return [row for row in lines[0]["applicationState"] if row["event"] == event]
    return lines[0][_REPORT_ARRAYS[event]]
