#pragma once

#include <cstddef>
#include <map>

#include "engine/common/base/bytes.h"

namespace swimscope::capture {

/// Joins pieces that arrive in any order and may overlap. A byte does not change once it is
/// contiguous. A gap uses no memory.
class ReassemblyBuffer {
public:
    void insert(std::size_t offset, base::BytesView piece);
    /// Returns the bytes from offset 0 to the first gap.
    base::BytesView contiguous() const { return m_contiguous; }
    /// Returns the approximate number of allocated bytes.
    std::size_t memory() const;

private:
    void extend(std::size_t offset, base::BytesView piece);

    base::Bytes m_contiguous;
    /// The pieces after the first gap, by offset.
    std::map<std::size_t, base::Bytes> m_pending;
    std::size_t m_pendingBytes = 0;
};

}  // namespace swimscope::capture
