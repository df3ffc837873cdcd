#pragma once

#include <cstdint>
#include <map>
#include <string>
#include <string_view>
#include <vector>

#include "engine/common/base/bytes.h"

namespace swimscope::sim {

/// The application of the lessons on user data: a replicated map in which the highest version of a
/// key wins. A message is "KEY=VALUE@VERSION", and the state has one such line per key.
///
/// A pair that ends in "(N B)" stands for a value of that size, and its message is padded to N
/// bytes. Above 700 bytes, it is oversized: the writer sends it to every member over TCP, and no
/// node gossips it (Alertmanager, cluster/channel.go).
class KeyValueStore {
public:
    struct Record {
        /// "KEY=VALUE".
        std::string pair;
        std::uint64_t version = 0;
        /// The number of times that the node will still send this version.
        std::uint32_t transmissions = 0;

        std::string encode() const;
        /// A message of another application becomes `pair`, with version 0.
        static Record decode(std::string_view message);
    };

    /// `transmitLimit` is the number of times that a node sends each new version.
    explicit KeyValueStore(std::uint32_t transmitLimit) : m_transmitLimit(transmitLimit) {}

    static bool isOversized(std::string_view pair);

    /// Stores "KEY=VALUE" as the key's next version and queues it, which invalidates the queued
    /// broadcast of the previous version. The caller must send an oversized record.
    const Record& write(std::string_view pair);
    /// Implements NotifyMsg: stores a newer version and queues it again. Ignores other messages.
    void handleMessage(std::string_view message) { merge(message, m_transmitLimit); }
    /// Implement GetBroadcasts, LocalState and MergeRemoteState. See swim::Delegate.
    void takeBroadcasts(std::size_t overhead, std::size_t limit, std::vector<base::Bytes>& out);
    bool hasBroadcasts() const;
    base::Bytes encodeState() const;
    void mergeState(std::string_view state);

    /// Returns the records, sorted by key.
    std::vector<Record> listRecords() const;
    bool contains(std::string_view pair) const;

private:
    Record& findRecord(std::string_view pair);
    void merge(std::string_view message, std::uint32_t transmissions);

    std::uint32_t m_transmitLimit;
    std::map<std::string, Record> m_records;
};

}  // namespace swimscope::sim
