"""A joined laptop is suspended, resumes in another network, and finally leaves."""
# runs: hosts
# cost: 100

import json
import os
import signal
import socket
import time

from harness import Case, JsonProcess, built, hold, poll
from peers import SerfAgent, wait_converged, wait_left
from watching import CliRun

# Timeout for the agents to reap the laptop, which takes 30 s after it is declared dead.
REAP_TIMEOUT = 120
# After a suspend of this many seconds, the node assumes that it has been declared dead.
LONG_SLEEP = 12


class LaptopTest(Case):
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
        self.state(laptop, "joined", since=0)
        wait_converged(agents, {"a", "b", "c", "laptop"})
        self.assertFalse(laptop.events("finding", cause="udp-blocked"), "no UDP traffic was due yet")
        return agents, laptop, home

    def agents_with_failed_node(self):
        """Returns agents that keep reconnecting to a failed node's address, and that address."""
        config = os.path.join(self.scratch, "serf.json")
        with open(config, "w", encoding="ascii") as file:
            json.dump({"reconnect_interval": "200ms"}, file)
        agents = self.agents(f"-config-file={config}")
        home = self.network.address()
        earlier = self.start("earlier", home, agents[0].address)
        self.state(earlier, "joined", since=0)
        wait_converged(agents, {"a", "b", "c", "earlier"})
        earlier.kill()
        agents[0].wait_status("earlier", "failed")
        return agents, home

    def examined(self, agent, home):
        """Returns the doctor's diagnosis from the host `home`."""
        doctor = JsonProcess("the doctor", [built("SWIMSCOPE_NODE", "swimscope-node"), "doctor",
                                            agent.address, "--json"], home)
        return doctor.wait_event("diagnosis")[1]

    def test_reconnecting_agents_add_the_node(self):
        agents, home = self.agents_with_failed_node()
        # The seed does not respond, so the agents initiate the first push/pull.
        laptop = self.start("laptop", home, self.network.address(), "--dialect", "serf")
        _, first = laptop.wait_event("pushPull")
        self.assertFalse(first["initiated"])
        self.state(laptop, "joined", since=0)
        wait_converged(agents, {"a", "b", "c", "laptop"})
        laptop.signal(signal.SIGTERM)
        wait_left(agents, "laptop")

    def test_node_with_blocked_udp_stays_out_after_a_suspend(self):
        agents, home = self.agents_with_failed_node()
        self.assertEqual(self.examined(agents[0], home)["pingsUs"], "yes")
        self.network.rules(home, "meta l4proto udp drop")
        blocked = self.examined(agents[0], home)
        self.assertEqual(blocked["pingsUs"], "no")
        self.assertIn("read the cluster instead", blocked["joining"])
        laptop = self.start("laptop", home, agents[0].address)
        self.state(laptop, "refused", since=0)

        def is_unlisted():
            return all(agent.status("laptop") in ("unknown", "left") for agent in agents)

        poll(is_unlisted, "every agent that added the node has received its leave")
        since = agents[0].mark()
        laptop.stop()
        hold(is_unlisted, "it sleeps", seconds=LONG_SLEEP)
        laptop.resume()
        hold(is_unlisted, "it does not join", seconds=15)
        self.assertTrue(agents[0].seen(lambda line: "attempting reconnect" in line, since))

    def test_dead_seed_does_not_block_joining_an_observed_cluster(self):
        agents, laptop, _ = self.joined()
        laptop.write_line("contact peek")
        wait_left(agents, "laptop")
        agents[0].kill()
        since = laptop.mark()
        laptop.write_line("contact join")
        self.state(laptop, "joined", since)
        agents[1].wait_status("laptop", "alive")

    def test_fetching_members_does_not_join(self):
        agents = self.agents()
        alone = JsonProcess("alone", [built("SWIMSCOPE_NODE", "swimscope-node"), "--json",
                                      "--name", "alone"], self.network.address())
        self.state(alone, "alone", since=0)
        alone.write_line(f"peek {agents[0].address}")
        alone.wait_event("outcome", ok=True, final=True)
        hold(lambda: agents[0].status("alone") == "unknown", "it only reads", seconds=8)

    def cut_off(self, agents, home):
        """Silently drops all packets from `home`."""
        for agent in agents:
            self.network.rules(agent.address.split(":")[0], f"ip saddr {home} drop")

    def heal(self, agents):
        for agent in agents:
            self.network.rules(agent.address.split(":")[0])

    def test_unacknowledged_leave_is_repeated(self):
        agents, laptop, home = self.joined()
        self.cut_off(agents, home)
        since = laptop.mark()
        laptop.write_line("contact peek")
        laptop.wait(lambda e: e["event"] == "outcome" and not e["ok"] and
                    "Nobody answered our goodbye" in e["text"], "the failed leave", since=since)
        self.state(laptop, "reading", since)
        agents[0].wait_status("laptop", "failed")
        since = laptop.mark()
        self.heal(agents)
        wait_left(agents, "laptop")
        self.state(laptop, "reading", since)

    def exit_without_leave(self, lose):
        """Exits the laptop without a delivered leave. Returns the agents and the laptop's
        address."""
        agents, laptop, home = self.joined()
        self.assertFalse(self.pending_leaves())
        lose(agents, laptop, home)
        laptop.signal(signal.SIGTERM)
        laptop.wait_exit()
        agents[0].wait_status("laptop", "failed")
        self.assertEqual(len(self.pending_leaves()), 1)
        return agents, home

    def pending_leaves(self):
        folder = os.path.join(self.scratch, "swimscope", "unheard")
        return os.listdir(folder) if os.path.exists(folder) else []

    def test_stale_self_entry_is_reported(self):
        def lose(_, laptop, home):
            since = laptop.mark()
            self.network.unplug(home)
            laptop.write_line("contact peek")
            self.state(laptop, "reading", since)

        agents, home = self.exit_without_leave(lose)
        self.network.plug(home, home)

        def is_reaped():
            read = CliRun("peek", agents[0].address, home=home)
            self.assertEqual(read.status, 0, read.objects)
            self.assertEqual([f["cause"] for f in read.of("finding")], ["own-remains"])
            self.assertIn("serf force-leave laptop", read.of("finding")[0]["advice"])
            return "laptop" not in read.table()["a"]

        poll(is_reaped, "the agents have reaped its address", timeout=REAP_TIMEOUT)
        laptop = self.start("laptop", home, agents[0].address)
        self.state(laptop, "joined", since=0)
        laptop.signal(signal.SIGTERM)
        left_agent = wait_left(agents, "laptop")
        self.assertFalse(CliRun("peek", left_agent.address, home=home).of("finding"))
        self.assertFalse(self.pending_leaves())

    def test_pending_leave_is_sent_before_rejoining(self):
        def lose(_, laptop, home):
            since = laptop.mark()
            self.network.unplug(home)
            # By then the node has discarded its member list.
            laptop.wait_event("started", since=since)

        agents, home = self.exit_without_leave(lose)
        self.network.plug(home, "10.98.0.15")
        laptop = self.start("laptop", home, agents[0].address)
        self.wait_leave_event(agents)
        self.state(laptop, "joined", since=0)
        poll(lambda: agents[0].members()["laptop"]["addr"].startswith("10.98.0.15:"),
             "its new address")
        poll(lambda: not self.pending_leaves(), "no leave is pending")

    def test_two_isolated_nodes_on_one_host_both_report_isolation(self):
        agents, laptop, home = self.joined()
        second = self.start("second", home, agents[0].address)
        self.state(second, "joined", since=0)
        since = [laptop.mark(), second.mark()]
        self.cut_off(agents, home)
        for one, mark in zip((laptop, second), since):
            self.state(one, "alone", mark)
        since = [laptop.mark(), second.mark()]
        self.heal(agents)
        for one, mark in zip((laptop, second), since):
            self.state(one, "joined", mark)
        wait_converged(agents, {"a", "b", "c", "laptop", "second"})

    def test_joins_after_the_seed_is_corrected(self):
        agents = self.agents()
        laptop = self.start("laptop", self.network.address(), self.network.address())
        self.state(laptop, "looking", since=0)
        laptop.write_line(f"join {agents[0].address}")
        laptop.wait(lambda e: e["event"] == "outcome" and e["ok"], "the result of the join")
        self.state(laptop, "joined", since=0)

    def test_stays_joined_and_reports_blocked_udp(self):
        agents, laptop, home = self.joined()
        since = laptop.mark()
        self.network.rules(home, "meta l4proto udp drop")
        laptop.wait_event("finding", cause="udp-blocked", subject="", since=since)
        hold(lambda: all(agent.status("laptop") == "alive" for agent in agents),
             "the agents ping it over TCP", seconds=15)
        self.assertFalse(laptop.events("started", since=since), "the node was not restarted")
        self.network.rules(home)
        laptop.wait(lambda e: e["event"] == "finding" and "until" in e, "it is over", since=since)
        wait_converged(agents, {"a", "b", "c", "laptop"})
        laptop.signal(signal.SIGTERM)
        wait_left(agents, "laptop")

    def test_refutes_a_suspicion_while_udp_is_blocked(self):
        agents, laptop, home = self.joined()
        since = laptop.mark()
        self.network.rules(home, "meta l4proto udp drop")
        laptop.wait_event("finding", cause="udp-blocked", subject="", since=since)
        laptop.write_line("members")
        incarnation = laptop.wait_event("member", node="laptop", since=since)[1]["incarnation"]
        ip, port = agents[0].address.split(":")
        with socket.socket(socket.AF_INET, socket.SOCK_DGRAM) as out:
            out.sendto(b"\x03\x83\xa4From\xa1b\xabIncarnation" + bytes([incarnation]) +
                       b"\xa4Node\xa6laptop", (ip, int(port)))
        hold(lambda: all(agent.status("laptop") == "alive" for agent in agents),
             "it outlives the 24 s of a suspicion", seconds=26)
        since = laptop.mark()
        laptop.write_line("members")
        self.assertGreater(laptop.wait_event("member", node="laptop", since=since)[1]["incarnation"],
                           incarnation)
        self.assertFalse(laptop.events("contact", state="refused"))

    def test_events_and_tags_arrive_while_udp_is_blocked(self):
        agents, laptop, home = self.joined()
        since = laptop.mark()
        self.network.rules(home, "meta l4proto udp drop")
        laptop.wait_event("finding", cause="udp-blocked", subject="", since=since)
        laptop.write_line("event deploy now")
        laptop.write_line("tag rack=7")
        for agent in agents:
            agent.wait_log("Received event: user-event: deploy")
            poll(lambda agent=agent: agent.members()["laptop"]["tags"].get("rack") == "7", "its tag")
        laptop.signal(signal.SIGTERM)
        wait_left(agents, "laptop")
        self.assertFalse(all(agent.seen(lambda line: "EventMemberFailed: laptop" in line)
                             for agent in agents))

    def test_leaves_its_old_address_after_resuming_in_another_network(self):
        agents, laptop, home = self.joined()
        laptop.stop()
        self.network.unplug(home)
        agents[0].wait_status("laptop", "failed")
        self.network.plug(home, "10.98.0.8")
        woke = laptop.resume()
        self.wait_leave_event(agents)
        for agent in agents:
            poll(lambda agent=agent: agent.members()["laptop"]["addr"].startswith("10.98.0.8:")
                 and agent.members()["laptop"]["status"] == "alive", "its new address")
        self.measured(f"back under its new address {time.monotonic() - woke:.1f} s after it woke")
        # The acknowledgment of the first leave must not count for the second one.
        since = laptop.mark()
        self.network.unplug(home)
        self.state(laptop, "offline", since)
        laptop.signal(signal.SIGTERM)
        laptop.wait(lambda e: e["event"] == "outcome" and not e["ok"] and
                    "no network" in e["text"], "the failed leave", since=since)

    def test_rejoins_at_its_known_address_after_a_crash(self):
        for reads_first in (True, False):
            agents, laptop, home = self.joined()
            laptop.kill()
            self.network.plug(home, f"10.98.0.{11 + reads_first}")
            if not reads_first:
                self.network.rules(home, "meta l4proto tcp drop")
            laptop = self.start("laptop", home, agents[0].address,
                                "--dialect", "auto" if reads_first else "serf")
            if not reads_first:
                laptop.wait(lambda e: e["event"] == "notice" and "Still alone" in e["text"],
                            "the first join attempt")
                self.network.rules(home)
                laptop.wait(lambda e: e["event"] == "notice" and "know us at" in e["text"],
                            "the notice about its known address")
            self.state(laptop, "joined", since=0)
            for agent in agents:
                self.assertEqual(agent.members()["laptop"]["addr"], f"{home}:7946")
                self.assertEqual(agent.status("laptop"), "alive")

    def test_rejoins_automatically_and_leaves_gracefully(self):
        agents, laptop, home = self.joined()
        first = agents[0]
        since = laptop.mark()
        self.network.unplug(home)
        self.state(laptop, "offline", since)
        first.wait_status("laptop", "failed")
        poll(lambda: "laptop" not in CliRun("peek", first.address).table()["a"],
             "the agents have reaped it", timeout=REAP_TIMEOUT)
        since = laptop.mark()
        self.network.plug(home, "10.98.0.7")
        began = time.monotonic()
        poll(lambda: first.members()["laptop"]["status"] == "alive", "the laptop is back")
        self.measured(f"back {time.monotonic() - began:.1f} s after its network")
        self.state(laptop, "joined", since)
        poll(lambda: first.members()["laptop"]["addr"].startswith("10.98.0.7:"),
             "its new address is known")

        os.kill(laptop.pid, signal.SIGTERM)
        laptop.wait_event("ended")
        wait_left(agents, "laptop")

    def wait_leave_event(self, agents):
        poll(lambda: any(agent.seen(lambda line: "EventMemberLeave: laptop" in line)
                         for agent in agents), "an agent logs the leave")

    def state(self, laptop, state, since):
        laptop.wait(lambda e: e["event"] == "contact" and e["state"] == state, state, since=since)
