#pragma once

#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "engine/common/base/result.h"
#include "engine/common/net/timer_set.h"
#include "engine/common/platform/child_process.h"

namespace swimscope::session::remote {

class OutputReader;

/// Runs the user's kubectl, one call at a time. Use only on the loop's thread.
class Kubectl {
public:
    /// The standard output, or kubectl's error message.
    using Output = base::Result<std::string>;

    /// `environment` is SessionContext::askpassEnvironment.
    Kubectl(net::Loop& loop, std::vector<std::string> environment);
    ~Kubectl();

    /// Returns the shell command for `arguments`.
    std::string formatCommand(const std::vector<std::string>& arguments) const;
    /// Cancels the running call, and starts another one with the short text `input`. Calls `done`
    /// from a later turn of the loop, after kKubectlTimeout at the latest.
    void run(const std::vector<std::string>& arguments, std::function<void(const Output&)> done,
             const std::string& input = {});

    /// Passed to every call, unless empty.
    std::string context;
    std::string namespaceName;

private:
    Output readResult();
    void finish(const Output& output);

    net::Loop& m_loop;
    const std::vector<std::string> m_environment;
    net::TimerSet m_timer;
    std::function<void(const Output&)> m_done;
    std::optional<platform::ChildProcess> m_process;
    std::unique_ptr<OutputReader> m_output;
    std::unique_ptr<OutputReader> m_errors;
};

}  // namespace swimscope::session::remote
