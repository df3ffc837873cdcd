"""Runs clang-tidy, mypy and `go vet` on the files that exempt_files.txt does not list.

packaging/analyze installs these tools, and describes the usage.
"""

import argparse
import json
import os
import re
import shlex
import subprocess
import sys
import tempfile
from collections import defaultdict
from concurrent.futures import ThreadPoolExecutor
from dataclasses import dataclass, field
from itertools import pairwise
from pathlib import Path

EXEMPT_LIST = Path("tests/lint/exempt_files.txt")
# tests/vectors has programs of earlier releases, which must stay as they were written.
SKIPPED_FOLDERS = (Path(".git"), Path("build"), Path("tests/vectors"))
# The module that builds the Go programs outside a module, such as the examples.
DEFAULT_GO_MODULE = Path("tests/interop/gopeer")
UNITY_INCLUDE = re.compile(r'^#include "(.+)"$', re.MULTILINE)


@dataclass
class Check:
    """One run of a tool."""

    files: list[Path]
    command: list[str | Path]
    folder: Path = Path()
    environment: dict[str, str] = field(default_factory=dict)


@dataclass
class Unit:
    """One entry of the compilation database."""

    sources: list[Path]
    options: list[str]


def is_python(file):
    if file.suffix:
        return file.suffix == ".py"
    with file.open("rb") as content:
        return re.match(rb"#!.*python", content.readline(100)) is not None


def select_language(file):
    """Returns "cpp", "go" or "python", or None if no tool checks the file."""
    if any(file.is_relative_to(folder) for folder in SKIPPED_FOLDERS):
        return None
    if file.suffix in (".cpp", ".h"):
        return "cpp"
    if file.suffix == ".go":
        return "go"
    return "python" if is_python(file) and not file.is_relative_to("tests") else None


def read_exempt_files():
    lines = EXEMPT_LIST.read_text("utf-8").splitlines()
    return {Path(line) for line in lines if not line.startswith("#")}


def run_git(*arguments):
    return subprocess.run(["git", *arguments], stdout=subprocess.PIPE, text=True, check=True).stdout


def find_new_files():
    files = set()
    for folder, children, names in Path().walk():
        children[:] = [child for child in children if folder / child not in SKIPPED_FOLDERS]
        files.update(folder / name for name in names if (folder / name).is_file())
    return sorted(files - read_exempt_files())


def follow_moves():
    """Renames the entries of the files that Git reports as moved, and drops the deleted ones."""
    base = run_git("log", "-1", "--format=%H", "--", EXEMPT_LIST).strip()
    fields = run_git("diff", "-z", "--name-status", "-M", "-l0", "--diff-filter=R", base).split("\0")
    moves = dict(zip(fields[1::3], fields[2::3], strict=True))
    lines = EXEMPT_LIST.read_text("utf-8").splitlines()
    comments = [line for line in lines if line.startswith("#")]
    names = sorted(moves.get(line, line) for line in lines if line not in comments)
    kept = [name for name in names if Path(name).exists()]
    EXEMPT_LIST.write_text("".join(f"{line}\n" for line in comments + kept), "utf-8")


def read_units(build):
    units = []
    for entry in json.loads((build / "compile_commands.json").read_text("utf-8")):
        sources = [Path(entry["file"])]
        if sources[0].parent.name == "Unity":
            sources = map(Path, UNITY_INCLUDE.findall(sources[0].read_text("utf-8")))
        own = [source.relative_to(Path.cwd()) for source in sources
               if source.is_relative_to(Path.cwd()) and not source.is_relative_to(build)
               and source.exists()]
        # Clang does not accept all of GCC's options, and needs only those that affect the syntax.
        options = [word for previous, word in pairwise(shlex.split(entry["command"]))
                   if word.startswith(("-D", "-I", "-isystem", "-std", "-fPIC"))
                   or previous == "-isystem"]
        if own:
            units.append(Unit(own, options))
    return units


def find_unit(file, units):
    """Returns the unit that compiles the file. For a header, that is the nearest unit that includes
    it. Any other file, such as an example, borrows the options of the nearest unit."""
    def count_shared_folders(unit):
        return max(len(Path(os.path.commonpath([file, source])).parts) for source in unit.sources)

    nearest = sorted(units, key=count_shared_folders, reverse=True)
    if file.suffix == ".h":
        include = f'#include "{file.as_posix()}"'.encode()
        for unit in nearest:
            if any(include in source.read_bytes() for source in unit.sources):
                return unit
    # A benchmark of the GUI needs the folders of Qt.
    return max(units, key=lambda unit: (count_shared_folders(unit), len(unit.options)))


def find_gcc_folder():
    """By itself, Clang selects the distribution's standard library, which may be too old."""
    library = subprocess.check_output(["g++", "-print-libgcc-file-name"], text=True)
    return Path(library.strip()).parent.resolve()


def plan_clang_tidy(files, build, scratch):
    """Parsing the headers takes most of the time, so the files of one unit share a run."""
    units = read_units(build)
    groups = {}
    for file in files:
        unit = find_unit(file, units)
        is_shared = file.suffix == ".h" or file in unit.sources
        groups.setdefault(unit.sources[0] if is_shared else file, (unit, []))[1].append(file)
    common = [f"--gcc-install-dir={find_gcc_folder()}", "-isystem", build / "include"]
    for number, (unit, group) in enumerate(groups.values()):
        # The static analyzer follows included .cpp files only from a source with this name.
        source = scratch / f"UnifiedSource{number}.cpp"
        source.write_text("".join(f'#include "{file.absolute()}"\n' for file in group), "utf-8")
        reported = "|".join(re.escape(f"/{file.as_posix()}") for file in group)
        yield Check(group, ["clang-tidy-22", "--quiet", "--config-file=.clang-tidy",
                            f"--header-filter=({reported})$", source, "--", *unit.options, *common])


def plan_mypy(files):
    """Each folder has its own run, because scripts import their neighbors by name."""
    folders = defaultdict(list)
    for file in files:
        folders[file.parent].append(file)
    for group in folders.values():
        # A new file may call an exempt one, which has no annotations.
        yield Check(group, ["mypy", "--strict", "--allow-untyped-calls", "--follow-imports=silent",
                            "--scripts-are-modules", f"--cache-dir={os.devnull}", *group])


def plan_go_vet(files):
    """Selects the dependencies as tests/interop does: the latest modules, or Debian's packages for
    a file that only the old peer contains."""
    packages = defaultdict(list)
    for file in files:
        is_old = "//go:build !modern" in file.read_text("utf-8")
        if any((folder / "go.mod").exists() for folder in file.parents):
            packages[file.parent, ".", is_old].append(file)
        else:
            packages[DEFAULT_GO_MODULE, file.absolute(), is_old].append(file)
    for (folder, package, is_old), group in packages.items():
        if is_old:
            yield Check(group, ["go", "vet", package], folder,
                        {"GO111MODULE": "off", "GOPATH": "/usr/share/gocode"})
        else:
            yield Check(group, ["go", "vet", "-tags=modern", package], folder)


def run_check(check):
    done = subprocess.run(check.command, cwd=check.folder, env=os.environ | check.environment,
                          stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True)
    has_passed = done.returncode == 0
    summary = f"{check.command[0]}: {'passed' if has_passed else 'FAILED'}:"
    print(summary, *check.files, end="\n" if has_passed else f"\n{done.stdout}", flush=True)
    return has_passed


def analyze(languages, build, jobs):
    with tempfile.TemporaryDirectory() as scratch, ThreadPoolExecutor(jobs) as pool:
        checks = [*plan_go_vet(languages["go"]), *plan_mypy(languages["python"])]
        if languages["cpp"]:
            checks += plan_clang_tidy(languages["cpp"], build, Path(scratch))
        return all(list(pool.map(run_check, checks)))


def main():
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--build", type=Path, default="build/dev")
    parser.add_argument("--jobs", type=int, default=1)
    parser.add_argument("--follow-moves", action="store_true")
    parser.add_argument("files", type=Path, nargs="*", help="relative to the root of the project")
    arguments = parser.parse_args()
    if arguments.follow_moves:
        follow_moves()
        return 0
    for file in arguments.files:
        if not file.is_file():
            parser.error(f"Invalid file '{file}': expected a file of the project")
    languages = defaultdict(list)
    for file in arguments.files or find_new_files():
        if language := select_language(file):
            languages[language].append(file)
    print(f"Files to check: {sum(map(len, languages.values()))}", flush=True)
    has_passed = analyze(languages, arguments.build.absolute(), arguments.jobs)
    # An entry without a file would exempt the next file of that name.
    missing = [] if arguments.files else [file for file in read_exempt_files() if not file.exists()]
    for file in sorted(missing):
        print(f"{EXEMPT_LIST}: {file} does not exist: run packaging/analyze --follow-moves")
    return 0 if has_passed and not missing else 1


if __name__ == "__main__":
    sys.exit(main())
