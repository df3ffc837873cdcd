#pragma once

#include <span>

#include "engine/common/base/result.h"
#include "engine/node/swim/membership/member_table.h"
#include "engine/node/wire/message.h"

namespace swimscope::swim {

/// Checks that all nodes in both lists have compatible protocol and delegate versions (protocol.md
/// 4.9). Called before every push/pull merge. As in memberlist, one incompatible node, dead or
/// alive, fails the merge, and the error message is the same.
base::Status checkVersions(std::span<const wire::PushNodeState> remote, const MemberTable& local);
base::Status checkVersions(const MemberTable& remote, const MemberTable& local);

}  // namespace swimscope::swim
