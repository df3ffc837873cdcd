#pragma once

#include <chrono>
#include <cstddef>
#include <string>
#include <string_view>

#include "engine/common/base/random.h"
#include "engine/common/base/time.h"
#include "engine/node/app_protocols/envelope/envelope.h"

namespace swimscope::app_protocols {

/// Creates an envelope with a new random ID.
app_protocols::Envelope makeEnvelope(base::Random& random, const std::string& sender,
                                     base::BytesView payload, std::string_view contentType,
                                     base::WallTime wallClock);

/// Returns the largest payload size whose envelope fits in `capacity` bytes, or 0 if none fits.
std::size_t maxEnvelopePayload(std::size_t capacity, const std::string& sender,
                               std::string_view contentType, bool rebroadcast);

}  // namespace swimscope::app_protocols
