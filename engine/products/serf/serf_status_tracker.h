#pragma once

#include <array>
#include <cstdint>
#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <unordered_map>
#include <utility>
#include <vector>

#include "engine/app_protocols/serf/serf_message.h"
#include "engine/app_protocols/serf/serf_status.h"
#include "engine/products/product_api.h"

namespace swimscope::products {

/// Stores the Serf state that agents send in a push/pull: Lamport clocks, leave intents,
/// and the failed and left nodes. Serf keeps those nodes for a day or more, while
/// memberlist reaps them within a minute. A response costs two hash lookups per member.
class SerfStatusTracker final : public ProductTracker, public RetainedMembers {
public:
    /// The lists of one response. Agents with equal lists share one instance.
    struct Lists {
        /// The failed and left nodes, sorted by name.
        std::vector<std::pair<std::string, app_protocols::SerfStatus>> departed;

        /// Returns Failed or Left, or nullopt if `node` is not in `departed`.
        std::optional<app_protocols::SerfStatus> findStatus(std::string_view node) const;
        auto operator<=>(const Lists&) const = default;
    };
    /// Indexes into kSerfClocks. The query clock is not compared, because Swimscope's own lookups
    /// advance it on single agents.
    enum Clock : std::uint8_t { MemberClock, EventClock, ClockCount };
    /// A clock value that the agent `peer` had reported and that an agent lacked at `since`.
    struct ClockLag {
        std::uint64_t target = 0;
        std::string peer;
        base::Instant since{};
    };
    /// The latest response of one agent.
    struct Agent {
        base::Instant polledAt{};
        const Lists* lists = nullptr;
        std::array<std::uint64_t, ClockCount> clocks{};
        std::array<std::optional<ClockLag>, ClockCount> lags;
        /// The status time that the agent reports for itself.
        std::optional<std::uint64_t> selfTime;
    };
    /// A status time of a member that is later than the member's own. Unless the member has
    /// rejoined since it was polled, the time belongs to a leave intent that the member missed.
    struct Intent {
        std::uint64_t ltime = 0;
        base::Instant since{};
        /// True if the member still lacked the intent after gossip had time to spread, or if a
        /// lookup returned it. The member later adopts the time without refuting the intent.
        bool isMissed = false;
        /// The agents that report the time. At most kMaxNamedSuspecters.
        std::set<std::string, std::less<>> agents{};

        void addAgent(const std::string& name);
    };

    void handleView(const poller::MemberView& view) override;
    void removeView(const std::string& node) override;
    RetainedMembers* retainedMembers() override { return m_agents.empty() ? nullptr : this; }
    void report(CauseCode rule, const RuleContext& context, Reporter& out) const override;
    void summarize(const ClusterStatus& status, const ObservationStore& store,
                   ProductSummary& summary) const override;

    StatusCounts statusCounts(
        const std::function<bool(const std::string& agent)>& isResponding) const override;
    bool isRetained(std::string_view observer, std::string_view member) const override;
    void handleLookup(base::Instant now, const app_protocols::SerfMemberAddress& reported,
                      app_protocols::MemberRole role) override;
    const app_protocols::MemberRole* findRole(std::string_view node) const override;
    wire::IdentityRef findIdentity(std::string_view node) const override;

    const std::map<std::string, Agent, std::less<>>& agents() const { return m_agents; }
    /// Returns null if the agent has not responded.
    const Agent* findAgent(std::string_view name) const;
    /// Returns the intents that were looked up or whose member has been polled, by member.
    std::map<std::string_view, const Intent*> listIntents() const;
    /// Returns the live members whose status time is new and has not been looked up, at most the
    /// kStatusLookupCount with the latest times. A push/pull gives a member the time of a leave
    /// intent that it missed, and only a lookup can then tell that intent from a join.
    std::vector<std::string_view> listUncheckedMembers(base::Instant now) const;
    /// Returns false if a lookup, or a missed intent that this session has followed, shows that
    /// `agent` has no leave intent for `node`. Equal status times do not show that.
    bool mayListAsLeaving(std::string_view agent, std::string_view node) const;

private:
    struct Member {
        /// The numbers of the last responses that listed the member as live and as left.
        std::uint64_t liveIn = 0;
        std::uint64_t leftIn = 0;
        /// Null if the member has not responded.
        Agent* agent = nullptr;
        std::unique_ptr<Intent> intent;
        /// True if the end of a missed intent was observed.
        bool hasIntentEnded = false;
        /// The agents whose last lookup returned another status than leaving. At most
        /// kMaxNamedSuspecters.
        std::set<std::string, std::less<>> agentsWithoutIntent;
        /// The latest status time while the member was live, and when that time was first seen.
        std::uint64_t statusTime = 0;
        base::Instant statusSince{};
        bool isStatusChecked = false;
        /// The result of the last lookup.
        std::unique_ptr<app_protocols::MemberRole> role;
        wire::IdentityRef identity;

        /// Returns true if the member has been polled and has reported its own status time.
        bool hasSelfTime() const { return agent && agent->selfTime; }
    };
    /// The highest value of a clock among the live peers of an agent.
    struct HighestClock {
        std::uint64_t value = 0;
        std::string_view peer;
    };
    using HighestClocks = std::array<HighestClock, ClockCount>;
    struct NameHash {
        using is_transparent = void;
        /// Not noexcept, because libstdc++ would then recompute the hashes of the stored names in
        /// every lookup.
        std::size_t operator()(std::string_view name) const {
            return std::hash<std::string_view>()(name);
        }
    };

    /// Returns null if the member is new and kMaxTracked is reached.
    Member* findOrAddMember(std::string_view name);
    HighestClocks markLiveMembers(const poller::MemberView& view, const Agent& agent);
    void updateClockLags(const poller::MemberView& view, const HighestClocks& highest,
                         Agent& agent) const;
    Lists readLists(const poller::MemberView& view, Agent& agent);
    static void updateIntent(const poller::MemberView& view, std::uint64_t ltime, bool isSelf,
                             Member& member);
    static void reviseIntent(const poller::MemberView& view, std::uint64_t ltime, bool isSelf,
                             Member& member);
    void releaseLists(const Agent& agent);

    /// The distinct lists and the number of agents that refer to each.
    std::map<Lists, std::size_t> m_lists;
    std::map<std::string, Agent, std::less<>> m_agents;
    std::unordered_map<std::string, Member, NameHash, std::equal_to<>> m_members;
    std::uint64_t m_responseNumber = 0;
};

}  // namespace swimscope::products
