#pragma once

#include <QHash>
#include <QString>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "engine/events/event_record.h"
#include "gui/models/common/wall_clock.h"
#include "gui/models/nodes/node_record.h"
#include "gui/models/nodes/reported_state_model.h"

namespace swimscope::gui {

/// Returns the wall-clock time of an event, in milliseconds since the epoch.
qint64 wallTime(const events::EventRecord& report);

/// Stores the records behind the node table, applies events to them and tracks what changed. Node
/// states come from the engine's status updates. A lab sends no status updates, so its states come
/// from the events of the viewpoint (the node whose member list is displayed). Round-trip times and
/// suspicion deadlines come from the local node's events. Kept as one class because each record
/// needs a single owner, whichever kind of event changes it.
class NodeStore {
public:
    /// Flags for the fields whose changes are highlighted in the table.
    enum Field : unsigned {
        State = 1,
        Address = 2,
        Rtt = 4,
        Incarnation = 8,
        Metadata = 16,
        Agreement = 32,
        Suspicion = 64
    };
    struct Changes {
        /// Indexes of changed and new records, ascending and without duplicates.
        std::vector<int> touched;
        /// A node's state changed, or a node was added or reaped.
        bool statesChanged = false;
        bool rttsChanged = false;
        /// Some records are marked for removal.
        bool pendingRemovalMask = false;
        /// The connection was lost or restored, which affects every row.
        bool connectionChanged = false;
        /// Changed Field bits of existing records, by record index.
        QHash<int, unsigned> changedFields;
    };

    void apply(const events::EventRecord& report);
    /// Returns the changes since the last call and resets them.
    Changes takeChanges();

    /// Returns the name of the local node. In a lab, returns the name of the node whose member list
    /// is displayed. Empty if there is no such node.
    const QString& localName() const { return m_localName; }
    /// Returns true if `name` is the local node's name. In Observe mode there is no local node, so
    /// the result is false even for an empty name.
    bool isLocalName(const QString& name) const {
        return !m_localName.isEmpty() && name == m_localName;
    }
    int size() const { return static_cast<int>(m_records.size()); }
    const NodeRecord& at(int index) const { return m_records[static_cast<std::size_t>(index)]; }
    /// Returns the index of the record, or -1 if the name is unknown.
    int find(const QString& name) const { return m_index.value(name, -1); }
    /// Returns the state that each polled observer reports for the node, with dissenting observers
    /// first.
    std::vector<ReportedStateRow> reportedStates(const QString& name) const;
    /// Returns each record's rank in natural name order, by record index. Recomputed lazily after
    /// records are added or removed.
    const std::vector<int>& nameRanks() const;
    /// Returns the latest event time in milliseconds since the epoch. After a lab is rewound, this
    /// is the time that it was rewound to.
    qint64 now() const { return m_now; }
    /// Converts a monotonic instant to milliseconds since the epoch. Returns 0 before the first
    /// event.
    qint64 toWallTime(base::Instant instant) const;
    /// Returns the time since which no node has responded, in milliseconds since the epoch.
    std::optional<qint64> connectionLostSince() const { return m_connectionLostSince; }
    /// Returns true if the engine supplies the cluster status. In that case the engine limits the
    /// number of nodes, so the GUI does not have to.
    bool hasClusterStatus() const { return m_status != nullptr; }

    /// Returns one flag per record, which is set if the record is marked for removal.
    std::vector<bool> pendingRemovalMask() const;
    /// Returns one flag per record, which is set for the `count` records that were reaped earliest.
    std::vector<bool> oldestReapedMask(int count) const;
    /// Removes the marked records. Returns the new index for each old index, or -1 for a removed
    /// record.
    std::vector<int> remove(const std::vector<bool>& marked);
    void clear();

private:
    template <typename T>
    void handle(const events::EventRecord&, const T&) {}
    void handle(const events::EventRecord& report, const swim::Event& event);
    void handle(const events::EventRecord& report, const apps::AppEvent& event);
    bool isLocalNode(const NodeRecord& record) const;
    void handle(const events::EventRecord& report, const events::SessionStarted& event);
    void handle(const events::EventRecord& report, const events::ConnectionState& event);
    void handle(const events::EventRecord& report, const events::MemberListing& event);
    void handle(const events::EventRecord& report, const events::ViewpointChanged& event);
    void handle(const events::EventRecord& report, const events::DemoNode& event);
    void handle(const events::EventRecord& report, const swim::NodeJoined& event);
    void handle(const events::EventRecord& report, const swim::NodeSuspected& event);
    void handle(const events::EventRecord& report, const swim::SuspicionConfirmed& event);
    void handle(const events::EventRecord& report, const swim::NodeRefuted& event);
    void handle(const events::EventRecord& report, const swim::NodeDied& event);
    void handle(const events::EventRecord& report, const swim::NodeLeft& event);
    void handle(const events::EventRecord& report, const swim::NodeUpdated& event);
    void handle(const events::EventRecord& report, const swim::NodeReaped& event);
    void handle(const events::EventRecord& report, const swim::ProbeAnswered& event);
    void handle(const events::EventRecord& report, const swim::ProbeFailed& event);
    void handle(const events::EventRecord& report, const swim::UdpBlocked& event);
    void handle(const events::EventRecord& report, const apps::StatusChanged& event);
    void handle(const events::EventRecord& report, const poller::PollerEvent& event);
    void handle(const events::EventRecord& report, const events::StatusUpdated& event);
    void handle(const events::EventRecord& report, const diagnosis::SuspectedNode& event);

    void applyStatus(NodeRecord& record, const diagnosis::MemberStatus& status);
    static void updateTags(NodeRecord& record);
    void updateSuspecters(NodeRecord& record);
    void markForRemoval(int index);
    void updateLastSeen(const std::string& node, qint64 at);

    void addSample(const std::string& node, qint64 at, std::optional<base::Duration> rtt);
    /// Returns the record with this name. `verdict` and `at` initialize it if it has to be created.
    NodeRecord& findOrCreate(std::string_view name, const diagnosis::NodeVerdict& verdict,
                             qint64 at);
    /// Returns the record and adds it to the list of changed records. Returns null if the name is
    /// unknown.
    NodeRecord* findForUpdate(std::string_view name);
    /// Creates or updates the record from a membership event. If the engine supplies the cluster
    /// status, this function only looks up the record and may return null.
    NodeRecord* upsertMember(const swim::Member& member, qint64 at);
    void copyMemberFields(NodeRecord& record, const swim::Member& member);
    void setVerdict(NodeRecord& record, const diagnosis::NodeVerdict& verdict, qint64 at);
    /// Applies a member state reported by the local node or, in a lab, by the node whose member
    /// list is displayed. If the engine supplies a cluster status, the state is ignored unless it
    /// is the local node's own leave.
    void applyMemberState(const events::EventRecord& report, const swim::Member& member);
    void addSuspecter(NodeRecord& record, const std::string& from, bool dead);
    void applySuspicion(const events::EventRecord& report, const swim::Member& member,
                        const std::string& from, base::Instant deadline);
    void markTouched(int index);
    void markChanged(const NodeRecord& record, Field field);

    std::vector<NodeRecord> m_records;
    /// Record index by NodeRecord::name, which is unique for each wire name.
    QHash<QString, int> m_index;
    mutable std::vector<int> m_nameRanks;
    std::vector<bool> m_touchedFlags;
    Changes m_changes;
    QString m_localName;
    bool m_isRefused = false;
    /// True after the local node has left gracefully.
    bool m_hasLeft = false;
    /// True after the lab has switched to another node's member list. The next full member list
    /// then replaces all records.
    bool m_viewpointChanged = false;
    /// Running state of each demo node, including those that the local node has not discovered yet.
    QHash<QString, bool> m_demo;
    /// Latest cluster status. To detect changes, its member objects are compared by pointer with
    /// those of the next status.
    diagnosis::ClusterStatusRef m_status;
    /// For each node in `m_status->members`, the index of its record in this store, or -1 if the
    /// record was removed.
    std::vector<int> m_recordIndices;
    std::optional<qint64> m_connectionLostSince;
    /// Suspicions received through gossip, by suspected node.
    std::map<std::string, std::vector<diagnosis::SuspicionRecord>, std::less<>> m_suspicions;
    WallClock m_clock;
    qint64 m_now = 0;
};

}  // namespace swimscope::gui
