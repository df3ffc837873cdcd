"""Network faults between hosts, diagnosed without joining."""

import json
import time

from support.cli_runs import CliRun, Poller, run_undisturbed
from support.diagnosis_case import active_findings, active_problems
from support.harness import TIMEOUT, Case, wait_until
from support.peers import Alertmanager, SerfAgent, wait_converged

REPORTED_WITHIN = 30.0
RETRY_NOTICE = "Swimscope keeps retrying"
RESUME_NOTICE = "Nodes respond over UDP again"
# Number of 1 s polls for which a finding must stay active. This spans several UDP retries.
RETRY_POLLS = 40


def is_udp_ack(entry):
    return entry["event"] == "ping" and entry["via"] == "udp" and entry["outcome"] == "acked"


class PollHostsTest(Case):
    PLACES = ("hosts",)
    GENERATIONS = ("old", "new")

    def host_of(self, peer):
        return peer.address.split(":")[0]

    def drop_inbound(self, listener, *sources):
        names = ", ".join(self.host_of(source) for source in sources)
        self.hosts().rules(self.host_of(listener), f"ip saddr {{ {names} }} drop")

    def agents(self, count):
        first = SerfAgent("a1", self.network.address())
        agents = [first] + [SerfAgent(f"a{i}", self.network.address(), [first.address])
                            for i in range(2, count + 1)]
        wait_converged(agents, {agent.name for agent in agents})
        return agents

    def test_partition_names_both_groups(self):
        agents = self.agents(5)
        poller = Poller("status", agents[0].address, agents[4].address)
        poller.wait_listed("a1", "alive", observer="a5")
        left, right = agents[:3], agents[3:]
        for one, other in ((left, right), (right, left)):
            for agent in one:
                self.drop_inbound(agent, *other)
        cut = time.monotonic()
        # The first finding may show an intermediate state in which one node still lists both
        # groups.
        at, found = poller.wait(
            lambda e: e["event"] == "finding" and e["cause"] == "partition" and
            all(agent.name in json.dumps(e) for agent in agents), "a partition of all five nodes")
        self.record(f"reported {at - cut:.1f} s after the partition: {found['text']}")

    def test_a_one_way_drop_is_reported_with_its_direction(self):
        agents = self.agents(3)
        poller = Poller("status", agents[0].address, every="2s")
        poller.wait_event("status", healthy=True)
        # Drop all packets from a2 to a3.
        self.drop_inbound(agents[2], agents[1])
        cut = time.monotonic()
        at, found = poller.wait_finding("link-one-way", "a3")
        self.assertRegex(found["text"], "a2.*a3")
        self.record(f"reported {at - cut:.1f} s after the drop (goal {REPORTED_WITHIN:.0f}): "
                    f"{found['text']}")

    def test_silence_missing_on_a_replica_is_reported(self):
        first = Alertmanager("am1", self.network.address(), self.scratch)
        second = Alertmanager("am2", self.network.address(), self.scratch, [first.address])
        first.wait_peers({first.name, second.name})
        poller = Poller("status", first.address, second.address)
        poller.wait_event("memberList", observer=second.name)
        self.drop_inbound(second, first)
        self.drop_inbound(first, second)
        wait_until(lambda: first.silence("single replica"), "Alertmanager accepts a silence")
        _, found = poller.wait_finding("state-diverged", "single replica", timeout=3 * TIMEOUT)
        self.assertIn(second.name, json.dumps(found))
        self.record(found["text"])

    def test_blocked_udp_is_distinguished_from_a_dead_host(self):
        agents = self.agents(2)
        home = self.network.address()
        self.assertEqual(CliRun("doctor", agents[0].address, home=home).status, 0)
        self.hosts().rules(self.host_of(agents[0]), f"ip saddr {home} udp dport 7946 drop")
        blocked = CliRun("doctor", agents[0].address, home=home)
        self.assertEqual(blocked.of("diagnosis")[0]["verdict"], "udp-blocked", blocked.objects)
        self.assertEqual(blocked.status, 1)
        self.hosts().rules(self.host_of(agents[0]), f"ip saddr {home} drop")
        cut = CliRun("members", agents[0].address, home=home)
        self.assertEqual(cut.of("diagnosis")[0]["verdict"], "no-route", cut.objects)
        self.assertEqual(cut.status, 3)

    def test_local_firewall_is_not_blamed_on_the_node(self):
        agent = SerfAgent("a", self.network.address())
        home = self.network.address()
        for verdict in ("reject", "drop"):
            self.hosts().rules(home)
            self.hosts().add_rule(home, f"ip daddr {self.host_of(agent)} {verdict}")
            found = CliRun("doctor", agent.address, "--app", "serf", home=home)
            self.assertEqual(found.of("diagnosis")[0]["cause"], "local-firewall", found.objects)
            self.assertEqual(found.status, 3)

    def test_a_healthy_cluster_between_hosts_has_no_finding(self):
        agents = self.agents(4)
        for subcommand in ("members", "status", "connectivity"):
            run = run_undisturbed(agents, subcommand, agents[0].address)
            self.assertEqual((run.status, run.of("finding")), (0, []), run.errors)

    def test_one_status_run_reports_blocked_udp(self):
        agents = self.agents(3)
        home = self.network.address()
        self.hosts().rules(home, "meta l4proto udp drop")
        started = time.monotonic()
        run = CliRun("status", agents[0].address, home=home)
        self.assertEqual([f["cause"] for f in run.of("finding")], ["udp-blocked"], run.objects)
        self.assertEqual(run.status, 1)
        self.assertEqual({v["verdict"] for v in run.of("verdict")}, {"alive"})
        self.assertNotIn("polling again", run.errors.lower(), "progress is only for terminals")
        self.record(f"reported after {time.monotonic() - started:.1f} s")

    def start_without_udp(self):
        """Starts a poller on a host that drops inbound UDP and waits until it only retries UDP.
        Returns the agents, the poller and the poller's host."""
        agents = self.agents(3)
        home = self.network.address()
        self.hosts().rules(home, "meta l4proto udp drop")
        started = time.monotonic()
        poller = Poller("status", agents[0].address, every="1s", home=home)
        at, _ = poller.wait_notice(RETRY_NOTICE)
        self.record(f"retrying after {at - started:.1f} s")
        poller.wait_event("finding", cause="udp-blocked", subject="")
        return agents, poller, home

    def test_observe_retries_slowly_while_udp_is_blocked(self):
        agents, poller, home = self.start_without_udp()
        marks = []
        for _ in range(RETRY_POLLS):
            marks.append(poller.mark())
            poller.wait_event("poll", since=marks[-1], responded=len(agents))
        active = active_problems(active_findings(poller.seen(bool)))
        self.assertEqual([(f["cause"], f["subject"]) for f in active], [("udp-blocked", "")])
        self.assertEqual(poller.events("finding", state="resolved", cause="udp-blocked", subject=""), [])
        self.assertEqual(poller.notices(RESUME_NOTICE), [])
        # UDP is retried every 5 s. The normal rate is 4 pings per second.
        # The losses from before the notice are printed up to 11 s later.
        retries = poller.events("ping", marks[12], via="udp")
        self.assertTrue(0 < len(retries) < RETRY_POLLS, retries)

        since, unblocked = poller.mark(), time.monotonic()
        self.hosts().rules(home)
        resumed, _ = poller.wait_notice(RESUME_NOTICE, since)
        for agent in agents:
            poller.wait(lambda e, name=agent.name: is_udp_ack(e) and e["node"] == name,
                        f"an ack from {agent.name}", since=since)
        resolved, _ = poller.wait_event("finding", state="resolved", since=since, cause="udp-blocked",
                                        subject="")
        self.assertEqual(active_problems(poller.events("finding", since)), [])
        self.assertEqual(len(poller.notices(RETRY_NOTICE)), 1)
        self.assertEqual(len(poller.notices(RESUME_NOTICE)), 1)
        self.record(f"{len(retries)} retries, UDP resumed after {resumed - unblocked:.1f} s, "
                    f"finding resolved after {resolved - unblocked:.1f} s")

    def test_local_firewall_is_reported_while_udp_is_blocked(self):
        agents, poller, home = self.start_without_udp()
        blocked = time.monotonic()
        self.hosts().add_rule(home, f"ip daddr {self.host_of(agents[2])} reject")
        at, found = poller.wait_event("finding", cause="local-firewall")
        self.assertEqual(found["nodes"], [], "the fault is on this host")
        self.assertIn("a3", found["text"])
        for _ in range(RETRY_POLLS):
            poller.wait_event("poll", since=poller.mark())
        active = active_problems(active_findings(poller.seen(bool)))
        self.assertEqual({f["cause"] for f in active}, {"local-firewall", "udp-blocked"}, active)
        self.assertEqual(poller.events("finding", state="resolved", cause="local-firewall"), [])
        self.assertEqual(poller.events("verdict", verdict="dead"), [])
        self.assertEqual(poller.notices(RESUME_NOTICE), [])
        self.record(f"reported after {at - blocked:.1f} s: {found['text']}")
