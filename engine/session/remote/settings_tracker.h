#pragma once

#include <map>
#include <optional>
#include <vector>

#include "engine/session/session.h"

namespace swimscope::session::remote {

/// Applies the effects of successful commands to a session's settings, so that the engine that
/// starts after a reconnection has the current mode, keys, tags and polling rate.
class SettingsTracker {
public:
    explicit SettingsTracker(LiveSettings settings) : m_settings(std::move(settings)) {}

    const LiveSettings& settings() const { return m_settings; }
    bool isPollingPaused() const { return m_isPollingPaused; }

    void addCommand(swim::CommandId id, const SessionCommand& command);
    void handleEvent(const events::SessionEvent& event);
    /// Returns the IDs of the commands that have no final result yet.
    std::vector<swim::CommandId> listPendingCommands() const;
    /// Returns the messages of pending commands for which no MessageSent event has arrived.
    std::vector<events::MessageSent> listUnannouncedMessages() const;
    /// Returns the ID of a LeaveCommand that has no final result yet.
    std::optional<swim::CommandId> findPendingLeave() const;

private:
    void apply(const SessionCommand& command);
    void apply(const KeysCommand& command);

    LiveSettings m_settings;
    bool m_isPollingPaused = false;
    std::map<swim::CommandId, SessionCommand> m_pending;
    /// The ID of the last MessageSent event. The engine runs commands in ascending order.
    swim::CommandId m_lastAnnouncedId = 0;
};

}  // namespace swimscope::session::remote
