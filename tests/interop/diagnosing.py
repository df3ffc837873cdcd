"""Assertions that compare Swimscope's findings with the fault that a test injected."""

import json
import re

from harness import CEILING, Case, poll
from peers import SerfAgent, wait_agreement
from watching import Once, Watcher

# Advice that removes a node. It must never name a running node.
_REMOVAL = r"(?:force-leave(?: -prune)?|remove-peer|forget|throw out) '?{}\b"


def graver(findings):
    """Returns the active warning and critical findings."""
    return [f for f in findings if f["severity"] != "info" and not f.get("until")]


def said(findings):
    return "\n".join(f"{f['severity']} {f.get('cause')} {f['nodes']}: {f['text']} {f['advice']}"
                     for f in findings) or "no finding"


def standing(objects):
    """Returns the findings that are active after these JSON lines, in output order."""
    held = {}
    for o in objects:
        if o["event"] in ("finding", "findingOver"):
            key = (o["kind"], o["subject"])
            held.pop(key, None)
            if o["event"] == "finding" and not o.get("until"):
                held[key] = o
    return list(held.values())


def last_verdicts(objects):
    """Returns the latest verdict line of each node."""
    return {o["node"]: o for o in objects if o["event"] == "verdict"}


class DiagnosisCase(Case):
    """Base class for tests that inject a fault and check the finding code, not its text."""

    def agents(self, *names, **more):
        """Starts a converged cluster of Serf agents (default: a, b and c)."""
        agents = []
        for name in names or "abc":
            seeds = [agents[0].address] if agents else []
            agents.append(SerfAgent(name, self.network.address(), seeds, **more))
        wait_agreement(agents, {agent.name for agent in agents})
        return agents

    def watch(self, *peers, verb="sweep", every="1s", home=None):
        """Starts a poller with these seeds and waits for its first verdict."""
        watcher = Watcher(verb, *(peer.address for peer in peers), every=every, home=home)
        watcher.wait_event("verdict")
        return watcher

    def concludes(self, watcher, cause, *culprits, ceiling=CEILING, living=()):
        """Waits until `cause` is the only active problem and lists the culprits first."""
        def settled():
            found = graver(standing(watcher.seen(bool)))
            return len(found) == 1 and self._names(found[0], cause, culprits) and found[0]
        try:
            finding = poll(settled, f"{cause} of {culprits} and nothing else", ceiling)
        except AssertionError as error:
            raise AssertionError(f"{error}\n{said(standing(watcher.seen(bool)))}") from None
        self.spares(watcher.seen(bool), living)
        self.measured(finding["text"])
        return finding

    def concluded(self, read, cause, *culprits, living=(), status=1):
        """Asserts that a single run reports `cause` as the only problem and exits with `status`."""
        found = graver(standing(read.objects))
        self.assertEqual(len(found), 1, said(found))
        self.assertTrue(self._names(found[0], cause, culprits), said(found))
        self.assertEqual(read.status, status, said(found))
        self.spares(read.objects, living)
        self.measured(found[0]["text"])
        return found[0]

    def _names(self, finding, cause, culprits):
        first = finding["nodes"][:len(culprits)]
        return finding["cause"] == cause and set(first) == set(culprits)

    def untroubled(self, read):
        """Asserts that there is no warning or critical finding and that the exit status is 0."""
        self.assertEqual(graver(standing(read.objects)), [], said(standing(read.objects)))
        self.assertEqual(read.status, 0, read.errors)

    def never_alarmed(self, watcher, since=0):
        found = graver(watcher.events("finding", since))
        self.assertEqual(found, [], said(found))

    def spares(self, objects, living):
        """Asserts that no advice removes a running node and that no verdict marks it dead or
        left."""
        for o in objects:
            if o["event"] == "finding":
                for name in living:
                    self.assertNotRegex(o["advice"], _REMOVAL.format(re.escape(name)))
            elif o["event"] == "verdict" and o["node"] in living:
                self.assertNotIn(o["verdict"], ("dead", "left"), o)

    def verdicts(self, source, **wanted):
        """Checks the verdicts of a single run, or waits for those of a poller. An underscore in a
        keyword argument stands for a hyphen in the node name."""
        wanted = {name.replace("_", "-"): verdict for name, verdict in wanted.items()}

        def now():
            lines = last_verdicts(source.objects if isinstance(source, Once) else source.seen(bool))
            return {name: lines.get(name, {}).get("verdict") for name in wanted}
        if isinstance(source, Once):
            self.assertEqual(now(), wanted)
            return
        try:
            poll(lambda: now() == wanted, f"verdicts {wanted}")
        except AssertionError as error:
            raise AssertionError(f"{error}: {json.dumps(now())}") from None
