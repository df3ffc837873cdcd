#pragma once

#include <map>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "engine/diagnosis/cluster_status.h"
#include "tests/studies/incident.h"
#include "tests/studies/incident_environment.h"

namespace swimscope::sim {

/// Decides whether findings and verdicts match the actual state of an incident. It must receive all
/// node events, and tick() must be called every second.
class IncidentOracle {
public:
    /// `grace` allows for detection delay. A finding or verdict counts as correct if it was true at
    /// any time within the last `grace`.
    IncidentOracle(const IncidentEnvironment& env, AccessMode mode, base::Duration grace)
        : m_env(env), m_mode(mode), m_grace(grace) {}

    void onEvent(const events::EventRecord& record);
    void tick();
    /// Records that a polled member list contained this name, so the diagnosis can know about it.
    void markObserved(const std::string& name) { m_observedNames.insert(name); }
    /// Returns true if no polled member list has contained an affected member, for example because
    /// it was reaped before polling started.
    bool isFaultUnobservable() const;

    bool isFindingAccurate(const diagnosis::Finding& finding) const;
    /// Returns true if the member's process is running, so it must not be removed.
    bool isRunning(const std::string& name) const;

    enum class Score : std::uint8_t { Correct, Wrong, NotCounted };
    /// Compares the state that the diagnosis reports for a host with the host's actual state.
    /// `reportedStatus` is null if the diagnosis does not list the host. Returns NotCounted if the
    /// state changed too recently to be detected, or if no polled member list has contained the
    /// host.
    Score scoreVerdict(HostId host, const diagnosis::MemberStatus* reportedStatus) const;
    /// Returns a short name for the host's actual state.
    const char* actualStateName(HostId host) const;

private:
    enum class ActualState : std::uint8_t {
        /// The host has no single correct state to compare the diagnosis with, because it never
        /// started, was renamed, or is still running after a leave.
        NotCounted,
        Alive,
        Unresponsive,
        Dead,
        Left,
        /// The diagnosis cannot know the host's state, because the poller cannot reach any node.
        Unobservable,
    };
    struct HostHistory {
        ActualState state = ActualState::NotCounted;
        /// True if the host's process is running and has not been restarted under a different node
        /// name.
        bool running = false;
        base::Instant since{};
        /// The last time at which each condition held. The zero instant means never.
        base::Instant lastUnreachable{};
        base::Instant lastDead{};
        base::Instant lastSuspected{};
        /// These three fields track periods in which the host is affected by the incident and most
        /// nodes do not report it as alive. `lastMajorityDown` is the last time within such a
        /// period, `isMajorityDown` is true during one, and `downCount` is the number of periods.
        base::Instant lastMajorityDown{};
        bool isMajorityDown = false;
        std::size_t downCount = 0;
        /// The last time at which the host was dead or had left but was still reported alive.
        base::Instant lastStaleAlive{};
        /// The last time at which a running node did not list the host. Updated on demand.
        mutable base::Instant lastUnlisted{};
        /// The last time at which the host reported a running node as suspect or dead.
        base::Instant lastFalseSuspicion{};
        base::Instant lastRestart{};
        std::uint32_t generation = 0;
    };

    ActualState actualState(HostId host) const;
    bool isVerdictCorrect(const HostHistory& history,
                          const diagnosis::NodeVerdict& reportedStatus) const;
    bool isWithinGracePeriod(base::Instant time) const;
    bool isSuspected(HostId host) const;
    bool suspectsLiveNode(HostId host) const;
    void updateCutLinks();
    bool isLinkCut(const diagnosis::Finding& finding) const;
    HostId idOf(const HostHistory& history) const;
    bool hasPacketLoss(const HostHistory& history) const;
    bool isDownForMajority(HostId host) const;
    bool isReportedAlive(HostId subject) const;
    bool isMissing(const HostHistory& history) const;
    bool matchesCondition(const InjectedCondition& condition,
                          const diagnosis::Finding& finding) const;
    bool isCauseAccurate(diagnosis::CauseCode cause, const HostHistory& history) const;
    const HostHistory* find(const std::string& name) const;

    const IncidentEnvironment& m_env;
    AccessMode m_mode;
    base::Duration m_grace;
    std::vector<HostHistory> m_hosts;
    /// Host pairs between which UDP was blocked in at least one direction, each with the last time
    /// at which the block was in effect.
    std::map<std::pair<HostId, HostId>, base::Instant> m_cut;
    std::set<std::string> m_observedNames;
};

}  // namespace swimscope::sim
