"""Finds statements that are written too densely. See "Style" in docs/CONTRIBUTING.md."""

import re
from dataclasses import dataclass

from source_tree import Violation

# A brace after one of these opens a block. Any other brace opens an initializer.
BLOCK_HEAD = re.compile(
    r"(^|[)\]:]|\b(else|do|try|const|override|final|noexcept|mutable)|\)\s*(const\s*)?->[\w\s:<>,&*]+"
    r"|\b(namespace|struct|class|enum|union)\b[^()=]*)\s*$")
VOID_FUNCTION = re.compile(r"^\s*(\w+:\s+)?((static|inline|virtual|template\s*<.*?>)\s+)*void\s", re.DOTALL)
CONTROL = re.compile(r"^\s*((case\b.*?|default):\s+)*((else|if|for|while|do|switch|try|catch)\b|$)", re.DOTALL)
LAMBDA_HEAD = re.compile(r"(?<![\w)\]])\[[^\[\]]*\]\s*(\(.*\))?[\w\s:<>,&*-]*$", re.DOTALL)
LOGICAL_OPERATOR = re.compile(r"\s(?:&&|\|\|)\s")
BRANCH = re.compile(r"\s(?:&&|\|\||\?)\s")
SELF_ASSIGNMENT = re.compile(
    r"^\s*(?P<name>[\w.*>\[\]-]+) =\s.*(\?\s+(?P=name)\s+:.*|\?.*\s:\s+(?P=name))$", re.DOTALL)
SIDE_EFFECT = re.compile(r"std::exchange\(|\+\+|--")
CONDITION = re.compile(r"^\s*(else\s+)?(if|while)\s*\((.*;)?(?P<condition>.*)$", re.DOTALL)
MAX_CONDITIONS = 3
# Only this many characters before a brace are searched, which keeps long initializers fast.
HEAD_LENGTH = 400


@dataclass
class Block:
    """An open block. For a lambda, the first three fields describe the enclosing statement."""

    head: str
    offset: int
    depth: int
    is_void: bool


def statements(code):
    """Yields (offset, text, is_void) for each statement and each head of a block. The statements
    of a lambda are separate from the statement that contains it. `is_void` is true directly in a
    function that is declared void."""
    code = re.sub(r"(?m)^\s*#(.*\\\n)*.*", lambda match: " " * len(match[0]), code)
    blocks = [Block("", 0, 0, is_void=False)]
    text, offset, depth = "", 0, 0
    for token in re.finditer(r"[(){};]|[^(){};]+", code):
        piece = token[0]
        if not text.strip():
            text, offset = "", token.end() - len(piece.lstrip())
        tail = text[-HEAD_LENGTH:]
        if piece == "{" and LAMBDA_HEAD.search(tail) and not _is_statement_head(text, depth):
            blocks.append(Block(text + "{}", offset, depth, is_void=False))
            text, depth = "", 0
        elif piece == "{" and depth == 0 and BLOCK_HEAD.search(tail):
            yield offset, text, False
            is_void = blocks[-1].is_void if CONTROL.match(text) else bool(VOID_FUNCTION.match(text))
            blocks.append(Block("", offset, 0, is_void))
            text = ""
        elif piece == "}" and depth == 0 and len(blocks) > 1:
            block = blocks.pop()
            text, offset, depth = block.head, block.offset, block.depth
        elif piece == ";" and depth == 0:
            yield offset, text, blocks[-1].is_void
            text = ""
        else:
            depth += (piece in "({") - (piece in ")}")
            text += piece


def _is_statement_head(text, depth):
    return depth == 0 and CONTROL.match(text)


def _operands(text):
    """Yields each expression of the statement. Commas separate expressions, and each includes the
    text of its nested brackets."""
    starts = [0]
    for mark in re.finditer(r"[(){},;]|$", text):
        if mark[0] in ("(", "{"):
            starts.append(mark.end())
        elif starts:
            yield text[starts.pop():mark.start()]
            if mark[0] in (",", ";"):
                starts.append(mark.end())


def _without_brackets(expression):
    pattern = re.compile(r"[({][^(){}]*[)}]")
    while pattern.search(expression):
        expression = pattern.sub("", expression)
    return expression


def _has_nested_conditional(expression):
    return expression.count("?") > 1 and "?" in _without_brackets(expression)


def _has_too_many_conditions(expression):
    count = len(LOGICAL_OPERATOR.findall(expression)) + 1
    return count > MAX_CONDITIONS and LOGICAL_OPERATOR.search(_without_brackets(expression))


def _has_conditional_side_effect(expression):
    return SIDE_EFFECT.search(expression) and BRANCH.search(_without_brackets(expression))


def _problems(text, is_void):
    expressions = list(_operands(text)) if BRANCH.search(text) else []
    if is_void and re.search(r"\breturn\s+\S", text):
        yield "put `return;` after the void call"
    if SELF_ASSIGNMENT.match(text):
        yield "use `if` instead of assigning a variable to itself"
    if any(map(_has_nested_conditional, expressions)):
        yield "use `if` instead of nested conditional operators"
    if any(map(_has_too_many_conditions, expressions)):
        yield "name the parts of this condition"
    head = CONDITION.match(text)
    is_in_head = head and SIDE_EFFECT.search(head["condition"])
    if is_in_head or any(map(_has_conditional_side_effect, expressions)):
        yield "move the side effect out of the condition"


def no_dense_statements(tree):
    """A statement has no nested conditional operators, no side effect in a condition, and at most
    three conditions in one expression."""
    for source in tree.engine() + tree.gui():
        for offset, text, is_void in statements(source.code):
            for problem in _problems(text, is_void):
                yield Violation(source.path, source.code.count("\n", 0, offset) + 1, problem)
