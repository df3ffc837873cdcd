#pragma once

#include "engine/sim/script/assertion.h"
#include "engine/sim/script/script_line.h"

namespace swimscope::sim {

/// Parses the assertion after "expect" in a script. Errors are stored in `reader`.
ScriptAssertion readAssertion(TokenReader& reader);

}  // namespace swimscope::sim
