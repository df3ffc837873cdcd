#include "engine/monitor/diagnosis/input/saved_member.h"

#include <utility>

#include "engine/node/app_protocols/json_marker.h"
#include "engine/node/app_protocols/member_role.h"

namespace swimscope::diagnosis {

std::optional<SavedMember> saveMember(const MemberStatus& member, base::WallTime since,
                                      std::string successor) {
    base::Bytes meta = base::toBytes(member.identity()->meta());
    if (member.runsSwimscope()) {
        if (app_protocols::isSwimscope(meta)) {
            return std::nullopt;
        }
        meta = base::toBytes(std::string(app_protocols::kSwimscopeJsonPrefix) + "}");
    }
    return SavedMember{std::string(member.name()),
                       member.address(),
                       member.verdict(),
                       since,
                       member.isStartTimeEstimated(),
                       std::move(meta),
                       member.isAcknowledged(),
                       std::move(successor)};
}

bool isSwimscopeNode(const SavedMember& member) {
    return app_protocols::isSwimscope(member.meta);
}

}  // namespace swimscope::diagnosis
