#include <algorithm>

#include "engine/apps/display_tags.h"
#include "engine/apps/message_kind.h"
#include "engine/apps/serf/serf_state_codec.h"
#include "engine/apps/user_state.h"
#include "engine/recording/codec/list_mapping.h"
#include "engine/recording/codec/mapping.h"
#include "engine/wire/limits.h"

namespace swimscope::recording::codec {

namespace {

/// Exceeds the 80 bytes that diagnosis::Replica quotes, so that its truncation does not change.
constexpr std::size_t kStoredCommentBytes = 96;
/// Bound in nanoseconds of the times that Alertmanager's decoder returns.
constexpr std::int64_t kMaxPeerTime = 9'100'000'000'000'000'000;

/// Maps an optional time from Alertmanager's state. A silence can end after kMaxWallTime.
#define PB_PEER_TIME(field, member)                       \
    if (mapper.isPresent(pb.has_##field(), value.member)) \
    pb.set_##field(convertPeerTime(mapper, pb.field(), *value.member))

std::int64_t convertPeerTime(Mapper& mapper, std::int64_t stored, base::WallTime& value) {
    if (mapper.isDecoding() && mapper.require(stored >= -kMaxPeerTime && stored <= kMaxPeerTime)) {
        value = base::WallTime(base::Duration(stored));
    }
    return base::Duration(value.time_since_epoch()).count();
}

void map(Mapper& mapper, pb::SerfEvent& pb, apps::SerfSlotEvent& value) {
    PB_FIELD(name, name);
    if (value.name != apps::kConsulLeaderEvent || apps::containsKeys(value.payload)) {
        pb.set_omitted(pb.omitted() + mapper.redact(value.payload));
    }
    PB_FIELD(payload, payload);
    if (mapper.charge(pb.omitted()) && mapper.isDecoding() && pb.omitted() > 0) {
        value.payload.assign(pb.omitted(), 0);
    }
}

void map(Mapper& mapper, pb::SerfEventSlot& pb, apps::SerfEventSlot& value) {
    PB_FIELD(ltime, ltime);
    PB_REPEATED_MESSAGE(events, events);
}

void map(Mapper& mapper, pb::Matcher& pb, apps::AlertmanagerMatcher& value) {
    PB_FIELD(name, name);
    PB_FIELD(relation, relation);
    PB_FIELD(pattern, pattern);
    PB_FIELD(starts_alternative, startsAlternative);
}

void map(Mapper& mapper, pb::Silence& pb, apps::AlertmanagerSilence& value) {
    if (mapper.omitsPayloads()) {
        value.createdBy.clear();
        // Findings quote the start of the comment.
        value.comment.resize(std::min(value.comment.size(), kStoredCommentBytes));
    }
    PB_FIELD(id, id);
    PB_REPEATED_MESSAGE(matchers, matchers);
    PB_PEER_TIME(starts_at, startsAt);
    PB_PEER_TIME(ends_at, endsAt);
    PB_PEER_TIME(expires_at, expiresAt);
    PB_FIELD(created_by, createdBy);
    PB_FIELD(comment, comment);
    PB_FIELD(organization, organization);
}

void map(Mapper& mapper, pb::Notification& pb, apps::AlertmanagerNotification& value) {
    PB_FIELD(group_key, groupKey);
    PB_FIELD(receiver, receiver);
    PB_FIELD(integration, integration);
    PB_PEER_TIME(timestamp, timestamp);
    PB_PEER_TIME(expires_at, expiresAt);
    PB_FIELD(firing, firing);
    PB_FIELD(resolved, resolved);
    PB_FIELD(organization, organization);
}

/// Maps records whose order has no meaning. Each record is stored once as a definition.
template <typename Pb, typename Record>
void mapRecords(Mapper& mapper, pb::List& pb, ListKind kind, std::vector<Record>& records) {
    mapList(mapper, pb, kind, records, [&](ListItem& item, Record& record) {
        item.key = mapper.mapDefinition<Pb>(item.key, record, map);
    });
}

void map(Mapper& mapper, pb::SerfState& pb, apps::SerfPushPull& value) {
    PB_DELTA(ltime, ltime);
    PB_DELTA(event_ltime, eventLTime);
    PB_DELTA(query_ltime, queryLTime);

    std::vector<std::pair<std::string, std::uint64_t>> times(value.statusLTimes.begin(),
                                                             value.statusLTimes.end());
    mapList(mapper, *pb.mutable_status_ltimes(), ListKind::StatusTimes, times,
            [&](ListItem& item, auto& entry) {
                item.key = convert(mapper, item.key, entry.first);
                item.value = convert(mapper, item.value, entry.second);
            });
    mapList(mapper, *pb.mutable_left_members(), ListKind::LeftMembers, value.leftMembers,
            [&](ListItem& item, std::string& name) { item.key = convert(mapper, item.key, name); });

    std::vector<std::pair<std::uint64_t, apps::SerfEventSlot>> slots;
    for (std::size_t i = 0; i < value.events.size(); ++i) {
        if (value.events[i]) {
            slots.emplace_back(i, *std::move(value.events[i]));
        }
    }
    mapList(mapper, *pb.mutable_events(), ListKind::EventSlots, slots,
            [&](ListItem& item, auto& slot) {
                item.key = mapper.mapDefinition<pb::SerfEventSlot>(item.key, slot.second, map);
                item.value = convert(mapper, item.value, slot.first);
            });

    if (mapper.isDecoding()) {
        value.statusLTimes.insert(std::move_iterator(times.begin()),
                                  std::move_iterator(times.end()));
        std::ranges::stable_sort(slots, {}, [](const auto& slot) { return slot.first; });
        for (auto& slot : slots) {
            value.events.emplace_back(std::move(slot.second));
        }
    }
}

void map(Mapper& mapper, pb::AlertmanagerState& pb, apps::AlertmanagerState& value) {
    PB_REPEATED(organizations, organizations);
    mapRecords<pb::Silence>(mapper, *pb.mutable_silences(), ListKind::Silences, value.silences);
    mapRecords<pb::Notification>(mapper, *pb.mutable_notifications(), ListKind::Notifications,
                                 value.notifications);
    PB_REPEATED_MESSAGE(undecoded, undecoded);
}

void map(Mapper& mapper, pb::Ring& pb, apps::RingState::Ring& value) {
    PB_FIELD(key, key);
    mapList(mapper, *pb.mutable_instances(), ListKind::RingInstances, value.instances,
            [&](ListItem& item, apps::RingInstance& instance) {
                item.key = mapper.mapDefinition<pb::RingInstance>(item.key, instance, codec::map);
                item.value = convert(mapper, item.value, instance.heartbeat);
            });
}

void map(Mapper& mapper, pb::RingState& pb, apps::RingState& value) {
    PB_REPEATED_MESSAGE(rings, rings);
    PB_REPEATED_MESSAGE(undecoded, undecoded);
}

bool map(Mapper& mapper, pb::UserState& pb, apps::UserState& value) {
    PB_ALTERNATIVE(serf, apps::SerfPushPull);
    PB_ALTERNATIVE(alertmanager, apps::AlertmanagerState);
    PB_ALTERNATIVE(rings, apps::RingState);
    return false;
}

/// Returns the number of bytes that apps::encodeUserState() creates for data of which only the size
/// is stored. The result cannot overflow.
std::uint64_t countFillerBytes(const apps::UserState& state) {
    std::uint64_t total = 0;
    const auto add = [&total](std::uint64_t count, std::size_t size) {
        total += std::min(count, kMaxFillerBytes + 1) * size;
    };
    for (const apps::UndecodedPart& part : apps::undecodedParts(state, {})) {
        add(part.size, 1);
    }
    if (const auto* alertmanager = std::get_if<apps::AlertmanagerState>(&state)) {
        for (const apps::AlertmanagerNotification& notification : alertmanager->notifications) {
            add(notification.firing, sizeof(std::uint64_t));
            add(notification.resolved, sizeof(std::uint64_t));
        }
    } else if (const auto* rings = std::get_if<apps::RingState>(&state)) {
        for (const apps::RingState::Ring& ring : rings->rings) {
            for (const apps::RingInstance& instance : ring.instances) {
                add(instance.tokenCount, sizeof(std::uint32_t));
            }
        }
    }
    return total;
}

bool hasEventWithKeys(const apps::UserState& state) {
    const auto* serf = std::get_if<apps::SerfPushPull>(&state);
    return serf && std::ranges::any_of(serf->events, [](const auto& slot) {
               return slot && std::ranges::any_of(slot->events, apps::containsKeys,
                                                  &apps::SerfSlotEvent::payload);
           });
}

}  // namespace

void map(Mapper& mapper, pb::UndecodedPart& pb, apps::UndecodedPart& value) {
    PB_FIELD(name, name);
    PB_FIELD(size, size);
}

void map(Mapper& mapper, pb::RingInstance& pb, apps::RingInstance& value) {
    PB_FIELD(id, id);
    PB_FIELD(address, address);
    PB_FIELD(state, state);
    PB_FIELD(zone, zone);
    PB_FIELD(read_only, readOnly);
    PB_FIELD(token_count, tokenCount);
    PB_FIELD(registered, registered);
    PB_FIELD(ownership, ownership);
}

static void decodeState(Mapper& mapper, pb::UserState& pb, poller::MemberView& view) {
    mapper.require(pb.omitted() <= wire::kMaxStream);
    view.omitted = {pb.omitted(), pb.omitted_digest(), pb.is_redacted(), pb.is_restored()};
    apps::UserState state;
    if (!map(mapper, pb, state)) {
        convert(mapper, pb.bytes(), view.userState);
        return;
    }
    const std::uint64_t filler = countFillerBytes(state);
    if (mapper.require(filler <= kMaxFillerBytes) && mapper.charge(filler)) {
        view.userState = apps::encodeUserState(state);
        mapper.charge(view.userState.size());
    }
}

static void encodeState(Mapper& mapper, pb::UserState& pb, poller::MemberView& view) {
    base::Bytes& bytes = view.userState;
    apps::UserState state = apps::decodeUserState(bytes);
    const std::uint64_t filler = countFillerBytes(state);
    const bool isTooLarge = filler > kMaxFillerBytes;
    const bool isRedacted =
        view.omitted.isRedacted || mapper.omitsPayloads() || hasEventWithKeys(state);
    pb.set_is_restored(view.omitted.isRestored);
    if (!isTooLarge && map(mapper, pb, state)) {
        mapper.charge(filler + bytes.size());
        pb.set_is_redacted(isRedacted);
    } else if (view.omitted.size > 0) {
        pb.set_omitted(std::min(view.omitted.size, wire::kMaxStream));
        pb.set_omitted_digest(view.omitted.digest);
    } else if (bytes.empty()) {
        return;
    } else if (!isTooLarge && !mapper.omitsPayloads() && !apps::containsKeys(bytes)) {
        pb.set_bytes(convert(mapper, 0, bytes));
    } else if (!view.partial) {
        pb.set_omitted(std::min(bytes.size(), wire::kMaxStream));
        pb.set_omitted_digest(apps::digestByValue(bytes));
    }
}

void map(Mapper& mapper, pb::UserState& pb, poller::MemberView& value) {
    if (mapper.isEncoding()) {
        encodeState(mapper, pb, value);
    } else {
        decodeState(mapper, pb, value);
    }
}

}  // namespace swimscope::recording::codec
