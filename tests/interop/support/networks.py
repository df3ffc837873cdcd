"""Test networks: a private loopback range, or (SWIMSCOPE_PLACE=hosts) one network namespace per
host, connected to a router by veth pairs."""

import collections
import ctypes
import fcntl
import json
import os
import select
import socket
import struct
import subprocess
import threading
import time
import unittest

_RESERVE_PORT = 47946
_CLONE_NEWUSER = 0x10000000
_CLONE_NEWNET = 0x40000000
_libc = ctypes.CDLL(None, use_errno=True)


class Unsupported(unittest.SkipTest):
    """Raised if this host cannot run the test. CTest reports the test as skipped."""


def place():
    return os.environ.get("SWIMSCOPE_PLACE", "loopback")


def make_network():
    return Hosts() if place() == "hosts" else Loopback()


def _free_on(address, port):
    for kind in (socket.SOCK_STREAM, socket.SOCK_DGRAM):
        with socket.socket(socket.AF_INET6, kind) as probe:
            try:
                probe.bind((address, port))
            except OSError:
                return False
    return True


class Loopback:
    """A private 127.x.y.0/24, reserved by a listening socket until this process exits."""

    def __init__(self):
        start = os.getpid()
        for step in range(128 * 256):
            number = (start * 257 + step) % (128 * 256)
            prefix = f"127.{64 + number // 256}.{number % 256}"
            guard = socket.socket()
            try:
                guard.bind((f"{prefix}.254", _RESERVE_PORT))
                guard.listen(1)
            except OSError:
                guard.close()
                continue
            self._guard = guard
            self._prefix = prefix
            self._next = 1
            self._next_port = 10000 + number * 5 % 20000
            return
        raise AssertionError("no loopback network is free")

    def release(self):
        self._guard.close()

    def address(self):
        """Returns an unused address on which all TCP and UDP ports are free."""
        if self._next > 250:
            raise AssertionError("this test uses more than 250 addresses")
        address = f"{self._prefix}.{self._next}"
        self._next += 1
        return address

    def endpoint6(self):
        """Returns (IPv6 address, port). IPv6 has one loopback address, so the ports differ."""
        for _ in range(1000):
            self._next_port += 1
            if _free_on("::1", self._next_port):
                return "::1", self._next_port
        raise AssertionError("no port of ::1 is free")

    def enter(self, _address):
        """Called in a child before exec. Loopback needs no namespace change."""


def _namespace_handle():
    return os.open("/proc/thread-self/ns/net", os.O_RDONLY | os.O_CLOEXEC)


def _become_root_of_a_user_namespace():
    user, group = os.getuid(), os.getgid()
    if _libc.unshare(_CLONE_NEWUSER) != 0:
        return False
    for name, text in (("setgroups", "deny"), ("uid_map", f"0 {user} 1"),
                       ("gid_map", f"0 {group} 1")):
        with open(f"/proc/self/{name}", "w", encoding="ascii") as file:
            file.write(text)
    return True


def _unshare():
    """Moves this thread into a new network namespace and returns its handle."""
    if _libc.unshare(_CLONE_NEWNET) != 0:
        raise Unsupported("cannot create a network namespace: " + os.strerror(ctypes.get_errno()))
    return _namespace_handle()


def _home():
    """Returns the namespace that the runner restores afterward. A non-root user first enters a user
    namespace and cannot return to the host's network, so it gets an empty namespace."""
    before = _namespace_handle()
    if _libc.unshare(_CLONE_NEWNET) == 0:
        _libc.setns(before, _CLONE_NEWNET)
        return before
    os.close(before)
    if os.getuid() != 0 and _become_root_of_a_user_namespace():
        return _unshare()
    raise Unsupported("cannot create a network namespace without root: " +
                      os.strerror(ctypes.get_errno()))


def _tool(*command, text="", may_fail=False):
    try:
        result = subprocess.run(command, input=text, capture_output=True, text=True, check=False)
    except FileNotFoundError:
        raise Unsupported(f"the program {command[0]} is not installed") from None
    if result.returncode != 0 and not may_fail:
        raise AssertionError(f"{' '.join(command)}: {result.stderr.strip()}\n{text}")
    return result


class _DelayLine:
    """A TUN device in the current namespace that returns each packet after a fixed delay. It
    replaces netem, which many container kernels lack."""

    _TUNSETIFF = 0x400454CA
    _IFF_TUN_NO_PI = 0x1001

    def __init__(self, device, seconds):
        try:
            self._device = os.open("/dev/net/tun", os.O_RDWR | os.O_CLOEXEC)
        except OSError as error:
            raise Unsupported(f"cannot create a TUN device: {error}") from None
        fcntl.ioctl(self._device, self._TUNSETIFF,
                    struct.pack("16sH22x", device.encode(), self._IFF_TUN_NO_PI))
        self._closed = threading.Event()
        self._thread = threading.Thread(target=self._relay, args=(seconds,), daemon=True)
        self._thread.start()

    def _relay(self, seconds):
        queue = collections.deque()
        while not self._closed.is_set():
            timeout = max(0, queue[0][0] - time.monotonic()) if queue else seconds
            if select.select([self._device], [], [], timeout)[0]:
                queue.append((time.monotonic() + seconds, os.read(self._device, 65536)))
            while queue and queue[0][0] <= time.monotonic():
                os.write(self._device, queue.popleft()[1])

    def close(self):
        self._closed.set()
        self._thread.join()
        os.close(self._device)


class Hosts:
    """A router and its hosts in anonymous network namespaces.

    The kernel removes each namespace with its last process, even if the runner is killed. The
    runner is the host CONSOLE, which faults never affect. The hosts are routed, not bridged,
    because all namespaces share one neighbor table, and several bridges with 30 hosts each overflow
    it."""

    CONSOLE = "10.99.0.254"
    _GATEWAY = "169.254.1.1"

    def __init__(self):
        self._home = _home()
        self._handles = {}
        self._ports = {}
        self._count = 0
        # Never continue in a partially created network.
        try:
            self._router = self._handles[self._GATEWAY] = _unshare()
            self._route()
            self._console = self._attach(self.CONSOLE, "fd99::fe")
            self._switch_to(self._console)
        except BaseException:
            self.release()
            raise

    def release(self):
        self._switch_to(self._home)
        for handle in {self._home, getattr(self, "_router", None), *self._handles.values()}:
            if handle is not None:
                os.close(handle)
        self._handles.clear()

    def address(self):
        """Creates a host and returns its address."""
        self._count += 1
        if self._count > 250:
            raise AssertionError("this test uses more than 250 hosts")
        address = f"10.99.0.{self._count}"
        self._attach(address, f"fd99::{self._count:x}")
        self._switch_to(self._console)
        return address

    def endpoint6(self):
        """Creates a host and returns (IPv6 address, port)."""
        self.address()
        return f"fd99::{self._count:x}", 7946

    def link_local_pair(self):
        """Creates a host and returns its link-local address and the router's, each with a zone
        ID."""
        host = self.address()
        port = f"port{len(self._handles)}"
        self.on(host, "ip", "addr", "add", "fe80::2/64", "dev", "eth0", "nodad")
        self._handles["fe80::2%eth0"] = self._handles[host]
        self._handles[f"fe80::1%{port}"] = self._router
        return "fe80::2%eth0", f"fe80::1%{port}"

    def enter(self, address):
        """Called in a child before exec. Moves the child to the host of `address`."""
        handle = self._handles.get(address)
        if handle is not None and _libc.setns(handle, _CLONE_NEWNET) != 0:
            raise OSError(ctypes.get_errno(), f"cannot enter the namespace of {address}")

    def rules(self, address, *rules):
        """Replaces the nftables input rules of a host. Without arguments, removes all rules."""
        text = "flush ruleset\n"
        if rules:
            text += ("add table inet faults\nadd chain inet faults input "
                     "{ type filter hook input priority 0; }\n"
                     f"add rule inet faults input ip saddr {self.CONSOLE} accept\n")
            text += "".join(f"add rule inet faults input {rule}\n" for rule in rules)
        done = self.on(address, "nft", "-f", "-", text=text, may_fail=True)
        if done.returncode != 0:
            raise Unsupported(f"cannot set nftables rules in a namespace: {done.stderr.strip()}")

    def add_rule(self, address, rule, hook="output"):
        """Adds an nftables rule to the given hook of a host and keeps the existing rules."""
        self.on(address, "nft", "-f", "-", text="add table inet extra\n"
                f"add chain inet extra {hook} {{ type filter hook {hook} priority 0; }}\n"
                f"add rule inet extra {hook} {rule}\n")

    def add_router_rule(self, rule):
        """Adds an nftables rule for the packets that the router forwards, including the
        console's. The sender of a dropped packet gets no error."""
        self.add_rule(self._GATEWAY, rule, "forward")

    def masquerade(self, address):
        """Moves a host into a private subnet behind the router's NAT."""
        private, public = "172.20.0.2", "10.99.0.253"
        self.unplug(address)
        self.plug(address, private)
        self.on(self._GATEWAY, "ip", "addr", "add", public, "dev", "lo")
        self.on(self._GATEWAY, "nft", "-f", "-", text="add table ip nat\n"
                "add chain ip nat out { type nat hook postrouting priority srcnat; }\n"
                f"add rule ip nat out ip saddr {private} snat to {public}\n")
        self.add_router_rule(f"ip daddr {private} ct state != established drop")

    def delay(self, address, seconds):
        """Delays the IPv4 packets to and from one host. The caller must close the result."""
        self._switch_to(self._router)
        try:
            line = _DelayLine("delay0", seconds)
            for name in ("all", "delay0"):
                with open(f"/proc/sys/net/ipv4/conf/{name}/rp_filter", "w",
                          encoding="ascii") as file:
                    file.write("0")
            _tool("ip", "-batch", "-", text="link set delay0 up\n"
                  "route add default dev delay0 table 100\n"
                  "rule add pref 1 iif delay0 lookup main\n"
                  f"rule add pref 2 to {address} lookup 100\n"
                  f"rule add pref 3 from {address} lookup 100\n")
        finally:
            self._switch_to(self._console)
        return line

    def count_bytes(self, address):
        """Returns the number of bytes that a host has sent and received, including headers."""
        link = json.loads(self.on(address, "ip", "-s", "-j", "link", "show", "eth0").stdout)[0]
        return link["stats64"]["rx"]["bytes"] + link["stats64"]["tx"]["bytes"]

    def on(self, address, *command, text="", may_fail=False):
        """Runs a short command on a host."""
        self._switch_to(self._handles[address])
        try:
            return _tool(*command, text=text, may_fail=may_fail)
        finally:
            self._switch_to(self._console)

    def unplug(self, address):
        """Takes the host's interface down and removes its addresses."""
        self.on(address, "ip", "-batch", "-", text="link set eth0 down\naddr flush dev eth0\n")

    def plug(self, address, other):
        """Connects the host `address` under the new source address `other`. A host that was not
        unplugged also keeps its old address."""
        self._switch_to(self._router)
        _tool("ip", "route", "replace", f"{other}/32", "dev", self._ports[address])
        self._switch_to(self._console)
        self.on(address, "ip", "-batch", "-", text="link set eth0 up\n"
                f"addr add {other}/32 dev eth0\nroute replace {self._GATEWAY} dev eth0\n"
                f"route replace default via {self._GATEWAY} dev eth0 src {other}\n")

    def _route(self):
        _tool("ip", "link", "set", "lo", "up")
        try:
            for switch in ("ipv4/ip_forward", "ipv6/conf/all/forwarding"):
                with open(f"/proc/sys/net/{switch}", "w", encoding="ascii") as file:
                    file.write("1")
        except OSError as error:
            raise Unsupported(f"cannot enable IP forwarding in a namespace: {error}") from None

    def _attach(self, address, address6):
        """Creates a host behind the router and leaves this thread in its namespace."""
        handle = _unshare()
        self._handles[address] = self._handles[address6] = handle
        port = self._ports[address] = f"port{len(self._handles)}"
        result = _tool(
            "ip", "-batch", "-", may_fail=True, text="link set lo up\n"
            f"link add eth0 type veth peer name {port} "
            f"netns /proc/{os.getpid()}/fd/{self._router}\n"
            f"addr add {address}/32 dev eth0\naddr add {address6}/128 dev eth0 nodad\n"
            "link set eth0 up\n")
        if result.returncode != 0:
            raise Unsupported(f"cannot create a veth pair: {result.stderr.strip()}")
        self._switch_to(self._router)
        _tool("ip", "-batch", "-", text=f"link set {port} up\n"
              f"addr add {self._GATEWAY}/32 dev {port}\naddr add fe80::1/64 dev {port} nodad\n"
              f"route add {address}/32 dev {port}\nroute add {address6}/128 dev {port}\n")
        self._switch_to(handle)
        _tool("ip", "-batch", "-", text=f"route add {self._GATEWAY} dev eth0\n"
              f"route add default via {self._GATEWAY} dev eth0 src {address}\n"
              f"route add default via fe80::1 dev eth0 src {address6}\n")
        return handle

    def _switch_to(self, handle):
        if _libc.setns(handle, _CLONE_NEWNET) != 0:
            raise OSError(ctypes.get_errno(), "cannot enter a network namespace")
