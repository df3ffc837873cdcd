"""Refused joins: Swimscope reports the reason and joins once the cause is removed."""

import base64
import os

from support.harness import Case, wait_until
from support.peers import GoPeer, SerfAgent, SwimscopeNode, wait_converged, wait_left


def new_key():
    return base64.b64encode(os.urandom(32)).decode()


class RefusedJoinsTest(Case):
    PLACES = ("loopback",)

    def refused(self, agent, expected, app="auto", keys=()):
        """Starts a node whose join is refused with the given text."""
        local = SwimscopeNode("local", self.network.address(), [agent.address], app,
                              timing="lan", keys=keys)
        _, state = local.wait(lambda e: e["event"] == "connection" and e["state"] == "refused",
                              "refused")
        self.assertIn(expected, state["text"])
        self.assertNotIn("local", agent.alive())
        return local

    def agent(self, name="agent", **more):
        return SerfAgent(name, self.network.address(), timing="lan", **more)

    def test_join_succeeds_after_the_key_is_corrected(self):
        key = new_key()
        agent = self.agent(key=key)
        local = self.refused(agent, "gossip key does not match", keys=[new_key()])
        local.execute(f"keys add {key}")
        local.execute(f"keys use {key}")
        wait_converged([agent, local], {"agent", "local"})
        local.execute("mode observe-tcp")
        agent.wait_status("local", "left")
        since = local.mark()
        local.execute("mode join")
        local.wait(lambda e: e["event"] == "connection" and e["state"] == "joined",
                   "the join with the added key", since=since)
        local.execute("leave")
        self.assertIn("Reconnect to continue", local.try_command("mode join")["text"])

    def test_join_succeeds_after_the_correct_key_is_added(self):
        key = new_key()
        agent = self.agent(key=key)
        local = self.refused(agent, "gossip key does not match", keys=[new_key()])
        local.execute(f"keys add {key}")
        wait_converged([agent, local], {"agent", "local"})

    def test_wrong_application_protocol_is_refused(self):
        local = self.refused(self.agent(), "uses delegate protocol version 0", app="plain")
        local.write_line("quit")
        _, ended = local.wait_event("ended")
        self.assertIn("without joining a cluster", ended["reason"])

    def test_wrong_application_protocol_gives_a_warning(self):
        peer = GoPeer("go", self.network.address())
        local = SwimscopeNode("local", self.network.address(), [peer.address], "serf", timing="lan")
        _, notice = local.wait_event("notice", severity="warning")
        self.assertIn("uses plain memberlist, but the local node is configured for Serf",
                      notice["text"])

    def test_server_pool_needs_confirmation(self):
        agent = self.agent("db-1.dc1", tags={"role": "consul", "dc": "dc1"})
        local = self.refused(agent, "Consul WAN pool")
        # After two more rounds, all verdicts have been printed.
        mark = since = local.mark()
        for _ in range(3):
            _, verdict = local.wait_event("verdict", node="db-1.dc1", since=since)
            self.assertEqual((verdict["verdict"], verdict["of"]), ("alive", 1))
            since = local.mark()
        self.assertFalse(local.events("verdict", mark, node="local"),
                         "the local node is not a member")
        local.execute("accept")
        wait_converged([agent, local], {"db-1.dc1", "local"})

    def two_clusters(self):
        clusters = []
        for names in (("a", "b"), ("c", "d")):
            first = self.agent(names[0])
            clusters.append([first, self.agent(names[1], join=[first.address])])
            wait_converged(clusters[-1], set(names))
        return clusters

    def test_merge_option_merges_two_clusters(self):
        (a, _), (c, _) = self.two_clusters()
        SwimscopeNode("local", self.network.address(), [a.address, c.address], "auto",
                      more=["--merge"], timing="lan")
        wait_until(lambda: "a" in c.alive() or "c" in a.alive(),
                   "one cluster lists a node of the other")

    def test_two_clusters_are_not_merged_without_confirmation(self):
        (a, b), (c, d) = self.two_clusters()
        seeds = [a.address, c.address]
        local = SwimscopeNode("local", self.network.address(), seeds, "auto", timing="lan")
        _, state = local.wait(lambda e: e["event"] == "connection" and e["state"] == "refused",
                              "refused")
        self.assertIn("The seeds belong to different clusters", state["text"])
        second = SwimscopeNode("second", self.network.address(), [a.address], "auto", timing="lan")
        wait_converged([a, b, second], {"a", "b", "second"})
        result = second.try_command(f"join {c.address}")
        self.assertFalse(result["ok"])
        self.assertIn("belongs to a different cluster", result["text"])
        self.assertEqual(set(c.alive()), {"c", "d"})
        second.execute("mode observe-tcp")
        wait_left([a, b], "second")
        second.execute(f"join --merge {c.address}")
        wait_converged([a, b, c, d], {"a", "b", "c", "d", "second", "local"})
