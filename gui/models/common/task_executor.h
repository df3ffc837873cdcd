#pragma once

#include <functional>

namespace swimscope::gui {

/// Runs slow work off the GUI thread. Jobs run in submission order and must not access GUI state.
/// `done` then runs on the GUI thread, unless the executor has been destroyed.
using TaskExecutor = std::function<void(std::function<void()> job, std::function<void()> done)>;

/// A TaskExecutor that calls both functions immediately on the calling thread.
inline void runSynchronously(const std::function<void()>& job, const std::function<void()>& done) {
    job();
    done();
}

}  // namespace swimscope::gui
