"""Sessions through a real sshd, which is the only route to the cluster."""

import base64
import time
from pathlib import Path

from support.cli_runs import CliRun
from support.diagnosis_case import last_verdicts
from support.harness import JsonProcess, Process, assert_stays, built, built_if_possible, wait_until
from support.hashicorp import ConsulAgent
from support.incident_case import IncidentCase
from support.networks import Hosts
from support.ssh import SshServer

KEY = base64.b64encode(b"thirty-two bytes of a gossip key").decode()


def has_exited(pid):
    try:
        return Path(f"/proc/{pid}/stat").read_text().rsplit(") ", 1)[1].startswith("Z")
    except OSError:
        return True


class RemoteTest(IncidentCase):
    PLACES = ("hosts",)
    COST = 150

    def setUp(self):
        self.bastion = self.network.address()
        self.hosts().add_router_rule(f"ip saddr {Hosts.CONSOLE} tcp dport {{ 7946, 8301 }} drop")
        self.hosts().add_router_rule(f"ip saddr {Hosts.CONSOLE} meta l4proto udp drop")
        self.sshd = SshServer(self.bastion, self.scratch)

    def route(self, *more):
        return ["--via", self.sshd.via, "--bind", self.bastion, *more]

    def run_remotely(self, *arguments, env=None):
        return JsonProcess("swimscope-node", [built("SWIMSCOPE_NODE", "swimscope-node"), *arguments,
                                              "--json", *self.route("--upload")], None, env)

    def wait_reconnection(self, process, since, state):
        process.wait_event("connection", since=since, state="reconnecting")
        process.wait_event("connection", since=since, state=state)

    def test_consul_is_diagnosed_and_joined_across_an_sshd_restart(self):
        config = {"encrypt": KEY}
        server = ConsulAgent("s1", self.network.address(), self.scratch, expect=1, config=config)
        clients = [ConsulAgent(f"c{i}", self.network.address(), self.scratch, [server.address],
                               config=config) for i in range(1, 5)]
        names = {agent.name for agent in (server, *clients)}
        wait_until(lambda: server.alive() == names, "all agents have joined")

        keys = {"SWIMSCOPE_KEYS": KEY}
        poller = self.run_remotely("status", server.address, "--watch", "2s", env=keys)
        wait_until(lambda: {row["observer"] for row in poller.events("memberList")} == names,
                   "every node's view has arrived")
        self.assertEqual(len(list((self.sshd.cache / "swimscope").iterdir())), 1)
        node = self.run_remotely("--join", server.address, "--name", "monitor", env=keys)
        node.wait_event("connection", state="joined")
        engines = self.sshd.engines()
        self.assertEqual(len(engines), 2)
        for pid in engines:
            for name in ("cmdline", "environ"):
                self.assertNotIn(KEY.encode(), Path(f"/proc/{pid}/{name}").read_bytes())

        marks = poller.mark(), node.mark()
        self.sshd.kill_with_connections()
        wait_until(lambda: all(map(has_exited, engines)), "the remote engines have exited")
        server.wait_status("monitor", "left")
        self.sshd = SshServer(self.bastion, self.scratch)
        self.wait_reconnection(poller, marks[0], "observing")
        self.wait_reconnection(node, marks[1], "joined")

        node.write_line("event deploy v2")
        wait_until(lambda: any(event["Name"] == "deploy" for event in server.api("event/list")),
                   "Consul lists the event")
        node.write_line("quit")
        self.assertEqual(node.wait_exit(), 0)

        self.cut([server, *clients[:2]], clients[2:])
        self.wait_cause(poller, "partition")

    def test_an_upload_needs_approval(self):
        agent, = self.agents("a")
        refused = CliRun("members", agent.address, home=self.bastion, more=["--via", self.sshd.via])
        self.assertEqual(refused.status, 3)
        self.assertIn("--upload", refused.errors)
        terminal = CliRun("members", agent.address, home=self.bastion,
                          more=["--via", self.sshd.via.replace("ssh ", "ssh -tt ", 1), "--upload"])
        self.assertIn("allocates a terminal", terminal.errors)
        self.assertFalse(self.sshd.cache.exists())
        read_only = CliRun("members", agent.address, home=self.bastion,
                           more=["--via", f"{self.sshd.via} env XDG_CACHE_HOME=/proc"])
        self.assertRegex(read_only.errors, r"can upload it .* to /(var/)?tmp/\.swimscope-")
        for more in (["--upload"], []):
            run = CliRun("members", agent.address, home=self.bastion,
                         more=["--via", self.sshd.via, *more])
            self.assertEqual(run.member_lists(), {"a": {"a": "alive"}}, run.errors)

    def test_the_gui_uploads_the_engine_and_lists_all_nodes(self):
        program = built_if_possible("SWIMSCOPE_GUI", "the GUI")
        agents = self.agents()
        folder = Path(self.scratch, "screenshots")
        gui = Process("swimscope", [program, "--observe", agents[0].address, "--screenshot",
                                    str(folder), *self.route("--upload")], None,
                      {"QT_QPA_PLATFORM": "offscreen", "XDG_STATE_HOME": self.scratch})
        self.assertEqual(gui.wait_exit(), 0)
        summary = (folder / "summary.txt").read_text()
        for agent in agents:
            self.assertRegex(summary, rf"{agent.name} +{agent.address} +alive")
        self.assertEqual(len(list((self.sshd.cache / "swimscope").iterdir())), 1)

    def test_silent_packet_loss_is_detected_and_dead_nodes_stay_known(self):
        first, _, last = self.agents()
        poller = self.run_remotely("status", first.address, "--watch", "1s")
        poller.wait_event("verdict", node=last.name)
        last.kill()
        self.wait_cause(poller, "dead", last.name)
        mark = poller.mark()
        self.hosts().add_rule(self.bastion, "tcp sport 22 drop")
        poller.wait_event("connection", since=mark, state="reconnecting")
        self.hosts().rules(self.bastion)
        poller.wait_event("connection", since=mark, state="observing")
        poller.wait_event("memberList", since=poller.mark())
        assert_stays(lambda: self.find_active(poller, "dead", last.name), "the node stays dead", 10)
        self.assertFalse(poller.events("finding", state="resolved", since=mark, cause="dead"))

    def test_traffic_for_50_nodes_is_at_most_5_kb_per_second(self):
        agents = self.serf_cluster(50)
        poller = self.run_remotely("status", agents[0].address, "--watch", "5s")
        wait_until(lambda: len(last_verdicts(poller.seen(bool))) == 50, "all nodes have a verdict")

        def run_for(seconds):
            assert_stays(lambda: not poller.events("connection", state="reconnecting"),
                         "ssh stays connected", seconds)

        run_for(30)
        start, before = time.monotonic(), self.hosts().count_bytes(Hosts.CONSOLE)
        run_for(60)
        rate = (self.hosts().count_bytes(Hosts.CONSOLE) - before) / (time.monotonic() - start)
        self.record(f"{rate:.0f} B/s in both directions, with all headers")
        self.assertLessEqual(rate, 5000)
