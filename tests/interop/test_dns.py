"""A seed name that resolves to an IPv4 and an IPv6 address, of which only one responds."""

import os

from support.harness import Case, JsonProcess, built
from support.name_server import NameServer
from support.peers import GoPeer, wait_converged


class DnsTest(Case):
    PLACES = ("hosts",)

    def test_dual_stack_name_joins_a_single_stack_cluster(self):
        address6, port = self.network.endpoint6()
        peer = GoPeer("go", address6, port=port)
        server = NameServer(self.network.CONSOLE,
                            {"seed.example": [self.network.address(), address6]})
        self.addCleanup(server.close)
        config = os.path.join(self.scratch, "resolv.conf")
        with open(config, "w", encoding="ascii") as file:
            file.write(f"nameserver {self.network.CONSOLE}\n")
        home = self.network.address()
        program = [built("SWIMSCOPE_NODE", "swimscope-node")]
        seed = [f"seed.example:{port}", "--dns-config", config]
        found = JsonProcess("doctor", [*program, "doctor", *seed, "--json"], home)
        self.assertEqual(found.wait_event("diagnosis")[1]["inboundUdp"], "yes")
        local = JsonProcess("local", [*program, "--json", "--name", "local", "--force", "--join",
                                      *seed], home)
        local.wait(lambda e: e["event"] == "connection" and e["state"] == "joined", "joined")
        wait_converged([peer], {"go", "local"})
        self.assertIn("fd99::", peer.members()["local"]["address"])
