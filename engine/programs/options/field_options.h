#pragma once

#include "engine/monitor/filter/filter.h"
#include "engine/payload/schema_files.h"
#include "engine/programs/options/given_settings.h"
#include "engine/programs/options/parser.h"

/// The options that concern the fields of payloads.
namespace swimscope::options {

/// Loads the files and the types of --proto and --proto-type, and prints the warnings to standard
/// error. Rejects the command line after an error.
payload::LoadedSchema loadGivenSchema(const GivenSettings& given);
/// With a schema, encodes the metadata and the ack payload if their text names a format. Rejects
/// invalid text.
void encodeLocalPayloads(const payload::SchemaRef& schema, session::LiveSettings& settings);

/// Adds --filter. `messageFilter` must outlive the parse.
void addMessageFilter(CLI::App& app, filter::Filter& messageFilter);

}  // namespace swimscope::options
