#include "engine/monitor/session/settings/setting_table.h"

#include <algorithm>
#include <utility>

#include "engine/monitor/diagnosis/limits.h"
#include "engine/monitor/diagnosis/product/product_list.h"
#include "engine/monitor/session/limits.h"
#include "engine/monitor/session/settings/setting_codecs.h"

namespace swimscope::session {

namespace setting_rows {

namespace {

using Risk = events::JoinRisk::Kind;

constexpr SettingRoutes kNode = SettingRoute::Node;
constexpr SettingRoutes kPoll = SettingRoute::Poll;
constexpr SettingRoutes kConnectivity = SettingRoute::Connectivity;
constexpr SettingRoutes kStatus = SettingRoute::Status;
constexpr SettingRoutes kSend = SettingRoute::Send;
constexpr SettingRoutes kReplay = SettingRoute::Replay;
constexpr SettingRoutes kGui = SettingRoute::Gui;
constexpr SettingRoutes kService = SettingRoute::Service;
constexpr SettingRoutes kProfile = SettingRoute::Profile;
constexpr SettingRoutes kRemote = SettingRoute::Remote;
constexpr SettingRoutes kCli = kNode | kPoll | kConnectivity | kStatus | kSend;
/// `send` joins for a broadcast or a user event.
constexpr SettingRoutes kJoiningCli = kNode | kSend;
/// Every route except `replay`, which contacts no cluster.
constexpr SettingRoutes kLiveRoutes = kCli | kGui | kService | kProfile | kRemote;

constexpr SourceKinds kDirect = SourceKind::Direct;
constexpr SourceKinds kVia = SourceKind::Via;
constexpr SourceKinds kKube = SourceKind::Kube;
constexpr SourceKinds kAttachVia = SourceKind::AttachVia;
constexpr SourceKinds kAttached = kAttachVia | SourceKind::Attach;
constexpr SourceKinds kFile = SourceKind::File;
constexpr SourceKinds kDemo = SourceKind::Demo;
/// The sources for which the session has an engine of its own.
constexpr SourceKinds kEngines = kDirect | kVia | kKube | kDemo;

constexpr FlagFormat kFlag{};
constexpr FlagFormat kNegatedFlag{.isInverted = true};
constexpr TextFormat kText{};
constexpr TextFormat kRequiredText{.isRequired = true};
constexpr IntegerFormat kUint16{.minimum = 0, .maximum = 65535};

ChoiceFormat<AccessMode> makeModeFormat() {
    return {{{"observe", AccessMode::Observe},
             {"observe-tcp", AccessMode::ObserveTcp},
             {"join", AccessMode::Join}}};
}

ChoiceFormat<std::string> makeApplicationFormat() {
    ChoiceFormat<std::string> format{{{"auto", "auto"}}};
    for (const diagnosis::Product* product : diagnosis::knownProducts().listApplications()) {
        format.choices.emplace_back(product->traits().id, product->traits().id);
    }
    for (const diagnosis::Product* product : diagnosis::knownProducts()) {
        format.aliases.emplace_back(product->traits().id, product->traits().application);
    }
    return format;
}

ChoiceFormat<std::optional<swim::Timing>> makeTimingFormat() {
    return {{{"auto", std::nullopt},
             {"lan", swim::Timing::Lan},
             {"wan", swim::Timing::Wan},
             {"local", swim::Timing::Local}}};
}

ChoiceFormat<Risk> makeRiskFormat() {
    return {{{"membership", Risk::Membership},
             {"unknown-program", Risk::UnknownProgram},
             {"application", Risk::Application},
             {"name-reuse", Risk::NameReuse},
             {"merge", Risk::Merge},
             {"inbound-udp", Risk::InboundUdp},
             {"address-name", Risk::AddressName},
             {"address-tags", Risk::AddressTags},
             {"meta-format", Risk::MetaFormat},
             {"field-types", Risk::FieldTypes},
             {"missing-fields", Risk::MissingFields},
             {"ack-format", Risk::AckFormat},
             {"crash", Risk::Crash},
             {"tag-effect", Risk::TagEffect},
             {"loopback-exposure", Risk::LoopbackExposure},
             {"other-cluster", Risk::OtherCluster},
             {"default-name", Risk::DefaultName}}};
}

/// Returns the risks that --force accepts.
events::JoinRiskKinds listForcedRisks() {
    events::JoinRiskKinds risks = events::listProgramRisks();
    risks.insert(Risk::Application);
    return risks;
}

/// Returns the rows that select and configure the source.
std::vector<Setting> makeSourceRows() {
    return {
        {.key = "attach",
         .codec = bindAttach(),
         .routes = kStatus | kGui | kProfile,
         .sources = kDirect | kAttached,
         .valueName = "CLUSTER",
         .help = "Show this cluster of a running 'swimscope-node serve' instead of polling it"},
        {.key = "kube",
         .codec = bindKube(),
         .routes = kCli | kGui | kProfile,
         .sources = kDirect | kKube,
         .valueName = "TARGET",
         .help = "Connect to the pods of [NAMESPACE/]KIND/NAME[:PORT] with kubectl; KIND is svc, "
                 "sts or "
                 "pod"},
        {.key = "demo",
         .codec = bindDemo(),
         .routes = kGui,
         .sources = kDirect | kDemo,
         .help = "Start a demo cluster on this host and join it"},
        {.key = "file",
         .codec = bindSource(&FileSource::path, Type::Path),
         .routes = kGui,
         .sources = kDirect | kFile,
         .valueName = "FILE",
         .help = "Open this recording, capture, lesson or lab run; - reads a capture from standard "
                 "input",
         .option = "recording"},
        {.key = "via",
         .codec = bindVia(),
         .routes = kCli | kGui | kProfile,
         .sources = kDirect | kVia | kAttached,
         .valueName = "COMMAND",
         .help =
             "Run the engine on another host through this command, such as 'ssh bastion' (default: "
             "this host)"},
        {.key = "socket",
         .codec = bindSourceField(&AttachSource::socket, kRequiredText),
         .routes = kStatus | kGui | kProfile,
         .sources = kAttached,
         .valueName = "FILE",
         .help =
             std::string("Attach through this socket (default: ") + kDefaultServiceSocket + ")"},
        {.key = "history",
         .codec = bindSourceField(&AttachSource::history, DurationFormat{}),
         .routes = kGui | kProfile,
         .sources = kAttached,
         .valueName = "TIME",
         .help = "Download this much of the service's history, such as 72h (default: 24h)"},
        {.key = "kube_context",
         .codec = bindSourceField(&KubeSource::context, kRequiredText),
         .routes = kCli | kGui | kProfile,
         .sources = kKube,
         .valueName = "NAME",
         .help = "Use this context of kubectl (default: the current context)"},
        {.key = "kube_debug",
         .codec = bindSourceField(&KubeSource::allowDebugContainer, kFlag),
         .routes = kCli | kGui,
         .sources = kKube,
         .help =
             "Add one debug container if no pod has a shell, a writable folder and 64 MB of free "
             "memory (default: ask)"},
        {.key = "kube_image",
         .codec = bindSourceField(&KubeSource::image, kText),
         .routes = kCli | kGui | kProfile,
         .sources = kKube,
         .valueName = "IMAGE",
         .help = "Use this image, which needs a shell, for the debug container (default: busybox)"},
        {.key = "upload",
         .codec = bindField(&LiveSettings::allowUpload, kFlag),
         .routes = kCli | kGui,
         .sources = kVia | kKube | kAttachVia,
         .help =
             "Copy swimscope-node to the remote host or pod if it is missing there (default: ask)"},
        {.key = "remote_key_file",
         .codec = bindField(&LiveSettings::remoteKeyFile, kText),
         .routes = kCli | kGui | kProfile | kRemote,
         .sources = kVia | kKube,
         .valueName = "PATH",
         .help = "Read gossip keys from this file on the remote host"},
    };
}

/// Returns the rows that describe how to communicate with the cluster.
std::vector<Setting> makeClusterRows() {
    return {
        {.key = "seeds",
         .codec = bindList<std::string>(&LiveSettings::seeds, kText),
         .routes = kLiveRoutes,
         .sources = kDirect | kVia,
         .valueName = "[NAME/]HOST[:PORT]",
         .help = "Join through this seed, or through the DNS SRV records of _SERVICE._tcp.DOMAIN; "
                 "repeatable",
         .option = "--join"},
        {.key = "mode",
         .codec = bindField(&LiveSettings::mode, makeModeFormat()),
         .routes = kProfile | kRemote,
         .sources = kEngines},
        {.key = "tcp_only",
         .codec = bindTcpOnly(),
         .routes = kStatus | kGui | kService,
         .sources = kEngines,
         .help = "Observe over TCP only and do not measure RTT"},
        {.key = "keys",
         .codec = bindKeys(),
         .routes = kCli | kReplay | kGui | kRemote,
         .sources = kEngines | kFile,
         .valueName = "KEY",
         .help = "Use this gossip key (base64 or hex); repeatable, primary key first",
         .option = "--key"},
        {.key = "key_file",
         .codec = bindKeyFile(),
         .routes = kCli | kReplay | kGui | kService,
         .sources = kEngines | kFile,
         .valueName = "FILE",
         .help = "Read gossip keys from a file: one per line, a Serf or Consul keyring, or a "
                 "configuration file"},
        {.key = "label",
         .codec = bindField(&LiveSettings::label, kText),
         .routes = kLiveRoutes | kReplay,
         .sources = kEngines | kFile,
         .valueName = "TEXT",
         .help = "Set the cluster label (default: none)"},
        {.key = "app",
         .codec = bindField(&LiveSettings::app, makeApplicationFormat()),
         .routes = kLiveRoutes | kReplay,
         .sources = kEngines | kFile,
         .valueName = diagnosis::knownProducts().formatApplications(),
         .help = "Set the application; use serf for Consul and Nomad, and dskit for Loki, Mimir "
                 "and Tempo "
                 "(default: auto)"},
        {.key = "bind",
         .codec = bindField(&LiveSettings::bind, TextFormat{Type::Words}),
         .routes = kLiveRoutes,
         .sources = kEngines,
         .valueName = "IP:PORT",
         .help =
             "Listen on this address; repeatable for a node, which sends from the first (default: "
             "port 7946 for a node, on the address that reaches the cluster, or on 0.0.0.0 if the "
             "cluster has only Swimscope nodes; otherwise any address and port)"},
        {.key = "advertise",
         .codec = bindField(&LiveSettings::advertise, kText),
         .routes = kLiveRoutes,
         .sources = kEngines,
         .valueName = "IP:PORT",
         .help = "Set the address at which nodes can reach this host (default: auto-detect)"},
        {.key = "skip_inbound_label_check",
         .codec = bindField(&LiveSettings::skipInboundLabelCheck, kFlag),
         .routes = kCli | kRemote,
         .sources = kEngines,
         .help = "Expect incoming traffic without a label, for use behind a proxy that removes it"},
        {.key = "protocol",
         .codec = bindField(&LiveSettings::protocolVersion, IntegerFormat{1, 5}),
         .routes = kCli | kRemote,
         .sources = kEngines,
         .valueName = "1|2|3|4|5",
         .help = "Set the memberlist protocol version (default: 2)"},
        {.key = "dns_config",
         .codec = bindField(&LiveSettings::dnsConfig, TextFormat{Type::Path}),
         .routes = kCli | kService | kRemote,
         .sources = kEngines,
         .valueName = "FILE",
         .help = "Read the DNS server from this file (default: /etc/resolv.conf)"},
        {.key = "capture",
         .codec = bindField(&LiveSettings::capture, kRequiredText),
         .routes = kNode | kStatus | kGui,
         .sources = kDirect,
         .valueName = "FIFO|-",
         .help =
             "Show the path of each message, from this output of 'tcpdump -U -w -' (default: only "
             "Swimscope's own packets)"},
        {.key = "rate_limit",
         .codec = bindField(&LiveSettings::rateLimit, ByteRateFormat{}),
         .routes = kLiveRoutes,
         .sources = kEngines,
         .valueName = "RATE",
         .help = "Limit polls and probes to this many bytes per second (default: 256k)"},
    };
}

/// Returns the rows that pass the result of --agent-config to a remote engine.
std::vector<Setting> makeAgentRows() {
    using Agent = diagnosis::ConfiguredAgent;
    const ChoiceFormat<Agent::Location> locations{
        {{"none", Agent::Location::None},
         {"known", Agent::Location::Known},
         {"unknown", Agent::Location::Unknown},
         {"not-gossiping", Agent::Location::NotGossiping}}};
    return {
        {.key = "agent_location",
         .codec = bindAgentField(&Agent::location, locations),
         .routes = kRemote,
         .sources = kEngines},
        {.key = "agent_address",
         .codec = bindAgentField(&Agent::address, EndpointFormat{}),
         .routes = kRemote,
         .sources = kEngines},
        {.key = "agent_name",
         .codec = bindAgentField(&Agent::name, kText),
         .routes = kRemote,
         .sources = kEngines},
        {.key = "agent_join_addresses",
         .codec = bindAgentList(&Agent::joinAddresses),
         .routes = kRemote,
         .sources = kEngines},
        {.key = "agent_has_unknown_join_addresses",
         .codec = bindAgentField(&Agent::hasUnknownJoinAddresses, kFlag),
         .routes = kRemote,
         .sources = kEngines},
        {.key = "agent_supplies_keys",
         .codec = bindAgentField(&Agent::suppliesKeys, kFlag),
         .routes = kRemote,
         .sources = kEngines},
        {.key = "agent_supplies_label",
         .codec = bindAgentField(&Agent::suppliesLabel, kFlag),
         .routes = kRemote,
         .sources = kEngines},
        {.key = "agent_http_port",
         .codec = bindAgentField(&Agent::httpPort, kUint16),
         .routes = kRemote,
         .sources = kEngines},
        {.key = "replication_factor",
         .codec = bindAgentField(&Agent::replicationFactor, kUint16),
         .routes = kRemote,
         .sources = kEngines},
        {.key = "replication_setting",
         .codec = bindAgentField(&Agent::replicationSetting, kText),
         .routes = kRemote,
         .sources = kEngines},
    };
}

std::vector<Setting> makeMonitoringRows() {
    return {
        {.key = "interval",
         .codec = bindField(&LiveSettings::pollInterval, DurationFormat{}),
         .routes = kService | kRemote,
         .sources = kEngines},
        {.key = "expect",
         .codec = bindField(&LiveSettings::expectedNodes, IntegerFormat{0, diagnosis::kMaxTracked}),
         .routes = kLiveRoutes.without(kPoll | kSend),
         .sources = kEngines,
         .valueName = "N",
         .help = "Report a finding if fewer nodes are alive (default: 2 for a single status run, "
                 "otherwise "
                 "0)"},
        {.key = "raft_api",
         .codec = bindField(&LiveSettings::raftApi, RaftApiFormat{}),
         .routes = kLiveRoutes.without(kPoll | kConnectivity | kSend),
         .sources = kEngines,
         .valueName = "URL",
         .help =
             "Read the leader of Consul or Nomad from this HTTP API, or 'off' (default: auto, the "
             "servers and an agent on this host)"},
        {.key = "any_subnet",
         .codec = bindField(&LiveSettings::allowAnySubnet, kFlag),
         .routes = kConnectivity | kStatus | kService | kRemote,
         .sources = kEngines,
         .help = "Poll hosts outside the subnets of the given addresses, even if there are more "
                 "than 256"},
        {.key = "always_ping",
         .codec = bindField(&LiveSettings::alwaysPing, kFlag),
         .routes = kNode | kStatus | kService | kGui | kProfile | kRemote,
         .sources = kEngines,
         .help = "Ping an unknown program over UDP while observing, although its nodes can then "
                 "miss broadcasts"},
        {.key = "ping_rate",
         .codec = bindField(&LiveSettings::pingRate, RequestRateFormat{}),
         .routes = kRemote,
         .sources = kEngines},
        {.key = "probe_rate",
         .codec = bindField(&LiveSettings::probeRate, RequestRateFormat{}),
         .routes = kRemote,
         .sources = kEngines},
        {.key = "reverse_probes",
         .codec = bindField(&LiveSettings::allowReverseProbes, kFlag),
         .routes = kRemote,
         .sources = kEngines},
        {.key = "emit_metrics",
         .codec = bindField(&LiveSettings::emitMetrics, kFlag),
         .routes = kRemote,
         .sources = kEngines},
        {.key = "auto_start",
         .codec = bindField(&LiveSettings::autoStart, kFlag),
         .routes = kRemote,
         .sources = kEngines},
    };
}

std::vector<Setting> makeLocalNodeRows() {
    const ChoiceFormat<JoinConfirmation> confirmations{{{"risks", JoinConfirmation::Risks},
                                                        {"products", JoinConfirmation::Products},
                                                        {"always", JoinConfirmation::Always}}};
    return {
        {.key = "name",
         .codec = bindField(&LiveSettings::name, kText),
         .routes = kJoiningCli | kGui | kProfile | kRemote,
         .sources = kEngines,
         .valueName = "NODE",
         .help = "Set the local node's name (default: swimscope-HOST)"},
        {.key = "timing",
         .codec = bindField(&LiveSettings::timing, makeTimingFormat()),
         .routes = kNode | kGui | kProfile | kRemote,
         .sources = kEngines,
         .valueName = "auto|lan|wan|local",
         .help = "Set the timing preset, which should match the cluster's (default: auto, as "
                 "measured in "
                 "Observe mode and otherwise lan)"},
        {.key = "tags",
         .codec = bindList<TagFormat::Tag>(&LiveSettings::tags, TagFormat{}),
         .routes = kJoiningCli | kGui | kProfile | kRemote,
         .sources = kEngines,
         .valueName = "KEY=VALUE",
         .help = "Add a tag; repeatable. The tag swimscope=VERSION is always added",
         .option = "--tag"},
        {.key = "meta",
         .codec = bindOptionalBytes(&LiveSettings::meta),
         .routes = kJoiningCli | kGui | kProfile | kRemote,
         .sources = kEngines,
         .valueName = "TEXT",
         .help = "Send this metadata unchanged instead of tags (default: swimscope=VERSION)"},
        {.key = "merge",
         .codec = bindField(&LiveSettings::allowMerge, kFlag),
         .routes = kNode | kGui | kRemote,
         .sources = kEngines,
         .help = "Join even if the seeds belong to separate clusters, which merges them"},
        {.key = "accepted_risks",
         .codec = bindList<Risk>(&LiveSettings::acceptedRisks, makeRiskFormat()),
         .routes = kRemote,
         .sources = kEngines},
        {.key = "accepted_fields",
         .codec = bindList<std::string>(&LiveSettings::acceptedFields, kText),
         .routes = kRemote,
         .sources = kEngines},
        {.key = "join_confirmation",
         .codec = bindField(&LiveSettings::joinConfirmation, confirmations),
         .routes = kRemote,
         .sources = kEngines},
        {.key = "reuse_name",
         .codec = bindRiskFlag({Risk::NameReuse}),
         .routes = kJoiningCli,
         .sources = kEngines,
         .help = "Join even if the name belongs to a failed or left Serf, Consul or Nomad agent"},
        {.key = "force",
         .codec = bindRiskFlag(listForcedRisks()),
         .routes = kJoiningCli,
         .sources = kEngines,
         .help = "Join without asking, even if the application is unknown or may be harmed"},
        {.key = "allow_server_tags",
         .codec = bindField(&LiveSettings::allowServerTags, kFlag),
         .routes = kNode | kRemote,
         .sources = kEngines,
         .help = "Allow role=consul and role=nomad, which make agents treat the local node as a "
                 "server"},
        {.key = "ack_payload",
         .codec = bindOptionalBytes(&LiveSettings::ackPayload),
         .routes = kJoiningCli | kRemote,
         .sources = kEngines,
         .valueName = "TEXT",
         .help = "Send this payload in acks to a plain memberlist program (default: empty, or a "
                 "minimal "
                 "object if the nodes use JSON or msgpack)"},
        {.key = "allow",
         .codec = bindList<std::string>(&LiveSettings::allow, kText),
         .routes = kNode | kRemote,
         .sources = kEngines,
         .valueName = "ADDRESS/PREFIX",
         .help = "Accept only nodes in this network; repeatable (default: any network)"},
        {.key = "no_verify_incoming",
         .codec = bindField(&LiveSettings::verifyIncoming, kNegatedFlag),
         .routes = kNode | kRemote,
         .sources = kEngines,
         .help = "Accept unencrypted traffic, for enabling encryption on a running cluster"},
        {.key = "no_verify_outgoing",
         .codec = bindField(&LiveSettings::verifyOutgoing, kNegatedFlag),
         .routes = kNode | kRemote,
         .sources = kEngines,
         .help = "Send unencrypted traffic, for enabling encryption on a running cluster"},
    };
}

std::vector<Setting> makePayloadRows() {
    constexpr SettingRoutes kShowingPayloads =
        kNode | kPoll | kStatus | kSend | kReplay | kGui | kProfile;
    constexpr SourceKinds kEverySource = kEngines | kAttached | kFile;
    return {
        {.key = "proto",
         .codec = bindList<std::string>(&LiveSettings::protoPaths, AbsolutePathFormat{}),
         .routes = kShowingPayloads,
         .sources = kEverySource,
         .valueName = "PATH",
         .help = "Read protobuf types from this .proto file, folder or descriptor set; repeatable"},
        {.key = "proto_type",
         .codec = bindList<std::string>(&LiveSettings::protoTypes, kRequiredText),
         .routes = kShowingPayloads,
         .sources = kEverySource,
         .valueName = "[ROLE=]NAME",
         .help = "Decode the payloads of ROLE as this type; repeatable. ROLE is message, a type "
                 "byte such as 7, meta, state, ack, or a bytes field such as Envelope.body "
                 "(default: message)"},
        {.key = "message_columns",
         .codec = bindList<std::string>(&LiveSettings::messageColumns, kRequiredText),
         .routes = kProfile,
         .sources = kEverySource},
        {.key = "state_columns",
         .codec = bindList<std::string>(&LiveSettings::stateColumns, kRequiredText),
         .routes = kProfile,
         .sources = kEverySource},
    };
}

std::vector<Setting> makeRows() {
    std::vector<Setting> rows;
    const auto append = [&rows](std::vector<Setting> group, Setting::Use use) {
        for (Setting& row : group) {
            row.use = use;
            rows.push_back(std::move(row));
        }
    };
    // The source comes first, because the other rows apply only to some sources.
    append(makeSourceRows(), Setting::Use::Connection);
    append(makeClusterRows(), Setting::Use::Connection);
    append(makeAgentRows(), Setting::Use::Connection);
    append(makePayloadRows(), Setting::Use::Connection);
    append(makeMonitoringRows(), Setting::Use::Monitoring);
    append(makeLocalNodeRows(), Setting::Use::LocalNode);
    return rows;
}

}  // namespace

}  // namespace setting_rows

std::span<const Setting> settingTable() {
    static const std::vector<Setting> kRows = setting_rows::makeRows();
    return kRows;
}

const Setting* findSetting(std::string_view key) {
    const std::span<const Setting> rows = settingTable();
    const auto row = std::ranges::find(rows, key, &Setting::key);
    return row == rows.end() ? nullptr : &*row;
}

}  // namespace swimscope::session
