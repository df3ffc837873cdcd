#include "engine/apps/message_kind.h"

#include "engine/apps/alertmanager/alertmanager.h"
#include "engine/apps/serf/msgpack.h"
#include "engine/apps/serf/serf_codec.h"
#include "engine/apps/serf/serf_keys.h"

namespace swimscope::apps {

bool looksLikeSerfMessage(base::BytesView bytes) {
    // In every Serf message, a msgpack map follows the type byte.
    if (bytes.size() < 2 || ((bytes[1] & 0xf0) != 0x80 && bytes[1] != 0xde)) {
        return false;
    }
    const base::BytesView body = bytes.subspan(1);
    switch (static_cast<SerfType>(bytes[0])) {
        case SerfType::Leave:
            return static_cast<bool>(decodeSerfLeave(body));
        case SerfType::Join:
            return static_cast<bool>(decodeSerfJoin(body));
        case SerfType::UserEvent:
            return static_cast<bool>(decodeSerfUserEvent(body));
        case SerfType::Query:
            return static_cast<bool>(decodeSerfQuery(body));
        case SerfType::QueryResponse:
            return static_cast<bool>(decodeSerfQueryResponse(body));
        case SerfType::Relay:
            return static_cast<bool>(decodeSerfRelay(body));
        case SerfType::PushPull:
        case SerfType::ConflictResponse:
        case SerfType::KeyRequest:
        case SerfType::KeyResponse:
            return false;
    }
    return false;
}

namespace {

/// Returns true if the body of a key request or key response has a field for keys.
bool hasKeyField(base::BytesView body) {
    Unpacker reader(body);
    bool found = false;
    reader.readMap([&](std::string_view field) {
        found = found || field == "Key" || field == "Keys" || field == "PrimaryKey";
        return reader.skip();
    });
    return found;
}

std::string describePart(const apps::AlertmanagerKey& key) {
    std::string product = key.organization.empty() ? "Alertmanager " : "Grafana ";
    switch (key.kind) {
        case apps::AlertmanagerKey::Kind::Silences:
            return product + "silence";
        case apps::AlertmanagerKey::Kind::Notifications:
            return product + "notification log";
        case apps::AlertmanagerKey::Kind::Flushes:
            return product + "flush log";
    }
    return product;
}

}  // namespace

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

std::string describeRawMessage(base::BytesView bytes) {
    if (const auto part = apps::decodePart(bytes)) {
        return describePart(*apps::parsePartKey(part->key));
    }
    if (looksLikeSerfMessage(bytes)) {
        return std::string("Serf ") + serfTypeName(bytes[0]);
    }
    return base::isPrintableUtf8(bytes) ? "text" : "bytes";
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
            return response && hasSerfType(response->payload, SerfType::KeyResponse);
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
        case SerfType::KeyResponse:
            return hasKeyField(bytes.subspan(1));
        default:
            return false;
    }
}

}  // namespace swimscope::apps
