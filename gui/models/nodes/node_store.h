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

/// Milliseconds since the epoch at which a report was made.
qint64 wallTime(const events::EventRecord& report);

/// The records behind the node table: reports in, changed records out. What a member is comes from
/// the engine's conclusions. A lab has none: there the events of the node it is seen through count.
/// What only our own member knows (round trips, when a suspicion ends) comes from its events. It is
/// one class because a record has one owner, whatever kind of report changes it.
class NodeStore {
public:
    /// Bits for values that a person may want to see changing.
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
        /// Indexes of changed and new records, ascending, each once.
        std::vector<int> touched;
        /// A state, or whether a record exists or is forgotten, changed.
        bool statesChanged = false;
        bool rttsChanged = false;
        /// Some records are gone.
        bool pendingRemovals = false;
        /// Somebody answers us again, or nobody does any more: every row shows it.
        bool connectionChanged = false;
        /// Bits of Value by index, for records that were there before.
        QHash<int, unsigned> changedFields;
    };

    void apply(const events::EventRecord& report);
    /// What happened since the last call.
    Changes takeChanges();

    /// Whose table it is; empty from everybody's view.
    const QString& localName() const { return m_localName; }
    /// A session that only reads has no node, and a member may have no name.
    bool isLocalName(const QString& name) const {
        return !m_localName.isEmpty() && name == m_localName;
    }
    int size() const { return static_cast<int>(m_records.size()); }
    const NodeRecord& at(int index) const { return m_records[static_cast<std::size_t>(index)]; }
    /// -1 when the name is unknown.
    int find(const QString& name) const { return m_index.value(name, -1); }
    /// Of a watching session: each observer's word about the node, those that differ from most
    /// first.
    std::vector<ReportedStateRow> reportedStates(const QString& name) const;
    /// The place of each record's name among all names in natural order, by index. Worked out when
    /// records came or went.
    const std::vector<int>& nameRanks() const;
    /// Latest time any report named, of a lab that was turned back the time it stands at;
    /// milliseconds since the epoch.
    qint64 now() const { return m_now; }
    /// The time of an instant on the clock of the reports; milliseconds since the epoch, 0 before
    /// the first report.
    qint64 toWallTime(base::Instant instant) const;
    /// Since when nobody answers us, milliseconds since the epoch.
    std::optional<qint64> connectionLostSince() const { return m_connectionLostSince; }
    /// The engine concludes what members are, and bounds how many there are.
    bool hasClusterStatus() const { return m_status != nullptr; }

    /// Marks the records that are gone.
    std::vector<bool> pendingRemovals() const;
    /// Marks this many forgotten members, beginning with those that are forgotten the longest.
    std::vector<bool> oldestReaped(int count) const;
    /// Drops the records at the marked indexes. Returns the new index of every old record, -1 for
    /// those that are gone.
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
    void handle(const events::EventRecord& report, const swim::Joined& event);
    void handle(const events::EventRecord& report, const swim::Suspected& event);
    void handle(const events::EventRecord& report, const swim::SuspicionConfirmed& event);
    void handle(const events::EventRecord& report, const swim::Refuted& event);
    void handle(const events::EventRecord& report, const swim::Died& event);
    void handle(const events::EventRecord& report, const swim::Left& event);
    void handle(const events::EventRecord& report, const swim::Updated& event);
    void handle(const events::EventRecord& report, const swim::Reaped& event);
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
    /// `judgement` and `at` are those of a new record.
    NodeRecord& findOrCreate(std::string_view name, const diagnosis::NodeVerdict& verdict,
                             qint64 at);
    /// Null when the name is unknown.
    NodeRecord* findForUpdate(std::string_view name);
    /// The record that an event of the viewpoint is about, with what it says of the member; null
    /// when only the engine may say who there is.
    NodeRecord* upsertMember(const swim::Member& member, qint64 at);
    void copyMemberFields(NodeRecord& record, const swim::Member& member);
    void setVerdict(NodeRecord& record, const diagnosis::NodeVerdict& verdict, qint64 at);
    /// The viewpoint's word, which counts where the engine concludes nothing.
    void applyMemberState(const events::EventRecord& report, const swim::Member& member);
    void addSuspecter(NodeRecord& record, const std::string& from, bool dead);
    void applySuspicion(const events::EventRecord& report, const swim::Member& member,
                        const std::string& from, base::Instant deadline);
    void touch(int index);
    void markChanged(const NodeRecord& record, Field field);

    std::vector<NodeRecord> m_records;
    /// By NodeRecord::name, which differs wherever the names on the wire differ.
    QHash<QString, int> m_index;
    mutable std::vector<int> m_nameRanks;
    std::vector<bool> m_touchedFlags;
    Changes m_changes;
    QString m_localName;
    bool m_isRefused = false;
    /// Our node has said goodbye.
    bool m_hasLeft = false;
    /// The table that comes next tells everything there is.
    bool m_viewpointChanged = false;
    /// Demo nodes and whether they run, also those our member has not met yet.
    QHash<QString, bool> m_demo;
    /// Its members are compared with the next ones by pointer.
    diagnosis::ClusterStatusRef m_status;
    /// By member of m_status: the index of its record, -1 when the record was removed.
    std::vector<int> m_recordIndices;
    std::optional<qint64> m_connectionLostSince;
    /// What gossip has against members.
    std::map<std::string, std::vector<diagnosis::SuspicionRecord>, std::less<>> m_suspicions;
    WallClock m_clock;
    qint64 m_now = 0;
};

}  // namespace swimscope::gui
