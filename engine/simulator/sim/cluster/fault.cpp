#include "engine/simulator/sim/cluster/fault.h"

namespace swimscope::sim {

SWIMSCOPE_DEFINE_VARIANT(Fault);

}  // namespace swimscope::sim
