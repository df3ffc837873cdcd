#pragma once

#include <optional>
#include <string>
#include <vector>

#include "engine/monitor/session/live/join/join_checks.h"
#include "engine/monitor/session/live/join/join_crash_detector.h"
#include "engine/monitor/session/live/join/join_notifier.h"
#include "engine/monitor/session/live/join/join_planner.h"
#include "engine/monitor/session/live/join/node_runner.h"
#include "engine/monitor/session/live/join/peer_tracker.h"

namespace swimscope::session {

/// Collects the JoinFacts from which planJoin() derives the risks of a join, and keeps them between
/// the attempts of a JoinSupervisor.
class JoinAssessor {
public:
    /// The references must outlive the assessor.
    JoinAssessor(const SessionConfig& config, const ClusterMonitor& monitor,
                 const JoinCrashDetector& crashes, const NodeAddress& address,
                 const PeerTracker& peers, const NodeRunner& runner, JoinChecks& checks,
                 JoinNotifier& notifier);

    /// Completes `facts`, and plans the node for the first of `views`, with the risks of all of
    /// them. Returns nullopt if the seed of `selector` has stopped or left during the checks.
    io::Task<std::optional<PlannedJoin>> checkAndPlan(const SeedSelector& selector,
                                                      std::vector<poller::MemberViewRef> views,
                                                      JoinFacts facts);
    /// Takes a member list of the node's cluster.
    void handleView(const poller::MemberViewRef& view);
    /// Records that the checked cluster has become the session's.
    void acceptCluster() { m_facts.isOtherCluster = false; }

    /// Returns the facts for a plan of the running node, or else of the next one.
    JoinFacts currentFacts() const;
    bool isProgramKnown() const;
    bool hasClusterResponded() const { return m_facts.view != nullptr; }
    /// Returns the cluster's application as a value of `--app`. Empty before the first member list.
    const std::string& detectedApp() const { return m_detectedApp; }

private:
    const SessionConfig& m_config;
    const ClusterMonitor& m_monitor;
    const JoinCrashDetector& m_crashes;
    const NodeAddress& m_address;
    const PeerTracker& m_peers;
    const NodeRunner& m_runner;
    JoinChecks& m_checks;
    JoinNotifier& m_notifier;

    /// The results of the last checks, with the latest list that shows the cluster's program.
    JoinFacts m_facts;
    std::string m_detectedApp;
};

}  // namespace swimscope::session
