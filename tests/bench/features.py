#!/usr/bin/env python3
"""Runs each feature through the interface that users call, with a usual input and with one of ten
times that size, and prints the tables of docs/reference/costs.md. Needs Go, and takes about ten
minutes. The rows of the course need packaging/course and Chromium."""

import argparse
import contextlib
import os
import random
import re
import shutil
import subprocess
import sys
import tempfile
import time
from collections.abc import Callable, Iterator
from dataclasses import dataclass
from pathlib import Path

from measure import HERE, PORT, Process, build_go, format_figure, next_address, print_header, print_row

KEY = "MDEyMzQ1Njc4OWFiY2RlZg=="
#: See crowd.go.
NODES_PER_SUBNET = 250
FIRST_NETWORK = 100
#: See write_input.cpp. A capture starts with one packet for each node.
CAPTURED_NODES = 20
TIMEOUT_SECONDS = 600
#: The exit codes of the CLI for a usage error and for a failure.
REFUSED = (1, 2)
#: The exit codes of a diagnosis that is healthy, has a finding, or is incomplete.
FINISHED = (0, 1, 4)


@dataclass(frozen=True)
class Cost:
    """CPU time and longest pause in seconds, and peak resident memory in bytes."""

    cpu: float
    memory: float | None
    pause: float | None = None


type Costs = Iterator[tuple[str, Cost]]


class Bench:
    """Generates the inputs in `folder`, and runs the programs on them."""

    def __init__(self, options: argparse.Namespace, folder: Path) -> None:
        self.options = options
        self.folder = folder
        self.programs: Path = options.programs.resolve()
        self.environment = {
            "HOME": str(folder), "XDG_RUNTIME_DIR": str(folder), "LC_ALL": "C.UTF-8", "PATH": os.environ["PATH"],
            "QT_QPA_PLATFORM": "offscreen", "QT_LOGGING_RULES": "default.warning=false",
            "DBUS_SESSION_BUS_ADDRESS": "unix:path=/nonexistent"}

    def command(self, *arguments: object, codes: tuple[int, ...] = (0,), stdin: Path = Path(os.devnull)) -> Cost:
        """Measures a whole process, and discards its output."""
        # The peak of a child of this script would include the memory of the script.
        figures = self.folder / "figures"
        timer = ["timeout", str(TIMEOUT_SECONDS), "time", "--quiet", "--format=%M", f"--output={figures}"]
        with stdin.open("rb") as source, tempfile.TemporaryFile("w+") as errors:
            process = subprocess.Popen([*timer, *map(str, arguments)], stdin=source, stdout=subprocess.DEVNULL,
                                       stderr=errors, env=self.environment)
            _, status, usage = os.wait4(process.pid, 0)
            process.returncode = os.waitstatus_to_exitcode(status)
            if process.returncode not in codes:
                errors.seek(0)
                sys.exit(f"Cannot measure {arguments}: exit code {process.returncode}\n{errors.read(2000)}")
        return Cost(usage.ru_utime + usage.ru_stime, int(figures.read_text()) * 1024)

    def cli(self, *arguments: object, codes: tuple[int, ...] = (0,), stdin: Path = Path(os.devnull)) -> Cost:
        return self.command(self.programs / "swimscope-node", *arguments, codes=codes, stdin=stdin)

    def cli_for(self, seconds: int, *arguments: object) -> Cost:
        """Measures a command that runs until a signal."""
        return self.command("timeout", "--preserve-status", seconds, self.programs / "swimscope-node", *arguments)

    def driver(self, interface: str, *arguments: object) -> Costs:
        """Runs a program that measures its own actions; see features/meter.h."""
        output = subprocess.check_output(list(map(str, arguments)), text=True, env=self.environment,
                                         timeout=TIMEOUT_SECONDS)
        for line in output.splitlines():
            name, cpu, memory, pause = line.split("\t")
            yield f"{interface}: {name}", Cost(float(cpu), float(memory) if memory else None,
                                               float(pause) if pause else None)

    def window(self, *arguments: object) -> Costs:
        return self.driver("GUI", self.programs / "window_actions", *arguments)

    def write_input(self, kind: str, size: int, *rest: object) -> Path:
        path = self.folder / f"{kind}-{size}"
        subprocess.run([self.programs / "write_input", kind, path, *map(str, (self.options.seed, size, *rest))],
                       check=True, timeout=TIMEOUT_SECONDS)
        return path

    @contextlib.contextmanager
    def crowd(self, nodes: int, state_records: int = 0) -> Iterator[list[str]]:
        """Imitates a cluster, and yields a seed in each of its subnets."""
        program = build_go("crowd/crowd.go", self.folder)
        with Process(program, str(FIRST_NETWORK), str(nodes), str(state_records)) as crowd:
            crowd.read_line()
            yield [f"127.{FIRST_NETWORK}.{first // NODES_PER_SUBNET}.1" for first in range(0, nodes, NODES_PER_SUBNET)]


def use_capture(bench: Bench, packets: int) -> Costs:
    path = bench.write_input("capture", packets, bench.options.format)
    replay = ["replay", path, "--key", KEY]
    if bench.options.format == "protobuf":
        replay += ["--proto", f"{path}.proto", "--proto-type", "State"]
    if shutil.which("tshark"):
        yield "`tshark -n -r`", bench.command("tshark", "-n", "-r", path)
    for options in ([], ["--json"], ["--packets"], ["--filter", "field.readings.temp>90"]):
        yield f"`{' '.join(['replay', *options])}`", bench.cli(*replay, *options)
    yield from bench.window("capture", path, bench.options.format)
    yield from bench.window("frames", path)


def use_full_tables(bench: Bench, packets: int) -> Costs:
    yield from bench.window("tables", bench.write_input("capture", packets - CAPTURED_NODES, "none"), 2 * packets)


def use_recording(bench: Bench, nodes: int) -> Costs:
    path = bench.write_input("recording", nodes, 2)
    # The exit code of `--at` is that of `status`.
    for options in ([], ["--json"], ["--at", "00:01:30"]):
        yield f"`{' '.join(['replay', *options])}`", bench.cli("replay", path, *options, codes=FINISHED)
    yield "`report`", bench.cli("report", path)
    yield from bench.window("recording", path)


def use_cluster(bench: Bench, nodes: int) -> Costs:
    with bench.crowd(nodes) as seeds:
        yield "`members`", bench.cli("members", seeds[0])
        yield "`status`", bench.cli("status", *seeds, codes=FINISHED)
        via = f"env PATH={bench.programs}:/usr/bin"
        yield "`status --via`, both ends", bench.cli("status", "--via", via, *seeds, codes=FINISHED)
        yield "`connectivity --for 5s`", bench.cli("connectivity", *seeds, "--for", "5s", codes=FINISHED)
        yield "`doctor`", bench.cli("doctor", seeds[0], codes=FINISHED)
        yield "`send --all`", bench.cli("send", seeds[0], "hello", "--all")
        yield "`join` for 5 s", bench.cli_for(5, "join", seeds[0], "--force", "--bind", f"{next_address()}:{PORT}")
        configuration = bench.folder / "service.toml"
        configuration.write_text(f'listen = "{next_address()}:9946"\n[history]\nfolder = "{bench.folder}/{nodes}"\n'
                                 f'[[cluster]]\nname = "bench"\nseeds = {seeds}\n')
        yield "`serve` for 5 s", bench.cli_for(5, "serve", "--config", configuration)
        yield from bench.driver("Library", bench.programs / "library_calls", next_address(), nodes, seeds[0])
        yield from bench.window("cluster", nodes, *seeds)


def use_histories(bench: Bench, count: int) -> Costs:
    folder = bench.write_input("histories", count)
    # Real histories are from different times.
    for minutes, path in enumerate(folder.iterdir(), start=60):
        os.utime(path, (time.time() - 60 * minutes,) * 2)
    with bench.crowd(8) as seeds:
        yield from bench.window("histories", folder, seeds[0])
        for name, cost in bench.window("histories", bench.folder / f"none-{count}", seeds[0]):
            yield f"{name}, with none", cost


def use_payload(bench: Bench, records: int) -> Costs:
    generator = random.Random(bench.options.seed)
    text = bench.folder / "payload"
    text.write_text("msgpack([" + ",".join(
        f'{{"room":"payment-service-{generator.randrange(500)}","temp":{i}}}' for i in range(records)) + "])")
    with bench.crowd(8) as seeds:
        yield "`send`", bench.cli("send", seeds[0], "-", stdin=text)
    yield from bench.window("editor", records)
    with bench.crowd(5, records) as seeds:
        yield from bench.window("effect", seeds[0])


def use_schema(bench: Bench, files: int) -> Costs:
    folder = bench.folder / f"schema-{files}"
    folder.mkdir()
    for i in range(files):
        fields = "".join(f"  string field_{number} = {number};\n" for number in range(1, 20))
        parent = f'import "{i // 2}.proto";\nmessage Child{i} {{ Type{i // 2} parent = 1; }}\n' if i else ""
        (folder / f"{i}.proto").write_text(f'syntax = "proto3";\n{parent}message Type{i} {{\n{fields}}}\n')
    capture = bench.write_input("capture", 4, "protobuf")
    yield "`replay --proto`", bench.cli("replay", capture, "--key", KEY, "--proto", folder, "--proto-type", "Type0")


def refuse_inputs(bench: Bench, megabytes: int) -> Costs:
    path = bench.folder / "refused"
    with bench.crowd(8) as seeds:
        inputs = {
            "A payload with too many values": ("msgpack([", "0,", ["send", seeds[0], "-"]),
            "A JSON key file": ("[", "0,", ["members", seeds[0], "--key-file", path]),
            "An agent's configuration": ('{"a":[', "0,", ["members", "--agent-config", path]),
            "The service's configuration": ("a = [", "0,", ["serve", "--check", "--config", path]),
            "A script": ("", "at 1s kill n1\n", ["simulate", "--script", path]),
            "A saved run": ("", "nodes 1\n", ["simulate", "--replay", path]),
            "A schema": ("", "message A {", ["send", seeds[0], "a", "--proto", path]),
        }
        for name, (start, unit, arguments) in inputs.items():
            path.write_text(start + unit * (megabytes * 1_000_000 // len(unit)))
            yield name, bench.cli(*arguments, codes=REFUSED, stdin=path)


def use_simulator(bench: Bench, nodes: int) -> Costs:
    yield "`simulate`", bench.cli("simulate", "--nodes", nodes, "--seed", bench.options.seed)
    yield "`simulate --converged`", bench.cli("simulate", "--nodes", nodes, "--converged")


def use_lab(bench: Bench, nodes: int) -> Costs:
    yield from bench.window("lab", nodes)
    page = HERE.parents[1] / "build/course/swimscope-course-en.html"
    if page.exists():
        yield from bench.driver("Course", "/usr/bin/python3", "-B", HERE / "features/course_actions.py", page, nodes)
    else:
        print(f"Cannot measure the course: {page} is missing", file=sys.stderr)


#: The name, the function, the usual size and the title of each table.
GROUPS: list[tuple[str, Callable[[Bench, int], Costs], int, str]] = [
    ("capture", use_capture, 26_000, "A capture of {} packets"),
    ("tables", use_full_tables, 5000, "{} probes, and twice as many journal entries"),
    ("recording", use_recording, 50, "Two minutes of {} nodes"),
    ("cluster", use_cluster, 500, "A cluster of {} nodes"),
    ("histories", use_histories, 40, "{} saved histories"),
    ("payload", use_payload, 2000, "A payload of {} records"),
    ("schema", use_schema, 100, "A schema of {} files"),
    ("refusal", refuse_inputs, 9, "Refusing {} MB"),
    ("simulator", use_simulator, 100, "A simulation of {} nodes"),
    ("lab", use_lab, 10, "A lab of {} nodes"),
]


def format_pair(small: float | None, large: float | None, unit: float) -> str:
    if small is None or large is None:
        return ""
    return f"{format_figure(small / unit, '')} / {format_figure(large / unit, '')}"


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("programs", type=Path, help="the folder with the programs of a release build")
    parser.add_argument("--seed", type=int, default=1, help="the seed of the inputs (default: 1)")
    parser.add_argument("--format", choices=["json", "msgpack", "protobuf"], default="json",
                        help="the format of the messages in the capture (default: json)")
    parser.add_argument("--only", default="", metavar="REGEX",
                        help=f"the groups to run, of {', '.join(group[0] for group in GROUPS)} (default: all)")
    options = parser.parse_args()
    with tempfile.TemporaryDirectory() as folder:
        bench = Bench(options, Path(folder))
        for name, use, size, title in GROUPS:
            if not re.search(options.only, name):
                continue
            usual, large = dict(use(bench, size)), dict(use(bench, 10 * size))
            print_header(title.format(f"{size:,} / {10 * size:,}"), "CPU, ms", "Growth", "Memory, MB", "Pause, ms")
            for action, first in usual.items():
                second = large[action]
                print_row(action, format_pair(first.cpu, second.cpu, 1e-3), format_figure(second.cpu / first.cpu, ""),
                          format_pair(first.memory, second.memory, 1e6), format_pair(first.pause, second.pause, 1e-3))
            print()


if __name__ == "__main__":
    main()
