"""Membership with Serf agents: joins, failures, leaves, tags, events, restarts and pauses."""

import signal
import time

from support.bounds import dead_within, suspect_within, suspicion
from support.harness import Case, in_default_suite, wait_until
from support.peers import SerfAgent, SwimscopeNode, wait_converged, wait_left


class SerfTest(Case):
    GENERATIONS = ("old", "new")

    def agent(self, name, join=(), **more):
        return SerfAgent(name, self.network.address(), join, **more)

    def local(self, name, join=(), **more):
        return SwimscopeNode(name, self.network.address(), join, app="serf", **more)

    def pair(self):
        """Starts a converged cluster of one agent and one Swimscope node."""
        agent = self.agent("agent")
        local = self.local("local", [agent.address])
        wait_converged([agent, local], {"agent", "local"})
        return agent, local

    @in_default_suite
    def test_joins_a_peer(self):
        agent = self.agent("agent", tags={"role": "db"})
        local = self.local("local", [agent.address], tags={"role": "watch"})
        took = wait_converged([agent, local], {"agent", "local"})
        agent.wait_log("EventMemberJoin: local")
        listed = agent.members()["local"]
        self.assertEqual(listed["addr"], local.address)
        self.assertEqual(listed["tags"]["role"], "watch")
        self.assertIn("swimscope", listed["tags"], "a Swimscope node identifies itself")
        self.assertEqual(local.members()["agent"]["address"], agent.address)
        self.record(f"converged {took:.1f} s after the start")

    @in_default_suite
    def test_accepts_a_join(self):
        local = self.local("local")
        agent = self.agent("agent")
        agent.rpc("join", local.address)
        took = wait_converged([agent, local], {"agent", "local"})
        local.wait_event("joined", node="agent")
        self.record(f"converged {took:.1f} s after serf join")

    def test_mixed_cluster_converges(self):
        # Local timing transmits an update only twice. If both copies are redundant, the next
        # push/pull delivers it within 15 s. A cluster of five agents behaves the same way.
        first = self.agent("a1")
        all_nodes = [first, self.agent("a2", [first.address]), self.agent("a3")]
        all_nodes.append(self.local("o1", [first.address]))
        all_nodes.append(self.local("o2", [all_nodes[2].address]))
        wait_converged([all_nodes[2], all_nodes[4]], {"a3", "o2"})
        # So far a3 and o2 form a separate cluster. One join merges the two.
        all_nodes[4].execute(f"join --merge {all_nodes[0].address}")
        took = wait_converged(all_nodes, {"a1", "a2", "a3", "o1", "o2"})
        self.record(f"5 nodes converged {took:.1f} s after the merge")

    @in_default_suite
    def test_a_killed_agent_is_suspected_then_dead(self):
        first = self.agent("a1")
        victim = self.agent("a2", [first.address])
        local = self.local("local", [first.address])
        wait_converged([first, victim, local], {"a1", "a2", "local"})
        killed = victim.kill()
        suspect_bound, dead_bound = suspect_within("local", 3), dead_within("local", 3)
        suspected, _ = local.wait_event("suspected", node="a2", timeout=suspect_bound)
        died, _ = local.wait_event("died", node="a2", timeout=dead_bound)
        first.wait_status("a2", "failed", dead_bound)
        self.assertLess(suspected, died)
        self.record(f"suspected after {suspected - killed:.1f} s (bound {suspect_bound:.0f}), "
                    f"dead after {died - killed:.1f} s (bound {dead_bound:.0f}, suspicion alone "
                    f"{suspicion('local', 3)[0]:.0f} to {suspicion('local', 3)[1]:.0f})")

    def test_killed_local_node_is_declared_dead(self):
        first = self.agent("a1")
        second = self.agent("a2", [first.address])
        local = self.local("local", [first.address])
        wait_converged([first, second, local], {"a1", "a2", "local"})
        killed = local.kill()
        bound = dead_within("local", 3)
        first.wait_log("Suspect local has failed", bound)
        took = max(agent.wait_status("local", "failed", bound)
                   for agent in (first, second)) - killed
        self.record(f"marked failed by both agents after {took:.1f} s (bound {bound:.0f})")

    def test_local_leave_is_seen_as_left(self):
        first = self.agent("a1")
        second = self.agent("a2", [first.address])
        local = self.local("local", [first.address])
        wait_converged([first, second, local], {"a1", "a2", "local"})
        started = time.monotonic()
        local.signal(signal.SIGTERM)
        self.assertEqual(local.wait_exit(), 0)
        left = time.monotonic() - started
        wait_left([first, second], "local")
        # Gossip may miss one agent with the leave intent, but not both.
        informed = [agent for agent in (first, second)
                    if agent.seen(lambda line: "messageLeaveType: local" in line)]
        self.assertTrue(informed)
        for agent in informed:
            ends = agent.seen(lambda line: "messageLeaveType: local" in line or
                              "EventMemberFailed: local" in line)
            self.assertIn("messageLeaveType", ends[0], agent.title)
        self.record(
            f"SIGTERM to exit {left:.1f} s, {len(informed)} of 2 agents received the intent")

    def test_peer_leave_is_seen_as_left(self):
        agent, local = self.pair()
        started = time.monotonic()
        agent.rpc("leave")
        at, _ = local.wait_event("left", node="agent")
        self.assertEqual(local.members()["agent"]["state"], "left")
        self.assertFalse(local.events("died", node="agent"))
        self.record(f"left event {at - started:.1f} s after serf leave")

    @in_default_suite
    def test_tag_changes_are_seen_both_ways(self):
        agent, local = self.pair()
        since, started = local.mark(), time.monotonic()
        agent.rpc("tags", "-set", "role=primary")
        at, event = local.wait_event("updated", node="agent", since=since)
        self.assertEqual(event["tags"]["role"], "primary")
        remote = at - started
        started = time.monotonic()
        local.execute("tag zone=b")
        wait_until(lambda: agent.members()["local"]["tags"].get("zone") == "b",
                   "the new tag at the agent")
        self.record(f"peer update after {remote:.2f} s, "
                    f"local update after {time.monotonic() - started:.2f} s")

    @in_default_suite
    def test_user_events_go_both_ways(self):
        # The agent runs the handler for each user event and logs what it printed.
        agent = self.agent("agent", handler="user=cat")
        local = self.local("local", [agent.address])
        wait_converged([agent, local], {"agent", "local"})
        local.execute("event deploy version-7")
        agent.wait_log("Received event: user-event: deploy")
        agent.wait_log("version-7")
        since = local.mark()
        agent.rpc("event", "-coalesce=false", "restock", "apples and pears")
        local.wait(lambda e: "restock" in str(e), "the agent's user event", since=since)
        local.wait(lambda e: "apples and pears" in str(e) or
                   b"apples and pears".hex() in str(e), "the payload", since=since)
        self.record("deploy/version-7 out, restock/apples and pears in")

    def test_a_burst_of_events_exceeds_the_event_buffer_without_loss(self):
        agent, local = self.pair()
        names = [f"e{number:03}" for number in range(800)]
        local.write_line("\n".join(f"event {name}" for name in names))
        for name in names:
            agent.wait_log(f"Received event: user-event: {name}")

    def test_messages_are_refused_and_events_arrive(self):
        agent = self.agent("agent", handler="user=cat")
        local = self.local("local", [agent.address])
        wait_converged([agent, local], {"agent", "local"})
        for line in ("send agent hello", "send --envelope agent hello", "broadcast --format hex 0080"):
            refusal = local.try_command(line)
            self.assertFalse(refusal["ok"], line)
            self.assertIn("event NAME", refusal["text"])
        informed = local.execute("event --coalesce deploy version-8")
        self.assertEqual(local.wait_sent(informed)["counts"]["confirmed"], 1)
        self.assertRegex(informed["text"], "^Broadcast")
        agent.wait_log("Received event: user-event: deploy")
        agent.wait_log("version-8")

    def test_metadata_is_sent_unchanged_after_serf_is_detected(self):
        agent = self.agent("agent")
        SwimscopeNode("local", self.network.address(), [agent.address], "auto", meta="free text")
        agent.wait_status("local", "alive")
        self.assertEqual(agent.members()["local"]["tags"], {"role": "free text"})

    def test_local_restart_with_the_same_name_and_address(self):
        agent = self.agent("agent")
        address = self.network.address()
        first = SwimscopeNode("local", address, [agent.address], "serf",
                              tags={"run": "1"})
        wait_converged([agent, first], {"agent", "local"})
        first.kill()
        agent.wait_status("local", "failed", dead_within("local", 2))
        again = SwimscopeNode("local", address, [agent.address], "serf",
                              tags={"run": "2"})
        started = time.monotonic()
        wait_until(
            lambda: agent.status("local") == "alive" and agent.members()["local"]["tags"].get("run")
            == "2", "the second run at the agent")
        took = time.monotonic() - started
        self.assertEqual(again.alive(), {"agent", "local"})
        self.assertGreater(again.members()["local"]["incarnation"], 1)
        self.record(f"alive with its new tag {took:.1f} s after the restart")

    def test_local_restart_within_the_suspicion_timeout(self):
        agent = self.agent("agent")
        address = self.network.address()
        first = SwimscopeNode("local", address, [agent.address], "serf",
                              tags={"run": "1"})
        wait_converged([agent, first], {"agent", "local"})
        first.kill()
        SwimscopeNode("local", address, [agent.address], "serf", tags={"run": "2"})
        wait_until(lambda: agent.members()["local"]["tags"].get("run") == "2",
                   "the second run's tag")
        self.assertFalse(agent.seen(lambda line: "EventMemberFailed: local" in line))
        self.record("handled as an update, no flapping")

    def test_peer_restart_with_the_same_name_and_address(self):
        local = self.local("local")
        address = self.network.address()
        first = SerfAgent("agent", address, [local.address], tags={"run": "1"})
        wait_converged([first, local], {"agent", "local"})
        first.kill()
        local.wait_event("died", node="agent", timeout=dead_within("local", 2))
        since, started = local.mark(), time.monotonic()
        again = SerfAgent("agent", address, [local.address], tags={"run": "2"})
        at, event = local.wait_event("joined", node="agent", since=since)
        wait_until(lambda: local.members()["agent"].get("tags", {}).get("run") == "2",
                   "the new tag")
        wait_converged([again, local], {"agent", "local"})
        self.record(f"joined again {at - started:.1f} s after its start, incarnation "
                    f"{event['incarnation']}")

    def test_a_suspended_agent_refutes_after_resuming(self):
        # Local timing transmits an update only twice, and both copies may go to the other node.
        first = self.agent("a1", timing="lan")
        suspended = self.agent("a2", [first.address], timing="lan")
        local = self.local("local", [first.address], timing="lan")
        wait_converged([first, suspended, local], {"a1", "a2", "local"})
        since, stopped = local.mark(), suspended.stop()
        suspected, _ = local.wait_event("suspected", node="a2", since=since)
        resumed = suspended.resume()
        refuted, event = local.wait_event("refuted", node="a2", since=since)
        self.assertFalse(local.events("died", node="a2"))
        self.assertGreater(event["incarnation"], 1)
        self.record(f"suspected after {suspected - stopped:.1f} s, refuted "
                    f"{refuted - resumed:.2f} s after resuming, incarnation {event['incarnation']}")

    def test_local_node_refutes_after_resuming(self):
        first = self.agent("a1")
        second = self.agent("a2", [first.address])
        local = self.local("local", [first.address])
        wait_converged([first, second, local], {"a1", "a2", "local"})
        before = local.members()["local"]["incarnation"]
        marks = {agent: agent.mark() for agent in (first, second)}
        local.stop()
        # Resume at the first suspicion, because a second one can confirm the failure immediately.
        wait_until(
            lambda: any(
                agent.seen(lambda line: "Suspect local has failed" in line, mark)
                for agent, mark in marks.items()), "the local node is suspected")
        local.resume()
        wait_until(lambda: local.members()["local"]["incarnation"] > before,
                   "the incremented incarnation")
        wait_converged([first, second, local], {"a1", "a2", "local"})
        for agent in (first, second):
            self.assertFalse(agent.seen(lambda line: "EventMemberFailed: local" in line))
        after = local.members()["local"]["incarnation"]
        self.record(f"incarnation {before} to {after}, never failed")
