#pragma once

namespace swimscope::gui::test {

/// Timeout for waits in GUI tests. It is long enough that only a hang reaches it.
constexpr int kTimeoutMs = 60000;

}  // namespace swimscope::gui::test
