#pragma once

#include <optional>

#include "engine/monitor/events/message_record.h"
#include "engine/node/app_protocols/event.h"

namespace swimscope::diagnosis {
class Product;
}

/// Fills in the content of a peer's message: its delivery method, header and payload.
namespace swimscope::capture {

/// Moves the content out of `event`. Returns nullopt, and leaves `event` unchanged, if the event is
/// not a user's message, such as an ack or one of Serf's internal queries.
std::optional<events::MessageRecord> takeMessageContent(app_protocols::AppEvent& event);
/// Decodes a captured user message. Returns nullopt for Serf's protocol messages.
std::optional<events::MessageRecord> decodeMessageContent(base::BytesView bytes, bool isTcp);
/// Names the format or unwraps the event if `product` defines it.
void applyProductFormat(const diagnosis::Product& product, events::MessageRecord& message);

}  // namespace swimscope::capture
