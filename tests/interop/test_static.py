"""The static CLI in a root directory that contains no other file."""

import base64
import os
import shutil
import subprocess
from pathlib import Path

from support.harness import TIMEOUT, Case, JsonProcess, built, unavailable
from support.name_server import NameServer
from support.networks import Unsupported
from support.peers import PORT, SerfAgent, wait_converged
from support.schema import parse_line, select

KEY = base64.b64encode(b"thirty-two bytes of a gossip key").decode()


class StaticTest(Case):
    PLACES = ("hosts",)

    def setUp(self):
        if "SWIMSCOPE_NODE_STATIC" not in os.environ:
            unavailable("this build has no swimscope-node-static (see the output of CMake)")
        self.root = Path(self.scratch, "root")
        self.root.mkdir()
        shutil.copy(built("SWIMSCOPE_NODE_STATIC", "swimscope-node-static"), self.root / "node")
        self.chroot = shutil.which("chroot", path=os.defpath + ":/usr/sbin:/sbin")
        probe = subprocess.run([self.chroot, "/", "true"], capture_output=True, text=True,
                               check=False)
        if probe.returncode != 0:
            raise Unsupported(probe.stderr.strip())
        self.host = self.network.address()
        self.agent = SerfAgent("a", self.host, key=KEY)

    def command(self, *arguments):
        return ["env", "-i", f"SWIMSCOPE_KEYS={KEY}", self.chroot, str(self.root), "/node",
                *arguments]

    def run_node(self, *arguments):
        return subprocess.run(self.command(*arguments), input="", capture_output=True, text=True,
                              timeout=TIMEOUT, check=False)

    def read_events(self, event, *arguments):
        done = self.run_node(*arguments, "--json")
        self.assertEqual(done.returncode, 0, done.stdout + done.stderr)
        return select([parse_line(line) for line in done.stdout.splitlines()], event)

    def assert_reads_members(self, *arguments):
        rows = self.read_events("memberList", "members", *arguments)[0]["members"]
        self.assertEqual([(row["node"], row["address"]) for row in rows],
                         [("a", self.agent.address)])

    def write_file(self, path, text):
        (self.root / path).parent.mkdir(exist_ok=True)
        (self.root / path).write_text(text, encoding="ascii")

    def start_name_server(self, config):
        server = NameServer(self.network.CONSOLE, {
            "seed.example": [self.host], "_gossip._tcp.example": [("seed.example", PORT)]})
        self.addCleanup(server.close)
        self.write_file(config, f"nameserver {self.network.CONSOLE}\nsearch example\n")

    def test_records_an_encrypted_cluster(self):
        self.read_events("verdict", "status", self.agent.address, "--expect", "1",
                         "--record", "/a.swimscope")
        self.assertEqual(sorted(os.listdir(self.root)), ["a.swimscope", "node"])
        rows = self.read_events("verdict", "replay", "/a.swimscope")
        self.assertEqual({row["node"] for row in rows}, {"a"})

    def test_reads_a_capture(self):
        shutil.copy(Path(__file__).parent.parent / "vectors/pcap/ipv6_any.pcap", self.root)
        rows = self.read_events("message", "replay", "/ipv6_any.pcap")
        self.assertEqual([row["origin"] for row in rows], ["n2", "n1"])

    def test_joins_and_leaves(self):
        node = JsonProcess("static", self.command("--json", "--name", "static", "--join",
                                                  self.agent.address), self.network.address())
        wait_converged([self.agent], {"a", "static"})
        node.write_line("quit")
        self.assertEqual(node.wait_exit(), 0)

    def test_resolves_names_through_resolv_conf(self):
        self.start_name_server("etc/resolv.conf")
        self.assert_reads_members(f"seed.example:{PORT}")
        for prefix in ("", "dnssrv+", "dnssrvnoa+"):
            self.assert_reads_members(prefix + "_gossip._tcp.example")
        # A name without a dot uses UDP and the search domain.
        self.assert_reads_members(f"seed:{PORT}")

    def test_resolves_names_through_dns_config(self):
        self.start_name_server("dns.conf")
        self.assert_reads_members(f"seed.example:{PORT}", "--dns-config", "/dns.conf")
        self.assert_reads_members("_gossip._tcp.example", "--dns-config", "/dns.conf")

    def test_resolves_names_through_the_hosts_file(self):
        self.write_file("etc/hosts", f"{self.host} seed seed.example\n")
        self.assert_reads_members(f"seed:{PORT}")
        self.assert_reads_members(f"seed.example:{PORT}")

    def test_reports_a_name_that_cannot_be_resolved(self):
        done = self.run_node("members", f"seed.example:{PORT}")
        self.assertGreater(done.returncode, 0)
        self.assertIn("cannot resolve seed.example", done.stdout + done.stderr)

    def test_ignores_the_openssl_configuration_of_the_host(self):
        self.write_file("openssl.cnf", "openssl_conf = init\n[init]\nalg_section = algorithms\n"
                        "[algorithms]\ndefault_properties = fips=yes\n")
        command = self.command("members", self.agent.address)
        command.insert(2, "OPENSSL_CONF=/openssl.cnf")
        done = subprocess.run(command, capture_output=True, text=True, timeout=TIMEOUT, check=False)
        self.assertEqual(done.returncode, 0, done.stdout + done.stderr)
