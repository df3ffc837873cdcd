#pragma once

#include <vector>

#include "engine/observe/report.h"

namespace swimscope::observe {

/// What a mailbox holds at one take, in order.
struct Batch {
    std::vector<Report> reports;
    /// Reports dropped since the last take (samples and traces first).
    std::uint64_t dropped = 0;
};

/// Nothing when it tells of something else.
const swim::Arrived* arrivedIn(const Report& report);

/// For whoever keeps a row for each member: of many who came at once each has a report of its own.
void tellOneByOne(std::vector<Report>& reports);

}  // namespace swimscope::observe
