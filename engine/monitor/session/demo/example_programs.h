#pragma once

#include <string_view>
#include <vector>

#include "engine/monitor/session/demo/demo_cluster.h"

namespace swimscope::session {

/// The contents of the files in engine/node/library/examples/external_node.
extern const std::string_view kPythonExample;
extern const std::string_view kGoExample;

/// Returns the programs that can join a cluster with these settings at `seed`.
std::vector<ExampleProgram> makeExamplePrograms(const LiveSettings& settings,
                                                const base::Endpoint& seed);

}  // namespace swimscope::session
