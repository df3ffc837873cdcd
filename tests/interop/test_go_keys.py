"""Encryption with Go nodes: every key size, and a stepwise key rotation."""

import base64
import os

from support.harness import Case
from support.peers import GoPeer, SwimscopeNode, wait_converged


def new_key(size=32):
    return base64.b64encode(os.urandom(size)).decode()


class GoKeysTest(Case):
    GENERATIONS = ("old", "new")

    def pair(self, key):
        peer = GoPeer("go", self.network.address(), key=key)
        local = SwimscopeNode("local", self.network.address(), [peer.address], keys=[key])
        took = wait_converged([peer, local], {"go", "local"})
        return peer, local, took

    def exchange_messages(self, peer, local, word):
        since = local.mark()
        peer.execute(f"send-best local {word.encode().hex()}")
        local.wait_text(word, since=since)
        since = peer.mark()
        local.execute(f"send --udp go {word}")
        peer.wait(lambda e: e["event"] == "message" and word.encode().hex() in e["hex"],
                  f"'{word}'", since=since)

    def test_every_key_size(self):
        for size in (16, 24, 32):
            peer, local, took = self.pair(new_key(size))
            self.exchange_messages(peer, local, f"encrypted-with-{size}")
            self.assertTrue(local.no_problems())
            self.record(f"{size} bytes converged after {took:.1f} s")
            peer.kill()
            local.kill()

    def test_key_rotation_keeps_all_nodes_alive(self):
        old, new = new_key(), new_key()
        peer, local, _ = self.pair(old)
        steps = [("addkey", peer), ("add", local), ("usekey", peer), ("use", local),
                 ("removekey", peer), ("remove", local)]
        for step, target in steps:
            key = old if step.startswith("remove") else new
            target.execute(f"{step} {key}" if target is peer else f"keys {step} {key}")
            self.exchange_messages(peer, local, f"after-{step}-{target.name}")
        wait_converged([peer, local], {"go", "local"})
        self.assertTrue(local.no_problems())
        self.record(f"{len(steps)} steps, a message each way after each, no suspicion")
