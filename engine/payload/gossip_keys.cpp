#include "engine/payload/gossip_keys.h"

#include <algorithm>
#include <cstdint>
#include <initializer_list>

#include "engine/common/msgpack/unpacker.h"

namespace swimscope::payload {

namespace {

// Serf's type bytes
constexpr std::uint8_t kSerfQuery = 4;
constexpr std::uint8_t kSerfQueryResponse = 5;
constexpr std::uint8_t kSerfKeyRequest = 7;
constexpr std::uint8_t kSerfKeyResponse = 8;
constexpr std::uint8_t kSerfRelay = 9;

using FieldNames = std::initializer_list<std::string_view>;

/// Returns true if `body` has one of `keyFields`, and otherwise only `otherFields`. The map may be
/// truncated, because a part of a key is secret too.
bool hasKeyFields(base::BytesView body, FieldNames keyFields, FieldNames otherFields) {
    bool hasKey = false;
    bool hasForeignField = false;
    msgpack::Unpacker reader(body);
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

bool isKeyQueryBody(base::BytesView body) {
    std::string_view name;
    msgpack::Unpacker(body).readFields(msgpack::Field{"Name", name});
    return isKeyQuery(name);
}

/// Requires the fields that every Serf version sets, because other programs also use this type
/// byte.
bool isKeyResponseBody(base::BytesView body) {
    msgpack::Unpacker reader(body);
    int requiredCount = 0;
    const auto countRequired = [&] {
        ++requiredCount;
        return reader.skip();
    };
    base::Bytes content;
    reader.readFields(msgpack::Field{"LTime", countRequired}, msgpack::Field{"ID", countRequired},
                      msgpack::Field{"From", countRequired}, msgpack::Field{"Payload", content});
    return requiredCount >= 3 && !content.empty() && content.front() == kSerfKeyResponse;
}

/// A relayed message follows a header. Serf relays only responses to queries.
bool isRelayedKeyResponseBody(base::BytesView body) {
    msgpack::Unpacker reader(body);
    if (!reader.readFields()) {
        return false;
    }
    const base::BytesView inner = reader.remainingBytes();
    return !inner.empty() && inner.front() == kSerfQueryResponse &&
           isKeyResponseBody(inner.subspan(1));
}

}  // namespace

bool isKeyQuery(std::string_view name) {
    const FieldNames names{kInstallKeyQuery, kUseKeyQuery, kRemoveKeyQuery, kListKeysQuery};
    return std::ranges::contains(names, name);
}

bool containsKeys(base::BytesView bytes) {
    if (bytes.empty()) {
        return false;
    }
    const base::BytesView body = bytes.subspan(1);
    switch (bytes.front()) {
        case kSerfQuery:
            return isKeyQueryBody(body);
        case kSerfQueryResponse:
            return isKeyResponseBody(body);
        case kSerfRelay:
            return isRelayedKeyResponseBody(body);
        case kSerfKeyRequest:
            return hasKeyFields(body, {"Key"}, {});
        case kSerfKeyResponse:
            return hasKeyFields(body, {"Keys", "PrimaryKey"}, {"Result", "Message"});
        default:
            return false;
    }
}

}  // namespace swimscope::payload
