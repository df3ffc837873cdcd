#!/usr/bin/env python3
"""Compares the CPU time and memory use of the library and swimscope-node with Go memberlist under
the same load. Prints a table; asserts nothing."""

import argparse
import concurrent.futures
import functools
import itertools
import os
import pathlib
import random
import socket
import struct
import subprocess
import sys
import tempfile
import time

HERE = pathlib.Path(__file__).resolve().parent
PORT = 7946
ALIVE, PUSH_PULL, COMPOUND = 4, 6, 7
#: Typical node name and metadata.
NAME, META = "member-{:06}.dc1", b"role=web"
VERSIONS = bytes([1, 5, 2, 0, 0, 0])
#: Maximum time in seconds for swimscope-node to diagnose an update, at any cluster size.
SETTLE_SECONDS = 6
#: Total number of known entries to resend, regardless of the member list size. With fewer entries,
#: background gossip dominates the measurement.
KNOWN_ROWS = 500000
#: Target cost ratio of the Go program to swimscope-node, which logs every event. The targets for
#: the library, which logs nothing, are in BENCHMARKS.
NODE_GOAL = 4
#: Short benchmarks need more rounds, because a 20 ms measurement can be off by a third.
ROUND_MULTIPLIERS = {"new member by push/pull, 10,000": 5}


def pack(value):
    """Encodes msgpack as memberlist does, with raw strings and sorted map keys."""
    if isinstance(value, bool):
        return b"\xc3" if value else b"\xc2"
    if isinstance(value, int):
        if value < 0x80:
            return bytes([value])
        return b"\xcd" + struct.pack(">H", value) if value < 0x10000 else b"\xce" + struct.pack(">I", value)
    if isinstance(value, dict):
        return bytes([0x80 | len(value)]) + b"".join(
            pack(key) + pack(value[key]) for key in sorted(value))
    raw = value.encode() if isinstance(value, str) else value
    head = bytes([0xa0 | len(raw)]) if len(raw) < 32 else b"\xda" + struct.pack(">H", len(raw))
    return head + raw


def address(number):
    """Returns a loopback address with no listener."""
    return bytes([127, 200 + (number >> 16), number >> 8 & 0xff, number & 0xff])


def alive(number, incarnation=1):
    return bytes([ALIVE]) + pack({
        "Incarnation": incarnation, "Node": NAME.format(number), "Addr": address(number),
        "Port": PORT, "Meta": META, "Vsn": VERSIONS})


def packets(first, count, per_packet=12):
    """Yields realistically sized compound packets of alive messages for new nodes."""
    for at in range(first, first + count, per_packet):
        parts = [alive(number) for number in range(at, min(at + per_packet, first + count))]
        yield (bytes([COMPOUND, len(parts)]) + b"".join(struct.pack(">H", len(p)) for p in parts) +
               b"".join(parts))


def push_pull_message(count):
    """Returns a push/pull message with `count` nodes in random order, as memberlist sends them."""
    rows = [pack({"Name": NAME.format(number), "Addr": address(number), "Port": PORT, "Meta": META,
                  "Incarnation": 1, "State": 0, "Vsn": VERSIONS}) for number in range(count)]
    random.Random(0).shuffle(rows)
    return (bytes([PUSH_PULL]) + pack({"Nodes": count, "UserStateLen": 0, "Join": False}) +
            b"".join(rows))


class Node:
    """A node process whose CPU time and memory use are measured."""

    addresses = itertools.cycle(range(1, 250))

    def __init__(self, command, seeds=()):
        self.ip = f"127.199.{os.getpid() % 250}.{next(self.addresses)}"
        self.process = subprocess.Popen([part.format(ip=self.ip, name=f"m{self.ip}")
                                         for part in command(seeds)],
                                        stdout=subprocess.DEVNULL, stderr=subprocess.DEVNULL,
                                        stdin=subprocess.PIPE)
        end = time.monotonic() + 30
        while True:
            try:
                socket.create_connection((self.ip, PORT), 1).close()
                return
            except OSError:
                if time.monotonic() > end or self.process.poll() is not None:
                    raise
                time.sleep(0.05)

    def __enter__(self):
        return self

    def __exit__(self, *ignored):
        self.process.kill()
        self.process.wait()
        self.process.stdin.close()

    def cpu(self):
        """Returns the CPU time of the process in seconds, including threads that have ended."""
        # Python lacks clock_getcpuclockid(). This is MAKE_PROCESS_CPUCLOCK of Linux.
        cpuclock_sched = 2
        return time.clock_gettime((~self.process.pid << 3) | cpuclock_sched)

    def settled_cpu_time(self):
        """Returns the CPU time after deferred work has finished. An idle process may still have
        work scheduled, so every program gets the same fixed delay."""
        time.sleep(SETTLE_SECONDS)
        return self.cpu()

    def memory(self):
        """Returns the anonymous resident memory in bytes."""
        for line in pathlib.Path(f"/proc/{self.process.pid}/status").read_text().splitlines():
            if line.startswith("RssAnon"):
                return int(line.split()[1]) * 1024
        raise AssertionError("no RssAnon")

    def push_pull(self, message):
        """Sends `message` and returns the response, which is also a valid push/pull request."""
        response = []
        with socket.create_connection((self.ip, PORT), 30) as stream:
            stream.sendall(message)
            stream.shutdown(socket.SHUT_WR)
            while part := stream.recv(1 << 20):
                response.append(part)
        return b"".join(response)


@functools.cache
def compressed_push_pull(command, count):
    """Returns a push/pull message with `count` nodes, compressed by the program under test."""
    with Node(command) as member:
        member.push_pull(push_pull_message(count))
        return member.push_pull(push_pull_message(0))


def new_by_gossip(command, count=20000):
    with Node(command) as member, socket.socket(socket.AF_INET, socket.SOCK_DGRAM) as out:
        all_packets = list(packets(0, count))
        before = member.settled_cpu_time()
        for number, packet in enumerate(all_packets):
            out.sendto(packet, (member.ip, PORT))
            # Throttle, because memberlist drops messages when its queue of 1,024 is full.
            if number % 20 == 19:
                time.sleep(0.02)
        return (member.settled_cpu_time() - before) / count


def new_by_push_pull(command, count):
    message = compressed_push_pull(command, count)
    with Node(command) as member:
        before = member.settled_cpu_time()
        member.push_pull(message)
        return (member.settled_cpu_time() - before) / count


def insertion(command, count):
    """Like new_by_push_pull(), but excludes the subsequent gossip, which is half of the library's
    cost for a small member list. Skips swimscope-node, whose diagnosis has not run by then."""
    if "--json" in command([]):
        return None
    message = compressed_push_pull(command, count)
    with Node(command) as member:
        before = member.settled_cpu_time()
        member.push_pull(message)
        time.sleep(1)
        return (member.cpu() - before) / count


def known_by_push_pull(command, count):
    times = KNOWN_ROWS // count
    message = compressed_push_pull(command, count)
    with Node(command) as member:
        member.push_pull(message)
        before = member.settled_cpu_time()
        for _ in range(times):
            member.push_pull(message)
        return (member.settled_cpu_time() - before) / times / count


def memory_per_member(command, count):
    message = compressed_push_pull(command, count)
    with Node(command) as member:
        member.settled_cpu_time()
        before = member.memory()
        member.push_pull(message)
        member.settled_cpu_time()
        return (member.memory() - before) / count


def idle(command, count=8, seconds=60):
    """Returns the CPU use per node, as a fraction of a core, in a cluster of identical nodes.
    Measures two push/pull intervals after all nodes have joined."""
    members = []
    try:
        for _ in range(count):
            members.append(Node(command, [members[0].ip] if members else []))
        time.sleep(30)
        before, start = sum(m.cpu() for m in members), time.monotonic()
        time.sleep(seconds)
        return (sum(m.cpu() for m in members) - before) / (time.monotonic() - start) / count
    finally:
        for member in members:
            member.__exit__()


BENCHMARKS = [
    ("new member by gossip", "us", 1e6, new_by_gossip, 8),
    ("new member by push/pull, 10,000", "us", 1e6, lambda c: new_by_push_pull(c, 10000), 8),
    ("  within its first second", "us", 1e6, lambda c: insertion(c, 10000), 8),
    ("new member by push/pull, 50,000", "us", 1e6, lambda c: new_by_push_pull(c, 50000), 8),
    ("known member by push/pull, 1,000", "us", 1e6, lambda c: known_by_push_pull(c, 1000), 8),
    ("known member by push/pull, 10,000", "us", 1e6, lambda c: known_by_push_pull(c, 10000), 8),
    ("known member by push/pull, 50,000", "us", 1e6, lambda c: known_by_push_pull(c, 50000), 8),
    ("memory per member at 50,000", "bytes", 1, lambda c: memory_per_member(c, 50000), 4),
    ("idle in a cluster of 8", "% of a core", 100, idle, 8),
]


def measure_concurrently(measure, commands):
    """Measures all programs in the same period, because the speed of a shared machine varies.
    Starts are staggered so that only one program is busy at a time."""
    def measure_one(turn, command):
        time.sleep(turn * SETTLE_SECONDS / len(commands))
        return measure(command) if command else None
    with concurrent.futures.ThreadPoolExecutor(len(commands)) as pool:
        return list(pool.map(measure_one, range(len(commands)), commands))


def build_go(folder):
    """Builds silent.go with the gopeer module. Returns (path, "") or (None, error message)."""
    built = os.path.join(folder, "silent")
    try:
        done = subprocess.run(["go", "build", "-o", built, HERE / "silent/silent.go"],
                              cwd=HERE.parent / "interop/gopeer", capture_output=True, text=True,
                              env={**os.environ, "GOFLAGS": "", "GOWORK": "off"}, check=False)
    except OSError as error:
        return None, str(error)
    return (built, "") if done.returncode == 0 else (None, done.stderr.strip()[-300:])


def main():
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("bin", help="the folder with silent and swimscope-node")
    parser.add_argument("--only", default="", help="run only benchmarks whose name contains this")
    parser.add_argument("--rounds", type=int, default=3, help="number of rounds for the median")
    options = parser.parse_args()
    silent, node = (os.path.join(options.bin, name) for name in ("silent", "swimscope-node"))
    with tempfile.TemporaryDirectory() as folder:
        go, reason = build_go(folder)
        programs = {
            "Go": go and (lambda seeds: [go, "{name}", "{ip}", *seeds]),
            "library": lambda seeds: [silent, "{name}", "{ip}", *seeds],
            "swimscope-node": os.path.exists(node) and (lambda seeds: [node, "--json", "--name", "{name}", "--bind",
                                             f"{{ip}}:{PORT}", *(part for seed in seeds
                                                                 for part in ("--join", seed))]),
        }
        if not go:
            print(f"Go is not measured: {reason}", file=sys.stderr)
        print(f"{'':36}{'':12}" + "".join(f"{name:>16}" for name in programs) +
              f"{'Go / library':>14}{'goal':>6}{'Go / node':>11}{'goal':>6}")
        for title, unit, scale, measure, goal in BENCHMARKS:
            if options.only not in title:
                continue
            rounds = [measure_concurrently(measure, programs.values())
                      for _ in range(options.rounds * ROUND_MULTIPLIERS.get(title, 1))]
            medians = [None if None in column else sorted(column)[len(column) // 2] * scale
                       for column in zip(*rounds)]
            ratios = [f"{medians[0] / cost:.2f}" if medians[0] and cost else "-"
                      for cost in medians[1:]]
            print(f"{title:36}{unit:12}" +
                  "".join(f"{'-' if value is None else format(value, '.2f'):>16}"
                          for value in medians) +
                  f"{ratios[0]:>14}{goal:>6}{ratios[1]:>11}{NODE_GOAL:>6}", flush=True)


if __name__ == "__main__":
    main()
