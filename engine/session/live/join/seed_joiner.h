#pragma once

#include <optional>
#include <string>
#include <vector>

#include "engine/diagnosis/endpoint/endpoint_diagnosis.h"
#include "engine/session/live/join/cluster_filter.h"
#include "engine/session/live/join/join_action.h"

namespace swimscope::session {

/// Has the local node contact the seeds until one responds, after 1, 2 and then every 4 seconds.
/// Determines why an attempt fails, for example because of a closed port or a wrong gossip key.
///
/// | State    | Entered by                      | At the deadline                               |
/// |----------|---------------------------------|-----------------------------------------------|
/// | Idle     | stop(), finish(), a join        | No deadline                                   |
/// | Watching | watch()                         | Polls and diagnoses the seeds, without a join |
/// | Polling  | start(), the end of a backoff   | Joins through the best list, or backs off     |
/// | Joining  | a selected list, `allowsMerge`  | No deadline; handleResult() ends the state    |
/// | Backoff  | a failed attempt                | Starts the next attempt                       |
///
/// isActive() is true in the last three states. Each failure starts diagnose(). Once addDiagnosis()
/// returns true, the caller tries switchKey(), and otherwise calls reportFailure().
class SeedJoiner {
public:
    SeedJoiner(std::vector<std::string> seeds, const ClusterFilter& filter, JoinActions& actions)
        : m_seeds(std::move(seeds)), m_filter(filter), m_actions(actions) {}

    const std::vector<std::string>& seeds() const { return m_seeds; }
    /// Contacts the seeds and `peers` now, unless there are none. Without `allowsMerge`, they are
    /// polled first, and the node joins only through the one address that the filter selects.
    void start(base::Instant now, const std::vector<std::string>& peers, bool allowsMerge);
    /// Continues an attempt that waits for a member list. Call this after the filter has a new one.
    void handlePoll(base::Instant now);
    /// Polls and diagnoses the seeds instead of contacting them, starting at `from`. Does nothing
    /// if an attempt is already scheduled.
    void watch(base::Instant from);
    void stop();
    /// Stops and discards the last failure, because a seed has responded.
    void finish();
    /// Returns true while the seeds are being contacted and none has responded.
    bool isActive() const { return !m_targets.empty(); }
    /// Records that the local node has accepted a connection from itself.
    void handleSelfConnection() { m_hasDialedSelf = true; }
    /// Handles a result with the ID kSeedJoinId. If `hasOnlyColocatedPeers` is true, the join has
    /// reached no node outside this host, and is retried without a diagnosis.
    void handleResult(const JoinContext& context, const swim::CommandResult& result,
                      bool hasOnlyColocatedPeers);
    std::optional<base::Instant> deadline() const { return m_nextAttempt; }
    void expire(base::Instant now);

    /// Requests a check of each seed. Does nothing while checks are pending.
    void diagnose();
    /// Collects the result of a check and returns true if it was the last one.
    bool addDiagnosis(diagnosis::EndpointDiagnosis diagnosis);
    /// If a seed accepts one of the node's secondary gossip keys, makes that key the primary key
    /// and returns true.
    bool switchKey(const swim::Node& node);
    /// Returns true if the last diagnoses found a seed without a fault.
    bool hasHealthySeed() const;
    bool hasFailed() const { return !m_failure.empty(); }
    /// Reports why the last attempt failed, once per reason.
    void reportFailure();
    /// Returns the diagnosed reason why retrying cannot succeed, with advice.
    const std::optional<base::Phrase>& refusal() const { return m_refusal; }
    void clearRefusal() { m_refusal.reset(); }

private:
    void contact(base::Instant now);
    void finishPolling(base::Instant now);
    std::optional<ClusterFilter::SeedChoice> selectSeed(base::Instant now) const;
    void join(std::vector<std::string> targets);
    void backOff(base::Instant now);
    void scheduleRetry(base::Instant now, base::LocalizedText failure);

    const std::vector<std::string> m_seeds;
    const ClusterFilter& m_filter;
    JoinActions& m_actions;
    std::vector<std::string> m_targets;
    base::Duration m_backoff{};
    std::optional<base::Instant> m_nextAttempt;
    bool m_allowsMerge = false;
    /// True if `m_nextAttempt` is the end of the wait for a member list.
    bool m_awaitsPoll = false;
    /// True if a list matched when that wait began, so the network was up during the whole wait.
    bool m_hadMatch = false;
    /// When the last join failed. Its seed needs a new poll, so that another one can be selected.
    base::Instant m_failedAt{};
    bool m_hasDialedSelf = false;
    std::size_t m_pendingChecks = 0;
    diagnosis::EndpointDiagnoses m_diagnoses;
    base::LocalizedText m_failure;
    base::LocalizedText m_lastNotice;
    std::optional<base::Phrase> m_refusal;
};

}  // namespace swimscope::session
