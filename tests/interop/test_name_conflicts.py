"""The local node does not take the name of a Serf agent, and releases a disputed name."""

import os

from support.cli_runs import CliRun
from support.harness import Case, wait_until
from support.peers import SerfAgent, SwimscopeNode, wait_converged, wait_left

REAP_TIMEOUT = 120


class NameConflictTest(Case):
    PLACES = ("loopback",)
    GENERATIONS = ("old", "new")
    COST = 60

    def cluster(self):
        first = SerfAgent("a", self.network.address())
        agents = [first, *(SerfAgent(name, self.network.address(), [first.address])
                           for name in ("b", "db"))]
        wait_converged(agents, {"a", "b", "db"})
        return agents

    def node(self, name, seed, address=None, more=()):
        return SwimscopeNode(name, address or self.network.address(), [seed.address], "auto",
                             more=more)

    def wait_reaped(self, agents, name):
        """Waits until only Serf's failed or left list has the name."""
        for agent in agents:
            wait_until(
                lambda agent=agent: name not in CliRun("members", agent.address).member_lists()[
                    agent.name], f"memberlist at {agent.name} reaps {name}", REAP_TIMEOUT, every=1)

    def test_the_name_of_a_failed_agent_needs_confirmation(self):
        a, b, db = self.cluster()
        db.kill()
        early = self.node("db", a)
        self.assertIn(db.address, early.wait_event("connection", state="refused")[1]["text"])
        early.write_line("quit")
        early.wait_exit()

        self.wait_reaped([a, b], "db")
        late = self.node("db", a)
        self.assertIn(db.address, late.wait_event("connection", state="refused")[1]["text"])
        alone = SwimscopeNode("db", self.network.address(), app="serf")
        self.assertIn(db.address, alone.try_command(f"join {a.address}")["text"])
        self.assertEqual([a.status("db"), b.status("db")], ["failed", "failed"])

        late.execute("accept")
        a.wait_status("db", "alive")
        self.assertEqual(a.members()["db"]["addr"], late.address)

    def test_the_name_of_a_left_agent_needs_reuse_name(self):
        a, b, db = self.cluster()
        db.rpc("leave")
        wait_left([a, b], "db")
        self.node("db", a).wait_event("connection", state="refused")
        self.node("db", a, more=["--reuse-name"]).wait_event("connection", state="joined")

    def test_a_refused_node_does_not_take_the_address_of_the_failed_agent(self):
        a, _, db = self.cluster()
        db.kill()
        host = db.address.split(":")[0]
        local = self.node("db", a, host)
        local.wait_event("connection", state="refused")
        restarted = SerfAgent("db", host, [a.address])
        wait_converged([a, restarted], {"a", "b", "db"})

    def test_quitting_after_a_refused_join_command_contacts_no_agent(self):
        a, _, db = self.cluster()
        db.rpc("leave")
        wait_left([a], "db")
        local = SwimscopeNode("db", self.network.address(), app="serf")
        self.assertFalse(local.try_command(f"join {a.address}")["ok"])
        local.wait_event("verdict", node="a")
        since = local.mark()
        local.write_line("quit")
        local.wait_exit()
        self.assertFalse(local.events("pushPull", since) + local.events("clusterJoined"))
        self.assertFalse(local.seen(lambda e: "notified peers" in e.get("text", ""), since))

    def test_the_name_of_an_earlier_swimscope_node_is_reused(self):
        agents = self.cluster()
        earlier = self.node("local", agents[0])
        wait_converged(agents, {"a", "b", "db", "local"})
        earlier.kill()
        self.wait_reaped(agents, "local")
        again = self.node("local", agents[0])
        again.wait_event("connection", state="joined")
        self.assertFalse(again.events("connection", state="refused"))

    def test_a_conflict_vote_renames_the_local_node_without_a_leave(self):
        # The only agent gossips the vote to the local node and to no other node.
        a = SerfAgent("a", self.network.address())
        local = self.node("db", a)
        wait_converged([a, local], {"a", "db"})
        rival = SerfAgent("db", self.network.address(), [a.address])
        _, warning = local.wait(lambda e: e["event"] == "notice" and "Name conflict" in e["text"],
                                "the conflict warning")
        self.assertEqual(warning["severity"], "warning")
        self.assertIn(rival.address, warning["text"])
        self.assertIn("restart", warning["text"])
        renamed = f"swimscope-{os.uname().nodename}"
        a.wait_status(renamed, "alive")
        a.wait_status("db", "failed")
        self.assertFalse(a.seen(lambda line: "messageLeaveType" in line))

        rival.kill()
        self.wait_reaped([a], "db")
        restarted = SerfAgent("db", rival.address.split(":")[0], [a.address])
        wait_converged([a, restarted, local], {"a", "db", renamed})
