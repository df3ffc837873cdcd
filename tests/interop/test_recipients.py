"""The recipients of sent messages, compared with the logs of the peers."""

import os
import signal

from support.harness import Case, built
from support.peers import GoPeer, SerfAgent, SwimscopeNode, wait_converged


class RecipientsTest(Case):
    PLACES = ("loopback",)

    def send(self, local, line):
        """Runs a console command and returns the names of the confirmed nodes and all rows."""
        rows = {row["node"]: row for row in local.wait_sent(local.execute(line))["recipients"]}
        return {name for name, row in rows.items() if row["status"] == "confirmed"}, rows

    def test_equal_bytes_confirm_no_node(self):
        relay = GoPeer("relay", self.network.address(), relay=True)
        quiet = GoPeer("quiet", self.network.address(), relay.address)
        folder = os.path.dirname(built("SWIMSCOPE_NODE", "swimscope-node"))
        local = SwimscopeNode("local", self.network.address(), [relay.address],
                              more=["--via", f"env 'PATH={folder}:/usr/bin:/bin'"])
        wait_converged([relay, quiet, local], {"relay", "quiet", "local"})
        local.wait_event("connection", state="joined")

        confirmed, _ = self.send(local, "send relay first")
        self.assertEqual(confirmed, set())
        relay.wait_event("message", hex=b"first".hex())

        confirmed, rows = self.send(local, "broadcast first")
        self.assertEqual((confirmed, set(rows)), (set(), {"relay", "quiet"}))

        _, rows = self.send(local, "send quiet second")
        self.assertEqual(rows["quiet"]["evidence"], "tcpClosed")

    def test_a_frozen_agent_is_not_confirmed(self):
        running = SerfAgent("running", self.network.address(), timing="lan")
        frozen = SerfAgent("frozen", self.network.address(), [running.address], timing="lan")
        local = SwimscopeNode("local", self.network.address(), [running.address], app="serf",
                              timing="lan")
        wait_converged([running, frozen, local], {"running", "frozen", "local"})
        local.wait_event("connection", state="joined")

        confirmed, _ = self.send(local, "event deploy v1")
        self.assertEqual(confirmed, {"running", "frozen"})
        for agent in (running, frozen):
            agent.wait_log("user-event: deploy")

        frozen.signal(signal.SIGSTOP)
        confirmed, rows = self.send(local, "event deploy v1")
        frozen.signal(signal.SIGCONT)
        self.assertEqual(confirmed, {"running"})
        self.assertIn("Poll failed", rows["frozen"]["reason"])
