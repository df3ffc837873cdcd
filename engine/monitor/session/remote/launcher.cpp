#include "engine/monitor/session/remote/launcher.h"

#include <algorithm>
#include <array>
#include <cstdlib>
#include <filesystem>
#include <sstream>
#include <utility>

#include "engine/common/base/format.h"
#include "engine/common/base/shell_quote.h"
#include "engine/common/platform/file.h"
#include "engine/common/platform/terminal.h"
#include "engine/monitor/session/limits.h"
#include "engine/monitor/session/remote/output_reader.h"

namespace swimscope::session::remote {

namespace {

/// Exit status with which ssh reports its own errors.
constexpr int kSshFailure = 255;
/// Exit status with which kubectl reports a SIGKILL of the remote command.
constexpr int kKilled = 137;
/// The start of OpenSSH's last message after a failed login. OpenSSH is not translated.
constexpr std::array<std::string_view, 2> kSshAuthenticationErrors{
    "Permission denied (", "Too many authentication failures"};
/// Time for a command to exit after it has closed its output.
constexpr std::chrono::milliseconds kExitGrace(250);

// The scripts assemble these markers with printf, so that an echo of a script does not match.
constexpr std::string_view kMissingMarker = "swimscope-missing ";
constexpr std::string_view kTerminalMarker = "swimscope-terminal";
constexpr std::string_view kMemoryMarker = "swimscope-memory";
constexpr std::string_view kUploadMarker = "swimscope-upload";

/// Runs a swimscope-node with the streamVersion() `$id`. Otherwise it reports the architecture, the
/// ID of the installed program and the first folder `$d` in which a new file can be executed. The
/// arguments are the folders to try. Other users can write to some of them, so the script uses only
/// a folder that the user owns and that the function `allows` accepts.
constexpr std::string_view kLookupScript = R"sh(
    [ -t 0 ] && printf 'swimscope-%s\n' terminal && exit;
    run() { v="$("$1" stream </dev/null 2>/dev/null)"; [ "${v#* }" = "$id" ] && exec "$1" stream; };
    owns() { [ -O "$1" ] && [ ! -L "$1" ]; };
    for d; do owns "$d" && run "$d/swimscope-node-$id"; done;
    run swimscope-node;
    umask 077;
    for d; do
        for p in "$d" "${d%/*}" "${d%/*/*}/"; do [ -e "$p" ] && break; done;
        allows "$(cd -P "$p" 2>/dev/null && pwd)/" || { d=; continue; };
        t="$p/.swimscope.$$";
        (set -C; [ "$p" != "$d" ] || owns "$d" && echo : >"$t" && chmod 700 "$t" && "$t") 2>/dev/null || d=;
        rm -f "$t" 2>/dev/null;
        [ "$d" ] && break;
    done;
    printf 'swimscope-%s %s:%s:%s\n' missing "$(uname -sm)" "${v#* }" "$d")sh";

/// Precedes kLookupScript in a container that the engine would share with an application. It ends
/// the shell if the cgroup (v2 or v1) has less than 64 MB free, counting the page cache as free.
constexpr std::string_view kMemoryScript = R"sh(
    show() { cat "/sys/fs/cgroup/memory.$1" "/sys/fs/cgroup/memory/memory.$2" 2>/dev/null; };
    limit=$(show max limit_in_bytes);
    used=$(show stat stat | {
        c=$(show current usage_in_bytes);
        while read k n; do case $k in active_file|inactive_file) c=$((c - n));; esac; done;
        echo ${c:-0};
    });
    case $limit in ''|*[!0-9]*) ;; *)
        [ $((limit - used)) -ge 64000000 ] || { printf 'swimscope-%s\n' memory; exit; };;
    esac)sh";

/// Follows kLookupScript. Stores the next `$n` bytes as the executable and runs it.
constexpr std::string_view kUploadScript = R"sh(
    f="$d/swimscope-node-$id"; t="$f.$$";
    mkdir -p "$d" && owns "$d" && : >"$t" && printf 'swimscope-%s\n' upload &&
        head -c $n >"$t" && [ $(wc -c <"$t") -eq $n ] && chmod 700 "$t" &&
        "$t" stream </dev/null >/dev/null && mv -f "$t" "$f" && exec "$f" stream;
    rm -f "$t"; exit 1)sh";

/// A shell reads ahead, so a script is sent as one line, and nothing follows until it responds.
std::string joinScript(std::string assignments, std::string_view script) {
    std::ranges::replace(assignments.append(";").append(script), '\n', ' ');
    return assignments + "\n";
}

std::string makeLookupScript(const Route& route) {
    std::vector<std::string> folders = route.folders;
    std::string assignments =
        "id=" + streamVersion() +
        R"sh(; u=$(id -u); set -- "${XDG_CACHE_HOME:-${HOME%/}/.cache}/swimscope")sh";
    folders.insert(folders.begin(), {"/tmp", "/var/tmp"});
    for (const std::string& folder : folders) {
        assignments += " " + base::posixQuote(folder) + "/.swimscope-$u";
    }
    assignments += "; allows() { case $1 in ''";
    for (const std::string& folder : route.forbiddenFolders) {
        assignments += "|" + base::posixQuote(folder.ends_with('/') ? folder : folder + "/") + "*";
    }
    assignments += ") return 1;; esac; }";
    if (!route.pod.empty() && !route.isDedicated) {
        assignments.append(";").append(kMemoryScript);
    }
    return joinScript(std::move(assignments), kLookupScript);
}

/// Returns the path of this installation's static swimscope-node for `architecture`, which is the
/// output of `uname -sm`. Returns an empty path if there is none.
std::filesystem::path findStaticProgram(const std::string& architecture) {
    std::error_code ignored;
    std::filesystem::path self = platform::executablePath();
    std::vector<std::string> names;
    if (architecture == platform::systemArchitecture()) {
        if (platform::isStaticallyLinked()) {
            return self;
        }
        names.emplace_back("swimscope-node-static");
    }
    if (architecture == "Linux x86_64") {
        names.emplace_back("swimscope-node-linux-amd64");
    } else if (architecture == "Linux aarch64") {
        names.emplace_back("swimscope-node-linux-arm64");
    }
    for (const std::string& name : names) {
        for (const char* folder : {".", "../libexec/swimscope"}) {
            if (std::filesystem::path path = self.parent_path() / folder / name;
                std::filesystem::is_regular_file(path, ignored)) {
                return path;
            }
        }
    }
    return {};
}

}  // namespace

base::Status startShell(platform::ChildProcess& process, const std::string& script,
                        const std::vector<std::string>& environment) {
    // The command could pass its environment on, as ssh does with SendEnv.
    if (const auto error = process.start({"/bin/sh", "-c", "unset SWIMSCOPE_KEYS; " + script},
                                         environment, /*isDetached=*/!environment.empty())) {
        return base::Error{base::phrase("Cannot run /bin/sh: {0}", error.message())};
    }
    return {};
}

Launcher::Launcher(net::Loop& loop, Settings settings, Route route, base::Duration timeout,
                   Handlers handlers)
    : m_loop(loop),
      m_settings(std::move(settings)),
      m_route(std::move(route)),
      m_handlers(std::move(handlers)),
      m_timer(loop) {
    m_timer.after({}, [this, timeout] {
        setTimeout(timeout);
        if (m_route.command.empty()) {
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
                    m_errors->take();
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
    auto channel = Channel::connect(m_loop, m_settings.socket, makeChannelHandlers());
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
    const char* prefix =
        m_route.command.find_first_of(";&") == std::string::npos ? "exec env " : "";
    if (const base::Status started = startShell(*m_process, prefix + m_route.command + program,
                                                m_settings.askpassEnvironment);
        !started) {
        fail({started.error().phrase()});
        return;
    }
    m_errors =
        std::make_unique<OutputReader>(m_loop, *std::move(m_process->errors), kErrorTailBytes);
    m_channel = std::make_unique<Channel>(m_loop, *std::move(m_process->output),
                                          *std::move(m_process->input), makeChannelHandlers());
    if (step == Step::Shell) {
        m_channel->write(makeLookupScript(m_route));
    }
}

void Launcher::handleLine(const std::string& line) {
    if (const std::size_t at = line.find(kMissingMarker);
        at != std::string::npos && m_step == Step::Shell) {
        handleMissingProgram(line.substr(at + kMissingMarker.size(), kErrorTailBytes));
    } else if (line.contains(kTerminalMarker)) {
        fail({base::phrase("The command allocates a terminal. Remove its -t option.")});
    } else if (line.ends_with(kMemoryMarker) && m_step == Step::Shell) {
        fail({base::phrase("The container has less than 64 MB of free memory."),
              Failure::Kind::Unsuitable});
    } else if (line.ends_with(kUploadMarker) && m_step == Step::Upload && !m_upload.empty()) {
        sendProgram();
    } else {
        m_errors->append(line + "\n");
    }
}

void Launcher::handleMissingProgram(const std::string& report) {
    std::istringstream fields(report);
    std::string architecture;
    std::string remoteId;
    std::string folder;
    std::getline(fields, architecture, ':');
    std::getline(fields, remoteId, ':');
    std::getline(fields, folder);
    const base::Phrase problem =
        remoteId.empty()
            ? base::phrase("swimscope-node is not installed on the remote host.")
            : base::phrase("The remote host has swimscope-node {0}, but {1} is required.", remoteId,
                           streamVersion());
    if (folder.empty()) {
        fail({base::phrase("{0} It cannot be uploaded, because no folder there is writable "
                           "and allows execution. To use another folder, add \"env "
                           "XDG_CACHE_HOME=FOLDER\" to the command.",
                           problem),
              Failure::Kind::Unsuitable});
        return;
    }
    const std::string path = findStaticProgram(architecture);
    if (path.empty()) {
        fail(
            {base::phrase("{0} It cannot be uploaded, because this installation has no "
                          "static swimscope-node for {1}. Install swimscope-node on the remote "
                          "host, or use the GUI bundle or the package swimscope-node-static.",
                          problem, architecture)});
        return;
    }
    if (const auto error = platform::readFile(path, kMaxUploadBytes, m_upload)) {
        fail({base::phrase("Cannot read {0}: {1}", path, error.message())});
        return;
    }
    m_step = Step::AwaitingApproval;
    if (m_settings.allowUpload || m_route.isDedicated) {
        approveUpload();
        return;
    }
    m_timer.cancel();
    const base::Phrase size = base::formatSize(m_upload.size());
    m_handlers.onProgress(
        m_route.pod.empty()
            ? base::phrase("{0} Swimscope can upload it ({1}) to {2}.", problem, size, folder)
            : base::phrase("Swimscope can upload swimscope-node ({0}) to {1} in pod {2} and run "
                           "it there. It then shares the application's memory limit. If that pod "
                           "ends or is isolated, the upload is repeated in another one.",
                           size, folder, m_route.pod),
        Approval::Upload);
}

void Launcher::approveUpload() {
    if (m_step == Step::AwaitingApproval) {
        m_step = Step::Upload;
        setTimeout(kUploadTimeout);
        m_channel->write(joinScript("n=" + std::to_string(m_upload.size()), kUploadScript));
    }
}

void Launcher::sendProgram() {
    constexpr std::size_t kChunkBytes = 65'536;
    const std::string program = std::exchange(m_upload, {});
    for (std::size_t offset = 0; offset < program.size(); offset += kChunkBytes) {
        m_channel->write(program.substr(offset, kChunkBytes));
    }
    reportUpload(program.size());
}

void Launcher::reportUpload(std::size_t totalBytes) {
    m_timer.after(std::chrono::seconds(1), [this, totalBytes] { reportUpload(totalBytes); });
    const std::size_t sent = totalBytes - std::min(totalBytes, m_channel->queuedBytes());
    m_handlers.onProgress(base::phrase("Uploading swimscope-node: {0} of {1}.",
                                       base::formatSize(sent), base::formatSize(totalBytes)),
                          Approval::None);
}

void Launcher::handleClosed(const base::Phrase& reason) {
    if (!reason.empty() || !m_process) {
        fail({reason.empty() ? base::phrase("The service closed the connection") : reason});
        return;
    }
    const std::optional<int> status = m_process->stop(kExitGrace);
    if (m_step == Step::Shell && status == 0) {
        fail(
            {base::phrase("The command does not forward its standard input. Add -i for "
                          "kubectl or docker, and remove -n for ssh.")});
        return;
    }
    if (m_step == Step::Shell && status && status != kSshFailure) {
        runCommand(Step::Direct);
        return;
    }
    fail(classifyExit(status, m_errors->takeAsLine()));
}

/// Derives the failure from the exit status and the error output of the command.
Launcher::Failure Launcher::classifyExit(std::optional<int> status,
                                         const std::string& output) const {
    for (const std::string_view message : kSshAuthenticationErrors) {
        if (const auto at = output.find(message); at != output.npos && status == kSshFailure) {
            return {
                base::phrase(
                    "{0} Check the user name and the password, or load the key into an ssh agent.",
                    output.substr(at)),
                Failure::Kind::Authentication};
        }
    }
    if (status == kSshFailure && output.find("has changed and you have requested") != output.npos) {
        return {base::phrase("The host key has changed, which can indicate an attack. Run the "
                             "ssh command in a terminal for details."),
                Failure::Kind::Authentication};
    }
    // runc and crun both use these words.
    if (m_step == Step::Direct && output.find("executable file") != output.npos) {
        if (!m_route.pod.empty()) {
            return {base::verbatim(output), Failure::Kind::Unsuitable};
        }
        return {base::phrase("The container has no shell. For a Kubernetes pod, use a "
                             "Kubernetes target instead of a command."),
                Failure::Kind::Unsuitable};
    }
    const bool hasUploadFailed = m_step == Step::Upload && status != kSshFailure;
    if (hasUploadFailed && m_route.pod.empty() && !output.empty()) {
        return {
            base::phrase("The upload failed: {0}. To use another folder, add \"env "
                         "XDG_CACHE_HOME=FOLDER\" to the command.",
                         output)};
    }
    if (status == kKilled && !m_route.pod.empty()) {
        return {
            base::phrase("swimscope-node was killed in pod {0}, because its container ended or "
                         "ran out of memory",
                         m_route.pod)};
    }
    if (!output.empty()) {
        return {base::verbatim(output)};
    }
    return {status ? base::phrase("The command exited with status {0}", *status)
                   : base::phrase("The command was terminated")};
}

void Launcher::setTimeout(base::Duration timeout) {
    m_timer.cancel();
    m_timer.after(timeout, [this, timeout] {
        if (m_process && m_settings.askpassEnvironment.empty() &&
            platform::isPasswordPromptOpen()) {
            fail({base::phrase("The login prompt was not answered within {0}",
                               base::formatDuration(timeout)),
                  Failure::Kind::Authentication});
            return;
        }
        const base::Phrase reason = base::phrase("The remote host did not respond within {0}",
                                                 base::formatDuration(timeout));
        fail({m_errors ? m_errors->appendTo(reason) : reason});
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
