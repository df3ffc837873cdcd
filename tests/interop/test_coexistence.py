"""The coexistence matrix: Swimscope against every field of memberlist's Config, and against strict
delegates. support/coexistence.py runs a variant and prints the effects of each step."""

import base64

from support.coexistence import Variant, VariantRun
from support.harness import Case, JsonProcess, in_default_suite
from support.peers import generation_of_this_run
from support.strict_cluster import ControlFailure, strict_peer_path


def config(*settings, **more):
    return Variant(settings=settings, **more)


def make_key(size, first_byte=0):
    return base64.b64encode(bytes(range(first_byte, first_byte + size))).decode()


KEY = make_key(32)
SECOND_KEY = make_key(16, first_byte=100)
LONGEST_LABEL = "l" * 255
CRASH = "crash"
REJECTION = "none lists the local node"

VARIANTS = {
    "default": Variant(is_in_default_suite=True),

    "name_long": Variant(name_format="n" * 300 + "{index}"),
    "name_unicode": Variant(name_format="节点 {index}"),
    # memberlist adds a checksum to packets for a node whose name is its IP address.
    "name_is_ip": Variant(name_format="{host}"),
    # Such a program may dial the name of every member.
    "name_is_endpoint": Variant(name_format="{host}:7946", needs_consent=True),
    "require_node_names": config("RequireNodeNames=true", is_in_default_suite=True),

    "bind_ipv6": config("BindAddr=::1", "BindPort=0"),
    "bind_port_zero": config("BindPort=0"),
    "bind_port_largest": config("BindPort=65535"),
    "advertise_explicit": config("AdvertiseAddr={host}", "AdvertisePort=7946"),
    "advertise_port_zero": config("AdvertiseAddr={host}", "AdvertisePort=0"),
    "transport_multihomed": config("AdvertiseAddr={second_host}", "Transport=multihomed"),
    "transport_address_only": config("Transport=address-only"),
    "transport_members_only": config("Transport=members-only", reason="UDP",
                                     findings=("udp-blocked",)),
    "transport_tcp": config("Transport=tcp", program=("-state=100",), reason="only TCP|own TCP"),
    "cidrs_all_hosts": config("CIDRsAllowed={network}"),
    "cidrs_only_members": config("CIDRsAllowed={members}", reason=REJECTION),

    "label": config("Label=blue", options=("--label", "blue")),
    "label_longest": config(f"Label={LONGEST_LABEL}", options=("--label", LONGEST_LABEL)),
    "label_with_key": config("Label=blue", f"SecretKey={KEY}",
                             options=("--label", "blue", "--key", KEY)),
    "label_check_skipped": config("SkipInboundLabelCheck=true"),

    "key_16": config(f"SecretKey={make_key(16)}", options=("--key", make_key(16))),
    "key_24": config(f"SecretKey={make_key(24)}", options=("--key", make_key(24))),
    "key_32": config(f"SecretKey={KEY}", options=("--key", KEY)),
    "keyring": config(f"Keyring={KEY},{SECOND_KEY}", options=("--key", KEY, "--key", SECOND_KEY)),
    "keyring_other_primary": config(f"Keyring={KEY},{SECOND_KEY}",
                                    options=("--key", SECOND_KEY, "--key", KEY)),
    "verify_incoming_off": config(f"SecretKey={KEY}", "GossipVerifyIncoming=false",
                                  options=("--key", KEY), join_options=("--no-verify-incoming",)),
    "verify_both_off": config(f"SecretKey={KEY}", "GossipVerifyIncoming=false",
                              "GossipVerifyOutgoing=false", options=("--key", KEY),
                              join_options=("--no-verify-incoming", "--no-verify-outgoing"),
                              findings=("not-encrypted",)),
    "compression_off": config("EnableCompression=false"),
    "new_time_format": config("MsgpackUseNewTimeFormat=true"),

    # Version 1 ignores the ports in messages, and pads encrypted payloads.
    "protocol_1": config("ProtocolVersion=1"),
    "protocol_1_with_key": config("ProtocolVersion=1", f"SecretKey={KEY}", options=("--key", KEY)),
    "protocol_3": config("ProtocolVersion=3"),
    "protocol_4": config("ProtocolVersion=4"),
    "protocol_5": config("ProtocolVersion=5"),
    "delegate_protocol_range": config("DelegateProtocolMin=1", "DelegateProtocolVersion=2",
                                      "DelegateProtocolMax=3"),
    "delegate_protocol_of_serf": config("DelegateProtocolMin=2", "DelegateProtocolVersion=4",
                                        "DelegateProtocolMax=5"),
    "delegate_protocol_largest": config("DelegateProtocolMin=255", "DelegateProtocolVersion=255",
                                        "DelegateProtocolMax=255"),

    "tcp_timeout_zero": config("TCPTimeout=0"),
    "tcp_timeout_small": config("TCPTimeout=200ms"),
    "tcp_timeout_large": config("TCPTimeout=1h"),
    "tcp_pings_off": config("DisableTcpPings=true"),
    "tcp_pings_off_per_node": config("DisableTcpPingsForNode=true"),
    "probe_interval_zero": config("ProbeInterval=0"),
    "probe_interval_small": config("ProbeInterval=200ms"),
    "probe_interval_large": config("ProbeInterval=1h"),
    # Nearly every indirect probe times out, but a few succeed, so single links appear broken.
    "probe_timeout_zero": config("ProbeTimeout=0", findings=("link-broken",)),
    "probe_timeout_small": config("ProbeTimeout=20ms"),
    "probe_timeout_large": config("ProbeTimeout=1m"),
    "indirect_checks_zero": config("IndirectChecks=0"),
    "indirect_checks_large": config("IndirectChecks=100"),
    "awareness_zero": config("AwarenessMaxMultiplier=0"),
    "awareness_small": config("AwarenessMaxMultiplier=1"),
    "awareness_large": config("AwarenessMaxMultiplier=1000"),
    "suspicion_zero": config("SuspicionMult=0"),
    "suspicion_small": config("SuspicionMult=1"),
    "suspicion_large": config("SuspicionMult=1000"),
    "suspicion_max_zero": config("SuspicionMaxTimeoutMult=0"),
    "suspicion_max_large": config("SuspicionMaxTimeoutMult=1000"),
    "push_pull_zero": config("PushPullInterval=0"),
    "push_pull_small": config("PushPullInterval=200ms"),
    "push_pull_large": config("PushPullInterval=24h"),

    "gossip_interval_zero": config("GossipInterval=0"),
    "gossip_interval_small": config("GossipInterval=10ms"),
    "gossip_interval_large": config("GossipInterval=5s"),
    "gossip_nodes_zero": config("GossipNodes=0"),
    "gossip_nodes_small": config("GossipNodes=1"),
    "gossip_nodes_large": config("GossipNodes=100"),
    "retransmit_zero": config("RetransmitMult=0"),
    "retransmit_small": config("RetransmitMult=1"),
    "retransmit_small_wan": config("RetransmitMult=1", "ProbeInterval=5s", "ProbeTimeout=3s",
                                   "GossipInterval=500ms", program=("-meta=json",),
                                   needs_consent=True),
    "retransmit_large": config("RetransmitMult=50"),
    "gossip_to_the_dead_zero": config("GossipToTheDeadTime=0"),
    "gossip_to_the_dead_large": config("GossipToTheDeadTime=24h"),
    "reclaim_small": config("DeadNodeReclaimTime=1ns"),
    "reclaim_large": config("DeadNodeReclaimTime=24h"),
    "handoff_queue_zero": config("HandoffQueueDepth=0"),
    "handoff_queue_small": config("HandoffQueueDepth=16"),
    "handoff_queue_large": config("HandoffQueueDepth=1000000"),
    "udp_buffer_zero": config("UDPBufferSize=0"),
    "udp_buffer_small": config("UDPBufferSize=128"),
    "udp_buffer_large": config("UDPBufferSize=65000", program=("-padding=4000",)),
    "udp_buffer_large_broadcast": config("UDPBufferSize=65000", program=("-padding=20000",)),

    "no_delegate": config("Delegate=nil"),
    "no_event_delegate": config("Events=nil"),
    "no_conflict_delegate": config("Conflict=nil"),
    "no_merge_delegate": config("Merge=nil"),
    "no_alive_delegate": config("Alive=nil"),
    "no_ping_delegate": config("Ping=nil"),
    "state_small": Variant(program=("-state=1",)),
    "state_large": Variant(program=("-state=200000",)),
    "meta_largest": Variant(program=("-meta=largest",)),
    "ack_largest": Variant(program=("-ack=largest",)),

    "merge_rejects_name": config("Merge=reject-name", reason=REJECTION),
    "alive_rejects_name": config("Alive=reject-name", reason=REJECTION),
    "merge_panics_on_name": config("Merge=panic-name", reason=CRASH, max_exits=1),
    "alive_panics_on_name": config("Alive=panic-name", reason=CRASH, max_exits=1),
    "join_panics_on_name": config("Events=panic-name", reason=CRASH, max_exits=1,
                                  is_in_default_suite=True),
    "update_accepted": Variant(edits_metadata=True),
    "update_panics": config("Events=panic-update", edits_metadata=True, reason=CRASH),
    "ping_panics_on_name": config("Ping=panic-name", reason=CRASH),

    # A stranger can send a valid JSON or protobuf record without the schema, but no other format.
    "alive_rejects_json": config("Alive=reject-meta", program=("-meta=json",)),
    "alive_rejects_protobuf": config("Alive=reject-meta", program=("-meta=protobuf",)),
    "alive_rejects_gob": config("Alive=reject-meta", program=("-meta=gob",), reason=REJECTION),
    "merge_rejects_binary": config("Merge=reject-meta", program=("-meta=binary",),
                                   reason=REJECTION),
    "join_panics_on_json": config("Events=panic-meta", program=("-meta=json",)),
    "join_panics_on_protobuf": config("Events=panic-meta", program=("-meta=protobuf",)),
    "join_panics_on_gob": config("Events=panic-meta", program=("-meta=gob",), reason=CRASH,
                                 max_exits=1),
    "join_panics_on_binary": config("Events=panic-meta", program=("-meta=binary",), reason=CRASH,
                                    max_exits=1),
    "ping_panics_on_json": config("Ping=panic-ack", program=("-ack=json",)),
    "ping_panics_on_protobuf": config("Ping=panic-ack", program=("-ack=protobuf",)),
    "ping_panics_on_gob": config("Ping=panic-ack", program=("-ack=gob",), reason=CRASH),
    "ping_panics_on_binary": config("Ping=panic-ack", program=("-ack=binary",), reason=CRASH),
}

# The fields of Config that no variant changes, and why they cannot matter.
UNVARIED_FIELDS = {
    "DNSConfigPath": "Only resolves the host names that the program passes to Join().",
    "LogOutput": "Only selects the destination of the log, which the matrix reads.",
    "Logger": "Only selects the destination of the log.",
    "MetricLabels": "Only labels the node's own metrics.",
    "QueueCheckInterval": "Only sets how often the node samples its queue for a metric.",
}
# The fields that the distribution's memberlist may lack.
NEW_FIELDS = {"Label", "SkipInboundLabelCheck", "MsgpackUseNewTimeFormat", "MetricLabels",
              "QueueCheckInterval"}


class FieldsTest(Case):
    PLACES = ("loopback",)
    GENERATIONS = ("old", "new")

    @in_default_suite
    def test_every_config_field_is_varied_or_has_a_reason(self):
        peer = JsonProcess("strict peer", [strict_peer_path(), "-fields"], self.network.address())
        fields = set(peer.wait_event("fields")[1]["names"])
        varied = set().union(*(variant.fields() for variant in VARIANTS.values()))
        self.assertFalse(varied & UNVARIED_FIELDS.keys())

        covered = varied | UNVARIED_FIELDS.keys()
        if generation_of_this_run() == "old":
            covered -= NEW_FIELDS - fields
        self.assertEqual(fields, covered)


class MatrixTest(Case):
    """Has one method per variant."""

    PLACES = ("loopback",)
    GENERATIONS = ("new",)
    COST = 60
    STAGE = "coexistence"

    def run_variant(self, variant):
        try:
            run = VariantRun(variant, self.network)
            run.run()
        except ControlFailure as failure:
            self.skipTest(f"the control run failed: {failure}")
        if run.failures:
            self.fail("\n".join(run.failures))


def make_test(variant):
    def test(self):
        self.run_variant(variant)
    return in_default_suite(test) if variant.is_in_default_suite else test


for name, row in VARIANTS.items():
    setattr(MatrixTest, f"test_{name}", make_test(row))
