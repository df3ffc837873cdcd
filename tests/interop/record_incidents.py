#!/usr/bin/env python3
"""Records the incidents in tests/incidents again, with real peers in network namespaces.

Usage: record_incidents.py BUILD_DIR [INCIDENT ...]

Each method test_NAME injects one fault, waits for the finding that the fault must cause, and
replaces NAME.swimscope if that finding appears. See docs/internals/testing.md, "Recorded incidents".
"""

import base64
import concurrent.futures
import contextlib
import os
import random
import resource
import shutil
import signal
import sqlite3
import subprocess
import sys

from support.cli_runs import CliRun
from support.diagnosis_case import active_problems, describe
from support.harness import assert_stays, wait_until
from support.hashicorp import NomadAgent
from support.incident_case import INCIDENT_TIMEOUT, IncidentCase, address_set, host_of
from support.peers import PORT, Alertmanager, DskitPeer, GoPeer, SerfAgent, wait_converged

HERE = os.path.dirname(os.path.abspath(__file__))
INCIDENTS = os.path.join(os.path.dirname(HERE), "incidents")
PARALLEL_RECORDINGS = 10


def new_key():
    return base64.b64encode(os.urandom(16)).decode()


class Incidents(IncidentCase):
    def start(self, *addresses, more=(), baseline=12):
        """Starts the recording, and records `baseline` seconds before the fault."""
        self.file = os.path.join(self.scratch, "incident.swimscope")
        self.poller = self.watch(*addresses, more=["--record", self.file, *more])
        self.observe(baseline)

    def observe(self, seconds):
        assert_stays(self.poller.running, "the recording continues", seconds, every=0.1)

    def expect(self, cause, *culprits):
        self.wait_cause(self.poller, cause, *culprits)
        self.observe(15)

    def expect_recovery(self):
        def is_resolved():
            resolved = {event["id"] for event in self.poller.events("finding", state="resolved")}
            return all(finding["id"] in resolved
                       for finding in active_problems(self.poller.events("finding")))
        wait_until(is_resolved, "all findings are resolved", INCIDENT_TIMEOUT)
        self.observe(10)

    def expect_no_problem(self):
        self.observe(20)
        self.assert_no_problem_reported(self.poller)

    def heal(self, peers):
        for peer in peers:
            self.hosts().rules(host_of(peer))

    def drop_at_router(self, host, condition=""):
        for field in ("saddr", "daddr"):
            self.hosts().add_router_rule(f"ip {field} {host} {condition} drop")

    def save(self):
        """Ends the recording, and stores it with small pages and without a write-ahead log."""
        self.poller.signal(signal.SIGINT)
        self.poller.wait_exit()
        with contextlib.closing(sqlite3.connect(self.file, isolation_level=None)) as database:
            database.executescript("PRAGMA journal_mode = DELETE; PRAGMA page_size = 512; VACUUM")
        name = self.id().rsplit(".test_", 1)[1]
        shutil.copyfile(self.file, os.path.join(INCIDENTS, name + ".swimscope"))

    def go_cluster(self, size):
        peers = []
        for number in range(1, size + 1):
            peers.append(GoPeer(f"n{number}", self.network.address(),
                                peers[0].address if peers else None, timing="lan"))
        wait_converged(peers, {peer.name for peer in peers})
        return peers

    def nomad_cluster(self):
        servers = []
        for name in ("n1", "n2", "n3"):
            servers.append(NomadAgent(name, self.network.address(), self.scratch,
                                      [server.address for server in servers[:1]], expect=3))
        wait_converged(servers, {server.name + ".global" for server in servers})
        servers[0].wait_leader()
        return servers

    def alertmanager_cluster(self, *titles):
        managers = []
        for title in titles:
            managers.append(Alertmanager(title, self.network.address(), self.scratch,
                                         [manager.address for manager in managers[:1]]))
        for manager in managers:
            manager.wait_peers({peer.name for peer in managers})
        return managers

    def ring(self, *states):
        peers = []
        for number, state in enumerate(states, 1):
            peers.append(DskitPeer(f"n{number}", self.network.address(),
                                   peers[0].address if peers else None, state=state))
        for peer in peers:
            wait_until(lambda p=peer: len(CliRun("members", p.address).of("ringInstance")) ==
                       len(peers), "the ring has formed", every=2)
        return peers

    def test_go_node_killed(self):
        peers = self.go_cluster(5)
        self.start(peers[0].address)
        peers[3].kill()
        self.expect("dead", "n4")
        self.wait_reaped(peers[0], "n4")
        self.observe(15)
        self.save()

    def test_go_node_frozen_and_resumed(self):
        peers = self.go_cluster(5)
        self.start(peers[0].address)
        peers[2].stop()
        self.wait_cause(self.poller, "hung", "n3")
        peers[2].resume()
        self.expect_recovery()
        self.save()

    def test_go_graceful_leave(self):
        peers = self.go_cluster(4)
        self.start(peers[0].address)
        peers[3].write_line("leave")
        self.poller.wait_event("verdict", node="n4", verdict="left")
        peers[3].kill()
        self.expect_no_problem()
        self.save()

    def test_go_duplicate_name(self):
        peers = self.go_cluster(3)
        twin = GoPeer("n3", self.network.address(), peers[0].address, timing="lan")
        self.start(peers[0].address, twin.address)
        self.expect("duplicate-name", "n3")
        self.save()

    def test_go_node_isolated(self):
        peers = self.go_cluster(5)
        self.start(peers[0].address)
        self.cut(peers[:4], peers[4:])
        self.expect("isolated", "n5")
        self.save()

    def test_go_link_broken(self):
        peers = self.go_cluster(5)
        self.start(peers[0].address)
        self.cut(peers[1:2], peers[2:3])
        self.expect("link-broken")
        self.save()

    def test_go_tcp_blocked(self):
        peers = self.go_cluster(4)
        self.start(peers[0].address)
        self.hosts().add_rule(host_of(peers[2]), f"tcp dport {PORT} drop", hook="input")
        self.expect("tcp-blocked", "n3")
        self.save()

    def test_serf_partition_heals(self):
        agents = self.serf_cluster(7)
        self.start(agents[0].address)
        self.cut(agents[:4], agents[4:])
        self.expect("partition")
        self.heal(agents)
        self.expect_recovery()
        self.save()

    def test_serf_partial_partition(self):
        agents = self.serf_cluster(8)
        self.start(agents[0].address)
        self.cut(agents[:4], agents[5:])
        self.expect("partial-partition")
        self.save()

    def test_serf_dead_node_then_partition(self):
        agents = self.serf_cluster(7)
        self.start(agents[0].address)
        agents[6].kill()
        self.expect("dead", "n7")
        self.observe(15)
        self.cut(agents[:3], agents[3:6])
        self.expect("partition")
        self.save()

    def test_serf_dead_node_then_local_outage(self):
        agents = self.serf_cluster(5)
        self.start(agents[0].address)
        agents[4].kill()
        self.expect("dead", "n5")
        hosts = self.hosts()
        hosts.add_rule(hosts.CONSOLE, "drop", hook="input")
        self.expect("connection-lost")
        hosts.on(hosts.CONSOLE, "nft", "flush", "ruleset")
        self.observe(30)
        self.save()

    def test_serf_dead_node_pruned(self):
        agents = self.serf_cluster(4)
        self.start(agents[0].address)
        agents[2].kill()
        agents[3].kill()
        self.expect("dead", "n3", "n4")
        self.wait_reaped(agents[0], "n3", "n4")
        agents[0].rpc("force-leave", "-prune", "n3")
        self.observe(130)
        self.save()

    def test_serf_mtu_black_hole(self):
        agents = self.serf_cluster(8)
        # Incompressible tags make a member list larger than one TCP segment.
        for number, agent in enumerate(agents):
            padding = base64.b64encode(random.Random(number).randbytes(300)).decode()
            agent.rpc("tags", f"-set=pad={padding}")
        wait_until(lambda: all("pad" in member["tags"] for agent in agents
                               for member in agent.members().values()), "the tags have spread")
        self.start(agents[0].address)
        self.drop_at_router(host_of(agents[3]), "meta length > 1280")
        self.expect("mtu", "n4")
        self.save()

    def test_serf_slow_node(self):
        agents = self.serf_cluster(6)
        self.start(agents[0].address)
        self.addCleanup(self.hosts().delay(host_of(agents[5]), 0.3).close)
        self.expect("slow-node", "n6")
        self.save()

    def test_serf_lossy_node(self):
        agents = self.serf_cluster(6)
        self.start(agents[0].address)
        self.drop_at_router(host_of(agents[3]), "numgen random mod 100 < 25")
        self.expect("packet-loss", "n4")
        self.save()

    def test_serf_lossy_link_of_this_host(self):
        self.start(self.serf_cluster(8)[0].address)
        self.drop_at_router(self.hosts().CONSOLE, "numgen random mod 100 < 20")
        self.expect("local-packet-loss")
        self.save()

    def test_serf_udp_blocked(self):
        agents = self.serf_cluster(4)
        self.start(agents[0].address)
        self.hosts().rules(host_of(agents[2]),
                           f"ip saddr {address_set(agents)} meta l4proto udp drop")
        self.expect("udp-blocked", "n3")
        self.save()

    def test_serf_node_stalls(self):
        agents = self.serf_cluster(6)
        self.start(agents[0].address)
        for _ in range(25):
            agents[3].stop()
            self.observe(2)
            agents[3].resume()
            self.observe(1)
        self.assertTrue(self.find_active(self.poller, "stalls", "n4"),
                        describe(self.poller.events("finding")))
        self.save()

    def test_serf_out_of_file_descriptors(self):
        agents = self.serf_cluster(4)
        self.start(agents[0].address)
        resource.prlimit(agents[2].pid, resource.RLIMIT_NOFILE, (3, 3))
        self.expect("fd-exhaustion", "n3")
        self.save()

    def test_serf_crash_loop(self):
        agents = self.serf_cluster(4)
        self.start(agents[0].address)
        for _ in range(4):
            agents[3].kill()
            self.observe(12)
            agents[3] = SerfAgent("n4", host_of(agents[3]), [agents[0].address], timing="lan")
            self.observe(10)
        self.expect("crash-loop", "n4")
        self.save()

    def test_serf_restart_with_another_key(self):
        key = new_key()
        agents = self.serf_cluster(4, key=key)
        self.start(agents[0].address, more=["--key", key])
        agents[2].kill()
        SerfAgent("n3", host_of(agents[2]), key=new_key(), timing="lan")
        self.expect("key-mismatch", "n3")
        self.save()

    def test_serf_nodes_replaced(self):
        agents = self.serf_cluster(6)
        self.start(agents[0].address)
        for old in agents[3:]:
            old.kill()
            SerfAgent("new-" + old.name, host_of(old), [agents[0].address], timing="lan")
            self.observe(15)
        self.poller.wait_event("replaced")
        self.expect_recovery()
        self.save()

    def test_consul_quorum_lost(self):
        _, second, third, client = self.consul_cluster(clients=1)
        self.start(client.address)
        second.kill()
        third.kill()
        self.expect("no-quorum")
        self.save()

    def test_consul_server_removed_by_autopilot(self):
        _, second, _, client = self.consul_cluster(clients=1)
        self.start(client.address)
        second.kill()
        client.wait_status("n2", "left", INCIDENT_TIMEOUT)
        self.expect("dead", "n2")
        self.save()

    def test_consul_servers_in_bootstrap_mode(self):
        self.start(self.consul_cluster(config={"server": True, "bootstrap": True})[0].address)
        self.expect("bootstrap-mismatch")
        self.save()

    def test_consul_client_isolated_and_healed(self):
        agents = self.consul_cluster(clients=2)
        self.start(agents[0].address)
        self.cut(agents[:4], agents[4:])
        self.expect("isolated", "n5")
        self.heal(agents)
        self.expect_recovery()
        self.save()

    def test_consul_healthy_lan_and_wan_pools(self):
        agents = self.consul_cluster()
        wait_until(lambda: all(len(agent.members(wan=True)) == 3 for agent in agents),
                   "the WAN pool has formed")
        self.start(agents[0].address, agents[0].wan_address)
        self.expect_no_problem()
        self.save()

    def test_nomad_server_advertises_the_docker_bridge(self):
        hosts = self.hosts()
        addresses = [hosts.address() for _ in range(3)]
        for host in (*addresses, hosts.CONSOLE):
            hosts.on(host, "ip", "addr", "add", "172.17.0.1/32", "dev", "lo")
        first = NomadAgent("n1", addresses[0], self.scratch, expect=3)
        NomadAgent("n2", addresses[1], self.scratch, [first.address], expect=3)
        NomadAgent("n3", addresses[2], self.scratch, [first.address], 3, advertise="172.17.0.1")
        wait_until(lambda: len(first.members()) == 3, "all servers have joined")
        self.start(first.address)
        self.expect("bad-advertise-address", "n3.global")
        self.save()

    def test_nomad_quorum_lost_and_restored(self):
        first, *rest = self.nomad_cluster()
        self.start(first.address)
        for server in rest:
            server.kill()
        self.expect("no-quorum")
        for server in rest:
            NomadAgent(server.name, host_of(server), self.scratch, [first.address], expect=3)
        self.expect_recovery()
        self.save()

    def test_nomad_server_host_down(self):
        servers = self.nomad_cluster()
        self.start(servers[0].address)
        self.hosts().unplug(host_of(servers[2]))
        self.expect("dead", "n3.global")
        self.observe(15)
        self.save()

    def test_alertmanager_replica_killed(self):
        managers = self.alertmanager_cluster("am1", "am2", "am3")
        self.start(managers[0].address)
        managers[2].kill()
        self.expect("dead", managers[2].name)
        self.save()

    def test_alertmanager_silence_during_partition(self):
        managers = self.alertmanager_cluster("am1", "am2", "am3", "am4")
        self.start(managers[0].address)
        self.cut(managers[:2], managers[2:])
        managers[0].silence("maintenance")
        self.expect("partition")
        self.heal(managers)
        self.expect_recovery()
        self.save()

    def test_alertmanager_clusters_merge(self):
        first = self.alertmanager_cluster("a1", "a2")
        second = self.alertmanager_cluster("b1", "b2")
        self.start(first[0].address)
        # A replica of one cluster restarts at the former address of a replica of the other.
        first[1].kill()
        second[1].kill()
        Alertmanager("b3", host_of(first[1]), self.scratch, [second[0].address])
        self.expect("merged")
        self.save()

    def test_dskit_ingester_dead_before_the_recording(self):
        peers = self.ring(*["ACTIVE"] * 4)
        peers[2].kill()
        self.wait_reaped(peers[0], "n3")
        self.start(peers[0].address)
        self.expect("ring-unhealthy", "n3")
        self.save()

    def test_dskit_two_ingesters_killed(self):
        peers = self.ring(*["ACTIVE"] * 5)
        self.start(peers[0].address)
        peers[3].kill()
        peers[4].kill()
        self.expect("ring-unhealthy", "n4", "n5")
        self.observe(45)
        self.save()

    def test_dskit_ingester_stuck_leaving(self):
        self.start(self.ring("ACTIVE", "ACTIVE", "ACTIVE", "LEAVING")[0].address)
        self.observe(120)
        self.expect("ring-unhealthy", "n4")
        self.save()

    def test_dskit_partition(self):
        peers = self.ring(*["ACTIVE"] * 5)
        self.start(peers[0].address)
        self.cut(peers[:3], peers[3:])
        self.expect("partition")
        self.save()


def main(build, *names):
    build = os.path.abspath(build)
    environment = {
        "SWIMSCOPE_NODE": f"{build}/bin/swimscope-node",
        "SWIMSCOPE_GOPEER": f"{build}/tests/interop/gopeer",
        "SWIMSCOPE_DSKITPEER": f"{build}/tests/interop/dskitpeer",
        "SWIMSCOPE_HASHICORP": os.path.join(os.path.dirname(build), "hashicorp", "bin"),
        **os.environ, "SWIMSCOPE_PLACE": "hosts",
        "PATH": f"{os.path.dirname(build)}/peers/usr/bin:{os.environ['PATH']}"}

    def record(name):
        run = subprocess.run(
            [sys.executable, "-B", "-m", "unittest", f"record_incidents.Incidents.test_{name}"],
            cwd=HERE, env=environment, capture_output=True, text=True, check=False)
        is_recorded = run.returncode == 0 and ": not run: " not in run.stdout
        print(run.stdout.strip() if is_recorded else run.stdout + run.stderr, flush=True)
        return is_recorded

    names = names or [name.removeprefix("test_") for name in dir(Incidents)
                      if name.startswith("test_")]
    with concurrent.futures.ThreadPoolExecutor(PARALLEL_RECORDINGS) as pool:
        failed = [name for name, ok in zip(names, pool.map(record, names), strict=True) if not ok]
    if failed:
        sys.exit("Cannot record: " + " ".join(failed))


if __name__ == "__main__":
    if len(sys.argv) < 2 or sys.argv[1].startswith("-"):
        sys.exit(__doc__)
    main(*sys.argv[1:])
