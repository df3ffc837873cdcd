#include "engine/cli/output/poll_printer.h"

#include <algorithm>

#include "engine/cli/output/finding_feed.h"
#include "engine/cli/output/poll_json.h"
#include "engine/cli/output/poll_text.h"
#include "engine/cli/output/status_json.h"

namespace swimscope::cli {

namespace {

/// Clears the RTTs and response sizes, so that their jitter does not count as a change.
PollResults withoutJitter(PollResults results) {
    for (auto& [pair, link] : results.links) {
        link.rtt.reset();
    }
    for (auto& [address, view] : results.views) {
        const auto copy = std::make_shared<poller::MemberView>(*view);
        copy->wireBytes = 0;
        view = copy;
    }
    return results;
}

}  // namespace

std::string PollPrinter::handle(const events::EventRecord& record) {
    m_now = m_wall.removeJitter({record.instant, record.wallTime});
    std::string lines = eventLines(record.event);
    m_results.add(record.event);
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
        return line.empty() ? line : timeOfDay(m_now.wall) + " " + line + "\n";
    }
    // Changes are printed only with --watch, and as text only after the first full report.
    if (!m_options.interval || !(json || m_hasReported)) {
        return {};
    }
    if (const auto* update = std::get_if<events::StatusUpdated>(&event)) {
        return formatFindingChanges(*m_results.status, *update->status, m_now, json, m_style);
    }
    if (const auto* change = std::get_if<diagnosis::Change>(&event)) {
        return json ? changeJson(*change, m_now) : changeText(*change, m_now, m_style);
    }
    const auto* traffic = std::get_if<events::PollerMetrics>(&event);
    return traffic != nullptr && json && m_options.printGossip ? trafficJson(*traffic, m_now.wall)
                                                               : "";
}

std::string PollPrinter::pollerJson(const poller::PollerEvent& event) const {
    if (isRepeatedResult(event) ||
        (std::holds_alternative<poller::GossipReceived>(event) && !m_options.printGossip)) {
        return {};
    }
    const auto* fetched = std::get_if<poller::FetchSucceeded>(&event);
    return fetched == nullptr ? pollerEventJson(event, m_now.wall)
                              : memberViewJson(*fetched->view, m_results.status->matrix,
                                               m_now.instant, m_options.settings.app, m_now.wall);
}

/// Returns true if a one-shot command polled an address again with the same result.
bool PollPrinter::isRepeatedResult(const poller::PollerEvent& event) const {
    if (m_options.interval) {
        return false;
    }
    if (const auto* fetched = std::get_if<poller::FetchSucceeded>(&event)) {
        const auto known = m_results.views.find(fetched->view->address);
        return known != m_results.views.end() && known->second->observer == fetched->view->observer;
    }
    const auto* failure = std::get_if<poller::FetchFailed>(&event);
    const auto known =
        failure ? m_results.failures.find(failure->address) : m_results.failures.end();
    return failure && known != m_results.failures.end() && known->second.error == failure->error;
}

std::string PollPrinter::finishRound() {
    m_complete = isResultComplete();
    std::string text = m_options.json ? reportJson() : formatTableIfChanged();
    if (!m_options.json && !m_hasReported) {
        text = reportText();
    }
    if (!m_options.json && m_options.interval && !text.empty()) {
        text = timeOfDay(m_now.wall) + "\n" + text + "\n";
    }
    m_hasReported = true;
    m_results.views.clear();
    m_results.failures.clear();
    return text;
}

std::string PollPrinter::reportJson() const {
    std::string text = verdictsJson(*m_results.status, m_now);
    if (!m_options.interval) {
        for (const diagnosis::Finding& finding : m_results.status->findings) {
            text += findingJson(finding, m_now);
        }
    }
    return text;
}

/// Returns the cluster headline, the subcommand's table and the findings.
std::string PollPrinter::reportText() const {
    const diagnosis::ClusterStatus& status = *m_results.status;
    // If no member is known, the diagnosis of the seed addresses explains the failure.
    std::string text = status.members.empty() ? "" : headlineText(status.headline, m_style);
    if (status.headline.healthy && hasLostAllPings()) {
        text = m_style.colored("Inconclusive: no ping was acked", Color::Yellow) + "\n";
    }
    for (const std::string& part :
         {tableText(m_results), findingsText(status.findings, m_now, m_style)}) {
        text += (text.empty() || part.empty() ? "" : "\n") + part;
    }
    return text;
}

/// Returns the table if it differs from that of the previous round. The table of `status` is never
/// repeated, because each change of a node has its own line.
std::string PollPrinter::formatTableIfChanged() {
    if (!m_options.interval || m_options.subcommand == PollSubcommand::Status) {
        return {};
    }
    const std::string table = tableText(withoutJitter(m_results));
    return std::exchange(m_lastTable, table) == table ? "" : tableText(m_results);
}

std::string PollPrinter::tableText(const PollResults& results) const {
    const PollSubcommand subcommand = m_options.subcommand;
    std::string text;
    if (subcommand == PollSubcommand::Members) {
        for (const auto& [address, view] : results.views) {
            text += (text.empty() ? "" : "\n") + viewText(*view, m_options.settings.app, m_style);
        }
    } else if (subcommand == PollSubcommand::Status && !results.status->members.empty()) {
        const PingResults* pings = m_options.sendsPings() ? &results.pings : nullptr;
        text = membersText(*results.status, m_now, pings, m_style);
    } else if (subcommand == PollSubcommand::Connectivity && !results.links.empty()) {
        text = connectivityText(results.links, m_style);
    }
    // List the addresses that did not respond, unless their failure is explained elsewhere in the
    // output. That is the case if the address was diagnosed, and for the named members in `status`,
    // which reports each unreachable member as a finding.
    for (const auto& [address, failure] : results.failures) {
        const bool explained = (subcommand == PollSubcommand::Status && !failure.name.empty()) ||
                               results.diagnosed.contains(address);
        text += explained ? "" : gossipText(failure) + "\n";
    }
    return text;
}

std::string PollPrinter::finish() {
    const bool needsReport = !m_hasReported && m_options.subcommand != PollSubcommand::Doctor;
    const std::string text = needsReport ? finishRound() : "";
    if (m_options.json) {
        return text + trafficJson(m_results.traffic, m_now.wall);
    }
    return m_options.printGossip
               ? text + timeOfDay(m_now.wall) + " " + trafficText(m_results.traffic) + "\n"
               : text;
}

/// Returns true if every request of this round got a complete response.
bool PollPrinter::isResultComplete() const {
    switch (m_options.subcommand) {
        case PollSubcommand::Members:
            return m_results.failures.empty() &&
                   std::none_of(m_results.views.begin(), m_results.views.end(),
                                [](const auto& entry) { return entry.second->partial; });
        case PollSubcommand::Connectivity:
            return std::all_of(
                m_results.links.begin(), m_results.links.end(), [](const auto& entry) {
                    return entry.second.verdict == poller::LinkProbed::Verdict::Reachable;
                });
        case PollSubcommand::Status:
            // A known member that does not respond is still listed with the state that its peers
            // report, so the result is complete. An unresponsive address without a node name was
            // given by the user, and nothing is known about it. Such an address makes the result
            // incomplete.
            return m_results.skippedCount == 0 &&
                   std::none_of(m_results.failures.begin(), m_results.failures.end(),
                                [](const auto& entry) { return entry.second.name.empty(); });
        case PollSubcommand::Doctor:
            break;
    }
    return true;
}

bool PollPrinter::isHealthy() const {
    const auto& findings = m_results.status->findings;
    const bool hasProblem = std::any_of(findings.begin(), findings.end(), [](const auto& finding) {
        return finding.severity != diagnosis::Severity::Info;
    });
    // The overall cluster health does not apply to PollSubcommand::Members, which only retrieves
    // individual member lists.
    return !hasProblem && m_complete && !hasLostAllPings() &&
           (m_options.subcommand == PollSubcommand::Members || m_results.status->headline.healthy);
}

}  // namespace swimscope::cli
