#!/usr/bin/env python3
"""What it costs to be a member: CPU time and memory of our programs beside one on Go's memberlist,
under the same load. Prints a table; asserts nothing."""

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
#: A member as clusters have them.
NAME, META = "member-{:06}.dc1", b"role=web"
VERSIONS = bytes([1, 5, 2, 0, 0, 0])
#: Seconds within which swimscope-node has concluded what news mean, however large the cluster.
CONCLUDED = 6
#: Rows that are told again in all, whatever the size of the table: beside fewer of them, what is
#: measured is the gossip that goes on meanwhile.
KNOWN_ROWS = 500000
#: So many times as much is Go's program to cost beside swimscope-node, which tells everything. The
#: goals of the library, which is silent, stand in ROWS.
NODE_GOAL = 4
#: Rows that get so many times the rounds: of 20 ms in all one count may be a third off.
BRIEF = {"new member by push/pull, 10,000": 5}


def pack(value):
    """The msgpack that memberlist speaks: raw strings, maps in order of their keys."""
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
    """Where nobody answers."""
    return bytes([127, 200 + (number >> 16), number >> 8 & 0xff, number & 0xff])


def alive(number, incarnation=1):
    return bytes([ALIVE]) + pack({
        "Incarnation": incarnation, "Node": NAME.format(number), "Addr": address(number),
        "Port": PORT, "Meta": META, "Vsn": VERSIONS})


def packets(first, count, per=12):
    """Gossip about new members, as full as real packets are."""
    for at in range(first, first + count, per):
        parts = [alive(number) for number in range(at, min(at + per, first + count))]
        yield (bytes([COMPOUND, len(parts)]) + b"".join(struct.pack(">H", len(p)) for p in parts) +
               b"".join(parts))


def table(count):
    """A push/pull that tells of that many members, in no order, as memberlist tells them."""
    rows = [pack({"Name": NAME.format(number), "Addr": address(number), "Port": PORT, "Meta": META,
                  "Incarnation": 1, "State": 0, "Vsn": VERSIONS}) for number in range(count)]
    random.Random(0).shuffle(rows)
    return (bytes([PUSH_PULL]) + pack({"Nodes": count, "UserStateLen": 0, "Join": False}) +
            b"".join(rows))


class Member:
    """A program under load: its CPU time and its memory."""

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
        """Seconds, of all threads."""
        tasks = pathlib.Path(f"/proc/{self.process.pid}/task").iterdir()
        return sum(int((task / "schedstat").read_text().split()[0]) for task in tasks) / 1e9

    def settled(self):
        """CPU time once the work is done. What follows from the news is part of it, and the pause
        before that is no end: all programs get the same time."""
        time.sleep(CONCLUDED)
        return self.cpu()

    def memory(self):
        """Bytes that only this process has."""
        for line in pathlib.Path(f"/proc/{self.process.pid}/status").read_text().splitlines():
            if line.startswith("RssAnon"):
                return int(line.split()[1]) * 1024
        raise AssertionError("no RssAnon")

    def push_pull(self, message):
        """What it answers, which others take as a push/pull too."""
        answer = []
        with socket.create_connection((self.ip, PORT), 30) as stream:
            stream.sendall(message)
            stream.shutdown(socket.SHUT_WR)
            while part := stream.recv(1 << 20):
                answer.append(part)
        return b"".join(answer)


@functools.cache
def retold(command, count):
    """The same as a program tells it: compressed."""
    with Member(command) as member:
        member.push_pull(table(count))
        return member.push_pull(table(0))


def new_by_gossip(command, count=20000):
    with Member(command) as member, socket.socket(socket.AF_INET, socket.SOCK_DGRAM) as out:
        all_packets = list(packets(0, count))
        before = member.settled()
        for number, packet in enumerate(all_packets):
            out.sendto(packet, (member.ip, PORT))
            # Go's queue holds 1,024 messages, and drops what does not fit.
            if number % 20 == 19:
                time.sleep(0.02)
        return (member.settled() - before) / count


def new_by_push_pull(command, count):
    message = retold(command, count)
    with Member(command) as member:
        before = member.settled()
        member.push_pull(message)
        return (member.settled() - before) / count


def insertion(command, count):
    """The same without the gossip of the seconds after it, which for a small table is half of what
    we cost. Not of swimscope-node, which has not concluded anything by then."""
    if "--json" in command([]):
        return None
    message = retold(command, count)
    with Member(command) as member:
        before = member.settled()
        member.push_pull(message)
        time.sleep(1)
        return (member.cpu() - before) / count


def known_by_push_pull(command, count):
    times = KNOWN_ROWS // count
    message = retold(command, count)
    with Member(command) as member:
        member.push_pull(message)
        before = member.settled()
        for _ in range(times):
            member.push_pull(message)
        return (member.settled() - before) / times / count


def memory_per_member(command, count):
    message = retold(command, count)
    with Member(command) as member:
        member.settled()
        before = member.memory()
        member.push_pull(message)
        member.settled()
        return (member.memory() - before) / count


def idle(command, count=8, seconds=60):
    """Of a member among others of its kind, as a share of a core: after the joining is over, and
    for as long as two rounds of push/pull take."""
    members = []
    try:
        for _ in range(count):
            members.append(Member(command, [members[0].ip] if members else []))
        time.sleep(30)
        before, began = sum(m.cpu() for m in members), time.monotonic()
        time.sleep(seconds)
        return (sum(m.cpu() for m in members) - before) / (time.monotonic() - began) / count
    finally:
        for member in members:
            member.__exit__()


ROWS = [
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


def side_by_side(measure, commands):
    """All within the same seconds, since a shared machine changes its speed; one works while the
    others wait."""
    def one(turn, command):
        time.sleep(turn * CONCLUDED / len(commands))
        return measure(command) if command else None
    with concurrent.futures.ThreadPoolExecutor(len(commands)) as pool:
        return list(pool.map(one, range(len(commands)), commands))


def build_go(folder):
    """The Go program with the modules of the tests' peers; a sentence when there is none."""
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
    parser.add_argument("--only", default="", help="rows whose name holds this")
    parser.add_argument("--rounds", type=int, default=3, help="the middle one of so many counts")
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
        for title, unit, scale, measure, goal in ROWS:
            if options.only not in title:
                continue
            rounds = [side_by_side(measure, programs.values())
                      for _ in range(options.rounds * BRIEF.get(title, 1))]
            found = [None if None in column else sorted(column)[len(column) // 2] * scale
                     for column in zip(*rounds)]
            ratios = [f"{found[0] / ours:.2f}" if found[0] and ours else "-" for ours in found[1:]]
            print(f"{title:36}{unit:12}" +
                  "".join(f"{'-' if value is None else format(value, '.2f'):>16}"
                          for value in found) +
                  f"{ratios[0]:>14}{goal:>6}{ratios[1]:>11}{NODE_GOAL:>6}", flush=True)


if __name__ == "__main__":
    main()
