#include "engine/node/swim/command.h"

namespace swimscope::swim {

SWIMSCOPE_DEFINE_VARIANT(Command);

}  // namespace swimscope::swim
