"""Usage: links_test.py [FOLDER]

Checks that the documents in an unpacked package link only to files of that package. Without FOLDER,
checks the documents that packaging/dist/copy_documents.py selects.
"""
import re
import subprocess
import sys
import tempfile
from pathlib import Path

COPY_SCRIPT = Path(__file__).resolve().parents[2] / "packaging/dist/copy_documents.py"
# Inline links, reference definitions and HTML attributes.
LINKS = (r"\]\((\S+?)\)", r"(?m)^\[[^]^]+\]: +(\S+)$", r'\b(?:src|srcset|href)="([^"]+)"')


def find_problems(folder):
    documents = sorted(folder.rglob("*.md"))
    if not documents:
        yield f"{folder} contains no documents"
    for document in documents:
        text = document.read_text("utf-8")
        for link in (link for pattern in LINKS for link in re.findall(pattern, text)):
            if re.match(r"\w+:", link):
                continue
            target = (document.parent / link.partition("#")[0]).resolve()
            if not target.exists() or not target.is_relative_to(folder):
                yield f"{document.relative_to(folder)} links to {link}, which is not packaged"


def check(folder):
    if problems := list(find_problems(Path(folder).resolve())):
        sys.exit("\n".join(problems))


if len(sys.argv) > 1:
    check(sys.argv[1])
else:
    with tempfile.TemporaryDirectory() as temporary:
        subprocess.run([sys.executable, "-B", COPY_SCRIPT, temporary], check=True)
        check(temporary)
        for name in ("README.md", "CHANGELOG.md", "LICENSE"):
            if not Path(temporary, name).exists():
                sys.exit(f"{name} is not packaged")
