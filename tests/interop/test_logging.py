"""The diagnostic log of a node in an encrypted Serf cluster."""

import base64
import os

from support.cli_runs import CliRun
from support.harness import Case, in_default_suite, wait_until
from support.peers import SerfAgent, SwimscopeNode, wait_converged


def encodings(secret):
    """Returns `secret` raw, escaped, in hex and in base64 at each of the three alignments."""
    forms = [secret, "".join(f"\\x{byte:02x}" for byte in secret).encode(),
             secret.hex().encode(), secret.hex().upper().encode(), secret.hex(" ").encode()]
    return forms + [base64.b64encode(secret[skip:skip + 12]) for skip in range(3)]


class LoggingTest(Case):
    PLACES = ("loopback",)
    GENERATIONS = ("old", "new")

    def word(self):
        """Returns new text that must not appear in the log."""
        text = "s" + os.urandom(10).hex()
        self.secrets.append(text.encode())
        return text

    def key(self, size=32):
        self.secrets.append(os.urandom(size))
        return base64.b64encode(self.secrets[-1]).decode()

    @in_default_suite
    def test_keys_and_payloads_are_never_logged(self):
        self.secrets = []
        path = os.path.join(self.scratch, "node.log")

        def read_log():
            with open(path, "rb") as file:
                return file.read()

        key = self.key()
        agent = SerfAgent("agent", self.network.address(), key=key,
                          tags={"role": self.word(), "dc": self.word()})
        # This event reaches the local node in the user state of a push/pull.
        agent.rpc("event", "earlier", self.word())
        local = SwimscopeNode("local", self.network.address(), [agent.address], app="serf",
                              keys=[key], tags={"token": self.word()},
                              more=["-vv", "--log-file", path])
        other = SwimscopeNode("other", self.network.address(), [agent.address], app="serf",
                              keys=[key])
        wait_converged([agent, local, other], {"agent", "local", "other"})

        agent.rpc("event", "deploy", self.word())

        def receives_query():
            agent.rpc("query", "-timeout=1s", "uptime", self.word())
            return b"message in query" in read_log()

        # Gossip may miss a node, and no push/pull repairs a query, unlike an event.
        wait_until(receives_query, "a query in the log")
        agent.rpc("tags", "-set", f"role={self.word()}")
        agent.keys(f"-install={self.key()}")
        agent.keys("-list")
        other.execute(f"send local {self.word()}")
        for line in (f"send other {self.word()}", f"event restart {self.word()}",
                     f"tag token={self.word()}", f"meta {self.word()}", f"keys add {self.key()}"):
            local.execute(line)
        other.execute(f"meta {self.word()}")
        for line in (f"keys use {self.key()}", f"keys add {self.key(17)}", f"kyes add {self.key()}",
                     f"keys {self.key()}", f"send {self.word()} {self.word()}",
                     f"ping {self.key()}"):
            self.assertFalse(local.try_command(line)["ok"], line)

        expected = [b"keys=1", b"connection: joined", b"message in userEvent", b"message out tcp",
                    b"update agent", b"update other", b"message in tcp",
                    b"KeysCommand", b"failed: ", b"poll round", b"ping agent: ack"]
        for text in expected:
            wait_until(lambda text=text: text in read_log(), f"{text} in the log")
        local.write_line("quit")
        local.wait_exit()
        CliRun("status", agent.address, more=["--key", key, "--gossip", "-vv", "--log-file", path])

        log = read_log()
        self.assertIn(b"poll agent at", log)
        self.assertIn(b"session: stopped", log)
        for secret in self.secrets:
            for form in encodings(secret):
                self.assertNotIn(form, log)
        self.record(f"none of {len(self.secrets)} secrets in {len(log.splitlines())} lines")
