#!/usr/bin/env python3
"""Prints the README's table of the CPU and memory use of the CLI and the GUI, in about two minutes.

All sessions run at the same time, each with its own healthy cluster. The evidence that they work
goes to standard error. Needs Go and Xvfb."""

import argparse
import contextlib
import os
import re
import subprocess
import sys
import tempfile
import time
from pathlib import Path

from measure import (CLUSTER_SIZE, PORT, Node, Process, build_go, format_figure,
                     measure_core_shares, next_address, print_header, print_row)

CLI, GUI = "swimscope-node", "swimscope"
CROWD_SIZES = (1000, 5000)
#: See crowd.go.
NODES_PER_SUBNET = 250
FIRST_NETWORK = 100
#: A session polls faster for 45 seconds after a change, such as its own join.
WARM_UP_SECONDS = 60
JOIN_SECONDS = 60


class Bench:
    def __init__(self, stack, programs):
        self.stack = stack
        self.programs = programs
        self.folder = stack.enter_context(tempfile.TemporaryDirectory())
        self.silent = build_go("silent/silent.go", self.folder)
        self.crowd = build_go("crowd/crowd.go", self.folder)
        #: The imitated clusters, and the seeds of the joined clusters, by description.
        self.crowds = {}
        self.seeds = {}

    def start_monitor(self, program, *arguments):
        home = tempfile.mkdtemp(dir=self.folder)
        environment = {"HOME": home, "XDG_RUNTIME_DIR": home, "LC_ALL": "C.UTF-8",
                       "PATH": os.environ["PATH"], "DBUS_SESSION_BUS_ADDRESS": "unix:path=/nonexistent"}
        if program == GUI:
            # Each window has its own display, because a covered window is not painted.
            display = self.stack.enter_context(Process(
                "Xvfb", "-displayfd", "1", "-nolisten", "unix", "-screen", "0", "1600x1000x24",
                stderr=subprocess.DEVNULL))
            environment["DISPLAY"] = f":{display.read_line()}"
        return self.stack.enter_context(
            Process(self.programs / program, *arguments, "--bind", f"{next_address()}:{PORT}",
                    stdout=subprocess.DEVNULL, env=environment))

    def join(self, program):
        # The cluster grows after the join, because only a single node is joined without a question.
        seed = self.stack.enter_context(Node(self.silent)).ip
        self.seeds[program] = seed
        monitor = self.start_monitor(program, "--join", seed, "--name", "monitor")
        deadline = time.monotonic() + JOIN_SECONDS
        while not self.lists_monitor(seed):
            if time.monotonic() > deadline:
                sys.exit(f"Cannot measure {program}: the join has timed out")
            time.sleep(1)
        for _ in range(CLUSTER_SIZE - 1):
            self.stack.enter_context(Node(self.silent, seed))
        return monitor

    def lists_monitor(self, seed):
        members = subprocess.check_output([self.programs / CLI, "members", seed], text=True)
        return re.search(r"monitor .* alive", members) is not None

    def observe(self, program, size):
        network = FIRST_NETWORK + len(self.crowds)
        crowd = self.stack.enter_context(Process(self.crowd, str(network), str(size)))
        crowd.read_line()
        self.crowds[f"{program} with {size} nodes"] = crowd
        # Swimscope would skip the nodes outside the subnets of its seeds.
        seeds = [f"127.{network}.{subnet}.1" for subnet in range(size // NODES_PER_SUBNET)]
        # The imitated cluster is an unknown program, but the table is to include the pings of a product.
        if program == GUI:
            return self.start_monitor(program, *(f"--observe={seed}" for seed in seeds), "--always-ping")
        return self.start_monitor(program, "status", "--watch", "5s", *seeds, "--always-ping")

    def check_traffic(self, period):
        for name, crowd in self.crowds.items():
            print(file=crowd.stdin, flush=True)
            polls, packets = map(int, crowd.read_line().split())
            print(f"{period}: {name}: {polls} polls, {packets} UDP packets", file=sys.stderr)
            if polls == 0 or packets == 0:
                sys.exit(f"Invalid measurement: expected traffic from {name}")

    def check_membership(self):
        for name, seed in self.seeds.items():
            if not self.lists_monitor(seed):
                sys.exit(f"Invalid measurement: expected {name} to be a member")


def main():
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("programs", type=Path, help=f"the folder with {CLI} and {GUI}")
    with contextlib.ExitStack() as stack:
        bench = Bench(stack, parser.parse_args().programs.resolve())
        rows = {f"Joined to {CLUSTER_SIZE} nodes": [bench.join(CLI), bench.join(GUI)]}
        for size in CROWD_SIZES:
            rows[f"Observing {size:,} nodes"] = [bench.observe(CLI, size), bench.observe(GUI, size)]
        time.sleep(WARM_UP_SECONDS)
        bench.check_traffic("Warm-up")
        shares = measure_core_shares(monitor for row in rows.values() for monitor in row)
        bench.check_traffic("Measurement")
        bench.check_membership()
        print_header("Session", "CLI CPU", "CLI memory", "GUI CPU", "GUI memory")
        for title, monitors in rows.items():
            cells = []
            for monitor in monitors:
                cells += [format_figure(shares[monitor], "%"),
                          format_figure(monitor.memory("VmRSS") / 1e6, " MB")]
            print_row(title, *cells)


if __name__ == "__main__":
    main()
