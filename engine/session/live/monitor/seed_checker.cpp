#include "engine/session/live/monitor/seed_checker.h"

namespace swimscope::session {

void SeedChecker::handleEvent(const poller::PollerEvent& event) {
    const auto* progress = std::get_if<poller::PollProgress>(&event);
    if (const auto* fetched = std::get_if<poller::FetchSucceeded>(&event)) {
        m_checkedSeeds.erase(fetched->view->address);
        m_checkedSeeds.erase(base::Endpoint{});
    } else if (const auto* failed = std::get_if<poller::FetchFailed>(&event)) {
        for (const auto& [address, seed] : m_config.seedAddresses) {
            if (address == failed->address && m_checkedSeeds.insert(address).second) {
                m_poller.submitInternal(poller::CheckEndpoint{seed, {}});
            }
        }
    } else if (progress && progress->done && progress->answered == 0 &&
               m_checkedSeeds.insert(base::Endpoint{}).second) {
        // A failure carries only the resolved address and cannot be matched to a host name, so
        // host names are checked when no node has responded.
        for (const std::string& seed : m_config.seedNames) {
            m_poller.submitInternal(poller::CheckEndpoint{seed, {}});
        }
    }
}

}  // namespace swimscope::session
