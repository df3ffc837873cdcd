#include "engine/cli/terminal/payload_options.h"

#include <charconv>
#include <utility>

namespace swimscope::cli {

base::Status PayloadOptions::set(std::string_view name, std::string_view value) {
    if (name == "--format") {
        syntax = app_protocols::parseSyntaxName(value);
        if (!syntax) {
            return base::Error{
                base::phrase("Invalid format: expected text, hex, json, msgpack, protobuf or gob")};
        }
    } else if (name == "--sample") {
        sample.clear();
        if (!base::fromHex(value, sample) || !app_protocols::toOuterSource(sample)) {
            return base::Error{base::phrase(
                "Invalid sample: expected a JSON, msgpack, protobuf or gob payload in hex")};
        }
    } else {
        const char* end = value.data() + value.size();
        const auto parsed = std::from_chars(value.data(), end, typeByte.emplace());
        if (parsed.ec != std::errc() || parsed.ptr != end) {
            return base::Error{base::phrase("Invalid type byte: expected a number from 0 to 255")};
        }
    }
    return {};
}

base::Result<app_protocols::EncodedPayload> PayloadOptions::encode(std::string text) const {
    app_protocols::PayloadSource source =
        app_protocols::toOuterSource(sample).value_or(app_protocols::PayloadSource());
    const app_protocols::PayloadSource received = source;
    source.syntax = syntax.value_or(source.syntax);
    source.text = std::move(text);
    if (typeByte) {
        source.typeByte = typeByte;
    }
    if (source == received) {
        // Encoding could reorder the type definitions of gob.
        return app_protocols::EncodedPayload{sample};
    }
    app_protocols::EncodedPayload encoded = app_protocols::encodePayload(source);
    if (!encoded.error.empty()) {
        return base::Error{encoded.error};
    }
    return encoded;
}

const char* PayloadOptions::contentType() const {
    using Syntax = app_protocols::PayloadSource::Syntax;
    const bool isText = syntax.value_or(Syntax::Text) == Syntax::Text || syntax == Syntax::Json;
    return isText && !typeByte && sample.empty() ? "text/plain" : "application/octet-stream";
}

}  // namespace swimscope::cli
