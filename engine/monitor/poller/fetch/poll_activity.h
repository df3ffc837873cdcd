#pragma once

#include <deque>
#include <map>
#include <memory>
#include <optional>
#include <string>

#include "engine/common/base/seed.h"
#include "engine/monitor/poller/activity.h"
#include "engine/monitor/poller/fetch/fetch_scheduler.h"
#include "engine/monitor/poller/fetch/former_members.h"
#include "engine/monitor/poller/fetch/poll_round.h"
#include "engine/monitor/poller/fetch/poll_sampler.h"

namespace swimscope::poller {

/// Handles FetchMembers, PollCluster and PollMembers. A poll round fetches from the nodes that any
/// member list reports as alive or suspect, or from a sample of them. Dead, left and reaped nodes
/// are then tried with a short timeout, in case they are still running. Those fetches do not count
/// toward the round's progress.
class PollActivity final : public Activity, private FetchScheduler::Listener {
public:
    explicit PollActivity(PollerContext& context)
        : Activity(context), m_scheduler(context, *this), m_sampler(context) {}

    bool handleCommand(base::Instant now, PollerCommandId id,
                       const PollerCommand& command) override;
    void stop(base::Instant now) override;
    void expire(base::Instant now) override;
    std::optional<base::Instant> deadline() const override;

private:
    /// State of a FetchMembers command. The host's addresses are tried in order until one responds.
    struct Request {
        std::string target;
        std::string name;
        std::deque<base::Endpoint> addresses;
        base::LocalizedText reason;
    };
    /// State of a PollCluster command across rounds.
    struct ActivePoll {
        PollerCommandId id = 0;
        PollCluster command;
        std::uint64_t rounds = 0;
        /// The current round, or null between rounds. The round cannot end while DNS lookups of
        /// seeds are pending.
        std::unique_ptr<PollRound> round;
        std::size_t lookups = 0;
        /// Number of hosts outside the seeds' subnets polled in this round.
        std::size_t outsideHostsPolled = 0;
        /// True once this round's fetches from live nodes have finished and the fetches that
        /// recheck dead, left and reaped nodes have been queued.
        bool downNodesQueued = false;
        std::vector<SeedAddresses> seeds;
        /// Time of the round's last response or failure, from which the interval until the next
        /// round is measured. Timeouts do not update it, so that unresponsive nodes do not lengthen
        /// the interval.
        base::Instant lastWork{};
        std::optional<base::Instant> nextRound;
        bool hadResponse = false;

        bool isRoundComplete() const { return round && lookups == 0 && round->isComplete(); }
        bool isSampled() const { return command.coverage != PollCluster::Coverage::Full; }
        PollProgress progress(base::Instant now, const KnownMembers& knownMembers,
                              const PollSampler& sampler) const;
    };

    void onFetchChanged() override { m_advance.request(); }
    std::string nameAtAddress(const base::Endpoint& address) const override;
    void onFetchSucceeded(base::Instant now, const FetchScheduler::Request& request,
                          const MemberViewRef& view) override;
    void onFetchFailed(base::Instant now, const FetchScheduler::Request& request,
                       const FetchFailure& failure) override;
    void onRoundFetchFailed(base::Instant now, const FetchScheduler::Request& request,
                            const FetchFailure& failure) override;
    void onCommandFailed(base::Instant now, PollerCommandId request,
                         const FetchFailure& failure) override;

    void begin(PollerCommandId id, const FetchMembers& fetch);
    void begin(base::Instant now, PollerCommandId id, const PollCluster& pollCommand);
    void begin(base::Instant now, PollerCommandId id, const PollMembers& command);
    void begin(base::Instant now, PollerCommandId id, const AddFormerMember& member);
    io::Task<> resolveRequest(PollerCommandId id, base::Seed host);
    io::Task<> resolveSeed(std::string text, base::Seed seed);
    void tryNextAddress(PollerCommandId id);
    void endPoll(const base::Phrase& reason);
    void startRound(base::Instant now);
    void addSeed(const std::string& text);
    void addSeed(const PollTarget& target);
    void advance(base::Instant now);
    void addFallbackNodes();
    bool queueRoundTargets();
    bool queueDownNodes();
    bool canEndRound() const;
    void endRoundIfComplete(base::Instant now);
    void emitProgress(base::Instant now);
    /// Applies the boundary's decision about a list from `target`.
    void applyDecision(base::Instant now, const PollTarget& target, const MemberViewRef& view,
                       ClusterBoundary::Decision decision);
    void adoptList(base::Instant now, const PollTarget& target, const MemberViewRef& view);
    void rejectList(base::Instant now, const MemberViewRef& view);
    bool settleHeldLists(base::Instant now);

    FetchScheduler m_scheduler;
    PollSampler m_sampler;
    FormerMembers m_former;
    std::map<PollerCommandId, Request> m_requests;
    std::optional<ActivePoll> m_poll;
    /// True from StopPolling until the next PollCluster. PollMembers then has no effect.
    bool m_isStopped = false;
    io::DeferredCall m_advance{context().waiters, [this](base::Instant now) { advance(now); }};
    io::TaskGroup m_requestLookups;
    io::TaskGroup m_seedLookups;
};

}  // namespace swimscope::poller
