"""Labels with the latest memberlist; the old generation has none."""

import base64
import os

from support.harness import Case
from support.peers import GoPeer, SwimscopeNode, wait_converged


class LabelsTest(Case):
    def peer(self, label=None, **more):
        return GoPeer("go", self.network.address(), label=label, generation="new", **more)

    def local(self, label=None, **more):
        return SwimscopeNode("local", self.network.address(), label=label, **more)

    def exchange_messages(self, peer, local):
        for how in ("best", "reliable"):
            since = local.mark()
            peer.execute(f"sized-{how} local 300")
            local.wait(lambda e: e["event"] == "message" and len(local.text_of(e)) == 300,
                       f"300 bytes ({how})", since=since)
        for option in ("--udp ", ""):
            since = peer.mark()
            local.execute(f"send {option}go hello-{len(option)}")
            peer.wait(lambda e: e["event"] == "message" and
                      f"hello-{len(option)}".encode().hex() in e["hex"], "the message", since=since)

    def refused_both_ways(self, peer_label, local_label):
        """Asserts that neither node can join the other."""
        peer, local = self.peer(peer_label), self.local(local_label)
        result = local.try_command(f"join {peer.address}")
        self.assertFalse(result["ok"], result)
        since = local.mark()
        self.assertEqual(peer.try_command(f"join {local.address}")["event"], "error")
        _, rejected = local.wait_event("rejected", since=since)
        self.assertEqual(local.alive(), {"local"})
        self.assertEqual(peer.alive(), {"go"})
        self.record(f"outbound: '{result['text']}'; inbound: '{rejected['text']}'")

    def test_matching_labels(self):
        peer = self.peer("blue")
        local = self.local("blue", join=[peer.address])
        wait_converged([peer, local], {"go", "local"})
        self.exchange_messages(peer, local)
        self.assertTrue(local.no_problems())

    def test_accepts_a_join_with_the_longest_label(self):
        local = self.local("l" * 255)
        peer = self.peer("l" * 255, join=local.address)
        wait_converged([peer, local], {"go", "local"})
        self.exchange_messages(peer, local)
        self.assertTrue(local.no_problems())

    def test_label_with_encryption(self):
        key = base64.b64encode(os.urandom(32)).decode()
        peer = self.peer("blue", key=key)
        local = self.local("blue", join=[peer.address], keys=[key])
        wait_converged([peer, local], {"go", "local"})
        self.exchange_messages(peer, local)
        self.assertTrue(local.no_problems())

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
        local = self.local()
        local.execute(f"join {peer.address}")
        peer.wait_event("join", node="local")
        local.wait_event("joined", node="go")

    def test_local_node_skips_the_label_check(self):
        local = self.local("blue", more=["--skip-inbound-label-check"])
        peer = self.peer()
        peer.execute(f"join {local.address}")
        local.wait_event("joined", node="go")
        peer.wait_event("join", node="local")

    def test_skipped_check_rejects_a_label_header(self):
        local = self.local("blue", more=["--skip-inbound-label-check"])
        peer = self.peer("blue")
        since = local.mark()
        self.assertEqual(peer.try_command(f"join {local.address}")["event"], "error")
        local.wait_event("rejected", since=since)
