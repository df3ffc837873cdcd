#include "engine/node/app_protocols/delivery.h"

#include "engine/common/base/format.h"
#include "engine/node/app_protocols/limits.h"

namespace swimscope::app_protocols {

base::Status checkQuery(const UserQuery& query) {
    if (query.name.empty()) {
        return base::Error{base::phrase("Cannot send: the query has no name.")};
    }
    if (query.name.starts_with("_serf_")) {
        return base::Error{
            base::phrase("Cannot send: query names that start with _serf_ are reserved for Serf.")};
    }
    if (query.timeout <= base::Duration::zero() || query.timeout > kMaxQueryTimeout) {
        return base::Error{
            base::phrase("Invalid query timeout: expected a positive time of at most {0}",
                         base::formatDuration(kMaxQueryTimeout))};
    }
    return {};
}

}  // namespace swimscope::app_protocols
