#pragma once

#include <string>
#include <string_view>

#include "engine/monitor/session/remote/message.h"

/// Converts between a Message and the Frame of proto/remote.proto. Thread-safe.
namespace swimscope::session::remote {

std::string encodeFrame(Message message);
/// Decodes untrusted bytes. Fails if they are malformed, a value is out of range or the message
/// exceeds kMaxStructuredBytes.
base::Result<Message> decodeFrame(std::string_view bytes);

}  // namespace swimscope::session::remote
