#!/usr/bin/env python3
"""A gossip node in plain Python. Usage: python3 external_node.py [NAME] (Ctrl+C to leave)."""
import io
import itertools
import random
import select
import socket
import sys
import time

SEED = "127.0.0.1:17946"
LABEL = ""
# The first byte of a message is its type.
PING, INDIRECT_PING, ACK, SUSPECT, ALIVE, DEAD, PUSH_PULL, COMPOUND, USER, COMPRESS = range(10)
NACK = 11
STATES = "joined", "is suspect", "is dead", "left"


def handle(file, reply, stream=False):
    kind = file.read(1)[0]
    body = unpack(file) if stream or kind not in (COMPOUND, USER) else {}
    if kind == COMPOUND:
        for size in [int.from_bytes(file.read(2), "big") for _ in range(file.read(1)[0])]:
            handle(io.BytesIO(file.read(size)), reply)
    elif kind == COMPRESS:
        handle(decompress(body["Buf"]), reply, stream)
    elif kind == USER:
        print("received:", file.read().decode(errors="replace"), flush=True)
    elif kind == PING and body["Node"] == local_node["Name"]:
        reply(ACK, {"SeqNo": body["SeqNo"]})
    elif kind == INDIRECT_PING:  # Probe the target on behalf of the sender.
        seq_no = next(seq_numbers)
        pending[seq_no] = lambda kind: reply(kind, {"SeqNo": body["SeqNo"]})
        send(PING, {"SeqNo": seq_no, "Node": body["Node"]}, [{**body, "Addr": body["Target"]}])
        schedule(0.5, lambda: pending.pop(seq_no, ignore)(NACK))
    elif kind == ACK:
        pending.pop(body["SeqNo"], ignore)(ACK)
    elif kind == PUSH_PULL:
        for row in [unpack(file) for _ in range(body["Nodes"])]:
            merge(row, row["State"])
        reply(*local_state())
    elif kind in (ALIVE, SUSPECT, DEAD):
        left = body.get("From") == body["Node"]
        merge(body, 3 if left else (ALIVE, SUSPECT, DEAD).index(kind))


def merge(body, state):  # The higher incarnation wins; on a tie, the more severe state wins.
    name = body.get("Name") or body["Node"]
    known = members.get(name, {"Incarnation": -1, "State": 4})
    newer = (body["Incarnation"], state) > (known["Incarnation"], known["State"])
    if newer and known is local_node:  # Refute with a higher incarnation.
        local_node["Incarnation"] = body["Incarnation"] + 1
        send(ALIVE, local_node)
    elif newer and (name in members or state == 0):
        members[name] = {**known, **body, "Name": name, "State": state}
        if state != known["State"]:
            print(name.decode(), STATES[state], flush=True)


def probe():  # Probes one node per second: direct ping, then indirect pings, then suspicion.
    schedule(1, probe)
    peers = live_peers()
    random.shuffle(peers)
    for row in peers[:1]:
        seq_no, helpers = next(seq_numbers), peers[1:4]
        body = {"SeqNo": seq_no, "Node": row["Name"], "Target": row["Addr"], "Port": row["Port"]}
        suspicion = {"Node": row["Name"], "Incarnation": row["Incarnation"],
                     "From": local_node["Name"]}
        pending[seq_no] = ignore
        send(PING, body, [row])
        schedule(0.5, lambda: seq_no in pending and helpers and send(INDIRECT_PING, body, helpers))
        schedule(2, lambda: pending.pop(seq_no, None)
                 and (merge(suspicion, 1), send(SUSPECT, suspicion)))


def push_pull():
    schedule(10, push_pull)
    handle_stream(socket.create_connection(seed), label_header + encode(*local_state()))


def schedule(seconds, callback):
    timers.append((time.monotonic() + seconds, callback))


def live_peers():
    return [row for row in members.values() if row is not local_node and row["State"] < 2]


def send(kind, body, rows=()):  # Sends to all live peers by default.
    for row in rows or live_peers():
        ip = socket.inet_ntop(udp.family, row["Addr"][-len(local_node["Addr"]):])
        udp.sendto(label_header + encode(kind, body), (ip, row["Port"]))


def handle_stream(stream, request=b""):  # Exchanges member lists over TCP (push/pull).
    with stream, stream.makefile("rb") as file:
        stream.sendall(request)
        file.read(0 if request else len(label_header))
        handle(file, ignore if request else lambda *args: stream.sendall(encode(*args)),
               stream=True)


def local_state():
    return PUSH_PULL, {"Nodes": len(members), "UserStateLen": 0}, *members.values()


def encode(kind, *parts):
    return bytes([kind]) + b"".join(map(pack, parts))


def pack(value):  # msgpack
    if isinstance(value, dict):
        pairs = [pack(key.encode()) + pack(value[key]) for key in value]
        return bytes([0x80 + len(pairs)]) + b"".join(pairs)
    if isinstance(value, int):
        return b"\xce" + value.to_bytes(4, "big")
    return b"\xda" + len(value).to_bytes(2, "big") + value


def unpack(file):
    kind = file.read(1)[0]
    if kind < 0x80:
        return kind
    if kind < 0x90:
        return {unpack(file).decode(): unpack(file) for _ in range(kind - 0x80)}
    if kind < 0xC4:  # A short string, or nil, false or true, whose values are not needed.
        return file.read(kind - 0xA0) if kind < 0xC0 else b""
    number = int.from_bytes(file.read(1 << (kind & 3 if kind < 0xD9 else kind - 0xD9)), "big")
    return number if kind < 0xD9 else file.read(number)


def decompress(data):  # LZW, GIF variant
    bits, size, out = int.from_bytes(data, "little"), 9, b""
    while bits and (code := bits & (1 << size) - 1) != 257:
        bits >>= size
        if code == 256:
            table, last = [bytes([byte]) for byte in range(256)] + [b"", b""], b""
        else:
            entry = table[code] if code < len(table) else last + last[:1]
            table += [last + entry[:1]] if last else []
            last, out = entry, out + entry
        size = len(table).bit_length()
    return io.BytesIO(out)


def ignore(*args):
    pass


socket.setdefaulttimeout(5)
host, port = SEED.rsplit(":", 1)
seed = host.strip("[]"), int(port)
label_header = bytes([0xF4, len(LABEL.encode())]) + LABEL.encode() if LABEL else b""
with socket.create_connection(seed) as connection:  # Finds the local address for the seed.
    tcp = socket.create_server((connection.getsockname()[0], 0), family=connection.family)
udp = socket.socket(tcp.family, socket.SOCK_DGRAM)
udp.bind(tcp.getsockname())
host, port = tcp.getsockname()[:2]
name = [*sys.argv, f"{socket.gethostname()}-{port}"][1].encode()
local_node = {"Name": name, "Node": name, "Addr": socket.inet_pton(tcp.family, host),
              "Port": port, "Meta": b"", "Incarnation": 1, "State": 0,
              "Vsn": bytes([1, 4, 2, 0, 0, 0])}
members, pending, timers, seq_numbers = {name: local_node}, {}, [], itertools.count(1)
schedule(0, push_pull)
schedule(1, probe)
while True:
    try:
        for timer in [timer for timer in timers if timer[0] < time.monotonic()]:
            timers.remove(timer)
            timer[1]()
        for ready in select.select([udp, tcp], [], [], 0.1)[0]:
            if ready is tcp:
                handle_stream(tcp.accept()[0])
            else:
                data, to = udp.recvfrom(65536)
                handle(io.BytesIO(data[len(label_header):]),
                       lambda *args, to=to: udp.sendto(label_header + encode(*args), to))
    except KeyboardInterrupt:
        send(DEAD, {**local_node, "From": name})  # A self-issued dead message means "left".
        break
    except (OSError, LookupError) as error:
        print("error:", error)
