"""Loads the project's sources for the lint rules."""

import re
from dataclasses import dataclass
from functools import cached_property
from pathlib import Path

CPP_ENDINGS = {".cpp", ".h"}
SCRIPT_ENDINGS = {".py", ".go", ".sh", ".cmake", ".proto", ".txt"}
ROOTS = ("engine", "gui", "tests", "packaging", ".ci")
# These folders contain test data, not sources.
SKIPPED_FOLDERS = {"vectors", "corpus", "__pycache__"}

# The folders of engine/ and their layers. A part without layers is a layer itself.
PARTS = {
    "common": ("platform", "base", "json", "msgpack", "logging", "io", "net"),
    "node": ("wire", "swim", "app_protocols", "library"),
    "payload": (),
    "monitor": ("poller", "diagnosis", "events", "filter", "capture", "recording", "session"),
    "products": (),
    "simulator": ("sim", "lab", "course"),
    "programs": ("cli", "options", "service"),
}
LAYER_FOLDERS = {layer: f"engine/{part}/{layer}/" if layers else f"engine/{part}/"
                 for part, layers in PARTS.items() for layer in layers or [part]}

INCLUDE = re.compile(r'^\s*#\s*include\s*([<"])([^>"]+)[>"]')
TOKEN = re.compile(
    r'//[^\n]*|/\*.*?\*/|R"(?P<mark>[^\s()\\]{0,16})\(.*?\)(?P=mark)"'
    r'|"(?:\\.|[^"\\\n])*"|\'(?:\\.|[^\'\\\n])+\'',
    re.DOTALL,
)
# A digit separator (1'000) would otherwise be parsed as the start of a character literal.
DIGIT_SEPARATOR = re.compile(r"(?<=[0-9a-fA-F])'(?=[0-9a-fA-F])")


def find_layer(path):
    """Returns the layer of a path in engine/ or gui/, "unlisted" for a folder of engine/ that PARTS
    lacks, and otherwise the empty string."""
    parts = path.split("/")
    if parts[0] not in ("engine", "gui") or len(parts) < 3:
        return ""
    if parts[0] == "gui":
        return parts[1]
    if path.startswith("engine/node/library/examples/"):
        return "examples"
    return next((layer for layer, folder in LAYER_FOLDERS.items() if path.startswith(folder)), "unlisted")


@dataclass(frozen=True)
class Include:
    line: int
    quoted: bool
    target: str


@dataclass(frozen=True)
class Violation:
    path: str
    line: int
    message: str

    def __str__(self):
        return f"{self.path}:{self.line}: {self.message}"


class Source:
    """One text file; `path` is relative to the project's root, with forward slashes."""

    def __init__(self, root, file):
        self.path = file.relative_to(root).as_posix()
        self.text = file.read_text(encoding="utf-8", errors="replace")

    @property
    def parts(self):
        return self.path.split("/")

    @property
    def name(self):
        return self.parts[-1]

    @property
    def stem(self):
        return self.name.rsplit(".", 1)[0]

    @property
    def is_cpp(self):
        return Path(self.path).suffix in CPP_ENDINGS

    @cached_property
    def layer(self):
        return find_layer(self.path)

    @cached_property
    def without_comments(self):
        return _blank(self.text, comments=True, strings=False)

    @cached_property
    def code(self):
        """The text with comments and string literals replaced by spaces. Line numbers are
        preserved."""
        return _blank(self.text, comments=True, strings=True)

    @cached_property
    def includes(self):
        found = []
        for number, line in enumerate(self.without_comments.splitlines(), start=1):
            match = INCLUDE.match(line)
            if match:
                found.append(Include(number, match[1] == '"', match[2]))
        return found

    def matches(self, pattern, text):
        """Yields (line, match) of every match of `pattern` in one view of this source."""
        for match in pattern.finditer(text):
            yield text.count("\n", 0, match.start()) + 1, match


class Tree:
    """All sources under one root."""

    def __init__(self, root):
        self.root = Path(root)
        self.sources = [Source(self.root, file) for file in _files(self.root)]
        self.by_path = {source.path: source for source in self.sources}

    def engine(self):
        return self._layer_sources("engine")

    def gui(self):
        return self._layer_sources("gui")

    def _layer_sources(self, top):
        return [source for source in self.sources
                if source.is_cpp and source.layer and source.parts[0] == top]

    def tests(self):
        return [source for source in self.sources if source.parts[0] == "tests"]

    def documents(self):
        """Returns (path, file) for each Markdown document, sorted by path."""
        files = [*self.root.glob("*.md")]
        for top in (*ROOTS, "docs", "resources"):
            files += (self.root / top).rglob("*.md")
        return sorted((file.relative_to(self.root).as_posix(), file) for file in files)


def _files(root):
    for top in ROOTS:
        for file in sorted((root / top).rglob("*")):
            inside = file.relative_to(root).parts
            if file.is_file() and not SKIPPED_FOLDERS.intersection(inside) and _is_source(file):
                yield file


def _is_source(file):
    if file.suffix in CPP_ENDINGS | SCRIPT_ENDINGS:
        return True
    # Scripts without a file extension are recognized by their shebang line.
    return file.suffix == "" and file.read_bytes()[:2] == b"#!"


def _blank(text, comments, strings):
    def replace(match):
        piece = match[0]
        is_comment = piece.startswith(("//", "/*"))
        if (is_comment and comments) or (not is_comment and strings):
            return re.sub(r"[^\n]", " ", piece)
        return piece

    # Keep include paths, although they match the string literal pattern.
    lines = []
    blanked = TOKEN.sub(replace, DIGIT_SEPARATOR.sub("_", text))
    for before, after in zip(text.split("\n"), blanked.split("\n"), strict=True):
        lines.append(before if INCLUDE.match(before) and after.lstrip().startswith("#") else after)
    return "\n".join(lines)
