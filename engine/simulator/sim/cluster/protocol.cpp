#include "engine/simulator/sim/cluster/protocol.h"

namespace swimscope::sim {

std::string_view protocolKeyword(Protocol protocol) {
    constexpr std::string_view kKeywords[] = {"swim", "memberlist", "lifeguard"};
    return kKeywords[static_cast<std::size_t>(protocol)];
}

swim::Options restrictToProtocol(swim::Options options, Protocol protocol) {
    if (protocol < Protocol::Lifeguard) {
        options.awarenessMaxMultiplier = 1;
        options.suspicionMaxTimeoutMult = 1;
        options.buddySystem = false;
        // Nacks have no option. A node requests them only from helpers that announce version 4.
        options.versions.pMax = 3;
    }
    if (protocol < Protocol::Memberlist) {
        options.gossipInterval = {};
        options.pushPullInterval = {};
        options.disableTcpPings = true;
    }
    return options;
}

}  // namespace swimscope::sim
