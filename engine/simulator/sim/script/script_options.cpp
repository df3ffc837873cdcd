#include "engine/simulator/sim/script/script_options.h"

#include <algorithm>
#include <utility>

namespace swimscope::sim {

namespace {

constexpr std::pair<std::string_view, base::Duration swim::Options::*> kDurationOptions[] = {
    {"tcpTimeout", &swim::Options::tcpTimeout},
    {"pushPullInterval", &swim::Options::pushPullInterval},
    {"probeInterval", &swim::Options::probeInterval},
    {"probeTimeout", &swim::Options::probeTimeout},
    {"gossipInterval", &swim::Options::gossipInterval},
    {"gossipToTheDeadTime", &swim::Options::gossipToTheDeadTime},
    {"deadNodeReclaimTime", &swim::Options::deadNodeReclaimTime},
};
constexpr std::pair<std::string_view, std::uint32_t swim::Options::*> kNumberOptions[] = {
    {"indirectChecks", &swim::Options::indirectChecks},
    {"retransmitMult", &swim::Options::retransmitMult},
    {"suspicionMult", &swim::Options::suspicionMult},
    {"suspicionMaxTimeoutMult", &swim::Options::suspicionMaxTimeoutMult},
    {"awarenessMaxMultiplier", &swim::Options::awarenessMaxMultiplier},
    {"gossipNodes", &swim::Options::gossipNodes},
};
constexpr std::pair<std::string_view, bool swim::Options::*> kSwitchOptions[] = {
    {"disableTcpPings", &swim::Options::disableTcpPings},
    {"enableCompression", &swim::Options::enableCompression},
    {"buddySystem", &swim::Options::buddySystem},
};

/// Returns a callback that rejects a peer with the metadata `meta`.
auto makeAliveVeto(std::string_view meta) {
    return [meta = std::string(meta)](const swim::PeerInfo& peer) {
        return base::asText(peer.identity->meta()) == meta ? std::optional(meta) : std::nullopt;
    };
}

/// Returns a callback that rejects a member list if any entry has the metadata `meta`.
auto makeMergeVeto(std::string_view meta) {
    return [veto = makeAliveVeto(meta)](std::span<const swim::PeerInfo> peers) {
        for (const swim::PeerInfo& peer : peers) {
            if (auto reason = veto(peer)) {
                return reason;
            }
        }
        return std::optional<std::string>();
    };
}

}  // namespace

bool readOptionValue(swim::Options& options, std::string_view name, TokenReader& reader) {
    for (const auto& [key, member] : kDurationOptions) {
        if (name == key) {
            options.*member = reader.readDuration();
            return true;
        }
    }
    for (const auto& [key, member] : kNumberOptions) {
        if (name == key) {
            options.*member = static_cast<std::uint32_t>(
                std::min<std::uint64_t>(reader.readNumber(base::phrase("a number")), 1'000'000));
            return true;
        }
    }
    for (const auto& [key, member] : kSwitchOptions) {
        if (name == key) {
            options.*member = reader.tryConsume("yes");
            if (!(options.*member) && !reader.tryConsume("no")) {
                reader.fail(base::phrase("expected \"yes\" or \"no\""));
            }
            return true;
        }
    }
    if (name == "vetoMerge") {
        options.vetoMerge = makeMergeVeto(reader.readToken(base::phrase("metadata")));
        return true;
    }
    if (name == "vetoAlive") {
        options.vetoAlive = makeAliveVeto(reader.readToken(base::phrase("metadata")));
        return true;
    }
    return false;
}

Protocol readProtocol(TokenReader& reader) {
    for (const Protocol protocol : kProtocols) {
        if (reader.tryConsume(protocolKeyword(protocol))) {
            return protocol;
        }
    }
    reader.fail(base::phrase("invalid protocol: expected swim, memberlist or lifeguard"));
    return Protocol::Lifeguard;
}

}  // namespace swimscope::sim
