#pragma once

#include <cstddef>

#include "engine/monitor/diagnosis/status/verdict.h"

namespace swimscope::diagnosis {

/// Number of members per displayed state. The counts add up to the number of members.
struct VerdictCounts {
    std::size_t alive = 0;
    std::size_t suspect = 0;
    std::size_t dead = 0;
    std::size_t left = 0;
    /// Number of members whose state differs persistently between member lists. Such a member is
    /// counted here instead of under its verdict.
    std::size_t disputed = 0;
    std::size_t unknown = 0;

    void add(const NodeVerdict& nodeVerdict);
    std::size_t of(MemberState state) const;
    std::size_t total() const { return alive + suspect + dead + left + disputed + unknown; }
    bool operator==(const VerdictCounts&) const = default;
};

}  // namespace swimscope::diagnosis
