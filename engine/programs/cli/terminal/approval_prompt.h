#pragma once

#include <functional>
#include <string>

#include "engine/programs/cli/terminal/event_loop.h"

namespace swimscope::cli {

/// Asks on the terminal for the approvals that a remote session waits for.
class ApprovalPrompt {
public:
    /// `onDenied` receives the error if the first connection is not approved or there is no
    /// terminal. A reconnection keeps waiting instead, because another pod may become usable.
    ApprovalPrompt(EventLoop& loop, const Stdio& stdio,
                   std::function<void(const std::string&)> onDenied)
        : m_loop(loop), m_stdio(stdio), m_onDenied(std::move(onDenied)) {}

    /// Returns true if `state` requests an approval.
    bool handle(const events::ConnectionState& state, session::Session& session);

private:
    EventLoop& m_loop;
    const Stdio m_stdio;
    const std::function<void(const std::string&)> m_onDenied;
    /// The text of the open request, or empty.
    std::string m_request;
};

}  // namespace swimscope::cli
