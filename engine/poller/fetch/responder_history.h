#pragma once

#include <algorithm>
#include <cstddef>
#include <string>

#include "engine/poller/member_view.h"

namespace swimscope::poller {

/// Who answers at an address, as far as pings by name have told.
struct ResponderHistory {
    /// Who answered there last; "" when nobody could be named.
    std::string name;
    /// Rounds in a row in which it was the same one.
    unsigned matchCount = 0;
    /// Where nobody could be named: everybody up to this name has been tried, among so many rows.
    std::string triedUpTo;
    std::size_t triedRowCount = 0;
    /// It closed its stream without a byte, with dskit's transport and without.
    bool closesOnBothTransports = false;

    /// Takes in who answered to its name around a table, and whom that was tried with last.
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

    /// So often that one ping a round is enough to notice another one.
    bool isStable() const { return matchCount >= 2; }
};

}  // namespace swimscope::poller
