#include "engine/diagnosis/state/addresses.h"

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
    for (std::size_t other = 0; other < snapshot.memberCount(); ++other) {
        const Verdict verdict = snapshot.verdict(other);
        if (other != member && verdict != Verdict::Dead && verdict != Verdict::Left &&
            ownAddress(snapshot, other) == address) {
            return true;
        }
    }
    return false;
}

}  // namespace swimscope::diagnosis
