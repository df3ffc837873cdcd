#pragma once

#include "engine/monitor/recording/codec/row_changes.h"

/// The difference between two view matrices; see pb::MatrixDelta. `origins` describes their rows.
namespace swimscope::recording::codec {

void encodeMatrix(Mapper& mapper, pb::MatrixDelta& pb, const diagnosis::ViewMatrix& before,
                  const diagnosis::ViewMatrix& after, const RowOrigins& origins);

/// The members that a status adds and removes, each sorted by name.
struct MemberChanges {
    std::vector<wire::IdentityRef> inserted;
    std::vector<std::string> removed;
};

/// `after` must start as a copy of `before`.
void decodeMatrix(Mapper& mapper, const pb::MatrixDelta& pb, const diagnosis::ViewMatrix& before,
                  diagnosis::ViewMatrix& after, const RowOrigins& origins,
                  const MemberChanges& members);

}  // namespace swimscope::recording::codec
