#pragma once

#include <utility>

#include "gui/models/nodes/node_record.h"

namespace swimscope::gui::test {

/// Returns the record of an alive node.
inline NodeRecord makeNodeRecord(const wire::IdentityView& identity = {},
                                 diagnosis::NodeEvaluation evaluation = {}) {
    evaluation.nodeVerdict = {diagnosis::Verdict::Alive};
    return NodeRecord(
        diagnosis::MemberStatus(wire::Identity::create(identity), std::move(evaluation)));
}

inline void setVerdict(NodeRecord& record, diagnosis::NodeVerdict verdict) {
    diagnosis::NodeEvaluation evaluation = *record.status.evaluation();
    evaluation.nodeVerdict = verdict;
    record.status = {record.status.identity(), std::move(evaluation)};
}

}  // namespace swimscope::gui::test
