#pragma once

#include <chrono>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "engine/apps/protobuf_limits.h"
#include "engine/base/bytes.h"
#include "engine/base/result.h"

/// What Alertmanager says over memberlist (protocol.md 9), and Grafana, which runs one Alertmanager
/// for each of its organisations; read for display.
namespace swimscope::apps {

/// One user message, or one element of a push/pull state.
struct AlertmanagerPart {
    /// See parsePartKey().
    std::string key;
    base::Bytes data;
};

/// What the key of a part says.
struct AlertmanagerKey {
    enum class Kind : std::uint8_t { Notifications, Silences, Flushes };
    Kind kind = Kind::Notifications;
    /// Number of Grafana's organisation; "" in Alertmanager, which has none.
    std::string organization;
};
/// "nfl" and "sil" are Alertmanager's; "notificationlog:1", "silences:1" and "flushlog:1"
/// Grafana's, with the organisation (grafana/alerting, notify/grafana_alertmanager.go). Nothing for
/// any other.
std::optional<AlertmanagerKey> parsePartKey(std::string_view key);

struct AlertmanagerMatcher {
    std::string name;
    /// "=", "=~", "!=", "!~", or "?" for a kind not known here.
    std::string relation;
    std::string pattern;
};

using WallTime = std::chrono::system_clock::time_point;

struct AlertmanagerSilence {
    std::string id;
    std::vector<AlertmanagerMatcher> matchers;
    std::optional<WallTime> startsAt;
    std::optional<WallTime> endsAt;
    std::optional<WallTime> expiresAt;
    std::string createdBy;
    std::string comment;
    /// As in the key of its part, which decodeSilences() does not see.
    std::string organization;
};

struct AlertmanagerNotification {
    std::string groupKey;
    std::string receiver;
    std::string integration;
    std::optional<WallTime> timestamp;
    std::optional<WallTime> expiresAt;
    std::size_t firing = 0;
    std::size_t resolved = 0;
    /// As in the key of its part, which decodeNotifications() does not see.
    std::string organization;
};

base::Bytes encode(const AlertmanagerPart& part);
base::Bytes encodeFullState(const std::vector<AlertmanagerPart>& parts);

/// An error unless the bytes are a part with a known key: any protobuf could be read as some part,
/// so the key is what tells Alertmanager's and Grafana's from other programs' messages.
base::Result<AlertmanagerPart> decodePart(base::BytesView bytes);
/// A push/pull user state. Unknown keys are kept.
base::Result<std::vector<AlertmanagerPart>> decodeFullState(base::BytesView bytes);

/// The first `most` records of a part's data. An error at the first damaged one.
base::Result<std::vector<AlertmanagerSilence>> decodeSilences(
    base::BytesView data, std::size_t limit = kMaxAlertmanagerRecords);
base::Result<std::vector<AlertmanagerNotification>> decodeNotifications(
    base::BytesView data, std::size_t limit = kMaxAlertmanagerRecords);

}  // namespace swimscope::apps
