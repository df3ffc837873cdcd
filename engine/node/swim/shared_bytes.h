#pragma once

#include "engine/common/base/bytes.h"
#include "engine/common/base/ref.h"

namespace swimscope::swim {

/// An encoded message that several queues or queue entries can share.
using SharedBytes = base::Ref<base::Bytes>;

}  // namespace swimscope::swim
