"""Diagnosis of nodes that failed, left, hang or restarted, also after they have been reaped."""

import resource

from support.cli_runs import CliRun
from support.diagnosis_case import DiagnosisCase, active_findings, active_problems
from support.harness import wait_until
from support.peers import Alertmanager, SerfAgent, SwimscopeNode, wait_converged

# With LAN timing a dead node is reaped after 30 s, plus the failure detection time.
REAP_TIMEOUT = 120


class DiagnosisNodesTest(DiagnosisCase):
    PLACES = ("loopback",)

    def wait_reaped(self, poller, observer, node):
        """Waits until the observer's member list no longer contains the node."""
        def is_reaped():
            views = poller.events("memberList", observer=observer)
            return views and node not in [row["node"] for row in views[-1]["members"]]
        wait_until(is_reaped, f"{observer} has reaped {node}", REAP_TIMEOUT)

    def test_killed_agent_stays_dead_after_reaping(self):
        agents = self.agents()
        poller = self.start_poller(agents[0])
        agents[2].kill()
        self.wait_diagnosis(poller, "dead", "c", running_nodes="ab")
        self.wait_reaped(poller, "a", "c")
        self.assert_verdicts(poller, a="alive", b="alive", c="dead")
        self.assertEqual([f["cause"] for f in active_findings(poller.seen(bool))], ["dead"])
        # A later poll finds the node in Serf's list of failed members.
        late = CliRun("status", agents[0].address)
        self.assert_verdicts(late, a="alive", b="alive", c="dead")
        self.assert_diagnosis(late, "dead", "c", running_nodes="ab")
        listed = CliRun("members", agents[1].address)
        self.assert_verdicts(listed, c="dead")
        self.assertEqual(listed.status, 1)

    def test_an_incident_is_acknowledged_after_its_first_finding_has_ended(self):
        a, b, c = self.agents()
        local = SwimscopeNode("local", self.network.address(), [a.address], app="serf")
        wait_converged([a, b, c, local], {"a", "b", "c", "local"})
        c.kill()
        first = self.wait_diagnosis(local, "dead", "c")
        c = SerfAgent("c", c.address.rsplit(":", 1)[0], [a.address])
        wait_until(lambda: not active_findings(local.seen(bool)), "the recovery", REAP_TIMEOUT)
        command = f"acknowledge {first['incident']}"
        self.assertFalse(local.try_command(command)["ok"])
        c.kill()
        second = self.wait_diagnosis(local, "dead", "c")
        self.assertNotEqual(second["id"], first["id"])
        self.assertEqual(second["incident"], first["incident"])
        local.execute(command)
        local.wait_event("finding", id=second["id"], acknowledged=True)

    def test_killed_alertmanager_stays_dead_after_reaping(self):
        first = Alertmanager("am1", self.network.address(), self.scratch)
        rest = [Alertmanager(title, self.network.address(), self.scratch, [first.address])
                for title in ("am2", "am3")]
        for manager in (first, *rest):
            manager.wait_peers({first.name, rest[0].name, rest[1].name})
        poller = self.start_poller(first)
        rest[1].kill()
        self.wait_diagnosis(poller, "dead", rest[1].name, timeout=REAP_TIMEOUT,
                            running_nodes=(first.name, rest[0].name))
        self.wait_reaped(poller, first.name, rest[1].name)
        self.wait_diagnosis(poller, "dead", rest[1].name)

    def test_graceful_leave_causes_no_finding(self):
        agents = self.agents()
        poller = self.start_poller(agents[0])
        since = poller.mark()
        agents[2].rpc("leave")
        self.assert_verdicts(poller, a="alive", b="alive", c="left")
        self.assert_no_problem_reported(poller, since)
        late = CliRun("status", agents[0].address)
        self.assert_verdicts(late, a="alive", b="alive", c="left")
        self.assert_healthy(late)

    def test_fewer_nodes_than_expected(self):
        seed, _ = self.agents("a", "b")
        self.assert_diagnosis(CliRun("status", seed.address, "--expect", "3"), "too-few-nodes")
        self.assert_healthy(CliRun("status", seed.address, "--expect", "2"))

    def test_fd_exhaustion(self):
        agents = self.agents()
        # Open descriptors stay valid, but the agent cannot open new ones.
        resource.prlimit(agents[2].pid, resource.RLIMIT_NOFILE, (3, 3))
        self.assert_diagnosis(CliRun("status", agents[0].address), "fd-exhaustion", "c",
                              running_nodes="abc")
        diagnosis = CliRun("doctor", agents[2].address, "--test-udp").of("diagnosis")[0]
        self.assertEqual(diagnosis["cause"], "fd-exhaustion", diagnosis)

    def test_a_restart_under_another_name(self):
        agents = self.agents()
        poller = self.start_poller(agents[0])
        address = agents[2].address.split(":")[0]
        agents[2].kill()
        SerfAgent("new", address, [agents[0].address])
        wait_converged([agents[0]], {"a", "b", "new"})
        self.assert_verdicts(poller, a="alive", b="alive", new="alive", c="dead")
        self.assert_not_blamed(poller.seen(bool), ["a", "b", "new"])
        wait_until(lambda: not active_problems(active_findings(poller.seen(bool))),
                   "the new name has replaced the old")

    def test_a_crash_loop_is_one_finding(self):
        agents = self.agents("a", "b")
        poller = self.start_poller(agents[0])
        address = self.network.address()
        for number in range(5):
            agent = SerfAgent(f"web-{number}", address, [agents[0].address])
            poller.wait_listed(agent.name, observer="a")
            agent.kill()
        self.wait_diagnosis(poller, "crash-loop", running_nodes="ab")

    def test_a_rolling_restart_causes_no_finding(self):
        agents = self.agents(*(f"n-{number:02}" for number in range(20)))
        poller = self.start_poller(agents[0], agents[1])
        since = poller.mark()
        for turn, agent in enumerate(agents):
            neighbor = agents[turn - 1]
            agent.kill()
            poller.wait_event("pollFailed", since=poller.mark(), address=agent.address)
            address = agent.address.split(":")[0]
            agents[turn] = SerfAgent(agent.name, address, [neighbor.address])
            neighbor.wait_status(agent.name, "alive")
        poller.wait_event("restarted", since=since)
        self.assert_no_problem_reported(poller, since)

    def test_another_swimscope_node_causes_no_finding(self):
        agents = self.agents(tags={"role": "web"})
        poller = self.start_poller(agents[0])
        since = poller.mark()
        local = SwimscopeNode("local", self.network.address(), [agents[0].address], "serf")
        wait_converged(agents, {"a", "b", "c", "local"})
        self.assert_verdicts(poller, a="alive", local="alive")
        self.assert_healthy(CliRun("status", agents[1].address))
        local.kill()
        agents[0].wait_status("local", "failed")
        wait_until(lambda: len(poller.events("poll", since)) > 3, "several more polls")
        self.assert_no_problem_reported(poller, since)

    def test_events_from_before_the_join_are_marked(self):
        agents = self.agents("a")
        agents[0].rpc("event", "deploy-1", "x")
        local = SwimscopeNode("local", self.network.address(), [agents[0].address], "serf")
        _, old = local.wait(lambda e: "deploy-1" in str(e), "the historical event")
        agents[0].rpc("event", "deploy-2", "x")
        _, new = local.wait(lambda e: "deploy-2" in str(e), "the new event")
        self.assertTrue(old.get("historical"), old)
        self.assertFalse(new.get("historical"), new)
