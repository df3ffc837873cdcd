#include "engine/programs/options/field_options.h"

#include <cstdio>

#include "engine/monitor/filter/message_filter.h"

namespace swimscope::options {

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
