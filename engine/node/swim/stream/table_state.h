#pragma once

#include <cstddef>

#include "engine/common/base/bytes.h"
#include "engine/common/io/action.h"
#include "engine/node/swim/membership/member_table.h"

namespace swimscope::swim {

/// The contents of a push/pull as a member table object instead of encoded bytes. Nodes in the same
/// process that use the same SharedPools, as in a simulation, exchange it to skip encoding and
/// decoding.
struct TableState final : io::Payload {
    TableState(bool joining, const MemberTable& rows, base::Bytes state);

    /// Returns the size of the equivalent uncompressed message: type, header, entries and user
    /// state.
    std::size_t size() const override { return wireSize; }

    bool join = false;
    MemberTable table;
    base::Bytes userState;
    std::size_t wireSize = 0;
};

}  // namespace swimscope::swim
