"""Every command reports the same diagnosis when no node can be polled."""

import socket
import threading

from support.cli_runs import CliRun
from support.diagnosis_case import DiagnosisCase
from support.peers import PORT, Alertmanager, SerfAgent, SwimscopeNode, endpoint

# RPC ports of the products. They close a gossip connection without a response.
RPC_PORTS = {"Consul": 8300, "Serf in Consul": 8400, "Nomad": 4647}


class DiagnosisEndpointsTest(DiagnosisCase):
    PLACES = ("loopback",)

    def assert_cause(self, at, cause, expected, status=3):
        """Asserts that doctor, members and status report the same cause."""
        for subcommand in ("doctor", "members", "status"):
            run = CliRun(subcommand, at)
            found = run.of("diagnosis") + run.of("finding")
            self.assertTrue(found, f"{subcommand}: {run.errors}")
            self.assertEqual({o["cause"] for o in found}, {cause}, f"{subcommand}: {found}")
            self.assertRegex(found[0]["text"] + found[0]["advice"], expected)
            self.assertEqual(run.status, status, f"{subcommand}: {run.errors}")
        self.record(f"{found[0]['text']} {found[0]['advice']}")

    def test_serf_rpc_port(self):
        agent = SerfAgent("a", self.network.address())
        at = endpoint(agent.address.split(":")[0], PORT - 573)
        self.assert_cause(at, "rpc-port", "(?i)serf.*7946")
        local = SwimscopeNode("local", self.network.address(), [at], "serf")
        local.wait(lambda e: "RPC" in str(e), "the RPC port diagnosis")

    def test_http_port(self):
        manager = Alertmanager("am", self.network.address(), self.scratch)
        at = endpoint(manager.address.split(":")[0], 9093)
        self.assert_cause(at, "http", "(?i)http|web")
        local = SwimscopeNode("local", self.network.address(), [at])
        _, result = local.wait(lambda e: e["event"] == "notice" and at in str(e),
                               "the join failure notice")
        self.assertRegex(str(result), "(?i)http|web")

    def test_ports_that_close_without_a_response(self):
        for product, port in RPC_PORTS.items():
            with self.subTest(product):
                address = self.network.address()
                with socket.create_server((address, port)) as server:
                    def hang_up(listener=server):
                        try:
                            while True:
                                connection, _ = listener.accept()
                                with connection:
                                    connection.recv(65536)
                        except OSError:
                            pass  # The test has closed the socket.
                    threading.Thread(target=hang_up, daemon=True).start()
                    self.assert_cause(endpoint(address, port), "rpc-port", product.split()[-1])
                    server.shutdown(socket.SHUT_RDWR)

    def test_connection_refused(self):
        self.assert_cause(endpoint(self.network.address(), PORT), "nothing-listens", "7946")
