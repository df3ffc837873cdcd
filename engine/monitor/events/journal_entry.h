#pragma once

#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "engine/common/base/address.h"
#include "engine/common/base/phrase.h"
#include "engine/common/base/time.h"
#include "engine/node/swim/member.h"
#include "engine/payload/schema.h"

namespace swimscope::events {

/// Each kind has a row in the table of journal_entry.cpp. Files store the name, not the number.
enum class JournalKind : std::uint8_t {
    /// One node has joined, or all of JournalEntry::joinedNodes.
    Joined,
    /// The local node has joined an existing cluster, whose nodes are JournalEntry::joinedNodes.
    ClusterJoined,
    Suspected,
    Confirmed,
    /// A suspected node is alive again.
    Refuted,
    Died,
    /// A node that was dead or had left is alive again, and the local node is not a member.
    Recovered,
    Left,
    Reaped,
    Updated,
    Moved,
    Restarted,
    Replaced,
    Disputed,
    DisputeEnded,
    LeaderChanged,
    SerfStatus,
    NameConflict,
    /// Peers list the local node's name at `peer`. An empty `peer` ends the conflict.
    LocalNameConflict,
    LocalRefutation,
    /// One change of all JournalEntry::nodes, whose own entries are routine.
    Summary,
    FindingBegan,
    FindingChanged,
    FindingResolved,
    FindingUnchecked,
    /// The heading of an incident that has begun, stopped growing or become more severe.
    Incident,
    IncidentResolved,
    ConnectionLost,
    ConnectionRestored,
    /// A piggybacked or captured alive, suspect or dead message. Always routine.
    Gossip,
    Ping,
    ProbeFailed,
    UdpBlocked,
    PushPull,
    PollFailed,
    Rejected,
    /// One of Serf's own queries, such as a key rotation.
    InternalQuery,
    Health,
    Diagnosis,
    CommandFailed,
    Notice,
    /// The consumer was too slow, and its queue has dropped records.
    RecordsDropped,
    /// A kind from a later version. Must be the last enumerator.
    Unknown,
};

enum class JournalCategory : std::uint8_t { Members, Findings, Traffic, Session };
enum class JournalSeverity : std::uint8_t { Info, Notice, Warning, Error };

struct JournalKindInfo {
    JournalKind kind;
    /// The stable name in JSON and in recordings, such as "died".
    const char* name;
    /// One or two lowercase words for display, such as "dead".
    base::Phrase label;
    JournalCategory category;
};

const JournalKindInfo& describeKind(JournalKind kind);
/// Returns Unknown for any other name.
JournalKind parseJournalKind(std::string_view name);
/// These return the enumerator in lowercase.
const char* journalCategoryName(JournalCategory category);
const char* journalSeverityName(JournalSeverity severity);

/// One thing that happened. An entry never changes, and contains neither payloads nor keys. Peers
/// control all strings, so escape them for display.
struct JournalEntry {
    /// Derived from the time, so it is distinct across sessions. Below 2^53.
    std::uint64_t id = 0;
    /// When the source detected the event, in whole milliseconds.
    base::WallTime time{};
    JournalKind kind = JournalKind::Notice;
    JournalSeverity severity = JournalSeverity::Info;
    /// True for normal traffic, and for further evidence of what another entry reports. Such an
    /// entry is hidden by default and is not recorded.
    bool isRoutine = false;
    /// True for a Notice about a lasting condition. A warning applies until a persistent Info
    /// notice. An error reports an aborted join, and applies until the next join.
    bool isPersistent = false;
    /// The state that the node has entered, or that Gossip reports.
    std::optional<swim::State> state{};
    /// The nodes that the entry is about. Only a finding, an incident or a summary has several.
    std::vector<std::string> nodes{};
    /// Complete, also with `count`. Capitalize it for display. That of Updated quotes metadata.
    base::Phrase text{};
    /// Origin of the information, such as "gossip from db-1" or the name of `peer`.
    base::Phrase source{};
    /// The memberlist function or callback of the local node, such as "NotifyJoin". Can be empty.
    std::string callback{};
    /// The author of a suspicion, a confirmation or a dead message. Can be empty.
    std::string from{};
    /// The address that caused the entry. Can be empty.
    base::Endpoint peer{};
    /// Number of events that the entry stands for: joined or summarized nodes, or rate-limited
    /// repetitions. Zero for a verdict that only repeats a change of another entry.
    std::uint32_t count = 1;
    /// The node's incarnation, address and metadata, if known. A JournalHistory has no identities.
    std::optional<std::uint32_t> incarnation{};
    swim::IdentityRef identity{};
    /// For an incident, the ID of its lead.
    std::string findingId{};
    /// Null in a recording, and unless the entry summarizes joins; see makeSingleJoin().
    std::shared_ptr<const std::vector<swim::Member>> joinedNodes{};
    /// For a Summary, the kind of the entries that it stands for. Unknown in a recording.
    JournalKind summarizedKind = JournalKind::Unknown;

    JournalCategory category() const { return describeKind(kind).category; }
    /// Returns the only node, or an empty string.
    std::string node() const { return nodes.size() == 1 ? nodes.front() : std::string(); }
    /// Returns the escaped name of the only node, or else the address of `peer`, or else "".
    std::string subject() const;

    std::size_t singleJoinCount() const { return joinedNodes ? joinedNodes->size() : 0; }
    /// Returns the routine entry for one of `joinedNodes`. These entries follow this one. They are
    /// created on demand, because a mass join has tens of thousands.
    JournalEntry makeSingleJoin(std::size_t index) const;
};

/// Formats a node's metadata as "key=value" pairs, or else as text or hex. The result is escaped.
std::string formatMetadata(base::BytesView meta, const payload::SchemaRef& schema = {});

}  // namespace swimscope::events
