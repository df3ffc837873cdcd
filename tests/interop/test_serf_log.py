"""Swimscope must cause no Serf log warnings that another agent would not cause."""
# runs: loopback hosts new
# cost: 60

import re

from harness import Case, poll
from peers import SerfAgent, SwimscopeNode, wait_converged, wait_left

_SEVERE = re.compile(r"\[(WARN|ERR)\]")


class SerfLogTest(Case):
    def complaints(self, agents, guest_name, guest_address):
        """Returns the warnings and errors about the guest, with addresses and names normalized."""
        found = set()
        for agent in agents:
            for line in agent.seen(_SEVERE.search):
                if guest_name not in line and guest_address.split(":")[0] not in line:
                    continue
                line = line[_SEVERE.search(line).start():]
                line = re.sub(r"\d+(\.\d+){3}(:\d+)?", "ADDRESS", line)
                found.add(line.replace(guest_name, "GUEST"))
        return found

    def life(self, make_guest, rename, retag, leave):
        """Runs a guest through join, push/pull, a tag change, an event, a query and a leave.
        Returns the agents' warnings about it."""
        first = SerfAgent("a1", self.network.address())
        guest = make_guest(rename, self.network.address(), [first.address])
        wait_converged([first, guest], {"a1", rename})
        # The guest is the only peer, so the agent's periodic push/pull must go to it.
        first.wait(lambda line: "Initiating push/pull sync with" in line and guest.address in line,
                   "that it initiates a push/pull with the guest")
        second = SerfAgent("a2", self.network.address(), [first.address])
        agents = [first, second]
        wait_converged([*agents, guest], {"a1", "a2", rename})
        retag(guest)
        poll(lambda: all(a.members()[rename]["tags"].get("zone") == "b" for a in agents), "the tag")
        first.rpc("event", "-coalesce=false", "hello", "world")
        second.wait_log("user-event: hello")
        second.rpc("query", "-timeout=1s", "anybody", "there")
        # The query is gossiped and can miss a node, even in a cluster of agents only.
        poll(lambda: first.try_rpc("reachability").returncode == 0, "all nodes are reachable")
        leave(guest)
        wait_left(agents, rename)
        return self.complaints(agents, rename, guest.address)

    def test_causes_no_additional_warnings(self):
        guests = ((SerfAgent, "guestagent", lambda guest: guest.rpc("tags", "-set", "zone=b"),
                   lambda guest: guest.rpc("leave")),
                  (lambda *given: SwimscopeNode(*given, dialect="serf"), "guestours",
                   lambda guest: guest.do("tag zone=b"), lambda guest: guest.do("leave")))
        remote, local = (self.life(*guest) for guest in guests)
        if local - remote:
            # CPU load can delay a probe in one run only. A warning that Swimscope causes appears in
            # every Swimscope run and in no agent run.
            local &= self.life(*guests[1])
            remote |= self.life(*guests[0])
        self.assertLessEqual(local, remote)
        self.measured(f"{len(local)} kinds of warnings about Swimscope, {len(remote)} about an agent in "
                      "its place")

    def test_leave_is_not_rebroadcast_at_every_push_pull(self):
        first = SerfAgent("a1", self.network.address())
        second = SerfAgent("a2", self.network.address(), [first.address])
        local = SwimscopeNode("ours", self.network.address(), [first.address], "serf")
        wait_converged([first, second, local], {"a1", "a2", "ours"})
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
        self.measured(f"{intents} leave intents, and no more in three push/pulls")

    def leaves(self, agent):
        return list(agent.seen(lambda line: "messageLeaveType: a2" in line))
