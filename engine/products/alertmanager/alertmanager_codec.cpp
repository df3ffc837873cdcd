#include "engine/products/alertmanager/alertmanager_codec.h"

#include <algorithm>
#include <iomanip>
#include <set>
#include <sstream>
#include <utility>

#include "engine/monitor/poller/limits.h"
#include "engine/products/alertmanager/alertmanager_records.h"
#include "engine/products/protobuf_parse.h"

namespace swimscope::products {

namespace {

/// Protobuf tag of a part in the full state.
constexpr std::uint8_t kPartTag = 0x0a;
/// Maximum number of matchers that are kept of one silence; see kMaxRecordBytes.
constexpr std::size_t kMaxMatchers = 64;
/// Maximum number of parts in one state. Grafana uses three per organization.
constexpr std::size_t kMaxAlertmanagerParts = 10'000;
/// The length of the start of a comment that is always recorded, because findings quote it.
constexpr std::size_t kRecordedCommentBytes = 96;
constexpr std::uint64_t kLastRecordVersion = kLastSecond * 1000;

std::string truncateIdentifier(const std::string& text) {
    return text.substr(0, kMaxIdentifierBytes);
}

/// Returns Unix milliseconds, or 0 for an unset time or one before the epoch.
std::uint64_t toRecordVersion(const alertmanager::TimePb& time) {
    if (time.seconds() > kLastSecond) {
        return kLastRecordVersion;
    }
    const auto elapsed = std::chrono::floor<std::chrono::milliseconds>(
        toWallTime(true, time).value_or(base::WallTime()));
    return static_cast<std::uint64_t>(
        std::max<std::int64_t>(elapsed.time_since_epoch().count(), 0));
}

template <typename Pb, typename T>
base::Result<std::vector<T>> decodeRecords(base::BytesView data, std::size_t limit,
                                           T (*convert)(const Pb&)) {
    std::vector<T> records;
    const base::Status status = forEachRecord<Pb>(data, [&](const Pb& pb) {
        records.push_back(convert(pb));
        return records.size() < limit;
    });
    if (!status) {
        return status.error();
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

/// Copies the known fields, because parsing keeps unknown ones, such as a silence's annotations.
void copyTime(const alertmanager::TimePb& from, alertmanager::TimePb& to) {
    to.set_seconds(from.seconds());
    to.set_nanos(from.nanos());
}

bool addSilenceRecord(const alertmanager::MeshSilencePb& pb, diagnosis::StateBuilder& out) {
    const AlertmanagerSilence silence = toSilence(pb);
    alertmanager::MeshSilencePb value;
    alertmanager::SilencePb& to = *value.mutable_silence();
    for (const AlertmanagerMatcher& matcher : silence.matchers) {
        if (to.matcher_sets().empty() || matcher.startsAlternative) {
            to.add_matcher_sets();
        }
        alertmanager::MatcherPb& added = *to.mutable_matcher_sets()->rbegin()->add_matchers();
        added.set_name(matcher.name);
        added.set_pattern(matcher.pattern);
        added.set_kind(findMatcherKind(matcher.relation));
    }
    if (silence.startsAt) {
        copyTime(pb.silence().starts_at(), *to.mutable_starts_at());
    }
    if (silence.endsAt) {
        copyTime(pb.silence().ends_at(), *to.mutable_ends_at());
    }
    if (silence.expiresAt) {
        copyTime(pb.expires_at(), *value.mutable_expires_at());
    }
    to.set_comment(silence.comment.substr(0, kRecordedCommentBytes));
    alertmanager::SilencePb payload;
    payload.set_created_by(silence.createdBy);
    payload.set_comment(
        silence.comment.substr(std::min(silence.comment.size(), kRecordedCommentBytes)));
    return out.add({silence.id, toRecordVersion(pb.silence().updated_at()),
                    value.SerializeAsString(), payload.SerializeAsString()});
}

/// The key has the fields by which Alertmanager identifies an entry (nflog/nflog.go, stateKey). The
/// value is the retention, so a repeated notification changes only the version.
bool addNotificationRecord(const alertmanager::MeshEntryPb& pb, diagnosis::StateBuilder& out) {
    const AlertmanagerNotification entry = toNotification(pb);
    alertmanager::NotificationPb key;
    key.set_group_key(entry.groupKey);
    key.mutable_receiver()->set_group_name(pb.entry().receiver().group_name());
    key.mutable_receiver()->set_integration(pb.entry().receiver().integration());
    key.mutable_receiver()->set_index(pb.entry().receiver().index());
    const std::uint64_t version = toRecordVersion(pb.entry().timestamp());
    alertmanager::RetentionPb value;
    if (entry.expiresAt) {
        value.set_seconds(pb.expires_at().seconds() - static_cast<std::int64_t>(version / 1000));
    }
    return out.add({key.SerializeAsString(), version, value.SerializeAsString()});
}

/// Returns false if the part is malformed or of a kind that is not decoded.
bool addPartRecords(const AlertmanagerKey& key, base::BytesView data,
                    diagnosis::StateBuilder& out) {
    // A replica of the organization has both tables, even if one of its parts is absent.
    out.selectTable(kSilenceTable, key.organization);
    if (key.kind == AlertmanagerKey::Kind::Silences &&
        !forEachRecord<alertmanager::MeshSilencePb>(
            data, [&out](const auto& pb) { return addSilenceRecord(pb, out); })) {
        return false;
    }
    out.selectTable(kNotificationTable, key.organization);
    if (key.kind == AlertmanagerKey::Kind::Notifications &&
        !forEachRecord<alertmanager::MeshEntryPb>(
            data, [&out](const auto& pb) { return addNotificationRecord(pb, out); })) {
        return false;
    }
    return key.kind != AlertmanagerKey::Kind::Flushes;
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
    return AlertmanagerPart{pb.key(), base::toBytes(std::string_view(pb.data()))};
}

base::Result<std::vector<AlertmanagerSilence>> decodeSilences(base::BytesView data,
                                                              std::size_t limit) {
    return decodeRecords<alertmanager::MeshSilencePb>(data, limit, toSilence);
}

base::Result<std::vector<AlertmanagerNotification>> decodeNotifications(base::BytesView data,
                                                                        std::size_t limit) {
    return decodeRecords<alertmanager::MeshEntryPb>(data, limit, toNotification);
}

bool decodeAlertmanagerState(base::BytesView bytes, diagnosis::StateBuilder& out) {
    bool hasKnownKey = false;
    std::vector<AlertmanagerKey> undecoded;
    for (std::size_t count = 0; !bytes.empty(); ++count) {
        alertmanager::PartPb part;
        // One part has all silences, so it can be as large as the state.
        if (count == kMaxAlertmanagerParts ||
            !takeField(bytes, kPartTag, part, poller::kMaxUserStateBytes) ||
            part.key().size() > kMaxIdentifierBytes) {
            return false;
        }
        const std::optional<AlertmanagerKey> key = parsePartKey(part.key());
        if (key) {
            hasKnownKey = true;
        }
        if (key && !key->organization.empty()) {
            out.setProgramName("Grafana");
        }
        if (!key || !addPartRecords(*key, base::asBytes(part.data()), out)) {
            out.addUndecoded(part.key(), part.data().size());
            if (key) {
                undecoded.push_back(*key);
            }
        }
    }
    for (const AlertmanagerKey& key : undecoded) {
        if (key.kind == AlertmanagerKey::Kind::Silences) {
            out.removeTable(kSilenceTable, key.organization);
        } else if (key.kind == AlertmanagerKey::Kind::Notifications) {
            out.removeTable(kNotificationTable, key.organization);
        }
    }
    return hasKnownKey;
}

AlertmanagerSilence readSilence(const poller::StateRecord& record) {
    AlertmanagerSilence silence = toSilence(parseRecord<alertmanager::MeshSilencePb>(record.value));
    const auto payload = parseRecord<alertmanager::SilencePb>(record.payload);
    silence.id = record.key;
    silence.createdBy = payload.created_by();
    silence.comment += payload.comment();
    return silence;
}

AlertmanagerNotification readNotification(const poller::StateRecord& record) {
    constexpr std::int64_t kMaxRetention = 9'000'000'000;
    alertmanager::MeshEntryPb pb;
    *pb.mutable_entry() = parseRecord<alertmanager::NotificationPb>(record.key);
    const auto seconds = static_cast<std::int64_t>(record.version / 1000);
    pb.mutable_entry()->mutable_timestamp()->set_seconds(seconds);
    const auto retention = parseRecord<alertmanager::RetentionPb>(record.value);
    if (retention.has_seconds()) {
        pb.mutable_expires_at()->set_seconds(
            seconds + std::clamp(retention.seconds(), -kMaxRetention, kMaxRetention));
    }
    return toNotification(pb);
}

base::WallTime readUpdateTime(const poller::StateRecord& record) {
    return base::WallTime(std::chrono::milliseconds(std::min(record.version, kLastRecordVersion)));
}

std::vector<std::string> listOrganizations(const poller::DecodedState& state) {
    std::set<std::string> organizations;
    for (const poller::RecordTable& table : state.tables) {
        organizations.insert(table.scope);
    }
    return {organizations.begin(), organizations.end()};
}

}  // namespace swimscope::products
