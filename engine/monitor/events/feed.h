#pragma once

#include <cstdint>
#include <memory>
#include <optional>
#include <type_traits>
#include <variant>
#include <vector>

#include "engine/common/base/variant.h"
#include "engine/monitor/diagnosis/status/change.h"
#include "engine/monitor/diagnosis/status/cluster_status_ref.h"
#include "engine/monitor/diagnosis/status/suspicion_record.h"
#include "engine/monitor/events/capabilities.h"
#include "engine/monitor/events/journal_entry.h"
#include "engine/monitor/events/measurement.h"
#include "engine/monitor/events/message_record.h"
#include "engine/monitor/events/session_update.h"

namespace swimscope::events {

// The feed is all that a front end receives from a session, a recording or a capture, apart from
// the packets, which have their own queue. See architecture.md.

/// The cluster status, and the analyzer's results since the previous one. A consumer that is behind
/// receives only the latest status, with the lists of all skipped ones.
struct StatusUpdate {
    /// Never null.
    diagnosis::ClusterStatusRef status{};
    /// For notifications and counters. The journal has the lines to display.
    std::vector<diagnosis::FindingEvent> findingEvents{};
    std::vector<diagnosis::Change> changes{};
};

/// Replaces all that was known about the open suspicions of a node.
struct Suspicion {
    std::string node{};
    /// The suspicions that are known from gossip.
    std::vector<diagnosis::SuspicionRecord> suspicions{};
    /// When the local node declares the node dead, unless the node refutes.
    std::optional<base::Instant> deadline{};

    bool hasEnded() const { return suspicions.empty() && !deadline; }
};

/// The recorded entries that precede all JournalEntry records of the feed. Can arrive at any time,
/// and replaces the previous JournalHistory.
struct JournalHistory {
    static constexpr std::size_t kMaxEntries = 3000;

    /// Oldest first. Never null.
    std::shared_ptr<const std::vector<JournalEntry>> entries =
        std::make_shared<std::vector<JournalEntry>>();

    /// Returns true if the recording may have even earlier entries.
    bool isTruncated() const { return entries->size() >= kMaxEntries; }
};

/// Progress or result of a command. Exactly one result of a command has `final` set.
struct CommandResult {
    swim::CommandId id = 0;
    bool final = true;
    bool ok = true;
    base::LocalizedText text{};
    std::optional<base::Duration> elapsed{};
    /// True if the command failed with base::ErrorCode::Rejected. A metadata edit then succeeds if
    /// it is repeated with a confirmation. Always false in a replay.
    bool isRejected = false;
    /// The answers to session::MembersCommand, session::HealthCommand and poller::CheckEndpoint.
    /// Null for other commands, and if the command was refused.
    std::shared_ptr<const std::vector<swim::Member>> members{};
    std::shared_ptr<const NodeMetrics> metrics{};
    std::shared_ptr<const diagnosis::EndpointDiagnosis> endpoint{};
};

struct FeedValue : std::variant<StatusUpdate, Suspicion, JournalEntry, JournalHistory, MessageRef,
                                Measurement, SessionUpdate, CommandResult> {
    SWIMSCOPE_DECLARE_VARIANT(FeedValue);
};

struct FeedRecord {
    base::Instant instant{};
    /// Wall-clock time that corresponds to `instant`.
    base::WallTime wallTime{};
    FeedValue value{};

    /// Returns the value if it has the given type, or null. `Value` is an alternative of FeedValue
    /// or Measurement, or MessageRecord.
    template <typename Value>
    const Value* as() const {
        if constexpr (std::is_same_v<Value, MessageRecord>) {
            const auto* message = std::get_if<MessageRef>(&value);
            return message ? message->get() : nullptr;
        } else if constexpr (std::is_convertible_v<Value, Measurement> &&
                             !std::is_same_v<Value, Measurement>) {
            return std::get_if<Value>(std::get_if<Measurement>(&value));
        } else {
            return std::get_if<Value>(&value);
        }
    }

    /// Returns the session's state if the record reports a change of `part`, or null.
    const SessionUpdate* asChangeOf(SessionUpdate::Part part) const {
        const auto* update = as<SessionUpdate>();
        return update && update->changed == part ? update : nullptr;
    }
};

/// The records that a session has published since the previous batch, in order.
struct FeedBatch {
    std::vector<FeedRecord> records;
    /// Number of records that the queue has dropped; see FeedQueue.
    std::uint64_t dropped = 0;
};

/// Estimates the heap memory of a record in bytes. Ignores small fields such as names.
std::size_t estimateSize(const FeedRecord& record);

}  // namespace swimscope::events
