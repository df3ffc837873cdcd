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
    return names.isShared(snapshot.status(member).address()) ||
           snapshot.isAddressUsedByAnother(member);
}

}  // namespace swimscope::diagnosis
