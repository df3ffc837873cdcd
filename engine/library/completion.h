#pragma once

#include <functional>
#include <utility>

#include "engine/swim/event.h"

namespace swimscope::library {

/// Receives the final result of an operation, on the background thread.
using CompletionCallback = std::function<void(const swim::CommandResult&)>;

inline swim::CommandResult makeSuccess(base::LocalizedText text) {
    return {0, /*final=*/true, /*ok=*/true, std::move(text), {}};
}

inline swim::CommandResult makeFailure(base::LocalizedText text) {
    return {0, /*final=*/true, /*ok=*/false, std::move(text), {}};
}

}  // namespace swimscope::library
