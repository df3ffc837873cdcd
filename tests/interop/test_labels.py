"""Labels with the newest memberlist; the old generation has none."""

import base64
import os

from harness import Case
from peers import GoPeer, SwimscopeNode, wait_agreement


class LabelsTest(Case):
    def peer(self, label=None, **more):
        return GoPeer("go", self.network.address(), label=label, generation="new", **more)

    def ours(self, label=None, **more):
        return SwimscopeNode("ours", self.network.address(), label=label, **more)

    def talk(self, peer, ours):
        for how in ("best", "reliable"):
            since = ours.mark()
            peer.do(f"sized-{how} ours 300")
            ours.wait(lambda e: e["event"] == "message" and len(ours.text_of(e)) == 300,
                      f"300 bytes ({how})", since=since)
        for option in ("--best-effort ", ""):
            since = peer.mark()
            ours.do(f"send {option}go hello-{len(option)}")
            peer.wait(lambda e: e["event"] == "message" and
                      f"hello-{len(option)}".encode().hex() in e["hex"], "the message", since=since)

    def refused_both_ways(self, their_label, our_label):
        """Asserts that neither node can join the other."""
        peer, ours = self.peer(their_label), self.ours(our_label)
        outcome = ours.ask(f"join {peer.address}")
        self.assertFalse(outcome["ok"], outcome)
        since = ours.mark()
        self.assertEqual(peer.ask(f"join {ours.address}")["event"], "error")
        _, rejected = ours.wait_event("rejected", since=since)
        self.assertEqual(ours.alive(), {"ours"})
        self.assertEqual(peer.alive(), {"go"})
        self.measured(f"outbound: '{outcome['text']}'; inbound: '{rejected['reason']}'")

    def test_matching_labels(self):
        peer = self.peer("blue")
        ours = self.ours("blue", join=[peer.address])
        wait_agreement([peer, ours], {"go", "ours"})
        self.talk(peer, ours)
        self.assertTrue(ours.untroubled())

    def test_accepts_a_join_with_the_longest_label(self):
        ours = self.ours("l" * 255)
        peer = self.peer("l" * 255, join=ours.address)
        wait_agreement([peer, ours], {"go", "ours"})
        self.talk(peer, ours)
        self.assertTrue(ours.untroubled())

    def test_label_with_encryption(self):
        key = base64.b64encode(os.urandom(32)).decode()
        peer = self.peer("blue", key=key)
        ours = self.ours("blue", join=[peer.address], keys=[key])
        wait_agreement([peer, ours], {"go", "ours"})
        self.talk(peer, ours)
        self.assertTrue(ours.untroubled())

    def test_label_missing_locally(self):
        self.refused_both_ways("blue", None)

    def test_label_missing_at_the_peer(self):
        self.refused_both_ways(None, "blue")

    def test_another_label(self):
        self.refused_both_ways("blue", "green")

    # This mode assumes that a proxy has removed the label header. It accepts unlabeled connections
    # but still sends the label, so only the unlabeled node can initiate the join.
    def test_peer_skips_the_label_check(self):
        peer = self.peer("blue", skip_label_check=True)
        ours = self.ours()
        ours.do(f"join {peer.address}")
        peer.wait_event("join", node="ours")
        ours.wait_event("joined", node="go")

    def test_local_node_skips_the_label_check(self):
        ours = self.ours("blue", more=["--skip-inbound-label-check"])
        peer = self.peer()
        peer.do(f"join {ours.address}")
        ours.wait_event("joined", node="go")
        peer.wait_event("join", node="ours")

    def test_skipped_check_rejects_a_label_header(self):
        ours = self.ours("blue", more=["--skip-inbound-label-check"])
        peer = self.peer("blue")
        since = ours.mark()
        self.assertEqual(peer.ask(f"join {ours.address}")["event"], "error")
        ours.wait_event("rejected", since=since)
