#include "engine/cli/commands/poll_program.h"

#include <algorithm>
#include <array>
#include <chrono>
#include <map>
#include <memory>
#include <optional>
#include <set>
#include <string>
#include <utility>

#include <poll.h>
#include <unistd.h>

#include "engine/base/seed.h"
#include "engine/cli/output/event_json.h"
#include "engine/cli/output/event_text.h"
#include "engine/cli/output/poll_printer.h"
#include "engine/cli/output/poll_text.h"
#include "engine/cli/terminal/output_port.h"
#include "engine/cli/terminal/progress_bar.h"
#include "engine/cli/terminal/wake_up.h"
#include "engine/cli/terminal/write_text.h"

namespace swimscope::cli {

namespace {

constexpr int kExitFindings = 1;
constexpr int kExitUnreachable = 3;

/// Amount of pending output, in bytes, at which events are paused for a slow reader.
constexpr std::size_t kPollHighWater = 1u << 20;
/// After a signal, remaining output is discarded if the reader accepts nothing for this long.
constexpr std::chrono::seconds kPollFlushTimeout{1};
/// Time allowed to ask a Serf agent for the address of a failed member, which Serf's push/pull
/// state lists by name only, and to poll the member at that address.
constexpr base::Duration kLookupWait = std::chrono::seconds(3);
/// Maximum time that `status` delays its first table to wait for ping results.
constexpr base::Duration kPingWait = std::chrono::seconds(2);
/// Time that the analyzer needs to conclude that UDP is blocked, counted from the second poll. A
/// one-shot `status` makes that extra poll when all of its pings were lost.
constexpr base::Duration kBlockedUdpWait = std::chrono::seconds(5);
constexpr int kFinalMetricsTimeoutMs = 1000;
/// Default ping rate of a one-shot `status`, per node and second.
constexpr double kOneShotPingRate = 4;

using PendingFetches = std::map<swim::CommandId, std::string>;

/// Returns the outstanding member list request for `endpoint`, or end() if there is none.
PendingFetches::iterator findFetch(PendingFetches& fetches, const base::Endpoint& endpoint) {
    return std::find_if(fetches.begin(), fetches.end(), [&endpoint](const auto& entry) {
        const auto seed = base::parseSeed(entry.second, poller::PollerOptions().defaultPort);
        return seed && seed->ip && base::Endpoint{*seed->ip, seed->port} == endpoint;
    });
}

/// Runs one polling subcommand: submits requests, prints the responses and computes the exit code.
/// Kept as one class because the next request and the exit depend on all pending operations.
class PollProgram {
public:
    PollProgram(const PollProgramOptions& options, const Stdio& stdio)
        : m_options(options),
          m_stdio(stdio),
          m_printer(options),
          m_output(stdio.output),
          m_progress(stdio.errors) {}

    int run();

private:
    using Clock = std::chrono::steady_clock;
    using Id = swim::CommandId;

    void collectFinalMetrics();
    void startPolling();
    void beginRound();
    void wait();
    void processEvents();
    void handle(const events::EventRecord& report);
    void onEvent(const poller::PollerEvent& event);
    void onDiagnosis(const events::EndpointDiagnosed& diagnosed, const events::EventRecord& report);
    void onCommandResult(const swim::CommandResult& result, const events::EventRecord& report);
    void onPollResult(const swim::CommandResult& result);
    void startFollowUpProbes();
    void diagnose(const std::string& address);
    void finishOrExtendRound(const events::EventRecord& report);
    bool scheduleRecheck(const events::EventRecord& report);
    bool beginPingWait();
    void finishRound();
    bool isBusy() const {
        return !m_fetches.empty() || !m_checks.empty() ||
               m_measurement == ConnectivityCheckState::Running;
    }
    void print(const std::string& text);
    void showProgress(std::size_t finished, std::size_t all, const char* unit);
    int waitTimeoutMs() const;
    int exitCode() const;
    Id submit(poller::PollerCommand command) { return m_session->submit(std::move(command)); }

    const PollProgramOptions& m_options;
    const Stdio m_stdio;
    PollPrinter m_printer;
    OutputPort m_output;
    ProgressBar m_progress;
    WakeUp m_wakeUp;
    std::unique_ptr<session::Session> m_session;
    events::EventBatch m_batch;
    std::size_t m_handled = 0;
    /// True if processing stopped because of an output backlog, so that part of the event batch
    /// remains.
    bool m_interrupted = false;

    PendingFetches m_fetches;
    std::set<Id> m_checks;
    std::optional<Id> m_pollId;
    std::optional<Id> m_measurementId;
    enum class ConnectivityCheckState : std::uint8_t { None, Running, Done, Refused };
    ConnectivityCheckState m_measurement = ConnectivityCheckState::None;
    std::size_t m_linksSeen = 0;
    std::size_t m_members = 0;
    bool m_firstPollDone = false;

    /// Reasons to poll the cluster again.
    struct Retry {
        /// The session switched to a key that the nodes accept.
        bool keySwitched = false;
        /// True once a one-shot command has scheduled a second poll because the first was
        /// inconclusive, for example because gossip was still spreading. Only one such retry is
        /// made.
        bool undecided = false;
        /// True once a one-shot command has scheduled a second poll to check whether UDP is
        /// blocked, because all pings were lost. Only one such retry is made.
        bool udpSilent = false;
    };
    Retry m_retry;
    std::optional<Clock::time_point> m_nextRound;
    std::optional<Clock::time_point> m_end;
    /// Set while the output of a finished round waits for ping results.
    std::optional<Clock::time_point> m_pingDeadline;
    bool m_pingWaitUsed = false;
    WallAnchor m_lastEvent{};
    bool m_done = false;
    bool m_signaled = false;
    bool m_readerGone = false;
    /// Whether any node responded in the current round and in the last finished round.
    bool m_answeredThisRound = false;
    bool m_answered = false;
    /// Unresponsive addresses that have already been checked for the cause of their current outage.
    std::set<std::string> m_diagnosed;
    /// Endpoint diagnoses of the current round.
    diagnosis::EndpointDiagnoses m_diagnoses;
};

int PollProgram::run() {
    auto session = session::startLive(m_options.settings, [this] { m_wakeUp.wake(); });
    if (!session) {
        writeText(m_stdio.errors, "swimscope-node: " + session.error() + "\n");
        return kExitUnreachable;
    }
    m_session = *std::move(session);
    if (m_options.duration) {
        m_end = Clock::now() + *m_options.duration;
    }
    startPolling();
    while (!m_done) {
        wait();
        processEvents();
    }
    m_progress.finish();
    if (m_options.sendsPings()) {
        collectFinalMetrics();
    }
    print(m_printer.repeatFilter().takeAll());
    print(m_printer.finish(std::chrono::system_clock::now()));
    if (!m_readerGone) {
        m_output.finish(m_stdio.signals, m_signaled, kPollFlushTimeout);
    }
    return exitCodeAfterWrite(m_output.error(), m_stdio.errors, exitCode());
}

/// Stops the poller and passes its final traffic counters to the printer. The periodic counters can
/// be up to a second old. The session emits current ones just before the result of a command.
void PollProgram::collectFinalMetrics() {
    const Id stop = submit(poller::StopPolling{});
    std::array<pollfd, 1> wakeUp{{{m_wakeUp.fd, POLLIN, 0}}};
    do {
        m_wakeUp.clear();
        while (m_session->takeEvents(m_batch)) {
            for (const events::EventRecord& record : m_batch.records) {
                const auto* event = std::get_if<swim::Event>(&record.event);
                const auto* result = std::get_if<swim::CommandResult>(event);
                if (result != nullptr && result->id == stop) {
                    return;
                }
                if (std::holds_alternative<events::PollerMetrics>(record.event)) {
                    m_printer.handle(record);
                }
            }
        }
    } while (pollOrThrow(wakeUp, kFinalMetricsTimeoutMs) && wakeUp[0].revents != 0);
}

void PollProgram::startPolling() {
    if (m_options.subcommand == PollSubcommand::Members ||
        m_options.subcommand == PollSubcommand::Doctor) {
        return beginRound();
    }
    m_pollId = submit(poller::PollCluster{m_options.settings.seeds,
                                          m_options.interval.value_or(base::Duration{})});
}

void PollProgram::beginRound() {
    m_nextRound.reset();
    m_diagnoses.clear();
    if (m_options.subcommand == PollSubcommand::Status) {
        m_pollId = submit(poller::PollCluster{m_options.settings.seeds, base::Duration{}});
        return;
    }
    m_answeredThisRound = false;
    if (m_options.subcommand == PollSubcommand::Connectivity) {
        m_measurement = ConnectivityCheckState::Running;
        m_linksSeen = 0;
        m_measurementId = submit(poller::MeasureConnectivity{});
        return;
    }
    for (const std::string& address : m_options.settings.seeds) {
        if (m_options.subcommand == PollSubcommand::Members) {
            m_fetches[submit(poller::FetchMembers{address})] = address;
        } else {
            m_checks.insert(submit(poller::CheckEndpoint{address, m_options.name, /*back=*/true}));
        }
    }
}

int PollProgram::waitTimeoutMs() const {
    if (m_interrupted && m_output.pending() < kPollHighWater) {
        return 0;
    }
    std::optional<Clock::time_point> first = m_nextRound;
    for (const auto& other : {m_end, m_pingDeadline, m_printer.repeatFilter().nextDue()}) {
        if (other && (!first || *other < *first)) {
            first = other;
        }
    }
    if (!first) {
        return -1;
    }
    const auto left = std::chrono::ceil<std::chrono::milliseconds>(*first - Clock::now());
    return static_cast<int>(std::clamp<long long>(left.count(), 0, 3'600'000));
}

void PollProgram::wait() {
    const bool behind = m_output.pending() >= kPollHighWater;
    const bool more = m_output.pending() > 0 && !m_readerGone;
    std::array<pollfd, 3> fds{{{behind ? -1 : m_wakeUp.fd, POLLIN, 0},
                               {m_stdio.signals, POLLIN, 0},
                               {more ? m_output.fd() : -1, POLLOUT, 0}}};
    if (!pollOrThrow(fds, waitTimeoutMs())) {
        return;
    }
    if (fds[0].revents != 0) {
        m_wakeUp.clear();
    }
    if (fds[1].revents != 0) {
        m_signaled = true;
        m_done = true;
    }
}

void PollProgram::processEvents() {
    const auto now = Clock::now();
    if (m_end && now >= *m_end) {
        m_done = true;
    }
    if (m_nextRound && now >= *m_nextRound) {
        beginRound();
    }
    print(m_printer.repeatFilter().takeDue(now));
    while (!m_done && m_output.pending() < kPollHighWater) {
        if (m_handled == m_batch.records.size()) {
            m_handled = 0;
            if (!m_session->takeEvents(m_batch)) {
                break;
            }
        }
        handle(m_batch.records[m_handled++]);
    }
    if (m_pingDeadline && (now >= *m_pingDeadline ||
                           (m_printer.hasAllPingResults() && !m_printer.areAllPingsLost()))) {
        finishRound();
    }
    m_interrupted = m_output.pending() >= kPollHighWater;
    if (!m_readerGone && !m_output.flush()) {
        // The output is closed, so there is no reason to keep running.
        m_readerGone = true;
        m_done = true;
    }
}

void PollProgram::handle(const events::EventRecord& report) {
    m_lastEvent = {report.instant, report.wallTime};
    print(m_printer.repeatFilter().filter(report, m_printer.handle(report), Clock::now()));
    if (const auto* event = std::get_if<poller::PollerEvent>(&report.event)) {
        onEvent(*event);
    } else if (const auto* diagnosed = std::get_if<events::EndpointDiagnosed>(&report.event)) {
        onDiagnosis(*diagnosed, report);
    } else if (const auto* notice = std::get_if<events::SessionNotice>(&report.event)) {
        m_progress.finish();
        writeText(m_stdio.errors, "swimscope-node: " + printable(notice->text) + "\n");
        if (m_options.json) {
            print(eventJson(report, {}));
        }
    } else if (const auto* swimEvent = std::get_if<swim::Event>(&report.event)) {
        if (const auto* result = std::get_if<swim::CommandResult>(swimEvent)) {
            onCommandResult(*result, report);
        }
    }
}

void PollProgram::onEvent(const poller::PollerEvent& event) {
    if (std::holds_alternative<poller::FetchSucceeded>(event)) {
        m_answeredThisRound = true;
    } else if (const auto* silent = std::get_if<poller::FetchFailed>(&event)) {
        // The member list request got no response. Start checking the address for the cause now,
        // although the response may still arrive late.
        if (const auto fetch = findFetch(m_fetches, silent->address); fetch != m_fetches.end()) {
            diagnose(fetch->second);
        }
    } else if (const auto* progress = std::get_if<poller::PollProgress>(&event)) {
        m_members = progress->known;
        showProgress(progress->answered + progress->failed, progress->known, "nodes");
    } else if (std::holds_alternative<poller::LinkProbed>(event) && m_members > 1) {
        const std::size_t pairs = m_members * (m_members - 1);
        m_linksSeen = std::min(m_linksSeen + 1, pairs);
        showProgress(m_linksSeen, pairs, "pairs");
    }
}

void PollProgram::showProgress(std::size_t finished, std::size_t all, const char* unit) {
    m_progress.show(double(finished) / double(std::max<std::size_t>(all, 1)),
                    std::to_string(finished) + " of " + std::to_string(all) + " " + unit);
}

/// The `doctor` subcommand prints the diagnosis as its output. Other subcommands print it to the
/// error stream to explain a failure.
void PollProgram::onDiagnosis(const events::EndpointDiagnosed& diagnosed,
                              const events::EventRecord& report) {
    if (!m_checks.contains(diagnosed.id)) {
        return;
    }
    if (diagnosed.autoFixed) {
        m_retry.keySwitched = true;
        return;
    }
    m_diagnoses.push_back(*diagnosed.finding);
    // A different service responded at this address, so no member list will arrive.
    if (!diagnosed.finding->responds && !diagnosed.finding->bytes.empty()) {
        if (const auto fetch = findFetch(m_fetches, diagnosed.finding->address);
            fetch != m_fetches.end()) {
            m_fetches.erase(fetch);
        }
    }
    const bool isDoctor = m_options.subcommand == PollSubcommand::Doctor;
    if (m_options.json || isDoctor) {
        print(m_printer.formatDiagnosis(*diagnosed.finding, report.wallTime));
    }
    if (!isDoctor) {
        m_progress.finish();
        writeText(m_stdio.errors, diagnosisText(*diagnosed.finding));
    }
}

void PollProgram::onCommandResult(const swim::CommandResult& result,
                                  const events::EventRecord& report) {
    if (m_pollId == result.id) {
        onPollResult(result);
        if (m_options.subcommand == PollSubcommand::Connectivity && m_firstPollDone) {
            return;
        }
    } else if (!result.final) {  // NOLINT(bugprone-branch-clone): the order of the tests matters.
        return;
    } else if (const auto fetch = m_fetches.find(result.id); fetch != m_fetches.end()) {
        if (result.ok) {
            m_diagnosed.erase(fetch->second);
        } else {
            diagnose(fetch->second);
        }
        m_fetches.erase(fetch);
    } else if (m_measurementId == result.id) {
        m_measurement = result.ok ? ConnectivityCheckState::Done : ConnectivityCheckState::Refused;
        if (!result.ok) {
            writeText(m_stdio.errors, "swimscope-node: " + printable(result.text) + "\n");
        }
    } else if (m_checks.erase(result.id) == 0) {
        return;
    }
    if (!isBusy()) {
        finishOrExtendRound(report);
    }
}

void PollProgram::onPollResult(const swim::CommandResult& result) {
    if (!result.ok) {
        for (const std::string& address : m_options.settings.seeds) {
            diagnose(address);
        }
        return;
    }
    m_diagnosed.clear();
    if (!std::exchange(m_firstPollDone, true)) {
        startFollowUpProbes();
    }
}

void PollProgram::startFollowUpProbes() {
    if (m_options.sendsPings() && m_options.interval) {
        submit(poller::SampleGossip{m_options.perSecond});
        submit(poller::RunReverseProbes{});
    } else if (m_options.subcommand == PollSubcommand::Connectivity) {
        m_answered = true;
        beginRound();
    }
}

/// Starts a check that determines why the address does not respond. Runs only once per outage.
void PollProgram::diagnose(const std::string& address) {
    if (m_diagnosed.insert(address).second) {
        m_checks.insert(submit(poller::CheckEndpoint{address, {}}));
    }
}

/// Schedules a second round for a one-shot poll if the first round was inconclusive. There are two
/// such cases. Member views may differ only because gossip was still spreading. A failed member may
/// not have been polled because its address is still being looked up.
bool PollProgram::scheduleRecheck(const events::EventRecord& report) {
    const bool awaitsLookup =
        m_options.settings.lookUpFailed && m_printer.hasMemberWithoutAddress();
    const auto until = awaitsLookup ? report.instant + kLookupWait : m_printer.undecidedUntil();
    const bool once = m_options.subcommand == PollSubcommand::Status && !m_options.interval;
    if (!once || !until || !m_answeredThisRound || std::exchange(m_retry.undecided, true)) {
        return false;
    }
    const base::Duration delay = std::max(base::Duration{}, *until - report.instant);
    m_nextRound = Clock::now() + std::chrono::ceil<std::chrono::milliseconds>(delay);
    m_printer.beginRecheck();
    writeText(
        m_stdio.errors,
        awaitsLookup
            ? "Looking up the addresses of failed nodes, then polling again\n"
            : "Member views differ, possibly because gossip is still spreading. Polling again\n");
    return true;
}

void PollProgram::finishOrExtendRound(const events::EventRecord& report) {
    m_progress.finish();
    if (std::exchange(m_retry.keySwitched, false)) {
        m_diagnosed.clear();
        return startPolling();
    }
    if (scheduleRecheck(report)) {
        return;
    }
    if (!beginPingWait()) {
        finishRound();
    }
}

/// Delays the output of the first round until the ping results are in. Returns false if there is
/// nothing to wait for.
bool PollProgram::beginPingWait() {
    if (m_retry.udpSilent) {
        m_pingDeadline = Clock::now() + kBlockedUdpWait;
        return true;
    }
    const std::size_t targets = m_options.sendsPings() ? m_printer.pingTargetCount() : 0;
    const bool streamsJson = m_options.json && m_options.interval;
    if (targets == 0 || streamsJson || std::exchange(m_pingWaitUsed, true)) {
        return false;
    }
    base::Duration limit = kPingWait;
    if (m_options.interval) {
        // With --watch, pings are sent continuously and need not be started. Limit the wait for
        // their results so that it ends before the next poll round.
        limit = std::min(limit, *m_options.interval / 2);
    } else {
        const double rate = std::min(kOneShotPingRate * double(targets), kMaxRequestRate);
        submit(poller::SampleGossip{m_options.perSecond > 0 ? m_options.perSecond : rate});
    }
    m_pingDeadline = Clock::now() + limit;
    return true;
}

void PollProgram::finishRound() {
    if (std::exchange(m_pingDeadline, std::nullopt) && !m_options.interval &&
        m_printer.areAllPingsLost() && !std::exchange(m_retry.udpSilent, true)) {
        // Poll again. The analyzer reports blocked UDP only if pings are lost both before and after
        // a successful TCP poll, which rules out that the nodes were simply down.
        writeText(m_stdio.errors,
                  "No node responded to a ping. Polling again to check whether UDP is blocked\n");
        m_printer.beginRecheck();
        m_nextRound = Clock::now() + kPingWait;
        return;
    }
    m_answered = m_options.subcommand == PollSubcommand::Connectivity ? m_firstPollDone
                                                                      : m_answeredThisRound;
    print(m_printer.finishRound(m_lastEvent.wall, m_lastEvent.instant));
    m_done = m_done || !m_options.interval;
    if (m_options.interval && m_options.subcommand != PollSubcommand::Status &&
        !(m_options.subcommand == PollSubcommand::Connectivity && !m_firstPollDone)) {
        m_nextRound = Clock::now() + *m_options.interval;
    }
    m_answeredThisRound = false;
}

void PollProgram::print(const std::string& text) {
    if (!m_readerGone && !(m_signaled && m_output.pending() >= kPollHighWater)) {
        m_output.append(text);
    }
}

int PollProgram::exitCode() const {
    if (m_options.subcommand == PollSubcommand::Doctor) {
        if (m_diagnoses.empty()) {
            return kExitUnreachable;
        }
        const bool anyResponds = std::any_of(m_diagnoses.begin(), m_diagnoses.end(),
                                             [](const auto& result) { return result.responds; });
        // A dskit node uses its own transport, so Swimscope cannot join it. The node is not faulty,
        // so count it as healthy if it responds.
        const bool healthy =
            std::all_of(m_diagnoses.begin(), m_diagnoses.end(), [](const auto& result) {
                return result.isHealthy() ||
                       (result.responds && result.cause == diagnosis::CauseCode::OtherTransport);
            });
        return healthy ? 0 : anyResponds ? kExitFindings : kExitUnreachable;
    }
    if (!m_answered && !m_answeredThisRound) {
        return kExitUnreachable;
    }
    return m_printer.isHealthy() && m_measurement != ConnectivityCheckState::Refused
               ? 0
               : kExitFindings;
}

}  // namespace

int runPoll(const PollProgramOptions& options, const Stdio& stdio) {
    return PollProgram(options, stdio).run();
}

}  // namespace swimscope::cli
