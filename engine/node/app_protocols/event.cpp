#include "engine/node/app_protocols/event.h"

namespace swimscope::app_protocols {

SWIMSCOPE_DEFINE_VARIANT(AppEvent);

}  // namespace swimscope::app_protocols
