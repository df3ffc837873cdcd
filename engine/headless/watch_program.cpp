#include "engine/headless/watch_program.h"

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
#include "engine/headless/output_port.h"
#include "engine/headless/progress_bar.h"
#include "engine/headless/report_text.h"
#include "engine/headless/wake_up.h"
#include "engine/headless/watch_story.h"
#include "engine/headless/watch_text.h"
#include "engine/headless/write_text.h"

namespace swimscope::headless {

namespace {

constexpr int kFindings = 1;
constexpr int kUnreachable = 3;

/// What waits for a slow reader before reports wait too.
constexpr std::size_t kManyBytes = 1u << 20;
/// After a signal, a reader that takes nothing for this long gets no more.
constexpr std::chrono::seconds kPatience{1};
/// Where somebody lives is told, and whether it answers there known, within this.
constexpr base::Duration kFindsLost = std::chrono::seconds(3);
/// Tables of members that come later are read while a tap goes on.
constexpr base::Duration kTapRound = std::chrono::seconds(30);

using Peeks = std::map<swim::CommandId, std::string>;

/// The one of that address that still waits.
Peeks::iterator peekAt(Peeks& peeks, const base::Endpoint& place) {
    return std::find_if(peeks.begin(), peeks.end(), [&place](const auto& entry) {
        const auto seed = base::parseSeed(entry.second, watch::Options().defaultPort);
        return seed && seed->ip && base::Endpoint{*seed->ip, seed->port} == place;
    });
}

/// One run of a verb that reads: asks, shows what comes, and ends with the verb's exit code. It is
/// one class because what is asked next, and the end, depend on all that is still open.
class WatchProgram {
public:
    WatchProgram(const WatchOptions& options, const Surface& surface)
        : m_options(options),
          m_surface(surface),
          m_story(options),
          m_output(surface.output),
          m_progress(surface.errors) {}

    int run();

private:
    using Clock = std::chrono::steady_clock;
    using Id = swim::CommandId;

    void begin();
    void beginRound();
    void wait();
    void act();
    void hear(const observe::Report& report);
    void onEvent(const watch::Event& event);
    void onDiagnosis(const observe::Diagnosed& diagnosed, const observe::Report& report);
    void onOutcome(const swim::Outcome& outcome, const observe::Report& report);
    void onSweep(const swim::Outcome& outcome);
    void afterFirstSweep();
    void failed(const std::string& address);
    void endRound(const observe::Report& report);
    bool looksAgain(const observe::Report& report);
    bool busy() const {
        return !m_peeks.empty() || !m_examinations.empty() || m_survey == Survey::Running;
    }
    void show(const std::string& text);
    void showProgress(std::size_t over, std::size_t all, const char* what);
    int timeout() const;
    int exitCode() const;
    Id submit(watch::Command command) { return m_session->submit(std::move(command)); }

    const WatchOptions& m_options;
    const Surface m_surface;
    WatchStory m_story;
    OutputPort m_output;
    ProgressBar m_progress;
    WakeUp m_wakeUp;
    std::unique_ptr<session::Session> m_session;
    observe::Batch m_batch;
    std::size_t m_heard = 0;
    /// The output was full before all of the batch was heard.
    bool m_interrupted = false;

    Peeks m_peeks;
    std::set<Id> m_examinations;
    std::optional<Id> m_sweep;
    std::optional<Id> m_links;
    enum class Survey : std::uint8_t { None, Running, Over, Refused };
    Survey m_survey = Survey::None;
    std::size_t m_linksSeen = 0;
    std::size_t m_members = 0;
    bool m_went = false;

    /// Why everybody is asked once more.
    struct Again {
        /// What kept somebody from answering is mended.
        bool mended = false;
        /// Whoever sweeps once looks twice where once is not enough.
        bool undecided = false;
    };
    Again m_again;
    std::optional<Clock::time_point> m_nextRound;
    std::optional<Clock::time_point> m_end;
    bool m_done = false;
    bool m_signalled = false;
    bool m_unread = false;
    /// In the round that goes on, and in the last one that ended.
    bool m_answeredNow = false;
    bool m_answered = false;
    /// Whose present silence has been examined.
    std::set<std::string> m_examined;
    /// What the examined contacts came to in this round.
    diagnosis::ContactFindings m_contacts;
};

int WatchProgram::run() {
    auto session = session::startLive(m_options.settings, [this] { m_wakeUp.wake(); });
    if (!session) {
        writeText(m_surface.errors, "swimscope-node: " + session.error() + "\n");
        return kUnreachable;
    }
    m_session = *std::move(session);
    if (m_options.lasts) {
        m_end = Clock::now() + *m_options.lasts;
    }
    begin();
    while (!m_done) {
        wait();
        act();
    }
    m_progress.finish();
    show(m_story.repeated().rest());
    show(m_story.over(std::chrono::system_clock::now()));
    if (!m_unread) {
        m_output.finish(m_surface.signals, m_signalled, kPatience);
    }
    return exitCodeAfter(m_output.error(), m_surface.errors, exitCode());
}

void WatchProgram::begin() {
    if (m_options.verb == WatchVerb::Peek || m_options.verb == WatchVerb::Doctor) {
        return beginRound();
    }
    base::Duration every = m_options.every.value_or(base::Duration{});
    if (m_options.verb == WatchVerb::Tap && !m_options.every) {
        every = kTapRound;
    }
    m_sweep = submit(watch::Sweep{m_options.settings.seeds, every});
}

void WatchProgram::beginRound() {
    m_nextRound.reset();
    m_contacts.clear();
    if (m_options.verb == WatchVerb::Sweep) {
        m_sweep = submit(watch::Sweep{m_options.settings.seeds, base::Duration{}});
        return;
    }
    m_answeredNow = false;
    if (m_options.verb == WatchVerb::Links) {
        m_survey = Survey::Running;
        m_linksSeen = 0;
        m_links = submit(watch::MeasureLinks{});
        return;
    }
    for (const std::string& address : m_options.settings.seeds) {
        if (m_options.verb == WatchVerb::Peek) {
            m_peeks[submit(watch::Peek{address})] = address;
        } else {
            m_examinations.insert(submit(watch::Diagnose{address, m_options.name, /*back=*/true}));
        }
    }
}

int WatchProgram::timeout() const {
    if (m_interrupted && m_output.pending() < kManyBytes) {
        return 0;
    }
    std::optional<Clock::time_point> first = m_nextRound;
    for (const auto& other : {m_end, m_story.repeated().next()}) {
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

void WatchProgram::wait() {
    const bool behind = m_output.pending() >= kManyBytes;
    const bool more = m_output.pending() > 0 && !m_unread;
    std::array<pollfd, 3> fds{{{behind ? -1 : m_wakeUp.fd, POLLIN, 0},
                               {m_surface.signals, POLLIN, 0},
                               {more ? m_output.fd() : -1, POLLOUT, 0}}};
    if (!pollOrThrow(fds, timeout())) {
        return;
    }
    if (fds[0].revents != 0) {
        m_wakeUp.clear();
    }
    if (fds[1].revents != 0) {
        m_signalled = true;
        m_done = true;
    }
}

void WatchProgram::act() {
    const auto now = Clock::now();
    if (m_end && now >= *m_end) {
        m_done = true;
    }
    if (m_nextRound && now >= *m_nextRound) {
        beginRound();
    }
    show(m_story.repeated().due(now));
    while (!m_done && m_output.pending() < kManyBytes) {
        if (m_heard == m_batch.reports.size()) {
            m_heard = 0;
            if (!m_session->take(m_batch)) {
                break;
            }
        }
        hear(m_batch.reports[m_heard++]);
    }
    m_interrupted = m_output.pending() >= kManyBytes;
    if (!m_unread && !m_output.flush()) {
        // Nobody reads any more: there is no point in going on.
        m_unread = true;
        m_done = true;
    }
}

void WatchProgram::hear(const observe::Report& report) {
    show(m_story.repeated().pass(report, m_story.hear(report), Clock::now()));
    if (const auto* event = std::get_if<watch::Event>(&report.event)) {
        onEvent(*event);
    } else if (const auto* diagnosed = std::get_if<observe::Diagnosed>(&report.event)) {
        onDiagnosis(*diagnosed, report);
    } else if (const auto* notice = std::get_if<observe::Notice>(&report.event)) {
        m_progress.finish();
        writeText(m_surface.errors, "swimscope-node: " + printable(notice->text) + "\n");
    } else if (const auto* said = std::get_if<swim::Event>(&report.event)) {
        if (const auto* outcome = std::get_if<swim::Outcome>(said)) {
            onOutcome(*outcome, report);
        }
    }
}

void WatchProgram::onEvent(const watch::Event& event) {
    if (std::holds_alternative<watch::Answered>(event)) {
        m_answeredNow = true;
    } else if (const auto* silent = std::get_if<watch::Unanswered>(&event)) {
        // It may answer late: why nothing comes is found out meanwhile.
        if (const auto peek = peekAt(m_peeks, silent->asked); peek != m_peeks.end()) {
            failed(peek->second);
        }
    } else if (const auto* sweep = std::get_if<watch::SweepProgress>(&event)) {
        m_members = sweep->known;
        showProgress(sweep->answered + sweep->failed, sweep->known, "members");
    } else if (std::holds_alternative<watch::LinkProbed>(event) && m_members > 1) {
        const std::size_t pairs = m_members * (m_members - 1);
        m_linksSeen = std::min(m_linksSeen + 1, pairs);
        showProgress(m_linksSeen, pairs, "pairs");
    }
}

void WatchProgram::showProgress(std::size_t over, std::size_t all, const char* what) {
    m_progress.show(double(over) / double(std::max<std::size_t>(all, 1)),
                    std::to_string(over) + " of " + std::to_string(all) + " " + what);
}

/// The doctor's own verb answers on the output; elsewhere the verdict explains a failure.
void WatchProgram::onDiagnosis(const observe::Diagnosed& diagnosed, const observe::Report& report) {
    if (!m_examinations.contains(diagnosed.id)) {
        return;
    }
    if (diagnosed.mended) {
        m_again.mended = true;
        return;
    }
    m_contacts.push_back(*diagnosed.finding);
    // Somebody else has spoken there: no table will come.
    if (!diagnosed.finding->answers && !diagnosed.finding->bytes.empty()) {
        if (const auto peek = peekAt(m_peeks, diagnosed.finding->address); peek != m_peeks.end()) {
            m_peeks.erase(peek);
        }
    }
    const bool asked = m_options.verb == WatchVerb::Doctor;
    if (m_options.json || asked) {
        show(m_story.examined(*diagnosed.finding, report.wall));
    }
    if (!asked) {
        m_progress.finish();
        writeText(m_surface.errors, diagnosisText(*diagnosed.finding));
    }
}

void WatchProgram::onOutcome(const swim::Outcome& outcome, const observe::Report& report) {
    if (m_sweep == outcome.id) {
        onSweep(outcome);
        if (m_options.verb == WatchVerb::Links && m_went) {
            return;
        }
    } else if (!outcome.final) {  // NOLINT(bugprone-branch-clone): the order of the tests matters.
        return;
    } else if (const auto peek = m_peeks.find(outcome.id); peek != m_peeks.end()) {
        if (outcome.ok) {
            m_examined.erase(peek->second);
        } else {
            failed(peek->second);
        }
        m_peeks.erase(peek);
    } else if (m_links == outcome.id) {
        m_survey = outcome.ok ? Survey::Over : Survey::Refused;
        if (!outcome.ok) {
            writeText(m_surface.errors, "swimscope-node: " + printable(outcome.text) + "\n");
        }
    } else if (m_examinations.erase(outcome.id) == 0) {
        return;
    }
    if (!busy()) {
        endRound(report);
    }
}

void WatchProgram::onSweep(const swim::Outcome& outcome) {
    if (!outcome.ok) {
        for (const std::string& address : m_options.settings.seeds) {
            failed(address);
        }
        return;
    }
    m_examined.clear();
    if (!std::exchange(m_went, true)) {
        afterFirstSweep();
    }
}

void WatchProgram::afterFirstSweep() {
    if (m_options.verb == WatchVerb::Tap) {
        submit(watch::Tap{m_options.perSecond});
        submit(watch::TakePulses{});
    } else if (m_options.verb == WatchVerb::Links) {
        m_answered = true;
        beginRound();
    }
}

/// The doctor is asked why, once until it answers.
void WatchProgram::failed(const std::string& address) {
    if (m_examined.insert(address).second) {
        m_examinations.insert(submit(watch::Diagnose{address, {}}));
    }
}

/// News may have been on its way while everybody was asked: only what differs after the time that
/// gossip takes is a finding. Whom only lists remember can be asked once agents said where it is.
bool WatchProgram::looksAgain(const observe::Report& report) {
    const bool finds = m_options.settings.findsLost && m_story.anybodyLost();
    const auto until = finds ? report.instant + kFindsLost : m_story.undecidedUntil();
    const bool once = m_options.verb == WatchVerb::Sweep && !m_options.every;
    if (!once || !until || !m_answeredNow || std::exchange(m_again.undecided, true)) {
        return false;
    }
    const base::Duration rest = std::max(base::Duration{}, *until - report.instant);
    m_nextRound = Clock::now() + std::chrono::ceil<std::chrono::milliseconds>(rest);
    m_story.lookAgain();
    writeText(m_surface.errors,
              finds ? "agents are asked where lost members are: asking everybody once more\n"
                    : "members differ in what may be news on its way: asking once more\n");
    return true;
}

void WatchProgram::endRound(const observe::Report& report) {
    m_progress.finish();
    if (std::exchange(m_again.mended, false)) {
        m_examined.clear();
        return begin();
    }
    if (looksAgain(report)) {
        return;
    }
    m_answered = m_options.verb == WatchVerb::Links ? m_went : m_answeredNow;
    show(m_story.roundOver(report.wall, report.instant));
    const bool goesOn = m_options.every || (m_options.verb == WatchVerb::Tap && m_answered);
    m_done = m_done || !goesOn;
    if (goesOn && m_options.verb != WatchVerb::Sweep && m_options.verb != WatchVerb::Tap &&
        !(m_options.verb == WatchVerb::Links && !m_went)) {
        m_nextRound = Clock::now() + *m_options.every;
    }
    m_answeredNow = false;
}

void WatchProgram::show(const std::string& text) {
    if (!m_unread && !(m_signalled && m_output.pending() >= kManyBytes)) {
        m_output.append(text);
    }
}

int WatchProgram::exitCode() const {
    if (m_options.verb == WatchVerb::Doctor) {
        if (m_contacts.empty()) {
            return kUnreachable;
        }
        const bool anybody = std::any_of(m_contacts.begin(), m_contacts.end(),
                                         [](const auto& contact) { return contact.answers; });
        // A dskit node cannot be joined, but that is not a fault.
        const bool healthy =
            std::all_of(m_contacts.begin(), m_contacts.end(), [](const auto& contact) {
                return contact.healthy() ||
                       (contact.answers && contact.cause == diagnosis::CauseCode::OtherTransport);
            });
        return healthy ? 0 : anybody ? kFindings : kUnreachable;
    }
    if (!m_answered && !m_answeredNow) {
        return kUnreachable;
    }
    return m_story.healthy() && m_survey != Survey::Refused ? 0 : kFindings;
}

}  // namespace

int runWatch(const WatchOptions& options, const Surface& surface) {
    return WatchProgram(options, surface).run();
}

}  // namespace swimscope::headless
