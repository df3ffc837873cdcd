#include "engine/apps/alertmanager/alertmanager.h"

#include <algorithm>
#include <iomanip>
#include <sstream>
#include <utility>

#include "alertmanager.pb.h"
#include "engine/apps/protobuf_parse.h"

namespace swimscope::apps {

namespace {

/// Protobuf tag of a part in the full state.
constexpr std::uint8_t kPartTag = 0x0a;
/// Each empty matcher of two bytes takes about 100 bytes after decoding, so both the size of a
/// record and the number of matchers that are kept have a limit.
constexpr std::size_t kMaxRecordBytes = 1u << 20;
constexpr std::size_t kMaxMatchers = 64;

std::string truncateIdentifier(const std::string& text) {
    return text.substr(0, kMaxIdentifierBytes);
}

std::optional<base::WallTime> toWallTime(bool present, const alertmanager::TimePb& time) {
    // Protobuf allows timestamps up to the year 9999, which would overflow a wall time.
    constexpr std::int64_t kLastSecond = 9'000'000'000;
    if (!present || time.seconds() < -kLastSecond || time.seconds() > kLastSecond) {
        return std::nullopt;
    }
    return base::WallTime(std::chrono::seconds(time.seconds()) +
                          std::chrono::nanoseconds(time.nanos()));
}

void writeTime(base::WallTime time, alertmanager::TimePb& pb) {
    const auto seconds = std::chrono::floor<std::chrono::seconds>(time);
    pb.set_seconds(seconds.time_since_epoch().count());
    pb.set_nanos(static_cast<std::int32_t>(std::chrono::nanoseconds(time - seconds).count()));
}

const char* matcherOperator(int kind) {
    constexpr const char* kRelations[] = {"=", "=~", "!=", "!~"};
    return kind >= 0 && kind < 4 ? kRelations[kind] : "?";
}

template <typename Pb, typename T>
base::Result<std::vector<T>> decodeRecords(base::BytesView data, std::size_t limit,
                                           T (*convert)(const Pb&)) {
    std::vector<T> records;
    while (!data.empty() && records.size() < limit) {
        const auto length = base::takeVarint(data);
        if (!length || *length > data.size()) {
            return base::Error{base::phrase("truncated Alertmanager record")};
        }
        Pb pb;
        if (*length > kMaxRecordBytes || !parse(pb, data.first(*length))) {
            return base::Error{base::phrase("malformed Alertmanager record")};
        }
        records.push_back(convert(pb));
        data = data.subspan(*length);
    }
    return records;
}

AlertmanagerSilence toSilence(const alertmanager::MeshSilencePb& pb) {
    const auto& from = pb.silence();
    AlertmanagerSilence silence;
    silence.id = truncateIdentifier(from.id());
    const auto addSet = [&silence](const auto& matchers) {
        bool startsAlternative = !silence.matchers.empty();
        for (const auto& matcher : matchers) {
            if (silence.matchers.size() == kMaxMatchers) {
                break;
            }
            silence.matchers.push_back({matcher.name(), matcherOperator(matcher.kind()),
                                        matcher.pattern(),
                                        std::exchange(startsAlternative, false)});
        }
    };
    for (const auto& set : from.matcher_sets()) {
        addSet(set.matchers());
    }
    if (silence.matchers.empty()) {
        addSet(from.matchers());
    }
    silence.startsAt = toWallTime(from.has_starts_at(), from.starts_at());
    silence.endsAt = toWallTime(from.has_ends_at(), from.ends_at());
    silence.expiresAt = toWallTime(pb.has_expires_at(), pb.expires_at());
    silence.createdBy = from.created_by();
    silence.comment = from.comment();
    return silence;
}

AlertmanagerNotification toNotification(const alertmanager::MeshEntryPb& pb) {
    const auto& from = pb.entry();
    AlertmanagerNotification notification;
    notification.groupKey = from.group_key();
    notification.receiver = truncateIdentifier(from.receiver().group_name());
    notification.integration = truncateIdentifier(from.receiver().integration());
    notification.timestamp = toWallTime(from.has_timestamp(), from.timestamp());
    notification.expiresAt = toWallTime(pb.has_expires_at(), pb.expires_at());
    notification.firing = static_cast<std::size_t>(from.firing_size());
    notification.resolved = static_cast<std::size_t>(from.resolved_alerts_size());
    return notification;
}

AlertmanagerPart toPart(const alertmanager::PartPb& pb) {
    return {pb.key(), base::toBytes(std::string_view(pb.data()))};
}

}  // namespace

std::string formatMatchers(const AlertmanagerSilence& silence) {
    std::ostringstream text;
    for (const AlertmanagerMatcher& matcher : silence.matchers) {
        if (&matcher != &silence.matchers.front()) {
            text << (matcher.startsAlternative ? " or " : ", ");
        }
        text << matcher.name << matcher.relation << std::quoted(matcher.pattern);
    }
    return text.str();
}

std::optional<AlertmanagerKey> parsePartKey(std::string_view key) {
    using Kind = AlertmanagerKey::Kind;
    if (key == "nfl" || key == "sil") {
        return AlertmanagerKey{key == "nfl" ? Kind::Notifications : Kind::Silences, {}};
    }
    constexpr std::pair<std::string_view, Kind> kGrafana[] = {
        {"notificationlog:", Kind::Notifications},
        {"silences:", Kind::Silences},
        {"flushlog:", Kind::Flushes}};
    for (const auto& [prefix, kind] : kGrafana) {
        const std::string_view organization =
            key.starts_with(prefix) ? key.substr(prefix.size()) : std::string_view();
        if (!organization.empty() &&
            organization.find_first_not_of("0123456789") == std::string_view::npos) {
            return AlertmanagerKey{kind, std::string(organization)};
        }
    }
    return std::nullopt;
}

base::Result<AlertmanagerPart> decodePart(base::BytesView bytes) {
    alertmanager::PartPb pb;
    if (!parse(pb, bytes) || pb.key().size() > kMaxIdentifierBytes || !parsePartKey(pb.key())) {
        return base::Error{base::phrase("not an Alertmanager state update")};
    }
    return toPart(pb);
}

/// Parses one part at a time, so that the limit applies before the parts use memory.
base::Result<std::vector<AlertmanagerPart>> decodeFullState(base::BytesView bytes) {
    std::vector<AlertmanagerPart> parts;
    while (!bytes.empty()) {
        if (parts.size() == kMaxAlertmanagerParts) {
            return base::Error{base::phrase("too many parts in the Alertmanager state")};
        }
        alertmanager::PartPb pb;
        if (!takeField(bytes, kPartTag, pb) || pb.key().size() > kMaxIdentifierBytes) {
            return base::Error{base::phrase("not an Alertmanager state")};
        }
        parts.push_back(toPart(pb));
    }
    return parts;
}

base::Result<std::vector<AlertmanagerSilence>> decodeSilences(base::BytesView data,
                                                              std::size_t limit) {
    return decodeRecords<alertmanager::MeshSilencePb>(data, limit, toSilence);
}

base::Result<std::vector<AlertmanagerNotification>> decodeNotifications(base::BytesView data,
                                                                        std::size_t limit) {
    return decodeRecords<alertmanager::MeshEntryPb>(data, limit, toNotification);
}

base::Bytes encodeParts(const std::vector<AlertmanagerPart>& parts) {
    alertmanager::FullStatePb pb;
    for (const AlertmanagerPart& part : parts) {
        alertmanager::PartPb& to = *pb.add_parts();
        to.set_key(part.key);
        to.set_data(std::string(base::asText(part.data)));
    }
    return base::toBytes(pb.SerializeAsString());
}

void appendRecord(const AlertmanagerSilence& silence, base::Bytes& data) {
    alertmanager::MeshSilencePb pb;
    alertmanager::SilencePb& to = *pb.mutable_silence();
    to.set_id(silence.id);
    for (const AlertmanagerMatcher& matcher : silence.matchers) {
        if (to.matcher_sets().empty() || matcher.startsAlternative) {
            to.add_matcher_sets();
        }
        alertmanager::MatcherPb& added = *to.mutable_matcher_sets()->rbegin()->add_matchers();
        added.set_name(matcher.name);
        added.set_pattern(matcher.pattern);
        while (added.kind() < 4 && matcher.relation != matcherOperator(added.kind())) {
            added.set_kind(added.kind() + 1);
        }
    }
    if (silence.startsAt) {
        writeTime(*silence.startsAt, *to.mutable_starts_at());
    }
    if (silence.endsAt) {
        writeTime(*silence.endsAt, *to.mutable_ends_at());
    }
    if (silence.expiresAt) {
        writeTime(*silence.expiresAt, *pb.mutable_expires_at());
    }
    to.set_created_by(silence.createdBy);
    to.set_comment(silence.comment);
    appendDelimited(pb, data);
}

void appendRecord(const AlertmanagerNotification& notification, base::Bytes& data) {
    alertmanager::MeshEntryPb pb;
    alertmanager::NotificationPb& to = *pb.mutable_entry();
    to.set_group_key(notification.groupKey);
    to.mutable_receiver()->set_group_name(notification.receiver);
    to.mutable_receiver()->set_integration(notification.integration);
    if (notification.timestamp) {
        writeTime(*notification.timestamp, *to.mutable_timestamp());
    }
    if (notification.expiresAt) {
        writeTime(*notification.expiresAt, *pb.mutable_expires_at());
    }
    to.mutable_firing()->Resize(static_cast<int>(notification.firing), 0);
    to.mutable_resolved_alerts()->Resize(static_cast<int>(notification.resolved), 0);
    appendDelimited(pb, data);
}

}  // namespace swimscope::apps
