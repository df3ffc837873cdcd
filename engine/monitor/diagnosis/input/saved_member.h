#pragma once

#include <optional>
#include <string>

#include "engine/monitor/diagnosis/input/input.h"
#include "engine/monitor/diagnosis/status/member_status.h"

namespace swimscope::diagnosis {

/// Returns the state that a later session needs for `member`, whose verdict began at `since`.
///
/// A node that Swimscope ran is saved only if its metadata does not identify it, as with raw
/// metadata. Swimscope's marker then replaces that metadata, so that isSwimscopeNode() is true.
std::optional<SavedMember> saveMember(const MemberStatus& member, base::WallTime since,
                                      std::string successor);

/// Returns true if Swimscope ran the node. Such a node does not identify a cluster, is not polled,
/// and is restored only if the cluster still has an entry for it.
bool isSwimscopeNode(const SavedMember& member);

}  // namespace swimscope::diagnosis
