"""Programs built on the installed library, against Go nodes and Serf agents."""

import os
import signal

from support.harness import TIMEOUT, Case, Process, built, in_default_suite, wait_until
from support.peers import PORT, GoPeer, SerfAgent

EXIT_MEMBER_KEY = "MDEyMzQ1Njc4OWFiY2RlZg=="


class Example(Process):
    """Runs one of the example programs as a node."""

    def __init__(self, example, name, address, seed):
        folder = os.path.join(os.environ["SWIMSCOPE_EXAMPLES"], example)
        super().__init__(f"{example} {name}",
                         [os.path.join(folder, example), name, f"{address}:{PORT}", seed], address)

    def wait_line(self, text, timeout=TIMEOUT):
        self.wait(lambda line: text in line, f"'{text}'", timeout)


class LibraryTest(Case):
    GENERATIONS = ("old", "new")
    FIXTURE = "example_programs"

    def test_a_go_program_gets_the_bytes_that_were_sent(self):
        peer = GoPeer("go", self.network.address(), timing="lan")
        local = Example("hello", "local", self.network.address(), peer.address)
        _, event = peer.wait_event("message")
        self.assertEqual(bytes.fromhex(event["hex"]), b"hello from local")
        peer.execute("send-reliable local " + b"good morning".hex())
        local.wait_line("received: good morning")
        peer.execute("send-best local " + b"good evening".hex())
        local.wait_line("received: good evening")
        local.signal(signal.SIGTERM)
        peer.wait_event("leave", node="local", state="left")

    def test_hello_in_go_and_in_cpp_greet_each_other(self):
        address = self.network.address()
        peer = Process("hello.go", [built("SWIMSCOPE_HELLO_GO", "hello.go"), "go", address,
                                    str(PORT)], address)
        local = Example("hello", "local", self.network.address(), f"{address}:{PORT}")
        peer.wait(lambda line: line == "received: hello from local", "the greeting")
        local.wait_line("received: hello from go")

    @in_default_suite
    def test_key_value_store_converges_after_a_partition_and_a_late_join(self):
        peer = GoPeer("go", self.network.address(), store=True)
        nodes = {name: Example("key_value", name, self.network.address(), peer.address)
                 for name in ("a", "b")}
        peer.execute("set color 1 red")
        for name, node in nodes.items():
            node.wait_line("color = red")
            peer.wait_event("join", node=name)
        nodes["a"].write_line("size small")
        peer.wait_event("entry", value="small")
        nodes["b"].wait_line("size = small")

        peer.execute("partition")
        # Each group wins one conflict, because the example's versions are Unix times. Only a
        # push/pull can carry the large values.
        large = "x" * 2000
        for line in ("color blue", "size tiny", f"cpp {large}"):
            nodes["a"].write_line(line)
        for line in (f"color {1 << 40} green", "size 2 huge", f"go 1 {large}"):
            peer.execute(f"set {line}")
        nodes["b"].wait_line("color = blue")
        for name, node in nodes.items():
            peer.wait_event("leave", node=name, state="dead")
            self.assertFalse(node.seen(lambda line: "green" in line))
        self.assertFalse(peer.events("entry", value="tiny"))

        peer.execute("heal")
        peer.wait_event("entry", key="cpp", value=large, via="state")
        nodes["late"] = Example("key_value", "late", self.network.address(), peer.address)
        expected = {"color": "green", "size": "tiny", "cpp": large, "go": large}
        for node in nodes.values():
            for key, value in expected.items():
                node.wait_line(f"{key} = {value}")
            changes = node.seen(lambda line: " = " in line)
            self.assertEqual(dict(line.split(" = ") for line in changes), expected)

    @in_default_suite
    def test_channel_delivers_entries_of_any_size_to_members_and_late_joiners(self):
        peers = {"go-0": GoPeer("go-0", self.network.address(), timing="lan", store=True)}
        seed = peers["go-0"].address
        for name in ("go-1", "go-2"):
            peers[name] = GoPeer(name, self.network.address(), timing="lan", store=True)
            peers[name].execute(f"join {seed}")
        address = self.network.address()
        local = Example("key_value", "local", address, seed)
        for name in peers:
            local.wait_line(f"{name} joined")

        large = "".join(str(i * i) for i in range(3000))
        local.write_line("small hello")
        local.write_line(f"large {large}")
        for peer in peers.values():
            peer.wait_event("entry", key="small", value="hello", via="gossip")
            peer.wait_event("entry", key="large", value=large, via="gossip")
        peers["go-1"].wait_event("join", node="local")
        peers["go-1"].execute("send-reliable local " + f"reply 1 {large}x\n".encode().hex())
        local.wait_line(f"reply = {large}x")

        # No node relays the reply, so only a push/pull with the example can carry it.
        late_go = GoPeer("late-go", self.network.address(), store=True)

        def pull_reply():
            late_go.execute(f"join {address}:{PORT}")
            return late_go.events("entry", key="reply", via="state")

        wait_until(pull_reply, "the example's next update of its state")
        late = Example("key_value", "late", self.network.address(), f"{address}:{PORT}")
        for key, value in (("small", "hello"), ("large", large), ("reply", large + "x")):
            late.wait_line(f"{key} = {value}")

    def test_channel_converges_under_loss_and_after_reaping_and_then_falls_silent(self):
        seed = GoPeer("go-seed", self.network.address(), timing="lan", store=True)
        other = GoPeer("go-other", self.network.address(), timing="lan", store=True)
        other.execute(f"join {seed.address}")
        peers = [seed, other]
        nodes = [Example("key_value", name, self.network.address(), seed.address) for name in "ab"]
        expected = {}

        def write_everywhere(phase):
            for index, writer in enumerate(peers + nodes):
                for size in (9, 650, 3001):
                    key = f"{phase}-{index}-{size}"
                    expected[key] = str(index) * size
                    if writer in peers:
                        writer.execute(f"set {key} 1 {expected[key]}")
                    else:
                        writer.write_line(f"{key} {expected[key]}")

        def progress(peer):
            peer.execute("progress")
            return peer.events("progress")[-1]

        def await_convergence():
            # A repair can take several push/pulls with random peers, 30 s apart.
            timeout = 240
            for key, value in expected.items():
                for node in nodes:
                    node.wait_line(f"{key} = {value}", timeout)
                for peer in peers:
                    peer.wait_event("entry", timeout=timeout, key=key, value=value)

        for peer in peers:
            peer.wait_event("join", node="a")
            peer.wait_event("join", node="b")
            peer.execute("loss 30")
        write_everywhere("loss")
        await_convergence()

        other.execute("loss 0")
        seed.execute("loss 0")
        seed.execute("partition")
        wait_until(lambda: (progress(seed)["listed"], progress(other)["listed"]) == (1, 3),
                   "each group has reaped the other", timeout=180)
        write_everywhere("partition")
        seed.execute("heal")
        await_convergence()

        peers.append(GoPeer("go-late", self.network.address(), timing="lan", store=True))
        peers[-1].execute(f"join {seed.address}")
        nodes.append(Example("key_value", "late", self.network.address(), other.address))
        await_convergence()

        # A queued broadcast would go out in one of 25 gossip rounds.
        wait_until(lambda: all(progress(peer)["idle"] > 5 for peer in peers),
                   "the end of the relayed messages")

    def test_no_reliable_message_is_lost_under_load(self):
        # The first 3,000 messages exceed the 64 MiB of the handlers' queue.
        sizes = [1_000_003 if i % 31 == 0 and i < 3100 else 17 + i * i % 9973
                 for i in range(10_000)]
        peer = GoPeer("go", self.network.address(), timing="lan", burst=True)
        local = Example("stress_member", "local", self.network.address(), peer.address)
        peer.wait_event("join", node="local")
        local.write_line("go " + " ".join(map(str, sizes)))
        peer.write_line("burst local " + ",".join(map(str, sizes)))
        peer.wait_event("sent", index=3000)
        local.write_line("")
        peer.wait_event("done")

        def lines(kind):
            return [line.split(" ", 2)[1:] for line in local.seen(lambda x: x.startswith(kind))]

        wait_until(lambda: len(lines(("sent", "failed"))) == len(sizes), "a result for each send")
        sent_by_local = {(index, sizes[int(index)]) for index, _ in lines("sent")}
        self.assertGreater(len(sent_by_local), 9000)
        wait_until(
            lambda: sent_by_local <= {(e["index"], e["size"]) for e in peer.events("message")},
            "the Go peer has received what was reported as sent")
        sent_by_go = {(e["index"], sizes[e["index"]]) for e in peer.events("sent", ok=True)}
        self.assertGreater(len(sent_by_go), 9000)
        wait_until(lambda: sent_by_go <= {(int(i), int(size)) for i, size in lines("received")},
                   "the library has delivered what the Go peer reported as sent")
        self.assertEqual(lines("starved"), [])
        self.assertEqual(local.seen(lambda line: "suspect" in line or "refute" in line), [])
        self.assertEqual(peer.seen(lambda entry: "suspect" in str(entry).lower()), [])
        self.record(f"{len(sent_by_local)} sent to Go, {len(sent_by_go)} sent by Go")

    @in_default_suite
    def test_messages_are_sent_or_reported_after_main_has_returned(self):
        peer = GoPeer("go", self.network.address(), timing="lan", burst=True, key=EXIT_MEMBER_KEY)
        local = Example("exit_member", "local", self.network.address(), peer.address)
        local.write_line("send go 500")
        self.assertEqual(local.wait_exit(), 0)
        local.wait_line("Connection refused")
        wait_until(lambda: len(peer.events("message")) == 500, "every message")
        self.assertEqual(len(local.seen(lambda line: line.startswith("swimscope: "))), 1)

    @in_default_suite
    def test_shutdown_handles_every_message_that_go_reports_as_sent(self):
        peer = GoPeer("go", self.network.address(), timing="lan", burst=True, key=EXIT_MEMBER_KEY)
        local = Example("exit_member", "local", self.network.address(), peer.address)
        peer.wait_event("join", node="local")
        # The handlers' queue has room for 68 of these messages, and the burst outlasts the leave.
        peer.write_line("burst local " + ",".join(["1000003"] * 400))
        wait_until(lambda: len(peer.events("sent", ok=True)) >= 150, "a backlog")
        local.write_line("leave")
        local.wait_line("done")
        peer.wait_event("done")
        sent = {f"received {event['index']}" for event in peer.events("sent", ok=True)}
        self.assertEqual(set(local.seen(lambda line: line != "done")), sent)

    def test_serf_agent_accepts_the_node_and_detects_its_exit(self):
        agent = SerfAgent("serf", self.network.address())
        local = Example("serf_member", "local", self.network.address(), agent.address)
        local.wait_line("serf joined")
        agent.wait_status("local", "alive")
        local.signal(signal.SIGTERM)
        # A plain memberlist node sends no Serf leave intent.
        agent.wait_status("local", "failed")

    def test_refusal_by_serf_names_the_setting(self):
        agent = SerfAgent("serf", self.network.address())
        Example("hello", "local", self.network.address(),
                agent.address).wait_line("delegateVersion")
