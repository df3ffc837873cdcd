#include "engine/monitor/diagnosis/status/verdict_counts.h"

#include <array>

namespace swimscope::diagnosis {

namespace {

/// In the order of MemberState.
constexpr std::array kCountFields{&VerdictCounts::alive,    &VerdictCounts::suspect,
                                  &VerdictCounts::dead,     &VerdictCounts::left,
                                  &VerdictCounts::disputed, &VerdictCounts::unknown};

}  // namespace

void VerdictCounts::add(const NodeVerdict& nodeVerdict) {
    ++(this->*kCountFields[static_cast<std::size_t>(nodeVerdict.state())]);
}

std::size_t VerdictCounts::of(MemberState state) const {
    return this->*kCountFields[static_cast<std::size_t>(state)];
}

}  // namespace swimscope::diagnosis
