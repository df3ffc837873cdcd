#include "engine/monitor/poller/decoded_state.h"

#include <algorithm>
#include <utility>

namespace swimscope::poller {

void RecordList::add(const StateRecord& record) {
    const auto narrow = [](std::size_t size) { return static_cast<std::uint32_t>(size); };
    m_entries.push_back({record.version, narrow(m_bytes.size()), narrow(record.key.size()),
                         narrow(record.value.size()), narrow(record.payload.size())});
    m_bytes.append(record.key).append(record.value).append(record.payload);
}

void RecordList::sort() {
    std::ranges::stable_sort(m_entries, [this](const Entry& a, const Entry& b) {
        const int order = read(a).key.compare(read(b).key);
        return order == 0 ? a.version > b.version : order < 0;
    });
    const auto hasSameKey = [this](const Entry& a, const Entry& b) {
        return read(a).key == read(b).key;
    };
    m_entries.erase(std::unique(m_entries.begin(), m_entries.end(), hasSameKey), m_entries.end());
    m_entries.shrink_to_fit();
    m_bytes.shrink_to_fit();
}

std::optional<std::size_t> RecordList::findIndex(std::string_view key) const {
    const auto found = std::ranges::partition_point(
        m_entries, [&](const Entry& entry) { return read(entry).key < key; });
    if (found == m_entries.end() || read(*found).key != key) {
        return std::nullopt;
    }
    return static_cast<std::size_t>(found - m_entries.begin());
}

std::optional<StateRecord> RecordList::find(std::string_view key) const {
    const auto index = findIndex(key);
    return index ? std::optional((*this)[*index]) : std::nullopt;
}

bool RecordList::operator==(const RecordList& other) const {
    return std::ranges::equal(m_entries, other.m_entries, [&](const Entry& a, const Entry& b) {
        return read(a) == other.read(b);
    });
}

const RecordTable* DecodedState::findTable(std::string_view kind, std::string_view scope) const {
    const auto found = std::ranges::partition_point(tables, [&](const RecordTable& table) {
        return std::pair<std::string_view, std::string_view>(table.kind, table.scope) <
               std::pair(kind, scope);
    });
    return found != tables.end() && found->kind == kind && found->scope == scope ? &*found
                                                                                 : nullptr;
}

const RecordList& DecodedState::records(std::string_view kind, std::string_view scope) const {
    static const RecordList kEmpty;
    const RecordTable* table = findTable(kind, scope);
    return table ? table->records : kEmpty;
}

std::size_t DecodedState::byteSize() const {
    std::size_t size = sizeof(*this);
    for (const RecordTable& table : tables) {
        size += sizeof(table) + table.kind.size() + table.scope.size() + table.records.byteSize();
    }
    for (const UndecodedPart& part : undecoded) {
        size += sizeof(part) + part.name.size();
    }
    return size;
}

}  // namespace swimscope::poller
