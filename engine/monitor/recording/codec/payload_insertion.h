#pragma once

#include <optional>

#include "engine/common/base/bytes.h"
#include "engine/common/base/result.h"
#include "engine/monitor/events/message_record.h"

namespace swimscope::recording {

/// Returns `segment` with `payloads` in the messages that were recorded without theirs, or nullopt
/// if it has no such message. Gossip keys are withheld, as in any recording.
base::Result<std::optional<base::Bytes>> insertPayloads(base::BytesView segment,
                                                        const events::MessagePayloads& payloads);

}  // namespace swimscope::recording
