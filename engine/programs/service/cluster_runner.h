#pragma once

#include <memory>

#include "engine/common/net/loop.h"
#include "engine/monitor/session/remote/entry_feed.h"
#include "engine/monitor/session/session.h"
#include "engine/programs/service/cluster_state.h"
#include "engine/programs/service/config.h"
#include "engine/programs/service/limits.h"

namespace swimscope::service {

/// Runs the session of one cluster and restarts it with backoff after a failure. Create the runner
/// with std::make_shared, and use it only on the thread of its loop.
class ClusterRunner : public std::enable_shared_from_this<ClusterRunner> {
public:
    ClusterRunner(net::Loop& loop, ClusterConfig config, const LogHandler& log);
    /// Blocks until the session has saved its history.
    ~ClusterRunner();

    /// Starts the session, or schedules another attempt. Call it once.
    void startSession();

    const ClusterConfig& config() const { return m_config; }
    ClusterState state() const;
    /// Returns the entries of the running session, or null if none is running.
    std::shared_ptr<session::remote::EntryFeed> feed() const {
        return m_session ? m_feed : nullptr;
    }

private:
    void stopSession();
    void handleEvents();
    void handleFailure(const std::string& reason);
    /// Returns a callback that calls `method` if this runner still exists.
    std::function<void()> bindWeakly(void (ClusterRunner::*method)());

    net::Loop& m_loop;
    const ClusterConfig m_config;
    const LogHandler m_log;
    ClusterState m_state;
    base::Duration m_retryDelay = kMinRetryDelay;
    std::shared_ptr<session::remote::EntryFeed> m_feed;
    std::unique_ptr<session::Session> m_session;
};

}  // namespace swimscope::service
