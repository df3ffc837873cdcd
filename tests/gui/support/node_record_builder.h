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

}  // namespace swimscope::gui::test
