#pragma once

#include <optional>
#include <string>
#include <vector>

#include "engine/common/base/result.h"
#include "engine/monitor/diagnosis/input/configured_agent.h"
#include "engine/monitor/events/capabilities.h"
#include "engine/monitor/events/connection_state.h"
#include "engine/monitor/recording/recording_settings.h"
#include "engine/monitor/session/settings/source.h"
#include "engine/node/app_protocols/event.h"
#include "engine/node/swim/options.h"

namespace swimscope::session {

using events::AccessMode;

inline constexpr std::uint16_t kDefaultPort = 7946;

/// Lowest value of LiveSettings::rateLimit in bytes per second.
inline constexpr std::uint64_t kMinRateLimit = 1'000;
inline constexpr std::uint64_t kMaxRateLimit = 100'000'000'000;

/// The values of LiveSettings::raftApi other than a URL.
inline constexpr const char* kRaftApiAuto = "auto";
inline constexpr const char* kRaftApiOff = "off";

/// Selects the joins that wait for the user's consent.
enum class JoinConfirmation : std::uint8_t {
    /// A join with a specific risk. A command line is explicit enough for any other join.
    Risks,
    /// Also a join of a known product outside loopback, because one click can start it, and a join
    /// of a Swimscope cluster without a name.
    Products,
    /// Every join through seeds.
    Always,
};

/// Settings of a connection. Each field except `recording` has a row in setting_table.cpp, which
/// also defines the sources to which the field applies.
struct LiveSettings {
    /// If the engine runs in another process, addresses and `dnsConfig` refer to the host of that
    /// process.
    Source source;
    /// Approves copying swimscope-node to the remote host in advance; see ApproveCommand.
    bool allowUpload = false;
    /// Path of a key file on the remote host. Its keys follow `keys`.
    std::string remoteKeyFile;

    /// Initial access mode. SetModeCommand changes it at run time.
    AccessMode mode = AccessMode::ObserveTcp;
    /// Addresses of any cluster members, as "HOST[:PORT]" or "NAME/HOST[:PORT]".
    std::vector<std::string> seeds;
    /// Bind address: "IP:PORT", "IP" or ":PORT". The default is port 7946 for the local node
    /// (see NodeAddress for its IP address), and all interfaces with an ephemeral port when
    /// observing. Port 0 selects an ephemeral port.
    /// Separate several addresses with spaces or commas. An address without a port uses the port of
    /// the first address.
    std::string bind;
    /// Advertise address, as "IP:PORT" or "IP". If empty, it is selected automatically.
    std::string advertise;
    /// Raw gossip keys, primary first.
    std::vector<base::Bytes> keys;
    /// File on this host from which `keys` were read, or empty. The session reads it again after a
    /// decryption failure; see KeyReloader.
    std::string keyFile;
    std::string label;
    /// Set this if a proxy strips the label from incoming traffic (protocol.md 3.5).
    bool skipInboundLabelCheck = false;
    /// memberlist protocol version, 1 to 5.
    std::uint8_t protocolVersion = 2;
    /// Application protocol: "auto", "plain", "serf" (also Consul and Nomad), "alertmanager" or
    /// "dskit". The local node supports plain and serf. With "auto" it uses the protocol detected
    /// in the first response.
    std::string app = "auto";
    /// Resolver configuration file for seed host names. If empty, the system's file is used.
    std::string dnsConfig;
    /// A finding is raised if fewer nodes are alive. Zero turns the check off.
    std::uint32_t expectedNodes = 0;
    /// The agent whose configuration has supplied these settings; see AgentDescription.
    diagnosis::ConfiguredAgent agent;
    /// The HTTP API from which the leader of Consul or Nomad is read; see RaftMonitor.
    std::string raftApi = kRaftApiAuto;
    /// A FIFO, or "-" for standard input, with a pcap stream of the packets between other nodes.
    /// Empty for none. Requires a DirectSource.
    std::string capture;
    /// If set, the session is recorded on this host, and restores the nodes and findings of the
    /// file that it continues. After a storage error, the session emits a warning and records in
    /// memory.
    std::optional<recording::RecordingSettings> recording;

    /// Interval between poll rounds, which are sampled; see poller::PollSampler. Zero runs a single
    /// round.
    base::Duration pollInterval = std::chrono::seconds(5);
    /// Limit on the bytes per second that polls and probes send and receive, at least
    /// kMinRateLimit. It does not apply to the protocol traffic of the local node.
    std::uint64_t rateLimit = 256'000;
    /// Reports metrics every second while they change. If false, they are reported only on request.
    /// While the cluster is healthy and unchanged, the local node's successful probes and
    /// push/pulls are then reported in batches. A batch is reported within five seconds, and always
    /// before the next event of another kind.
    bool emitMetrics = true;
    /// If true, the session starts fetching member lists automatically and, in Observe mode, pings
    /// nodes to collect their piggybacked gossip. If false, the session only executes commands.
    bool autoStart = true;
    /// If true, all listed members are polled. Otherwise only a limited number of hosts outside the
    /// seeds' subnets is polled. The local node contacts all members regardless of this setting.
    bool allowAnySubnet = false;
    /// Pings per second that collect piggybacked gossip, and indirect probes per second that one
    /// node is asked for. Zero selects the default of poller::PollerOptions.
    double pingRate = 0;
    double probeRate = 0;
    /// If false, Observe mode stops its routine UDP measurements once they have taken a broadcast
    /// from an unknown program.
    bool alwaysPing = false;
    /// If false, no node is asked to ping this host.
    bool allowReverseProbes = true;

    // These settings change only how a front end shows payloads.

    /// See payload::loadSchema(). The paths are absolute.
    std::vector<std::string> protoPaths;
    std::vector<std::string> protoTypes;
    /// The payload::FieldPath of each added column of the Console and of the node table.
    std::vector<std::string> messageColumns;
    std::vector<std::string> stateColumns;

    // The remaining settings apply to the local node in Join mode.

    /// Name of the local node (default: "swimscope-HOST").
    std::string name;
    /// The risks that need no further consent; see planJoin(). AcceptJoinCommand adds to them.
    events::JoinRiskKinds acceptedRisks;
    /// The JoinRisk::fields that the consent covers. If empty, as with `--force`, it covers all.
    std::vector<std::string> acceptedFields;
    JoinConfirmation joinConfirmation = JoinConfirmation::Risks;
    /// Allows the local node to merge clusters, through its seeds or through any peer that
    /// connects to it.
    bool allowMerge = false;
    /// If unset, the preset that was measured before the join applies, or else the LAN preset.
    std::optional<swim::Timing> timing;
    /// `verifyIncoming` rejects unencrypted incoming messages, and `verifyOutgoing` encrypts
    /// outgoing messages. Both apply only if keys are set. Disabling both is the first step in
    /// enabling encryption in a running cluster.
    bool verifyIncoming = true;
    bool verifyOutgoing = true;
    app_protocols::Tags tags;
    /// Raw metadata of the local node, at most 512 bytes. If set, it is sent unchanged, even if it
    /// is empty. The `swimscope` tag, which identifies a visitor as a Swimscope instance, is then
    /// not added.
    std::optional<base::Bytes> meta;
    /// Allows tags that make Consul or Nomad agents treat the local node as one of their servers.
    bool allowServerTags = false;
    /// Payload of the local node's acks in a plain cluster, at most 512 bytes. If unset, the
    /// payload follows the format that the peers use; see planJoin().
    std::optional<base::Bytes> ackPayload;
    /// CIDR blocks from which members are accepted, such as "10.0.0.0/8". Empty allows all.
    std::vector<std::string> allow;

    /// Return the source if it has that type, and otherwise null.
    const KubeSource* kube() const { return std::get_if<KubeSource>(&source); }
    KubeSource* kube() { return std::get_if<KubeSource>(&source); }
    const AttachSource* attach() const { return std::get_if<AttachSource>(&source); }
    const FileSource* file() const { return std::get_if<FileSource>(&source); }
    bool isDemo() const { return std::holds_alternative<DemoSource>(source); }
    /// Returns the command of a ViaSource or an AttachSource, or an empty string.
    std::string via() const;
    /// Returns true if a command or kubectl reaches the host of the engine.
    bool isRemote() const { return kube() || !via().empty(); }
    /// Returns true if the engine runs in another process.
    bool hasExternalEngine() const { return isRemote() || attach(); }
    bool hasRaftUrl() const { return raftApi != kRaftApiAuto && raftApi != kRaftApiOff; }
    /// Returns a text that distinguishes the histories of clusters with the same addresses.
    std::string routeIdentity() const;

    bool operator==(const LiveSettings&) const = default;
};

/// Fails if a session would reject `settings`. Opens no file or socket.
base::Status checkValues(const LiveSettings& settings);
/// Fails unless `name` is one line of printable UTF-8 with 1 to kMaxNodeName bytes.
base::Status checkName(const std::string& name);
/// Returns "swimscope-HOST". Serf, Consul and Nomad default to the bare host name, which must stay
/// available to an agent on this host.
std::string defaultNodeName();
/// Returns "HOST-PORT", the name that the GUI suggests in a Swimscope cluster. The port makes the
/// name unique on this host.
std::string suggestNodeName(std::uint16_t port);
/// Returns where the first node of a cluster listens by default, as in "10.0.0.5:7946 (eth0)".
/// Omits a `port` of 0.
std::vector<std::string> describeListenAddresses(std::uint16_t port);

/// Returns what a session with `settings` provides. A FileSource counts as a recording.
events::Capabilities findCapabilities(const LiveSettings& settings);

}  // namespace swimscope::session
