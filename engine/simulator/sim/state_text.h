#pragma once

#include "engine/common/base/phrase.h"
#include "engine/node/swim/member.h"

namespace swimscope::sim {

/// Returns the translatable name of a state, such as "suspect".
base::Phrase formatState(swim::State state);

}  // namespace swimscope::sim
