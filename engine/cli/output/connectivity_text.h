#pragma once

#include <map>
#include <string>
#include <utility>

#include "engine/poller/event.h"

namespace swimscope::cli {

/// The last that is known of each pair, by from and to.
using LinkMap = std::map<std::pair<std::string, std::string>, poller::LinkProbed>;

/// How many pairs reach each other; a matrix of round trips while it fits a terminal; then the
/// pairs that do not, asymmetric ones first.
std::string connectivityText(const LinkMap& links);

}  // namespace swimscope::cli
