#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

#include "engine/common/base/result.h"
#include "engine/payload/payload_source.h"

namespace swimscope::cli {

/// The options that select the encoding of a payload, in `send` and in the console.
struct PayloadOptions {
    /// Sets the option `name`, which must be one of kNames. Fails if `value` is invalid.
    base::Status set(std::string_view name, std::string_view value);
    /// Fails with the reason and its position in `text`. `now()` is the time of this call.
    base::Result<base::Bytes> encode(const std::string& text) const;

    static constexpr std::string_view kNames[] = {"--format", "--sample", "--type-byte"};
    payload::SourceOptions source{};
};

}  // namespace swimscope::cli
