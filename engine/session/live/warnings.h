#pragma once

#include <optional>
#include <set>
#include <string>

#include "engine/base/address.h"
#include "engine/base/phrase.h"
#include "engine/swim/counters.h"
#include "engine/swim/event.h"

namespace swimscope::session {

/// What a running member notices about its own setup and that somebody should look at. Each kind is
/// said once, so that a thousand members with the same fault are one sentence.
class SetupWarnings {
public:
    /// `own` is what we announce.
    explicit SetupWarnings(base::Endpoint advertised) : m_advertised(advertised) {}

    /// What our node tells: members whose addresses cannot work between two computers, and whoever
    /// is accused in a way that it can not refute.
    std::optional<base::Phrase> onEvent(const swim::Event& event);
    /// One of many who have arrived.
    std::optional<base::Phrase> onMember(const swim::Member& member);
    /// Figures of now: a state that nears what a push/pull may carry, datagrams that got lost.
    std::optional<base::Phrase> onMetrics(const swim::Counters& counters, std::uint64_t lost);

private:
    std::optional<base::Phrase> onSuspicion(const swim::Member& member);

    base::Endpoint m_advertised;
    /// Who was said to be accused for ever; at most kMaxUnrefutable.
    std::set<std::string> m_unrefutable;
    bool m_warnedLocalLoopback = false;
    bool m_warnedPeerLoopback = false;
    bool m_warnedUnspecified = false;
    bool m_warnedSize = false;
    bool m_warnedLost = false;
};

}  // namespace swimscope::session
