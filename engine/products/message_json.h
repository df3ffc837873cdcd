#pragma once

#include <optional>
#include <string>

#include "engine/common/base/format.h"
#include "engine/common/msgpack/writer.h"

/// A product converts a protobuf message to JSON by way of msgpack
/// (payload::msgpackToJson()), so that one JSON writer serves all formats.
namespace swimscope::products {

inline std::string formatRecordTime(std::optional<base::WallTime> time) {
    return time ? base::formatTime(*time, base::TimeStyle::Utc) : std::string();
}

/// Writes each record with `pack`, or `raw` if the records could not be decoded.
void packRecords(msgpack::Writer& writer, const auto& records, const auto& pack,
                 base::BytesView raw) {
    if (!records) {
        writer.writeBytes(raw);
        return;
    }
    writer.writeArrayHeader(records->size());
    for (const auto& record : *records) {
        pack(writer, record);
    }
}

}  // namespace swimscope::products
