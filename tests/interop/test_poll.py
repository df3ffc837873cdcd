"""Observing a cluster without joining it: the reported state, and the absence of side effects."""

import base64
import http.server
import json
import os
import signal
import subprocess
import threading
import time

from support.cli_runs import CliRun, Poller, run_undisturbed, suspects
from support.forwarders import TcpForwarder
from support.harness import TIMEOUT, Case, in_default_suite, wait_until
from support.peers import Alertmanager, GoPeer, SerfAgent, SwimscopeNode, wait_converged

# The number of polls in one hour at a 5 s interval.
POLLS = 720


def new_key():
    return base64.b64encode(os.urandom(32)).decode()


class QuietHandler(http.server.SimpleHTTPRequestHandler):
    """An HTTP handler without request logging."""

    def log_message(self, *_):
        pass


class PollTest(Case):
    PLACES = ("loopback",)
    GENERATIONS = ("old", "new")

    def agents(self, count=3, **more):
        first = SerfAgent("a", self.network.address(), **more)
        rest = [SerfAgent(chr(ord("a") + i), self.network.address(), [first.address], **more)
                for i in range(1, count)]
        agents = [first, *rest]
        wait_converged(agents, {agent.name for agent in agents})
        return agents

    def test_members_reads_the_complete_member_list(self):
        agents = self.agents()
        run = run_undisturbed(agents, "members", agents[0].address)
        self.assertEqual(run.status, 0, run.errors)
        self.assertEqual(run.member_lists(), {"a": {"a": "alive", "b": "alive", "c": "alive"}})
        row = next(row for row in run.members() if row["node"] == "b")
        self.assertEqual(row["address"], agents[1].address)
        self.assertGreaterEqual(row["incarnation"], 1)
        self.assertGreaterEqual(row["ageMs"], 0)
        took = []
        for _ in range(20):
            started = time.monotonic()
            CliRun("members", agents[0].address)
            took.append(time.monotonic() - started)
        self.record(
            f"a members run, including process startup, took {1000 * sorted(took)[10]:.0f} ms "
            f"(median of 20)")

    def test_status_polls_every_node(self):
        agents = self.agents(5)
        run = run_undisturbed(agents, "status", agents[3].address, "--all")
        self.assertEqual(run.status, 0, run.objects)
        names = {agent.name for agent in agents}
        self.assertEqual({
            o: set(t)
            for o, t in run.member_lists().items()}, dict.fromkeys(names, names))

    def test_an_hour_of_polling_has_no_side_effects(self):
        agents = self.agents()
        before = [self.members(agent) for agent in agents]
        marks = [agent.mark() for agent in agents]
        pollers = [Poller("status", agents[0].address, every="100ms", more=["--tcp-only"]),
                   Poller("status", agents[1].address, every="100ms", more=["--gossip"])]
        responses = {agent.name: 0 for agent in agents}
        position = 0
        end = time.monotonic() + 5 * TIMEOUT
        while min(responses.values()) < POLLS / len(agents):
            self.assertLess(time.monotonic(), end, responses)
            position = self.count(pollers[0], position, responses)
        self.assertTrue(pollers[1].events("ping"))
        self.assertTrue(CliRun("connectivity", agents[2].address).of("link"))
        self.assertEqual([self.members(agent) for agent in agents], before)
        for agent, mark in zip(agents, marks, strict=True):
            # Check only membership events. A slow probe between the agents is harmless.
            self.assertEqual(agent.seen(lambda line: "EventMember" in line, mark), [], agent.title)
        self.record(f"{sum(responses.values())} member lists fetched, no membership change")

    def members(self, agent):
        """Returns an agent's member list, sorted because Go's map order is random."""
        listed = json.loads(agent.rpc("members", "-format=json"))["members"]
        return sorted(listed, key=lambda member: member["name"])

    def count(self, poller, position, responses):
        mark = poller.mark()
        poller.wait_event("memberList", since=position)
        for row in poller.events("memberList", position):
            responses[row["observer"]] += 1
        return max(mark, position + 1)

    def test_suspicion_is_visible_before_serf_reports_the_failure(self):
        agents = self.agents()
        poller = Poller("status", agents[0].address, every="100ms")
        poller.wait_listed("c", "alive", observer="b")
        killed = agents[2].kill()
        at, row = poller.wait_listed("c", "suspect")
        reported = agents[0].status("c")
        if reported != "alive":
            # The suspicion ended before the RPC returned, so take the time from the log.
            failed, _ = agents[0].wait(lambda line: "EventMemberFailed: c" in line,
                                       "the failure of c")
            self.assertLess(at, failed)
        dead, _ = poller.wait_listed("c", "dead")
        poller.wait_finding("dead", "c")
        self.record(f"suspect {at - killed:.1f} s after the kill at {row['observer']}, while its "
                    f"serf members showed alive; dead {dead - killed:.1f} s")

    def test_force_leave_resolves_the_finding(self):
        agents = self.agents(4)
        poller = Poller("status", agents[0].address)
        agents[3].kill()
        _, finding = poller.wait_finding("dead")
        for agent in agents[:3]:
            agent.wait_status("d", "failed")
        # Run it on each agent, because gossip may miss one until the next push/pull.
        for agent in agents[:3]:
            agent.rpc("force-leave", "d")
            agent.wait_status("d", "left")
        run = CliRun("status", agents[0].address)
        self.assertEqual((run.status, run.of("finding")), (0, []))
        poller.wait_event("finding", id=finding["id"], state="resolved")

    def test_through_a_port_forward(self):
        agents = self.agents()
        run = CliRun("members", TcpForwarder(self, agents[1].address).address)
        self.assertEqual(list(run.member_lists()), ["b"], run.errors)
        self.assertEqual(set(run.member_lists()["b"]), {"a", "b", "c"})

    def test_encrypted_cluster_requires_its_key(self):
        key = new_key()
        agents = self.agents(2, key=key)
        run = run_undisturbed(agents, "members", agents[0].address, more=["--key", key])
        self.assertEqual(run.status, 0, run.errors)
        self.assertEqual(run.member_lists(), {"a": {"a": "alive", "b": "alive"}})
        locked = CliRun("members", agents[0].address)
        self.assertEqual(locked.status, 3)
        self.assertRegex(locked.errors, "(?i)encrypted")
        wrong = CliRun("members", agents[0].address, more=["--key", new_key()])
        self.assertEqual(wrong.status, 3)
        self.assertRegex(wrong.errors, "(?i)key")
        second = run_undisturbed(agents, "members", agents[0].address,
                                 more=["--key", new_key(), "--key", key])
        self.assertEqual(second.status, 0, second.errors)

    def test_key_for_an_unencrypted_cluster(self):
        agents = self.agents(1)
        run = CliRun("doctor", agents[0].address, more=["--key", new_key()])
        self.assertNotEqual(run.status, 0)
        self.assertIn("not-encrypted", json.dumps(run.objects))

    def test_labeled_cluster_requires_its_label(self):
        one = GoPeer("one", self.network.address(), label="eu", generation="new")
        two = GoPeer("two", self.network.address(), one.address, label="eu", generation="new")
        wait_converged([one, two], {"one", "two"})
        run = CliRun("status", one.address, "--all", more=["--label", "eu"])
        self.assertEqual(set(run.member_lists()), {"one", "two"}, run.errors)
        other = CliRun("members", one.address, more=["--label", "us"])
        self.assertEqual(other.status, 3)
        self.assertRegex(other.errors, "(?i)label")
        none = CliRun("members", one.address)
        self.assertEqual(none.status, 3)
        self.assertRegex(none.errors, "(?i)label")

    def test_a_key_and_a_label_together(self):
        key = new_key()
        one = GoPeer("one", self.network.address(), label="eu", key=key, generation="new")
        two = GoPeer("two", self.network.address(), one.address, label="eu", key=key,
                     generation="new")
        wait_converged([one, two], {"one", "two"})
        run = run_undisturbed([one, two], "connectivity", one.address,
                              more=["--label", "eu", "--key", key])
        self.assertEqual(run.status, 0, run.errors)
        self.assertEqual({(o["from"], o["to"]) for o in run.of("link", reachable=True)},
                         {("one", "two"), ("two", "one")})

    def test_connection_refused(self):
        run = CliRun("members", f"{self.network.address()}:7946")
        self.assertEqual(run.status, 3)
        self.assertRegex(run.errors, "(?i)nothing listens|refused")

    def test_watch_exits_with_1_if_all_nodes_stop_responding(self):
        peer = GoPeer("one", self.network.address(), generation="new")
        poller = Poller("status", peer.address)
        poller.wait_event("memberList")
        peer.kill()
        poller.wait_finding("dead", "one")
        poller.signal(signal.SIGTERM)
        self.assertEqual(poller.wait_exit(), 1)

    def test_http_server_is_recognized(self):
        server = http.server.ThreadingHTTPServer((self.network.address(), 0), QuietHandler)
        threading.Thread(target=server.serve_forever, daemon=True).start()
        try:
            host, port = server.server_address
            run = CliRun("doctor", f"{host}:{port}")
        finally:
            server.shutdown()
            server.server_close()
        self.assertEqual(run.status, 3)
        self.assertRegex(run.errors + json.dumps(run.objects), "(?i)http")

    def test_all_implementations_return_the_same_member_list(self):
        old = GoPeer("old", self.network.address(), generation="old", meta="m-old")
        new = GoPeer("new", self.network.address(), old.address, generation="new", meta="m-new")
        local = SwimscopeNode("local", self.network.address(), [old.address], meta="m-local")
        names = {"old", "new", "local"}
        wait_converged([old, new, local], names)
        run = CliRun("status", local.address, "--all")
        self.assertEqual({
            o: set(t)
            for o, t in run.member_lists().items()}, dict.fromkeys(names, names))
        self.assertEqual({row["meta"] for row in run.members()}, {"m-old", "m-new", "m-local"})

    def test_member_lists_of_all_peer_types_are_unchanged(self):
        network = self.network
        old = GoPeer("old", network.address(), generation="old", meta="m-old")
        serf = SerfAgent("serf", network.address())
        kinds = [old, GoPeer("new", network.address(), old.address, generation="new"), serf,
                 SerfAgent("serf2", network.address(), [serf.address]),
                 Alertmanager("am", network.address(), self.scratch)]
        wait_converged(kinds[:2], {"old", "new"})
        wait_converged(kinds[2:4], {"serf", "serf2"})
        before = [self.rows_of(kind) for kind in kinds]
        for kind in kinds:
            for subcommand, *options in (["members"], ["status", "--tcp-only", "--watch", "100ms"],
                                         ["status", "--gossip", "--watch", "100ms"],
                                         ["connectivity"], ["doctor"]):
                run = CliRun(subcommand, kind.address, more=[*options, "--for", "1s"])
                self.assertIn(run.status, (0, 1, 3, 4), run.errors)
        # A node that was suspected because of CPU load has refuted with a new incarnation.
        suspected = set().union(*(suspects(kind) for kind in kinds))
        wait_until(lambda: all(row[2] == "alive" for kind in kinds for row in self.rows_of(kind)),
                   "no node is suspect")
        after = [self.rows_of(kind) for kind in kinds]
        self.assertEqual([self.without_incarnations(suspected, rows) for rows in after],
                         [self.without_incarnations(suspected, rows) for rows in before])
        self.record(f"member lists unchanged, {len(suspected)} nodes suspected by their peers")

    def rows_of(self, agent):
        """Returns the agent's member list with all fields except the age."""
        return sorted((row["node"], row["address"], row["state"], row["incarnation"],
                       json.dumps(row["tags"]), row.get("meta"))
                      for row in CliRun("members", agent.address).members())

    def without_incarnations(self, suspected, rows):
        """Returns the rows without the incarnation of the given nodes."""
        return [(*row[:3], None if row[0] in suspected else row[3], *row[4:]) for row in rows]

    def test_usage_errors_exit_with_2(self):
        for arguments in (["members"], ["members",
                                        "a:b:c:d:"], ["status", "127.0.0.1", "--watch", "invalid"],
                          ["connectivity", "127.0.0.1", "--app", "unknown"]):
            done = subprocess.run([os.environ["SWIMSCOPE_NODE"], *arguments], capture_output=True,
                                  text=True, timeout=TIMEOUT, check=False)
            self.assertEqual(done.returncode, 2, arguments)
            self.assertEqual(len(done.stderr.strip().splitlines()), 1, done.stderr)

    @in_default_suite
    def test_reads_alertmanager_silences(self):
        manager = Alertmanager("am", self.network.address(), self.scratch)
        wait_until(lambda: manager.silence("planned maintenance"), "Alertmanager accepts a silence")
        run = CliRun("members", manager.address)
        self.assertEqual(run.status, 0, run.errors)
        self.assertEqual(list(run.member_lists()), [manager.name])
        self.assertIn("planned maintenance", json.dumps(run.objects))
