#pragma once

#include <cstddef>
#include <string>
#include <variant>

#include "engine/base/result.h"
#include "engine/session/console.h"
#include "engine/session/lab.h"

namespace swimscope::cli {

/// Request to print the current state of all lab nodes.
struct ShowNodes {};
/// Request to print one of the example programs that can join the lab as an external node. `index`
/// selects the program.
struct ShowExampleProgram {
    std::size_t index = 0;
};
using LabLine = std::variant<session::LabCommand, session::SessionCommand, ShowNodes,
                             ShowExampleProgram, session::HelpRequest, session::QuitRequest>;

/// Parses one line of lab input. Node names are resolved against `frame`, the current snapshot of
/// the lab.
base::Result<LabLine> parseLabLine(const std::string& line, const session::LabFrame& frame);

}  // namespace swimscope::cli
