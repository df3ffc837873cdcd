"""A live lab with external nodes: a Serf agent, a Go program and a Swimscope node."""
# runs: loopback new

from support.bounds import dead_within
from support.harness import Case, wait_until
from support.peers import GoPeer, LiveLab, SerfAgent, SwimscopeNode


class LabTest(Case):
    def agent(self, lab, name="student"):
        agent = SerfAgent(name, self.network.address(), [lab.address])
        lab.wait_node(name, external=True, actualState="running", reportedState="alive")
        wait_until(lambda: agent.alive() == {*lab.names, name}, f"{name} lists the whole lab")
        return agent

    def test_a_serf_agent_joins_and_is_killed(self):
        lab = LiveLab(3, app="serf")
        agent = self.agent(lab)
        since = lab.mark()
        killed = agent.kill()
        lab.wait_node("student", since=since, reportedState="suspect")
        died, shown = lab.wait_node("student", dead_within("local", 4), since, actualState="killed",
                                    reportedState="dead")
        self.assertTrue(shown["external"])
        self.record(f"a killed agent is shown as dead after {died - killed:.1f} s")

    def test_a_killed_node_of_the_lab_fails_for_a_serf_agent(self):
        lab = LiveLab(3, app="serf")
        agent = self.agent(lab)
        lab.execute("kill n-0002")
        agent.wait_status("n-0002", "failed", dead_within("local", 4))
        lab.execute("restart n-0002")
        agent.wait_status("n-0002", "alive")

    def test_a_paused_node_of_the_lab_is_suspected_by_a_serf_agent_and_refutes(self):
        lab = LiveLab(2, app="serf")
        agent = self.agent(lab)
        since = agent.mark()
        lab.execute("pause n-0002")
        agent.wait_log("Suspect n-0002 has failed", since=since)
        lab.wait_node("n-0002", reportedState="suspect")
        since = lab.mark()
        lab.execute("resume n-0002")
        lab.wait_node("n-0002", since=since, actualState="running", reportedState="alive")
        wait_until(lambda: agent.alive() == {*lab.names, "student"},
                   "the agent lists all as alive again")

    def test_a_partitioned_serf_agent_is_dead_for_both_sides_until_healed(self):
        lab = LiveLab(3, app="serf")
        agent = self.agent(lab)
        since = lab.mark()
        lab.execute("partition student")
        lab.wait_node("student", since=since, actualState="isolated")
        lab.wait_node("student", dead_within("local", 4), since, reportedState="dead")
        for name in lab.names:
            agent.wait_status(name, "failed", dead_within("local", 4))
        since = lab.mark()
        lab.execute("heal")
        # memberlist does not probe dead nodes, and Serf's reconnect interval is long.
        agent.rpc("join", lab.address)
        lab.wait_node("student", since=since, actualState="running", reportedState="alive")
        wait_until(lambda: agent.alive() == {*lab.names, "student"},
                   "the agent lists all as alive again")

    def test_a_serf_agent_leaves(self):
        lab = LiveLab(2, app="serf")
        agent = self.agent(lab)
        agent.rpc("leave")
        lab.wait_node("student", actualState="left", reportedState="left")

    def test_a_go_program_joins_and_is_killed(self):
        lab = LiveLab(3)
        peer = GoPeer("student", self.network.address(), lab.address)
        lab.wait_node("student", external=True, actualState="running", reportedState="alive")
        wait_until(lambda: peer.alive() == {*lab.names, "student"},
                   "the Go program lists the whole lab")
        peer.kill()
        lab.wait_node("student", dead_within("local", 4), actualState="killed",
                      reportedState="dead")

    def test_two_external_nodes_discover_each_other(self):
        lab = LiveLab(2)
        local = SwimscopeNode("local", self.network.address(), [lab.address])
        peer = GoPeer("student", self.network.address(), lab.address)
        all_nodes = {*lab.names, "local", "student"}
        wait_until(lambda: local.alive() == all_nodes and peer.alive() == all_nodes,
                   "both external nodes list all nodes")
        refused = lab.try_command("kill student")
        self.assertFalse(refused["ok"])
        self.assertIn("is an external node", refused["text"])
