"""Checks the advice of the diagnosis rules, including those of the products."""

import re

from source_tree import Violation
from translations import engine_templates

FOLDERS = ("engine/monitor/diagnosis/", "engine/products/")
VERB = (r"(?:Add|Allow|Assign|Check|Compare|Connect|Finish|Install|Join|Move|Rejoin|Remove|"
        r"Restart|Restore|Run|Select|Set|Start|Swap|Try|Upgrade|Use|Wait) ")
# A leading placeholder before a sentence stands for other advice.
PREFIX = r"\{\d\} (?=[A-Z{])"
ADVICE = re.compile(rf"{VERB}|{PREFIX}")
WITHOUT_ACTION = re.compile(rf'\badvice(?:\(| =)\s*(?:base::)?phrase\(\s*"(?!{ADVICE.pattern})')
SENTENCE_BREAK = re.compile(rf"\. |^{PREFIX}")
UNNAMED_NODES = re.compile(r"\bthese (?:nodes|hosts|peers|agents|servers|addresses)\b")


def concise_advice(tree):
    """Advice begins with the action, names its nodes and has at most two sentences."""
    for source in tree.engine():
        if str(source.path).startswith(FOLDERS):
            for line, _ in source.matches(WITHOUT_ACTION, source.without_comments):
                yield Violation(source.path, line, "advice must begin with a verb of advice.VERB")
    for source, line, text, _ in engine_templates(tree):
        if not str(source.path).startswith(FOLDERS) or not ADVICE.match(text):
            continue
        sentences = SENTENCE_BREAK.split(text)
        if len(sentences) > 2:
            yield Violation(source.path, line, f"advice has more than two sentences: {text}")
        elif UNNAMED_NODES.search(sentences[0]):
            yield Violation(source.path, line, f"advice must name the nodes: {text}")
