"""A joined laptop is suspended, resumes in another network, and finally leaves."""

import json
import os
import signal
import socket
import time

from support.cli_runs import CliRun
from support.harness import Case, JsonProcess, assert_stays, built, wait_until
from support.peers import SerfAgent, wait_converged, wait_left

# Timeout for the agents to reap the laptop, which takes 30 s after it is declared dead.
REAP_TIMEOUT = 120
# After a suspend of this many seconds, the node assumes that it has been declared dead.
LONG_SUSPEND = 12


def is_join_retry(text):
    return "will be retried" in text or text.endswith("Retrying.")


class LaptopTest(Case):
    PLACES = ("hosts",)
    COST = 100

    def agents(self, *options):
        """Starts a converged cluster of three agents."""
        first = SerfAgent("a", self.network.address(), timing="lan", options=options)
        agents = [first, *(SerfAgent(name, self.network.address(), [first.address], timing="lan",
                                     options=options) for name in "bc")]
        wait_converged(agents, {"a", "b", "c"})
        return agents

    def start(self, name, home, seed, *options):
        return JsonProcess(name, [built("SWIMSCOPE_NODE", "swimscope-node"), "--json", "--name",
                                  name, "--join", seed, *options], home)

    def joined(self):
        """Returns three agents, the joined laptop node, and the laptop's address."""
        agents = self.agents()
        home = self.network.address()
        laptop = self.start("laptop", home, agents[0].address)
        self.wait_state(laptop, "joined", since=0)
        wait_converged(agents, {"a", "b", "c", "laptop"})
        self.assertFalse(laptop.events("finding", cause="udp-blocked"),
                         "no UDP traffic was due yet")
        return agents, laptop, home

    def agents_with_failed_node(self):
        """Returns agents that keep reconnecting to a failed node's address, and that address."""
        config = os.path.join(self.scratch, "serf.json")
        with open(config, "w", encoding="ascii") as file:
            json.dump({"reconnect_interval": "200ms"}, file)
        agents = self.agents(f"-config-file={config}")
        home = self.network.address()
        earlier = self.start("earlier", home, agents[0].address)
        self.wait_state(earlier, "joined", since=0)
        wait_converged(agents, {"a", "b", "c", "earlier"})
        earlier.kill()
        agents[0].wait_status("earlier", "failed")
        return agents, home

    def diagnose(self, agent, home):
        """Returns the doctor's diagnosis from the host `home`."""
        doctor = JsonProcess("doctor", [
            built("SWIMSCOPE_NODE", "swimscope-node"), "doctor", agent.address, "--json"], home)
        return doctor.wait_event("report")[1]["diagnoses"][0]

    def test_second_instance_joins_the_first_through_loopback(self):
        home = self.network.address()
        first = JsonProcess("first", [built("SWIMSCOPE_NODE", "swimscope-node"), "--json",
                                      "--name", "first"], home)
        self.wait_state(first, "alone", since=0)
        self.wait_state(self.start("second", home, "127.0.0.1"), "joined", since=0)

    def test_reconnecting_agents_do_not_add_the_node(self):
        agents, home = self.agents_with_failed_node()
        # The seed does not respond, so nothing shows that the agents belong to its cluster.
        laptop = self.start("laptop", home, self.network.address(), "--app", "serf")
        laptop.wait(lambda e: e["event"] == "notice" and is_join_retry(e["text"]), "a retry")
        for agent in agents:
            agent.wait(lambda line: "attempting reconnect" in line, "a redial", since=agent.mark())
            self.assertEqual(agent.status("laptop"), "unknown")

    def test_node_with_blocked_udp_does_not_join_after_a_suspend(self):
        agents, home = self.agents_with_failed_node()
        self.assertEqual(self.diagnose(agents[0], home)["inboundUdp"], "yes")
        self.network.rules(home, "meta l4proto udp drop")
        blocked = self.diagnose(agents[0], home)
        self.assertEqual(blocked["inboundUdp"], "no")
        self.assertIn("Use Observe mode instead", blocked["joinAdvice"])
        laptop = self.start("laptop", home, agents[0].address)
        self.wait_state(laptop, "refused", since=0)

        def is_unlisted():
            return all(agent.status("laptop") in ("unknown", "left") for agent in agents)

        wait_until(is_unlisted, "every agent that added the node has received its leave")
        since = agents[0].mark()
        laptop.stop()
        assert_stays(is_unlisted, "the suspended laptop is not listed", seconds=LONG_SUSPEND)
        laptop.resume()
        assert_stays(is_unlisted, "the laptop does not join", seconds=15)
        self.assertTrue(agents[0].seen(lambda line: "attempting reconnect" in line, since))

    def test_dead_seed_does_not_block_joining_an_observed_cluster(self):
        agents, laptop, _ = self.joined()
        laptop.write_line("mode observe-tcp")
        wait_left(agents, "laptop")
        agents[0].kill()
        since = laptop.mark()
        laptop.write_line("mode join")
        self.wait_state(laptop, "joined", since)
        agents[1].wait_status("laptop", "alive")

    def read_incarnation(self, laptop):
        since = laptop.mark()
        laptop.write_line("members")
        members = laptop.wait_event("result", since=since)[1]["members"]
        return next(row["incarnation"] for row in members if row["node"] == "laptop")

    def isolate(self, agents, home):
        """Silently drops all packets from `home`."""
        for agent in agents:
            self.network.rules(agent.address.split(":")[0], f"ip saddr {home} drop")

    def heal(self, agents):
        for agent in agents:
            self.network.rules(agent.address.split(":")[0])

    def test_unacknowledged_leave_is_reported(self):
        agents, laptop, home = self.joined()
        self.isolate(agents, home)
        since = laptop.mark()
        laptop.write_line("mode observe-tcp")
        laptop.wait(lambda e: e["event"] == "result" and not e["ok"] and
                    "No peer acknowledged the leave" in e["text"], "the failed leave", since=since)
        self.wait_state(laptop, "observing", since)
        agents[0].wait_status("laptop", "failed")

    def test_stale_self_entry_is_reported(self):
        agents, laptop, home = self.joined()
        since = laptop.mark()
        self.network.unplug(home)
        laptop.write_line("mode observe-tcp")
        self.wait_state(laptop, "observing", since)
        laptop.signal(signal.SIGTERM)
        laptop.wait_exit()
        agents[0].wait_status("laptop", "failed")
        self.network.plug(home, home)
        run = CliRun("members", agents[0].address, home=home)
        self.assertEqual(run.status, 0, run.objects)
        self.assertEqual([f["cause"] for f in run.of("finding")], ["stale-self-entry"])
        self.assertIn("serf force-leave laptop", run.of("finding")[0]["advice"])

        wait_until(lambda: "laptop" not in CliRun("members", agents[0].address).member_lists()["a"],
                   "the agents have reaped its address", timeout=REAP_TIMEOUT)
        laptop = self.start("laptop", home, agents[0].address)
        self.wait_state(laptop, "joined", since=0)
        laptop.signal(signal.SIGTERM)
        left_agent = wait_left(agents, "laptop")
        self.assertFalse(CliRun("members", left_agent.address, home=home).of("finding"))

    def test_two_isolated_nodes_on_one_host_both_report_isolation(self):
        agents, laptop, home = self.joined()
        second = self.start("second", home, agents[0].address)
        self.wait_state(second, "joined", since=0)
        since = [laptop.mark(), second.mark()]
        self.isolate(agents, home)
        for one, mark in zip((laptop, second), since, strict=True):
            self.wait_state(one, "alone", mark)
        since = [laptop.mark(), second.mark()]
        self.heal(agents)
        for one, mark in zip((laptop, second), since, strict=True):
            self.wait_state(one, "joined", mark)
        wait_converged(agents, {"a", "b", "c", "laptop", "second"})

    def test_joins_after_the_seed_is_corrected(self):
        agents = self.agents()
        laptop = self.start("laptop", self.network.address(), self.network.address())
        self.wait_state(laptop, "connecting", since=0)
        laptop.write_line(f"join {agents[0].address}")
        laptop.wait(lambda e: e["event"] == "result" and e["ok"], "the result of the join")
        self.wait_state(laptop, "joined", since=0)

    def test_stays_joined_and_reports_blocked_udp(self):
        agents, laptop, home = self.joined()
        since = laptop.mark()
        self.network.rules(home, "meta l4proto udp drop")
        laptop.wait_event("finding", cause="udp-blocked", subject="", since=since)
        assert_stays(lambda: all(agent.status("laptop") == "alive" for agent in agents),
                     "TCP pings keep the laptop alive", seconds=15)
        self.assertFalse(laptop.events("started", since=since), "the node was not restarted")
        self.network.rules(home)
        laptop.wait(lambda e: e["event"] == "finding" and "until" in e, "the finding is resolved",
                    since=since)
        wait_converged(agents, {"a", "b", "c", "laptop"})
        laptop.signal(signal.SIGTERM)
        wait_left(agents, "laptop")

    def test_refutes_a_suspicion_while_udp_is_blocked(self):
        agents, laptop, home = self.joined()
        since = laptop.mark()
        self.network.rules(home, "meta l4proto udp drop")
        laptop.wait_event("finding", cause="udp-blocked", subject="", since=since)
        incarnation = self.read_incarnation(laptop)
        ip, port = agents[0].address.split(":")
        with socket.socket(socket.AF_INET, socket.SOCK_DGRAM) as out:
            out.sendto(b"\x03\x83\xa4From\xa1b\xabIncarnation" + bytes([incarnation]) +
                       b"\xa4Node\xa6laptop", (ip, int(port)))
        assert_stays(lambda: all(agent.status("laptop") == "alive" for agent in agents),
                     "the laptop outlasts the 24 s suspicion timeout", seconds=26)
        self.assertGreater(self.read_incarnation(laptop), incarnation)
        self.assertFalse(laptop.events("connection", state="refused"))

    def test_events_and_tags_arrive_while_udp_is_blocked(self):
        agents, laptop, home = self.joined()
        since = laptop.mark()
        self.network.rules(home, "meta l4proto udp drop")
        laptop.wait_event("finding", cause="udp-blocked", subject="", since=since)
        laptop.write_line("event deploy now")
        laptop.write_line("tag rack=7")
        for agent in agents:
            agent.wait_log("Received event: user-event: deploy")
            wait_until(lambda agent=agent: agent.members()["laptop"]["tags"].get("rack") == "7",
                       "the new tag")
        laptop.signal(signal.SIGTERM)
        wait_left(agents, "laptop")
        self.assertFalse(all(agent.seen(lambda line: "EventMemberFailed: laptop" in line)
                             for agent in agents))

    def test_rejoins_after_resuming_in_another_network(self):
        agents, laptop, home = self.joined()
        laptop.stop()
        self.network.unplug(home)
        agents[0].wait_status("laptop", "failed")
        self.network.plug(home, "10.98.0.8")
        resumed = laptop.resume()
        for agent in agents:
            wait_until(
                lambda agent=agent: agent.members()["laptop"]["addr"].startswith("10.98.0.8:") and
                agent.members()["laptop"]["status"] == "alive", "the new address", REAP_TIMEOUT)
        self.record(
            f"rejoined at the new address {time.monotonic() - resumed:.1f} s after resuming")
        since = laptop.mark()
        self.network.unplug(home)
        self.wait_state(laptop, "offline", since)
        laptop.signal(signal.SIGTERM)
        laptop.wait(lambda e: e["event"] == "result" and not e["ok"] and
                    "no network" in e["text"], "the failed leave", since=since)

    def test_does_not_keep_its_old_entry_alive_at_a_second_address(self):
        agents, laptop, home = self.joined()
        laptop.kill()
        self.network.plug(home, "10.98.0.11")
        self.start("laptop", home, agents[0].address, "--advertise", "10.98.0.11")
        wait_until(lambda: agents[0].members()["laptop"]["addr"] == "10.98.0.11:7946",
                   "the new address", REAP_TIMEOUT)

    def test_rejoins_automatically_and_leaves_gracefully(self):
        agents, laptop, home = self.joined()
        first = agents[0]
        since = laptop.mark()
        self.network.unplug(home)
        self.wait_state(laptop, "offline", since)
        first.wait_status("laptop", "failed")
        wait_until(lambda: "laptop" not in CliRun("members", first.address).member_lists()["a"],
                   "the agents have reaped the laptop", timeout=REAP_TIMEOUT)
        since = laptop.mark()
        self.network.plug(home, "10.98.0.7")
        began = time.monotonic()
        wait_until(lambda: first.members()["laptop"]["status"] == "alive",
                   "the laptop has rejoined")
        self.record(f"rejoined {time.monotonic() - began:.1f} s after reconnecting")
        self.wait_state(laptop, "joined", since)
        wait_until(lambda: first.members()["laptop"]["addr"].startswith("10.98.0.7:"),
                   "the new address")

        os.kill(laptop.pid, signal.SIGTERM)
        laptop.wait_event("ended")
        wait_left(agents, "laptop")

    def wait_state(self, laptop, wait_state, since):
        laptop.wait(lambda e: e["event"] == "connection" and e["state"] == wait_state, wait_state,
                    since=since)
