#pragma once

#include "engine/base/phrase.h"
#include "engine/swim/member.h"

namespace swimscope::sim {

/// Returns the translatable name of a state, such as "suspect".
base::Phrase formatState(swim::State state);

}  // namespace swimscope::sim
