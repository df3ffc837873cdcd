#pragma once

#include "engine/session/live/monitor/live_analyzer.h"
#include "engine/session/live/monitor/probe_schedule.h"

namespace swimscope::session {

/// Decides which UDP probes a session omits. A node sends each broadcast only a few times, and also
/// attaches it to acks. An ack to the poller uses up one of those times, so a program that does not
/// relay its broadcasts can lose them.
///
/// 1. The guard applies only to an unknown program, and not with LiveSettings::alwaysPing. The
/// known
///    products relay their broadcasts.
/// 2. The routine probes stop for good once an ack has carried a broadcast.
/// 3. All probes stop if the nodes answer polls but their acks do not arrive, because each lost ack
///    may carry broadcasts. A local node or the user's request to ping ends this.
/// 4. No probe is stopped while a local node runs, because it relays what the poller receives. A
///    join resumes stopped probes only once its node runs, and a rejoin does not stop them.
/// 5. Until the first ack, the diagnosis sends no ping series to several silent nodes, which would
///    only repeat the loss.
///
/// Performs no I/O.
class BroadcastGuard {
public:
    /// What the monitor knows at the time of a call.
    struct Situation {
        /// True once a member list has arrived that identifies no known product.
        bool isUnknownProgram = false;
        bool hasLocalNode = false;
    };

    /// All references must outlive the guard.
    BroadcastGuard(const LiveSettings& settings, const LiveAnalyzer& analyzer,
                   const ProbeSchedule& probes, const EventOutbox& outbox)
        : m_settings(settings), m_analyzer(analyzer), m_probes(probes), m_outbox(outbox) {}

    /// Records that an ack of an unknown program has carried a broadcast (rule 2).
    void handleBroadcast() { m_hasSeenBroadcast = true; }
    bool hasSeenBroadcast() const { return m_hasSeenBroadcast; }
    /// Checks for the condition of rule 3. Called about once per second.
    void detectMissingAcks(Situation situation);
    void clearMissingAcks() { m_hasMissedAcks = false; }

    StoppedProbes selectStoppedProbes(Situation situation) const;
    /// Returns true while rule 5 applies.
    bool awaitsFirstAck(Situation situation) const;

private:
    bool applies(Situation situation) const;
    /// Returns true in Observe mode, and while a join waits for consent.
    bool isObserving(Situation situation) const;

    const LiveSettings& m_settings;
    const LiveAnalyzer& m_analyzer;
    const ProbeSchedule& m_probes;
    const EventOutbox& m_outbox;
    bool m_hasSeenBroadcast = false;
    bool m_hasMissedAcks = false;
};

}  // namespace swimscope::session
