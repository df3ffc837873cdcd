"""Seeds that are given as host names."""

import os

from support.cli_runs import CliRun
from support.harness import Case, JsonProcess, built
from support.name_server import NameServer
from support.peers import GoPeer, wait_converged


class DnsTest(Case):
    PLACES = ("hosts",)

    def serve_names(self, names):
        """Starts a name server and returns the path of a resolv.conf that selects it."""
        server = NameServer(self.network.CONSOLE, names)
        self.addCleanup(server.close)
        config = os.path.join(self.scratch, "resolv.conf")
        with open(config, "w", encoding="ascii") as file:
            file.write(f"nameserver {self.network.CONSOLE}\n")
        return config

    def test_misspelled_name(self):
        address = self.network.address()
        GoPeer("b", self.network.address(), GoPeer("a", address).address)
        options = ["--dns-config", self.serve_names({"seed.example": [address]})]
        self.assertEqual(CliRun("doctor", "seed.example:7946", more=options).status, 0)
        run = CliRun("doctor", "sead.example:7946", more=options)
        self.assertEqual([o["cause"] for o in run.of("diagnosis")], ["name-unknown"])

    def test_dual_stack_name_joins_a_single_stack_cluster(self):
        address6, port = self.network.endpoint6()
        peer = GoPeer("go", address6, port=port)
        config = self.serve_names({"seed.example": [self.network.address(), address6]})
        home = self.network.address()
        program = [built("SWIMSCOPE_NODE", "swimscope-node")]
        seed = [f"seed.example:{port}", "--dns-config", config]
        found = JsonProcess("doctor", [*program, "doctor", *seed, "--test-udp", "--json"], home)
        self.assertEqual(found.wait_event("report")[1]["diagnoses"][0]["inboundUdp"], "yes")
        local = JsonProcess("local", [*program, "--json", "--name", "local", "--force", "--join",
                                      *seed], home)
        local.wait(lambda e: e["event"] == "connection" and e["state"] == "joined", "joined")
        wait_converged([peer], {"go", "local"})
        self.assertIn("fd99::", peer.members()["local"]["address"])
