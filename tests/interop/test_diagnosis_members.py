"""Diagnosis of nodes that failed, left, hang or restarted, also after they have been reaped."""
# runs: loopback

import resource

from diagnosing import DiagnosisCase, graver, standing
from harness import poll
from peers import Alertmanager, SerfAgent, SwimscopeNode, wait_agreement
from watching import Once

# With LAN timing a dead node is reaped after 30 s, plus the failure detection time.
FORGOTTEN = 120


class DiagnosisMembersTest(DiagnosisCase):
    def wait_forgotten(self, watcher, observer, node):
        """Waits until the observer's member list no longer contains the node."""
        def forgotten():
            rows = watcher.seen(lambda e: e["event"] == "answer" or e["event"] == "member")
            starts = [i for i, e in enumerate(rows)
                      if e["event"] == "answer" and e["observer"] == observer]
            if len(starts) < 2:
                return False
            table = [e["node"] for e in rows[starts[-2]:starts[-1]]
                     if e["event"] == "member" and e["observer"] == observer]
            return table and node not in table
        poll(forgotten, f"{observer} has forgotten {node}", FORGOTTEN)

    def test_killed_agent_stays_dead_after_reaping(self):
        agents = self.agents()
        watcher = self.watch(agents[0])
        agents[2].kill()
        self.concludes(watcher, "dead", "c", living="ab")
        self.wait_forgotten(watcher, "a", "c")
        self.verdicts(watcher, a="alive", b="alive", c="dead")
        self.assertEqual([f["cause"] for f in standing(watcher.seen(bool))], ["dead"])
        # A later poll finds the node in Serf's list of failed members.
        late = Once("sweep", agents[0].address)
        self.verdicts(late, a="alive", b="alive", c="dead")
        self.concluded(late, "dead", "c", living="ab")
        peeked = Once("peek", agents[1].address)
        self.verdicts(peeked, c="dead")
        self.assertEqual(peeked.status, 1)

    def test_killed_alertmanager_stays_dead_after_reaping(self):
        first = Alertmanager("am1", self.network.address(), self.scratch)
        others = [Alertmanager(title, self.network.address(), self.scratch, [first.address])
                  for title in ("am2", "am3")]
        for manager in (first, *others):
            manager.wait_peers({first.name, others[0].name, others[1].name})
        watcher = self.watch(first)
        others[1].kill()
        self.concludes(watcher, "dead", others[1].name, ceiling=FORGOTTEN,
                       living=(first.name, others[0].name))
        self.wait_forgotten(watcher, first.name, others[1].name)
        self.concludes(watcher, "dead", others[1].name)

    def test_graceful_leave_is_no_finding(self):
        agents = self.agents()
        watcher = self.watch(agents[0])
        since = watcher.mark()
        agents[2].rpc("leave")
        self.verdicts(watcher, a="alive", b="alive", c="left")
        self.never_alarmed(watcher, since)
        late = Once("sweep", agents[0].address)
        self.verdicts(late, a="alive", b="alive", c="left")
        self.untroubled(late)

    def test_fd_exhaustion(self):
        agents = self.agents()
        # Open descriptors stay valid, but the agent cannot open new ones.
        resource.prlimit(agents[2].pid, resource.RLIMIT_NOFILE, (3, 3))
        self.concluded(Once("sweep", agents[0].address), "out-of-handles", "c", living="abc")
        examined = Once("doctor", agents[2].address).of("diagnosis")[0]
        self.assertEqual(examined["cause"], "out-of-handles", examined)

    def test_a_restart_under_another_name(self):
        agents = self.agents()
        watcher = self.watch(agents[0])
        address = agents[2].address.split(":")[0]
        agents[2].kill()
        new = SerfAgent("new", address, [agents[0].address])
        wait_agreement([agents[0]], {"a", "b", "new"})
        self.verdicts(watcher, a="alive", b="alive", new="alive", c="dead")
        self.spares(watcher.seen(bool), ["a", "b", "new"])
        poll(lambda: not graver(standing(watcher.seen(bool))), "the new name has replaced the old")

    def test_a_crash_loop_is_one_finding(self):
        agents = self.agents("a", "b")
        watcher = self.watch(agents[0])
        address = self.network.address()
        for number in range(5):
            agent = SerfAgent(f"web-{number}", address, [agents[0].address])
            watcher.wait_event("member", node=agent.name, observer="a")
            agent.kill()
        self.concludes(watcher, "crash-loop", living="ab")

    def test_a_rolling_restart_is_one_info(self):
        agents = self.agents(*(f"n-{number:02}" for number in range(20)))
        watcher = self.watch(agents[0], agents[1])
        since = watcher.mark()
        for turn, agent in enumerate(agents):
            neighbour = agents[turn - 1]
            agent.kill()
            watcher.wait_event("unanswered", since=watcher.mark(), address=agent.address)
            address = agent.address.split(":")[0]
            agents[turn] = SerfAgent(agent.name, address, [neighbour.address])
            neighbour.wait_status(agent.name, "alive")
        watcher.wait(lambda e: e["event"] == "finding" and e["cause"] == "restarting",
                     "that members are restarted", since=since)
        self.never_alarmed(watcher, since)

    def test_another_swimscope_is_no_finding(self):
        agents = self.agents(tags={"role": "node", "dc": "dc1"})
        watcher = self.watch(agents[0])
        since = watcher.mark()
        guest = SwimscopeNode("guest", self.network.address(), [agents[0].address], "serf")
        wait_agreement(agents, {"a", "b", "c", "guest"})
        self.verdicts(watcher, a="alive", guest="alive")
        self.untroubled(Once("sweep", agents[1].address))
        guest.kill()
        agents[0].wait_status("guest", "failed")
        poll(lambda: len(watcher.events("sweep", since)) > 3, "some rounds more")
        self.never_alarmed(watcher, since)

    def test_events_from_before_the_join_are_marked(self):
        agents = self.agents("a")
        agents[0].rpc("event", "deploy-1", "x")
        guest = SwimscopeNode("guest", self.network.address(), [agents[0].address], "serf")
        _, old = guest.wait(lambda e: "deploy-1" in str(e), "the event from before")
        agents[0].rpc("event", "deploy-2", "x")
        _, new = guest.wait(lambda e: "deploy-2" in str(e), "the event of now")
        self.assertTrue(old.get("past"), old)
        self.assertFalse(new.get("past"), new)
