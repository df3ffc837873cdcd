#pragma once

#include <cstdint>
#include <vector>

#include "engine/base/bytes.h"
#include "engine/wire/keyring.h"

namespace swimscope::sim {

/// The gossip keys of a node, by their numbers in the cluster. Both empty: it does not run, does
/// not encrypt, or is somebody else's program.
struct LabKeys {
    /// 0 for none.
    std::uint32_t primary = 0;
    /// Ascending; the one it writes with is among them.
    std::vector<std::uint32_t> installed;

    bool operator==(const LabKeys&) const = default;
};

/// Numbers keys in the order in which they came into a cluster, from 1 on. A number is never given
/// again, and says nothing about the key.
class KeyNumbers {
public:
    /// Keys that are new get the next numbers, in the order of the ring.
    LabKeys assignNumbers(const wire::Keyring& ring);
    /// Keys that only the other one knows get the next numbers, in its order.
    void merge(const KeyNumbers& other);

private:
    std::uint32_t assignNumber(const base::Bytes& key);

    std::vector<base::Bytes> m_keys;
};

}  // namespace swimscope::sim
