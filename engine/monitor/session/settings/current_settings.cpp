#include "engine/monitor/session/settings/current_settings.h"

namespace swimscope::session {

void CurrentSettings::setPolling(const SetPollingCommand& command) {
    LiveSettings& settings = m_config.settings;
    settings.pollInterval = command.interval.value_or(settings.pollInterval);
    settings.rateLimit = command.rateLimit.value_or(settings.rateLimit);
    settings.alwaysPing = command.alwaysPing.value_or(settings.alwaysPing);
}

void CurrentSettings::usePodsAsSeeds(const diagnosis::PodsListed& pods) {
    session::usePodsAsSeeds(m_config, pods);
}

void CurrentSettings::setName(std::string name, bool isDefault) {
    m_config.settings.name = std::move(name);
    m_config.hasDefaultName = isDefault;
}

void CurrentSettings::setPayloadsAndConsent(LiveSettings edited) {
    LiveSettings& settings = m_config.settings;
    settings.tags = std::move(edited.tags);
    settings.meta = std::move(edited.meta);
    settings.ackPayload = std::move(edited.ackPayload);
    settings.acceptedRisks = std::move(edited.acceptedRisks);
    settings.acceptedFields = std::move(edited.acceptedFields);
}

void CurrentSettings::withdrawConsent(const events::JoinRiskKinds& risks) {
    for (const events::JoinRisk::Kind risk : risks) {
        m_config.settings.acceptedRisks.erase(risk);
    }
}

void CurrentSettings::withdrawAllConsent() {
    m_config.settings.acceptedRisks.clear();
    m_config.settings.acceptedFields.clear();
}

void CurrentSettings::setVerification(bool incoming, bool outgoing) {
    m_config.settings.verifyIncoming = incoming;
    m_config.settings.verifyOutgoing = outgoing;
}

}  // namespace swimscope::session
