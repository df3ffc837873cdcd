#pragma once

#include <map>
#include <string>
#include <utility>

#include "engine/monitor/events/measurement.h"
#include "engine/programs/cli/output/text_style.h"

namespace swimscope::cli {

/// Latest probe result for each pair of source and target node names.
using LinkMap = std::map<std::pair<std::string, std::string>, events::LinkProbe>;

/// Formats a connectivity measurement: the number of working links, a round-trip time matrix if it
/// fits a terminal, and the failed links.
std::string connectivityText(const LinkMap& links, const TextStyle& style = {});

}  // namespace swimscope::cli
