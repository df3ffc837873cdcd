#include "engine/diagnosis/evidence/evidence.h"

namespace swimscope::diagnosis {

void collectIdentityEvidence(const Observations&, Evidence&) {}

}  // namespace swimscope::diagnosis
