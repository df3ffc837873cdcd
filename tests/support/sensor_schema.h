#pragma once

#include <stdexcept>
#include <string>
#include <vector>

#include "engine/payload/payload_source.h"
#include "engine/payload/schema_files.h"
#include "tests/support/scratch_folder.h"

namespace swimscope::test {

inline constexpr const char* kSensorProto = R"(syntax = "proto3";
package home;
import "google/protobuf/duration.proto";
import "google/protobuf/timestamp.proto";
message Reading {
  enum Unit { KELVIN = 0; CELSIUS = 1; }
  string room = 1;
  sint32 temp = 2;
  Unit unit = 3;
  fixed64 id = 4;
  optional int32 battery = 5;
  repeated int32 samples = 6;
  map<string, int64> counters = 7;
  google.protobuf.Timestamp at = 8;
  google.protobuf.Duration ttl = 9;
  oneof origin { string host = 10; uint32 port = 11; }
  bool is_stale = 12;
}
message Envelope { uint32 kind = 1; bytes body = 2; }
message State { repeated Reading readings = 1; }
message Name { string name = 1; }
)";

/// Returns the schema of kSensorProto.
inline payload::SchemaRef loadSensorSchema(const std::vector<std::string>& assignments) {
    const ScratchFolder folder;
    const payload::LoadedSchema loaded =
        payload::loadSchema({folder.write("sensor.proto", kSensorProto)}, assignments);
    if (!loaded.firstError().empty()) {
        throw std::runtime_error(loaded.firstError().english());
    }
    return loaded.schema;
}

/// Returns the payload for valid self-contained text.
inline base::Bytes encodeNotation(const std::string& text, const payload::SchemaRef& schema = {}) {
    auto encoded = payload::readPayloadSource(text, {.schema = {schema}})
                       .and_then([&](const payload::PayloadSource& source) {
                           return payload::encodePayload(source, {schema});
                       });
    if (!encoded) {
        throw std::runtime_error(encoded.error().text.english());
    }
    return std::move(encoded->bytes);
}

}  // namespace swimscope::test
