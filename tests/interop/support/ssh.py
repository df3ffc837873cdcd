"""A real OpenSSH server with its own keys and cache folder."""

import contextlib
import os
import signal
import subprocess
from pathlib import Path

from support.harness import TIMEOUT, Process, program, unavailable


def _read_proc(pid, name):
    """Returns an empty string if the process has exited."""
    try:
        return Path(f"/proc/{pid}/{name}").read_text(encoding="utf-8")
    except OSError:
        return ""


def _descendants(pid):
    children = [int(child) for child in _read_proc(pid, f"task/{pid}/children").split()]
    return children + [descendant for child in children for descendant in _descendants(child)]


def _with_privilege_separation(folder):
    """Returns a command prefix that provides the user and the folder without which sshd refuses to
    start. Both exist only in a new mount namespace."""
    users = Path(folder, "passwd")
    users.write_text("root:x:0:0::/root:/bin/sh\nsshd:x:65534:65534::/run/sshd:/bin/false\n",
                     encoding="ascii")
    return ["unshare", "--mount", "sh", "-ec",
            'mount --bind "$0" /etc/passwd; mount -t tmpfs -o mode=755 none /run; mkdir /run/sshd;'
            ' exec "$@"', str(users)]


class SshServer(Process):
    """Listens on `host`. A second server with the same `folder` accepts the same client."""

    def __init__(self, host, folder):
        sshd = program("sshd", "openssh-server")
        if Path("/proc/self/uid_map").read_text().split()[1] != "0":
            unavailable("sshd needs root")
        key = Path(folder, "ssh_key")
        if not key.exists():
            subprocess.run(["ssh-keygen", "-q", "-t", "ed25519", "-N", "", "-f", key], check=True,
                           timeout=TIMEOUT)
        self.cache = Path(folder, "remote-cache")
        self.via = (f"ssh -F /dev/null -i {key} -o BatchMode=yes -o StrictHostKeyChecking=no "
                    f"-o UserKnownHostsFile=/dev/null -o LogLevel=ERROR root@{host}")
        options = [f"ListenAddress={host}", f"AuthorizedKeysFile={key}.pub", "StrictModes=no",
                   "PidFile=none", f"SetEnv=XDG_CACHE_HOME={self.cache} HOME={folder}"]
        # OpenSSH 9.8 and later start helper programs, by default from the installed location.
        for option, name in (("SshdSessionPath", "sshd-session"), ("SshdAuthPath", "sshd-auth")):
            helper = Path(sshd).parent.parent / "lib/openssh" / name
            if helper.exists():
                options.append(f'{option}="{helper}"')
        super().__init__("sshd", [*_with_privilege_separation(folder), sshd, "-D", "-e",
                                  "-f", "/dev/null", "-h", str(key),
                                  *(f"-o{option}" for option in options)], host)
        self.wait(lambda line: "Server listening" in line, "the startup message")

    def engines(self):
        """Returns the PIDs of the remote Swimscope processes."""
        return [pid for pid in _descendants(self.pid)
                if _read_proc(pid, "comm").startswith("swimscope")]

    def kill_with_connections(self):
        """Kills all sshd processes, but not the programs that they run."""
        engines = self.engines()
        for pid in _descendants(self.pid):
            if pid not in engines:
                with contextlib.suppress(ProcessLookupError):
                    os.kill(pid, signal.SIGKILL)
        self.kill()

    def end(self):
        # A connection has its own process group and would keep the server's output open.
        if self.running():
            self.kill_with_connections()
        super().end()
