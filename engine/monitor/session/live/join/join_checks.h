#pragma once

#include <map>
#include <optional>
#include <string>
#include <vector>

#include "engine/monitor/session/live/join/join_inbox.h"
#include "engine/monitor/session/live/join/join_planner.h"
#include "engine/monitor/session/live/join/seed_diagnoser.h"
#include "engine/monitor/session/live/join/seed_selector.h"

namespace swimscope::session {

/// The checks that precede a join. They use only the poller, so the cluster learns nothing about
/// the local node. Only one of the tasks may run at a time, and each reference argument must
/// outlive its task. Performs no I/O.
class JoinChecks {
public:
    /// All references must outlive the object.
    JoinChecks(Environment& environment, ClusterMonitor& monitor, JoinInbox& inbox,
               SeedDiagnoser& diagnoser)
        : m_environment(environment), m_monitor(monitor), m_inbox(inbox), m_diagnoser(diagnoser) {}

    /// Call this for each internal result of the poller, also while no task runs.
    void handleResult(const poller::PollerResult& result) { m_pendingFetches.erase(result.id); }

    /// Polls the seeds and the addresses `peers` until `selector` has a list or reports that the
    /// cluster was replaced. Has no time limit, and uses no list that was requested earlier.
    io::Task<> findSeed(SeedSelector& selector, std::vector<std::string> peers);
    /// Returns true if the selected seed may be dialed now, because it has just responded with a
    /// matching list. Polls the seed again unless its list is younger than kSeedPollValidity.
    io::Task<bool> confirmSeed(const SeedSelector& selector, const events::JoinPlan& plan);
    /// Returns one list for each of the seeds that responds within kSeedPollValidity of the
    /// first. Fails with the reason if none has responded after kJoinCommandTimeout.
    io::Task<base::Result<std::vector<poller::MemberViewRef>>> pollSeeds(
        std::vector<std::string> seeds);

    /// Returns once one of `seeds` has responded, and reports the reason until then.
    io::Task<> awaitAnySeed(std::vector<std::string> seeds);

    /// Returns true if a node with this name responds at `address`.
    io::Task<bool> isRunningAt(std::string name, base::Endpoint address);
    /// Returns the risk that `name` belongs to a Serf agent of the cluster of `view`, in any state.
    /// An agent that restarts and finds its name in use shuts its gossip down (protocol.md 8.2).
    io::Task<std::optional<base::Phrase>> checkSerfName(std::string name,
                                                        poller::MemberViewRef view);
    /// Waits up to kInboundCheckTimeout for UDP packets from the cluster. With `samplesAck`, an ack
    /// replaces `facts.ackFormat`. With `checksInbound`, the lack of a reverse probe sets
    /// `facts.isUdpBlocked`.
    io::Task<> checkUdp(JoinFacts& facts, bool samplesAck, bool checksInbound);
    /// Returns true while a checkUdp() with `checksInbound` is in progress.
    bool isCheckingInbound() const { return m_isCheckingInbound; }
    /// Returns once a risk of `plan` may have ended by itself. Never returns if no risk can.
    io::Task<> awaitRiskChange(const events::JoinPlan& plan);

private:
    /// Fetches the member list of each target that has no pending fetch.
    void fetch(const std::vector<std::string>& targets);
    /// Returns a new list of `address`, or null.
    io::Task<poller::MemberViewRef> poll(base::Endpoint address);
    /// Passes the next input to `selector` if it is a list that was requested at or after `since`.
    io::Task<> receiveList(SeedSelector& selector, base::Instant since, base::Instant deadline);

    Environment& m_environment;
    ClusterMonitor& m_monitor;
    JoinInbox& m_inbox;
    SeedDiagnoser& m_diagnoser;
    /// The target of each fetch. A fetch from a silent host outlasts several retries.
    std::map<poller::PollerCommandId, std::string> m_pendingFetches;
    bool m_isCheckingInbound = false;
};

}  // namespace swimscope::session
