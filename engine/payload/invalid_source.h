#pragma once

#include "engine/payload/payload_source.h"

namespace swimscope::payload {

/// Returns true if the text of `source`, which encodePayload() rejects, appears to be in the
/// notation of notation.h. A peer would not understand such text if it were sent literally.
/// Accepts untrusted input and is thread-safe.
///
/// The parser stops at the first error, so this function searches the whole text instead. It finds
/// a call with a string argument, or a container that remains from a decoded payload.
bool hasNotationFragments(const PayloadSource& source);

}  // namespace swimscope::payload
