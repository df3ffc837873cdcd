#pragma once

#include <array>
#include <cstdint>
#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <unordered_map>
#include <utility>
#include <vector>

#include "engine/node/app_protocols/serf/serf_message.h"
#include "engine/node/app_protocols/serf/serf_status.h"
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
    };
    /// The lookups that returned the status "leaving" for a member, since its status time changed.
    /// A status time alone shows no intent: an agent keeps the time when it marks the member alive.
    struct Intent {
        /// The time of the first such answer.
        base::Instant since{};
        /// The agents whose latest answer was "leaving", with the time of that answer. At most
        /// kMaxNamedSuspecters.
        std::map<std::string, base::Instant, std::less<>> agents{};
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
    /// Returns the intents by member.
    std::map<std::string_view, const Intent*> listIntents() const;
    /// Returns the live members whose status time is new and has not been looked up, at most the
    /// kStatusLookupCount with the latest times. Only a lookup can tell a leave intent from a join.
    std::vector<std::string_view> listUncheckedMembers(base::Instant now) const;

private:
    struct Member {
        /// The numbers of the last responses that listed the member as live and as left.
        std::uint64_t liveIn = 0;
        std::uint64_t leftIn = 0;
        /// Null if the member has not responded.
        Agent* agent = nullptr;
        std::unique_ptr<Intent> intent;
        /// The latest status time while the member was live, and when that time was first seen.
        std::uint64_t statusTime = 0;
        base::Instant statusSince{};
        bool isStatusChecked = false;
        /// The result of the last lookup.
        std::unique_ptr<app_protocols::MemberRole> role;
        wire::IdentityRef identity;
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
    Lists readLists(const poller::MemberView& view);
    void releaseLists(const Agent& agent);

    /// The distinct lists and the number of agents that refer to each.
    std::map<Lists, std::size_t> m_lists;
    std::map<std::string, Agent, std::less<>> m_agents;
    std::unordered_map<std::string, Member, NameHash, std::equal_to<>> m_members;
    std::uint64_t m_responseNumber = 0;
};

}  // namespace swimscope::products
