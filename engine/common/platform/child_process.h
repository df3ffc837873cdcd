#pragma once

#include <chrono>
#include <filesystem>
#include <optional>
#include <string>
#include <system_error>
#include <vector>

#include "engine/common/platform/descriptor.h"

namespace swimscope::platform {

/// A child process whose standard streams are pipes to this process. Not thread-safe.
class ChildProcess {
public:
    ChildProcess() = default;
    ChildProcess(const ChildProcess&) = delete;
    /// Calls stop() without a grace period.
    ~ChildProcess() { stop({}); }

    /// Runs the program at the path `arguments[0]` with default signal handling and this process's
    /// environment, in which `variables` ("NAME=value") take precedence. A detached child has no
    /// controlling terminal. Must not be called again after a success.
    std::error_code start(const std::vector<std::string>& arguments,
                          const std::vector<std::string>& variables = {}, bool isDetached = false);
    /// Waits up to `grace` for the process to exit. Then sends SIGTERM, and SIGKILL a second later.
    /// The signals also reach its descendants, unless it has a controlling terminal.
    /// Returns the exit status, or nullopt if the process was not running or ended by a signal.
    std::optional<int> stop(std::chrono::milliseconds grace);

    /// This process's ends of the pipes. They are set by start(), and the caller may take them.
    std::optional<Descriptor> input;
    std::optional<Descriptor> output;
    std::optional<Descriptor> errors;

private:
    int m_pid = 0;
};

/// Returns the system and CPU architecture as `uname -sm` prints them, such as "Linux x86_64".
std::string systemArchitecture();
/// Returns the file of this program, or an empty path if it is unknown.
std::filesystem::path executablePath();
/// Returns true if this program runs without a dynamic loader.
bool isStaticallyLinked();

}  // namespace swimscope::platform
