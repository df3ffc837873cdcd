#pragma once

#include <cstddef>
#include <ostream>

#include "tests/studies/incident.h"

namespace swimscope::sim {

struct EpisodeStudyOptions {
    /// The first incident of each scenario. An empty scenario name selects all repeatable ones.
    Incident first{.scenario = {}};
    std::size_t incidentsPerCause = 5;
    /// If true, the output includes a timeline of each incident.
    bool explain = false;
};

/// Runs each network and process fault as three episodes and a recovery, and prints the scores.
/// Returns true if at least 75% of the faults end as one incident per cause, naming only faulty
/// nodes.
bool runEpisodeStudy(const EpisodeStudyOptions& options, std::ostream& out);

}  // namespace swimscope::sim
