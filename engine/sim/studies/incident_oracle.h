#pragma once

#include <map>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "engine/diagnosis/cluster_status.h"
#include "engine/sim/studies/incident.h"
#include "engine/sim/studies/incident_environment.h"

namespace swimscope::sim {

/// Tells whether what is said about a stage is so. Has to be told everything that its nodes report,
/// and to look at it every second.
class IncidentOracle {
public:
    /// Whoever tells something may be late by `grace`: what was so that short a time ago is so.
    IncidentOracle(const IncidentEnvironment& env, AccessMode mode, base::Duration grace)
        : m_env(env), m_mode(mode), m_grace(grace) {}

    void onEvent(const events::EventRecord& record);
    void tick();
    /// What an answered table lists could be known from then on.
    void markObserved(const std::string& name) { m_observedNames.insert(name); }
    /// Nobody told us of any member that the incident touches: who comes after the cluster has
    /// forgotten it cannot know.
    bool isUnobservable() const;

    bool isAccurate(const diagnosis::Finding& finding) const;
    /// Nothing proves that the member is gone: it runs.
    bool isRunning(const std::string& name) const;

    enum class Score : std::uint8_t { Correct, Wrong, NotCounted };
    /// A member's verdict; nothing when it has no row. Not counted where the truth is so young that
    /// nobody can have learnt it, or where nobody ever told of the member.
    Score scoreVerdict(HostId host, const diagnosis::MemberStatus* reportedStatus) const;
    /// In one word, what is so.
    const char* actualStateName(HostId host) const;

private:
    enum class ActualState : std::uint8_t {
        NotCounted,  ///< never started, under another name, or it said goodbye and goes on
        Alive,
        Unresponsive,
        Dead,
        Left,
        Unobservable,  ///< nothing reaches us
    };
    struct HostHistory {
        ActualState state = ActualState::NotCounted;
        /// A process runs there under the host's own name.
        bool running = false;
        base::Instant since{};
        /// The last moments at which each was so; the start of time is never.
        base::Instant lastUnreachable{};
        base::Instant lastDead{};
        base::Instant isSuspected{};
        /// The incident is about it, and most others did not hold it alive; and when they began to.
        base::Instant isDownForMajority{};
        bool isMajorityDown = false;
        std::size_t downCount = 0;
        /// It was gone, and somebody held it alive.
        base::Instant lastStaleAlive{};
        /// Somebody did not list it; looked at when that matters.
        mutable base::Instant lastUnlisted{};
        /// It held somebody suspect or dead who ran.
        base::Instant lastFalseSuspicion{};
        base::Instant lastRestart{};
        std::uint32_t generation = 0;
    };

    ActualState stateOf(HostId host) const;
    bool isVerdictCorrect(const HostHistory& history,
                          const diagnosis::NodeVerdict& reportedStatus) const;
    bool isRecent(base::Instant time) const;
    bool isSuspected(HostId host) const;
    bool suspectsLiveNode(HostId host) const;
    void updateCutLinks();
    bool isCut(const diagnosis::Finding& finding) const;
    HostId idOf(const HostHistory& history) const;
    bool hasPacketLoss(const HostHistory& history) const;
    bool isDownForMajority(HostId host) const;
    bool isReportedAlive(HostId subject) const;
    bool isMissing(const HostHistory& history) const;
    bool matches(const InjectedCondition& condition, const diagnosis::Finding& finding) const;
    bool isAccurateFor(diagnosis::CauseCode cause, const HostHistory& history) const;
    const HostHistory* find(const std::string& name) const;

    const IncidentEnvironment& m_env;
    AccessMode m_mode;
    base::Duration m_grace;
    std::vector<HostHistory> m_hosts;
    /// Pairs between which a datagram did not pass one way or the other, and when it last did not.
    std::map<std::pair<HostId, HostId>, base::Instant> m_cut;
    std::set<std::string> m_observedNames;
};

}  // namespace swimscope::sim
