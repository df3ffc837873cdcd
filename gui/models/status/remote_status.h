#pragma once

#include <QString>

#include "engine/monitor/events/feed.h"
#include "gui/models/connection/connection_settings.h"

namespace swimscope::gui {

/// State of the connection to an engine on another host or in a service. A session whose engine
/// runs in this process is always connected.
class RemoteStatus {
public:
    enum class State {
        /// The first connection is not established yet. Also the final state if it failed.
        Connecting,
        Connected,
        /// An established connection broke. Lasts through all attempts to restore it.
        Reconnecting,
    };

    RemoteStatus() = default;
    explicit RemoteStatus(const ConnectionSettings& settings);

    State state() const { return m_state; }
    bool isConnected() const { return m_state == State::Connected; }
    bool isAttached() const { return m_isAttached; }
    /// Returns ConnectionSettings::routeText(), or an empty string without a command.
    const QString& command() const { return m_command; }
    /// Returns when the connection broke, or nullopt if it never did.
    std::optional<base::WallTime> lostSince() const { return m_lostSince; }

    void apply(const events::FeedRecord& record);

private:
    State m_state = State::Connected;
    QString m_command;
    bool m_isAttached = false;
    std::optional<base::WallTime> m_lostSince;
};

}  // namespace swimscope::gui
