#pragma once

#include <cstdint>

namespace swimscope::gui::test {

/// Joins a cluster, fills the Console with sent messages, and then only selects, scrolls, filters
/// and resizes. Prints each action, and aborts if the session receives a command to send a message.
void browseAtRandom(std::uint64_t seed, int steps);

}  // namespace swimscope::gui::test
