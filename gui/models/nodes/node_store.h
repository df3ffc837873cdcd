#pragma once

#include <QHash>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "engine/monitor/events/feed.h"
#include "gui/models/common/node_name.h"
#include "gui/models/common/shared_domain.h"
#include "gui/models/common/wall_clock.h"
#include "gui/models/nodes/node_record.h"
#include "gui/models/nodes/reported_state_model.h"

namespace swimscope::gui {

/// Stores the records behind the node table, applies the feed to them and tracks what changed.
/// Nodes and their states come only from the cluster status.
class NodeStore {
public:
    /// Flags for the fields whose changes are highlighted in the table.
    enum Field : unsigned {
        State = 1,
        Address = 2,
        Incarnation = 4,
        Metadata = 8,
        Agreement = 16,
        Suspicion = 32
    };
    struct Changes {
        /// Indexes of changed and new records, ascending and without duplicates.
        std::vector<int> touched;
        /// A node's state or alarm changed, or a node was added or reaped.
        bool statesChanged = false;
        /// The tags of an existing record may have changed.
        bool tagsChanged = false;
        /// Ping results were added. Their records are not listed in `touched`.
        bool rttsChanged = false;
        /// Some records are marked for removal.
        bool hasPendingRemovals = false;
        /// The connection was lost or restored, which affects every row.
        bool connectionChanged = false;
        /// Changed Field bits of existing records, by record index.
        QHash<int, unsigned> changedFields;
    };

    explicit NodeStore(events::Capabilities capabilities = {}, payload::SchemaRef schema = {})
        : m_capabilities(std::move(capabilities)), m_schema(std::move(schema)) {}

    const payload::SchemaRef& schema() const { return m_schema; }
    /// Reads the metadata of every node again.
    void setSchema(payload::SchemaRef schema);
    const events::Capabilities& capabilities() const { return m_capabilities; }
    void apply(const events::FeedRecord& report);
    /// Returns the changes since the last call and resets them.
    Changes takeChanges();

    int size() const { return static_cast<int>(m_records.size()); }
    const NodeRecord& at(int index) const { return m_records[static_cast<std::size_t>(index)]; }
    std::optional<int> indexOf(const NodeName& name) const;
    /// Returns null if the name is unknown. The pointer is valid until the store changes.
    const NodeRecord* find(const NodeName& name) const;
    /// Returns true if some node has a tag with this key, as escaped for display. Ignores case.
    bool hasTag(const QString& key) const;
    /// Returns the state that each polled observer reports for the node, with dissenting observers
    /// first.
    std::vector<ReportedStateRow> reportedStates(const NodeName& name) const;
    /// Returns each record's rank in natural name order, by record index. Recomputed lazily after
    /// records are added or removed.
    const std::vector<int>& nameRanks() const;
    /// Returns the latest status, or null.
    const diagnosis::ClusterStatus* status() const { return m_status.get(); }
    const diagnosis::ClusterStatusRef& sharedStatus() const { return m_status; }
    const SharedDomain& domain() const { return m_domain; }
    /// Returns the latest event time.
    base::WallTime now() const { return m_now; }
    /// Converts a monotonic instant with the clock of the latest event.
    base::WallTime toWallTime(base::Instant instant) const;
    /// Returns the time since which no node has responded.
    std::optional<base::WallTime> connectionLostSince() const { return m_connectionLostSince; }

    /// Returns one flag per record, which is set if the record is marked for removal.
    std::vector<bool> pendingRemovalMask() const;
    /// Removes the marked records. Returns the new index for each old index, or nullopt for a
    /// removed record.
    std::vector<std::optional<int>> remove(const std::vector<bool>& marked);

private:
    /// An events::Suspicion, which can precede the status that lists its node.
    struct OpenSuspicion {
        std::vector<diagnosis::SuspicionRecord> suspicions;
        std::optional<base::WallTime> deadline;
    };

    void applyStatus(const events::StatusUpdate& event);
    /// In these three functions, `before` is the previous status, or null.
    void updateRecords(const diagnosis::ClusterStatus* before);
    void updateSuccessors(const diagnosis::ClusterStatus* before);
    void updateFindingMarks(const diagnosis::ClusterStatus* before);
    void updatePodNames();
    void updateRaftRoles();
    void markRttsAsOld();
    void updateConnectionLoss();
    /// Creates or updates the member's record, and returns its index.
    int updateRecord(const diagnosis::MemberStatus& status);
    void applyMemberStatus(NodeRecord& record, const diagnosis::MemberStatus& status);
    void applySuspicions(const events::Suspicion& event);
    void setLocalName(const std::string& name);
    bool isLocalNode(const NodeRecord& record) const;
    void updateSuspecters(NodeRecord& record);
    void applyPing(const events::Ping& ping);
    void updateStateHistory(NodeRecord& record);

    NodeRecord& mutableAt(int index) { return m_records[static_cast<std::size_t>(index)]; }
    /// Returns the index of the record that has the local node's name.
    std::optional<int> indexOfLocalName() const;
    /// Appends a record and returns its index.
    int addRecord(const diagnosis::MemberStatus& status);
    void markForRemoval(int index);
    /// Returns the record and adds it to the list of changed records. Returns null if the name is
    /// unknown.
    NodeRecord* findForUpdate(std::string_view name);
    void markTouched(int index);
    /// Adds `fields`, a set of Field bits, to the record's highlighted fields.
    void markChanged(const NodeRecord& record, unsigned fields);

    events::Capabilities m_capabilities;
    payload::SchemaRef m_schema;
    std::vector<NodeRecord> m_records;
    /// Record index by node name.
    QHash<NodeName, int> m_index;
    mutable std::vector<int> m_nameRanks;
    std::vector<bool> m_touchedFlags;
    Changes m_changes;
    std::optional<NodeName> m_localName;
    events::ConnectionState::Kind m_connectionKind = events::ConnectionState().kind;
    bool m_isObservingWithPings = false;
    /// Latest cluster status. To detect changes, its member objects are compared by pointer with
    /// those of the next status.
    diagnosis::ClusterStatusRef m_status;
    SharedDomain m_domain;
    /// For each node in `m_status->members`, the index of its record in this store, or nullopt if
    /// the record was removed.
    std::vector<std::optional<int>> m_recordIndices;
    std::optional<base::WallTime> m_connectionLostSince;
    /// By suspected node.
    std::map<std::string, OpenSuspicion, std::less<>> m_suspicions;
    WallClock m_clock;
    base::WallTime m_now{};
};

}  // namespace swimscope::gui
