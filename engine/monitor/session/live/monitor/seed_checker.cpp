#include "engine/monitor/session/live/monitor/seed_checker.h"

namespace swimscope::session {

void SeedChecker::handleEvent(const poller::PollerEvent& event, bool isConnected) {
    if (std::holds_alternative<poller::FetchSucceeded>(event)) {
        m_checkedSeeds.clear();
        return;
    }
    const auto* progress = std::get_if<poller::PollProgress>(&event);
    const bool isUnanswered = progress && progress->done && progress->answered == 0;
    // A sampled round may consist only of nodes that are down, so it proves no outage.
    const bool hasRoundFailed =
        isUnanswered && (!isConnected || progress->scope == poller::PollScope::Full);
    if (!hasRoundFailed) {
        return;
    }
    for (const auto& [address, seed] : m_config.seedAddresses) {
        if (m_checkedSeeds.insert(address).second) {
            m_poller.submitInternal(poller::CheckEndpoint{seed, {}});
        }
    }
    if (m_checkedSeeds.insert(base::Endpoint{}).second) {
        for (const std::string& seed : m_config.seedNames) {
            m_poller.submitInternal(poller::CheckEndpoint{seed, {}});
        }
    }
}

}  // namespace swimscope::session
