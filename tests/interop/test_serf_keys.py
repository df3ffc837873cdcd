"""Encrypted Serf clusters: every key size, key rotation, and key mismatches."""

import base64
import json
import os

from support.cli_runs import CliRun, Poller
from support.harness import Case, in_default_suite, wait_until
from support.peers import SerfAgent, SwimscopeNode, wait_converged


def new_key(size=32):
    return base64.b64encode(os.urandom(size)).decode()


class SerfKeysTest(Case):
    GENERATIONS = ("old", "new")

    def agent(self, name, join=(), **more):
        return SerfAgent(name, self.network.address(), join, **more)

    def local(self, name, join=(), **more):
        return SwimscopeNode(name, self.network.address(), join, app="serf", **more)

    def with_ring(self, name, *keys, join=()):
        """Starts an agent with these keys (primary first). Returns it and its keyring file."""
        ring = os.path.join(self.scratch, f"{name}.keyring")
        with open(ring, "w", encoding="ascii") as file:
            json.dump(keys, file)
        return self.agent(name, join, options=[f"-keyring-file={ring}"]), ring

    def join_and_exchange(self, size):
        key = new_key(size)
        agent = self.agent("agent", key=key)
        local = self.local("local", [agent.address], keys=[key])
        took = wait_converged([agent, local], {"agent", "local"})
        local.execute("event ping-out hello")
        agent.wait_log("Received event: user-event: ping-out")
        agent.rpc("event", "-coalesce=false", "ping-in", "hello back")
        local.wait(lambda e: "ping-in" in str(e), "the agent's user event")
        self.assertTrue(local.no_problems())
        self.record(f"{size} byte key, converged after {took:.1f} s, events both ways")

    def test_a_key_of_16_bytes(self):
        self.join_and_exchange(16)

    def test_a_key_of_24_bytes(self):
        self.join_and_exchange(24)

    @in_default_suite
    def test_a_key_of_32_bytes(self):
        self.join_and_exchange(32)

    def test_reads_the_keyring_file_of_an_agent(self):
        agent, ring = self.with_ring("agent", new_key(), new_key())
        run = CliRun("members", agent.address, more=["--key-file", ring])
        self.assertEqual(run.member_lists(), {"agent": {"agent": "alive"}}, run.errors)

    @in_default_suite
    def test_observed_gossip_never_shows_a_key(self):
        old, new = new_key(), new_key()
        # Without peers, the agent sends its broadcasts only on the acks of the observer's pings.
        agent, _ = self.with_ring("agent", old)
        watch = Poller("status", agent.address, more=["--key", old, "--gossip", "--rate", "50"])
        agent.rpc("keys", f"-install={new}")
        agent.rpc("event", "-coalesce=false", "rotated")
        watch.wait_event("message", "the event that follows the key query", name="rotated")
        self.assertEqual(watch.seen(lambda e: base64.b64decode(new).hex() in str(e)), [])

    def test_node_with_the_old_primary_key_is_reported(self):
        old, new = new_key(), new_key()
        first, _ = self.with_ring("a1", new, old)
        second, _ = self.with_ring("a2", new, old, join=[first.address])
        outdated, _ = self.with_ring("a3", old, new, join=[first.address])
        wait_converged([first, second, outdated], {"a1", "a2", "a3"})
        run = CliRun("status", first.address, more=["--key", new, "--key", old])
        self.assertEqual([f["text"] for f in run.of("finding", cause="key-mismatch")],
                         ["Key mismatch: different primary key on a3"])

    def test_joins_with_the_accepted_key(self):
        old, new = new_key(), new_key()
        agent = self.agent("agent", key=new)
        local = self.local("local", [agent.address], keys=[old, new])
        _, notice = local.wait_event("notice", severity="warning")
        self.assertIn("'agent' accepts only the second of the 2 configured keys", notice["text"])
        wait_converged([agent, local], {"agent", "local"})

    def test_accepted_key_is_selected_before_the_join(self):
        old, new = new_key(), new_key()
        agent = self.agent("agent", key=new)
        local = SwimscopeNode("local", self.network.address(), [agent.address], app="auto",
                              keys=[old, new])
        known, _ = local.wait_event("notice", severity="warning")
        detected, _ = local.wait_event("started", app="serf")
        joined, _ = local.wait_event("clusterJoined")
        wait_converged([agent, local], {"agent", "local"})
        self.assertLess(max(known, detected), joined)
        self.record(f"joined {joined - known:.1f} s after the key was known")

    def test_operator_key_rotation_includes_the_local_node(self):
        old, new = new_key(), new_key()
        first = self.agent("a1", key=old)
        second = self.agent("a2", [first.address], key=old)
        local = self.local("local", [first.address], keys=[old])
        names = {"a1", "a2", "local"}
        wait_converged([first, second, local], names)
        since = local.mark()
        for step, key in (("-install", new), ("-use", new), ("-remove", old)):
            first.keys(f"{step}={key}")
        listed = first.keys("-list")
        self.assertIn("3/3", listed)
        self.assertIn(new, listed)
        self.assertNotIn(old, listed)
        local.execute("event after-rotation x")
        first.wait_log("user-event: after-rotation")
        wait_converged([first, second, local], names)
        self.assertTrue(local.no_problems(names, since))
        for line in local.seen(lambda e: True):
            self.assertNotIn(new, str(line))
        self.record("install, use, remove and list succeeded for 3 of 3, no suspicion, the "
                    "key does not appear in the output")

    def test_manual_key_rotation_from_the_console(self):
        old, new = new_key(), new_key()
        agent = self.agent("agent", key=old)
        local = self.local("local", [agent.address], keys=[old])
        wait_converged([agent, local], {"agent", "local"})
        local.execute(f"keys add {new}")
        agent.rpc("keys", f"-install={new}")
        local.execute(f"keys use {new}")
        agent.rpc("keys", f"-use={new}")
        agent.rpc("keys", f"-remove={old}")
        local.execute(f"keys remove {old}")
        local.execute("event by-hand x")
        agent.wait_log("user-event: by-hand")
        self.assertTrue(local.no_problems())
        self.record("manual add, use and remove caused no suspicion")


class SerfRefusalTest(Case):
    """Key mismatches in both directions. Each must produce an explanatory message."""

    GENERATIONS = ("old", "new")
    CASES = {
        "other key": ("none of the configured gossip keys",
                      "No installed keys could decrypt the message"),
        "no key": ("is encrypted, but no gossip key",
                   "Encryption is configured but remote state is not encrypted"),
        "key to plain":
        ("does not use encryption", "Remote state is encrypted and encryption is not configured"), }

    def messages(self, node, since=0):
        """Returns the user-visible text of the node's events."""
        kinds = ("notice", "rejected", "result")
        return [e["text"] for e in node.seen(lambda e: e["event"] in kinds, since)]

    def refused(self, case, local_keys, peer_key):
        local_text, peer_text = self.CASES[case]
        agent = SerfAgent("agent", self.network.address(), key=peer_key)
        local = SwimscopeNode("local", self.network.address(), app="serf",
                              keys=local_keys)
        result = local.try_command(f"join {agent.address}")
        self.assertFalse(result["ok"], result)
        message = wait_until(lambda: [s for s in self.messages(local) if local_text in s],
                             f"a message with '{local_text}' among {self.messages(local)}")[0]
        agent.wait_log(peer_text)
        since = local.mark()
        joined = agent.try_rpc("join", local.address)
        self.assertNotEqual(joined.returncode, 0, joined.stdout)
        # An inbound connection with the wrong key is reported as rejected.
        local.wait_event("rejected", since=since)
        self.assertEqual(agent.alive(), {"agent"})
        self.assertEqual(local.alive(), {"local"})
        self.record(f"outbound: '{message.strip()}'; inbound: "
                    f"'{local.events('rejected', since)[0]['text']}'")

    def test_another_key(self):
        self.refused("other key", [new_key()], new_key())

    def test_no_key_against_an_encrypted_cluster(self):
        self.refused("no key", [], new_key())

    def test_a_key_against_a_plain_cluster(self):
        self.refused("key to plain", [new_key()], None)
