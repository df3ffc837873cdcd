#include "engine/programs/cli/terminal/payload_options.h"

#include <charconv>
#include <chrono>
#include <utility>

namespace swimscope::cli {

base::Status PayloadOptions::set(std::string_view name, std::string_view value) {
    if (name == "--format") {
        source.syntax = payload::parseSyntaxName(value);
        if (!source.syntax) {
            return base::Error{
                base::phrase("Invalid format: expected text, hex, json, msgpack, protobuf or gob")};
        }
    } else if (name == "--sample") {
        PayloadOptions format{{.schema = source.schema}};
        if (!payload::namesPayloadFormat(value)) {
            format.source.syntax = payload::PayloadSource::Syntax::Hex;
        }
        const base::Result<base::Bytes> sample = format.encode(std::string(value));
        source.sample = sample ? *sample : base::Bytes();
        if (!payload::toOuterSource(source.sample)) {
            return base::Error{base::phrase(
                "Invalid sample: expected a JSON, msgpack, protobuf or gob payload in hex")};
        }
    } else {
        const char* end = value.data() + value.size();
        const auto parsed = std::from_chars(value.data(), end, source.typeByte.emplace());
        if (parsed.ec != std::errc() || parsed.ptr != end) {
            return base::Error{base::phrase("Invalid type byte: expected a number from 0 to 255")};
        }
    }
    return {};
}

base::Result<base::Bytes> PayloadOptions::encode(const std::string& text) const {
    const auto input = payload::readPayloadSource(text, source);
    if (!input) {
        return base::Error{input.error().text};
    }
    auto encoded = payload::encodePayload(*input, source.schema, std::chrono::system_clock::now());
    if (!encoded) {
        return base::Error{encoded.error().text};
    }
    return std::move(encoded->bytes);
}

}  // namespace swimscope::cli
