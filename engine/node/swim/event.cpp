#include "engine/node/swim/event.h"

namespace swimscope::swim {

SWIMSCOPE_DEFINE_VARIANT(Event);

}  // namespace swimscope::swim
