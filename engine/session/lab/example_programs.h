#pragma once

#include <string_view>
#include <vector>

#include "engine/session/lab.h"

namespace swimscope::session {

/// A file of engine/examples/guest, as it stands there; empty for another name.
std::string_view exampleSource(std::string_view file);

/// The programs that can join a lab of these settings at that address, with address and label
/// filled in.
std::vector<sim::ExampleProgram> examplePrograms(const LabSettings& settings,
                                                 const base::Endpoint& endpoint);

}  // namespace swimscope::session
