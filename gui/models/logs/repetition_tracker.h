#pragma once

#include <cstdint>
#include <map>
#include <string>
#include <utility>

#include "engine/events/event_record.h"

namespace swimscope::gui {

/// Recognizes the events that add nothing to an earlier one: a poll that fails again with the same
/// error, and gossip about a node with the same kind and incarnation. A leave counts as the
/// first such gossip and the first refused poll. The tracker's memory is bounded.
class RepetitionTracker {
public:
    /// Returns true if `record` is such a repetition. Must be called for each event, in order.
    bool add(const events::EventRecord& record);

private:
    std::map<base::Endpoint, poller::FetchError> m_pollErrors;
    std::map<std::pair<std::string, poller::GossipKind>, std::uint32_t> m_incarnations;
};

}  // namespace swimscope::gui
