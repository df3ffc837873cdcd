#include "engine/programs/options/field_options.h"

#include <cstdio>

#include "engine/monitor/filter/message_filter.h"
#include "engine/payload/payload_source.h"

namespace swimscope::options {

namespace {

void encodeNamedPayload(const std::string& option, const payload::PayloadSchema& schema,
                        std::optional<base::Bytes>& bytes) {
    const std::string text(bytes ? base::asText(*bytes) : "");
    if (!schema.schema || !payload::namesPayloadFormat(text)) {
        return;
    }
    auto encoded =
        payload::readPayloadSource(text).and_then([&schema](const payload::PayloadSource& source) {
            return payload::encodePayload(source, schema);
        });
    if (!encoded) {
        reject("Invalid " + option + ": " + encoded.error().text.english());
    }
    bytes = std::move(encoded->bytes);
}

}  // namespace

void encodeLocalPayloads(const payload::SchemaRef& schema, session::LiveSettings& settings) {
    encodeNamedPayload("--meta", {schema, payload::PayloadRole::Meta}, settings.meta);
    encodeNamedPayload("--ack-payload", {schema, payload::PayloadRole::Ack}, settings.ackPayload);
}

payload::LoadedSchema loadGivenSchema(const GivenSettings& given) {
    session::SettingValues values = given.values;
    payload::LoadedSchema loaded = payload::loadSchema(values["proto"], values["proto_type"]);
    for (const base::Phrase& warning : loaded.warnings) {
        std::fprintf(stderr, "Skipped a file. %s\n", warning.english().c_str());
    }
    if (!loaded.fileErrors.empty()) {
        reject(loaded.fileErrors.front().english());
    }
    if (!loaded.assignmentErrors.empty()) {
        reject(values["proto"].empty()
                   ? "--proto-type requires --proto"
                   : "Invalid --proto-type: " + loaded.assignmentErrors.front().english());
    }
    return loaded;
}

void addMessageFilter(CLI::App& app, filter::Filter& messageFilter) {
    const auto store = [&messageFilter](const std::string& text) {
        messageFilter = filter::Filter(text, filter::messageFields());
        if (!messageFilter.error().message.empty()) {
            reject("Invalid --filter: " + messageFilter.error().message.english());
        }
    };
    app.add_option_function<std::string>(
           "--filter", store,
           "Print only the messages that match, as in 'field.temp>90 from:db-1' (default: all)")
        ->type_name("EXPRESSION");
}

}  // namespace swimscope::options
