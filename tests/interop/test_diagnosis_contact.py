"""Every command reports the same diagnosis when no node can be polled."""
# runs: loopback

import socket
import threading

from diagnosing import DiagnosisCase
from peers import PORT, Alertmanager, SerfAgent, SwimscopeNode, endpoint
from watching import CliRun

# RPC ports of the products. They close a gossip connection without a response.
RPC_PORTS = {"Consul": 8300, "Serf in Consul": 8400, "Nomad": 4647}


class DiagnosisContactTest(DiagnosisCase):
    def refused(self, at, cause, expected, status=3):
        """Asserts that doctor, peek and sweep report the same cause."""
        for subcommand in ("doctor", "peek", "sweep"):
            read = CliRun(subcommand, at)
            found = read.of("diagnosis") + read.of("finding")
            self.assertTrue(found, f"{subcommand}: {read.errors}")
            self.assertEqual({o["cause"] for o in found}, {cause}, f"{subcommand}: {found}")
            self.assertRegex(found[0]["text"] + found[0]["advice"], expected)
            self.assertEqual(read.status, status, f"{subcommand}: {read.errors}")
        self.measured(f"{found[0]['text']} {found[0]['advice']}")

    def test_serf_rpc_port(self):
        agent = SerfAgent("a", self.network.address())
        at = endpoint(agent.address.split(":")[0], PORT - 573)
        self.refused(at, "rpc-port", "(?i)serf.*7946")
        local = SwimscopeNode("ours", self.network.address(), [at], "serf")
        local.wait(lambda e: "RPC" in str(e), "that this is an RPC port")

    def test_http_port(self):
        manager = Alertmanager("am", self.network.address(), self.scratch)
        at = endpoint(manager.address.split(":")[0], 9093)
        self.refused(at, "http", "(?i)http|web")
        local = SwimscopeNode("ours", self.network.address(), [at])
        _, result = local.wait(lambda e: e["event"] == "notice" and at in str(e), "why it cannot join")
        self.assertRegex(str(result), "(?i)http|web")

    def test_ports_that_close_without_a_response(self):
        for product, port in RPC_PORTS.items():
            with self.subTest(product):
                address = self.network.address()
                with socket.create_server((address, port)) as server:
                    def hang_up(listener=server):
                        try:
                            while True:
                                stream, _ = listener.accept()
                                with stream:
                                    stream.recv(65536)
                        except OSError:
                            pass  # The case has closed it.
                    threading.Thread(target=hang_up, daemon=True).start()
                    self.refused(endpoint(address, port), "rpc-port", product.split()[-1])
                    server.shutdown(socket.SHUT_RDWR)

    def test_connection_refused(self):
        self.refused(endpoint(self.network.address(), PORT), "nothing-listens", "7946")
