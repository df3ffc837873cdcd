#include "engine/diagnosis/evidence/evidence.h"

namespace swimscope::diagnosis {

void collectApplicationEvidence(const Observations&, Evidence&) {}

}  // namespace swimscope::diagnosis
