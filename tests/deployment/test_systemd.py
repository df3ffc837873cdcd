"""The service under a real systemd, set up with the examples of docs/guides/service.md."""

import base64
import re
import shutil
import socket
import textwrap
import types
from pathlib import Path

from commands import NODE, Daemon, SandboxCase, run, try_run, write_file
from support.harness import Process, wait_until
from support.service import ROOT, Prometheus, fetch

MACHINE = Path("/var/lib/machine")
CONFIG = MACHINE / "etc/swimscope/swimscope.toml"
EXAMPLE_CONFIG = ROOT / "packaging/service/swimscope.toml"
ADDRESS = "127.0.0.1:9946"
SEED_HOSTS = ("10.0.0.5", "10.0.0.6")
KEY = base64.b64encode(b"first-gossip-key").decode()
# The files of the Debian package that the service needs.
PACKAGE = {
    NODE: "usr/bin/swimscope-node",
    "packaging/service/swimscope.service": "usr/lib/systemd/system/swimscope.service",
    "packaging/service/alerts.yml": "usr/share/swimscope/alerts.yml",
    "packaging/debian/swimscope-node.sysusers": "usr/lib/sysusers.d/swimscope-node.conf",
    "packaging/debian/swimscope-node.tmpfiles": "usr/lib/tmpfiles.d/swimscope-node.conf",
}


def documented(language):
    """Returns the first code block of docs/guides/service.md in this language."""
    text = (ROOT / "docs/guides/service.md").read_text(encoding="utf-8")
    return textwrap.dedent(re.search(rf"```{language}\n(.*?) *```", text, re.DOTALL)[1])


def create_machine():
    """Creates a root with an overlay of /usr, a minimal /etc and the files of the package."""
    run("mkdir", "-p", MACHINE / "usr", MACHINE / "etc", "/var/lib/upper", "/var/lib/work")
    run("mount", "-t", "overlay", "-o", "lowerdir=/usr,upperdir=/var/lib/upper,workdir=/var/lib/work",
        "overlay", MACHINE / "usr")
    for name in ("bin", "sbin", "lib", "lib64"):
        (MACHINE / name).symlink_to(f"usr/{name}")
    for name in ("os-release", "alternatives", "ld.so.cache", "pam.d", "security", "login.defs"):
        run("cp", "-a", f"/etc/{name}", MACHINE / "etc")
    write_file(MACHINE / "etc/passwd", "root:x:0:0::/root:/bin/sh\nalice:x:1000:1000::/:/bin/sh\n")
    write_file(MACHINE / "etc/group", "root:x:0:\nalice:x:1000:\n")
    write_file(MACHINE / "etc/machine-id", run("openssl", "rand", "-hex", "16"))
    for source, target in PACKAGE.items():
        run("install", "-D", "-m", "755" if source == NODE else "644", ROOT / source, MACHINE / target)
    run("install", shutil.which("promtool"), MACHINE / "usr/bin")


def boot_machine():
    """Returns the command prefix that runs a shell script in the machine."""
    nspawn = Daemon("systemd-nspawn", f"--directory={MACHINE}", "--boot", "--register=no",
                    "--keep-unit", "--console=pipe", "--resolv-conf=off", "--timezone=off",
                    "--link-journal=no", "--rlimit=NOFILE=1024:4096", "systemd.unit=multi-user.target")
    pid = nspawn.wait_until(lambda: try_run("pgrep", "-P", str(nspawn.pid), "-x", "systemd").stdout)
    shell = ("nsenter", "--all", "--target", pid.strip(), "sh", "-ec")
    nspawn.wait_until(lambda: try_run(*shell, "systemctl is-active multi-user.target").returncode == 0)
    return shell


def wait_metric(line):
    wait_until(lambda: line in fetch(f"http://{ADDRESS}/metrics")[1].splitlines(), line)


class SystemdTest(SandboxCase):
    @classmethod
    def setUpClass(cls):
        for host in SEED_HOSTS:
            run("ip", "address", "add", host, "dev", "lo")
        create_machine()
        cls.shell = boot_machine()

    def setUp(self):
        for host in SEED_HOSTS:
            agent = Process(host, ["serf", "agent", f"-node={host}", f"-bind={host}:8301",
                                   f"-rpc-addr={host}:7373", f"-encrypt={KEY}",
                                   f"-join={SEED_HOSTS[0]}:8301"], host)
            agent.wait(lambda line: "Join completed" in line, "the join")
        defaults = EXAMPLE_CONFIG.read_text(encoding="utf-8").partition("\n[[cluster]]")[0]
        self.config = f"{defaults}\n{documented('toml')}"
        write_file(CONFIG, self.config)
        write_file(MACHINE / "consul-dc1.keys", KEY)
        self.addCleanup(self.sh, "systemctl disable --now swimscope; systemctl reset-failed")
        self.sh(documented("sh").replace("sudo ", ""))
        wait_metric('swimscope_nodes{cluster="consul-dc1",verdict="alive"} 2')

    def sh(self, script):
        return run(*self.shell, script)

    def assert_fails(self, script):
        self.assertNotEqual(try_run(*self.shell, script).returncode, 0, script)

    def wait_log(self, text):
        wait_until(lambda: text in self.sh("journalctl -u swimscope"), text)

    def test_the_documented_setup_works(self):
        wait_metric('swimscope_history_persistent{cluster="consul-dc1"} 1')
        self.sh("test -s /var/lib/swimscope/consul-dc1.swimscope")
        write_file(MACHINE / "prometheus.yml", documented("yaml"))
        self.assertIn("1 rule files found", self.sh("promtool check config prometheus.yml"))

    def test_the_group_can_attach_but_cannot_read_the_keys(self):
        as_alice = "setpriv --reuid alice --regid alice --init-groups"
        attach = f"{as_alice} swimscope-node status --attach consul-dc1"
        self.assert_fails(attach)
        self.sh("usermod -aG swimscope alice")
        self.assertIn("10.0.0.6:8301", self.sh(attach))
        self.assert_fails(f"{as_alice} cat /etc/swimscope/keys/consul-dc1.keys")

    def test_reload_applies_a_change(self):
        pid = self.sh("systemctl show -p MainPID swimscope")
        write_file(CONFIG, self.config.replace('"consul-dc1"', '"renamed"'))
        self.sh("systemctl reload swimscope")
        wait_metric('swimscope_cluster_up{cluster="renamed"} 1')
        self.assertEqual(self.sh("systemctl show -p MainPID swimscope"), pid)

    def test_failed_reload_keeps_the_configuration_and_starts_an_alert(self):
        prometheus = Prometheus("127.0.0.1", self.scratch, types.SimpleNamespace(address=ADDRESS))
        alert = 'ALERTS{alertname="SwimscopeReloadFailed"}'
        for setting in ("typo = 1", 'folder = "/usr/history"'):
            with self.subTest(setting=setting):
                write_file(CONFIG, self.config.replace("[history]", f"[history]\n{setting}"))
                self.assert_fails("systemctl reload swimscope")
                wait_until(lambda: prometheus.query(alert), "the alert is pending")
                wait_metric('swimscope_history_persistent{cluster="consul-dc1"} 1')
                write_file(CONFIG, self.config)
                self.sh("systemctl reload swimscope")
                wait_until(lambda: not prometheus.query(alert), "the alert ends")

    def test_restart_fails_with_an_invalid_file(self):
        write_file(CONFIG, "typo = 1\n" + self.config)
        self.assert_fails("systemctl restart swimscope")
        self.wait_log("swimscope.toml:1: Unknown key")
        self.sh("systemctl is-failed swimscope")
        write_file(CONFIG, self.config)
        self.sh("systemctl restart swimscope")
        wait_metric('swimscope_cluster_up{cluster="consul-dc1"} 1')

    def test_restart_fails_if_the_port_is_in_use(self):
        write_file(CONFIG, 'listen = "127.0.0.1:9947"\n' + self.config)
        with socket.create_server(("127.0.0.1", 9947)):
            self.assert_fails("systemctl restart swimscope")
        self.wait_log("Cannot listen on 127.0.0.1:9947")
