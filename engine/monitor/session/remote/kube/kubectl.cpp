#include "engine/monitor/session/remote/kube/kubectl.h"

#include <utility>

#include "engine/common/base/format.h"
#include "engine/common/base/shell_quote.h"
#include "engine/common/platform/terminal.h"
#include "engine/monitor/session/remote/launcher.h"
#include "engine/monitor/session/remote/output_reader.h"

namespace swimscope::session::remote {

Kubectl::Kubectl(net::Loop& loop, std::vector<std::string> environment)
    : m_loop(loop), m_environment(std::move(environment)), m_timer(loop) {}

Kubectl::~Kubectl() = default;

std::string Kubectl::formatCommand(const std::vector<std::string>& arguments) const {
    std::string command = "kubectl";
    if (!context.empty()) {
        command += " --context=" + base::posixQuote(context);
    }
    if (!namespaceName.empty()) {
        command += " --namespace=" + base::posixQuote(namespaceName);
    }
    for (const std::string& argument : arguments) {
        command += " " + base::posixQuote(argument);
    }
    return command;
}

void Kubectl::run(const std::vector<std::string>& arguments,
                  std::function<void(const Output&)> done, const std::string& input) {
    m_done = std::move(done);
    m_timer.cancel();
    m_output.reset();
    const base::Status started =
        startShell(m_process.emplace(), "exec " + formatCommand(arguments), m_environment);
    if (!started) {
        m_timer.after({}, [this, started] { finish(started.error()); });
        return;
    }
    platform::writeAll(m_process->input->get(), input);
    m_process->input.reset();
    m_errors =
        std::make_unique<OutputReader>(m_loop, *std::move(m_process->errors), kErrorTailBytes);
    m_output =
        std::make_unique<OutputReader>(m_loop, *std::move(m_process->output),
                                       kMaxKubectlOutputBytes, [this] { finish(readResult()); });
    m_timer.after(kKubectlTimeout, [this] {
        finish(base::Error{m_errors->appendTo(base::phrase(
            "kubectl did not respond within {0}", base::formatDuration(kKubectlTimeout)))});
    });
}

Kubectl::Output Kubectl::readResult() {
    constexpr int kCommandNotFound = 127;
    const std::optional<int> status = m_process->stop(std::chrono::seconds(2));
    if (status == 0) {
        return m_output->take();
    }
    if (status == kCommandNotFound) {
        return base::Error{base::phrase("kubectl is not installed, or its folder is not in PATH")};
    }
    // Any lines before the last one are kubectl's log.
    std::string errors = m_errors->take();
    errors.erase(errors.find_last_not_of('\n') + 1);
    errors.erase(0, errors.rfind('\n') + 1);
    if (errors.find("(NotFound)") != errors.npos && namespaceName.empty()) {
        return base::Error{
            base::phrase("kubectl: {0} in the context's namespace. To select another one, use "
                         "NAMESPACE/KIND/NAME.",
                         errors)};
    }
    return base::Error{errors.empty() ? base::phrase("The command was terminated")
                                      : base::verbatim("kubectl: " + errors)};
}

void Kubectl::finish(const Output& output) {
    m_timer.cancel();
    m_output.reset();
    m_errors.reset();
    m_process.reset();
    std::exchange(m_done, {})(output);
}

}  // namespace swimscope::session::remote
