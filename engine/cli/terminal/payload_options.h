#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

#include "engine/app_protocols/payload/payload_source.h"
#include "engine/base/result.h"

namespace swimscope::cli {

/// The options that select the encoding of a payload, in `send` and in the console.
struct PayloadOptions {
    /// Sets the option `name`, which must be one of kNames. Fails if `value` is invalid.
    base::Status set(std::string_view name, std::string_view value);
    /// Fails with the reason and its position in `text`. Otherwise the result has no error.
    base::Result<app_protocols::EncodedPayload> encode(std::string text) const;
    /// Returns the content type for an envelope.
    const char* contentType() const;

    static constexpr std::string_view kNames[] = {"--format", "--sample", "--type-byte"};
    /// Defaults to the format of `sample`, and otherwise to text.
    std::optional<app_protocols::PayloadSource::Syntax> syntax{};
    /// Defaults to that of `sample`.
    std::optional<std::uint8_t> typeByte{};
    /// A whole received payload.
    base::Bytes sample{};
};

}  // namespace swimscope::cli
