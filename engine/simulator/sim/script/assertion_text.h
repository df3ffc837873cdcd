#pragma once

#include "engine/simulator/sim/script/assertion.h"
#include "engine/simulator/sim/script/script_line.h"

namespace swimscope::sim {

/// Parses the assertion after "expect" in a script. Errors are stored in `reader`.
ScriptAssertion readAssertion(TokenReader& reader);

}  // namespace swimscope::sim
