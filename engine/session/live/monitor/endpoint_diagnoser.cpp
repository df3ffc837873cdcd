#include "engine/session/live/monitor/endpoint_diagnoser.h"

#include <utility>

namespace swimscope::session {

void EndpointDiagnoser::checkSeeds(const poller::PollerEvent& event) {
    const auto* progress = std::get_if<poller::PollProgress>(&event);
    if (const auto* fetched = std::get_if<poller::FetchSucceeded>(&event)) {
        m_checkedSeeds.erase(fetched->view->address);
        m_checkedSeeds.erase(base::Endpoint{});
    } else if (const auto* failed = std::get_if<poller::FetchFailed>(&event)) {
        for (const auto& [address, seed] : m_config.seedAddresses) {
            if (address == failed->address && m_checkedSeeds.insert(address).second) {
                addCheck(m_poller.submitInternal(poller::CheckEndpoint{seed, {}}));
            }
        }
    } else if (progress && progress->done && progress->answered == 0 &&
               m_checkedSeeds.insert(base::Endpoint{}).second) {
        // A failure carries only the resolved address and cannot be matched to a host name, so
        // host names are checked when no node has responded.
        for (const std::string& seed : m_config.seedNames) {
            addCheck(m_poller.submitInternal(poller::CheckEndpoint{seed, {}}));
        }
    }
}

const events::EndpointDiagnosed& EndpointDiagnoser::diagnose(const poller::EndpointChecked& checked,
                                                             bool hasLocalNode) {
    m_last = {checked.id, diagnosis::diagnoseEndpoint(*checked.result)};
    // A session that was started only to check an address reports the diagnosis and keeps its key.
    // The number of switches is limited to one per key, because members with different keys could
    // otherwise cause endless switching.
    const bool canSwitchKey = m_config.settings.autoStart
                                  ? checked.id >= kInternalIds && !hasLocalNode
                                  : m_poller.poller().counters().failed > 0;
    if (m_last.finding->key && canSwitchKey && m_keyChanges + 1 < m_config.settings.keys.size()) {
        m_last.autoFixed = true;
        m_keyMismatch = m_keyMismatch.value_or(*m_last.finding);
    }
    return m_last;
}

std::optional<diagnosis::EndpointDiagnosis> EndpointDiagnoser::takeKeyMismatch(
    poller::PollerCommandId finished) {
    if (m_pendingChecks.erase(finished) == 0 || !m_pendingChecks.empty() || !m_keyMismatch) {
        return std::nullopt;
    }
    ++m_keyChanges;
    return std::exchange(m_keyMismatch, std::nullopt);
}

}  // namespace swimscope::session
