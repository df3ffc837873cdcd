#pragma once

#include <optional>
#include <vector>

#include "engine/base/phrase.h"
#include "engine/poller/member_view.h"

namespace swimscope::diagnosis {

/// Returns an explanation if a cluster with these members admits only its own servers, or nullopt
/// if other nodes may join.
std::optional<base::Phrase> describeJoinRestriction(const std::vector<poller::ViewRow>& members);

}  // namespace swimscope::diagnosis
