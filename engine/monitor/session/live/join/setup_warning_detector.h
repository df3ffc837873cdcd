#pragma once

#include <optional>
#include <set>
#include <string>

#include "engine/common/base/address.h"
#include "engine/common/base/phrase.h"
#include "engine/node/swim/counters.h"
#include "engine/node/swim/event.h"

namespace swimscope::session {

/// Detects configuration problems while the local node is running. Each kind is reported once, so
/// that many members with the same problem cause a single warning.
class SetupWarningDetector {
public:
    /// `advertised` is the local node's advertise address.
    explicit SetupWarningDetector(base::Endpoint advertised) : m_advertised(advertised) {}

    /// Checks a node event for addresses that cannot work across hosts and for suspicions that
    /// cannot be refuted.
    std::optional<base::Phrase> onEvent(const swim::Event& event);
    /// Checks the address of a newly joined member.
    std::optional<base::Phrase> onMember(const swim::Member& member);
    /// Checks the metrics for a push/pull state near the size limit and for dropped UDP packets.
    std::optional<base::Phrase> onMetrics(const swim::Counters& counters, std::uint64_t lost);

private:
    std::optional<base::Phrase> onSuspicion(const swim::Member& member);

    base::Endpoint m_advertised;
    /// Members already reported with an unrefutable suspicion; at most kMaxUnrefutable.
    std::set<std::string> m_unrefutable;
    bool m_warnedLocalLoopback = false;
    bool m_warnedPeerLoopback = false;
    bool m_warnedUnspecified = false;
    bool m_warnedSize = false;
    bool m_warnedLost = false;
};

}  // namespace swimscope::session
