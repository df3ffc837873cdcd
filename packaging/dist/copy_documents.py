"""Usage: copy_documents.py FOLDER

Copies the README and docs/ to FOLDER, with every file that they link to, directly or not. A file
outside docs/ keeps its path from the repository root, and the links are adjusted. The index of
docs/ gets the name INDEX, because the top-level README has the same packaged path.
"""
import os
import re
import shutil
import sys
from pathlib import Path

ROOT = Path(__file__).resolve().parents[2]
DOCS = ROOT / "docs"
LINK = re.compile(r'(?<=\]\()(?!\w+:)[^)#\s]+(?=[)#])|(?:(?<=src=")|(?<=srcset="))(?!\w+:)[^"]+')


def packaged_path(source):
    if source == DOCS / "README.md":
        return Path("INDEX").with_suffix(source.suffix)
    return source.relative_to(DOCS if source.is_relative_to(DOCS) else ROOT)


def copy(source, folder, visited):
    if source in visited:
        return
    visited.add(source)
    destination = folder / packaged_path(source)
    destination.parent.mkdir(parents=True, exist_ok=True)

    def follow_link(match):
        target = (source.parent / match[0]).resolve()
        copy(target, folder, visited)
        return os.path.relpath(folder / packaged_path(target), destination.parent)

    if source.is_dir():
        for child in source.iterdir():
            copy(child, folder, visited)
    elif source.suffix == ".md":
        destination.write_text(LINK.sub(follow_link, source.read_text("utf-8")), "utf-8")
    else:
        shutil.copyfile(source, destination)


def main(folder):
    visited = set()
    for document in [ROOT / "README.md", *DOCS.rglob("*.md")]:
        copy(document, Path(folder), visited)


if __name__ == "__main__":
    main(*sys.argv[1:])
