#include "engine/session/remote/launcher.h"

#include <algorithm>
#include <array>
#include <cstdlib>
#include <filesystem>
#include <utility>

#include <asio/io_context.hpp>
#include <asio/posix/stream_descriptor.hpp>

#include "engine/platform/file.h"
#include "engine/session/limits.h"

namespace swimscope::session::remote {

namespace {

constexpr std::size_t kMaxViaLength = 4096;
/// Exit status with which ssh reports its own errors.
constexpr int kSshFailure = 255;
/// The start of OpenSSH's last message after a failed login. OpenSSH is not translated.
constexpr std::array<std::string_view, 2> kSshAuthenticationErrors{
    "Permission denied (", "Too many authentication failures"};
/// Time for a command to exit after it has closed its output.
constexpr std::chrono::milliseconds kExitGrace(250);

// The scripts assemble these markers with printf, so that an echo of a script does not match.
constexpr std::string_view kMissingMarker = "swimscope-missing ";
constexpr std::string_view kTerminalMarker = "swimscope-terminal";
constexpr std::string_view kUploadMarker = "swimscope-upload";

/// Returns a POSIX shell script that runs a matching swimscope-node, or reports the architecture
/// and the greeting of the installed one. A shell reads ahead, so each script is a single line and
/// nothing more is sent until the shell responds.
std::string makeLookupScript() {
    return R"sh([ -t 0 ] && printf 'swimscope-%s\n' terminal && exit; )sh"
           R"(d="${XDG_CACHE_HOME:-$HOME/.cache}/swimscope"; f="$d/swimscope-node-)" +
           buildId() +
           R"sh("; for p in "$f" swimscope-node; do v="$("$p" stream </dev/null 2>/dev/null)"; )sh"
           R"sh([ "${v#* }" = )sh" +
           buildId() +
           R"sh( ] && exec "$p" stream; done; )sh"
           R"sh(printf 'swimscope-%s %s:%s\n' missing "$(uname -sm)" "${v#* }")sh"
           "\n";
}

/// Returns a script that stores the next `size` bytes as the executable and runs it.
std::string makeUploadScript(std::size_t size) {
    return "n=" + std::to_string(size) +
           R"sh(; t="$f.$$"; umask 077; mkdir -p "$d" && : >"$t" && printf 'swimscope-%s\n' upload )sh"
           R"sh(&& head -c $n >"$t" && [ $(wc -c <"$t") -eq $n ] && chmod 700 "$t" )sh"
           R"sh(&& "$t" stream </dev/null >/dev/null && mv -f "$t" "$f" && exec "$f" stream; rm -f "$t"; exit 1)sh"
           "\n";
}

/// Returns the path of the static swimscope-node that belongs to this program, or an empty path.
std::filesystem::path findStaticProgram() {
    std::error_code ignored;
    const std::filesystem::path self = std::filesystem::read_symlink("/proc/self/exe", ignored);
    const std::filesystem::path folder = self.parent_path();
    for (const auto& path : {folder / "swimscope-node-static",
                             folder / "../libexec/swimscope/swimscope-node-static"}) {
        if (std::filesystem::is_regular_file(path, ignored)) {
            return path;
        }
    }
    return platform::isStaticallyLinked() ? self : std::filesystem::path();
}

}  // namespace

/// Keeps the end of a command's error output, and of the unexpected lines of its standard output.
struct Launcher::ErrorReader {
    ErrorReader(net::Loop& loop, platform::Descriptor descriptor) : stream(loop.context()) {
        asio::error_code error;
        if (stream.assign(descriptor.get(), error); !error) {
            descriptor.release();
            stream.non_blocking(true, error);
            wait();
        }
    }

    void wait() {
        stream.async_wait(asio::posix::stream_descriptor::wait_read,
                          [this, isAlive = std::weak_ptr(lifetime)](asio::error_code error) {
                              if (!error && !isAlive.expired() && read()) {
                                  wait();
                              }
                          });
    }
    /// Returns false at the end of the output.
    bool read() {
        std::array<char, 65536> buffer;
        asio::error_code error;
        append({buffer.data(), stream.read_some(asio::buffer(buffer), error)});
        return !error || error == asio::error::would_block;
    }
    void append(std::string_view text) {
        tail += text;
        tail.erase(0, tail.size() - std::min(tail.size(), kErrorTailBytes));
    }
    /// Returns the output as one line.
    std::string text() {
        read();
        std::string line;
        for (const char c : tail) {
            const bool isSpace = c == ' ' || c == '\n' || c == '\r' || c == '\t';
            if (!isSpace || (!line.empty() && line.back() != ' ')) {
                line += isSpace ? ' ' : c;
            }
        }
        return line.substr(0, line.find_last_not_of(' ') + 1);
    }

    asio::posix::stream_descriptor stream;
    std::string tail;
    std::shared_ptr<void> lifetime = std::make_shared<char>();
};

base::Status checkViaCommand(const std::string& command) {
    const auto isControl = [](unsigned char c) { return c < ' ' || c == 0x7f; };
    if (command.find_first_not_of(' ') == std::string::npos || command.size() > kMaxViaLength ||
        std::ranges::any_of(command, isControl)) {
        return base::Error{
            base::phrase("Invalid command to connect through: expected one line, such as \"ssh "
                         "bastion\"")};
    }
    return {};
}

Launcher::Launcher(net::Loop& loop, RemoteSettings settings, base::Duration timeout,
                   Handlers handlers)
    : m_loop(loop),
      m_settings(std::move(settings)),
      m_handlers(std::move(handlers)),
      m_timer(loop) {
    m_timer.after({}, [this, timeout] {
        setTimeout(timeout);
        if (m_settings.via.empty()) {
            connectToService();
        } else {
            runCommand(Step::Shell);
        }
    });
}

Launcher::~Launcher() = default;

Channel::Handlers Launcher::makeChannelHandlers() {
    return {m_handlers.onMessage, [this](const base::Phrase& reason) { handleClosed(reason); },
            [this, onReady = m_handlers.onReady] {
                m_step = Step::Connected;
                m_timer.cancel();
                if (m_errors) {
                    // Login banners do not explain a later failure.
                    m_errors->read();
                    m_errors->tail.clear();
                }
                onReady();
            },
            [this](const std::string& line) {
                if (m_errors) {
                    handleLine(line);
                }
            }};
}

void Launcher::connectToService() {
    auto channel = Channel::connect(m_loop, m_settings.attach->socket, makeChannelHandlers());
    if (channel) {
        m_channel = *std::move(channel);
    } else {
        fail({channel.error().phrase()});
    }
}

void Launcher::runCommand(Step step) {
    m_step = step;
    m_process = std::make_unique<platform::ChildProcess>();
    // These arguments need no quoting, so they work with and without a shell on the remote side.
    const char* program = step == Step::Shell ? " sh" : " swimscope-node stream";
    // exec lets signals reach the command, but would skip the rest of a list. env accepts leading
    // variable assignments.
    const char* prefix = m_settings.via.find_first_of(";&") == std::string::npos ? "exec env " : "";
    // The command could pass its environment on, as ssh does with SendEnv.
    const std::string script = "unset SWIMSCOPE_KEYS; " + (prefix + m_settings.via) + program;
    if (const auto error = m_process->start({"/bin/sh", "-c", script})) {
        return fail({base::phrase("Cannot run /bin/sh: {0}", error.message())});
    }
    m_errors = std::make_unique<ErrorReader>(m_loop, *std::move(m_process->errors));
    m_channel = std::make_unique<Channel>(m_loop, *std::move(m_process->output),
                                          *std::move(m_process->input), makeChannelHandlers());
    if (step == Step::Shell) {
        m_channel->write(makeLookupScript());
    }
}

void Launcher::handleLine(const std::string& line) {
    if (const std::size_t at = line.find(kMissingMarker);
        at != std::string::npos && m_step == Step::Shell) {
        const std::string report = line.substr(at + kMissingMarker.size(), 2 * kMaxQuotedLength);
        const std::size_t colon = std::min(report.find(':'), report.size());
        handleMissingProgram(report.substr(0, colon),
                             report.substr(std::min(colon + 1, report.size())));
    } else if (line.find(kTerminalMarker) != std::string::npos) {
        fail({base::phrase("The command allocates a terminal. Remove its -t option.")});
    } else if (line.ends_with(kUploadMarker) && m_step == Step::Upload) {
        m_channel->write(std::exchange(m_upload, {}));
    } else {
        m_errors->append(line + "\n");
    }
}

void Launcher::handleMissingProgram(const std::string& architecture, const std::string& remoteId) {
    const base::Phrase problem =
        remoteId.empty()
            ? base::phrase("swimscope-node is not installed on the remote host.")
            : base::phrase("The remote host has swimscope-node {0}, but {1} is required.", remoteId,
                           buildId());
    if (architecture != platform::systemArchitecture()) {
        return fail(
            {base::phrase("{0} It cannot be uploaded, because the remote host runs {1} and "
                          "this host runs {2}. Install version {3} there.",
                          problem, architecture, platform::systemArchitecture(),
                          std::string_view(SWIMSCOPE_VERSION))});
    }
    const std::string path = findStaticProgram();
    if (path.empty()) {
        return fail(
            {base::phrase("{0} It cannot be uploaded, because swimscope-node-static is not "
                          "installed on this host.",
                          problem)});
    }
    if (!m_settings.allowUpload) {
        return fail({problem, Failure::Kind::UploadRequired});
    }
    if (const auto error = platform::readFile(path, kMaxUploadBytes, m_upload)) {
        return fail({base::phrase("Cannot read {0}: {1}", path, error.message())});
    }
    m_step = Step::Upload;
    setTimeout(kUploadTimeout);
    m_channel->write(makeUploadScript(m_upload.size()));
    m_handlers.onProgress(base::phrase("Uploading swimscope-node ({0} MB).",
                                       (m_upload.size() + 500'000) / 1'000'000));
}

void Launcher::handleClosed(const base::Phrase& reason) {
    if (!reason.empty() || !m_process) {
        return fail({reason.empty() ? base::phrase("The service closed the connection") : reason});
    }
    const std::optional<int> status = m_process->stop(kExitGrace);
    if (m_step == Step::Shell && status == 0) {
        return fail(
            {base::phrase("The command does not forward its standard input. Add -i for "
                          "kubectl or docker, and remove -n for ssh.")});
    }
    if (m_step == Step::Shell && status && status != kSshFailure) {
        return runCommand(Step::Direct);
    }
    const std::string output = m_errors->text();
    for (const std::string_view message : kSshAuthenticationErrors) {
        if (const auto at = output.find(message); at != output.npos && status == kSshFailure) {
            return fail(
                {base::phrase("{0} Check the password, load the key into an ssh agent or set "
                              "SSH_ASKPASS.",
                              output.substr(at)),
                 Failure::Kind::Authentication});
        }
    }
    if (m_step == Step::Upload && status != kSshFailure) {
        return fail(
            {base::phrase("The upload failed: {0}. To use another folder, add \"env "
                          "XDG_CACHE_HOME=FOLDER\" to the command.",
                          output)});
    }
    if (!output.empty()) {
        return fail({base::verbatim(output)});
    }
    fail({status ? base::phrase("The command exited with status {0}", *status)
                 : base::phrase("The command was terminated")});
}

void Launcher::setTimeout(base::Duration timeout) {
    m_timer.cancel();
    m_timer.after(timeout, [this, timeout] {
        fail({base::phrase("swimscope-node did not respond within {0}. {1}",
                           base::formatDuration(timeout), m_errors ? m_errors->text() : "")});
    });
}

void Launcher::fail(Failure failure) {
    m_timer.cancel();
    m_channel.reset();
    // The handler may destroy the launcher and, with it, the original.
    const auto onClosed = m_handlers.onClosed;
    onClosed(std::move(failure));
}

}  // namespace swimscope::session::remote
