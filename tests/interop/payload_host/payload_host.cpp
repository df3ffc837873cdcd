// Shows and encodes payloads for gopeer/notation.go until the input ends. Each input line is
// "show|encode copy|preview|editor :PAYLOAD :TEXT", with both arguments in hex. `encode` takes the
// payload as its sample. "schema TYPE : :PATH" assigns a type to all later payloads. Each output
// line is "ok HEX" or "error REASON".
#include <iostream>
#include <string>

#include "engine/payload/payload.h"
#include "engine/payload/payload_source.h"
#include "engine/payload/schema_files.h"

using namespace swimscope;

namespace {

constexpr std::size_t kUnlimitedChars = 1'000'000;

payload::PayloadSchema g_schema;

payload::PayloadSource openEditor(base::BytesView payload) {
    return payload::indentSource(payload::toReadableSource(payload, g_schema), g_schema);
}

std::string show(const std::string& view, base::BytesView payload) {
    if (view == "editor") {
        return openEditor(payload).text;
    }
    if (view == "preview") {
        return payload::previewPayloadTree(payload, kUnlimitedChars, g_schema).english();
    }
    return payload::toSelfContainedText(payload, json::Layout::Compact, g_schema);
}

std::string encode(const payload::PayloadSource& source) {
    const auto encoded = payload::encodePayload(source, g_schema);
    return encoded ? "ok " + base::toHex(encoded->bytes)
                   : "error " + encoded.error().text.english();
}

std::string encodeText(const std::string& view, const base::Bytes& sample, std::string text) {
    if (view == "editor") {
        payload::PayloadSource source = openEditor(sample);
        source.text = std::move(text);
        return encode(source);
    }
    const auto source =
        payload::readPayloadSource(std::move(text), {.sample = sample, .schema = g_schema});
    return source ? encode(*source) : "error " + source.error().text.english();
}

}  // namespace

int main() {
    std::string command;
    std::string view;
    std::string payloadHex;
    std::string textHex;
    while (std::cin >> command >> view >> payloadHex >> textHex) {
        base::Bytes payload;
        base::Bytes text;
        if (!base::fromHex(payloadHex, payload) || !base::fromHex(textHex, text)) {
            return 2;
        }
        if (command == "schema") {
            const auto loaded = payload::loadSchema({std::string(base::asText(text))}, {view});
            g_schema.schema = loaded.schema;
            const std::string error = loaded.firstError().english();
            std::cout << (error.empty() ? "ok " : "error " + error) << std::endl;
        } else if (command == "show") {
            std::cout << "ok " << base::toHex(base::asBytes(show(view, payload))) << std::endl;
        } else {
            std::cout << encodeText(view, payload, std::string(base::asText(text))) << std::endl;
        }
    }
    return 0;
}
