#include "engine/monitor/events/measurement.h"

namespace swimscope::events {

SWIMSCOPE_DEFINE_VARIANT(Measurement);

}  // namespace swimscope::events
