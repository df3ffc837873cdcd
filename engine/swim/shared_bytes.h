#pragma once

#include "engine/base/bytes.h"
#include "engine/base/ref.h"

namespace swimscope::swim {

/// A message that several queues, or several places of one, hold at the same time.
using SharedBytes = base::Ref<base::Bytes>;

}  // namespace swimscope::swim
