#pragma once

#include "engine/sim/script/assertion.h"
#include "engine/sim/script/script_line.h"

namespace swimscope::sim {

/// Reads what stands behind "expect" in a script. Errors stay with the words.
ScriptAssertion readAssertion(TokenReader& reader);

}  // namespace swimscope::sim
