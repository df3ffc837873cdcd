#pragma once

#include <map>
#include <string>
#include <string_view>
#include <utility>

#include "engine/monitor/diagnosis/limits.h"
#include "engine/monitor/poller/decoded_state.h"

namespace swimscope::diagnosis {

/// Collects the records of one response within one budget. Once the budget is used up, further
/// records are dropped, and the result is marked as truncated.
class StateBuilder {
public:
    /// `budget` is in bytes, and at most kMaxDecodedStateBytes.
    explicit StateBuilder(std::size_t budget = kMaxDecodedStateBytes) : m_budget(budget) {}

    /// Selects the table that add() fills, and creates it if necessary.
    void selectTable(std::string_view kind, std::string_view scope = {});
    /// Adds a record to the selected table. Returns false if the budget is used up.
    bool add(const poller::StateRecord& record);
    void addUndecoded(std::string_view name, std::size_t size);
    /// Takes the bytes of a temporary buffer from the budget. Call it before decompressing. Returns
    /// false if the budget is used up.
    bool charge(std::uint64_t bytes);
    /// Removes a table that turned out to be malformed, because a part of it would be mistaken for
    /// the whole.
    void removeTable(std::string_view kind, std::string_view scope);
    /// Marks the state as truncated, because the rest of the response is malformed.
    void truncate() { m_state.isTruncated = true; }
    /// See the fields of poller::DecodedState.
    void setProgramName(std::string_view name) { m_state.programName = name; }
    void setNamesPeer() { m_state.namesPeer = true; }

    /// Returns the state with sorted tables and records. Call it once.
    poller::DecodedState finish(std::string_view productId);

private:
    std::size_t m_budget;
    poller::DecodedState m_state;
    std::map<std::pair<std::string, std::string>, poller::RecordList> m_tables;
    poller::RecordList* m_selected = nullptr;
};

}  // namespace swimscope::diagnosis
