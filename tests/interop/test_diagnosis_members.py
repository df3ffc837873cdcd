"""Diagnosis of nodes that failed, left, hang or restarted, also after they have been reaped."""
# runs: loopback

import resource

from diagnosing import DiagnosisCase, active_problems, active_findings
from harness import poll
from peers import Alertmanager, SerfAgent, SwimscopeNode, wait_converged
from watching import CliRun

# With LAN timing a dead node is reaped after 30 s, plus the failure detection time.
REAP_TIMEOUT = 120


class DiagnosisMembersTest(DiagnosisCase):
    def wait_reaped(self, poller, observer, node):
        """Waits until the observer's member list no longer contains the node."""
        def is_reaped():
            rows = poller.seen(lambda e: e["event"] == "answer" or e["event"] == "member")
            starts = [i for i, e in enumerate(rows)
                      if e["event"] == "answer" and e["observer"] == observer]
            if len(starts) < 2:
                return False
            table = [e["node"] for e in rows[starts[-2]:starts[-1]]
                     if e["event"] == "member" and e["observer"] == observer]
            return table and node not in table
        poll(is_reaped, f"{observer} has forgotten {node}", REAP_TIMEOUT)

    def test_killed_agent_stays_dead_after_reaping(self):
        agents = self.agents()
        poller = self.watch(agents[0])
        agents[2].kill()
        self.wait_diagnosis(poller, "dead", "c", running_nodes="ab")
        self.wait_reaped(poller, "a", "c")
        self.verdicts(poller, a="alive", b="alive", c="dead")
        self.assertEqual([f["cause"] for f in active_findings(poller.seen(bool))], ["dead"])
        # A later poll finds the node in Serf's list of failed members.
        late = CliRun("sweep", agents[0].address)
        self.verdicts(late, a="alive", b="alive", c="dead")
        self.assert_diagnosis(late, "dead", "c", running_nodes="ab")
        peeked = CliRun("peek", agents[1].address)
        self.verdicts(peeked, c="dead")
        self.assertEqual(peeked.status, 1)

    def test_killed_alertmanager_stays_dead_after_reaping(self):
        first = Alertmanager("am1", self.network.address(), self.scratch)
        rest = [Alertmanager(title, self.network.address(), self.scratch, [first.address])
                for title in ("am2", "am3")]
        for manager in (first, *rest):
            manager.wait_peers({first.name, rest[0].name, rest[1].name})
        poller = self.watch(first)
        rest[1].kill()
        self.wait_diagnosis(poller, "dead", rest[1].name, timeout=REAP_TIMEOUT,
                            running_nodes=(first.name, rest[0].name))
        self.wait_reaped(poller, first.name, rest[1].name)
        self.wait_diagnosis(poller, "dead", rest[1].name)

    def test_graceful_leave_is_no_finding(self):
        agents = self.agents()
        poller = self.watch(agents[0])
        since = poller.mark()
        agents[2].rpc("leave")
        self.verdicts(poller, a="alive", b="alive", c="left")
        self.assert_no_alarm(poller, since)
        late = CliRun("sweep", agents[0].address)
        self.verdicts(late, a="alive", b="alive", c="left")
        self.no_problems(late)

    def test_fd_exhaustion(self):
        agents = self.agents()
        # Open descriptors stay valid, but the agent cannot open new ones.
        resource.prlimit(agents[2].pid, resource.RLIMIT_NOFILE, (3, 3))
        self.assert_diagnosis(CliRun("sweep", agents[0].address), "out-of-handles", "c", running_nodes="abc")
        examined = CliRun("doctor", agents[2].address).of("diagnosis")[0]
        self.assertEqual(examined["cause"], "out-of-handles", examined)

    def test_a_restart_under_another_name(self):
        agents = self.agents()
        poller = self.watch(agents[0])
        address = agents[2].address.split(":")[0]
        agents[2].kill()
        new = SerfAgent("new", address, [agents[0].address])
        wait_converged([agents[0]], {"a", "b", "new"})
        self.verdicts(poller, a="alive", b="alive", new="alive", c="dead")
        self.assert_not_blamed(poller.seen(bool), ["a", "b", "new"])
        poll(lambda: not active_problems(active_findings(poller.seen(bool))), "the new name has replaced the old")

    def test_a_crash_loop_is_one_finding(self):
        agents = self.agents("a", "b")
        poller = self.watch(agents[0])
        address = self.network.address()
        for number in range(5):
            agent = SerfAgent(f"web-{number}", address, [agents[0].address])
            poller.wait_event("member", node=agent.name, observer="a")
            agent.kill()
        self.wait_diagnosis(poller, "crash-loop", running_nodes="ab")

    def test_a_rolling_restart_is_one_info(self):
        agents = self.agents(*(f"n-{number:02}" for number in range(20)))
        poller = self.watch(agents[0], agents[1])
        since = poller.mark()
        for turn, agent in enumerate(agents):
            neighbor = agents[turn - 1]
            agent.kill()
            poller.wait_event("unanswered", since=poller.mark(), address=agent.address)
            address = agent.address.split(":")[0]
            agents[turn] = SerfAgent(agent.name, address, [neighbor.address])
            neighbor.wait_status(agent.name, "alive")
        poller.wait(lambda e: e["event"] == "finding" and e["cause"] == "restarting",
                    "that members are restarted", since=since)
        self.assert_no_alarm(poller, since)

    def test_another_swimscope_is_no_finding(self):
        agents = self.agents(tags={"role": "node", "dc": "dc1"})
        poller = self.watch(agents[0])
        since = poller.mark()
        guest = SwimscopeNode("guest", self.network.address(), [agents[0].address], "serf")
        wait_converged(agents, {"a", "b", "c", "guest"})
        self.verdicts(poller, a="alive", guest="alive")
        self.no_problems(CliRun("sweep", agents[1].address))
        guest.kill()
        agents[0].wait_status("guest", "failed")
        poll(lambda: len(poller.events("sweep", since)) > 3, "some rounds more")
        self.assert_no_alarm(poller, since)

    def test_events_from_before_the_join_are_marked(self):
        agents = self.agents("a")
        agents[0].rpc("event", "deploy-1", "x")
        guest = SwimscopeNode("guest", self.network.address(), [agents[0].address], "serf")
        _, old = guest.wait(lambda e: "deploy-1" in str(e), "the event from before")
        agents[0].rpc("event", "deploy-2", "x")
        _, new = guest.wait(lambda e: "deploy-2" in str(e), "the event of now")
        self.assertTrue(old.get("past"), old)
        self.assertFalse(new.get("past"), new)
