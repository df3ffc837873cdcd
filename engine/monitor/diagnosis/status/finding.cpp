#include "engine/monitor/diagnosis/status/finding.h"

namespace swimscope::diagnosis {

const char* severityName(Severity severity) {
    switch (severity) {
        case Severity::Info:
            return "info";
        case Severity::Warning:
            return "warning";
        case Severity::Critical:
            break;
    }
    return "critical";
}

const char* findingStateName(FindingState state) {
    switch (state) {
        case FindingState::Pending:
            return "pending";
        case FindingState::Active:
            return "active";
        case FindingState::Resolved:
            break;
    }
    return "resolved";
}

}  // namespace swimscope::diagnosis
