#pragma once

#include <functional>
#include <memory>
#include <string>

#include "engine/net/timer_set.h"
#include "engine/platform/child_process.h"
#include "engine/session/remote/channel.h"

namespace swimscope::session::remote {

/// Fails if the command is blank, too long or contains a control character.
base::Status checkViaCommand(const std::string& command);

/// One attempt to reach a server, and the resulting connection. Without a command, it connects to
/// the service's socket. Otherwise it runs a shell through the command, and the shell finds or
/// receives a matching swimscope-node. If the remote host has no shell, it runs swimscope-node
/// directly. Use only on the loop's thread. A handler may destroy the launcher.
class Launcher {
public:
    struct Failure {
        enum class Kind : std::uint8_t {
            Other,
            /// The attempt would succeed with RemoteSettings::allowUpload.
            UploadRequired,
            /// The ssh server rejected the credentials.
            Authentication,
        };
        base::Phrase reason;
        Kind kind = Kind::Other;
    };
    struct Handlers {
        std::function<void(base::Phrase)> onProgress;
        /// Called when send() may be used.
        std::function<void()> onReady;
        std::function<void(Message)> onMessage;
        /// Called once, when the attempt has failed or the connection has ended.
        std::function<void(Failure)> onClosed;
    };

    /// `timeout` limits the time until onReady, not counting an upload.
    Launcher(net::Loop& loop, RemoteSettings settings, base::Duration timeout, Handlers handlers);
    /// Terminates the command. Blocks for up to two seconds if it ignores SIGTERM.
    ~Launcher();

    void send(const Message& message) { m_channel->send(message); }
    /// Signals the end of the session to the server, which then exits.
    void closeOutput() { m_channel->closeOutput(); }

private:
    enum class Step : std::uint8_t { Shell, Upload, Direct, Connected };
    struct ErrorReader;

    Channel::Handlers makeChannelHandlers();
    void connectToService();
    void runCommand(Step step);
    void handleLine(const std::string& line);
    /// Handles the shell's report that it has no matching executable.
    void handleMissingProgram(const std::string& architecture, const std::string& remoteId);
    void handleClosed(const base::Phrase& reason);
    void setTimeout(base::Duration timeout);
    void fail(Failure failure);

    net::Loop& m_loop;
    const RemoteSettings m_settings;
    const Handlers m_handlers;
    net::TimerSet m_timer;
    Step m_step = Step::Shell;
    /// The executable, until the shell is ready to receive it.
    std::string m_upload;
    // The pipes close before the process is stopped.
    std::unique_ptr<platform::ChildProcess> m_process;
    std::unique_ptr<ErrorReader> m_errors;
    std::unique_ptr<Channel> m_channel;
};

}  // namespace swimscope::session::remote
