#include "engine/monitor/session/command.h"

namespace swimscope::session {

SWIMSCOPE_DEFINE_VARIANT(SessionCommand);

}  // namespace swimscope::session
