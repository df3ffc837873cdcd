#include <algorithm>
#include <iterator>
#include <set>

#include "engine/monitor/diagnosis/evidence/evidence.h"
#include "engine/monitor/diagnosis/evidence/pool_key.h"
#include "engine/monitor/diagnosis/state/addresses.h"
#include "engine/monitor/diagnosis/state/flapping.h"
#include "engine/monitor/diagnosis/status/formatting.h"
#include "engine/monitor/diagnosis/thresholds.h"
#include "engine/node/swim/membership/transition.h"

namespace swimscope::diagnosis {

namespace {

/// Returns true if the polls of the node fail, and the failure is neither over nor a single event.
bool hasConfirmedPollFailure(const ClusterSnapshot& snapshot, const MemberStatus& status,
                             const Reachability& reach) {
    if (!reach.isFetchFailing()) {
        return false;
    }
    const base::Instant failedAt = reach.failure()->lastAt;
    const bool wasHostCutOff = reach.hasUdpAckSinceFailure() && !reach.isHostReachable() &&
                               snapshot.reachability().wasLocalOutage(failedAt, failedAt);
    if (wasHostCutOff) {
        return false;
    }
    // A one-time poll has no later attempt that could confirm the failure.
    if (snapshot.isOneShot()) {
        return true;
    }
    // Ignore the failures of an outage that has ended. A node that closes connections was running,
    // so a refuted suspicion does not explain its failures.
    const bool hasRecovered =
        status.verdict() == Verdict::Alive && failedAt < status.verdictSince();
    if (hasRecovered && !reach.failsWith(poller::FetchError::Closed)) {
        return false;
    }
    const bool isDefiniteError = reach.isConnectionRefused() ||
                                 reach.failsWith(poller::FetchError::Forbidden) ||
                                 reach.failsWith(poller::FetchError::NoNetwork);
    return isDefiniteError || reach.isFetchFailingPersistently(snapshot.now());
}

Phrase describeDeadReports(const MemberStatus& status, const Tally& tally) {
    if (status.incarnation() == swim::kMaxIncarnation) {
        return phrase("{0} is marked dead (maximum incarnation, cannot refute)", status.name());
    }
    // Peers reap a dead entry one after another, which must not look like a recovery.
    if (tally.absent > 0) {
        return phrase("{0} is marked dead or not listed by {1} of {2}", status.name(),
                      tally.dead + tally.absent,
                      formatObserverCount(std::max(tally.total(), status.observerCount())));
    }
    return phrase("{0} is marked dead by {1} of {2}", status.name(), tally.dead,
                  formatObserverCount(status.observerCount()));
}

Phrase describeReapedNode(const MemberStatus& status) {
    if (status.serfStatus() == SerfStatus::Failed) {
        return phrase("Serf lists {0} as failed, and its peers no longer probe it", status.name());
    }
    return phrase("{0} is no longer listed by any node", status.name());
}

/// Returns the times at which nodes responded again after they had been cut off or suspended for
/// long enough to suspect their peers.
std::set<base::Instant> listReturnTimes(const ClusterSnapshot& snapshot) {
    std::set<base::Instant> times;
    for (const std::size_t member : snapshot.nontrivialRows()) {
        for (const Absence& absence : snapshot.status(member).history()->absences) {
            if (!absence.refused && absence.until >= absence.from + kSuspicionDelay) {
                times.insert(absence.until);
            }
        }
    }
    return times;
}

/// Checks one member at a time: first what its peers report, then how it responds to this host.
class SymptomCollector {
public:
    SymptomCollector(const Observations& observed, RecheckRequests& rechecks)
        : m_observed(observed),
          m_snapshot(observed.snapshot),
          m_rechecks(rechecks),
          m_returnTimes(listReturnTimes(m_snapshot)) {}

    std::vector<Symptom> collect() {
        for (std::size_t responder = 0; responder < m_snapshot.responderCount(); ++responder) {
            if (isVisitor(m_snapshot, m_snapshot.responderName(responder))) {
                ++m_swimscopeObservers;
            }
        }
        for (const std::size_t member : m_snapshot.nontrivialRows()) {
            m_member = member;
            const MemberStatus& status = m_snapshot.status(m_member);
            if (!status.isVisitor()) {
                checkReportedStates(status);
                checkReachability(status);
            }
        }
        return std::move(m_symptoms);
    }

private:
    void checkReportedStates(const MemberStatus& status) {
        const Tally tally = m_snapshot.matrix().tally(m_member);
        const bool hasLeft = status.verdict() == Verdict::Left && !status.nodeVerdict().disputed;
        const bool isAliveInAllViews = tally.alive == tally.total() && tally.total() > 0;
        if (hasLeft || isAliveInAllViews || isDisputedOnlyBySwimscope(tally)) {
            checkGossipSuspicions(status);
            return;
        }
        if (tally.listedCount() == 0) {
            checkUnlistedButResponding(status);
            checkReaped(status);
            return;
        }
        // If the suspected node responds to polls, the suspicion may be false. Record the
        // suspecting node too, so that a fault of that node can explain the symptom.
        std::string suspecter;
        if (m_snapshot.isResponding(m_member)) {
            suspecter = m_observed.store.suspicions.firstSuspecter(m_snapshot, m_member);
        }
        if (tally.dead > 0) {
            addSymptom(Fact::ReportedDead, describeDeadReports(status, tally),
                       ensureFirstReportTimes()[m_member].dead, suspecter);
        }
        if (tally.suspect > 0) {
            addSymptom(Fact::ReportedSuspect,
                       phrase("{0} is suspected by {1} of {2}", status.name(), tally.suspect,
                              formatObserverCount(status.observerCount())),
                       ensureFirstReportTimes()[m_member].suspect, suspecter);
        } else if (tally.dead == 0) {
            checkGossipSuspicions(status);
        }
        if (tally.dead == 0 && tally.left + tally.absent > 0) {
            const ObserversByState sides = m_snapshot.observersByState(m_member);
            checkResponseAfterLeave(status, sides);
            checkMissing(status, sides);
        }
    }

    /// Returns true if the only nodes that do not report the member alive are run by Swimscope
    /// instances. Such nodes join and leave often, so their member lists may be incomplete.
    bool isDisputedOnlyBySwimscope(const Tally& tally) const {
        const std::size_t dissenters = tally.total() - tally.alive;
        if (m_swimscopeObservers == 0 || dissenters > m_swimscopeObservers || tally.alive == 0) {
            return false;
        }
        const ObserversByState sides = m_snapshot.observersByState(m_member);
        const auto isMonitor = [this](std::size_t responder) {
            return isVisitor(m_snapshot, m_snapshot.responderName(responder));
        };
        for (const auto* side : {&sides.dead, &sides.suspect, &sides.left, &sides.absent}) {
            if (!std::ranges::all_of(*side, isMonitor)) {
                return false;
            }
        }
        return true;
    }

    /// Adds a symptom if the node still responds after peers have listed it as left for longer than
    /// a process takes to exit. Only member lists that were fetched after that time count, because
    /// the node may have restarted and rejoined.
    void checkResponseAfterLeave(const MemberStatus& status, const ObserversByState& sides) {
        const Reachability* reach = m_snapshot.reachability().find(status.name());
        if (sides.left.empty() || !reach || !m_snapshot.isResponding(m_member)) {
            return;
        }
        const base::Instant first = earliestReportTime(sides.left);
        const auto& absences = status.history()->absences;
        const base::Instant restart = absences.empty() ? first : absences.back().until;
        std::size_t reporters = 0;
        base::Instant nextDue = base::Instant::max();
        // Each list is timed separately, because an old one can still show an earlier leave.
        for (const std::size_t responder : sides.left) {
            const base::Instant due =
                std::max(earliestReportTime({responder}), restart) + kLeaveGraceTime;
            if (m_snapshot.view(responder).requestedAt >= due && reach->fetchedAt() >= due) {
                ++reporters;
            }
            nextDue = std::min(nextDue, due);
        }
        if (reporters == 0) {
            m_rechecks.add(nextDue);
            return;
        }
        addSymptom(Fact::ReportedDead,
                   phrase("{0} is responding but is marked as left by {1} of {2}", status.name(),
                          reporters, formatObserverCount(status.observerCount())),
                   first);
    }

    void checkUnlistedButResponding(const MemberStatus& status) {
        const std::optional<base::Instant> since = status.history()->disputedSince;
        if (!since) {
            return;
        }
        // A responding node that no peer lists may have been reaped or may have just joined. A
        // single poll cannot distinguish the two cases, so request another poll.
        const base::Instant due = *since + m_snapshot.gossipPropagationTime();
        if (m_snapshot.isOneShot() && m_snapshot.now() < due) {
            m_rechecks.add(due);
            return;
        }
        addSymptom(Fact::Missing,
                   phrase("{0} is responding but is not listed by any other node", status.name()),
                   *since);
    }

    void checkReaped(const MemberStatus& status) {
        // Before the first response, a verdict comes from the history and is no observation.
        if (status.verdict() != Verdict::Dead || m_snapshot.responderCount() == 0) {
            return;
        }
        addSymptom(Fact::Reaped, describeReapedNode(status), status.verdictSince());
    }

    /// Adds a symptom for a suspicion that is gossiped but not yet in any member list.
    void checkGossipSuspicions(const MemberStatus& status) {
        if (!m_observed.store.suspicions.isSuspectedInGossip(m_snapshot, status.name())) {
            return;
        }
        const std::vector<std::string> suspecters =
            m_observed.store.suspicions.suspectedBy(status.name());
        if (!suspecters.empty()) {
            base::Instant first = m_snapshot.now();
            for (const SuspicionRecord& entry :
                 m_observed.store.suspicions.openSuspicions(status.name())) {
                first = std::min(first, entry.at);
            }
            addSymptom(Fact::ReportedSuspect,
                       phrase("{0} is suspected by {1} (reported in gossip)", status.name(),
                              formatList(suspecters)),
                       first);
        }
    }

    /// Returns true if `responder` is in another pool than the member, and does not gossip with
    /// `lister`, which lists the member.
    bool isInOtherPool(std::size_t responder, const MemberStatus& member,
                       std::size_t lister) const {
        const Partitions& partitions = m_observed.partitions;
        if (partitions.groupIndex(responder) == partitions.groupIndex(lister)) {
            return false;
        }
        const MemberStatus* sample = findPoolSample(m_snapshot, responder);
        return sample && makePoolKey(m_observed, *sample) != makePoolKey(m_observed, member);
    }

    void checkMissing(const MemberStatus& status, const ObserversByState& sides) {
        const bool isPartlyListed = !sides.absent.empty() && !sides.alive.empty();
        const bool isReportedDown = !sides.dead.empty() || !sides.left.empty();
        if (!isPartlyListed || isReportedDown) {
            return;
        }
        // Choose how long a node may be missing from a member list before that is reported. With
        // periodic polling, allow time for push/pull to add the entry. A one-time poll cannot wait
        // that long, so it allows time only for gossip.
        const base::Duration timeout = m_snapshot.isOneShot()
                                           ? m_snapshot.gossipPropagationTime()
                                           : estimateAntiEntropyTime(m_snapshot.memberCount());
        std::vector<std::size_t> without;
        for (const std::size_t responder : sides.absent) {
            if (isInOtherPool(responder, status, sides.alive.front())) {
                continue;
            }
            if (confirmConflict(m_snapshot, m_member, responder, sides.alive, timeout,
                                m_rechecks)) {
                without.push_back(responder);
            }
        }
        // The node's verdict is still dead, but no member list marks it dead any longer, and
        // some list it as alive again. Report the lists that omit the node without waiting for the
        // timeout.
        if (without.empty() && status.verdict() == Verdict::Dead) {
            without = sides.absent;
        }
        if (!without.empty()) {
            addSymptom(
                Fact::Missing,
                phrase("{0} is not listed by {1} of {2} ({3})", status.name(), without.size(),
                       formatObserverCount(status.observerCount()),
                       formatList(m_snapshot.responderNames(without))),
                earliestReportTime(without),
                without.size() == 1 ? m_snapshot.responderName(without.front()) : std::string());
        }
    }

    void checkReachability(const MemberStatus& status) {
        const Reachability* reach = m_snapshot.reachability().find(status.name());
        if (!reach || status.verdict() == Verdict::Left) {
            return;
        }
        if (hasConfirmedPollFailure(m_snapshot, status, *reach)) {
            addSymptom(Fact::FetchFailed,
                       phrase("Cannot poll {0} at {1}: {2}", status.name(),
                              reach->address().toString(), reach->failure()->reason),
                       *reach->failedSince());
        }
        checkRefutations(status);
        if (!reach->isFetchFailing()) {
            checkPings(status, *reach);
        }
    }

    void checkPings(const MemberStatus& status, const Reachability& reach) {
        if (!reach.isTcpOnly() && !reach.hasPacketLoss()) {
            return;
        }
        // The lost pings may have reached another node at the same address.
        if (reach.hasAmbiguousAddress() ||
            hasSharedAddress(m_snapshot, m_observed.store.names, m_member)) {
            return;
        }
        if (reach.isTcpOnly()) {
            addSymptom(Fact::NoAck,
                       phrase("{0} consecutive pings to {1} were lost", reach.consecutiveLosses(),
                              status.name()),
                       reach.lostSince().value_or(*reach.tcpOnlySince()));
        } else {
            addSymptom(Fact::PingLoss,
                       phrase("Pings to {0} are lost intermittently", status.name()),
                       m_snapshot.now());
            const PathRecord* path = m_observed.store.paths.find(status.name());
            m_symptoms.back().lastSampleAt = path ? path->lastLossAt : reach.lastLossAt();
        }
    }

    void checkRefutations(const MemberStatus& status) {
        if (!isFlapping(status, m_snapshot.now()) || m_snapshot.hasAnyPacketLoss()) {
            return;
        }
        // Recoveries are stored for longer than a partition lasts, so skip those that it caused.
        const base::Instant from = m_observed.previous.separation.partitionedAt + kSeparationEcho;
        std::vector<base::Instant> recoveries = listRecoveries(status, m_snapshot.now(), from);
        // A node that returns also spreads suspicions, which its healthy peers refute.
        if (status.history()->absences.empty()) {
            std::erase_if(recoveries, [this](base::Instant time) {
                return m_returnTimes.lower_bound(time - kAfterEffectTime) !=
                       m_returnTimes.upper_bound(time + kPollRoundTime);
            });
        }
        if (std::ssize(recoveries) >= kFlapThreshold) {
            const auto suspecters =
                m_observed.store.suspicions.refutedSuspicionOrigins(status.name());
            addSymptom(
                Fact::RepeatedRefutes,
                phrase("{0} was repeatedly suspected or marked dead, and recovered", status.name()),
                recoveries.front(), suspecters.size() == 1 ? *suspecters.begin() : std::string());
            m_symptoms.back().lastSampleAt = recoveries.back();
        }
    }

    /// The earliest times at which any observer reported a member as dead and as suspect.
    struct FirstReportTimes {
        base::Instant dead = base::Instant::max();
        base::Instant suspect = base::Instant::max();
    };
    /// Returns the first report times of all members and computes them on first use. The loop reads
    /// one member list at a time for cache locality.
    const std::vector<FirstReportTimes>& ensureFirstReportTimes() {
        if (!m_firstReportTimes.empty()) {
            return m_firstReportTimes;
        }
        m_firstReportTimes.resize(m_snapshot.memberCount());
        std::vector<std::size_t> suspected;
        for (const std::size_t member : m_snapshot.nontrivialRows()) {
            const Tally tally = m_snapshot.matrix().tally(member);
            if (tally.dead + tally.suspect > 0) {
                suspected.push_back(member);
            }
        }
        for (std::size_t responder = 0; responder < m_snapshot.responderCount(); ++responder) {
            const auto selfIndex =
                m_snapshot.matrix().findMember(m_snapshot.responderName(responder));
            const ViewMatrix::ColumnReader reader = m_snapshot.columnReader(responder);
            for (const std::size_t member : suspected) {
                if (member == selfIndex) {
                    continue;
                }
                const auto reported = reader.state(member);
                FirstReportTimes& first = m_firstReportTimes[member];
                if (reported == wire::NodeState::Dead) {
                    first.dead = std::min(first.dead, reader.reportStartTime(member));
                } else if (reported == wire::NodeState::Suspect) {
                    first.suspect = std::min(first.suspect, reader.reportStartTime(member));
                }
            }
        }
        return m_firstReportTimes;
    }

    base::Instant earliestReportTime(const std::vector<std::size_t>& responders) const {
        base::Instant first = m_snapshot.now();
        for (const std::size_t responder : responders) {
            first = std::min(first, m_snapshot.reportStartTime(m_member, responder));
        }
        return first;
    }

    void addSymptom(Fact kind, base::Phrase text, base::Instant since, std::string other = {}) {
        m_symptoms.push_back({kind, std::string(m_snapshot.memberName(m_member)), std::move(other),
                              std::move(text), since});
    }

    const Observations& m_observed;
    const ClusterSnapshot& m_snapshot;
    RecheckRequests& m_rechecks;
    const std::set<base::Instant> m_returnTimes;
    /// Row of the member that is being checked.
    std::size_t m_member = 0;
    /// Number of responding observers that are Swimscope nodes.
    std::size_t m_swimscopeObservers = 0;
    std::vector<FirstReportTimes> m_firstReportTimes;
    std::vector<Symptom> m_symptoms;
};

}  // namespace

std::vector<Symptom> collectSymptoms(const Observations& observed, RecheckRequests& rechecks) {
    return SymptomCollector(observed, rechecks).collect();
}

}  // namespace swimscope::diagnosis
