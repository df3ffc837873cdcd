"""Queries between Swimscope and Serf agents: acks, responses, filters and timeouts."""

import signal

from support.harness import Case
from support.peers import SerfAgent, SwimscopeNode, wait_converged


class SerfQueryTest(Case):
    PLACES = ("loopback",)
    GENERATIONS = ("old", "new")

    def cluster(self):
        """Starts an agent that echoes queries, an agent without a handler and a Swimscope node."""
        echo = SerfAgent("echo", self.network.address(), tags={"version": "1.2"},
                         handler="query:echo=cat")
        plain = SerfAgent("plain", self.network.address(), [echo.address], tags={"version": "1x2"})
        local = SwimscopeNode("local", self.network.address(), [echo.address], app="serf")
        wait_converged([echo, plain, local], {"echo", "plain", "local"})
        return plain, local

    def query(self, local, arguments):
        """Returns the result, the evidence of each node and the responses."""
        result = local.try_command(f"query {arguments}")
        query = local.wait_sent(result)
        responses = {e["origin"]: e["text"].strip()
                     for e in local.events("message", queryId=query["id"])}
        return result, {row["node"]: row["evidence"] for row in query["recipients"]}, responses

    def test_acks_and_responses_are_listed_per_node(self):
        _, local = self.cluster()
        result, evidence, responses = self.query(local, "echo hello")
        self.assertTrue(result["ok"], result)
        self.assertEqual(evidence, {"echo": "responded", "plain": "acknowledged"})
        self.assertEqual(responses, {"echo": "hello"})

    def test_filters_select_agents(self):
        _, local = self.cluster()
        for option in ("--node echo", "--tag version=1.2"):
            result, evidence, responses = self.query(local, f"{option} echo hello")
            self.assertEqual(result["text"], "1 of 1 node acknowledged, 1 responded")
            self.assertEqual((evidence, responses), ({"echo": "responded"}, {"echo": "hello"}))

    def test_a_frozen_agent_is_listed_after_the_timeout(self):
        plain, local = self.cluster()
        plain.signal(signal.SIGSTOP)
        result, evidence, _ = self.query(local, "--node plain --timeout 1s echo hello")
        plain.signal(signal.SIGCONT)
        self.assertFalse(result["ok"])
        self.assertIn(evidence, ({"plain": "none"}, {"plain": "packetSent"}))

    def test_an_incoming_query_is_listed_and_acknowledged(self):
        plain, local = self.cluster()
        self.assertIn("Ack from 'local'", plain.rpc("query", "-timeout=3s", "uptime", "now"))
        local.wait_event("message", delivery="query", name="uptime", text="now", acked=True)
        plain.rpc("query", "-timeout=1s", "-node=echo", "load")
        local.wait_event("message", delivery="query", name="load", acked=None)

    def test_internal_queries_are_refused(self):
        _, local = self.cluster()
        refusal = local.try_command("query _serf_list-keys")
        self.assertFalse(refusal["ok"])
        self.assertIn("reserved", refusal["text"])
