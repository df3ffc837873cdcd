"""Refused joins: Swimscope reports the reason and joins once the cause is removed."""
# runs: loopback

import base64
import os

from harness import Case, poll
from peers import GoPeer, SerfAgent, SwimscopeNode, wait_converged, wait_left


def new_key():
    return base64.b64encode(os.urandom(32)).decode()


class RefusedTest(Case):
    def refused(self, agent, expected, dialect="auto", keys=()):
        """Starts a node whose join is refused with the given text."""
        local = SwimscopeNode("ours", self.network.address(), [agent.address], dialect,
                              timing="lan", keys=keys)
        _, state = local.wait(lambda e: e["event"] == "contact" and e["state"] == "refused",
                              "refused")
        self.assertIn(expected, state["text"])
        self.assertNotIn("ours", agent.alive())
        return local

    def agent(self, name="agent", **more):
        return SerfAgent(name, self.network.address(), timing="lan", **more)

    def test_a_wrong_key_until_the_right_one_is_used(self):
        key = new_key()
        agent = self.agent(key=key)
        local = self.refused(agent, "encrypted with another key", keys=[new_key()])
        local.do(f"keys add {key}")
        local.do(f"keys use {key}")
        wait_converged([agent, local], {"agent", "ours"})
        local.do("contact peek")
        agent.wait_status("ours", "left")
        since = local.mark()
        local.do("contact join")
        local.wait(lambda e: e["event"] == "contact" and e["state"] == "joined",
                   "it still has the right key", since=since)
        local.do("leave")
        self.assertIn("connect anew", local.ask("contact join")["text"])

    def test_the_right_key_needs_only_to_be_added(self):
        key = new_key()
        agent = self.agent(key=key)
        local = self.refused(agent, "encrypted with another key", keys=[new_key()])
        local.do(f"keys add {key}")
        wait_converged([agent, local], {"agent", "ours"})

    def test_wrong_application_protocol_is_refused(self):
        local = self.refused(self.agent(), "speaks application protocol 0", dialect="plain")
        local.write_line("quit")
        _, ended = local.wait_event("ended")
        self.assertIn("no cluster had taken us in", ended["reason"])

    def test_wrong_application_protocol_gives_a_warning(self):
        peer = GoPeer("go", self.network.address())
        local = SwimscopeNode("ours", self.network.address(), [peer.address], "serf", timing="lan")
        _, notice = local.wait_event("notice", severity="warning")
        self.assertIn("speaks plain memberlist, and we were told to speak Serf", notice["text"])

    def test_server_pool_needs_confirmation(self):
        agent = self.agent("db-1.dc1", tags={"role": "consul", "dc": "dc1"})
        local = self.refused(agent, "Consul's WAN pool")
        # After two more rounds, all verdicts have been printed.
        mark = since = local.mark()
        for _ in range(3):
            _, verdict = local.wait_event("verdict", node="db-1.dc1", since=since)
            self.assertEqual((verdict["verdict"], verdict["of"]), ("alive", 1))
            since = local.mark()
        self.assertFalse(local.events("verdict", mark, node="ours"), "it is no member")
        local.do("contact join")
        wait_converged([agent, local], {"db-1.dc1", "ours"})

    def two_clusters(self):
        clusters = []
        for names in (("a", "b"), ("c", "d")):
            first = self.agent(names[0])
            clusters.append([first, self.agent(names[1], join=[first.address])])
            wait_converged(clusters[-1], set(names))
        return clusters

    def test_merge_option_merges_two_clusters(self):
        (a, _), (c, _) = self.two_clusters()
        SwimscopeNode("ours", self.network.address(), [a.address, c.address], "auto",
                      more=["--merge"], timing="lan")
        poll(lambda: "a" in c.alive() or "c" in a.alive(), "one cluster lists a node of the other")

    def test_two_clusters_are_not_merged_without_confirmation(self):
        (a, b), (c, d) = self.two_clusters()
        seeds = [a.address, c.address]
        local = SwimscopeNode("ours", self.network.address(), seeds, "auto", timing="lan")
        _, state = local.wait(lambda e: e["event"] == "contact" and e["state"] == "refused",
                              "refused")
        self.assertIn("several clusters", state["text"])
        second = SwimscopeNode("second", self.network.address(), [a.address], "auto", timing="lan")
        wait_converged([a, b, second], {"a", "b", "second"})
        outcome = second.ask(f"join {c.address}")
        self.assertFalse(outcome["ok"])
        self.assertIn("another cluster", outcome["text"])
        self.assertEqual(set(c.alive()), {"c", "d"})
        second.do("contact peek")
        wait_left([a, b], "second")
        second.do(f"join --merge {c.address}")
        wait_converged([a, b, c, d], {"a", "b", "c", "d", "second", "ours"})
