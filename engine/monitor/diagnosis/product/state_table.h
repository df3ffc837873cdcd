#pragma once

#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <variant>
#include <vector>

#include "engine/common/base/phrase.h"
#include "engine/common/base/time.h"
#include "engine/monitor/poller/member_view.h"

/// The tables in which a product shows its state. All functions are callable from any thread.
namespace swimscope::diagnosis {

struct ByteCount {
    std::uint64_t bytes = 0;
};
/// An unknown value, unescaped text from a peer, a message, a flag, a number, a percentage, a size,
/// a time, an age, or a list of names.
using StateValue =
    std::variant<std::monostate, std::string, base::Phrase, bool, std::uint64_t, double, ByteCount,
                 base::WallTime, base::Duration, std::vector<std::string>>;

struct StateColumn {
    /// Key in JSON output.
    const char* key = "";
    /// Empty for a column that appears only in JSON output.
    base::Phrase title = {};
    /// True if the column is not displayed while all of its cells are empty.
    bool isOptional = false;
};

struct StateCell {
    StateValue value;
    /// True if the value shows a fault or a copy that is behind.
    bool isMarked = false;
};

struct StateRow {
    /// Identifies the row within its table across updates.
    std::string key;
    /// One per column.
    std::vector<StateCell> cells;
    /// The nodes that the row describes.
    std::vector<std::string> nodes = {};
    /// Null if the payload is not available. `missingReason` then gives the cause.
    std::shared_ptr<const base::Bytes> payload = {};
    base::Phrase missingReason = {};
    /// If not empty, poller::FetchMembers can get the missing payload from this address.
    std::string fetchAddress = {};
};

struct StateTable {
    /// What the payloads of the rows are.
    enum class Payloads : std::uint8_t { None, Events, States };

    /// Event name of a row in JSON output.
    const char* event = "";
    base::Phrase title;
    base::Phrase summary;
    std::vector<StateColumn> columns;
    Payloads payloads = Payloads::None;
    std::vector<StateRow> rows = {};

    bool isDisplayed(std::size_t column) const;
};

struct StateReport {
    /// Empty if no node has application state.
    std::vector<StateTable> tables;
    /// Sentences about what the tables lack.
    std::vector<base::Phrase> notes;

    /// Adds a note unless the report already has it.
    void addNote(const base::Phrase& note);
};

/// One content of a record, and the nodes that have it.
struct RecordCopies {
    std::string_view scope;
    /// The copy with the highest version.
    poller::StateRecord record;
    /// The nodes that have the record's table, but not this content. At most 64.
    std::vector<std::string> missingOn;
    /// The name of one node that has the record with this value.
    std::string firstNode;
};

/// The input of Product::describeState().
struct StateCopies {
    /// The responses of one application. Each has a `state`.
    std::vector<poller::MemberViewRef> views;
    /// See ClusterStatus::mergedState. Null without an analyzer.
    poller::DecodedStateRef merged = {};
    base::WallTime wallTime = {};

    /// Returns the distinct contents of the records of one kind, sorted by scope and key. The
    /// result refers to `views`. Adds a note to `report` if there are more than kMaxStateRows.
    std::vector<RecordCopies> collectRecords(std::string_view kind, StateReport& report) const;
};

/// Returns an unknown value for an empty or zero time.
StateValue toStateTime(std::optional<base::WallTime> time);
/// Returns the display text of a value, with times in UTC. Empty for an unknown or empty value.
base::Phrase formatStateValue(const StateValue& value);

}  // namespace swimscope::diagnosis
