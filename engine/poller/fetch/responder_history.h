#pragma once

#include <algorithm>
#include <cstddef>
#include <string>

#include "engine/poller/member_view.h"

namespace swimscope::poller {

/// Tracks which node responds at an address, based on named pings.
struct ResponderHistory {
    /// Name of the last responder. Empty if it could not be identified.
    std::string name;
    /// Number of consecutive rounds with the same responder.
    unsigned matchCount = 0;
    /// Progress of an unsuccessful name search: the last name tried and the size of the member list
    /// at that time.
    std::string triedUpTo;
    std::size_t triedRowCount = 0;
    /// True if the peer closed the connection without data on both the standard and the dskit
    /// transport.
    bool closesOnBothTransports = false;

    /// Updates the history from a fetched view and the last name tried by the name search.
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
