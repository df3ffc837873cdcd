#pragma once

#include <chrono>
#include <map>
#include <set>
#include <string>
#include <utility>

#include "engine/monitor/session/live/monitor/poller_host.h"
#include "engine/node/swim/event.h"

namespace swimscope::session {

/// Tests whether two processes are behind a name conflict that the local node has reported. The
/// analyzer derives the finding from the results.
///
/// 1. A round checks the member's address, and then the claimed address if the member has
///    responded. After a restart at a new address, the first check fails.
/// 2. Rounds repeat while both addresses respond under the name.
/// 3. The checks are protocol checks instead of polls. The second process may belong to another
///    cluster, so its member list must not add nodes.
/// 4. A peer chooses the claimed address, so the contact policy and the limits below apply.
class NameConflictChecker {
public:
    /// Shorter than diagnosis::kNameConflictTime, so that the results stay current.
    static constexpr base::Duration kRoundInterval = std::chrono::seconds(8);
    /// A confirmed conflict ends after this many failed rounds in a row, and any other after two.
    static constexpr int kMaxFailedRounds = 3;
    /// Time for which a conflict that has ended is not checked again.
    static constexpr base::Duration kCooldown = std::chrono::seconds(30);
    static constexpr std::size_t kMaxConflicts = 16;
    /// Maximum number of claimed IP addresses that one session contacts.
    static constexpr std::size_t kMaxHosts = 64;

    explicit NameConflictChecker(PollerHost& poller) : m_poller(poller) {}

    void handleConflict(base::Instant now, const swim::NodeNameConflict& conflict);
    void handleCheck(const poller::EndpointChecked& checked);
    /// Starts at most one round. A check sends UDP pings.
    void tick(base::Instant now);

private:
    struct Conflict {
        base::Endpoint memberAddress;
        /// When the next round starts.
        base::Instant due{};
        int remainingRounds = 2;
        poller::PollerCommandId pendingCheck = 0;
    };

    poller::PollerCommandId check(const std::string& name, const base::Endpoint& address);
    /// Counts `ip` toward kMaxHosts. Returns false if that limit excludes it.
    bool admitHost(const base::IpAddress& ip);

    PollerHost& m_poller;
    /// By name and claimed address.
    std::map<std::pair<std::string, base::Endpoint>, Conflict> m_conflicts;
    std::set<base::IpAddress> m_contactedHosts;
};

}  // namespace swimscope::session
