#pragma once

#include <map>
#include <span>
#include <string>
#include <vector>

#include "engine/monitor/diagnosis/status/cluster_status.h"
#include "tests/studies/incident.h"
#include "tests/studies/incident_environment.h"

namespace swimscope::sim {

/// Decides whether findings and verdicts match the actual state of an incident. It must receive all
/// node events, and tick() must be called every second from the start of the session.
class IncidentOracle {
public:
    /// `grace` allows for detection delay. A finding or verdict counts as correct if it was true at
    /// any time within the last `grace`.
    IncidentOracle(const IncidentEnvironment& env, AccessMode mode, base::Duration grace)
        : m_env(env), m_mode(mode), m_grace(grace) {}

    void onEvent(const HostEvent& record);
    void tick();
    /// Returns true if the session cannot know an affected member, for example because it was
    /// reaped before the session started.
    bool isFaultUnobservable() const;

    /// Returns true if the finding reports an injected condition or something else that is true.
    bool isFindingAccurate(const diagnosis::Finding& finding) const;
    /// Returns true if the findings report every required condition, of which there must be one.
    bool reportsAllConditions(std::span<const diagnosis::Finding> findings) const;
    /// Returns true if the finding blames a node that the incident affects. Always returns true
    /// for an incident that affects no particular node.
    bool blamesAffectedNode(const diagnosis::Finding& finding) const;
    /// Returns true if the finding advises removing a running node, or advises a restart, a
    /// force-leave or deleting an ID for a healthy node or without a confirmed cause.
    bool isAdviceHarmful(const diagnosis::Finding& finding) const;
    /// Returns true if a process runs under this node name.
    bool isRunning(const std::string& name) const;

    enum class Score : std::uint8_t { Correct, Wrong, NotCounted };
    /// Compares the state that the diagnosis reports for a host with the host's actual state.
    /// `reportedStatus` is null if the diagnosis does not list the host. Returns NotCounted if the
    /// state changed too recently to be detected, or if the session cannot know the host.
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
        /// True if the host is a seed or can be discovered from one.
        bool isObservable = false;
        base::Instant since{};
        /// The last time at which each condition held. The zero instant means never.
        base::Instant lastUnreachable{};
        base::Instant lastDead{};
        base::Instant lastSuspected{};
        /// The last time at which a running node did not list the host. Updated on demand.
        mutable base::Instant lastUnlisted{};
        std::uint32_t generation = 0;
    };

    ActualState actualState(HostId host) const;
    bool isVerdictCorrect(const HostHistory& history,
                          const diagnosis::NodeVerdict& reportedStatus) const;
    bool isWithinGracePeriod(base::Instant time) const;
    bool isSuspected(HostId host) const;
    bool isDiscoverable(HostId host) const;
    bool isAffected(const std::string& name) const;
    bool hasFaultyProcess(const std::string& name) const;
    HostId idOf(const HostHistory& history) const;
    bool isMissing(const HostHistory& history) const;
    bool matchesCondition(const InjectedCondition& condition,
                          const diagnosis::Finding& finding) const;
    bool isCauseAccurate(diagnosis::CauseCode cause, const std::string& name) const;
    const HostHistory* find(const std::string& name) const;

    const IncidentEnvironment& m_env;
    AccessMode m_mode;
    base::Duration m_grace;
    std::vector<HostHistory> m_hosts;
    /// The host of each node name that was ever in use.
    std::map<std::string, HostId> m_hostsByName;
};

}  // namespace swimscope::sim
