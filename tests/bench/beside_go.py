#!/usr/bin/env python3
"""Prints the cost tables that compare the library with Go memberlist under the same load, in
about five minutes. Each figure is the median of three rounds, which go to standard error."""

import argparse
import contextlib
import functools
import json
import random
import re
import socket
import statistics
import struct
import subprocess
import sys
import tempfile
import time
from pathlib import Path

from measure import (CLUSTER_SIZE, HERE, PORT, Node, build_go, format_figure, measure_core_shares,
                     print_header, print_row, start_cluster)

ALIVE, PUSH_PULL, COMPOUND = 4, 6, 7
#: Typical node name and metadata.
NAME, META = "member-{:06}.dc1", b"role=web"
VERSIONS = bytes([1, 5, 2, 0, 0, 0])
ROUNDS = 3
#: Time for deferred work after a load, such as handlers and garbage collection.
SETTLE_SECONDS = 1
#: The periodic push/pulls of a node start after this time.
PUSH_PULL_SECONDS = 30
GOSSIP_NODES, PUSH_PULL_NODES, MEMORY_NODES = 20000, 10000, 50000
#: A single push/pull is too short to measure reliably.
NEW_REPEATS, KNOWN_REPEATS = 3, 50
#: Title, protocol, size in bytes, recipients, messages per batch and batches. A batch of packets
#: fits in the receive buffer of a socket.
USER_MESSAGES = [
    ("UDP, 200 B", "udp", 200, 1, 50, 400),
    ("UDP, 1,200 B", "udp", 1200, 1, 50, 200),
    ("TCP, 200 B", "tcp", 200, 1, 50, 80),
    ("TCP, 100 kB", "tcp", 100_000, 1, 10, 40),
    ("TCP, 2 MB to six members", "tcp", 2_000_000, 6, 1, 10),
]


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


def push_pull(node, message):
    """Sends `message` and returns the response, which is also a valid push/pull request."""
    response = []
    with socket.create_connection((node.ip, PORT), 30) as stream:
        stream.sendall(message)
        stream.shutdown(socket.SHUT_WR)
        while part := stream.recv(1 << 20):
            response.append(part)
    return b"".join(response)


def settle(node):
    """Waits for deferred work, and returns the node's CPU time."""
    time.sleep(SETTLE_SECONDS)
    return node.cpu()


@functools.cache
def compressed_push_pull(program, count):
    """Returns a push/pull message with `count` nodes, compressed by the program under test."""
    with Node(program) as node:
        push_pull(node, push_pull_message(count))
        settle(node)
        return push_pull(node, push_pull_message(0))


def new_by_gossip(program):
    all_packets = list(packets(0, GOSSIP_NODES))
    with Node(program) as node, socket.socket(socket.AF_INET, socket.SOCK_DGRAM) as out:
        before = node.cpu()
        for number, packet in enumerate(all_packets):
            out.sendto(packet, (node.ip, PORT))
            # Throttle, because memberlist drops messages when its queue of 1,024 is full.
            if number % 20 == 19:
                time.sleep(0.02)
        return 1e6 * (settle(node) - before) / GOSSIP_NODES


def new_by_push_pull(program):
    message = compressed_push_pull(program, PUSH_PULL_NODES)
    seconds = 0
    for _ in range(NEW_REPEATS):
        with Node(program) as node:
            before = node.cpu()
            push_pull(node, message)
            seconds += settle(node) - before
    return 1e6 * seconds / NEW_REPEATS / PUSH_PULL_NODES


def known_by_push_pull(program):
    message = compressed_push_pull(program, PUSH_PULL_NODES)
    with Node(program) as node:
        push_pull(node, message)
        before = settle(node)
        for _ in range(KNOWN_REPEATS):
            push_pull(node, message)
        return 1e6 * (settle(node) - before) / KNOWN_REPEATS / PUSH_PULL_NODES


def memory_per_node(program):
    message = compressed_push_pull(program, MEMORY_NODES)
    with Node(program) as node:
        before = node.memory("RssAnon")
        push_pull(node, message)
        settle(node)
        return (node.memory("RssAnon") - before) / MEMORY_NODES


def measure_idle_rounds(programs):
    """Returns the CPU use per node. Each round has one cluster per program, and all run at once."""
    with contextlib.ExitStack() as stack:
        rounds = [[start_cluster(stack, program) for program in programs] for _ in range(ROUNDS)]
        time.sleep(PUSH_PULL_SECONDS)
        shares = measure_core_shares(node for clusters in rounds for nodes in clusters for node in nodes)
    return [[statistics.mean(map(shares.get, nodes)) for nodes in clusters] for clusters in rounds]


def write_json(path):
    """Writes 5 MB of alerts. Each message is another part, so that no branch pattern repeats."""
    rng = random.Random(0)
    path.write_text(json.dumps([{
        "id": f"{rng.getrandbits(32):08x}",
        "alertname": rng.choice(["DiskFull", "HighLatency", "InstanceDown", "QueueBacklog"]),
        "instance": NAME.format(rng.randrange(500)),
        "severity": rng.choice(["critical", "warning", "info"]),
        "startsAt": 1_800_000_000 + rng.randrange(86400),
    } for _ in range(42000)], separators=(",", ":")))


def run_commands(*commands):
    """Starts each pair of a messenger and its command, and waits until all are complete."""
    for node, command in commands:
        node.write_line(command)
    for node, _ in commands:
        node.read_line()


def user_message_cpu(program, text, protocol, size, recipients, batch, batches):
    """Returns the CPU time per message of the sender and of one receiver, in microseconds."""
    with contextlib.ExitStack() as stack:
        sender = stack.enter_context(Node(program))
        receivers = [stack.enter_context(Node(program, sender.ip)) for _ in range(recipients)]
        run_commands((sender, f"load {text}"), (sender, f"members {recipients}"))
        nodes = [sender, *receivers]
        before = [node.cpu() for node in nodes]
        for _ in range(batches):
            run_commands(*((node, f"receive {size} {batch}") for node in receivers),
                         (sender, f"{protocol} {size} {batch}"))
        settle(sender)
        times = [1e6 * (node.cpu() - cpu) / batch / batches for node, cpu in zip(nodes, before, strict=True)]
    return times[0], statistics.mean(times[1:])


def user_message_bytes(program, text, protocol, size):
    """Returns the bytes that the program sends for one message, to a member that is imitated here."""
    member = (socket.inet_ntoa(address(0)), PORT)
    with Node(program) as node, socket.create_server(member) as tcp, \
            socket.socket(socket.AF_INET, socket.SOCK_DGRAM) as udp:
        udp.bind(member)
        udp.settimeout(30)
        tcp.settimeout(30)
        run_commands((node, f"load {text}"))
        push_pull(node, push_pull_message(1))
        run_commands((node, "members 1"))
        if protocol == "udp":
            # The sum would depend on the occasional probe or gossip packet.
            run_commands((node, f"udp {size} 50"))
            return statistics.median_low(len(udp.recv(1 << 16)) for _ in range(50))
        node.write_line(f"tcp {size} 1")
        total = 0
        with tcp.accept()[0] as stream, contextlib.suppress(socket.timeout):
            # The library does not close the connection first.
            stream.settimeout(1)
            while part := stream.recv(1 << 20):
                total += len(part)
        return total


BENCHMARKS = [
    ("CPU per new node, by gossip", " µs", new_by_gossip),
    (f"CPU per new node, in a push/pull of {PUSH_PULL_NODES:,}", " µs", new_by_push_pull),
    (f"CPU per known node, in a push/pull of {PUSH_PULL_NODES:,}", " µs", known_by_push_pull),
    (f"Memory per node, at {MEMORY_NODES:,}", " B", memory_per_node),
]


def print_medians(title, unit, rounds):
    print([[format_figure(value, unit) for value in values] for values in rounds], file=sys.stderr)
    print_row(title, *(format_figure(statistics.median(column), unit) for column in zip(*rounds, strict=True)))


def print_membership_table(programs, version):
    print_header("Cost", f"Go memberlist {version}", "C++ library")
    for title, unit, measure in BENCHMARKS:
        # The programs alternate, because the speed of a shared machine varies.
        print_medians(title, unit, [list(map(measure, programs)) for _ in range(ROUNDS)])
    print_medians(f"Share of a core, idle in a cluster of {CLUSTER_SIZE}", "%",
                  measure_idle_rounds(programs))


def summarize_times(rounds):
    """Logs the rounds, and returns the median of each column as numbers and as text."""
    print([[round(value, 1) for value in values] for values in rounds], file=sys.stderr)
    medians = [statistics.median(column) for column in zip(*rounds, strict=True)]
    return medians, [format_figure(value, " µs") for value in medians]


def print_message_table(programs, bare_tcp, text):
    write_json(text)
    print_header("User message", "Send, Go", "Send, C++", "Ratio", "Receive, Go", "Receive, C++",
                 "Ratio", "Bytes, Go", "Bytes, C++")
    for title, protocol, size, *load in USER_MESSAGES:
        rounds = [[user_message_cpu(program, text, protocol, size, *load) for program in programs]
                  for _ in range(ROUNDS)]
        cells = []
        for side in range(2):
            (go, library), times = summarize_times([[cpu[side] for cpu in pair] for pair in rounds])
            cells += [*times, format_figure(go / library, "")]
        sizes = [user_message_bytes(program, text, protocol, size) for program in programs]
        print_row(title, *cells, *(f"{value:,}" for value in sizes))
        if sizes[1] > sizes[0]:
            sys.exit(f"Invalid size of '{title}': expected at most Go's {sizes[0]:,} bytes")
    _, times = summarize_times(
        [list(map(float, subprocess.check_output(bare_tcp).split())) for _ in range(ROUNDS)])
    print_row("Bare TCP connection, 200 B", "", times[0], "", "", times[1], "", "", "")
    print_row("Bare UDP packet, 200 B", "", times[2], "", "", times[3], "", "", "")


def main():
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("programs", type=Path, help="the folder with silent, messenger and bare_tcp")
    parser.add_argument("--only", choices=["membership", "messages"],
                        help="print only this table (default: both)")
    arguments = parser.parse_args()
    built = arguments.programs.resolve()
    version = re.search(r"/memberlist v(\S+)", (HERE.parent / "interop/gopeer/go.mod").read_text())[1]
    with tempfile.TemporaryDirectory() as folder:
        if arguments.only != "messages":
            print_membership_table([build_go("silent/silent.go", folder), built / "silent"], version)
            print()
        if arguments.only != "membership":
            print_message_table([build_go("silent/messenger.go", folder), built / "messenger"],
                                built / "bare_tcp", Path(folder, "alerts.json"))


if __name__ == "__main__":
    main()
