#include "engine/cli/output/poll_printer.h"

#include <algorithm>

#include "engine/cli/output/event_text.h"
#include "engine/cli/output/finding_feed.h"
#include "engine/cli/output/poll_json.h"
#include "engine/cli/output/poll_text.h"
#include "engine/cli/output/status_json.h"
#include "engine/cli/output/status_text.h"
#include "engine/cli/output/wall_time.h"

namespace swimscope::cli {

namespace {

bool isPingTarget(const poller::MemberView& view) {
    return !view.observer.empty() && !view.tcpOnly;
}

/// Sets every RTT to zero, so that jitter alone does not count as a change of the table.
PingResults withoutRtts(PingResults pings) {
    for (auto& [node, rtt] : pings) {
        if (rtt) {
            rtt = base::Duration{};
        }
    }
    return pings;
}

}  // namespace

PollPrinter::PollPrinter(const PollProgramOptions& options)
    : m_subcommand(options.subcommand),
      m_json(options.json),
      m_repeats(options.interval.has_value()),
      m_sendsPings(options.sendsPings()),
      m_printGossip(options.printGossip),
      m_app(options.settings.app),
      m_status(std::make_shared<const diagnosis::ClusterStatus>()),
      m_repeatFilter(options.json) {}

std::string PollPrinter::handle(const events::EventRecord& report) {
    const WallAnchor now = m_wall.removeJitter({report.instant, report.wallTime});
    m_lastEvent = now;
    if (const auto* event = std::get_if<poller::PollerEvent>(&report.event)) {
        return onEvent(*event, report);
    }
    if (const auto* update = std::get_if<events::StatusUpdated>(&report.event)) {
        return onStatus(update->status, now);
    }
    if (const auto* change = std::get_if<diagnosis::Change>(&report.event)) {
        return m_json && m_repeats ? changeJson(*change, now) : "";
    }
    if (const auto* diagnosed = std::get_if<events::EndpointDiagnosed>(&report.event)) {
        // Record that this address has a diagnosis, so that no separate "failed" line is printed
        // for it.
        m_explained.insert(diagnosed->finding->address);
        return {};
    }
    if (const auto* cost = std::get_if<events::PollerMetrics>(&report.event)) {
        m_traffic = *cost;
        return m_json && m_printGossip && m_repeats ? trafficJson(*cost, report.wallTime) : "";
    }
    return {};
}

std::string PollPrinter::onEvent(const poller::PollerEvent& event,
                                 const events::EventRecord& report) {
    if (const auto* answered = std::get_if<poller::FetchSucceeded>(&event)) {
        return onView(answered->view, report);
    }
    const auto* pinged = std::get_if<poller::PingCompleted>(&event);
    if (const auto* silent = std::get_if<poller::FetchFailed>(&event)) {
        m_unanswered[silent->address] = *silent;
    } else if (const auto* link = std::get_if<poller::LinkProbed>(&event)) {
        m_links[{link->from, link->to}] = *link;
    } else if (pinged != nullptr && !pinged->viaTcp) {
        m_pings[pinged->node] = pinged->rtt;
    } else if (const auto* progress = std::get_if<poller::PollProgress>(&event)) {
        m_skippedCount = progress->skipped;
    }
    const bool isGossip = std::holds_alternative<poller::GossipReceived>(event);
    if (isGossip && m_sendsPings && !m_printGossip) {
        return {};
    }
    if (m_json) {
        const bool isPingOutput = m_sendsPings && (isGossip || pinged != nullptr);
        return m_rowsPrinted && !isPingOutput ? std::string()
                                              : pollerEventJson(event, report.wallTime);
    }
    if (!m_printGossip || !(isGossip || std::holds_alternative<poller::InputRejected>(event))) {
        return {};
    }
    const std::string line = gossipText(event);
    return line.empty() ? line : timeOfDay(report.wallTime) + " " + line + "\n";
}

std::string PollPrinter::onView(const poller::MemberViewRef& view,
                                const events::EventRecord& report) {
    m_views[view->address] = view;
    m_unanswered.erase(view->address);
    return m_json && !m_rowsPrinted
               ? memberViewJson(*view, m_status->matrix, report.instant, m_app, report.wallTime)
               : "";
}

std::string PollPrinter::onStatus(const diagnosis::ClusterStatusRef& status,
                                  const WallAnchor& now) {
    const diagnosis::ClusterStatusRef before = std::exchange(m_status, status);
    return m_json && m_repeats ? formatFindingChanges(*before, *m_status, now, m_json) : "";
}

std::string PollPrinter::tableText(const PingResults& pings) const {
    std::string text;
    if (m_subcommand == PollSubcommand::Members) {
        for (const auto& [address, view] : m_views) {
            text += (text.empty() ? "" : "\n") + viewText(*view, m_app);
        }
    } else if (m_subcommand == PollSubcommand::Status && !m_status->members.empty()) {
        text = membersText(*m_status, *m_lastEvent, m_sendsPings ? &pings : nullptr);
    } else if (m_subcommand == PollSubcommand::Connectivity && !m_links.empty()) {
        text = connectivityText(m_links);
    }
    // List the addresses that did not respond, unless their failure is explained elsewhere in the
    // output. That is the case if the address was diagnosed, and for the named members in `status`,
    // which reports each unreachable member as a finding.
    for (const auto& [address, silent] : m_unanswered) {
        const bool explained = (m_subcommand == PollSubcommand::Status && !silent.name.empty()) ||
                               m_explained.count(address) > 0;
        text += explained ? "" : gossipText(silent) + "\n";
    }
    return text;
}

std::string PollPrinter::finishRound(WallTime wall, base::Instant now) {
    m_roundPrinted = true;
    m_complete = isResultComplete();
    std::string text = m_json ? roundJson({now, wall}) : roundText(m_pings);
    if (!m_json) {
        const std::string comparable =
            m_sendsPings && m_repeats ? roundText(withoutRtts(m_pings)) : text;
        if (std::exchange(m_lastText, comparable) == comparable) {
            text.clear();
        }
        if (!text.empty() && m_repeats) {
            text = timeOfDay(wall) + "\n" + text + "\n";
        }
    }
    m_views.clear();
    m_unanswered.clear();
    m_explained.clear();
    return text;
}

std::string PollPrinter::roundJson(const WallAnchor& now) const {
    std::string text = verdictsJson(*m_status, now);
    for (std::size_t i = 0; i < m_status->findings.size() && !m_repeats; ++i) {
        text += findingJson(m_status->findings[i], now);
    }
    return text;
}

/// Returns the cluster headline, the subcommand's table and the findings.
std::string PollPrinter::roundText(const PingResults& pings) const {
    if (m_subcommand == PollSubcommand::Doctor) {
        return {};
    }
    // Omit the one-line cluster summary if no member is known. In that case, the diagnosis of the
    // seed addresses is printed and explains the failure.
    std::string text = m_status->headline.text.empty() || m_status->members.empty()
                           ? std::string()
                           : printable(m_status->headline.text.english()) + "\n";
    for (const std::string& part :
         {tableText(pings), m_lastEvent ? findingsText(m_status->findings, *m_lastEvent) : ""}) {
        text += (text.empty() || part.empty() ? "" : "\n") + part;
    }
    return text;
}

std::string PollPrinter::finish(std::chrono::system_clock::time_point wall) {
    std::string text;
    if (m_lastEvent && !m_roundPrinted && m_subcommand != PollSubcommand::Doctor) {
        // The time limit expired during the first round, so print the partial results.
        text = finishRound(m_lastEvent->wall, m_lastEvent->instant);
    }
    if (m_json) {
        return text + trafficJson(m_traffic, wall);
    }
    return m_printGossip ? text + timeOfDay(wall) + " " + trafficText(m_traffic) + "\n" : text;
}

std::string PollPrinter::formatDiagnosis(const diagnosis::EndpointDiagnosis& finding,
                                         WallTime wall) const {
    return m_json ? diagnosisJson(finding, wall) : diagnosisText(finding);
}

/// Returns true if every request of this round got a complete response.
bool PollPrinter::isResultComplete() const {
    switch (m_subcommand) {
        case PollSubcommand::Members:
            return m_unanswered.empty() &&
                   std::none_of(m_views.begin(), m_views.end(),
                                [](const auto& entry) { return entry.second->partial; });
        case PollSubcommand::Connectivity:
            return std::all_of(m_links.begin(), m_links.end(), [](const auto& entry) {
                return entry.second.verdict == poller::LinkProbed::Verdict::Reachable;
            });
        case PollSubcommand::Status:
            // A known member that does not respond is still listed with the state that its peers
            // report, so the result is complete. An unresponsive address without a node name was
            // given by the user, and nothing is known about it. Such an address makes the result
            // incomplete.
            return m_skippedCount == 0 &&
                   std::none_of(m_unanswered.begin(), m_unanswered.end(),
                                [](const auto& entry) { return entry.second.name.empty(); });
        case PollSubcommand::Doctor:
            break;
    }
    return true;
}

std::size_t PollPrinter::pingTargetCount() const {
    return static_cast<std::size_t>(
        std::count_if(m_views.begin(), m_views.end(),
                      [](const auto& entry) { return isPingTarget(*entry.second); }));
}

bool PollPrinter::hasAllPingResults() const {
    return std::all_of(m_views.begin(), m_views.end(), [this](const auto& entry) {
        return !isPingTarget(*entry.second) || m_pings.contains(entry.second->observer);
    });
}

bool PollPrinter::areAllPingsLost() const {
    return !m_pings.empty() && std::none_of(m_pings.begin(), m_pings.end(), [](const auto& entry) {
        return entry.second.has_value();
    });
}

bool PollPrinter::hasMemberWithoutAddress() const {
    const auto& members = m_status->members;
    return std::any_of(members.begin(), members.end(),
                       [](const auto& member) { return member.isDeadWithoutAddress(); });
}

bool PollPrinter::isHealthy() const {
    const auto& findings = m_status->findings;
    const bool hasProblem = std::any_of(findings.begin(), findings.end(), [](const auto& finding) {
        return finding.severity != diagnosis::Severity::Info;
    });
    // The overall cluster health does not apply to PollSubcommand::Members, which only retrieves
    // individual member lists.
    return !hasProblem && m_complete &&
           (m_subcommand == PollSubcommand::Members || m_status->headline.healthy);
}

}  // namespace swimscope::cli
