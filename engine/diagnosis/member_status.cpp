#include "engine/diagnosis/member_status.h"

namespace swimscope::diagnosis {

bool Assessment::operator==(const Assessment&) const = default;

MemberStatus::MemberStatus(wire::IdentityRef identity, Assessment assessment)
    : MemberStatus(std::move(identity), base::Ref<Assessment>::make(std::move(assessment))) {}

}  // namespace swimscope::diagnosis
