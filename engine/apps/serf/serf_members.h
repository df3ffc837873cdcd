#pragma once

#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "engine/apps/event.h"
#include "engine/apps/serf/serf_message.h"
#include "engine/base/time.h"

namespace swimscope::apps {

enum class SerfStatus : std::uint8_t { Alive = 1, Leaving = 2, Left = 3, Failed = 4 };
/// "alive", "leaving", "left", "failed".
const char* serfStatusName(SerfStatus status);

/// Serf's own view of the members, apart from memberlist's (protocol.md 8.3): memberlist cannot
/// tell a node that left from one that failed, so leaving nodes announce it by an intent first.
/// Intents count only with a Lamport time above that of the last one about the same member. Who is
/// gone is kept for some minutes after memberlist has forgotten it, for somebody may know better
/// how it went, or ask us.
class SerfMembers {
public:
    enum class IntentAction {
        Ignore,
        /// News: to be gossiped on as it came.
        Rebroadcast,
        /// Somebody says that we leave, and we do not: to be answered with a join intent.
        Refute,
    };

    explicit SerfMembers(std::string self) : m_self(std::move(self)) {}

    // What memberlist says.
    void handleJoined(base::Instant now, const std::string& name);
    void handleDeadOrLeft(const std::string& name);
    void handleReaped(base::Instant now, const std::string& name);

    IntentAction handleLeaveIntent(base::Instant now, const SerfLeave& intent);
    IntentAction handleJoinIntent(base::Instant now, const SerfJoin& intent);
    /// Must come before our leave intent is told to anybody: it comes back to us within a gossip
    /// interval, and would be refuted.
    void markSelfLeaving(std::uint64_t ltime);

    /// Nothing for a member never heard of.
    std::optional<SerfStatus> status(std::string_view name) const;
    std::uint64_t statusLTime(std::string_view name) const;
    /// Who has left, by name, and the time of the intent by which it did; so many at most.
    std::map<std::string, std::uint64_t> leftMembers(base::Instant now, std::size_t limit);
    std::size_t size() const { return m_members.size(); }
    bool hasLivePeers() const;
    /// Names of others that live, so many at most.
    std::vector<std::string> livePeers(std::size_t limit) const;
    /// Moves the changes since the last call into `out`, behind what it holds.
    void takeChanges(std::vector<AppEvent>& out);

private:
    struct Row {
        SerfStatus status = SerfStatus::Alive;
        std::uint64_t ltime = 0;
        /// When memberlist forgot it.
        std::optional<base::Instant> reapedAt = {};
        /// Removed with `force-leave -prune`. Agents erase such a member, so left() omits it.
        bool pruned = false;
    };
    /// An intent about a node that memberlist has not told us of yet.
    struct RecentIntent {
        std::uint64_t ltime = 0;
        bool leave = false;
        base::Instant receivedAt{};
    };

    void setStatus(const std::string& name, Row& row, SerfStatus status);
    IntentAction bufferIntent(base::Instant now, const std::string& name, std::uint64_t ltime,
                              bool leave);
    void expireIntents(base::Instant now);
    void expireReaped(base::Instant now);

    std::string m_self;
    std::map<std::string, Row, std::less<>> m_members;
    std::map<std::string, RecentIntent> m_recent;
    std::vector<StatusChanged> m_changes;
    std::size_t m_liveCount = 0;
};

}  // namespace swimscope::apps
