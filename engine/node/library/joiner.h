#pragma once

#include <condition_variable>
#include <cstddef>
#include <mutex>
#include <optional>
#include <string>
#include <vector>

#include "engine/node/library/cluster.h"
#include "engine/node/library/inbox.h"
#include "engine/node/library/limits.h"
#include "engine/node/library/seed_dialer.h"
#include "engine/node/swim/node.h"

namespace swimscope::library {

/// Joins Config::seeds, and derives the JoinState of the local node.
///
/// A *search* starts with the node, and again whenever the last peer has gone. It dials each seed
/// with its own backoff, so that none delays another, and ends when one seed has responded. A peer
/// that joins the local node does not end it, because that peer may not know the seeds' cluster.
/// Outside a search, each seed is dialed once per Config::rejoinInterval.
///
/// Only waitForJoin() may be called from another thread than the loop's.
class Joiner {
public:
    /// All references must outlive the object. `bound` is the address of the node's sockets.
    Joiner(const Config& config, net::Loop& loop, const swim::Node& node, Inbox& inbox,
           const base::Endpoint& bound, SeedDialer::Submit submit);

    void start();
    /// Implements Cluster::join().
    void join(const std::vector<std::string>& seeds, Cluster::Callback done);
    void handleEvent(const swim::Event& event);
    /// Publishes the state. Call this after the node's events have been queued for the handlers.
    void update();
    /// Blocks while the state is JoinState::Joining, at most until `deadline`.
    JoinStatus waitForJoin(Deadline deadline) const;

private:
    struct Seed {
        std::string address;
        /// True while an attempt is in progress or scheduled.
        bool isActive = false;
        base::Duration backoff = kSeedBackoffMin;
        /// The result of the last attempt, if it has failed.
        std::optional<swim::CommandResult> failure{};
    };

    void startSearch();
    void scheduleRejoin();
    void dial(Seed& seed);
    void handleSeedResult(Seed& seed, swim::CommandResult result);
    void handleJoinResult(const swim::CommandResult& result, const Cluster::Callback& done);
    JoinState deriveState() const;
    OperationResult describe(JoinState state) const;
    void postNotice(NoticeLevel level, std::string text);

    const Config& m_config;
    net::Loop& m_loop;
    const swim::Node& m_node;
    Inbox& m_inbox;
    SeedDialer m_dialer;
    /// Never resized after construction, because callbacks refer to the entries.
    std::vector<Seed> m_seeds;
    bool m_isSearching = true;
    /// True until a seed has responded or each seed has failed once.
    bool m_isFirstAttempt;
    /// Number of calls of join() that have no result yet.
    std::size_t m_pendingJoins = 0;
    /// Why the last seed or call of join() has failed, since the last peer has gone.
    std::optional<swim::CommandResult> m_joinFailure;
    /// The address at which a peer lists the local node's name. See swim::NameTaken.
    std::optional<base::Endpoint> m_namesake;

    mutable std::mutex m_mutex;
    mutable std::condition_variable m_statusChanged;
    /// Written under `m_mutex`. Empty until the first update().
    std::optional<JoinStatus> m_status;
};

}  // namespace swimscope::library
