#include "engine/node/app_protocols/serf/serf_status.h"

namespace swimscope::app_protocols {

const char* serfStatusName(SerfStatus status) {
    switch (status) {
        case SerfStatus::Alive:
            return "alive";
        case SerfStatus::Leaving:
            return "leaving";
        case SerfStatus::Left:
            return "left";
        case SerfStatus::Failed:
            return "failed";
    }
    return "unknown";
}

std::optional<SerfStatus> parseSerfStatus(std::string_view name) {
    using enum SerfStatus;
    for (const SerfStatus status : {Alive, Leaving, Left, Failed}) {
        if (name == serfStatusName(status)) {
            return status;
        }
    }
    return std::nullopt;
}

}  // namespace swimscope::app_protocols
