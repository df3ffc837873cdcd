"""Verdicts of `swimscope-node doctor` for each way in which real programs reject a connection."""

import base64
import http.server
import os
import socket
import subprocess
import threading

from support.forwarders import TcpForwarder
from support.harness import Case, JsonProcess, built, in_default_suite, wait_until
from support.peers import Alertmanager, GoPeer, SerfAgent, endpoint, wait_converged

PORT = 7946
TIMEOUT = 60


class Doctor(JsonProcess):
    """A `swimscope-node doctor` process."""

    def __init__(self, at, *more):
        command = [built("SWIMSCOPE_NODE", "swimscope-node"), "doctor", at, "--json", *more]
        super().__init__(f"doctor of {at}", command, at.rsplit(":", 1)[0])

    def diagnosis(self):
        _, report = self.wait_event("report", timeout=TIMEOUT)
        return report["diagnoses"][0], self.wait_exit()


class QuietHandler(http.server.BaseHTTPRequestHandler):
    def log_message(self, *_):
        """Disables request logging."""


def new_key():
    return base64.b64encode(os.urandom(16)).decode()


class DoctorTest(Case):
    PLACES = ("loopback",)
    GENERATIONS = ("old", "new")

    def verdict(self, at, verdict, *more, status=3):
        entry, code = Doctor(at, *more).diagnosis()
        self.assertEqual(entry["verdict"], verdict, entry)
        self.assertEqual(code, status, entry)
        for field in ("text", "evidence", "advice"):
            self.assertTrue(entry[field], entry)
        self.assertEqual(bool(entry["cause"]), verdict != "healthy", entry)
        self.record(f"{verdict}: '{entry['text']}'")
        return entry

    def with_peer(self, **more):
        """Returns a Serf agent named a that has one peer."""
        agent = SerfAgent("a", self.network.address(), **more)
        wait_converged([agent, SerfAgent("b", self.network.address(), [agent.address], **more)],
                       {"a", "b"})
        return agent

    def listener(self):
        """Returns a listening socket on a new address. It is closed at the end of the test."""
        server = socket.create_server((self.network.address(), PORT))
        self.addCleanup(server.close)
        return server, endpoint(server.getsockname()[0], PORT)

    def serve(self, server, handler):
        """Handles each connection in its own thread until the listener is closed."""
        def handle(connection):
            with connection:
                try:
                    handler(connection)
                except OSError:
                    pass  # The peer closed the connection.

        def accept():
            while True:
                try:
                    connection, _ = server.accept()
                except OSError:
                    return
                threading.Thread(target=handle, args=(connection,), daemon=True).start()

        # A thread blocked in accept() keeps the port open, so wake it before closing.
        waiting = threading.Thread(target=accept, daemon=True)
        waiting.start()
        self.addCleanup(waiting.join)
        self.addCleanup(server.shutdown, socket.SHUT_RDWR)

    def test_healthy_node_is_left_unchanged(self):
        agent = self.with_peer()
        before = agent.members()
        entry = self.verdict(agent.address, "healthy", "--name", "a", status=0)
        self.assertIn("'a'", entry["text"])
        self.assertIn("Checked:", entry["advice"])
        self.assertEqual(agent.members(), before)

    def test_different_node_name(self):
        agent = SerfAgent("a", self.network.address())
        self.assertIn("'a'", self.verdict(agent.address, "another-name", "--name", "b",
                                          status=1)["text"])

    def test_keys(self):
        key = new_key()
        encrypted = self.with_peer(key=key)
        plain = SerfAgent("plain", self.network.address())
        self.verdict(encrypted.address, "healthy", "--key", key, status=0)
        self.assertIn("version 1", self.verdict(encrypted.address, "no-key")["text"])
        self.verdict(encrypted.address, "wrong-key", "--key", new_key())
        # The text of a 32-byte Go key is often valid Base64, which decodes to another key.
        self.assertIn("SecretKey", self.verdict(encrypted.address, "wrong-key", "--key", "k" * 32)["advice"])
        self.verdict(encrypted.address, "label", "--key", key, "--label", "eu")
        self.verdict(plain.address, "not-encrypted", "--key", key)

    def test_labels(self):
        peer = GoPeer("go", self.network.address(), label="eu", generation="new")
        self.verdict(peer.address, "isolated", "--label", "eu", status=1)
        self.verdict(peer.address, "label")
        self.verdict(peer.address, "label", "--label", "us")

    def test_unexpected_label(self):
        agent = SerfAgent("a", self.network.address())
        self.assertIn("does not use a label",
                      self.verdict(agent.address, "label", "--label", "eu")["text"])

    @in_default_suite
    def test_nothing_listens(self):
        self.verdict(endpoint(self.network.address(), PORT), "nothing-listens")

    def test_stopped_process_accepts_but_does_not_respond(self):
        agent = SerfAgent("a", self.network.address())
        agent.stop()
        self.verdict(agent.address, "unresponsive")
        self.verdict(agent.address, "hung", "--test-udp")
        agent.resume()
        self.verdict(agent.address, "isolated", status=1)

    def test_an_http_server(self):
        server = http.server.HTTPServer((self.network.address(), PORT), QuietHandler)
        threading.Thread(target=server.serve_forever, daemon=True).start()
        self.addCleanup(server.server_close)
        self.addCleanup(server.shutdown)
        self.verdict(endpoint(server.server_address[0], PORT), "http")

    def test_alertmanager_web_port(self):
        peer = Alertmanager("am", self.network.address(), self.scratch)
        self.verdict(peer.address, "isolated", status=1)
        self.verdict(endpoint(peer.address.split(":")[0], 9093), "http")

    def test_unrelated_server(self):
        server, at = self.listener()

        def greet(connection):
            connection.sendall(b"220 mail.example ESMTP\r\n")
            connection.recv(4096)

        self.serve(server, greet)
        self.assertIn("ESMTP", self.verdict(at, "not-memberlist")["text"])

    def test_tcp_only_port_forward(self):
        agent = SerfAgent("a", self.network.address())
        at = TcpForwarder(self, agent.address).address
        self.verdict(at, "udp-blocked", status=1)

    def test_a_load_balancer(self):
        first = SerfAgent("a", self.network.address())
        agents = [first] + [SerfAgent(name, self.network.address(), [first.address])
                            for name in ("b", "c")]
        wait_converged(agents, {"a", "b", "c"})
        at = TcpForwarder(self, *(agent.address for agent in agents)).address
        self.verdict(at, "load-balancer", status=1)

    def test_proxy_without_a_backend(self):
        server, at = self.listener()
        self.serve(server, lambda connection: None)
        self.assertIn("proxy", self.verdict(at, "not-memberlist")["text"])

    def test_rpc_port(self):
        agent = SerfAgent("a", self.network.address())
        entry = self.verdict(endpoint(agent.address.split(":")[0], 7373), "rpc-port")
        self.assertIn("7946", entry["advice"])

    def test_wrong_primary_key(self):
        keys = [new_key(), new_key()]
        agent = SerfAgent("a", self.network.address(), key=keys[1])
        ring = os.path.join(self.scratch, "keys")
        with open(ring, "w", encoding="ascii") as file:
            file.write("\n".join(keys))
        entry = self.verdict(agent.address, "key-order", "--key-file", ring, status=1)
        self.assertIn("'a' accepts only the second", entry["text"])

    def test_swapped_addresses(self):
        one, other = self.network.address(), self.network.address()
        a = SerfAgent("a", one, options=[f"-advertise={endpoint(other, PORT)}"])
        b = SerfAgent("b", other, options=[f"-advertise={endpoint(one, PORT)}"])
        b.rpc("join", a.address)
        wait_until(lambda: {"a", "b"} <= set(a.members()), "a lists b")
        entry = self.verdict(a.address, "swapped-addresses", status=1)
        self.assertEqual(entry["node"], "a")

    def test_node_that_serves_udp_only(self):
        """Simulates descriptor exhaustion: the kernel accepts connections, and UDP still works."""
        agent = SerfAgent("a", self.network.address())
        server, at = self.listener()
        host, port = agent.address.split(":")
        udp = socket.socket(socket.AF_INET, socket.SOCK_DGRAM)
        udp.bind(server.getsockname())

        def relay():
            while True:
                data, sender = udp.recvfrom(65536)
                if not data:
                    return
                with socket.socket(socket.AF_INET, socket.SOCK_DGRAM) as upstream:
                    upstream.settimeout(TIMEOUT)
                    upstream.sendto(data, (host, int(port)))
                    udp.sendto(upstream.recv(65536), sender)

        relaying = threading.Thread(target=relay, daemon=True)
        relaying.start()
        self.addCleanup(udp.close)
        self.addCleanup(relaying.join)
        self.addCleanup(lambda: udp.sendto(b"", udp.getsockname()))
        self.verdict(at, "fd-exhaustion", "--test-udp", status=1)

    def test_gossip_wrapped_in_tls(self):
        certificate, key = (os.path.join(self.scratch, name) for name in ("cert.pem", "key.pem"))
        subprocess.run(["openssl", "req", "-x509", "-newkey", "rsa:2048", "-nodes", "-days", "2",
                        "-subj", "/CN=peer", "-keyout", key, "-out", certificate], check=True,
                       capture_output=True)
        settings = os.path.join(self.scratch, "tls.yml")
        with open(settings, "w", encoding="utf-8") as file:
            file.write(f"tls_server_config:\n  cert_file: {certificate}\n  key_file: {key}\n"
                       f"  client_auth_type: NoClientCert\n"
                       f"tls_client_config:\n  ca_file: {certificate}\n")
        peer = Alertmanager("am", self.network.address(), self.scratch,
                            options=[f"--cluster.tls-config={settings}"])
        self.verdict(peer.address, "tls")
