#pragma once

#include <string_view>

#include "engine/node/swim/options.h"
#include "engine/simulator/sim/cluster/protocol.h"
#include "engine/simulator/sim/script/script_line.h"

namespace swimscope::sim {

/// Sets the option called `name` to the next value in `reader`. The value of a veto is the metadata
/// that it rejects. Returns false if there is no such option.
bool readOptionValue(swim::Options& options, std::string_view name, TokenReader& reader);

/// Parses the output of protocolKeyword(). Errors are stored in `reader`.
Protocol readProtocol(TokenReader& reader);

}  // namespace swimscope::sim
