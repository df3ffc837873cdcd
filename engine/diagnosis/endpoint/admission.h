#pragma once

#include <optional>
#include <vector>

#include "engine/base/phrase.h"
#include "engine/poller/member_view.h"

namespace swimscope::diagnosis {

/// Why a cluster with these members takes in none but its own servers; nothing where others may
/// join.
std::optional<base::Phrase> serverOnlyReason(const std::vector<poller::ViewRow>& members);

}  // namespace swimscope::diagnosis
