#include "engine/programs/cli/terminal/approval_prompt.h"

#include <utility>

#include "engine/common/platform/terminal.h"

namespace swimscope::cli {

bool ApprovalPrompt::handle(const events::ConnectionState& state, session::Session& session) {
    using State = events::ConnectionState;
    const std::string request = state.approval == State::Approval::None ? "" : state.text.english();
    if (request == m_request) {
        return !request.empty();
    }
    m_request = request;
    if (request.empty()) {
        m_loop.cancelQuestion();
        return false;
    }
    const auto deny = [this,
                       isFirst = state.kind == State::Kind::Connecting](const std::string& reason) {
        if (isFirst) {
            m_onDenied("Cannot connect: " + reason);
        } else {
            m_loop.printError("Cannot reconnect: " + reason +
                              " Retrying until a pod or host needs no approval.");
        }
    };
    if (!m_loop.isInteractive() || !platform::isTerminal(m_stdio.errors)) {
        const std::string option =
            state.approval == State::Approval::Upload ? "--upload" : "--kube-debug";
        deny("approval required. " + request + " To allow that once, run the command again with " +
             option + ".");
        return true;
    }
    m_loop.ask(base::printable(request) + "\n", "Continue?", [deny, &session](bool isYes) {
        if (isYes) {
            session.submit(session::ApproveCommand{});
        } else {
            deny("the change was not approved.");
        }
    });
    return true;
}

}  // namespace swimscope::cli
