#pragma once

#include <cstddef>
#include <map>
#include <optional>
#include <string>

#include "engine/node/library/inbox.h"
#include "engine/node/swim/event.h"

namespace swimscope::library {

/// Returns "1 message" or "N messages".
std::string formatMessageCount(std::size_t count);

/// Converts the node's events to the lines that memberlist would log. Not thread-safe.
class NoticeFormatter {
public:
    /// Returns nullopt for an event without a notice. A problem that repeats with every packet or
    /// probe yields one notice per kWarningInterval.
    std::optional<Notice> format(base::Instant now, const swim::Event& event);

private:
    /// Maps an event type index to the time until which notices of that type are suppressed.
    std::map<std::size_t, base::Instant> m_suppressUntil;
};

}  // namespace swimscope::library
