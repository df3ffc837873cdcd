#include "engine/monitor/session/live/monitor/join_input.h"

namespace swimscope::session {

SWIMSCOPE_DEFINE_VARIANT(JoinInput);

}  // namespace swimscope::session
