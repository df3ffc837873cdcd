#pragma once

#include <chrono>
#include <cstddef>
#include <string>
#include <string_view>

#include "engine/apps/envelope/envelope.h"
#include "engine/base/random.h"

namespace swimscope::apps {

/// One of our messages, with a fresh id.
apps::Envelope makeEnvelope(base::Random& random, const std::string& sender,
                            base::BytesView payload, std::string_view contentType,
                            std::chrono::system_clock::time_point wallClock);

/// The largest payload whose envelope fits `room` bytes; 0 when not even an empty one does.
std::size_t envelopeLimit(std::size_t capacity, const std::string& sender,
                          std::string_view contentType, bool rebroadcast);

}  // namespace swimscope::apps
