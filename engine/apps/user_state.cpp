#include "engine/apps/user_state.h"

#include <algorithm>
#include <map>
#include <set>

#include "engine/apps/consul/consul_event.h"
#include "engine/apps/protobuf_limits.h"
#include "engine/apps/serf/serf_state_codec.h"

namespace swimscope::apps {

namespace {

/// Appends the decoded records of one part to `out`. Returns false if decoding failed.
template <typename Record>
bool appendRecords(base::Result<std::vector<Record>> decoded, const std::string& organization,
                   std::vector<Record>& out) {
    if (!decoded) {
        return false;
    }
    for (Record& record : *decoded) {
        record.organization = organization;
        out.push_back(std::move(record));
    }
    return true;
}

bool decodeAndMergePart(const apps::AlertmanagerPart& part, const apps::AlertmanagerKey& key,
                        AlertmanagerState& state) {
    using Kind = apps::AlertmanagerKey::Kind;
    const auto capacity = [](const auto& records) {
        return apps::kMaxAlertmanagerRecords - records.size();
    };
    switch (key.kind) {
        case Kind::Silences:
            return appendRecords(apps::decodeSilences(part.data, capacity(state.silences)),
                                 key.organization, state.silences);
        case Kind::Notifications:
            return appendRecords(
                apps::decodeNotifications(part.data, capacity(state.notifications)),
                key.organization, state.notifications);
        case Kind::Flushes:
            return false;
    }
    return false;
}

std::optional<AlertmanagerState> readAlertmanagerState(base::BytesView bytes) {
    const auto parts = apps::decodeFullState(bytes);
    if (!parts || parts->empty()) {
        return std::nullopt;
    }
    AlertmanagerState state;
    std::set<std::string> organizations;
    bool known = false;
    for (const apps::AlertmanagerPart& part : *parts) {
        const auto key = apps::parsePartKey(part.key);
        known = known || key;
        if (key && !key->organization.empty()) {
            state.product = "Grafana";
            if (organizations.insert(key->organization).second) {
                state.organizations.push_back(key->organization);
            }
        }
        if (!key || !decodeAndMergePart(part, *key, state)) {
            state.undecoded.push_back({part.key, part.data.size()});
        }
    }
    // Accept the data as Alertmanager state only if at least one part has a known key, because
    // unrelated protobuf messages can also parse successfully.
    return known ? std::optional(std::move(state)) : std::nullopt;
}

std::optional<RingState> readRings(base::BytesView bytes) {
    const auto pairs = apps::decodeDskitState(bytes);
    if (pairs.empty()) {
        return std::nullopt;
    }
    RingState state;
    std::size_t capacity = apps::kMaxRingInstances;
    // All rings share one budget, because a small state can decompress to many large rings.
    std::uint64_t remainingBytes = kMaxProtobuf;
    for (const apps::DskitPair& pair : pairs) {
        if (pair.deleted) {
            continue;
        }
        std::optional<std::vector<RingInstance>> ring;
        // Snappy data starts with its decompressed size.
        base::BytesView compressed = pair.value;
        const std::uint64_t size = base::takeVarint(compressed).value_or(0);
        if (pair.codec == apps::kRingCodec && size <= remainingBytes) {
            remainingBytes -= size;
            ring = apps::decodeRing(pair.value, capacity);
        }
        if (!ring) {
            state.undecoded.push_back({pair.key, pair.value.size()});
            continue;
        }
        capacity -= ring->size();
        state.rings.push_back({pair.key, *std::move(ring)});
    }
    return state;
}

base::Bytes encodeAlertmanagerState(const AlertmanagerState& state) {
    std::map<std::string, std::pair<base::Bytes, base::Bytes>> byOrganization;
    for (const AlertmanagerSilence& silence : state.silences) {
        appendRecord(silence, byOrganization[silence.organization].first);
    }
    for (const AlertmanagerNotification& notification : state.notifications) {
        appendRecord(notification, byOrganization[notification.organization].second);
    }
    auto& [silences, notifications] = byOrganization[""];
    std::vector<AlertmanagerPart> parts{{"sil", std::move(silences)},
                                        {"nfl", std::move(notifications)}};
    for (const std::string& organization : state.organizations) {
        auto& data = byOrganization[organization];
        parts.push_back({"silences:" + organization, std::move(data.first)});
        parts.push_back({"notificationlog:" + organization, std::move(data.second)});
    }
    for (const UndecodedPart& part : state.undecoded) {
        // This filler is an unterminated record length, so the part remains undecodable.
        parts.push_back({part.name, base::Bytes(part.size, 0xff)});
    }
    return encodeParts(parts);
}

base::Bytes encodeRings(const RingState& state) {
    base::Bytes out;
    for (const RingState::Ring& ring : state.rings) {
        appendDskitPair({ring.key, encodeRing(ring.instances), kRingCodec}, out);
    }
    for (const UndecodedPart& part : state.undecoded) {
        appendDskitPair({part.name, base::Bytes(part.size), "unknown"}, out);
    }
    if (out.empty()) {
        // A state is recognized only if it has a pair.
        appendDskitPair({"ring", {}, kRingCodec, /*deleted=*/true}, out);
    }
    return out;
}

}  // namespace

UserState decodeUserState(base::BytesView state, std::string_view protocol) {
    const bool any = protocol.empty() || protocol == "auto";
    const bool serf = any || protocol == "serf";
    if (serf && hasSerfType(state, SerfType::PushPull)) {
        if (auto decoded = decodeSerfPushPull(state)) {
            return std::move(*decoded);
        }
    }
    if ((any || protocol == "alertmanager") && !state.empty()) {
        if (auto decoded = readAlertmanagerState(state)) {
            return std::move(*decoded);
        }
    }
    if (any || protocol == "dskit") {
        if (auto decoded = readRings(state)) {
            return *std::move(decoded);
        }
    }
    return {};
}

base::Bytes encodeUserState(const UserState& state) {
    if (const auto* serf = std::get_if<SerfPushPull>(&state)) {
        return encode(*serf);
    }
    if (const auto* alertmanager = std::get_if<AlertmanagerState>(&state)) {
        return encodeAlertmanagerState(*alertmanager);
    }
    const auto* rings = std::get_if<RingState>(&state);
    return rings ? encodeRings(*rings) : base::Bytes();
}

std::string_view userStateName(const UserState& state) {
    if (std::holds_alternative<SerfPushPull>(state)) {
        return "serf";
    }
    if (std::holds_alternative<AlertmanagerState>(state)) {
        return "alertmanager";
    }
    return std::holds_alternative<RingState>(state) ? "dskit" : "";
}

std::vector<UndecodedPart> undecodedParts(const UserState& state, base::BytesView bytes) {
    if (const auto* alertmanager = std::get_if<AlertmanagerState>(&state)) {
        return alertmanager->undecoded;
    }
    if (const auto* rings = std::get_if<RingState>(&state)) {
        return rings->undecoded;
    }
    const bool unknown = std::holds_alternative<std::monostate>(state) && !bytes.empty();
    return unknown ? std::vector<UndecodedPart>{{"", bytes.size()}} : std::vector<UndecodedPart>();
}

std::vector<SerfEventSlot> recentUserEvents(const SerfPushPull& state) {
    std::vector<SerfEventSlot> events;
    for (const auto& slot : state.events) {
        if (slot && !slot->events.empty()) {
            for (SerfSlotEvent& event : events.emplace_back(*slot).events) {
                UserEvent decoded =
                    decodeConsulEvent({std::move(event.name), std::move(event.payload)});
                event = {std::move(decoded.name), std::move(decoded.payload)};
            }
        }
    }
    std::stable_sort(
        events.begin(), events.end(),
        [](const SerfEventSlot& a, const SerfEventSlot& b) { return a.ltime > b.ltime; });
    return events;
}

}  // namespace swimscope::apps
