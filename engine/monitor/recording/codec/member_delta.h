#pragma once

#include "engine/monitor/recording/codec/mapper.h"

/// The difference between the members and the view matrices of two statuses. The comments on
/// pb::MemberDelta and pb::MatrixDelta specify the format. Both functions update
/// Mapper::Tables::members, which must belong to `before`.
namespace swimscope::recording::codec {

void encodeMembersAndMatrix(Mapper& mapper, pb::StatusDelta& pb,
                            const diagnosis::ClusterStatus& before,
                            const diagnosis::ClusterStatus& after);
/// `after` must start as a copy of `before`. Unchanged members keep their references.
void decodeMembersAndMatrix(Mapper& mapper, const pb::StatusDelta& pb,
                            const diagnosis::ClusterStatus& before,
                            diagnosis::ClusterStatus& after);

}  // namespace swimscope::recording::codec
