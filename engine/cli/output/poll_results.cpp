#include "engine/cli/output/poll_results.h"

#include <algorithm>

namespace swimscope::cli {

namespace {

bool isPingTarget(const poller::MemberView& view) {
    return !view.observer.empty() && !view.tcpOnly;
}

}  // namespace

void PollResults::add(const events::SessionEvent& event) {
    const auto* polled = std::get_if<poller::PollerEvent>(&event);
    if (const auto* update = std::get_if<events::StatusUpdated>(&event)) {
        status = update->status;
    } else if (const auto* checked = std::get_if<events::EndpointDiagnosed>(&event)) {
        diagnosed.insert(checked->finding->address);
    } else if (const auto* metrics = std::get_if<events::PollerMetrics>(&event)) {
        traffic = *metrics;
    } else if (const auto* fetched = std::get_if<poller::FetchSucceeded>(polled)) {
        views[fetched->view->address] = fetched->view;
        failures.erase(fetched->view->address);
        diagnosed.erase(fetched->view->address);
    } else if (const auto* failure = std::get_if<poller::FetchFailed>(polled)) {
        failures[failure->address] = *failure;
    } else if (const auto* link = std::get_if<poller::LinkProbed>(polled)) {
        links[{link->from, link->to}] = *link;
    } else if (const auto* progress = std::get_if<poller::PollProgress>(polled)) {
        skippedCount = progress->skipped;
    } else if (const auto* ping = std::get_if<poller::PingCompleted>(polled);
               ping != nullptr && !ping->viaTcp) {
        pings[ping->node] = ping->rtt;
    }
}

std::size_t PollResults::pingTargetCount() const {
    return static_cast<std::size_t>(std::count_if(
        views.begin(), views.end(), [](const auto& entry) { return isPingTarget(*entry.second); }));
}

bool PollResults::hasAllPingResults() const {
    return std::all_of(views.begin(), views.end(), [this](const auto& entry) {
        return !isPingTarget(*entry.second) || pings.contains(entry.second->observer);
    });
}

bool PollResults::hasUnexplainedPingLoss() const {
    const auto isAck = [](const auto& entry) { return entry.second.has_value(); };
    const auto isExplanation = [](const diagnosis::Finding& finding) {
        return finding.cause == diagnosis::CauseCode::UdpBlocked && finding.subject.empty();
    };
    return !pings.empty() && std::none_of(pings.begin(), pings.end(), isAck) &&
           std::none_of(status->findings.begin(), status->findings.end(), isExplanation);
}

}  // namespace swimscope::cli
