"""Swimscope must cause no Serf log warnings that another agent would not cause."""

import re

from support.harness import Case, wait_until
from support.peers import SerfAgent, SwimscopeNode, wait_converged, wait_left

_SEVERE = re.compile(r"\[(WARN|ERR)\]")


class SerfLogTest(Case):
    GENERATIONS = ("old", "new")
    COST = 60

    def warnings(self, agents, subject_name, subject_address):
        """Returns warnings and errors about the subject, with addresses and names normalized."""
        found = set()
        for agent in agents:
            for line in agent.seen(_SEVERE.search):
                if subject_name not in line and subject_address.split(":")[0] not in line:
                    continue
                line = line[_SEVERE.search(line).start():]
                line = re.sub(r"\d+(\.\d+){3}(:\d+)?", "ADDRESS", line)
                found.add(line.replace(subject_name, "SUBJECT"))
        return found

    def run_life_cycle(self, make_subject, name, retag, leave):
        """Runs a subject through join, push/pull, a tag change, an event, a query and a leave.
        Returns the agents' warnings about it."""
        first = SerfAgent("a1", self.network.address())
        subject = make_subject(name, self.network.address(), [first.address])
        wait_converged([first, subject], {"a1", name})
        # The subject is the only peer, so the agent's periodic push/pull must go to it.
        first.wait(
            lambda line: "Initiating push/pull sync with" in line and subject.address in line,
            "a push/pull with the subject")
        second = SerfAgent("a2", self.network.address(), [first.address])
        agents = [first, second]
        wait_converged([*agents, subject], {"a1", "a2", name})
        retag(subject)
        wait_until(lambda: all(a.members()[name]["tags"].get("zone") == "b" for a in agents),
                   "the tag")
        first.rpc("event", "-coalesce=false", "hello", "world")
        second.wait_log("user-event: hello")
        second.rpc("query", "-timeout=1s", "uptime", "all")
        # The query is gossiped and can miss a node, even in a cluster of agents only.
        wait_until(lambda: first.try_rpc("reachability").returncode == 0, "all nodes are reachable")
        leave(subject)
        wait_left(agents, name)
        return self.warnings(agents, name, subject.address)

    def test_causes_no_additional_warnings(self):
        subjects = ((SerfAgent, "subject-agent",
                     lambda subject: subject.rpc("tags", "-set", "zone=b"),
                     lambda subject: subject.rpc("leave")),
                    (lambda *given: SwimscopeNode(*given, app="serf"), "subject-swimscope",
                     lambda subject: subject.execute("tag zone=b"),
                     lambda subject: subject.execute("leave")))
        remote, local = (self.run_life_cycle(*subject) for subject in subjects)
        if local - remote:
            # CPU load can delay a probe in one run only. A warning that Swimscope causes appears in
            # every Swimscope run and in no agent run.
            local &= self.run_life_cycle(*subjects[1])
            remote |= self.run_life_cycle(*subjects[0])
        self.assertLessEqual(local, remote)
        self.record(
            f"{len(local)} kinds of warnings about Swimscope, {len(remote)} about an agent in "
            "its place")

    def test_leave_is_not_rebroadcast_at_every_push_pull(self):
        first = SerfAgent("a1", self.network.address())
        second = SerfAgent("a2", self.network.address(), [first.address])
        local = SwimscopeNode("local", self.network.address(), [first.address], "serf")
        wait_converged([first, second, local], {"a1", "a2", "local"})
        second.rpc("leave")
        first.wait_status("a2", "left")
        local.wait_event("left", node="a2")
        # The first push/pull after the leave may overlap with its gossip, so wait for the second.
        since = local.mark()
        for _ in range(2):
            local.wait_event("pushPull", since=since)
            since = local.mark()
        intents = len(self.leaves(first))
        for _ in range(3):
            local.wait_event("pushPull", since=since)
            since = local.mark()
        self.assertEqual(len(self.leaves(first)), intents)
        self.record(f"{intents} leave intents, and no more in three push/pulls")

    def leaves(self, agent):
        return list(agent.seen(lambda line: "messageLeaveType: a2" in line))
