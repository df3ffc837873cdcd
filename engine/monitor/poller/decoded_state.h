#pragma once

#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

/// A node's application state as keyed, versioned records. A product decodes each push/pull
/// response into this form once. The types are plain values that any thread may read.
namespace swimscope::poller {

/// One entry of an application state. The views refer to the RecordList or to the caller's data.
struct StateRecord {
    /// Identifies the record within its table on every node. Never shortened for display.
    std::string_view key;
    /// Increases with each update of the record, like a Lamport time or a timestamp. The recorder
    /// stores a record compactly if only this number changes.
    std::uint64_t version = 0;
    /// The content in the product's own encoding. Always recorded. A replay can supply any bytes.
    std::string_view value = {};
    /// Content that is recorded only on request, such as the payload of a user event.
    std::string_view payload = {};

    bool operator==(const StateRecord&) const = default;
};

/// Stores records in one buffer, because a poll round of 1,000 Serf agents has a million of them.
class RecordList {
public:
    class Iterator {
    public:
        Iterator(const RecordList& list, std::size_t index) : m_list(&list), m_index(index) {}
        StateRecord operator*() const { return (*m_list)[m_index]; }
        void operator++() { ++m_index; }
        bool operator==(const Iterator&) const = default;

    private:
        const RecordList* m_list;
        std::size_t m_index;
    };

    /// Copies the record. All records together must be smaller than 4 GiB.
    void add(const StateRecord& record);
    /// Sorts the records bytewise by key. Of several with one key, the highest version is kept.
    void sort();

    std::size_t size() const { return m_entries.size(); }
    bool empty() const { return m_entries.empty(); }
    StateRecord operator[](std::size_t index) const { return read(m_entries[index]); }
    Iterator begin() const { return {*this, 0}; }
    Iterator end() const { return {*this, size()}; }
    /// Returns the index of the record with this key. The list must be sorted.
    std::optional<std::size_t> findIndex(std::string_view key) const;
    std::optional<StateRecord> find(std::string_view key) const;
    /// Returns the memory use in bytes.
    std::size_t byteSize() const { return m_bytes.size() + m_entries.size() * sizeof(Entry); }
    bool operator==(const RecordList& other) const;

private:
    struct Entry {
        std::uint64_t version;
        std::uint32_t offset;
        std::uint32_t keySize;
        std::uint32_t valueSize;
        std::uint32_t payloadSize;
    };

    StateRecord read(const Entry& entry) const {
        const char* key = m_bytes.data() + entry.offset;
        const char* value = key + entry.keySize;
        return {{key, entry.keySize},
                entry.version,
                {value, entry.valueSize},
                {value + entry.valueSize, entry.payloadSize}};
    }

    std::string m_bytes;
    std::vector<Entry> m_entries;
};

struct RecordTable {
    /// The type of the records, such as "silence".
    std::string kind;
    /// Distinguishes tables of one kind, such as the key of a hash ring. A node replicates only the
    /// tables that it has.
    std::string scope;
    /// Sorted by key.
    RecordList records;

    bool operator==(const RecordTable&) const = default;
};

/// A part of an application state that is unknown, malformed or too large.
struct UndecodedPart {
    /// Empty for the whole state.
    std::string name;
    /// Size in bytes.
    std::size_t size = 0;

    bool operator==(const UndecodedPart&) const = default;
};

struct DecodedState {
    /// The ID of the product that decoded the state, such as "dskit".
    std::string productId;
    /// The name of the program, such as "Loki".
    std::string programName;
    /// Sorted by kind and scope.
    std::vector<RecordTable> tables;
    std::vector<UndecodedPart> undecoded;
    /// True if the state shows that the node has had a peer.
    bool namesPeer = false;
    /// True if records are missing because the state exceeded its budget.
    bool isTruncated = false;

    /// Returns null if there is no such table.
    const RecordTable* findTable(std::string_view kind, std::string_view scope = {}) const;
    /// Returns the records of a table, or an empty list if there is no such table.
    const RecordList& records(std::string_view kind, std::string_view scope = {}) const;
    /// Returns the memory use in bytes.
    std::size_t byteSize() const;
    bool operator==(const DecodedState&) const = default;
};
using DecodedStateRef = std::shared_ptr<const DecodedState>;

}  // namespace swimscope::poller
