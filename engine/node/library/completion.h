#pragma once

#include <chrono>
#include <functional>
#include <string>
#include <utility>

#include "engine/node/swim/event.h"

namespace swimscope::library {

/// End of a wait on one of the application's threads.
using Deadline = std::chrono::steady_clock::time_point;

/// Receives the final result of an operation, on the background thread. Only a broadcast also
/// reports its progress; see UserBroadcasts.
using CompletionCallback = std::function<void(const swim::CommandResult&)>;

inline swim::CommandResult makeSuccess(base::LocalizedText text) {
    return {0, /*final=*/true, /*ok=*/true, std::move(text), {}};
}

inline swim::CommandResult makeFailure(const base::Error& error) {
    return {.ok = false, .text = error.text, .elapsed = std::nullopt, .cause = error};
}

inline swim::CommandResult makeFailure(base::ErrorCode code, const std::string& text) {
    return makeFailure({base::verbatim(text), code});
}

}  // namespace swimscope::library
