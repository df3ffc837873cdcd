#include "engine/dialect/peek_state.h"

#include <algorithm>
#include <set>

#include "engine/dialect/consul_event.h"
#include "engine/dialect/serf_state_codec.h"

namespace swimscope::dialect {

namespace {

/// Moves the records of one part behind `into`; false when they could not be read to their end.
template <typename Record>
bool takeRecords(base::Result<std::vector<Record>> read, const std::string& organisation,
                 std::vector<Record>& into) {
    if (!read) {
        return false;
    }
    for (Record& record : *read) {
        record.organisation = organisation;
        into.push_back(std::move(record));
    }
    return true;
}

bool takePart(const proto::AlertmanagerPart& part, const proto::AlertmanagerKey& key,
              AlertmanagerState& state) {
    using Holds = proto::AlertmanagerKey::Holds;
    const auto room = [](const auto& records) {
        return proto::kMaxAlertmanagerRecords - records.size();
    };
    switch (key.holds) {
        case Holds::Silences:
            return takeRecords(proto::decodeSilences(part.data, room(state.silences)),
                               key.organisation, state.silences);
        case Holds::Notifications:
            return takeRecords(proto::decodeNotifications(part.data, room(state.notifications)),
                               key.organisation, state.notifications);
        case Holds::Flushes:
            return false;
    }
    return false;
}

std::optional<AlertmanagerState> readAlertmanager(base::BytesView bytes) {
    const auto parts = proto::decodeFullState(bytes);
    if (!parts || parts->empty()) {
        return std::nullopt;
    }
    AlertmanagerState state;
    std::set<std::string> organisations;
    bool known = false;
    for (const proto::AlertmanagerPart& part : *parts) {
        const auto key = proto::readPartKey(part.key);
        known = known || key;
        if (key && !key->organisation.empty()) {
            state.product = "Grafana";
            if (organisations.insert(key->organisation).second) {
                state.organisations.push_back(key->organisation);
            }
        }
        if (!key || !takePart(part, *key, state)) {
            state.unread.push_back({part.key, part.data.size()});
        }
    }
    // Any protobuf could pass for parts; the keys tell.
    return known ? std::optional(std::move(state)) : std::nullopt;
}

std::optional<RingState> readRings(base::BytesView bytes) {
    const auto pairs = proto::decodeDskitState(bytes);
    if (pairs.empty()) {
        return std::nullopt;
    }
    RingState state;
    std::size_t room = proto::kMaxRingInstances;
    for (const proto::DskitPair& pair : pairs) {
        if (pair.deleted) {
            continue;
        }
        auto ring =
            pair.codec == proto::kRingCodec ? proto::decodeRing(pair.value, room) : std::nullopt;
        if (!ring) {
            state.unread.push_back({pair.key, pair.value.size()});
            continue;
        }
        room -= ring->size();
        state.rings.push_back({pair.key, *std::move(ring)});
    }
    return state;
}

}  // namespace

PeekState readPeekState(base::BytesView state, std::string_view dialect) {
    const bool any = dialect.empty() || dialect == "auto";
    const bool serf = any || dialect == "serf";
    if (serf && !state.empty() && state[0] == static_cast<std::uint8_t>(SerfType::PushPull)) {
        if (auto decoded = decodeSerfPushPull(state)) {
            return std::move(*decoded);
        }
    }
    if ((any || dialect == "alertmanager") && !state.empty()) {
        if (auto decoded = readAlertmanager(state)) {
            return std::move(*decoded);
        }
    }
    if (any) {
        if (auto decoded = readRings(state)) {
            return *std::move(decoded);
        }
    }
    return {};
}

std::string_view peekStateName(const PeekState& state) {
    if (std::holds_alternative<SerfPushPull>(state)) {
        return "serf";
    }
    if (std::holds_alternative<AlertmanagerState>(state)) {
        return "alertmanager";
    }
    return std::holds_alternative<RingState>(state) ? "dskit" : "";
}

std::vector<UnreadPart> unreadParts(const PeekState& state, base::BytesView bytes) {
    if (const auto* alertmanager = std::get_if<AlertmanagerState>(&state)) {
        return alertmanager->unread;
    }
    if (const auto* rings = std::get_if<RingState>(&state)) {
        return rings->unread;
    }
    const bool unknown = std::holds_alternative<std::monostate>(state) && !bytes.empty();
    return unknown ? std::vector<UnreadPart>{{"", bytes.size()}} : std::vector<UnreadPart>();
}

std::vector<SerfEventSlot> recentEvents(const SerfPushPull& state) {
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

}  // namespace swimscope::dialect
