#pragma once

#include <string>
#include <string_view>

#include "engine/diagnosis/state/cluster_snapshot.h"

namespace swimscope::diagnosis {

/// Returns the product that a node runs, or an empty string if it is unknown. Uses a peer's product
/// if the node is a Swimscope node or its metadata does not identify one.
inline std::string findNodeProduct(const ClusterSnapshot& snapshot, const MemberStatus& status) {
    const MemberStatus* source = &status;
    const auto isKnown = [&source] {
        return source && !source->isSwimscopeNode() && !source->role()->product.empty();
    };
    for (std::size_t peer = 0; !isKnown() && peer < snapshot.responderCount(); ++peer) {
        source = findStatus(snapshot, snapshot.responderName(peer));
    }
    return isKnown() ? source->role()->product : std::string();
}

}  // namespace swimscope::diagnosis
