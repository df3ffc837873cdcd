#include "engine/diagnosis/cause_code.h"

#include <algorithm>
#include <array>

namespace swimscope::diagnosis {

namespace {

/// Indexed by CauseCode.
constexpr std::array<const char*, kCauseCodeCount> kNames{
    "dead",
    "restarting",
    "split",
    "cut-off",
    "we-are-cut-off",
    "own-firewall",
    "false-accuser",
    "lossy",
    "link-broken",
    "link-one-way",
    "udp-blocked",
    "tcp-blocked",
    "hung",
    "out-of-handles",
    "stuck-callback",
    "flapping",
    "crash-loop",
    "one-address-two-hosts",
    "balanced-address",
    "crossed-addresses",
    "behind-nat",
    "bad-address",
    "same-name",
    "names-alike",
    "same-id",
    "merged",
    "ghost",
    "own-remains",
    "old-order",
    "left-but-runs",
    "never-learnt",
    "key-behind",
    "key-order",
    "partly-encrypted",
    "label",
    "setting-differs",
    "version-differs",
    "state-behind",
    "state-near-limit",
    "unread",
    "doubted",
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
