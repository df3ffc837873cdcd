#pragma once

#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "engine/common/base/time.h"
#include "engine/node/app_protocols/event.h"
#include "engine/node/app_protocols/serf/serf_message.h"
#include "engine/node/app_protocols/serf/serf_status.h"

namespace swimscope::app_protocols {

/// Tracks the Serf status of each member, separately from its memberlist state (protocol.md 8.3).
/// Serf distinguishes a graceful leave from a failure by a preceding leave intent. An intent
/// applies only if its Lamport time exceeds that of the member's previous intent. Reaped members
/// are retained for a few minutes, so that late intents apply and peers can still learn of the
/// leave.
class SerfMembers {
public:
    enum class IntentAction {
        Ignore,
        /// The intent is new and must be rebroadcast unchanged.
        Rebroadcast,
        /// A false leave intent for the local node, which must be refuted with a join intent.
        Refute,
    };

    explicit SerfMembers(std::string self) : m_self(std::move(self)) {}

    // Handlers for memberlist events.
    void handleJoined(base::Instant now, const std::string& name);
    void handleDeadOrLeft(const std::string& name);
    void handleReaped(base::Instant now, const std::string& name);

    IntentAction handleLeaveIntent(base::Instant now, const SerfLeave& intent);
    IntentAction handleJoinIntent(base::Instant now, const SerfJoin& intent);
    /// Marks the local node as leaving. Call before sending the leave intent; otherwise the node
    /// would refute its own intent when it is gossiped back.
    void markSelfLeaving(std::uint64_t ltime);

    /// Returns the member's status, or nullopt for an unknown member.
    std::optional<SerfStatus> status(std::string_view name) const;
    std::uint64_t statusLTime(std::string_view name) const;
    /// Returns up to `limit` members that have left, each with the Lamport time of its leave
    /// intent.
    std::map<std::string, std::uint64_t> leftMembers(base::Instant now, std::size_t limit);
    std::size_t size() const { return m_members.size(); }
    bool hasLivePeers() const;
    /// Returns the names of up to `limit` live members, excluding the local node.
    std::vector<std::string> livePeers(std::size_t limit) const;
    /// Appends the status changes since the last call to `out`.
    void takeChanges(std::vector<AppEvent>& out);

private:
    struct Row {
        SerfStatus status = SerfStatus::Alive;
        std::uint64_t ltime = 0;
        /// Time at which memberlist reaped the member.
        std::optional<base::Instant> reapedAt = {};
        /// True if the member was removed with `force-leave -prune`. Agents erase such a member, so
        /// leftMembers() omits it.
        bool pruned = false;
    };
    /// A buffered intent for a node that memberlist has not reported yet.
    struct RecentIntent {
        std::uint64_t ltime = 0;
        bool leave = false;
        base::Instant receivedAt{};
    };

    void setStatus(const std::string& name, Row& row, SerfStatus status);
    IntentAction bufferIntent(base::Instant now, const std::string& name, std::uint64_t ltime,
                              bool leave);
    void expireIntents(base::Instant now);
    void pruneReapedMembers(base::Instant now);

    std::string m_self;
    std::map<std::string, Row, std::less<>> m_members;
    std::map<std::string, RecentIntent> m_recent;
    base::Instant m_intentsExpiredAt{};
    std::vector<StatusChanged> m_changes;
    std::size_t m_liveCount = 0;
};

}  // namespace swimscope::app_protocols
