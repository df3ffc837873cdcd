#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "engine/common/base/phrase.h"
#include "engine/common/base/time.h"

namespace swimscope::diagnosis {

/// The status of the cluster. The first value whose condition is true applies.
enum class Health : std::uint8_t {
    Critical,  ///< A critical finding is active.
    Warning,   ///< A warning is active.
    /// A finding is pending, a node is suspect, dead or disputed, or member lists
    /// disagree about a live node. Nodes that left or were replaced do not count.
    Converging,
    Incomplete,  ///< A required check has not passed, nodes were skipped, or the data is stale.
    Alone,       ///< The only node lists no peer.
    Healthy,     ///< Gossip works. This is no statement about the service.
};
/// Returns the stable name for use in scripts, for example "converging".
const char* healthName(Health health);

/// The status of the cluster, its summary in one sentence, and the page that shows the details.
struct Headline {
    enum class Page : std::uint8_t { Nodes, MemberViews, Connectivity, Findings, Checks };
    Health health = Health::Incomplete;
    /// True if there are alarms and all of them are acknowledged.
    bool isAcknowledged = false;
    /// The heading of the first incident with an alarm, or else a sentence that starts with the
    /// status.
    base::Phrase text;
    Page page = Page::Nodes;
    /// Members to highlight on that page.
    std::vector<std::string> nodes;
    /// When the condition began; see Finding::since.
    std::optional<base::Instant> since;
    base::Duration startMargin{};
    /// ID of the incident whose heading `text` contains, or empty.
    std::string incident{};

    bool isHealthy() const { return health == Health::Healthy || health == Health::Alone; }
    /// Returns true if the status requires attention. The CLI then exits with status 1.
    bool isAlarm() const { return health == Health::Critical || health == Health::Warning; }
    bool operator==(const Headline&) const = default;
};

}  // namespace swimscope::diagnosis
