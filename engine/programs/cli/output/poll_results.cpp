#include "engine/programs/cli/output/poll_results.h"

namespace swimscope::cli {

void updatePings(PingResults& pings, const events::FeedRecord& record) {
    const auto* update = record.as<events::StatusUpdate>();
    if (update && pings.size() > 2 * update->status->members.size()) {
        std::erase_if(pings,
                      [update](const auto& entry) { return !update->status->find(entry.first); });
    }
    const auto* ping = record.as<events::Ping>();
    if (!ping || ping->kind == events::Ping::Kind::Tcp) {
        return;
    }
    // A short run can end before the first timeout of a silent node has a result.
    diagnosis::PingResult& latest =
        pings.try_emplace(ping->result.node, ping->result).first->second;
    if (ping->kind == events::Ping::Kind::Result && ping->result.at >= latest.at) {
        latest = ping->result;
    }
}

void PollResults::add(const events::FeedRecord& record) {
    updatePings(pings, record);
    if (const auto* update = record.as<events::StatusUpdate>()) {
        status = update->status;
    } else if (const auto* checked = record.as<events::EndpointDiagnosed>()) {
        diagnosed.insert(checked->finding->address);
    } else if (const auto* metrics = record.as<events::PollerMetrics>()) {
        traffic = *metrics;
    } else if (const auto* fetched = record.as<events::PolledList>()) {
        hasResponded = true;
        views[fetched->view->address] = fetched->view;
        failures.erase(fetched->view->address);
        diagnosed.erase(fetched->view->address);
    } else if (const auto* failure = record.as<events::PollFailure>()) {
        failures[failure->address] = *failure;
    } else if (const auto* link = record.as<events::LinkProbe>();
               link != nullptr && !link->isAutomatic) {
        links[{link->from, link->to}] = *link;
    }
}

}  // namespace swimscope::cli
