#!/usr/bin/env python3
"""Prints the README's table that compares the library with Go memberlist under the same load, in
about three minutes. Each figure is the median of three rounds, which go to standard error."""

import argparse
import contextlib
import functools
import random
import re
import socket
import statistics
import struct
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


BENCHMARKS = [
    ("CPU per new node, by gossip", " µs", new_by_gossip),
    (f"CPU per new node, in a push/pull of {PUSH_PULL_NODES:,}", " µs", new_by_push_pull),
    (f"CPU per known node, in a push/pull of {PUSH_PULL_NODES:,}", " µs", known_by_push_pull),
    (f"Memory per node, at {MEMORY_NODES:,}", " B", memory_per_node),
]


def print_medians(title, unit, rounds):
    print([[format_figure(value, unit) for value in values] for values in rounds], file=sys.stderr)
    print_row(title, *(format_figure(statistics.median(column), unit) for column in zip(*rounds)))


def main():
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("programs", type=Path, help="the folder with silent")
    library = parser.parse_args().programs.resolve() / "silent"
    version = re.search(r"/memberlist v(\S+)", (HERE.parent / "interop/gopeer/go.mod").read_text())[1]
    with tempfile.TemporaryDirectory() as folder:
        programs = [build_go("silent", folder), library]
        print_header("Cost", f"Go memberlist {version}", "C++ library")
        for title, unit, measure in BENCHMARKS:
            # The programs alternate, because the speed of a shared machine varies.
            print_medians(title, unit, [list(map(measure, programs)) for _ in range(ROUNDS)])
        print_medians(f"Share of a core, idle in a cluster of {CLUSTER_SIZE}", "%",
                      measure_idle_rounds(programs))


if __name__ == "__main__":
    main()
