#include "engine/diagnosis/state/addresses.h"

#include <algorithm>

namespace swimscope::diagnosis {

base::Endpoint ownAddress(const ClusterSnapshot& snapshot, std::size_t member) {
    const ViewMatrix& matrix = snapshot.matrix();
    const auto column = matrix.selfColumn(member);
    const poller::ViewRow* selfRow = column ? matrix.row(member, *column) : nullptr;
    return selfRow ? selfRow->identity->address() : snapshot.status(member).address();
}

bool hasSharedAddress(const ClusterSnapshot& snapshot, const AddressHistory& names,
                      std::size_t member) {
    if (names.isShared(snapshot.status(member).address())) {
        return true;
    }
    const base::Endpoint address = ownAddress(snapshot, member);
    const auto sharesAddress = [&](std::size_t other) {
        const Verdict verdict = snapshot.verdict(other);
        return other != member && verdict != Verdict::Dead && verdict != Verdict::Left &&
               ownAddress(snapshot, other) == address;
    };
    // The index covers the listed addresses. Only a polled node can report another one.
    return std::ranges::any_of(snapshot.memberIndex().addressCollisions, sharesAddress) ||
           std::ranges::any_of(snapshot.nontrivialRows(), sharesAddress);
}

}  // namespace swimscope::diagnosis
