#pragma once

#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "engine/sim/script/script_line.h"
#include "engine/swim/options.h"

namespace swimscope::sim {

/// Sets the duration, number or boolean option called `name` to the next value in `reader`. Returns
/// false if there is no such option.
bool readOptionValue(swim::Options& options, std::string_view name, TokenReader& reader);

/// Returns the name and value of every script option, in script syntax.
std::vector<std::pair<std::string, std::string>> optionValues(const swim::Options& options);

}  // namespace swimscope::sim
