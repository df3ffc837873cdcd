"""Joining and leaving do not harm a real Consul cluster."""

import os
import signal

from support.cli_runs import CliRun
from support.harness import Case, JsonProcess, built, wait_until
from support.hashicorp import ConsulAgent
from support.peers import SwimscopeNode, wait_converged, wait_left

REAP_TIMEOUT = 180


class ConsulSafetyTest(Case):
    PLACES = ("loopback",)
    COST = 100

    def cluster(self, last="n3"):
        server = ConsulAgent("n1", self.network.address(), self.scratch, expect=1)
        agents = [
            server, *(ConsulAgent(name, self.network.address(), self.scratch, [server.address])
                      for name in ("n2", last))]
        wait_converged(agents, {"n1", "n2", last})
        return agents

    def join(self, seed, host, *options):
        local = JsonProcess("local", [
            built("SWIMSCOPE_NODE", "swimscope-node"), "--json", "--bind", f"{host}:7946", "--join",
            seed.address, *options], host)
        local.wait_event("connection", state="joined")
        return local

    def test_a_crashed_agent_restarts_on_the_host_of_the_local_node(self):
        name = os.uname().nodename
        server, client, crashed = self.cluster(last=name)
        host = crashed.address.split(":")[0]
        crashed.kill()
        for agent in (server, client):
            wait_until(
                lambda agent=agent: name not in CliRun("members", agent.address).member_lists()[
                    agent.name], f"memberlist at {agent.name} reaps {name}", REAP_TIMEOUT, every=2)
        self.join(server, host)
        restarted = ConsulAgent(name, host, self.scratch, [server.address])
        wait_converged([server, client, restarted], {"n1", "n2", name, f"swimscope-{name}"})
        self.assertEqual(server.members()[name]["Port"], 8301)
        self.assertFalse(restarted.seen(lambda line: "name conflicts" in line))

    def test_the_intent_queues_drain_after_every_kind_of_leave(self):
        agents = self.cluster()

        def queued():
            return sum(int(agent.api("agent/self")["Stats"]["serf_lan"]["intent_queue"])
                       for agent in agents)

        for leave in (lambda local: local.write_line("quit"),
                      lambda local: local.write_line("mode observe-tcp"),
                      lambda local: local.signal(signal.SIGTERM)):
            local = self.join(agents[0], self.network.address(), "--name", "monitor")
            wait_converged(agents, {"n1", "n2", "n3", "monitor"})
            leave(local)
            wait_left(agents, "monitor")
            wait_until(lambda: queued() == 0, "the intent queues are empty")

    def test_role_node_without_a_datacenter_is_rejected_with_the_reason(self):
        server = ConsulAgent("n1", self.network.address(), self.scratch, expect=1)
        local = SwimscopeNode("monitor", self.network.address(), [server.address], "auto", "lan",
                              meta="node")
        local.wait(lambda e: "serfHealth" in e.get("text", ""), "the catalog warning")
        self.assertIn("matching dc tag", local.wait_event("connection", state="refused")[1]["text"])
        self.assertEqual(server.status("monitor"), "unknown")

    def test_a_tag_update_that_consul_would_discard_is_refused(self):
        server = ConsulAgent("n1", self.network.address(), self.scratch, expect=1)
        local = SwimscopeNode("monitor", self.network.address(), [server.address], "auto", "lan")
        local.wait_event("connection", state="joined")
        for line in ("tag role=node", "tag role=node dc=dc2", "meta node"):
            self.assertIn("unless it is also tagged dc=dc1", local.try_command(line)["text"])
        local.execute("tag role=node dc=dc1")
        wait_until(lambda: server.api("health/node/monitor"), "the catalog has the node")

    def test_role_node_is_registered_in_the_catalog_after_a_warning(self):
        server = ConsulAgent("n1", self.network.address(), self.scratch, expect=1)
        server.wait_leader()
        local = self.join(server, self.network.address(), "--name", "monitor", "--tag", "role=node",
                          "--tag", "dc=dc1")
        first = local.seen(
            lambda e: e["event"] in ("pushPull", "clusterJoined") or
            "serfHealth" in e.get("text", ""))[0]
        self.assertEqual((first["event"], first.get("severity")), ("notice", "warning"))
        wait_until(lambda: server.api("health/node/monitor"), "the catalog has the node")
        local.kill()
        wait_until(lambda: server.api("health/node/monitor")[0]["Status"] == "critical",
                   "serfHealth is critical")
