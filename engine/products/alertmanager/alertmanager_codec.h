#pragma once

#include <chrono>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "engine/common/base/bytes.h"
#include "engine/common/base/result.h"
#include "engine/common/base/time.h"
#include "engine/monitor/diagnosis/product/state_builder.h"

/// Decodes the gossip messages of Alertmanager (protocol.md 9) and of Grafana, which
/// runs one Alertmanager per organization.
namespace swimscope::products {

/// The tables of a replica. The scope is the Grafana organization ID, or empty. The version of a
/// record is the time of its last update in Unix milliseconds.
inline constexpr std::string_view kSilenceTable = "silence";
inline constexpr std::string_view kNotificationTable = "notification";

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
};

/// Decodes a user message. Fails unless the key is known, because many unrelated protobuf messages
/// would also parse as a part.
base::Result<AlertmanagerPart> decodePart(base::BytesView bytes);
/// Decodes the first `limit` records of a part's data. Fails on the first malformed record.
base::Result<std::vector<AlertmanagerSilence>> decodeSilences(base::BytesView data,
                                                              std::size_t limit);
base::Result<std::vector<AlertmanagerNotification>> decodeNotifications(base::BytesView data,
                                                                        std::size_t limit);

/// Decodes a push/pull user state. Returns false unless at least one part has a known key, because
/// unrelated protobuf messages can also parse.
bool decodeAlertmanagerState(base::BytesView bytes, diagnosis::StateBuilder& out);
/// Without the record's payload, the author is empty and the comment has at most 96 bytes.
AlertmanagerSilence readSilence(const poller::StateRecord& record);
/// The numbers of alerts are not kept.
AlertmanagerNotification readNotification(const poller::StateRecord& record);
/// Returns the time of the last update of a silence or a notification.
base::WallTime readUpdateTime(const poller::StateRecord& record);
/// Returns the IDs of the Grafana organizations, or one empty ID for a standalone Alertmanager.
std::vector<std::string> listOrganizations(const poller::DecodedState& state);

}  // namespace swimscope::products
