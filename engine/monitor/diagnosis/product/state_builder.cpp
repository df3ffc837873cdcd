#include "engine/monitor/diagnosis/product/state_builder.h"

namespace swimscope::diagnosis {

namespace {

/// Charged for each record, table and part. It covers the data that trackers keep about a record,
/// and limits their number.
constexpr std::size_t kRecordOverhead = 128;

}  // namespace

void StateBuilder::selectTable(std::string_view kind, std::string_view scope) {
    m_selected = nullptr;
    if (charge(kRecordOverhead + kind.size() + scope.size())) {
        m_selected = &m_tables[{std::string(kind), std::string(scope)}];
    }
}

bool StateBuilder::add(const poller::StateRecord& record) {
    const std::size_t size = record.key.size() + record.value.size() + record.payload.size();
    if (!m_selected || !charge(kRecordOverhead + size)) {
        return false;
    }
    m_selected->add(record);
    return true;
}

void StateBuilder::addUndecoded(std::string_view name, std::size_t size) {
    if (charge(kRecordOverhead + name.size())) {
        m_state.undecoded.push_back({std::string(name), size});
    }
}

bool StateBuilder::charge(std::uint64_t bytes) {
    if (m_state.isTruncated || bytes > m_budget) {
        m_state.isTruncated = true;
        return false;
    }
    m_budget -= bytes;
    return true;
}

void StateBuilder::removeTable(std::string_view kind, std::string_view scope) {
    m_selected = nullptr;
    m_tables.erase({std::string(kind), std::string(scope)});
}

poller::DecodedState StateBuilder::finish(std::string_view productId) {
    m_state.productId = productId;
    for (auto& [id, records] : m_tables) {
        records.sort();
        m_state.tables.push_back({id.first, id.second, std::move(records)});
    }
    return std::move(m_state);
}

}  // namespace swimscope::diagnosis
