#pragma once

#include <chrono>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "engine/apps/protobuf_limits.h"
#include "engine/base/bytes.h"
#include "engine/base/result.h"
#include "engine/base/time.h"

/// Decodes, for display, the gossip messages of Alertmanager (protocol.md 9) and of Grafana, which
/// runs one Alertmanager per organization.
namespace swimscope::apps {

/// One user message, or one element of a push/pull state.
struct AlertmanagerPart {
    /// See parsePartKey().
    std::string key;
    base::Bytes data;
};

/// The parsed key of an AlertmanagerPart.
struct AlertmanagerKey {
    enum class Kind : std::uint8_t { Notifications, Silences, Flushes };
    Kind kind = Kind::Notifications;
    /// Grafana organization ID. Empty for standalone Alertmanager.
    std::string organization;
};
/// Parses Alertmanager's keys "nfl" and "sil" and Grafana's keys "notificationlog:1", "silences:1"
/// and "flushlog:1", where the number is the organization (grafana/alerting,
/// notify/grafana_alertmanager.go). Returns nullopt for other keys.
std::optional<AlertmanagerKey> parsePartKey(std::string_view key);

struct AlertmanagerMatcher {
    std::string name;
    /// "=", "=~", "!=", "!~", or "?" for an unknown matcher type.
    std::string relation;
    std::string pattern;
    /// True for the first matcher of each set after the first. A silence applies if any set
    /// matches.
    bool startsAlternative = false;
};

struct AlertmanagerSilence {
    std::string id;
    std::vector<AlertmanagerMatcher> matchers;
    std::optional<base::WallTime> startsAt;
    std::optional<base::WallTime> endsAt;
    std::optional<base::WallTime> expiresAt;
    std::string createdBy;
    std::string comment;
    /// Grafana organization ID from the part's key. Not set by decodeSilences().
    std::string organization;
};

/// Formats all matcher sets, for example `alertname="A", env!~"dev" or team="db"`.
std::string formatMatchers(const AlertmanagerSilence& silence);

struct AlertmanagerNotification {
    std::string groupKey;
    std::string receiver;
    std::string integration;
    std::optional<base::WallTime> timestamp;
    std::optional<base::WallTime> expiresAt;
    std::size_t firing = 0;
    std::size_t resolved = 0;
    /// Grafana organization ID from the part's key. Not set by decodeNotifications().
    std::string organization;
};

/// Decodes a user message. Fails unless the key is known, because many unrelated protobuf messages
/// would also parse as a part.
base::Result<AlertmanagerPart> decodePart(base::BytesView bytes);
/// Decodes a push/pull user state, including parts with unknown keys.
base::Result<std::vector<AlertmanagerPart>> decodeFullState(base::BytesView bytes);

/// Decodes the first `limit` records of a part's data. Fails on the first malformed record.
base::Result<std::vector<AlertmanagerSilence>> decodeSilences(
    base::BytesView data, std::size_t limit = kMaxAlertmanagerRecords);
base::Result<std::vector<AlertmanagerNotification>> decodeNotifications(
    base::BytesView data, std::size_t limit = kMaxAlertmanagerRecords);

/// Encodes parts as a push/pull user state.
base::Bytes encodeParts(const std::vector<AlertmanagerPart>& parts);
/// Append a record to a part's data. The alerts of a notification are written as zeros.
void appendRecord(const AlertmanagerSilence& silence, base::Bytes& data);
void appendRecord(const AlertmanagerNotification& notification, base::Bytes& data);

}  // namespace swimscope::apps
