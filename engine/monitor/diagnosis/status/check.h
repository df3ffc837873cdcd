#pragma once

#include <cstdint>
#include <string>

#include "engine/common/base/phrase.h"

namespace swimscope::diagnosis {

/// States how much of one aspect of the cluster the diagnosis has examined. The problems that the
/// examination revealed are findings.
struct Check {
    enum class Kind : std::uint8_t {
        Agent,
        MemberViews,
        SkippedNodes,
        Pods,
        Udp,
        Links,
        Product,
        Servers,
        UserState,
        Raft
    };
    enum class State : std::uint8_t {
        Checked,
        Partial,     ///< Covers only some of the nodes or links, or the states differ.
        Pending,     ///< The result is expected within seconds.
        Failed,      ///< The check runs, but fails to give a result.
        NotChecked,  ///< The check is turned off or impossible.
    };
    Kind kind = Kind::MemberViews;
    State state = State::Pending;
    /// Names the aspect and its coverage, for example "Member views: 5 of 6 nodes, up to 4 s old".
    base::Phrase text;
    /// The stable name of a check of kind Product, such as "ring". Otherwise empty.
    std::string name = {};

    bool operator==(const Check&) const = default;
};

/// Returns the stable name of a check for use in scripts, for example "member-views".
const char* checkName(const Check& check);
/// Returns "checked", "partial", "pending", "failed" or "not-checked".
const char* checkStateName(Check::State state);

}  // namespace swimscope::diagnosis
