#pragma once

#include <functional>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "engine/products/product_api.h"

namespace swimscope::products {

/// Compares the copies of a replicated state record by record, for any product.
///
/// Terms. A *copy* is the state in a node's latest complete response. Nodes are polled in turn, so
/// a difference between two copies may be an update that is still spreading.
///
/// Rules.
///  1. Only running nodes that have a record's table are compared.
///  2. A difference counts once all those nodes have been polled again kRecordPropagationTime after
///     its newest side appeared. The tracker requests these polls.
///  3. A node that has just lost all its records, as in a restart, gets the same time to sync.
///
/// Not thread-safe.
class CopyTracker {
public:
    /// When a node first reported a record, the record's current value and its current version.
    struct RecordTimes {
        base::Instant key{};
        base::Instant value{};
        base::Instant version{};
    };
    struct Copy {
        poller::DecodedStateRef state;
        /// For each table of `state`, one entry per record.
        std::vector<std::vector<RecordTimes>> times;
        base::Instant requestedAt{};
        base::Instant receivedAt{};
        /// When the node was first polled or last lost all its records.
        base::Instant syncingSince{};
    };
    enum class Comparison : std::uint8_t { Presence, Value };
    /// The nodes that agree about a record.
    struct Side {
        /// Empty for the nodes that lack the record. Valid until the tracker changes.
        std::optional<poller::StateRecord> record;
        std::vector<std::string> nodes;
        /// When the first node reported this side, or the last node without the record began to
        /// sync.
        base::Instant since{};
    };
    struct Difference {
        std::string_view scope;
        /// The first side has the nodes that lack the record, and may have none.
        std::vector<Side> sides;
    };
    /// A record of which a peer has a newer version.
    struct MissedUpdate {
        /// Valid until the tracker changes.
        std::string_view scope;
        std::string_view key;
        /// The peer's version of the record, and the highest version in that table of the peer.
        std::uint64_t version = 0;
        std::uint64_t newestVersion = 0;
        /// When the peer first and last reported that version.
        base::Instant since{};
        base::Instant receivedAt{};
    };
    using RecordFilter = std::function<bool(const poller::StateRecord&)>;

    /// Replaces the copy of the view's sender. Ignores an incomplete state and an unknown sender.
    void handleView(const poller::MemberView& view);
    void remove(const std::string& node);

    /// Returns the copies by node. At most kMaxTracked.
    const std::map<std::string, Copy, std::less<>>& copies() const { return m_copies; }
    /// Returns the nodes whose latest state was too large to be compared.
    const std::set<std::string>& skippedNodes() const { return m_skipped; }
    /// Returns the confirmed differences among the records of `kind`, sorted by scope and key.
    /// Skips the records for which `isRelevant` returns false. Returns at most kMaxStateRecords.
    std::vector<Difference> findDifferences(const ClusterSnapshot& snapshot, std::string_view kind,
                                            Comparison comparison, const RecordFilter& isRelevant,
                                            Reporter& out) const;
    /// Returns the records of `kind` that are older in the copy of `node` than in a copy that was
    /// received at or after `cutoff`. Names the newest version of each, which may still be
    /// spreading.
    std::vector<MissedUpdate> findMissedUpdates(const std::string& node, std::string_view kind,
                                                base::Instant cutoff) const;

private:
    std::vector<Side> listSides(const ClusterSnapshot& snapshot, std::string_view kind,
                                std::string_view scope, std::string_view key,
                                Comparison comparison) const;

    std::map<std::string, Copy, std::less<>> m_copies;
    std::set<std::string> m_skipped;
};

}  // namespace swimscope::products
