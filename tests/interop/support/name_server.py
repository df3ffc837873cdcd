"""A minimal authoritative DNS server."""

import socket
import socketserver
import struct
import threading

A, AAAA, SRV, ANY = 1, 28, 33, 255
_NAME_ERROR = 3
_HEADER_SIZE = 12


def _encode_record(value):
    """Returns (type, data) for an IP address or for the (host, port) of an SRV record."""
    if isinstance(value, tuple):
        labels = [*value[0].encode().split(b"."), b""]
        return SRV, struct.pack(">HHH", 0, 0, value[1]) + b"".join(
            bytes([len(label)]) + label for label in labels)
    if ":" in value:
        return AAAA, socket.inet_pton(socket.AF_INET6, value)
    return A, socket.inet_pton(socket.AF_INET, value)


def _respond(zone, query):
    labels, end = [], _HEADER_SIZE
    while query[end]:
        labels.append(query[end + 1:end + 1 + query[end]].decode().lower())
        end += 1 + query[end]
    name = ".".join(labels)
    wanted = struct.unpack_from(">H", query, end + 1)[0]
    records = [struct.pack(">HHHIH", 0xc000 + _HEADER_SIZE, kind, 1, 60, len(data)) + data
               for kind, data in map(_encode_record, zone.get(name, ())) if wanted in (kind, ANY)]
    flags = 0x8180 | (0 if name in zone else _NAME_ERROR)
    return (query[:2] + struct.pack(">HHHHH", flags, 1, len(records), 0, 0) +
            query[_HEADER_SIZE:end + 5] + b"".join(records))


class _TcpHandler(socketserver.StreamRequestHandler):
    def handle(self):
        size = struct.unpack(">H", self.rfile.read(2))[0]
        response = _respond(self.server.zone, self.rfile.read(size))
        self.wfile.write(struct.pack(">H", len(response)) + response)


class _UdpHandler(socketserver.DatagramRequestHandler):
    def handle(self):
        self.wfile.write(_respond(self.server.zone, self.rfile.read()))


class NameServer:
    """Serves `zone` on TCP and UDP port 53. The zone maps a name to a list of IP addresses, or to
    the (host, port) pairs of its SRV records."""

    def __init__(self, address, zone):
        self._servers = [socketserver.TCPServer((address, 53), _TcpHandler),
                         socketserver.UDPServer((address, 53), _UdpHandler)]
        for server in self._servers:
            server.zone = zone
            threading.Thread(target=server.serve_forever, daemon=True).start()

    def close(self):
        for server in self._servers:
            server.shutdown()
            server.server_close()
