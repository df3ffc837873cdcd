#include "engine/cli/output/poll_results.h"

namespace swimscope::cli {

void PollResults::add(const events::SessionEvent& event) {
    const auto* polled = std::get_if<poller::PollerEvent>(&event);
    if (const auto* update = std::get_if<events::StatusUpdated>(&event)) {
        status = update->status;
        if (pings.size() > 2 * status->members.size()) {
            std::erase_if(pings, [this](const auto& entry) { return !status->find(entry.first); });
        }
    } else if (const auto* checked = std::get_if<events::EndpointDiagnosed>(&event)) {
        diagnosed.insert(checked->finding->address);
    } else if (const auto* metrics = std::get_if<events::PollerMetrics>(&event)) {
        traffic = *metrics;
    } else if (const auto* fetched = std::get_if<poller::FetchSucceeded>(polled)) {
        hasResponded = true;
        views[fetched->view->address] = fetched->view;
        failures.erase(fetched->view->address);
        diagnosed.erase(fetched->view->address);
    } else if (const auto* failure = std::get_if<poller::FetchFailed>(polled)) {
        failures[failure->address] = *failure;
    } else if (const auto* link = std::get_if<poller::LinkProbed>(polled);
               link != nullptr && !link->isAutomatic) {
        links[{link->from, link->to}] = *link;
    } else if (const auto* ping = std::get_if<poller::PingCompleted>(polled);
               ping != nullptr && !ping->viaTcp) {
        pings[ping->node] = ping->rtt;
    }
}

}  // namespace swimscope::cli
