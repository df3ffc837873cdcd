"""Assertions that compare Swimscope's findings with the fault that a test injected."""

import json
import re

from support.cli_runs import CliRun, Poller
from support.harness import TIMEOUT, Case, wait_until
from support.peers import SerfAgent, wait_converged
from support.schema import select

# Advice that removes a node. It must never name a running node.
_REMOVAL = r"(?:force-leave(?: -prune)?|remove-peer|[Rr]emove|[Rr]eap|[Ee]vict) '?{}\b"
_PROHIBITION = re.compile(r"(?i)(do not|never) [^.;]*")


def recommended_actions(finding):
    """Returns the advice without prohibitions such as "Do not run force-leave"."""
    return _PROHIBITION.sub("", finding["advice"])


def active_problems(findings):
    """Returns the active warning and critical findings."""
    return [f for f in findings if f["severity"] != "info" and f["state"] == "active"]


def find_cause(findings, cause, culprits):
    """Returns a finding with this cause, or None. If there are `culprits`, the finding names
    exactly these nodes, alone or together with the other findings of that cause."""
    found = [finding for finding in findings if finding["cause"] == cause]
    nodes = {node for finding in found for node in finding["nodes"]}
    return next((finding for finding in found
                 if not culprits or set(culprits) in (nodes, set(finding["nodes"]))), None)


def find_only_problem(objects, cause, culprits):
    """Returns the result of find_cause() if all active problems belong to one incident."""
    found = active_problems(active_findings(objects))
    if len({finding["incident"] for finding in found}) != 1:
        return None
    return find_cause(found, cause, culprits)


def describe(findings):
    return "\n".join(f"{f['at']} {f['incident']}/{f['id']} {f['state']} {f['severity']} "
                     f"{f['cause']} {f['nodes']}: {f['text']} {f['advice']}"
                     for f in findings) or "no finding"


def active_findings(objects):
    """Returns the findings that are active after these JSON lines, in output order."""
    latest = {o["id"]: o for o in select(objects, "finding")}
    return [finding for finding in latest.values() if finding["state"] == "active"]


def last_verdicts(objects):
    """Returns the latest verdict line of each node."""
    return {o["node"]: o for o in select(objects, "verdict")}


class DiagnosisCase(Case):
    """Base class for tests that inject a fault and check the finding code, not its text."""

    def agents(self, *names, **more):
        """Starts a converged cluster of Serf agents (default: a, b and c)."""
        agents = []
        for name in names or "abc":
            seeds = [agents[0].address] if agents else []
            agents.append(SerfAgent(name, self.network.address(), seeds, **more))
        wait_converged(agents, {agent.name for agent in agents})
        return agents

    def start_poller(self, *peers, every="1s", home=None):
        """Starts a poller with these seeds and waits for its first verdict."""
        poller = Poller("status", *(peer.address for peer in peers), every=every, home=home)
        poller.wait_event("verdict")
        return poller

    def wait_diagnosis(self, poller, cause, *culprits, timeout=TIMEOUT, running_nodes=()):
        """Waits until the only active incident has `cause` and names the culprits."""
        try:
            finding = wait_until(lambda: find_only_problem(poller.seen(bool), cause, culprits),
                                 f"{cause} of {culprits} as the only problem", timeout)
        except AssertionError as error:
            raise AssertionError(
                f"{error}\n{describe(active_findings(poller.seen(bool)))}") from None
        self.assert_not_blamed(poller.seen(bool), running_nodes)
        self.record(finding["text"])
        return finding

    def assert_diagnosis(self, run, cause, *culprits, running_nodes=(), status=1):
        """Asserts that a single run reports `cause` as the only problem and exits with `status`."""
        found = active_problems(active_findings(run.objects))
        finding = find_only_problem(run.objects, cause, culprits)
        self.assertTrue(finding, describe(found))
        self.assertEqual(run.status, status, describe(found))
        self.assert_not_blamed(run.objects, running_nodes)
        self.record(finding["text"])
        return finding

    def assert_healthy(self, run):
        """Asserts that there is no warning or critical finding and that the exit status is 0."""
        self.assertEqual(active_problems(active_findings(run.objects)), [],
                         describe(active_findings(run.objects)))
        self.assertEqual(run.status, 0, run.errors)

    def assert_no_problem_reported(self, poller, since=0):
        found = active_problems(poller.events("finding", since))
        self.assertEqual(found, [], describe(found))

    def assert_not_blamed(self, objects, running_nodes):
        """Asserts that no advice removes a running node and that no verdict marks it dead or
        left."""
        for finding in select(objects, "finding"):
            for name in running_nodes:
                self.assertNotRegex(finding["advice"], _REMOVAL.format(re.escape(name)))
        for verdict in select(objects, "verdict"):
            if verdict["node"] in running_nodes:
                self.assertNotIn(verdict["verdict"], ("dead", "left"), verdict)

    def assert_verdicts(self, source, **wanted):
        """Checks the verdicts of a single run, or waits for those of a poller. An underscore in a
        keyword argument stands for a hyphen in the node name."""
        wanted = {name.replace("_", "-"): verdict for name, verdict in wanted.items()}

        def now():
            lines = last_verdicts(
                source.objects if isinstance(source, CliRun) else source.seen(bool))
            return {name: lines.get(name, {}).get("verdict") for name in wanted}
        if isinstance(source, CliRun):
            self.assertEqual(now(), wanted)
            return
        try:
            wait_until(lambda: now() == wanted, f"verdicts {wanted}")
        except AssertionError as error:
            raise AssertionError(f"{error}: {json.dumps(now())}") from None
