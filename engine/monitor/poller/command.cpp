#include "engine/monitor/poller/command.h"

namespace swimscope::poller {

SWIMSCOPE_DEFINE_VARIANT(PollerCommand);

}  // namespace swimscope::poller
