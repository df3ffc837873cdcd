"""The capture of a normal user through the real pkexec. The `pkexec` stage runs this module in new
network, mount and PID namespaces, with a private system bus and polkitd."""

import os
import subprocess
import unittest
from pathlib import Path

from support.capture_host import (HELPER, CaptureHost, as_user, install, list_capture_processes,
                                  wait_for_no_capture_process)
from support.harness import Case, wait_until
from support.peers import GoPeer, wait_converged

FOLDER = Path("/run/swimscope")
RULE = f"""polkit.addRule(function(action, subject) {{
    if (action.id == "org.freedesktop.policykit.exec" && subject.user == "nobody" &&
        action.lookup("program") == "{FOLDER / HELPER}") {{
        return polkit.Result.YES;
    }}
}});
"""


def is_polkit_ready():
    return "true" in subprocess.run(
        ["dbus-send", "--system", "--print-reply", "--dest=org.freedesktop.DBus", "/",
         "org.freedesktop.DBus.NameHasOwner", "string:org.freedesktop.PolicyKit1"],
        capture_output=True, text=True, check=True).stdout


def setUpModule():
    # Outside the namespaces, the mounts would hide the host's folders.
    if os.getpid() != 1:
        raise AssertionError("run this module with: packaging/test --full pkexec")
    subprocess.run(["ip", "link", "set", "lo", "up"], check=True)
    for folder in ("/run", "/etc/polkit-1/rules.d"):
        subprocess.run(["mount", "-t", "tmpfs", "-o", "mode=755", "tmpfs", folder], check=True)
    Path("/run/dbus").mkdir()
    FOLDER.mkdir()
    install(FOLDER)
    Path("/etc/polkit-1/rules.d/swimscope.rules").write_text(RULE)
    subprocess.run(["dbus-daemon", "--system", "--fork", "--nopidfile"], check=True)
    polkit = subprocess.Popen(["/usr/lib/polkit-1/polkitd", "--no-debug"])
    unittest.addModuleCleanup(polkit.wait)
    unittest.addModuleCleanup(polkit.kill)
    wait_until(is_polkit_ready, "polkitd")


class PkexecTest(Case):
    def start_session(self, user):
        self.a = GoPeer("a", self.network.address())
        self.b = GoPeer("b", self.network.address(), self.a.address)
        wait_converged([self.a, self.b], set("ab"))
        return CaptureHost(self.a.address, "ab", prefix=as_user(user), folder=FOLDER)

    def test_an_authorized_user_captures_until_a_stop_or_a_kill(self):
        host = self.start_session("nobody")
        host.request("start", "running")
        host.send_and_wait(self.a, self.b, 10)
        owners = {Path(command[0]).name: Path(f"/proc/{pid}/status").read_text()
                  for pid, command in list_capture_processes()}
        self.assertIn("\nUid:\t0\t", owners["bash"])
        self.assertNotIn("\nUid:\t0\t", owners["tcpdump"])
        self.assertEqual(host.request("stop", "off")["error"], "")
        wait_for_no_capture_process()

        host.request("start", "running")
        host.kill()
        wait_for_no_capture_process()

    def test_another_user_is_refused(self):
        host = self.start_session("daemon")
        self.assertIn("no polkit agent is running", host.request("start", "off")["error"])
        wait_for_no_capture_process()
