#include "engine/diagnosis/rules/addresses.h"

#include <algorithm>

namespace swimscope::diagnosis {

namespace {

/// Returns the address at which the node responds, or null if its member list was never fetched.
const base::Endpoint* respondingAddress(const ClusterSnapshot& snapshot, std::string_view name) {
    const Reachability* reach = snapshot.reachability().find(name);
    return reach && reach->stableAddress ? &*reach->stableAddress : nullptr;
}

}  // namespace

std::vector<ReportedAddress> reportedAddresses(const ClusterSnapshot& snapshot,
                                               std::size_t member) {
    std::vector<ReportedAddress> all;
    for (std::size_t responder = 0; responder < snapshot.responderCount(); ++responder) {
        const poller::ViewRow* row = snapshot.row(member, responder);
        // Skip a member list whose sender could not be identified. Only the reports of peers count
        // here, and that list may be the member's own.
        if (!row || row->state == wire::NodeState::Dead || row->state == wire::NodeState::Left ||
            snapshot.view(responder).observer.empty()) {
            continue;
        }
        auto entry = std::find_if(all.begin(), all.end(), [row](const ReportedAddress& known) {
            return known.address.isSameAddress(row->identity->address());
        });
        if (entry == all.end()) {
            entry = all.insert(all.end(), ReportedAddress{row->identity->address(), {}, {}});
        }
        entry->reporters.push_back(snapshot.responderName(responder));
    }
    std::stable_sort(all.begin(), all.end(),
                     [](const ReportedAddress& a, const ReportedAddress& b) {
                         return a.reporters.size() > b.reporters.size();
                     });
    return all;
}

std::optional<base::Endpoint> advertisedAddress(const ClusterSnapshot& snapshot,
                                                std::size_t member) {
    const ViewMatrix& matrix = snapshot.matrix();
    const auto column = matrix.selfColumn(member);
    const poller::ViewRow* selfRow = column ? matrix.row(member, *column) : nullptr;
    return selfRow ? std::optional(selfRow->identity->address()) : std::nullopt;
}

bool hasSharedAddress(const ClusterSnapshot& snapshot, const AddressHistory& names,
                      std::size_t member) {
    if (names.isShared(snapshot.status(member).address())) {
        return true;
    }
    const auto addressOf = [&snapshot](std::size_t row) {
        return advertisedAddress(snapshot, row).value_or(snapshot.status(row).address());
    };
    const base::Endpoint address = addressOf(member);
    for (std::size_t other = 0; other < snapshot.memberCount(); ++other) {
        const Verdict verdict = snapshot.verdict(other);
        if (other != member && verdict != Verdict::Dead && verdict != Verdict::Left &&
            addressOf(other).isSameAddress(address)) {
            return true;
        }
    }
    return false;
}

bool detectAddressCollision(const ClusterSnapshot& snapshot, std::size_t member,
                            std::vector<Finding>& out) {
    const std::string_view name = snapshot.memberName(member);
    const std::optional<base::Endpoint> advertised = advertisedAddress(snapshot, member);
    const base::Endpoint* address = advertised ? respondingAddress(snapshot, name) : nullptr;
    if (!address || advertised->isSameAddress(*address)) {
        return false;
    }
    for (const std::size_t other : snapshot.nontrivialRows()) {
        const std::string_view otherName = snapshot.memberName(other);
        const base::Endpoint* otherAddress = respondingAddress(snapshot, otherName);
        if (other == member || !otherAddress || !advertised->isSameAddress(*otherAddress)) {
            continue;
        }
        const auto otherAdvertised = advertisedAddress(snapshot, other);
        if (otherAdvertised && otherAdvertised->isSameAddress(*address)) {
            const bool first = name < otherName;
            out.push_back(makeSwappedAddressFinding(
                first ? name : otherName, first ? otherName : name,
                first ? *advertised : *otherAdvertised, first ? *otherAdvertised : *advertised));
            return true;
        }
        // The member advertises the address at which the other node responded. Do not report a
        // duplicate address yet if that response predates the last change of the member's own
        // entry, because the other node may have moved since.
        const ViewMatrix& matrix = snapshot.matrix();
        const auto column = matrix.findObserver(otherName);
        if (!snapshot.isOneShot() && column &&
            matrix.view(*column)->requestedAt <
                matrix.reportStartTime(member, *matrix.findObserver(name))) {
            return true;
        }
        out.push_back(
            makeDuplicateAddressFinding(*advertised, {std::string(name), std::string(otherName)})
                .evidence(phrase("{0} advertises {1} but responds at {2}", name,
                                 advertised->toString(), address->toString()))
                .build());
        return true;
    }
    return false;
}

Finding makeSwappedAddressFinding(std::string_view a, std::string_view b,
                                  const base::Endpoint& addressOfB,
                                  const base::Endpoint& addressOfA) {
    FindingBuilder finding(CauseCode::SwappedAddresses, Severity::Critical,
                           std::string(a) + "|" + std::string(b));
    return finding.text(phrase("Swapped advertise addresses: {0} and {1}", a, b))
        .evidence(
            phrase("{0} responds at {1}, which is advertised by {2}", b, addressOfB.toString(), a))
        .evidence(
            phrase("{0} responds at {1}, which is advertised by {2}", a, addressOfA.toString(), b))
        .advice(phrase("Set each node's advertise address to the address of its own host."))
        .culprit(a)
        .culprit(b)
        .build();
}

FindingBuilder makeDuplicateAddressFinding(const base::Endpoint& address,
                                           const std::vector<std::string>& names) {
    FindingBuilder finding(CauseCode::DuplicateAddress, Severity::Critical, address.toString());
    finding
        .text(phrase("Duplicate address: {2} is used by {0} hosts ({1})", names.size(),
                     formatList(names), address.toString()))
        .advice(phrase("Assign a unique address to each host. Do not remove the nodes, because "
                       "they are still running."));
    for (const std::string& name : names) {
        finding.culprit(name);
    }
    return finding;
}

}  // namespace swimscope::diagnosis
