#include "engine/node/app_protocols/message_kind.h"

#include <initializer_list>
#include <set>

#include "engine/common/msgpack/unpacker.h"
#include "engine/node/app_protocols/serf/serf_codec.h"

namespace swimscope::app_protocols {

namespace {

using FieldNames = std::initializer_list<std::string_view>;

bool hasAllFields(base::BytesView body, FieldNames required) {
    std::set<std::string_view> missing(required);
    msgpack::Unpacker reader(body);
    reader.readMap([&](std::string_view field) {
        missing.erase(field);
        return reader.skip();
    });
    return missing.empty();
}

}  // namespace

bool looksLikeSerfMessage(base::BytesView bytes) {
    if (bytes.empty()) {
        return false;
    }
    const base::BytesView body = bytes.subspan(1);
    switch (static_cast<SerfType>(bytes[0])) {
        case SerfType::Leave:
            return hasAllFields(body, {"LTime", "Node"}) && decodeSerfLeave(body);
        case SerfType::Join:
            return hasAllFields(body, {"LTime", "Node"}) && decodeSerfJoin(body);
        case SerfType::UserEvent:
            return hasAllFields(body, {"LTime", "Name"}) && decodeSerfUserEvent(body);
        case SerfType::Query:
            return hasAllFields(body, {"LTime", "ID", "Name"}) && decodeSerfQuery(body);
        case SerfType::QueryResponse:
            return hasAllFields(body, {"LTime", "ID", "From"}) && decodeSerfQueryResponse(body);
        case SerfType::Relay:
            return hasAllFields(body, {"DestAddr"}) && decodeSerfRelay(body);
        case SerfType::PushPull:
        case SerfType::ConflictResponse:
        case SerfType::KeyRequest:
        case SerfType::KeyResponse:
            return false;
    }
    return false;
}

std::string describeContentType(std::string_view contentType) {
    if (contentType.starts_with("text/")) {
        return "text";
    }
    if (contentType == "application/json") {
        return "JSON";
    }
    if (contentType.empty() || contentType == "application/octet-stream") {
        return "bytes";
    }
    return std::string(contentType);
}

}  // namespace swimscope::app_protocols
