#include <algorithm>
#include <cmath>
#include <functional>
#include <iterator>

#include "engine/common/base/checksum.h"
#include "engine/monitor/diagnosis/evidence/evidence.h"
#include "engine/monitor/diagnosis/state/addresses.h"
#include "engine/monitor/diagnosis/status/formatting.h"
#include "engine/monitor/diagnosis/thresholds.h"

namespace swimscope::diagnosis {

namespace {

/// Compares the path to each node with the paths to a few reference nodes, and requests the probes
/// that the comparison needs.
class PathCollector {
public:
    PathCollector(const Observations& observed, Evidence& evidence)
        : m_snapshot(observed.snapshot),
          m_store(observed.store),
          m_evidence(evidence),
          m_now(observed.snapshot.now()) {}

    void collect() {
        if (!m_store.paths.all().empty()) {
            selectReferences();
            addClusterLoss();
            addSizeLimits();
            addOverloadFacts();
        }
        for (auto& [member, node] : m_evidence.nodes) {
            if (node.reach && node.status.verdict() != Verdict::Left && !node.status.isVisitor()) {
                addPollFacts(node);
                addPathFacts(node);
                if (m_evidence.cluster.has(Fact::AllPathsLossy) &&
                    node.status.verdict() != Verdict::Dead &&
                    !node.facts.hasAny({Fact::PathLossy, Fact::PathSilent, Fact::Refused})) {
                    m_evidence.paths.lossyNodes.emplace_back(node.name());
                }
            }
        }
        // An MTU black hole can keep a seed from returning the first member list. No rule requests
        // probes for such a seed, because it is not a known member.
        if (m_snapshot.memberCount() == 0) {
            for (const ReachabilityTracker::Entry& seed : m_snapshot.reachability().all()) {
                if (seed.second.failsWith(poller::FetchError::Unresponsive)) {
                    request(Probe::PaddedPings, seed);
                }
            }
        }
        if (m_needsReferences && !m_evidence.cluster.has(Fact::NoNodeAcks)) {
            for (const ReachabilityTracker::Entry* reference : m_references) {
                request(Probe::PingSeries, *reference);
            }
        }
    }

private:
    using SeriesList = std::vector<const SeriesSummary*>;

    bool isRunning(std::string_view name) const {
        const MemberStatus* status = findStatus(m_snapshot, name);
        const Reachability* reach = m_snapshot.reachability().find(name);
        const bool isAlivePeer =
            status && status->verdict() == Verdict::Alive && !status->isVisitor();
        const bool isContactUncertain =
            reach && (reach->isUnresponsive() || reach->hasAmbiguousAddress());
        return isAlivePeer && !isContactUncertain;
    }

    /// Selects by a hash of the name, so that the choice is stable and independent of the faults.
    void selectReferences() {
        m_references = m_snapshot.reachability().referenceNodes();
        std::erase_if(m_references, [this](const auto* entry) {
            return !entry->second.lastResponseTime() || entry->second.isTcpOnly() ||
                   !isRunning(entry->first);
        });
        const std::size_t count = std::min(m_references.size(), kReferenceNodes);
        std::ranges::partial_sort(
            m_references, m_references.begin() + static_cast<std::ptrdiff_t>(count), {},
            [](const auto* entry) { return base::crc32(base::asBytes(entry->first)); });
        m_references.resize(count);
    }

    void request(Probe probe, const ReachabilityTracker::Entry& node) {
        const MemberStatus* status = findStatus(m_snapshot, node.first);
        m_evidence.probeRequests.push_back(
            {probe, node.first, status ? status->address() : node.second.address()});
    }

    /// Returns the node's series with acks that started between `from` and `until`, oldest first.
    SeriesList findSeries(std::string_view name, base::Instant from, base::Instant until) const {
        SeriesList found;
        if (const PathRecord* record = m_store.paths.find(name)) {
            for (const SeriesSummary& series : record->series) {
                if (series.rtt && series.from >= from && series.from <= until) {
                    found.push_back(&series);
                }
            }
        }
        return found;
    }

    /// Returns the latest series and the directly preceding ones that also had loss or delay.
    /// Earlier series predate the fault and would dilute the statistics.
    SeriesList findCurrentSeries(std::string_view name) const {
        SeriesList found = findSeries(name, base::Instant::min(), m_now);
        if (found.empty() || m_now > found.back()->from + kSeriesLifetime) {
            return {};
        }
        auto first = found.end() - 1;
        const auto isFaulty = [this](const SeriesSummary* series) {
            return series->loss.lost > 0 || series->hasOutage || m_store.paths.isLate(*series->rtt);
        };
        const auto showSameFault = [&](const SeriesSummary* earlier, const SeriesSummary* later) {
            return isFaulty(earlier) && isFaulty(later) &&
                   later->from < earlier->from + kSeriesLifetime;
        };
        while (first != found.begin() && showSameFault(*std::prev(first), *first)) {
            --first;
        }
        found.erase(found.begin(), first);
        return found;
    }

    static LossCount sumLoss(const SeriesList& list) {
        LossCount sum;
        for (const SeriesSummary* series : list) {
            sum += series->loss;
        }
        return sum;
    }

    /// Counts only replies, so that loss between this host and the helper has no effect.
    LossCount sumPeerLoss(const SeriesList& list) const {
        LossCount sum;
        for (const SeriesSummary* series : list) {
            for (const poller::PeerProbe& probe : series->peers) {
                if (isRunning(probe.peer)) {
                    const std::size_t lost = probe.isAcked ? 0 : 1;
                    sum += LossCount{1, lost, lost};
                }
            }
        }
        return sum;
    }

    void addClusterLoss() {
        std::vector<LossCount> lossy;
        LossCount loss;
        LossCount peerLoss;
        base::Instant lastLossAt{};
        for (const ReachabilityTracker::Entry* reference : m_references) {
            const SeriesList series = findCurrentSeries(reference->first);
            loss += sumLoss(series);
            peerLoss += sumPeerLoss(series);
            if (!series.empty() && series.back()->loss.lost > 0) {
                lossy.push_back(sumLoss(series));
                lastLossAt = std::max(lastLossAt, m_store.paths.find(reference->first)->lastLossAt);
            }
        }
        if (lossy.size() < 2 || static_cast<double>(lossy.size()) <=
                                    kLossyNodeShare * static_cast<double>(m_references.size())) {
            return;
        }
        // The loss must not depend on a single node.
        lossy.erase(std::ranges::max_element(lossy, {}, &LossCount::rate));
        LossCount rest;
        for (const LossCount& count : lossy) {
            rest += count;
        }
        if (!rest.isSignificant(kNormalLoss)) {
            return;
        }
        m_needsReferences = true;
        m_evidence.paths.loss = loss;
        m_evidence.paths.peerLoss = peerLoss;
        m_evidence.paths.lastLossAt = lastLossAt;
        m_evidence.cluster.add(Fact::AllPathsLossy);
        const bool isSimilar = peerLoss.rate() >= kSimilarLossShare * loss.rate();
        const double expected = loss.rate() * static_cast<double>(peerLoss.sent);
        m_evidence.cluster.add(Fact::PeerPathsLossy,
                               isSimilar && peerLoss.isSignificant(kNormalLoss));
        m_evidence.cluster.add(Fact::PeerPathsClean,
                               !isSimilar && expected - static_cast<double>(peerLoss.lost) >
                                                 kPeerLossZScore * std::sqrt(expected));
    }

    /// Returns the current result of padded pings to the node, or null.
    const poller::PaddedPingsCompleted* findPadded(std::string_view name) const {
        const PathRecord* record = m_store.paths.find(name);
        const bool isCurrent =
            record && record->padded && m_now < record->paddedAt + kPaddedPingsLifetime;
        return isCurrent ? &*record->padded : nullptr;
    }

    void addSizeLimits() {
        auto& limits = m_evidence.paths.maxPacketSizes;
        bool hasPassed = false;
        for (const auto& [name, record] : m_store.paths.all()) {
            const auto* padded = findPadded(name);
            const Reachability* reach = m_snapshot.reachability().find(name);
            if (padded && padded->result == poller::PaddedPingsCompleted::Result::NoLimit) {
                hasPassed = true;
            } else if (padded && reach && !reach->isConnectionRefused()) {
                limits.emplace(name, padded->maxPacketSize);
            }
        }
        if (limits.empty()) {
            return;
        }
        bool isTested = true;
        for (const ReachabilityTracker::Entry* reference : m_references) {
            if (!findPadded(reference->first)) {
                isTested = false;
            }
            request(Probe::PaddedPings, *reference);
        }
        const auto isLimited = [&](const auto* node) { return limits.contains(node->first); };
        const bool isEverywhere = isTested && std::ranges::all_of(m_references, isLimited);
        m_evidence.cluster.add(Fact::AllPathsLimited, isEverywhere);
        m_evidence.cluster.add(Fact::SomePathsUnlimited, hasPassed && !isEverywhere);
    }

    void addPollFacts(NodeEvidence& node) {
        const Reachability& reach = *node.reach;
        const bool isOneShot = m_snapshot.isOneShot();
        const bool isPersistent =
            isOneShot ? reach.isFetchFailing() : reach.isFetchFailingPersistently(m_now);
        node.facts.add(Fact::PollsKeepFailing, isPersistent);
        node.facts.add(Fact::NoRecentAck, reach.udpAckAt() < m_now - kSilenceTestTime);
        node.facts.add(Fact::TcpPingsAcked,
                       reach.consecutiveTcpAcks() >= (isOneShot ? 1 : kMinTcpAcks));
        const bool hasUnexplainedLosses =
            reach.consecutiveLosses() >= kLossesBeforePoll && !reach.tcpOnlySince();
        const bool isUnconfirmed = reach.isFetchFailing() ? !isPersistent : hasUnexplainedLosses;
        if (isUnconfirmed && node.status.verdict() != Verdict::Dead) {
            m_evidence.probeRequests.push_back(
                {Probe::Poll, std::string(node.name()), reach.address()});
        }
    }

    void addPathFacts(NodeEvidence& node) {
        const Reachability& reach = *node.reach;
        const PathRecord* record = m_store.paths.find(node.name());
        if (!record || reach.isConnectionRefused()) {
            return;
        }
        // The measurements may belong to another node at the same address.
        if (reach.hasAmbiguousAddress() ||
            hasSharedAddress(m_snapshot, m_store.names, node.member)) {
            return;
        }
        const SeriesSummary* latest = record->series.empty() ? nullptr : &record->series.back();
        const SeriesList series = findCurrentSeries(node.name());
        // A congested path, which recently delayed or lost acks, can lose a whole series.
        const bool isCongested = !series.empty() && (m_store.paths.isLate(*series.back()->rtt) ||
                                                     sumLoss(series).isSignificant(kNormalLoss));
        const bool isSilent = latest && !latest->rtt && reach.udpAckAt() < latest->from;
        if (isSilent && !isCongested) {
            node.facts.add(Fact::NoRecentAck);
            if (reach.tcpOnlySince() && !reach.isFetchFailing() && !reach.isTcpOnly()) {
                m_evidence.probeRequests.push_back(
                    {Probe::PingSeries, std::string(node.name()), node.status.address()});
            }
            node.facts.add(Fact::PathSilent, !m_evidence.cluster.has(Fact::NoNodeAcks));
            return;
        }
        const bool isLimited = m_evidence.paths.maxPacketSizes.contains(node.name());
        node.facts.add(Fact::LargePingsLost, isLimited);
        node.facts.add(Fact::LargePingsAcked, !isLimited && findPadded(node.name()));

        const auto isUntested = [&](const std::optional<base::Instant>& at) {
            const bool isRecent = at && m_now < *at + kSeriesRequestTime;
            return isRecent && (!latest || *at > latest->until + kLostPingDelay);
        };
        const bool isAbnormal = !series.empty() && addSeriesFacts(node, *record, series);
        const bool hasUntestedLoss = isUntested(record->lostAt);
        // A single lost ping is common, so it does not justify the series to the reference nodes.
        const bool hasRepeatedLoss =
            hasUntestedLoss && reach.consecutiveLosses() == 0 && reach.hasRecentLoss();
        const bool needsComparison = isAbnormal || isUntested(record->lateAt) || hasRepeatedLoss;
        const bool needsSeries = needsComparison || hasUntestedLoss;
        // The reference nodes represent a fault that affects every node.
        const bool isCommonFault =
            m_evidence.cluster.hasAny({Fact::AllPathsLossy, Fact::NoNodeAcks}) &&
            !node.facts.hasAny({Fact::PathLossy, Fact::PathSlow, Fact::AcksInBursts});
        if (needsSeries && !isCommonFault && node.status.verdict() != Verdict::Dead) {
            if (needsComparison) {
                m_needsReferences = true;
            }
            m_evidence.probeRequests.push_back(
                {Probe::PingSeries, std::string(node.name()), node.status.address()});
        }
    }

    /// A process that was hung also acks the queued pings in a burst when it resumes.
    bool isEndOfOutage(std::string_view name, const Stall& stall) const {
        const auto endsWithStall = [&stall](const Absence& absence) {
            return absence.until >= absence.from + kResponseValidity &&
                   std::chrono::abs(stall.endedAt - absence.until) < kPollRoundTime;
        };
        const MemberStatus* status = findStatus(m_snapshot, name);
        return status && std::ranges::any_of(status->history()->absences, endsWithStall);
    }

    /// Returns the node's stalls if they are recent, and otherwise none.
    std::vector<Stall> findRecentStalls(std::string_view name) const {
        const PathRecord* record = m_store.paths.find(name);
        std::vector<Stall> recent;
        if (record && !record->stalls.empty() &&
            m_now < record->stalls.back().endedAt + kStallLifetime) {
            std::ranges::copy_if(
                record->stalls, std::back_inserter(recent), [&](const Stall& stall) {
                    return m_now < stall.endedAt + kStallWindow && !isEndOfOutage(name, stall);
                });
        }
        return recent;
    }

    /// Returns true if the node's recent stalls were one short spike, and the series since then
    /// have found no further stall. A finding for such a spike must end before the shipped alert's
    /// delay of 60 seconds. The hold time covers two more series.
    bool hasSpikeEnded(std::string_view name) const {
        constexpr std::chrono::seconds kMaxSpikeLength{20};
        constexpr std::chrono::seconds kSpikeHoldTime{50};
        const std::vector<Stall> stalls = findRecentStalls(name);
        if (stalls.empty()) {
            return false;
        }
        const base::Instant start = stalls.front().endedAt;
        return stalls.back().endedAt <= start + kMaxSpikeLength && m_now >= start + kSpikeHoldTime;
    }

    /// Unlike AcksInBursts, the fact needs no comparison and outlasts a series without any ack.
    void addOverloadFacts() {
        std::size_t measured = 0;
        std::size_t stalling = 0;
        for (auto& [member, node] : m_evidence.nodes) {
            if (findRecentStalls(node.name()).size() >= kMinStalls) {
                node.facts.add(Fact::Overloaded);
                ++stalling;
                ++measured;
            } else if (!findCurrentSeries(node.name()).empty()) {
                ++measured;
            }
        }
        const bool isMajority = 2 * stalling > m_snapshot.memberCount();
        const bool isWidespread = stalling > kMaxSeparateSymptoms && 3 * stalling >= measured;
        m_evidence.cluster.add(Fact::Overloaded, isMajority || isWidespread);
    }

    /// Returns an upper estimate of the loss on the paths to nodes other than `name`.
    double estimateBackgroundLoss(std::string_view name) const {
        // By the rule of three, a sample without losses is consistent with three expected losses.
        LossCount loss{3, 3};
        for (const ReachabilityTracker::Entry* reference : m_references) {
            if (reference->first != name) {
                loss += sumLoss(findSeries(reference->first, base::Instant::min(), m_now));
            }
        }
        return std::clamp(loss.rate(), kMinBackgroundLoss, kNormalLoss);
    }

    /// Adds the facts and symptoms from the node's series. Returns true if they show loss or delay.
    bool addSeriesFacts(NodeEvidence& node, const PathRecord& record, const SeriesList& series) {
        const std::string name(node.name());
        const SeriesSummary& latest = *series.back();
        PathStatistics& path = m_evidence.paths.statistics[name];
        path.loss = sumLoss(series);
        path.peerLoss = sumPeerLoss(series);
        path.rtt = *latest.rtt;
        for (const Stall& stall : findRecentStalls(name)) {
            ++path.stallCount;
            path.longestStall = std::max(path.longestStall, stall.duration);
            path.firstStallAt = std::min(path.firstStallAt, stall.endedAt - stall.duration);
        }

        std::vector<base::Duration> rtts;
        std::vector<base::Instant> starts;
        std::size_t others = 0;
        std::size_t stalling = 0;
        for (const ReachabilityTracker::Entry* reference : m_references) {
            if (reference->first == name) {
                continue;
            }
            ++others;
            // Series from another period may predate a fault of all paths, or follow its end.
            const SeriesList concurrent =
                findSeries(reference->first, series.front()->from - kSeriesStartSkew,
                           latest.from + kSeriesStartSkew);
            path.referenceLoss += sumLoss(concurrent);
            if (!concurrent.empty()) {
                rtts.push_back(*concurrent.back()->rtt);
                starts.push_back(concurrent.back()->from);
            }
            const auto stalls = findRecentStalls(reference->first);
            if (!stalls.empty()) {
                ++stalling;
            }
        }
        // A series that is newer than those of most reference nodes may be the first to show a
        // fault of all paths, so the node must also differ without that series.
        SeriesList compared;
        if (2 * rtts.size() > others) {
            std::ranges::sort(starts, std::greater());
            compared =
                findSeries(name, series.front()->from, starts[others / 2] + kSeriesStartSkew);
            std::ranges::sort(rtts);
            path.referenceRtt = rtts[rtts.size() / 2];
        }
        const bool isSlowerThanReferences =
            !compared.empty() &&
            std::min(path.rtt, *compared.back()->rtt) > kOutlierFactor * path.referenceRtt;
        const bool isSlow =
            isSlowerThanReferences && m_store.paths.isLate(path.rtt) && path.stallCount == 0;
        const bool isStalling = path.stallCount >= kMinStalls && !hasSpikeEnded(name);
        const bool isDelayed = path.stallCount > 0 || m_store.paths.isLate(path.rtt);
        const bool isLossy = path.loss.isSignificant(estimateBackgroundLoss(name));
        // If every path loses packets, one series of some node is often an outlier by chance.
        const bool isLossCommon =
            m_evidence.cluster.has(Fact::AllPathsLossy) || path.referenceLoss.rate() > kNormalLoss;
        const bool exceedsClusterLoss = !m_evidence.cluster.has(Fact::AllPathsLossy) ||
                                        path.loss.exceeds(m_evidence.paths.loss);
        const bool isOutlier = !isLossCommon || (series.size() > 1 && exceedsClusterLoss);
        const bool exceedsReferenceLoss =
            path.loss.exceeds(path.referenceLoss) && sumLoss(compared).exceeds(path.referenceLoss);
        node.facts.add(Fact::PathLossy, isLossy && isOutlier && exceedsReferenceLoss);
        node.facts.add(Fact::PathSlow, isSlow);
        // Bursts from most nodes are due to this host or its link.
        node.facts.add(Fact::AcksInBursts, isStalling && 2 * stalling <= others);
        const bool hasNegligibleLoss =
            !isLossy && path.loss.rate() <= kMaxCleanLoss && !latest.hasOutage;
        const bool isMeasurementCurrent = record.series.back().rtt && node.reach->isAckingPings() &&
                                          node.reach->failedSince() <= latest.until;
        node.facts.add(Fact::PathClean, !isDelayed && hasNegligibleLoss && isMeasurementCurrent);

        if (isLossy) {
            addSymptom(node, Fact::PingLoss, phrase("Pings to {0} are lost intermittently", name),
                       series.front()->from, record.lastLossAt);
        }
        if (isSlow || isStalling) {
            addSymptom(node, Fact::LateAcks, phrase("Acks from {0} arrive late", name),
                       series.front()->from, record.lastDelayAt);
        }
        return isDelayed || path.loss.rate() > kMaxUntestedLoss;
    }

    void addSymptom(NodeEvidence& node, Fact kind, Phrase text, base::Instant since,
                    base::Instant lastSampleAt) {
        if (!node.facts.has(kind)) {
            node.facts.add(kind);
            m_evidence.symptoms.push_back({kind,
                                           std::string(node.name()),
                                           {},
                                           std::move(text),
                                           since,
                                           lastSampleAt,
                                           /*isFromPingSeries=*/true});
        }
    }

    const ClusterSnapshot& m_snapshot;
    const ObservationStore& m_store;
    Evidence& m_evidence;
    base::Instant m_now;
    std::vector<const ReachabilityTracker::Entry*> m_references;
    bool m_needsReferences = false;
};

}  // namespace

void collectPathEvidence(const Observations& observed, Evidence& evidence) {
    PathCollector(observed, evidence).collect();
}

}  // namespace swimscope::diagnosis
