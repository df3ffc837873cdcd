#pragma once

#include <string_view>

namespace swimscope::diagnosis {

/// The subject of the finding about the nodes that are gone while not observed.
inline constexpr std::string_view kGoneNodesSubject = "gone while not observed";

}  // namespace swimscope::diagnosis
