"""Base class for incidents that Swimscope must diagnose with its default settings."""

import re

from support.cli_runs import CliRun, Poller
from support.diagnosis_case import (DiagnosisCase, active_findings, describe, find_cause,
                                    recommended_actions)
from support.harness import assert_stays, wait_until
from support.hashicorp import ConsulAgent
from support.peers import wait_converged

# Covers memberlist's suspicion timeout and the 30 s after which it reaps a dead node.
INCIDENT_TIMEOUT = 180

_SYMPTOMS = {"unreachable", "unresponsive", "suspected", "flapping"}
_RESTART = re.compile(r"\b[Rr]estart (it|them|the|\w+\d)")


def host_of(peer):
    return peer.address.rsplit(":", 1)[0]


def address_set(peers):
    """Returns the hosts of the peers as an nftables set."""
    return "{ " + ", ".join(host_of(peer) for peer in peers) + " }"


class IncidentCase(DiagnosisCase):
    def serf_cluster(self, size, **more):
        """Starts agents n1 to nSIZE with Serf's default timing."""
        return self.agents(*(f"n{i}" for i in range(1, size + 1)), timing="lan", **more)

    def consul_cluster(self, clients=0, **server):
        """Starts the servers n1 to n3, followed by the clients."""
        agents = []
        for number in range(1, 4 + clients):
            agents.append(ConsulAgent(f"n{number}", self.network.address(), self.scratch,
                                      [agent.address for agent in agents[:1]],
                                      **((server or {"expect": 3}) if number <= 3 else {})))
        wait_converged(agents, {agent.name for agent in agents})
        agents[0].wait_leader()
        return agents

    def wait_reaped(self, peer, *names):
        """Waits until memberlist at `peer` no longer lists the names."""
        wait_until(lambda: not any(row["node"] in names
                                   for row in CliRun("members", peer.address).members()),
                   f"{peer.name} reaps {names}", INCIDENT_TIMEOUT, every=2)

    def watch(self, *addresses, more=()):
        """Starts `status --watch` with the default interval and waits for its first verdict."""
        poller = Poller("status", *addresses, every="5s", more=more)
        poller.wait_event("verdict")
        return poller

    def cut(self, first, second):
        """Drops all packets between two groups of peers."""
        for group, other in ((first, second), (second, first)):
            for peer in group:
                self.hosts().rules(host_of(peer), f"ip saddr {address_set(other)} drop")

    def find_active(self, poller, cause, *culprits):
        return find_cause(active_findings(poller.seen(bool)), cause, culprits)

    def wait_cause(self, poller, cause, *culprits):
        """Waits for an active finding with this cause that names the culprits."""
        try:
            finding = wait_until(lambda: self.find_active(poller, cause, *culprits),
                                 f"{cause} of {culprits}", INCIDENT_TIMEOUT)
        except AssertionError as error:
            raise AssertionError(f"{error}\n{describe(poller.events('finding'))}") from None
        self.record(finding["text"])
        return finding

    def assert_cause_stays(self, poller, cause, *culprits):
        """Waits for the finding, and asserts that it stays active over several poll rounds."""
        finding = self.wait_cause(poller, cause, *culprits)
        assert_stays(lambda: self.find_active(poller, cause, *culprits), f"{cause} is active", 20)
        return finding

    def assert_only_causes(self, poller, *causes, may_restart=False, may_force_leave=False):
        """Asserts that no other cause was ever a warning or critical, and that no finding gave
        disruptive advice. Findings that name only a symptom are allowed."""
        findings = poller.events("finding")
        wrong = [finding for finding in findings if finding["severity"] != "info" and
                 finding["cause"] not in {*causes, *_SYMPTOMS}]
        self.assertFalse(wrong, describe(wrong))
        for finding in findings:
            advice = recommended_actions(finding)
            if not may_restart:
                self.assertNotRegex(advice, _RESTART, describe(findings))
            if not may_force_leave:
                self.assertNotIn("force-leave", advice, describe(findings))
