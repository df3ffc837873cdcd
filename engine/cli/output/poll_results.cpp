#include "engine/cli/output/poll_results.h"

#include "engine/events/ping_results.h"

namespace swimscope::cli {

namespace {

void updatePings(PollResults& results, const events::EventRecord& record) {
    // A short run can end before the first timeout of a silent node is final.
    if (const auto report = events::readPing(record.instant, record.event)) {
        results.pings.try_emplace(report->node, *report);
    }
    for (const diagnosis::PingResult& ping :
         events::classifyPings(results.pingClassifier, record)) {
        diagnosis::PingResult& latest = results.pings[ping.node];
        if (ping.at >= latest.at) {
            latest = ping;
        }
    }
}

}  // namespace

void PollResults::add(const events::EventRecord& record) {
    updatePings(*this, record);
    const events::SessionEvent& event = record.event;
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
    }
}

}  // namespace swimscope::cli
