#pragma once

#include <functional>
#include <memory>
#include <string>
#include <vector>

#include "engine/common/net/timer_set.h"
#include "engine/common/platform/child_process.h"
#include "engine/monitor/session/remote/channel.h"

namespace swimscope::session::remote {

class OutputReader;

using Approval = events::ConnectionState::Approval;
/// Receives the current step of an attempt to connect, and the approval that the step waits for.
using ProgressHandler = std::function<void(base::Phrase, Approval)>;

/// A way to run a program on the remote host.
struct Route {
    /// See ViaSource::command.
    std::string command{};
    /// The pod that the command enters, with its namespace and context. Empty outside Kubernetes.
    base::Phrase pod{};
    /// Folders for an upload, in case that no standard folder is usable.
    std::vector<std::string> folders{};
    /// No upload goes into these folders or below them.
    std::vector<std::string> forbiddenFolders{};
    /// True if the container exists only for Swimscope, so that an upload needs no approval.
    bool isDedicated = false;
};

/// Runs `script` with /bin/sh. `environment` is SessionContext::askpassEnvironment.
base::Status startShell(platform::ChildProcess& process, const std::string& script,
                        const std::vector<std::string>& environment);

/// One attempt to reach a server, and the resulting connection. Without a command, it connects to
/// the service's socket. Otherwise it runs a shell through the command, and the shell finds or
/// receives a matching swimscope-node. If the remote host has no shell, it runs swimscope-node
/// directly. Use only on the loop's thread. A handler may destroy the launcher.
class Launcher {
public:
    struct Failure {
        enum class Kind : std::uint8_t {
            Other,
            /// The remote host has no shell, no folder for an upload or too little memory.
            Unsuitable,
            /// The ssh server rejected the credentials, or the user entered none.
            Authentication,
        };
        base::Phrase reason;
        Kind kind = Kind::Other;
    };
    /// AttachSource, SessionContext and LiveSettings document the fields.
    struct Settings {
        std::string socket;
        std::vector<std::string> askpassEnvironment;
        bool allowUpload = false;
    };
    struct Handlers {
        ProgressHandler onProgress;
        /// Called when send() may be used.
        std::function<void()> onReady;
        std::function<void(Message)> onMessage;
        /// Called once, when the attempt has failed or the connection has ended.
        std::function<void(Failure)> onClosed;
    };

    /// `timeout` limits the time until onReady, not counting an upload and its approval.
    Launcher(net::Loop& loop, Settings settings, Route route, base::Duration timeout,
             Handlers handlers);
    /// Terminates the command. Blocks for up to two seconds if it ignores SIGTERM.
    ~Launcher();

    /// Starts the upload, if the launcher is waiting for its approval.
    void approveUpload();
    void send(const Message& message) { m_channel->send(message); }
    /// Signals the end of the session to the server, which then exits.
    void closeOutput() { m_channel->closeOutput(); }

private:
    enum class Step : std::uint8_t { Shell, AwaitingApproval, Upload, Direct, Connected };

    Channel::Handlers makeChannelHandlers();
    void connectToService();
    void runCommand(Step step);
    void handleLine(const std::string& line);
    /// Handles the shell's report that it has no matching executable.
    void handleMissingProgram(const std::string& report);
    void sendProgram();
    void reportUpload(std::size_t totalBytes);
    void handleClosed(const base::Phrase& reason);
    Failure classifyExit(std::optional<int> status, const std::string& output) const;
    void setTimeout(base::Duration timeout);
    void fail(Failure failure);

    net::Loop& m_loop;
    const Settings m_settings;
    const Route m_route;
    const Handlers m_handlers;
    net::TimerSet m_timer;
    Step m_step = Step::Shell;
    /// The executable, until the shell is ready to receive it.
    std::string m_upload;
    // The pipes close before the process is stopped.
    std::unique_ptr<platform::ChildProcess> m_process;
    std::unique_ptr<OutputReader> m_errors;
    std::unique_ptr<Channel> m_channel;
};

}  // namespace swimscope::session::remote
