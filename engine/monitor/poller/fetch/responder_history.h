#pragma once

#include <algorithm>
#include <cstddef>
#include <string>

#include "engine/monitor/poller/member_view.h"

namespace swimscope::poller {

/// Tracks which node responds at an address across poll rounds. A push/pull response does not name
/// its sender, so the node is identified by pinging candidate names.
struct ResponderHistory {
    /// Name of the last responder. Empty if it could not be identified.
    std::string name;
    /// Number of consecutive rounds with the same responder.
    unsigned matchCount = 0;
    /// If pinging candidate names did not identify the node at the address, these store the last
    /// name tried and the size of the member list at that time. The next round resumes after that
    /// name if the size is unchanged.
    std::string triedUpTo;
    std::size_t triedRowCount = 0;
    /// True if the peer closed the connection without data with both memberlist's standard TCP
    /// framing and that of dskit. Later fetches then do not retry with the other framing.
    bool closesOnBothTransports = false;

    /// Updates the history after a fetch. `lastTried` is the last candidate name that was pinged to
    /// identify the sender of `view`.
    void update(const MemberView& view, const std::string& lastTried) {
        if (!view.observer.empty()) {
            matchCount = name == view.observer ? matchCount + 1 : 1;
            triedRowCount = 0;
        } else {
            matchCount = 0;
            triedUpTo =
                triedRowCount == view.rows.size() ? std::max(triedUpTo, lastTried) : lastTried;
            triedRowCount = view.rows.size();
        }
        name = view.nameAfter;
    }

    /// Returns true if the same node has responded in at least two consecutive rounds. The ping
    /// that verifies its name before each fetch is then skipped.
    bool isStable() const { return matchCount >= 2; }
};

}  // namespace swimscope::poller
