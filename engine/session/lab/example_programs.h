#pragma once

#include <string_view>
#include <vector>

#include "engine/session/lab.h"

namespace swimscope::session {

/// Returns the content of a file in engine/examples/external_node, or an empty string for an
/// unknown name.
std::string_view exampleSource(std::string_view file);

/// Returns example programs that can join a lab with these settings, with the address and label
/// filled in.
std::vector<sim::ExampleProgram> examplePrograms(const LabSettings& settings,
                                                 const base::Endpoint& endpoint);

}  // namespace swimscope::session
