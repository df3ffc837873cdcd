#pragma once

#include <string>
#include <string_view>

namespace swimscope::wasm {

/// Returns the JSON response to a JSON request of engine.js. The main source of a module defines
/// this function.
std::string handleRequest(std::string_view request);

}  // namespace swimscope::wasm
