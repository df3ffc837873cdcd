#include "engine/sim/script/script_options.h"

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
