#pragma once

#include <string>
#include <utility>
#include <vector>

#include "engine/monitor/session/command.h"
#include "engine/monitor/session/settings/settings.h"

namespace swimscope::session {

/// Owns the only settings of a live session, and lists every way in which they can change. Other
/// classes keep const references to config() or get(), which stay valid and show each change. The
/// callers validate the values and apply them to the poller and the local node. For the engine
/// thread only.
class CurrentSettings {
public:
    explicit CurrentSettings(SessionConfig config) : m_config(std::move(config)) {}
    CurrentSettings(const CurrentSettings&) = delete;

    const SessionConfig& config() const { return m_config; }
    const LiveSettings& get() const { return m_config.settings; }

    // Observation, changed by ClusterMonitor.

    void setMode(AccessMode mode) { m_config.settings.mode = mode; }
    /// Takes the interval, the rate limit and `alwaysPing`, where the command has them.
    void setPolling(const SetPollingCommand& command);
    void allowAnySubnet() { m_config.settings.allowAnySubnet = true; }
    /// See session::usePodsAsSeeds().
    void usePodsAsSeeds(const diagnosis::PodsListed& pods);

    // The local node, changed by ModeMachine and JoinSupervisor.

    void useEphemeralListenPort() { m_config.listen.front().port = 0; }
    void setTiming(swim::Timing timing) { m_config.settings.timing = timing; }
    /// `isDefault` is true if Swimscope chose the name, and so may replace it.
    void setName(std::string name, bool isDefault);
    /// Takes the tags, the metadata, the ack payload and the consent of `edited`.
    void setPayloadsAndConsent(LiveSettings edited);
    void withdrawConsent(const events::JoinRiskKinds& risks);
    void withdrawAllConsent();
    /// Adds seeds for later joins. They do not become SessionConfig::pollSeeds.
    void addJoinSeeds(const std::vector<std::string>& seeds) { addSeeds(m_config.settings, seeds); }

    // Encryption, changed by KeyChanger and LocalNode. The keyring of a running node takes
    // precedence, because Serf queries change it. PollerHost::updateSecurity() must follow.

    /// `keys` are raw keys, the primary key first.
    void setKeys(std::vector<base::Bytes> keys) { m_config.settings.keys = std::move(keys); }
    void setVerification(bool incoming, bool outgoing);

private:
    SessionConfig m_config;
};

}  // namespace swimscope::session
