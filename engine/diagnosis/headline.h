#pragma once

#include "engine/diagnosis/cluster_status.h"

namespace swimscope::diagnosis {

/// Members that answer, of those who should: whoever left and earlier nodes of ours are missed by
/// nobody.
struct ResponseCount {
    std::size_t responding = 0;
    std::size_t expected = 0;
};
ResponseCount countResponses(const ClusterStatus& status);

/// The page that shows such a finding.
Headline::Page pageForCause(CauseCode cause);

/// One sentence for the whole cluster: that we are blind, or the gravest finding, or that all is
/// well and that it was measured. Reads everything of the status but its headline.
Headline makeHeadline(const ClusterStatus& status);

}  // namespace swimscope::diagnosis
