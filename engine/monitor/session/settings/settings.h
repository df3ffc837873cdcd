#pragma once

#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "engine/common/base/address.h"
#include "engine/common/base/result.h"
#include "engine/monitor/events/session_update.h"
#include "engine/monitor/session/command.h"
#include "engine/monitor/session/settings/live_settings.h"
#include "engine/monitor/session/settings/session_context.h"
#include "engine/node/swim/options.h"
#include "engine/node/wire/security.h"

namespace swimscope::session {

/// LiveSettings after parsing and validation, with the default node name filled in.
struct SessionConfig {
    LiveSettings settings;
    SessionContext context;
    /// True if Swimscope chose the node name, false if the user did.
    bool hasDefaultName = false;
    /// True if the engine runs for a session on another host.
    bool isRemote = false;
    /// Bind address of the poller.
    base::Endpoint bind;
    /// Listen addresses of the local node. The first one is its primary address.
    std::vector<base::Endpoint> listen;
    /// Advertise address, if configured. Port 0 means the bound port.
    std::optional<base::Endpoint> advertise;
    /// The seeds of each poll round. `settings.seeds` also has those of the joins so far.
    std::vector<std::string> pollSeeds;
    /// Poll seeds given as IP addresses, with their original text, and as host names.
    std::vector<std::pair<base::Endpoint, std::string>> seedAddresses;
    std::vector<std::string> seedNames;
    /// IP address of the first seed, used to select the interface that faces the cluster.
    std::optional<base::IpAddress> clusterIp;
    /// Returns the current keys of the key file. Empty if there is no file.
    std::function<base::Result<std::vector<base::Bytes>>()> readKeys;
};

/// Returns "lan", "wan" or "local".
const char* timingName(swim::Timing timing);

/// Parses bytes per second with an optional decimal prefix and unit: "8000", "64k" or "1.5MB/s".
/// The prefixes k, M and G may have either case. A rate above kMaxRateLimit yields that limit
/// plus 1.
std::optional<std::uint64_t> parseByteRate(std::string_view text);
/// Fails if the rate limit is below kMinRateLimit or above kMaxRateLimit.
base::Status checkRateLimit(std::uint64_t bytesPerSecond);
/// Rejects a gossip key that was entered as an address. The key would otherwise be sent to the DNS
/// server and appear in the findings.
base::Status checkNotAKey(const std::string& address);

/// Validates the application, tags, metadata and ack payload.
base::Status checkMetadata(const LiveSettings& settings);
/// Validates the settings as far as possible without network access.
base::Result<SessionConfig> checkSettings(LiveSettings settings, SessionContext context = {});

/// Puts `seeds` in front of the configured ones, without repeating any.
void addSeeds(LiveSettings& settings, const std::vector<std::string>& seeds);

/// Creates security settings from raw keys, primary key first, and a label. Each node needs its own
/// instance.
base::Result<wire::Security> makeSecurity(const std::vector<base::Bytes>& keys,
                                          const std::string& label);
/// Creates security settings from the keys, label, verification flags and protocol version in
/// `settings`.
base::Result<wire::Security> makeSecurity(const LiveSettings& settings);

/// Returns the local node's options, except its addresses.
base::Result<swim::Options> makeOptions(const LiveSettings& settings);

/// Returns the size limits of a session without membership, and of a broadcast after a join.
events::PayloadLimitsByKind findNonMemberPayloadLimits(const LiveSettings& settings);

/// Returns the six version bytes of the local node's alive message: the minimum, maximum and
/// current versions of the protocol and of the delegate. Empty if planJoin() adopts the versions of
/// the peers, so that they cannot conflict.
base::Bytes announcedVersions(const LiveSettings& settings, bool isSerfCluster);

/// Returns an error message if the tags would make the local node appear as a
/// server, unless `allowServerTags` is set.
std::optional<base::Phrase> checkServerTags(const LiveSettings& settings,
                                            const app_protocols::Tags& tags);

/// Returns the lasting effect that the local node's tags would have on a cluster, such as an entry
/// in Consul's catalog. Depends only on the settings, so that it can be shown before any connection
/// is made.
std::optional<base::Phrase> describeTagRisk(const LiveSettings& settings);

/// Returns the name of the local node's app_protocols::AppProtocol, which is also a product ID.
/// `detected` is the cluster's application, or empty if unknown.
std::string effectiveApp(const LiveSettings& settings, std::string_view detected = {});
/// Returns true if the nodes of this application exchange Serf's messages.
bool usesSerfProtocol(std::string_view application);

/// Replaces the seeds, unless there is no pod. A pod that has just started becomes a seed only if
/// all have, because it would look like a failed or separate node until it has joined.
void usePodsAsSeeds(SessionConfig& config, const diagnosis::PodsListed& list);

}  // namespace swimscope::session
