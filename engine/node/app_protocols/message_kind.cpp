#include "engine/node/app_protocols/message_kind.h"

#include <algorithm>
#include <initializer_list>
#include <set>

#include "engine/common/msgpack/unpacker.h"
#include "engine/node/app_protocols/serf/serf_codec.h"
#include "engine/node/app_protocols/serf/serf_keys.h"

namespace swimscope::app_protocols {

namespace {

using FieldNames = std::initializer_list<std::string_view>;

bool hasAllFields(base::BytesView body, FieldNames required) {
    std::set<std::string_view> missing(required);
    Unpacker reader(body);
    reader.readMap([&](std::string_view field) {
        missing.erase(field);
        return reader.skip();
    });
    return missing.empty();
}

/// Returns true if `body` has one of `keyFields`, and otherwise only `otherFields`. The map may be
/// truncated, because a part of a key is secret too.
bool hasKeyFields(base::BytesView body, FieldNames keyFields, FieldNames otherFields) {
    bool hasKey = false;
    bool hasForeignField = false;
    Unpacker reader(body);
    reader.readMap([&](std::string_view field) {
        if (std::ranges::count(keyFields, field) > 0) {
            hasKey = true;
        } else if (std::ranges::count(otherFields, field) == 0) {
            hasForeignField = true;
        }
        return reader.skip();
    });
    return hasKey && !hasForeignField;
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

bool containsKeys(base::BytesView bytes) {
    if (bytes.empty()) {
        return false;
    }
    switch (static_cast<SerfType>(bytes[0])) {
        case SerfType::Query: {
            const auto query = decodeSerfQuery(bytes.subspan(1));
            return query && isKeyQuery(query->name);
        }
        case SerfType::QueryResponse: {
            const auto response = decodeSerfQueryResponse(bytes.subspan(1));
            return response && looksLikeSerfMessage(bytes) &&
                   hasSerfType(response->payload, SerfType::KeyResponse);
        }
        case SerfType::Relay: {
            const auto relay = decodeSerfRelay(bytes.subspan(1));
            // A Serf relay message wraps another message, which could be a relay message again.
            // Search the wrapped message for keys only if it is a query response, so that nesting
            // cannot cause deep recursion.
            return relay && hasSerfType(relay->inner, SerfType::QueryResponse) &&
                   containsKeys(relay->inner);
        }
        case SerfType::KeyRequest:
            return hasKeyFields(bytes.subspan(1), {"Key"}, {});
        case SerfType::KeyResponse:
            return hasKeyFields(bytes.subspan(1), {"Keys", "PrimaryKey"}, {"Result", "Message"});
        default:
            return false;
    }
}

}  // namespace swimscope::app_protocols
