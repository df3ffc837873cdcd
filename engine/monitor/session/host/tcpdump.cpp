#include "engine/monitor/session/host/tcpdump.h"

#include <charconv>
#include <chrono>
#include <filesystem>
#include <optional>
#include <sstream>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "engine/common/platform/child_process.h"
#include "engine/common/platform/input_file.h"
#include "engine/common/platform/terminal.h"

namespace swimscope::session {

namespace {

constexpr const char* kPkexecPath = "/usr/bin/pkexec";
/// Exit status of the helper.
constexpr int kTcpdumpMissing = 69;
/// Exit statuses of pkexec.
constexpr int kDialogDismissed = 126;
constexpr int kNotAuthorized = 127;
/// Time for the helper to exit after its input or its output has closed.
constexpr std::chrono::milliseconds kHelperExitGrace(1000);
constexpr std::size_t kMaxHelperErrorBytes = 1024;

/// The helper accepts no abbreviated IPv6 address, and no zone.
std::string formatHelperAddress(const base::IpAddress& ip) {
    if (ip.isV4()) {
        return ip.unmapped().toString();
    }
    std::ostringstream text;
    const base::BytesView bytes = ip.bytes();
    for (std::size_t i = 0; i + 1 < bytes.size(); i += 2) {
        text << (i == 0 ? "" : ":") << std::hex << bytes[i] * 256 + bytes[i + 1];
    }
    return text.str();
}

/// At its exit, tcpdump prints lines such as "5 packets captured".
bool isErrorLine(std::string_view line) {
    return line.find_first_not_of("0123456789") == 0;
}

/// Reads N from "tcpdump: 5 packets captured, ..., N packets dropped by kernel".
std::optional<std::uint64_t> parseKernelDrops(std::string_view line) {
    const std::size_t end = line.find(" dropped by kernel");
    const std::size_t start = line.rfind(", ", end);
    if (end == std::string_view::npos || start == std::string_view::npos) {
        return std::nullopt;
    }
    std::uint64_t count = 0;
    std::from_chars(line.data() + start + 2, line.data() + end, count);
    return count;
}

/// One run of the helper. Neither tcpdump nor pkexec translates the messages that this class reads.
class HelperRun final : private capture::PayloadSink {
public:
    explicit HelperRun(TcpdumpSink& sink) : m_sink(sink) {}

    /// Returns when the sink has requested a stop, or the command has ended.
    void run(const std::vector<std::string>& command) {
        // pkexec refuses a shell that /etc/shells does not list.
        if (const std::error_code error =
                m_child.start(command, {"SHELL=/bin/sh"}, /*isDetached=*/true)) {
            m_errors = command.front() + ": " + error.message();
            return;
        }
        while (!m_hasStarted && m_child.errors && handleProgress({.isWaiting = true})) {
            readErrors(platform::InputFile::kWaitInterval);
        }
        base::Status result;
        if (m_hasStarted) {
            result = capture::readPcap("/dev/fd/" + std::to_string(m_child.output->get()), *this);
        }
        m_child.input.reset();
        // pkexec does not read its input during a password dialog, but it accepts a signal.
        const bool isInDialog = m_isStopped && !m_hasStarted;
        m_exitStatus = m_child.stop(isInDialog ? std::chrono::milliseconds() : kHelperExitGrace);
        readErrors({});
        if (!result && m_errors.empty()) {
            m_errors = result.error().english();
        }
    }

    bool isStopped() const { return m_isStopped; }
    bool lacksPermission() const {
        return !m_hasStarted && (hasError("ermission") || hasError("not permitted"));
    }

    base::Phrase describeFailure() const {
        if (m_hasStarted) {
            return m_errors.empty()
                       ? base::phrase("tcpdump has ended. Restart the capture.")
                       : base::phrase("tcpdump has ended ({0}). Restart the capture.", m_errors);
        }
        if (m_exitStatus == kTcpdumpMissing) {
            return base::phrase(
                "Cannot capture: tcpdump is not installed. Install the package tcpdump.");
        }
        if (m_exitStatus == kDialogDismissed) {
            return base::phrase(
                "Cannot capture: the password dialog was dismissed. Restart the capture and enter "
                "an administrator's password.");
        }
        if (m_exitStatus == kNotAuthorized && hasError("No authentication agent")) {
            return base::phrase(
                "Cannot capture: no polkit agent is running to ask for a password. Run the polkit "
                "agent of your desktop.");
        }
        if (m_exitStatus == kNotAuthorized && hasError("Not authorized")) {
            return base::phrase(
                "Cannot capture: the authorization was refused. Restart the capture with an "
                "administrator's password.");
        }
        return base::phrase(
            "Cannot capture: {0}. Run tcpdump with sudo, and open its file.",
            m_errors.empty() ? base::phrase("tcpdump did not start") : base::verbatim(m_errors));
    }

private:
    void handlePayload(const capture::TransportPayload& payload) override {
        m_sink.handlePayload(payload);
    }

    void handleFrame(const capture::CapturedFrame& frame, const base::Endpoint& from,
                     const base::Endpoint& to) override {
        m_sink.handleFrame(frame, from, to);
    }

    bool handleProgress(const capture::ReadProgress& progress) override {
        readErrors({});
        if (!m_sink.handleProgress(progress)) {
            m_isStopped = true;
        }
        return !m_isStopped;
    }

    bool hasError(std::string_view text) const { return m_errors.contains(text); }

    void readErrors(std::chrono::milliseconds timeout) {
        if (!m_child.errors || !platform::waitReadable({m_child.errors->get()}, timeout)) {
            return;
        }
        const std::string text = platform::readSome(m_child.errors->get());
        if (text.empty()) {
            m_child.errors.reset();
        }
        for (const char c : text) {
            if (c == '\n') {
                handleLine(std::exchange(m_line, {}));
            } else if (m_line.size() < kMaxHelperErrorBytes) {
                m_line += c;
            }
        }
    }

    void handleLine(const std::string& line) {
        if (const std::optional<std::uint64_t> total = parseKernelDrops(line)) {
            if (*total > m_droppedCount) {
                m_sink.handleDropped(*total - std::exchange(m_droppedCount, *total));
            }
        } else if (line.contains("listening on ")) {
            m_hasStarted = true;
            m_errors.clear();
            m_sink.handleStart();
        } else if (isErrorLine(line) && m_errors.size() < kMaxHelperErrorBytes) {
            m_errors += m_errors.empty() ? line : " " + line;
        }
    }

    TcpdumpSink& m_sink;
    platform::ChildProcess m_child;
    /// The incomplete last line of standard error, and the earlier lines that are no statistics.
    std::string m_line;
    std::string m_errors;
    std::optional<int> m_exitStatus;
    std::uint64_t m_droppedCount = 0;
    bool m_hasStarted = false;
    bool m_isStopped = false;
};

}  // namespace

base::Status runTcpdump(std::span<const base::Endpoint> addresses, TcpdumpSink& sink) {
    // polkit selects the policy by this path, so it must not contain "..".
    const std::filesystem::path helper = platform::executablePath().parent_path().parent_path() /
                                         "libexec/swimscope/swimscope-capture";
    std::error_code ignored;
    if (!std::filesystem::is_regular_file(helper, ignored)) {
        return base::Error{base::phrase(
            "Cannot capture: {0} is missing. Run tcpdump with sudo, and open its file.",
            helper.string())};
    }
    std::vector<std::string> command{helper.string()};
    for (const base::Endpoint& address : addresses) {
        command.push_back(formatHelperAddress(address.ip));
        command.push_back(std::to_string(address.port));
    }

    std::optional<HelperRun> run(std::in_place, sink);
    run->run(command);
    if (!run->isStopped() && run->lacksPermission()) {
        if (!std::filesystem::is_regular_file(kPkexecPath, ignored)) {
            return base::Error{base::phrase(
                "Cannot capture: tcpdump needs privileges, and pkexec is not installed. Install "
                "the package pkexec.")};
        }
        command.insert(command.begin(), {kPkexecPath, "--disable-internal-agent"});
        run.emplace(sink).run(command);
    }
    if (run->isStopped()) {
        return {};
    }
    return base::Error{run->describeFailure()};
}

}  // namespace swimscope::session
