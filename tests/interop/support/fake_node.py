"""Fake nodes that ack pings and respond to each push/pull with a fixed member list. They reproduce
states that real agents reach only by chance."""

import contextlib
import socket
import struct
import threading

PORT = 7946
_PING, _INDIRECT_PING, _ACK, _PUSH_PULL = 0, 1, 2, 6
_STATES = {"alive": 0, "suspect": 1, "dead": 2, "left": 3}
_VERSIONS = bytes([1, 5, 2, 2, 5, 4])


def packed(value):
    """Encodes `value` as msgpack in the format of Go's codec."""
    if isinstance(value, bool):
        return b"\xc3" if value else b"\xc2"
    if isinstance(value, int):
        return bytes([value]) if value < 128 else b"\xce" + struct.pack(">I", value)
    if isinstance(value, str):
        value = value.encode()
    if isinstance(value, bytes):
        if len(value) < 32:
            return bytes([0xA0 | len(value)]) + value
        return b"\xda" + struct.pack(">H", len(value)) + value
    return bytes([0x80 | len(value)]) + b"".join(packed(k) + packed(v) for k, v in value.items())


def row(name, address, incarnation=1, state="alive", port=PORT):
    return {"Name": name, "Addr": socket.inet_aton(address), "Port": port, "Meta": b"",
            "Incarnation": incarnation, "State": _STATES[state], "Vsn": _VERSIONS}


def _number(data, key):
    """Returns the encoded bytes of an integer field, so that they can be echoed."""
    at = data.find(packed(key))
    at += len(packed(key))
    length = {0xCC: 2, 0xCD: 3, 0xCE: 5, 0xCF: 9}.get(data[at], 1)
    return data[at:at + length]


def _is_addressed_to(data, name):
    return packed("Node") not in data or packed("Node") + packed(name) in data


def _close_server(server, thread):
    # A thread blocked on the socket keeps the port open, so wake it first. On a UDP socket,
    # shutdown() wakes the thread and also fails with ENOTCONN.
    with contextlib.suppress(OSError):
        server.shutdown(socket.SHUT_RDWR)
    server.close()
    thread.join()


class FakeNode:
    """A fake node at `address`. Each host is a (name, member list) pair. Several hosts respond in
    turn, as if they shared the address."""

    def __init__(self, case, address, *hosts, port=PORT):
        self.address = f"{address}:{port}"
        self._hosts = hosts
        self._turn = 0
        self._tcp = socket.create_server((address, port))
        self._udp = socket.socket(socket.AF_INET, socket.SOCK_DGRAM)
        self._udp.bind((address, port))
        for server, serve in ((self._tcp, self._serve_tcp), (self._udp, self._serve_udp)):
            thread = threading.Thread(target=serve, daemon=True)
            thread.start()
            case.addCleanup(_close_server, server, thread)

    def _host(self):
        self._turn += 1
        return self._hosts[self._turn % len(self._hosts)]

    def _serve_tcp(self):
        while True:
            try:
                connection, _ = self._tcp.accept()
            except OSError:
                return
            threading.Thread(target=self._respond, args=(connection, *self._host()),
                             daemon=True).start()

    def _respond(self, connection, name, rows):
        with connection:
            connection.settimeout(10)
            try:
                data = connection.recv(65536)
                if data[:1] == bytes([_PING]):
                    if _is_addressed_to(data, name):
                        connection.sendall(self._ack(data))
                elif data:
                    head = packed({"Nodes": len(rows), "UserStateLen": 0, "Join": False})
                    connection.sendall(bytes([_PUSH_PULL]) + head + b"".join(map(packed, rows)))
                connection.shutdown(socket.SHUT_WR)
                while connection.recv(65536):
                    pass
            except OSError:
                pass  # The client closed the connection.

    def _serve_udp(self):
        while True:
            try:
                data, sender = self._udp.recvfrom(65536)
                name, _ = self._host()
                if packed("SeqNo") in data and (data[0] == _INDIRECT_PING or
                                                _is_addressed_to(data, name)):
                    self._udp.sendto(self._ack(data), sender)
            except OSError:
                return

    def _ack(self, data):
        return (bytes([_ACK, 0x82]) + packed("SeqNo") + _number(data, "SeqNo") + packed("Payload") +
                packed(b""))
