"""User events and messages with a real Consul agent."""

import base64

from support.cli_runs import CliRun
from support.harness import Case, wait_until
from support.hashicorp import ConsulAgent
from support.peers import SwimscopeNode, wait_converged


class ConsulEventsTest(Case):
    PLACES = ("loopback",)

    def join_consul(self):
        consul = ConsulAgent("server", self.network.address(), self.scratch, expect=1)
        consul.wait_leader()
        local = SwimscopeNode("local", self.network.address(), [consul.address], "auto", "lan")
        wait_converged([consul], {"server", "local"})
        local.wait_event("connection", state="joined")
        return consul, local

    def test_incoming_event_is_decoded(self):
        consul, local = self.join_consul()
        fired = consul.api("event/fire/deploy?node=serv.*", b"v1.2.3")
        _, event = local.wait_event("message", delivery="userEvent", name="deploy")
        self.assertEqual((event["text"], event["envelopeId"], event["filters"]),
                         ("v1.2.3", fired["ID"], "-node=serv.*"))
        polled = {
            e["name"]: e.get("text")
            for e in CliRun("members", consul.address).of("userEvent")}
        self.assertEqual(polled["deploy"], "v1.2.3")

    def test_outgoing_event_is_listed_by_consul(self):
        consul, local = self.join_consul()
        for name, payload in (("reload", '{"v":9}'), ("empty", "")):
            local.execute(f"event {name} {payload}")
            wait_until(lambda name=name: consul.api(f"event/list?name={name}"),
                       f"Consul lists {name}")
            (listed,) = consul.api(f"event/list?name={name}")
            self.assertEqual(base64.b64decode(listed["Payload"] or ""), payload.encode())

    def test_messages_are_refused(self):
        _, local = self.join_consul()
        for line in ("send server hello", "send --udp server hello", "broadcast hello",
                     "broadcast --envelope hello"):
            self.assertFalse(local.try_command(line)["ok"], line)
