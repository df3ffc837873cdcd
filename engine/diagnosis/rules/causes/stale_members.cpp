#include <algorithm>

#include "engine/diagnosis/formatting.h"
#include "engine/diagnosis/rules/causes/causes.h"
#include "engine/diagnosis/rules/finding_tracker.h"
#include "engine/swim/membership/transition.h"

namespace swimscope::diagnosis {

namespace {

using namespace std::chrono_literals;

/// memberlist keeps a dead entry for a retention time and reaps it at the end of the next probe
/// round (protocol.md 5.7). The total time is estimated as the WAN profile's retention time plus
/// one LAN probe interval per member.
constexpr base::Duration kDeadRetention = 60s;
constexpr base::Duration kProbeInterval = 1s;

std::vector<std::size_t> mergeSorted(std::vector<std::size_t> a,
                                     const std::vector<std::size_t>& b) {
    a.insert(a.end(), b.begin(), b.end());
    std::sort(a.begin(), a.end());
    return a;
}

struct StaleEntry {
    const ClusterSnapshot& snapshot;
    std::size_t member;
    std::string name;
    std::vector<std::size_t> reporters;
    std::vector<std::size_t> dissenters;
    /// Highest incarnation at which a peer reports the node dead or left. Empty if no peer does.
    std::optional<std::uint32_t> deadIncarnation;

    std::uint32_t incarnation(std::size_t responder) const {
        return snapshot.row(member, responder)->incarnation;
    }
    std::size_t highestIncarnationReporter() const {
        return *std::max_element(reporters.begin(), reporters.end(), [this](auto a, auto b) {
            return incarnation(a) < incarnation(b);
        });
    }
    bool canResurrectNode() const {
        return !deadIncarnation || incarnation(highestIncarnationReporter()) > *deadIncarnation;
    }
};

std::optional<std::uint32_t> highestIncarnation(const ClusterSnapshot& snapshot, std::size_t member,
                                                const std::vector<std::size_t>& responders) {
    std::optional<std::uint32_t> found;
    for (const std::size_t responder : responders) {
        found = std::max(found.value_or(0), snapshot.row(member, responder)->incarnation);
    }
    return found;
}

Phrase formatMajorityState(const StaleEntry& stale, const ObserversByState& sides) {
    const std::size_t dissenterCount = stale.dissenters.size();
    Phrase all = formatObserverCount(sides.total());
    if (sides.dead.size() >= sides.left.size() && sides.dead.size() >= sides.absent.size()) {
        return phrase("{0} is marked dead by {1} of {2}", stale.name, dissenterCount, all);
    }
    return sides.left.size() >= sides.absent.size()
               ? phrase("{0} is marked as left by {1} of {2}", stale.name, dissenterCount, all)
               : phrase("{0} is no longer listed by {1} of {2}", stale.name, dissenterCount, all);
}

Phrase formatResurrectionRisk(const StaleEntry& stale) {
    const std::string nodeName = stale.snapshot.responderName(stale.highestIncarnationReporter());
    if (!stale.deadIncarnation) {
        return phrase(
            "The next push/pull with {0} will revive the entry, because no other node still has a "
            "record of the failure",
            nodeName);
    }
    if (stale.canResurrectNode()) {
        return phrase(
            "The next push/pull with {0} will revive the entry, because incarnation {1} is higher "
            "than {2}",
            nodeName, stale.incarnation(stale.highestIncarnationReporter()),
            *stale.deadIncarnation);
    }
    return phrase(
        "{0} can revive the entry only after the other nodes reap their dead entry (incarnation "
        "{1})",
        nodeName, *stale.deadIncarnation);
}

Finding makeStaleAliveFinding(const StaleEntry& stale, const ObserversByState& sides) {
    FindingBuilder finding(CauseCode::StaleMember, Severity::Warning, stale.name);
    finding
        .text(phrase("Stale entry: {0} is still listed as alive by {1}", stale.name,
                     formatList(stale.snapshot.responderNames(stale.reporters))))
        .evidence(formatMajorityState(stale, sides));
    for (const std::size_t reporter : stale.reporters) {
        const poller::ViewRow& row = *stale.snapshot.row(stale.member, reporter);
        finding.evidence(formatReport(stale.snapshot.responderName(reporter), row));
    }
    finding.evidence(formatResurrectionRisk(stale))
        .advice(phrase("Check why {0} is not receiving gossip. Removing {1} on other nodes has no "
                       "lasting effect while any node lists it as alive.",
                       stale.snapshot.responderName(stale.highestIncarnationReporter()),
                       stale.name))
        .node(stale.name)
        .nodes(stale.snapshot.responderNames(stale.reporters));
    return finding.build();
}

/// Builds the finding for a dead entry that only some nodes have not reaped. It is harmless,
/// because peers never adopt a dead entry.
Finding makeUnreapedFinding(const ClusterSnapshot& snapshot, std::size_t member,
                            const ObserversByState& sides) {
    const std::string_view name = snapshot.memberName(member);
    const std::vector<std::size_t> reporters = mergeSorted(sides.dead, sides.left);
    FindingBuilder finding(CauseCode::StaleMember, Severity::Info, name);
    finding.text(phrase("Stale entry: {0} was reaped by {1} of {2} but not by {3}", name,
                        sides.absent.size(), formatObserverCount(sides.total()),
                        formatList(snapshot.responderNames(reporters))));
    for (const std::size_t reporter : reporters) {
        finding.evidence(
            formatReport(snapshot.responderName(reporter), *snapshot.row(member, reporter)));
    }
    finding
        .evidence(phrase("Peers never add a node that is already dead to their member lists, so "
                         "this entry cannot spread"))
        .advice(phrase(
            "No action is needed. Reaping may be delayed by a probe round that never completes."))
        .node(name)
        .nodes(snapshot.responderNames(reporters));
    return finding.build();
}

bool detectUnreapedEntry(const ClusterSnapshot& snapshot, std::size_t member,
                         const ObserversByState& sides, std::vector<Finding>& out) {
    const std::vector<std::size_t> reporters = mergeSorted(sides.dead, sides.left);
    const base::Duration timeout =
        kDeadRetention + 2 * kProbeInterval * static_cast<int>(snapshot.memberCount());
    const bool settled = std::any_of(reporters.begin(), reporters.end(), [&](std::size_t reporter) {
        return snapshot.isPersistentConflict(member, reporter, sides.absent, timeout);
    });
    if (settled) {
        out.push_back(makeUnreapedFinding(snapshot, member, sides));
    }
    return settled;
}

/// Reports a node that a minority still lists as alive although it is gone for the majority.
void detectStaleAliveEntry(const ClusterSnapshot& snapshot, std::size_t member,
                           const ObserversByState& sides, std::vector<Finding>& out) {
    StaleEntry stale{snapshot, member, std::string(snapshot.memberName(member)), {}, {}, {}};
    stale.dissenters = mergeSorted(mergeSorted(sides.dead, sides.left), sides.absent);
    stale.deadIncarnation =
        highestIncarnation(snapshot, member, mergeSorted(sides.dead, sides.left));
    if (stale.dissenters.size() <= sides.liveCount()) {
        return;
    }
    const base::Duration timeout = sides.absent.size() > sides.dead.size() + sides.left.size()
                                       ? estimateAntiEntropyTime(snapshot.memberCount())
                                       : snapshot.gossipPropagationTime();
    for (const std::size_t reporter : mergeSorted(sides.alive, sides.suspect)) {
        if (snapshot.isPersistentConflict(member, reporter, stale.dissenters, timeout)) {
            stale.reporters.push_back(reporter);
        }
    }
    if (!stale.reporters.empty()) {
        out.push_back(makeStaleAliveFinding(stale, sides));
    }
}

void detectStaleEntry(const ClusterSnapshot& snapshot, std::size_t member,
                      const ObserversByState& sides, Hypotheses& out) {
    std::vector<Finding> found;
    if (sides.liveCount() == 0) {
        if (sides.absent.size() > sides.listedCount()) {
            detectUnreapedEntry(snapshot, member, sides, found);
        }
    } else {
        detectStaleAliveEntry(snapshot, member, sides, found);
    }
    for (Finding& finding : found) {
        out.addCandidate(std::move(finding),
                         std::vector<std::string>{std::string(snapshot.memberName(member))});
    }
}

/// Reports a live node that peers mark dead at an incarnation higher than its own. The node has not
/// received the suspicion, so it never raises its incarnation to refute it.
void detectStaleIncarnation(const ClusterSnapshot& snapshot, std::size_t member,
                            const ObserversByState& sides, Hypotheses& out) {
    std::vector<std::size_t> reporters;
    std::uint32_t incarnation = 0;
    for (const std::size_t responder : mergeSorted(sides.dead, sides.suspect)) {
        const poller::ViewRow& row = *snapshot.row(member, responder);
        if (row.incarnation > sides.selfRow->incarnation) {
            reporters.push_back(responder);
            incarnation = std::max(incarnation, row.incarnation);
        }
    }
    if (reporters.empty()) {
        return;
    }
    const base::Instant due =
        snapshot.reportStartTime(member, reporters.front()) + snapshot.gossipPropagationTime();
    if (snapshot.view(reporters.front()).requestedAt < due) {
        snapshot.requestRecheck(due);
        return;
    }
    const std::string_view name = snapshot.memberName(member);
    FindingBuilder finding(CauseCode::StaleIncarnation, Severity::Warning, name);
    finding
        .text(phrase("Stale incarnation: {0} is running but is marked dead by {1}", name,
                     formatList(snapshot.responderNames(reporters))))
        .evidence(phrase("The node is marked dead at incarnation {0} but is still at incarnation "
                         "{1}, so it never received the suspicion",
                         incarnation, sides.selfRow->incarnation))
        .advice(
            incarnation == swim::kMaxIncarnation
                ? phrase("Restart {0} after its peers have reaped it, which takes about a minute. "
                         "The node cannot refute because the incarnation is at its maximum.",
                         name)
                : phrase("Rejoin {0} through {1}, so that the node receives its dead entry and "
                         "refutes it.",
                         name, snapshot.responderName(reporters.front())))
        .culprit(name)
        .nodes(snapshot.responderNames(reporters));
    out.addCandidate(finding.build());
}

/// Reports a new host that reuses the name of a dead node. Peers reject the new address until they
/// have reaped the old entry (protocol.md 4.4). Returns false if that is not the case.
bool detectReplacedHost(const ClusterSnapshot& snapshot, std::size_t member,
                        const ObserversByState& sides, Hypotheses& out) {
    const base::Endpoint address = sides.selfRow->identity->address();
    const auto selfIndex = snapshot.findResponder(snapshot.memberName(member));
    std::vector<std::size_t> reporters;
    // The rule applies only if the node responded at the address that it advertises. Skip a node
    // that responds at another address, as happens behind NAT.
    if (!selfIndex || !snapshot.view(*selfIndex).address.isSameAddress(address)) {
        return false;
    }
    for (const std::size_t responder : sides.dead) {
        if (!snapshot.row(member, responder)->identity->address().isSameAddress(address)) {
            reporters.push_back(responder);
        }
    }
    if (reporters.empty()) {
        return false;
    }
    const std::string_view name = snapshot.memberName(member);
    const std::string before =
        snapshot.row(member, reporters.front())->identity->address().toString();
    FindingBuilder finding(CauseCode::DuplicateName, Severity::Warning, name);
    finding
        .text(phrase("Name conflict: {0} is rejected at its new address {1}", name,
                     address.toString()))
        .evidence(phrase("A dead node with this name at {0} is still listed by {1}", before,
                         formatObserverCount(reporters.size())))
        .advice(phrase("Wait about a minute for the peers to reap the old entry."))
        .culprit(name)
        .nodes(snapshot.responderNames(reporters));
    out.addCandidate(finding.build());
    return true;
}

}  // namespace

void detectStaleMembers(const RuleContext& context, Hypotheses& out) {
    const ClusterSnapshot& snapshot = context.snapshot;
    for (const std::size_t member : snapshot.nontrivialRows()) {
        const Tally tally = snapshot.matrix().tally(member);
        if (tally.alive == tally.total() || snapshot.status(member).isSwimscopeNode()) {
            continue;
        }
        const ObserversByState sides = snapshot.observersByState(member);
        if (sides.selfRow) {
            if (!detectReplacedHost(snapshot, member, sides, out)) {
                detectStaleIncarnation(snapshot, member, sides, out);
            }
        } else if (!snapshot.isResponding(member)) {
            detectStaleEntry(snapshot, member, sides, out);
        }
    }
}

}  // namespace swimscope::diagnosis
