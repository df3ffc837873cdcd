"""Swimscope and both peer generations in one cluster."""

import base64
import os
import time

from support.bounds import dead_within
from support.harness import Case, assert_stays, wait_until
from support.peers import GoPeer, SerfAgent, SwimscopeNode, wait_converged


def new_key():
    return base64.b64encode(os.urandom(32)).decode()


class GenerationsTest(Case):
    def cluster(self, key=None, timing="local"):
        """Starts two Swimscope nodes and one peer per generation, each joining a different
        implementation."""
        keys = [key] if key else []
        old = GoPeer("old", self.network.address(), key=key, meta="m-old", generation="old",
                     timing=timing)
        # Without --merge, no node can enter a program's cluster through Swimscope.
        o1 = SwimscopeNode("o1", self.network.address(), [old.address], keys=keys, meta="m-o1",
                           timing=timing, more=["--merge"])
        wait_converged([old, o1], {"old", "o1"})
        new = GoPeer("new", self.network.address(), o1.address, key=key, meta="m-new",
                     generation="new", timing=timing)
        o2 = SwimscopeNode("o2", self.network.address(), [new.address], keys=keys, meta="m-o2",
                           timing=timing)
        took = wait_converged([old, new, o1, o2], {"old", "new", "o1", "o2"})
        self.record(f"4 nodes converged after {took:.1f} s")
        return old, new, o1, o2

    def wait_message(self, listener, word, since):
        if isinstance(listener, GoPeer):
            listener.wait(lambda e: e["event"] == "message" and word.encode().hex() in e["hex"],
                          word, since=since)
        else:
            listener.wait_text(word, since=since)

    def send_message(self, source, listener, transport, word):
        if isinstance(source, GoPeer):
            transport = "reliable" if transport == "reliable" else "best"
            return source.execute(f"send-{transport} {listener.name} {word.encode().hex()}")
        option = "" if transport == "reliable" else "--udp "
        return source.execute(f"send {option}{listener.name} {word}")

    def exchange_all(self, all_nodes):
        for source in all_nodes:
            for listener in all_nodes:
                if source is listener:
                    continue
                for transport in ("best", "reliable"):
                    word, since = f"{source.name}-{listener.name}-{transport}", listener.mark()
                    self.send_message(source, listener, transport, word)
                    self.wait_message(listener, word, since)

    def test_all_nodes_exchange_messages(self):
        all_nodes = self.cluster()
        for each in all_nodes:
            metas = {name: m.get("meta") for name, m in each.members().items()}
            self.assertEqual(metas, {p.name: f"m-{p.name}" for p in all_nodes}, each.title)
        self.exchange_all(all_nodes)
        self.assertTrue(all_nodes[2].no_problems())

    def test_all_nodes_exchange_encrypted_messages(self):
        all_nodes = self.cluster(new_key())
        self.exchange_all(all_nodes)
        self.assertTrue(all_nodes[3].no_problems())

    def test_key_rotation_across_generations(self):
        old_key, next_key = new_key(), new_key()
        all_nodes = self.cluster(old_key)
        for step, key in (("add", next_key), ("use", next_key), ("remove", old_key)):
            for each in all_nodes:
                each.execute(
                    f"{step}key {key}" if isinstance(each, GoPeer) else f"keys {step} {key}")
                self.exchange_all(all_nodes[:3])
        wait_converged(all_nodes, {p.name for p in all_nodes})
        self.assertTrue(all_nodes[2].no_problems())

    def test_metadata_reaches_all_implementations(self):
        all_nodes = self.cluster()
        for changed in all_nodes:
            word, marks = f"new-{changed.name}", {p: p.mark() for p in all_nodes}
            changed.execute(f"update {word}" if isinstance(changed, GoPeer) else f"meta {word}")
            for other in all_nodes:
                if other is not changed:
                    event = "update" if isinstance(other, GoPeer) else "updated"
                    other.wait_event(event, node=changed.name, meta=word, since=marks[other])

    def test_all_nodes_detect_failures(self):
        old, new, o1, o2 = self.cluster()
        bound = dead_within("local", 4)
        survivors = [old, new, o1, o2]
        # A seed that stops within 10 seconds of a join counts as crashed by that join.
        assert_stays(lambda: o1.no_problems() and o2.no_problems(), "no failure", seconds=10)
        for victim in (old, o2):
            killed = victim.kill()
            survivors.remove(victim)
            for each in survivors:
                event = "leave" if isinstance(each, GoPeer) else "died"
                each.wait_event(event, node=victim.name, timeout=bound)
            self.record(
                f"{victim.name} marked dead by all nodes after {time.monotonic() - killed:.1f} s")
        wait_converged([new, o1], {"new", "o1"})

    def test_refutation_reaches_all_nodes(self):
        # Local timing transmits an update only twice, which can miss one of four nodes. LAN timing
        # transmits it four times.
        old, new, o1, o2 = self.cluster(timing="lan")
        for suspended in (old, new):
            marks = {each: each.mark() for each in (o1, o2)}

            def received(event, name=suspended.name, positions=marks):
                return any(each.events(event, since, node=name)
                           for each, since in positions.items())

            suspended.stop()
            wait_until(lambda check=received: check("suspected"), f"{suspended.name} is suspected")
            suspended.resume()
            wait_until(lambda check=received: check("refuted"), f"{suspended.name} refutes")
            wait_converged([old, new, o1, o2], {"old", "new", "o1", "o2"})
            self.assertFalse(o1.events("died") + o2.events("died"))


class SerfGenerationsTest(Case):
    def cluster(self, key=None):
        keys = [key] if key else []
        old = SerfAgent("old", self.network.address(), key=key, generation="old")
        local = SwimscopeNode("local", self.network.address(), [old.address], "serf", keys=keys)
        new = SerfAgent("new", self.network.address(), [old.address], key=key, generation="new")
        wait_converged([old, new, local], {"old", "new", "local"})
        return old, new, local

    def exchange_events(self, old, new, local, word):
        """Checks that each node's user event reaches the other two."""
        local.execute(f"event from-local-{word} x")
        new.rpc("event", "-coalesce=false", f"from-new-{word}", "x")
        old.rpc("event", "-coalesce=false", f"from-old-{word}", "x")
        for agent, other in ((old, "new"), (new, "old")):
            agent.wait_log(f"user-event: from-local-{word}")
            agent.wait_log(f"user-event: from-{other}-{word}")
        local.wait_event("message", delivery="userEvent", name=f"from-new-{word}")
        local.wait_event("message", delivery="userEvent", name=f"from-old-{word}")

    def test_events_and_tags_reach_all_implementations(self):
        old, new, local = self.cluster()
        self.exchange_events(old, new, local, "plain")
        local.execute("tag zone=local")
        new.rpc("tags", "-set", "zone=new")
        old.rpc("tags", "-set", "zone=old")
        for agent in (old, new):
            wait_until(
                lambda a=agent: all(m["tags"].get("zone") == n for n, m in a.members().items()),
                f"all three tags at {agent.name}")
        wait_until(lambda: all(m["tags"].get("zone") == n for n, m in local.members().items()),
                   "all three tags at the local node")

    def test_key_rotation_from_each_generation(self):
        keys = [new_key() for _ in range(3)]
        old, new, local = self.cluster(keys[0])
        since = local.mark()
        for operator, before, after in ((new, keys[0], keys[1]), (old, keys[1], keys[2])):
            for step, key in (("-install", after), ("-use", after), ("-remove", before)):
                operator.keys(f"{step}={key}")
            listed = operator.keys("-list")
            self.assertIn("3/3", listed)
            self.assertNotIn(before, listed)
            self.exchange_events(old, new, local, f"after-{operator.name}")
        wait_converged([old, new, local], {"old", "new", "local"})
        self.assertTrue(local.no_problems({"old", "new"}, since))
        self.record("serf keys of both generations succeeded on 3 of 3 nodes")

    def test_leave_of_each_generation_is_seen(self):
        old, new, local = self.cluster()
        third = SwimscopeNode("third", self.network.address(), [new.address], "serf")
        wait_converged([old, new, local, third], {"old", "new", "local", "third"})
        # If gossip misses a node, it lists the departed node as failed until the next push/pull.
        new.rpc("leave")
        for node in (local, third):
            node.wait_event("serfStatus", node="new", text="Serf status: left")
        old.wait_status("new", "left")
        old.rpc("leave")
        for node in (local, third):
            node.wait_event("serfStatus", node="old", text="Serf status: left")
