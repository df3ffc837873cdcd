#include "engine/monitor/diagnosis/rules/rule.h"

namespace swimscope::diagnosis {

/// Only a product can tell which parts of its state must be equal on all nodes.
Rule makeStateDivergedRule() {
    return {
        .code = "state-diverged",
        .severity = Severity::Warning,
        .cluster = {.excludedBy = {Fact::GroupsDisjoint}, .report = reportProductFindings},
        .probes = {Probe::Poll},
    };
}

}  // namespace swimscope::diagnosis
