#pragma once

#include <optional>
#include <vector>

#include "engine/base/sentence.h"
#include "engine/watch/view.h"

namespace swimscope::diagnosis {

/// Why a cluster with these members takes in none but its own servers; nothing where others may
/// join.
std::optional<base::Phrase> serverOnlyReason(const std::vector<watch::ViewRow>& members);

}  // namespace swimscope::diagnosis
