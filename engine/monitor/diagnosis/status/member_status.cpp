#include "engine/monitor/diagnosis/status/member_status.h"

namespace swimscope::diagnosis {

bool NodeEvaluation::operator==(const NodeEvaluation&) const = default;

MemberStatus::MemberStatus(wire::IdentityRef identity, NodeEvaluation evaluation)
    : MemberStatus(std::move(identity), base::Ref<NodeEvaluation>::make(std::move(evaluation))) {}

}  // namespace swimscope::diagnosis
