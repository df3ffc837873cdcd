"""A seed name that resolves to an IPv4 and an IPv6 address, of which only one responds."""
# runs: hosts

import os
import socket
import struct
import threading

from support.harness import Case, JsonProcess, built
from support.peers import GoPeer, wait_converged

ANY, A, AAAA = 255, 1, 28


class NameServer:
    """A DNS server that returns these addresses for every name. It uses TCP, as memberlist does."""

    def __init__(self, address, addresses):
        self._addresses = addresses
        self._socket = socket.create_server((address, 53))
        threading.Thread(target=self._serve, daemon=True).start()

    def close(self):
        self._socket.close()

    def _serve(self):
        while True:
            try:
                caller, _ = self._socket.accept()
            except OSError:
                return
            with caller:
                size = struct.unpack(">H", caller.recv(2, socket.MSG_WAITALL))[0]
                answer = self._answer(caller.recv(size, socket.MSG_WAITALL))
                caller.sendall(struct.pack(">H", len(answer)) + answer)

    def _answer(self, question):
        query = question[12:question.index(b"\0", 12) + 5]
        records = b"".join(
            struct.pack(">HHHIH", 0xc00c, kind, 1, 60, len(raw)) + raw
            for kind, raw in ((
                AAAA if ":" in one else A,
                socket.inet_pton(socket.AF_INET6 if ":" in one else socket.AF_INET, one))
                              for one in self._addresses))
        return question[:2] + struct.pack(">HHHHH", 0x8180, 1, len(self._addresses), 0,
                                          0) + query + records


class DnsTest(Case):
    def test_dual_stack_name_joins_a_single_stack_cluster(self):
        address6, port = self.network.endpoint6()
        peer = GoPeer("go", address6, port=port)
        server = NameServer(self.network.CONSOLE, [self.network.address(), address6])
        self.addCleanup(server.close)
        config = os.path.join(self.scratch, "resolv.conf")
        with open(config, "w", encoding="ascii") as file:
            file.write(f"nameserver {self.network.CONSOLE}\n")
        home = self.network.address()
        program = [built("SWIMSCOPE_NODE", "swimscope-node")]
        seed = [f"seed.example:{port}", "--dns-config", config]
        found = JsonProcess("doctor", [*program, "doctor", *seed, "--json"], home)
        self.assertEqual(found.wait_event("diagnosis")[1]["inboundUdp"], "yes")
        local = JsonProcess("local", [*program, "--json", "--name", "local", "--join", *seed], home)
        local.wait(lambda e: e["event"] == "connection" and e["state"] == "joined", "joined")
        wait_converged([peer], {"go", "local"})
        self.assertIn("fd99::", peer.members()["local"]["address"])
