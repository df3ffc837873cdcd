#pragma once

#include <vector>

#include "engine/base/bytes.h"
#include "engine/session/lab.h"
#include "engine/wire/security.h"

namespace swimscope::session {

/// Decodes a UDP packet into its messages, with fields formatted for display. Data that cannot be
/// decoded yields an "unreadable" part with the reason.
std::vector<DecodedMessage> decodeMessageParts(base::BytesView packet,
                                               const wire::Security& security);

}  // namespace swimscope::session
