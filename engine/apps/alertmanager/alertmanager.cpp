#include "engine/apps/alertmanager/alertmanager.h"

#include <algorithm>
#include <utility>

#include "alertmanager.pb.h"
#include "engine/apps/protobuf_parse.h"

namespace swimscope::apps {

namespace {

std::optional<WallTime> toWallTime(bool present, const alertmanager::TimePb& time) {
    // Protobuf allows timestamps up to the year 9999, which would overflow the system clock's
    // range.
    constexpr std::int64_t kLastSecond = 9'000'000'000;
    if (!present || time.seconds() < -kLastSecond || time.seconds() > kLastSecond) {
        return std::nullopt;
    }
    const auto since =
        std::chrono::seconds(time.seconds()) + std::chrono::nanoseconds(time.nanos());
    return WallTime(std::chrono::duration_cast<WallTime::duration>(since));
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
        if (!parse(pb, data.first(*length))) {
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
    silence.id = from.id();
    for (const auto& matcher : from.matchers()) {
        silence.matchers.push_back(
            {matcher.name(), matcherOperator(matcher.kind()), matcher.pattern()});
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
    notification.receiver = from.receiver().group_name();
    notification.integration = from.receiver().integration();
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
    if (!parse(pb, bytes) || !parsePartKey(pb.key())) {
        return base::Error{base::phrase("not an Alertmanager state update")};
    }
    return toPart(pb);
}

base::Result<std::vector<AlertmanagerPart>> decodeFullState(base::BytesView bytes) {
    alertmanager::FullStatePb pb;
    if (!parse(pb, bytes)) {
        return base::Error{base::phrase("not an Alertmanager state")};
    }
    std::vector<AlertmanagerPart> parts;
    for (const auto& part : pb.parts()) {
        if (parts.size() == kMaxAlertmanagerParts) {
            return base::Error{base::phrase("too many parts in the Alertmanager state")};
        }
        parts.push_back(toPart(part));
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

}  // namespace swimscope::apps
