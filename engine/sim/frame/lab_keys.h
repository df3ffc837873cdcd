#pragma once

#include <cstdint>
#include <vector>

#include "engine/base/bytes.h"
#include "engine/wire/keyring.h"

namespace swimscope::sim {

/// The gossip encryption keys of a node. Each key is shown as a number (1, 2, ...) that is the same
/// on all nodes, so the key itself is not exposed. Empty if the node is not running, does not
/// encrypt, or is a user's own program, which the lab cannot inspect.
struct LabKeys {
    /// ID of the primary key, or 0 if there is none.
    std::uint32_t primary = 0;
    /// IDs of all installed keys in ascending order, including the primary key.
    std::vector<std::uint32_t> installed;

    bool operator==(const LabKeys&) const = default;
};

/// Assigns a number to each gossip key, starting at 1, in the order in which the keys appear in a
/// cluster. The numbers are never reused and reveal nothing about the keys.
class KeyNumbers {
public:
    /// Returns the numbers of a keyring's keys. Keys that have no number yet are assigned one, in
    /// keyring order.
    LabKeys assignNumbers(const wire::Keyring& ring);
    /// Assigns numbers to the keys of `other` that have no number here yet, in the order in which
    /// `other` stores them.
    void merge(const KeyNumbers& other);

private:
    std::uint32_t assignNumber(const base::Bytes& key);

    std::vector<base::Bytes> m_keys;
};

}  // namespace swimscope::sim
