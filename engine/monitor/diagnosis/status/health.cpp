#include "engine/monitor/diagnosis/status/health.h"

namespace swimscope::diagnosis {

const char* healthName(Health health) {
    switch (health) {
        case Health::Critical:
            return "critical";
        case Health::Warning:
            return "warning";
        case Health::Converging:
            return "converging";
        case Health::Incomplete:
            return "incomplete";
        case Health::Alone:
            return "alone";
        case Health::Healthy:
            break;
    }
    return "healthy";
}

}  // namespace swimscope::diagnosis
