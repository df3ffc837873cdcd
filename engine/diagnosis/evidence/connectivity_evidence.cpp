#include "engine/diagnosis/evidence/evidence.h"

namespace swimscope::diagnosis {

void collectConnectivityEvidence(const Observations& observed, Evidence& evidence) {
    evidence.cluster.add(Fact::GroupsDiverged, observed.partitions.isPartitioned());
}

}  // namespace swimscope::diagnosis
