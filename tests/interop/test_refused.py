"""Refused joins: Swimscope reports the reason and joins once the cause is removed."""
# runs: loopback

import base64
import os

from harness import Case, poll
from peers import GoPeer, SerfAgent, SwimscopeNode, wait_agreement, wait_left


def new_key():
    return base64.b64encode(os.urandom(32)).decode()


class RefusedTest(Case):
    def refused(self, agent, words, dialect="auto", keys=()):
        """Starts a node whose join is refused with the given text."""
        ours = SwimscopeNode("ours", self.network.address(), [agent.address], dialect,
                             timing="lan", keys=keys)
        _, state = ours.wait(lambda e: e["event"] == "contact" and e["state"] == "refused",
                             "refused")
        self.assertIn(words, state["text"])
        self.assertNotIn("ours", agent.alive())
        return ours

    def agent(self, name="agent", **more):
        return SerfAgent(name, self.network.address(), timing="lan", **more)

    def test_a_wrong_key_until_the_right_one_is_used(self):
        key = new_key()
        agent = self.agent(key=key)
        ours = self.refused(agent, "encrypted with another key", keys=[new_key()])
        ours.do(f"keys add {key}")
        ours.do(f"keys use {key}")
        wait_agreement([agent, ours], {"agent", "ours"})
        ours.do("contact peek")
        agent.wait_status("ours", "left")
        since = ours.mark()
        ours.do("contact join")
        ours.wait(lambda e: e["event"] == "contact" and e["state"] == "joined",
                  "it still has the right key", since=since)
        ours.do("leave")
        self.assertIn("connect anew", ours.ask("contact join")["text"])

    def test_the_right_key_needs_only_to_be_added(self):
        key = new_key()
        agent = self.agent(key=key)
        ours = self.refused(agent, "encrypted with another key", keys=[new_key()])
        ours.do(f"keys add {key}")
        wait_agreement([agent, ours], {"agent", "ours"})

    def test_wrong_application_protocol_is_refused(self):
        ours = self.refused(self.agent(), "speaks application protocol 0", dialect="plain")
        ours.say("quit")
        _, ended = ours.wait_event("ended")
        self.assertIn("no cluster had taken us in", ended["reason"])

    def test_wrong_application_protocol_gives_a_warning(self):
        peer = GoPeer("go", self.network.address())
        ours = SwimscopeNode("ours", self.network.address(), [peer.address], "serf", timing="lan")
        _, notice = ours.wait_event("notice", severity="warning")
        self.assertIn("speaks plain memberlist, and we were told to speak Serf", notice["text"])

    def test_server_pool_needs_confirmation(self):
        agent = self.agent("db-1.dc1", tags={"role": "consul", "dc": "dc1"})
        ours = self.refused(agent, "Consul's WAN pool")
        # After two more rounds, all verdicts have been printed.
        mark = since = ours.mark()
        for _ in range(3):
            _, verdict = ours.wait_event("verdict", node="db-1.dc1", since=since)
            self.assertEqual((verdict["verdict"], verdict["of"]), ("alive", 1))
            since = ours.mark()
        self.assertFalse(ours.events("verdict", mark, node="ours"), "it is no member")
        ours.do("contact join")
        wait_agreement([agent, ours], {"db-1.dc1", "ours"})

    def two_clusters(self):
        clusters = []
        for names in (("a", "b"), ("c", "d")):
            first = self.agent(names[0])
            clusters.append([first, self.agent(names[1], join=[first.address])])
            wait_agreement(clusters[-1], set(names))
        return clusters

    def test_merge_option_merges_two_clusters(self):
        (a, _), (c, _) = self.two_clusters()
        SwimscopeNode("ours", self.network.address(), [a.address, c.address], "auto",
                      more=["--merge"], timing="lan")
        poll(lambda: "a" in c.alive() or "c" in a.alive(), "one cluster lists a node of the other")

    def test_two_clusters_are_not_merged_without_confirmation(self):
        (a, b), (c, d) = self.two_clusters()
        seeds = [a.address, c.address]
        ours = SwimscopeNode("ours", self.network.address(), seeds, "auto", timing="lan")
        _, state = ours.wait(lambda e: e["event"] == "contact" and e["state"] == "refused",
                             "refused")
        self.assertIn("several clusters", state["text"])
        second = SwimscopeNode("second", self.network.address(), [a.address], "auto", timing="lan")
        wait_agreement([a, b, second], {"a", "b", "second"})
        outcome = second.ask(f"join {c.address}")
        self.assertFalse(outcome["ok"])
        self.assertIn("another cluster", outcome["text"])
        self.assertEqual(set(c.alive()), {"c", "d"})
        second.do("contact peek")
        wait_left([a, b], "second")
        second.do(f"join --merge {c.address}")
        wait_agreement([a, b, c, d], {"a", "b", "c", "d", "second", "ours"})
