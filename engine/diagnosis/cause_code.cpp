#include "engine/diagnosis/cause_code.h"

#include <algorithm>
#include <array>

namespace swimscope::diagnosis {

namespace {

/// Indexed by CauseCode.
constexpr std::array<const char*, kCauseCodeCount> kNames{
    "dead",
    "restarting",
    "partition",
    "isolated",
    "connection-lost",
    "local-firewall",
    "false-suspicions",
    "packet-loss",
    "link-broken",
    "link-one-way",
    "udp-blocked",
    "tcp-blocked",
    "hung",
    "fd-exhaustion",
    "gossip-stalled",
    "flapping",
    "crash-loop",
    "duplicate-address",
    "load-balancer",
    "swapped-addresses",
    "behind-nat",
    "bad-advertise-address",
    "duplicate-name",
    "similar-names",
    "duplicate-id",
    "merged",
    "stale-member",
    "stale-self-entry",
    "stale-leave-intent",
    "left-but-running",
    "stale-incarnation",
    "key-mismatch",
    "key-order",
    "partly-encrypted",
    "label",
    "setting-differs",
    "version-differs",
    "state-diverged",
    "unreachable",
    "suspected",
    "slow-link",
    "metadata-differs",
    "name-unknown",
    "nothing-listens",
    "no-route",
    "http",
    "tls",
    "rpc-port",
    "other-transport",
    "another-name",
    "no-key",
    "wrong-key",
    "not-encrypted",
    "not-memberlist",
    "broken-off",
    "busy",
};

}  // namespace

const char* causeName(CauseCode code) {
    return kNames[static_cast<std::size_t>(code)];
}

std::optional<CauseCode> parseCauseCode(std::string_view name) {
    const auto found = std::find(kNames.begin(), kNames.end(), name);
    return found == kNames.end() ? std::nullopt
                                 : std::optional(static_cast<CauseCode>(found - kNames.begin()));
}

}  // namespace swimscope::diagnosis
