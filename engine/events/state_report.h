#pragma once

#include <cstdint>
#include <memory>
#include <string>
#include <string_view>
#include <variant>
#include <vector>

#include "engine/diagnosis/cluster_status.h"

/// Describes and compares the application state of the polled nodes, for the State page and the
/// `members` command. All functions are callable from any thread.
namespace swimscope::events {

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
};

struct StateSources {
    std::vector<poller::MemberViewRef> views;
    std::vector<diagnosis::RingStatus> rings = {};
    /// The source of the times of the last change. May be empty.
    diagnosis::StateVersions versions = {};
    /// The present on both clocks.
    base::Instant now = {};
    base::WallTime wallTime = {};
    /// See apps::decodeUserState().
    std::string app = "auto";
};

StateReport describeState(const StateSources& sources);
/// Returns the display text of a value, with times in UTC. Empty for an unknown or empty value.
base::Phrase formatStateValue(const StateValue& value);

}  // namespace swimscope::events
