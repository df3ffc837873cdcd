#include "engine/cli/output/poll_printer.h"

#include <algorithm>
#include <tuple>

#include "engine/base/format.h"
#include "engine/base/text_list.h"
#include "engine/cli/output/event_text.h"
#include "engine/cli/output/poll_json.h"
#include "engine/cli/output/poll_text.h"
#include "engine/cli/output/state_output.h"
#include "engine/cli/output/status_json.h"
#include "engine/cli/output/text_wrap.h"
#include "engine/diagnosis/formatting.h"

namespace swimscope::cli {

namespace {

/// Maximum number of lines of findings, nodes and checks without --all. With the headline, the
/// times and the blank lines, a report has fewer than 100.
constexpr std::size_t kMaxReportLines = 90;
/// Maximum number of pools, and of failed addresses, that are listed without --all.
constexpr std::size_t kMaxReportItems = 3;

diagnosis::StateReport describeFetchedState(const PollResults& results, base::WallTime now) {
    events::StateSources sources{.views = {}, .wallTime = now};
    for (const auto& [address, view] : results.views) {
        sources.views.push_back(view);
    }
    return events::describeState(sources);
}

std::string timePrefix(const WallAnchor& now) {
    return base::formatTime(now.wall, base::TimeStyle::Millisecond) + " ";
}

/// Returns the ID, the lead's ID, the severity and the heading of each active incident.
auto summarizeIncidents(const diagnosis::ClusterStatus& status) {
    std::vector<std::tuple<std::string, std::string, diagnosis::Severity, base::Phrase>> summaries;
    for (const diagnosis::Incident& incident : diagnosis::listIncidents(status)) {
        if (incident.isActive()) {
            summaries.emplace_back(incident.id, incident.lead->id, incident.severity,
                                   incident.heading);
        }
    }
    return summaries;
}

/// Ignores the texts of the checks, because they contain ages.
bool isSameStatus(const diagnosis::ClusterStatus& a, const diagnosis::ClusterStatus& b) {
    if (a.headline.health != b.headline.health) {
        return false;
    }
    if (a.headline.isAlarm() && a.headline.text != b.headline.text) {
        return false;
    }
    const auto state = &diagnosis::Check::state;
    return std::ranges::equal(a.checks, b.checks, {}, state, state) && a.pools == b.pools &&
           summarizeIncidents(a) == summarizeIncidents(b);
}

bool hasDifferingUserState(const diagnosis::ClusterStatus& status) {
    return std::ranges::any_of(status.checks, [](const diagnosis::Check& check) {
        return check.kind == diagnosis::Check::Kind::UserState &&
               check.state == diagnosis::Check::State::Partial;
    });
}

}  // namespace

std::string PollPrinter::handle(const events::EventRecord& record) {
    m_now = m_wall.removeJitter({record.instant, record.wallTime});
    std::string lines = logFindings(record.event);
    lines += m_options.json ? formatEventJson(record.event) : formatEventText(record.event);
    m_results.add(record);
    if (isSingleStatusRun()) {
        addToRunLog(record.event);
    }
    return wrap(lines);
}

std::string PollPrinter::wrap(const std::string& lines) const {
    return m_options.json ? lines : wrapText(lines, m_style.width);
}

FindingStyle PollPrinter::findingStyle() const {
    if (m_options.subcommand != PollSubcommand::Status) {
        return {m_style};
    }
    return {m_style, m_options.showAll, "--all"};
}

std::string PollPrinter::logFindings(const events::SessionEvent& event) {
    const bool printsChanges = m_options.interval && (m_options.json || m_hasReported);
    const auto* revision = std::get_if<diagnosis::FindingEvent>(&event);
    if (revision && printsChanges) {
        m_findingLog.add(*revision, m_now);
    }
    const auto* update = std::get_if<events::StatusUpdated>(&event);
    return update ? m_findingLog.flush(*update->status) : "";
}

void PollPrinter::addToRunLog(const events::SessionEvent& event) {
    if (const auto* update = std::get_if<events::StatusUpdated>(&event)) {
        m_runLog.add(*update->status);
    } else if (const auto* change = std::get_if<diagnosis::Change>(&event)) {
        m_runLog.add(*change);
    } else if (const auto* revision = std::get_if<diagnosis::FindingEvent>(&event)) {
        m_runLog.add(*revision);
    }
}

/// Returns the last status. A single run adds a finding for its unexplained observations.
diagnosis::ClusterStatus PollPrinter::makeReportedStatus() const {
    diagnosis::ClusterStatus status = *m_results.status;
    if (isSingleStatusRun()) {
        if (auto unexplained = m_runLog.findUnexplained(status)) {
            status.findings.push_back(*std::move(unexplained));
        }
    }
    return status;
}

/// Formats an event that is not part of the results yet. Changes are printed only with --watch.
std::string PollPrinter::formatEventJson(const events::SessionEvent& event) const {
    if (const auto* polled = std::get_if<poller::PollerEvent>(&event)) {
        return pollerJson(*polled);
    }
    if (!m_options.interval) {
        return {};
    }
    const auto* update = std::get_if<events::StatusUpdated>(&event);
    if (update && !isSameStatus(*update->status, *m_results.status)) {
        return statusJson(*update->status, m_now);
    }
    if (const auto* change = std::get_if<diagnosis::Change>(&event)) {
        return changeJson(*change, m_now);
    }
    const auto* traffic = std::get_if<events::PollerMetrics>(&event);
    if (traffic && m_options.printGossip) {
        return trafficJson(*traffic, m_now.wall);
    }
    return {};
}

/// Formats an event that is not part of the results yet. Changes are printed only with --watch,
/// after the first full report.
std::string PollPrinter::formatEventText(const events::SessionEvent& event) const {
    if (const auto* polled = std::get_if<poller::PollerEvent>(&event)) {
        if (!m_options.printGossip || std::holds_alternative<poller::FetchFailed>(*polled)) {
            return {};
        }
        const std::string line = gossipText(*polled);
        return line.empty() ? line : timePrefix(m_now) + line + "\n";
    }
    if (!m_options.interval || !m_hasReported) {
        return {};
    }
    if (const auto* update = std::get_if<events::StatusUpdated>(&event)) {
        return formatStatusChange(*update->status);
    }
    if (const auto* change = std::get_if<diagnosis::Change>(&event)) {
        return changeText(*change, m_now, m_style);
    }
    return {};
}

/// Ignores the node count and Raft, whose changes have their own lines.
static bool isKnownPool(const diagnosis::ClusterStatus& status,
                        const diagnosis::PoolSummary& pool) {
    return std::ranges::any_of(status.pools, [&pool](diagnosis::PoolSummary old) {
        old.nodeCount = pool.nodeCount;
        old.raft = pool.raft;
        return diagnosis::formatPool(old) == diagnosis::formatPool(pool);
    });
}

static bool isKnownRaftState(const diagnosis::ClusterStatus& status,
                             const diagnosis::RaftSummary& raft) {
    const auto isSame = [&raft](const diagnosis::RaftSummary& old) {
        return old.site == raft.site && old.leader == raft.leader && old.peers == raft.peers;
    };
    return std::ranges::any_of(status.pools, [&isSame](const diagnosis::PoolSummary& pool) {
        return std::ranges::any_of(pool.raft, isSame);
    });
}

/// Reports only changed pools and the return to health, because findings and nodes have their own
/// lines.
std::string PollPrinter::formatStatusChange(const diagnosis::ClusterStatus& status) const {
    const diagnosis::ClusterStatus& before = *m_results.status;
    const bool hasNewHeadline = status.headline.health != before.headline.health ||
                                hasDifferingUserState(status) != hasDifferingUserState(before);
    std::string text;
    if (status.headline.isHealthy() && hasNewHeadline) {
        text = timePrefix(m_now) + headlineText(status.headline, m_style);
    }
    const auto addLine = [&](const base::Phrase& line) {
        text += timePrefix(m_now) + printable(line.english()) + "\n";
    };
    for (const diagnosis::PoolSummary& pool : status.pools) {
        if (!isKnownPool(before, pool)) {
            addLine(diagnosis::formatPool(pool));
        }
        for (const diagnosis::RaftSummary& raft : pool.raft) {
            if (!isKnownRaftState(before, raft)) {
                addLine(diagnosis::formatRaft(raft));
            }
        }
    }
    return text;
}

std::string PollPrinter::pollerJson(const poller::PollerEvent& event) const {
    const auto* link = std::get_if<poller::LinkProbed>(&event);
    const bool isAutomaticProbe = link && link->isAutomatic;
    const bool isHiddenGossip =
        std::holds_alternative<poller::GossipReceived>(event) && !m_options.printGossip;
    if (isRepeatedResult(event) || isAutomaticProbe || isHiddenGossip) {
        return {};
    }
    if (const auto* fetched = std::get_if<poller::FetchSucceeded>(&event)) {
        return memberViewJson(*fetched->view, m_results.status->matrix, m_now.instant, m_now.wall);
    }
    return pollerEventJson(event, m_now.wall);
}

/// Returns true if a one-shot command polled an address again with the same result.
bool PollPrinter::isRepeatedResult(const poller::PollerEvent& event) const {
    if (m_options.interval) {
        return false;
    }
    if (const auto* fetched = std::get_if<poller::FetchSucceeded>(&event)) {
        const auto known = m_results.views.find(fetched->view->address);
        if (known == m_results.views.end()) {
            return false;
        }
        // Identifying the sender of a long member list can take several polls.
        const std::string& before = known->second->observer;
        const std::string& observer = fetched->view->observer;
        return before == observer || before.empty() || observer.empty();
    }
    if (const auto* failure = std::get_if<poller::FetchFailed>(&event)) {
        const auto known = m_results.failures.find(failure->address);
        return known != m_results.failures.end() && known->second.error == failure->error;
    }
    return false;
}

std::string PollPrinter::reportDiagnosis(const diagnosis::EndpointDiagnosis& result) {
    if (m_options.subcommand == PollSubcommand::Status && m_results.hasResponded) {
        return {};
    }
    if (result.cause) {
        m_explainedCauses.insert(*result.cause);
    }
    return wrapText(diagnosisText(result, m_style), m_style.width);
}

std::string PollPrinter::finishRound() {
    m_complete = isResultComplete();
    std::string text;
    if (m_options.json) {
        text = reportJson();
    } else if (!m_hasReported) {
        text = wrapText(reportText(), m_style.width);
    }
    if (!m_options.json && m_options.interval && !text.empty()) {
        text = base::formatTime(m_now.wall, base::TimeStyle::Millisecond) + "\n" + text + "\n";
    }
    text += wrap(m_findingLog.summarize(*m_results.status, m_now));
    m_hasReported = true;
    m_results.views.clear();
    m_results.failures.clear();
    return text;
}

std::string PollPrinter::reportJson() const {
    std::string text = verdictsJson(*m_results.status, m_now);
    if (m_options.subcommand == PollSubcommand::Members) {
        text += stateReportJson(describeFetchedState(m_results, m_now.wall), m_now.wall);
    }
    if (!m_options.interval) {
        const diagnosis::ClusterStatus status = makeReportedStatus();
        const std::vector<diagnosis::Incident> incidents = diagnosis::listIncidents(status);
        for (const diagnosis::Finding& finding : status.findings) {
            text += findingJson(finding, diagnosis::findIncident(incidents, finding.id)->id, m_now);
        }
    }
    return text;
}

/// Returns the cluster headline, the incidents, the subcommand's table and the checks.
std::string PollPrinter::reportText() const {
    diagnosis::ClusterStatus status = makeReportedStatus();
    const bool isStatus = m_options.subcommand == PollSubcommand::Status;
    // `members` runs no checks, so its status is expected to be incomplete.
    const bool isUnchecked = m_options.subcommand == PollSubcommand::Members &&
                             status.headline.health == diagnosis::Health::Incomplete;
    const bool hasHeadline = !status.members.empty() && !isUnchecked;
    std::string summary;
    if (isStatus) {
        // A pool of Consul or Nomad also has a line for the Raft cluster of each site.
        summary =
            limitLines(poolsText(status.pools), isAbridged() ? 2 * kMaxReportItems : kNoLineLimit);
        summary += checksText(status.checks, m_style);
    }
    if (status.members.empty()) {
        // The diagnosis of the seed addresses has already explained these failures.
        std::erase_if(status.findings, [this](const diagnosis::Finding& finding) {
            return m_explainedCauses.contains(finding.cause);
        });
    }
    const std::string table = tableText() + failuresText();
    std::size_t room = kNoLineLimit;
    if (isAbridged()) {
        room = kMaxReportLines - std::min(kMaxReportLines, countLines(table + summary));
    }
    std::vector<diagnosis::Incident> incidents = diagnosis::listIncidents(status);
    std::erase_if(incidents, [](const auto& incident) { return !incident.isActive(); });
    std::string text = incidentsText(hasHeadline ? status.headline : diagnosis::Headline(),
                                     std::move(incidents), m_now, findingStyle(), room);
    for (const std::string& part : {table, summary}) {
        if (!part.empty()) {
            base::appendItem(text, "\n", part);
        }
    }
    if (isSingleStatusRun() && status.hasPendingCheck()) {
        text +=
            "\nThe run ended with pending checks, so the result is incomplete. Use --watch to "
            "complete them.\n";
    }
    return text;
}

std::string PollPrinter::tableText() const {
    const PollSubcommand subcommand = m_options.subcommand;
    std::string text;
    if (subcommand == PollSubcommand::Members) {
        for (const auto& [address, view] : m_results.views) {
            base::appendItem(text, "\n", viewText(*view, m_style));
        }
        text += stateReportText(describeFetchedState(m_results, m_now.wall), m_style);
    } else if (subcommand == PollSubcommand::Status && !m_results.status->members.empty()) {
        const PingResults* pings = m_options.sendsPings() ? &m_results.pings : nullptr;
        text = membersText(*m_results.status, m_now, pings, m_style, m_options.showAll);
    } else if (subcommand == PollSubcommand::Connectivity && !m_results.links.empty()) {
        text = connectivityText(m_results.links, m_style);
    }
    return text;
}

/// Lists the addresses that did not respond, unless a diagnosis, a finding or a leave explains it.
/// `status` reports each unreachable named node as a finding.
std::string PollPrinter::failuresText() const {
    std::string failures;
    for (const auto& [address, failure] : m_results.failures) {
        const bool hasFinding =
            m_options.subcommand == PollSubcommand::Status && !failure.name.empty();
        const diagnosis::MemberStatus* node = m_results.status->find(failure.name);
        const bool hasLeft = node != nullptr && node->verdict() == diagnosis::Verdict::Left;
        if (!hasFinding && !hasLeft && !m_results.diagnosed.contains(address)) {
            failures += gossipText(failure) + "\n";
        }
    }
    return limitLines(failures, isAbridged() ? kMaxReportItems : kNoLineLimit);
}

std::string PollPrinter::finish() {
    std::string text = wrap(m_findingLog.flush(*m_results.status));
    text += wrap(m_findingLog.summarize(*m_results.status, m_now));
    if (!m_hasReported && m_options.subcommand != PollSubcommand::Doctor) {
        text += finishRound();
    }
    if (m_options.json) {
        if (m_options.subcommand == PollSubcommand::Status && !m_results.status->members.empty()) {
            text += statusJson(makeReportedStatus(), m_now);
        }
        text += trafficJson(m_results.traffic, m_now.wall);
    } else if (m_options.printGossip) {
        text += timePrefix(m_now) + trafficText(m_results.traffic) + "\n";
    }
    return text;
}

/// Returns false if a request of `members` or `connectivity` got no complete response.
/// `status` reports failed requests as findings instead.
bool PollPrinter::isResultComplete() const {
    switch (m_options.subcommand) {
        case PollSubcommand::Members:
            return m_results.failures.empty() &&
                   std::none_of(m_results.views.begin(), m_results.views.end(),
                                [](const auto& entry) { return entry.second->partial; });
        case PollSubcommand::Connectivity:
            return m_results.status->failedPollCount == 0 &&
                   std::all_of(
                       m_results.links.begin(), m_results.links.end(), [](const auto& entry) {
                           return entry.second.verdict == poller::LinkProbed::Verdict::Reachable;
                       });
        case PollSubcommand::Status:
        case PollSubcommand::Doctor:
            break;
    }
    return true;
}

bool PollPrinter::isHealthy() const {
    return !m_results.status->headline.isAlarm() && m_complete;
}

}  // namespace swimscope::cli
