#pragma once

#include "engine/common/base/result.h"
#include "engine/node/app_protocols/event.h"

namespace swimscope::app_protocols {

/// Returns an error if the name or the timeout of `query` is invalid. Names that start with
/// "_serf_" are refused, because they select Serf's internal queries, such as key removal.
base::Status checkQuery(const UserQuery& query);

}  // namespace swimscope::app_protocols
