#pragma once

#include <cstddef>
#include <string>
#include <variant>

#include "engine/base/result.h"
#include "engine/session/console.h"
#include "engine/session/lab.h"

namespace swimscope::cli {

/// Every node now, on the surface.
struct ShowNodes {};
/// A program that joins the lab, by its place in the lab's invitation.
struct ShowProgram {
    std::size_t index = 0;
};
using LabLine = std::variant<session::LabCommand, session::SessionCommand, ShowNodes, ShowProgram,
                             session::HelpRequest, session::QuitRequest>;

/// One line typed into a lab. Nodes go by the names that the frame knows; an error is a sentence.
base::Result<LabLine> parseLabLine(const std::string& line, const session::LabFrame& frame);

}  // namespace swimscope::cli
