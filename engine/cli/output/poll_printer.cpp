#include "engine/cli/output/poll_printer.h"

#include <algorithm>

#include "engine/base/format.h"
#include "engine/cli/output/event_text.h"
#include "engine/cli/output/poll_json.h"
#include "engine/cli/output/poll_text.h"
#include "engine/cli/output/state_output.h"
#include "engine/cli/output/status_json.h"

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

}  // namespace

std::string PollPrinter::handle(const events::EventRecord& record) {
    m_now = m_wall.removeJitter({record.instant, record.wallTime});
    std::string lines = eventLines(record.event);
    m_results.add(record);
    return lines;
}

/// Formats an event that is not part of the results yet.
std::string PollPrinter::eventLines(const events::SessionEvent& event) const {
    const bool json = m_options.json;
    if (const auto* polled = std::get_if<poller::PollerEvent>(&event)) {
        if (json) {
            return pollerJson(*polled);
        }
        const bool isGossip = m_options.printGossip && !std::get_if<poller::FetchFailed>(polled);
        const std::string line = isGossip ? gossipText(*polled) : "";
        return line.empty()
                   ? line
                   : base::formatTime(m_now.wall, base::TimeStyle::Millisecond) + " " + line + "\n";
    }
    // Changes are printed only with --watch, and as text only after the first full report.
    if (!m_options.interval || !(json || m_hasReported)) {
        return {};
    }
    if (const auto* update = std::get_if<events::StatusUpdated>(&event)) {
        return formatStatusChange(*update->status);
    }
    if (const auto* revision = std::get_if<diagnosis::FindingEvent>(&event)) {
        return json ? findingJson(*revision->finding, m_now)
                    : findingEventText(*revision, m_now, m_style);
    }
    if (const auto* change = std::get_if<diagnosis::Change>(&event)) {
        return json ? changeJson(*change, m_now) : changeText(*change, m_now, m_style);
    }
    const auto* traffic = std::get_if<events::PollerMetrics>(&event);
    return traffic != nullptr && json && m_options.printGossip ? trafficJson(*traffic, m_now.wall)
                                                               : "";
}

/// Returns a "status" line after a change. Text output reports only changed pools and the return to
/// health, because findings and nodes have their own lines.
std::string PollPrinter::formatStatusChange(const diagnosis::ClusterStatus& status) const {
    const diagnosis::ClusterStatus& before = *m_results.status;
    const diagnosis::Headline& headline = status.headline;
    if (m_options.json) {
        // The texts of the checks are not compared, because they contain ages.
        const auto state = &diagnosis::Check::state;
        const bool hasSameHeadline = headline.health == before.headline.health &&
                                     (!headline.isAlarm() || headline.text == before.headline.text);
        const bool isSame = std::ranges::equal(status.checks, before.checks, {}, state, state) &&
                            status.pools == before.pools && hasSameHeadline;
        return isSame ? "" : statusJson(status, m_now);
    }
    const std::string time = base::formatTime(m_now.wall, base::TimeStyle::Millisecond) + " ";
    std::string text;
    const auto stateDiffers = [](const diagnosis::Check& check) {
        return check.kind == diagnosis::Check::Kind::UserState &&
               check.state == diagnosis::Check::State::Partial;
    };
    if (headline.isHealthy() && (headline.health != before.headline.health ||
                                 std::ranges::any_of(status.checks, stateDiffers) !=
                                     std::ranges::any_of(before.checks, stateDiffers))) {
        text = time + headlineText(headline, m_style);
    }
    for (const diagnosis::PoolSummary& pool : status.pools) {
        // Joins and leaves have their own lines, so a new node count is not reported.
        const bool isKnown = std::ranges::any_of(before.pools, [&pool](diagnosis::PoolSummary old) {
            old.nodeCount = pool.nodeCount;
            return old == pool;
        });
        text += isKnown ? "" : time + poolsText(std::span(&pool, 1));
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
    const auto* fetched = std::get_if<poller::FetchSucceeded>(&event);
    return fetched == nullptr ? pollerEventJson(event, m_now.wall)
                              : memberViewJson(*fetched->view, m_results.status->matrix,
                                               m_now.instant, m_now.wall);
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
    const auto* failure = std::get_if<poller::FetchFailed>(&event);
    const auto known =
        failure ? m_results.failures.find(failure->address) : m_results.failures.end();
    return failure && known != m_results.failures.end() && known->second.error == failure->error;
}

std::string PollPrinter::reportDiagnosis(const diagnosis::EndpointDiagnosis& result) {
    if (m_options.subcommand == PollSubcommand::Status && m_results.hasResponded) {
        return {};
    }
    if (result.cause) {
        m_explainedCauses.insert(*result.cause);
    }
    return diagnosisText(result, m_style);
}

std::string PollPrinter::finishRound() {
    m_complete = isResultComplete();
    std::string text;
    if (m_options.json) {
        text = reportJson();
    } else if (!m_hasReported) {
        text = reportText();
    }
    if (!m_options.json && m_options.interval && !text.empty()) {
        text = base::formatTime(m_now.wall, base::TimeStyle::Millisecond) + "\n" + text + "\n";
    }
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
        for (const diagnosis::Finding& finding : m_results.status->findings) {
            text += findingJson(finding, m_now);
        }
    }
    return text;
}

/// Returns the cluster headline, the findings, the subcommand's table and the checks.
std::string PollPrinter::reportText() const {
    const diagnosis::ClusterStatus& status = *m_results.status;
    // If no member is known, the diagnosis of the seed addresses explains the failure.
    // `members` runs no checks, so an incomplete status is no information.
    const bool isUnchecked = m_options.subcommand == PollSubcommand::Members &&
                             status.headline.health == diagnosis::Health::Incomplete;
    std::string text =
        status.members.empty() || isUnchecked ? "" : headlineText(status.headline, m_style);
    const bool isStatus = m_options.subcommand == PollSubcommand::Status;
    const std::string pools =
        limitLines(poolsText(status.pools), isAbridged() ? kMaxReportItems : kNoLineLimit);
    const std::string summary = isStatus ? pools + checksText(status.checks, m_style) : "";
    std::vector<diagnosis::Finding> findings = status.findings;
    if (status.members.empty()) {
        std::erase_if(findings, [this](const diagnosis::Finding& finding) {
            return m_explainedCauses.contains(finding.cause);
        });
    }
    const std::string table = tableText();
    const std::size_t room =
        isAbridged() ? kMaxReportLines - countLines(table + summary) : kNoLineLimit;
    for (const std::string& part : {findingsText(findings, m_now, m_style, room), table, summary}) {
        text += (text.empty() || part.empty() ? "" : "\n") + part;
    }
    if (isStatus && !m_options.interval && status.hasPendingCheck()) {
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
            text += (text.empty() ? "" : "\n") + viewText(*view, m_style);
        }
        text += stateReportText(describeFetchedState(m_results, m_now.wall), m_style);
    } else if (subcommand == PollSubcommand::Status && !m_results.status->members.empty()) {
        const PingResults* pings = m_options.sendsPings() ? &m_results.pings : nullptr;
        text = membersText(*m_results.status, m_now, pings, m_style, m_options.showAll);
    } else if (subcommand == PollSubcommand::Connectivity && !m_results.links.empty()) {
        text = connectivityText(m_results.links, m_style);
    }
    // List the addresses that did not respond, unless their failure is explained elsewhere in the
    // output. That is the case if the address was diagnosed, and for the named members in `status`,
    // which reports each unreachable member as a finding.
    std::string failures;
    for (const auto& [address, failure] : m_results.failures) {
        const bool explained = (subcommand == PollSubcommand::Status && !failure.name.empty()) ||
                               m_results.diagnosed.contains(address);
        failures += explained ? "" : gossipText(failure) + "\n";
    }
    return text + limitLines(failures, isAbridged() ? kMaxReportItems : kNoLineLimit);
}

std::string PollPrinter::finish() {
    const bool needsReport = !m_hasReported && m_options.subcommand != PollSubcommand::Doctor;
    const std::string text = needsReport ? finishRound() : "";
    if (m_options.json) {
        const bool hasStatus =
            m_options.subcommand == PollSubcommand::Status && !m_results.status->members.empty();
        return text + (hasStatus ? statusJson(*m_results.status, m_now) : "") +
               trafficJson(m_results.traffic, m_now.wall);
    }
    return m_options.printGossip
               ? text + base::formatTime(m_now.wall, base::TimeStyle::Millisecond) + " " +
                     trafficText(m_results.traffic) + "\n"
               : text;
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
