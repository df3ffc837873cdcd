"""Swimscope must cause no Serf log warnings that another agent would not cause."""
# runs: loopback hosts new
# cost: 60

import re

from harness import Case, poll
from peers import SerfAgent, SwimscopeNode, wait_agreement, wait_left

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
        wait_agreement([first, guest], {"a1", rename})
        # The guest is the only peer, so the agent's periodic push/pull must go to it.
        first.wait(lambda line: "Initiating push/pull sync with" in line and guest.address in line,
                   "that it initiates a push/pull with the guest")
        second = SerfAgent("a2", self.network.address(), [first.address])
        agents = [first, second]
        wait_agreement([*agents, guest], {"a1", "a2", rename})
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
        theirs, ours = (self.life(*guest) for guest in guests)
        if ours - theirs:
            # CPU load can delay a probe in one run only. A warning that Swimscope causes appears in
            # every Swimscope run and in no agent run.
            ours &= self.life(*guests[1])
            theirs |= self.life(*guests[0])
        self.assertLessEqual(ours, theirs)
        self.measured(f"{len(ours)} kinds of warnings about Swimscope, {len(theirs)} about an agent in "
                      "its place")

    def test_leave_is_not_rebroadcast_at_every_push_pull(self):
        first = SerfAgent("a1", self.network.address())
        second = SerfAgent("a2", self.network.address(), [first.address])
        ours = SwimscopeNode("ours", self.network.address(), [first.address], "serf")
        wait_agreement([first, second, ours], {"a1", "a2", "ours"})
        second.rpc("leave")
        first.wait_status("a2", "left")
        ours.wait_event("left", node="a2")
        # The first push/pull after the leave may overlap with its gossip, so wait for the second.
        since = ours.mark()
        for _ in range(2):
            ours.wait_event("pushPull", since=since)
            since = ours.mark()
        told = len(self.leaves(first))
        for _ in range(3):
            ours.wait_event("pushPull", since=since)
            since = ours.mark()
        self.assertEqual(len(self.leaves(first)), told)
        self.measured(f"{told} leave intents, and no more in three push/pulls")

    def leaves(self, agent):
        return list(agent.seen(lambda line: "messageLeaveType: a2" in line))
