#include "engine/diagnosis/evidence/evidence.h"

namespace swimscope::diagnosis {

void collectLifecycleEvidence(const Observations&, Evidence& evidence) {
    for (auto& [member, node] : evidence.nodes) {
        node.facts.add(Fact::VerdictDead, node.status.verdict() == Verdict::Dead);
    }
}

}  // namespace swimscope::diagnosis
