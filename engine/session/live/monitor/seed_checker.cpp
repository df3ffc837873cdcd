#include "engine/session/live/monitor/seed_checker.h"

namespace swimscope::session {

void SeedChecker::handleEvent(const poller::PollerEvent& event, bool isConnected) {
    const bool isJoining = m_config.settings.mode == AccessMode::Join;
    if (const auto* fetched = std::get_if<poller::FetchSucceeded>(&event)) {
        std::erase_if(m_checkedSeeds, [&](const base::Endpoint& seed) {
            return !isJoining || seed == fetched->view->address || seed == base::Endpoint{};
        });
        return;
    }
    const auto* failed = std::get_if<poller::FetchFailed>(&event);
    const auto* progress = std::get_if<poller::PollProgress>(&event);
    // A sampled round may consist only of nodes that are down, so it proves no outage.
    const bool hasRoundFailed = progress && progress->done && progress->answered == 0 &&
                                (!isConnected || progress->scope == poller::PollScope::Full);
    for (const auto& [address, seed] : m_config.seedAddresses) {
        const bool needsCheck = isJoining ? failed && failed->address == address : hasRoundFailed;
        if (needsCheck && m_checkedSeeds.insert(address).second) {
            m_poller.submitInternal(poller::CheckEndpoint{seed, {}});
        }
    }
    // A failure carries only the resolved address, so host names wait for the round in every mode.
    if (hasRoundFailed && m_checkedSeeds.insert(base::Endpoint{}).second) {
        for (const std::string& seed : m_config.seedNames) {
            m_poller.submitInternal(poller::CheckEndpoint{seed, {}});
        }
    }
}

}  // namespace swimscope::session
