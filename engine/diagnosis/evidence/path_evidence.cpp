#include "engine/diagnosis/evidence/evidence.h"

namespace swimscope::diagnosis {

void collectPathEvidence(const Observations&, Evidence&) {}

}  // namespace swimscope::diagnosis
