#include <algorithm>
#include <map>

#include "engine/monitor/diagnosis/rules/rule.h"
#include "engine/monitor/diagnosis/state/addresses.h"

namespace swimscope::diagnosis {

namespace {

FindingBuilder& addNameConflict(Reporter& out, std::string_view name, const base::Endpoint& first,
                                const base::Endpoint& second) {
    return out.add(name)
        .culprit(name)
        .text(phrase("Name conflict: {0} is listed at {1} and {2}", name, first.toString(),
                     second.toString()))
        .advice(
            phrase("Check whether {0} is running at both addresses, and if so, rename one process. "
                   "Otherwise, the node has moved and some peers still list its old address.",
                   name));
}

void reportDuplicateProcesses(const RuleContext& context, Reporter& out) {
    for (const auto& [name, first, second] : context.evidence.duplicateProcesses) {
        out.add(name)
            .culprit(name)
            .text(phrase("Duplicate node name: {0} at {1} and {2}", name, first.toString(),
                         second.toString()))
            .evidence(phrase("Each address has a separate process that uses this name and "
                             "advertises that address"))
            .advice(phrase("Set a unique node name for each process that uses {0}.", name));
    }
}

/// Reports a running node that member lists show at two addresses at the same time.
void reportListedAddresses(const ClusterSnapshot& snapshot, std::size_t member, Reporter& out) {
    struct Reports {
        std::vector<std::string> reporters;
        base::Instant first = base::Instant::max();
        base::Instant last{};
    };
    std::map<base::Endpoint, Reports> byAddress;
    for (std::size_t peer = 0; peer < snapshot.responderCount(); ++peer) {
        const poller::ViewRow* row = snapshot.row(member, peer);
        const bool isListedAsLive =
            row && row->state != wire::NodeState::Dead && row->state != wire::NodeState::Left;
        // A member list with an unknown sender may be an old copy of the member's own.
        if (isListedAsLive && !snapshot.view(peer).observer.empty()) {
            Reports& reports = byAddress[row->identity->address()];
            reports.reporters.push_back(snapshot.responderName(peer));
            reports.first = std::min(reports.first, snapshot.reportStartTime(member, peer));
            reports.last = std::max(reports.last, snapshot.view(peer).receivedAt);
        }
    }
    if (byAddress.size() < 2) {
        return;
    }
    const auto& [firstAddress, first] = *byAddress.begin();
    const auto& [secondAddress, second] = *byAddress.rbegin();
    if (!snapshot.isOneShot() &&
        std::min(first.last, second.last) < std::max(first.first, second.first)) {
        return;
    }
    FindingBuilder& finding =
        addNameConflict(out, snapshot.memberName(member), firstAddress, secondAddress);
    for (const auto& [address, reports] : byAddress) {
        finding.evidence(phrase("{0}: {1}", address.toString(), formatList(reports.reporters, 12)));
    }
}

/// Reports an address in gossip that the member lists have not adopted.
void reportGossipedAddresses(const RuleContext& context, const Facts& excluded, Reporter& out) {
    const ClusterSnapshot& snapshot = context.snapshot;
    for (const auto& [name, alive] : context.store.names.announcements()) {
        const MemberStatus* status = findStatus(snapshot, name);
        if (!status || !isLivePeer(*status)) {
            continue;
        }
        const bool isCompetingClaim = alive.address != status->address() &&
                                      alive.incarnation > status->incarnation() &&
                                      alive.sender != name;
        const bool hadTimeToSpread = snapshot.now() > alive.at + kRejoinTime;
        const bool isCurrent = snapshot.now() < alive.at + kAddressEvidenceTime;
        if (!hadTimeToSpread || !isCurrent) {
            continue;
        }
        if (isCompetingClaim && !context.factsOf(name).hasAny(excluded)) {
            addNameConflict(out, name, status->address(), alive.address)
                .sampledAt(alive.at + kRejoinTime)
                .evidence(phrase("{0}: gossip from {1}", alive.address.toString(), alive.sender));
        }
    }
}

/// The first finding for a name is kept, so the strongest evidence comes first.
void reportDuplicateNames(const RuleContext& context, Reporter& out) {
    using enum Fact;
    const ClusterSnapshot& snapshot = context.snapshot;
    const auto& [holder, seenAt] = context.store.nameConflict;
    if (const std::string& self = context.store.self; seenAt > snapshot.now() - kNameConflictTime) {
        out.add(self)
            .sampledAt(*seenAt)
            .culprit(self)
            .text(
                phrase("Duplicate node name: {0} is already used by {1}", self, holder.toString()))
            .evidence(phrase(
                "The cluster does not list the local node because another node has the same name"))
            .advice(phrase("Join with a different node name."));
    }
    reportDuplicateProcesses(context, out);
    const Facts excluded{IsVisitor, VerdictDead, AddressContested, AddressMismatch,
                         RespondsElsewhere};
    for (const std::size_t member : snapshot.matrix().conflictingMembers()) {
        if (snapshot.matrix().hasAddressConflict(member) &&
            !context.factsOf(snapshot.memberName(member)).hasAny(excluded) &&
            !hasSharedAddress(snapshot, context.store.names, member)) {
            reportListedAddresses(snapshot, member, out);
        }
    }
    // Peers reject a new address until they have reaped the old entry (protocol.md 4.4).
    for (const NodeEvidence* node : context.evidence.nodesWith({AddressRejected})) {
        out.add(node->name())
            .culprit(node->name())
            .text(phrase("Name conflict: {0} is rejected at its new address {1}", node->name(),
                         node->reach->fetchedFrom().toString()))
            .evidence(phrase("Peers still list a dead node with this name at another address"))
            .advice(phrase("Wait about a minute for the peers to reap the old entry."));
    }
    reportGossipedAddresses(context, excluded, out);
}

}  // namespace

Rule makeDuplicateNameRule() {
    using enum Fact;
    return {
        .code = "duplicate-name",
        .severity = Severity::Warning,
        .kind = RuleKind::IndependentCause,
        .explains = kNoContactSymptoms | Facts{Renamed, RepeatedRefutes, PingLoss},
        .cluster = {.report = reportDuplicateNames},
        .probes = {Probe::Poll},
        .clearTime = kSporadicSampleTime,
    };
}

}  // namespace swimscope::diagnosis
