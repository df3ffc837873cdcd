"""Simulated port-forwards, load balancers and NAT."""

import itertools
import socket
import threading


class TcpForwarder:
    """Forwards TCP connections to the targets in round-robin order."""

    def __init__(self, case, *targets, listen=("127.0.0.1", 0)):
        self._targets = itertools.cycle(_split(target) for target in targets)
        self._listener = socket.create_server(listen)
        self._open = [self._listener]
        self.address = "{}:{}".format(*self._listener.getsockname())
        case.addCleanup(self._close)
        threading.Thread(target=self._serve, daemon=True).start()

    def _serve(self):
        while True:
            try:
                client, _ = self._listener.accept()
            except OSError:
                return
            self._open.append(client)
            try:
                upstream = socket.create_connection(next(self._targets))
            except OSError:
                client.close()
                continue
            self._open.append(upstream)
            for source, sink in ((client, upstream), (upstream, client)):
                threading.Thread(target=self._pump, args=(source, sink), daemon=True).start()

    @staticmethod
    def _pump(source, sink):
        try:
            while data := source.recv(65536):
                sink.sendall(data)
            sink.shutdown(socket.SHUT_WR)
        except OSError:
            pass  # The peer closed the connection, which also ends this direction.

    def _close(self):
        # A thread blocked in accept() keeps the port open, so wake it first.
        self._listener.shutdown(socket.SHUT_RDWR)
        for each in self._open:
            each.close()


class UdpForwarder:
    """Forwards UDP packets to the target and relays the responses. Packets that the target
    initiates still have its real source address."""

    def __init__(self, case, target, listen):
        self._case = case
        self._target = _split(target)
        self._outside = self._socket(listen)
        self._inside = {}
        threading.Thread(target=self._serve, daemon=True).start()

    def _socket(self, address):
        udp = socket.socket(socket.AF_INET, socket.SOCK_DGRAM)
        udp.bind(address)
        self._case.addCleanup(udp.close)
        return udp

    def _serve(self):
        try:
            while True:
                data, sender = self._outside.recvfrom(65536)
                if sender not in self._inside:
                    self._inside[sender] = self._socket((self._target[0], 0))
                    threading.Thread(target=self._relay_responses, args=(sender, ),
                                     daemon=True).start()
                self._inside[sender].sendto(data, self._target)
        except OSError:
            pass  # The test has closed the socket.

    def _relay_responses(self, sender):
        try:
            while True:
                self._outside.sendto(self._inside[sender].recv(65536), sender)
        except OSError:
            pass  # The test has closed the socket.


def _split(address):
    host, port = address.rsplit(":", 1)
    return host, int(port)
