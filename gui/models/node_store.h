#pragma once

#include <QHash>
#include <QString>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "engine/observe/report.h"
#include "gui/models/node_record.h"
#include "gui/models/wall_clock.h"
#include "gui/models/who_says.h"

namespace swimscope::gui {

/// Milliseconds since the epoch at which a report was made.
qint64 wallTime(const observe::Report& report);

/// The records behind the node table: reports in, changed records out. What a member is comes from
/// the engine's conclusions. A lab has none: there the events of the node it is seen through count.
/// What only our own member knows (round trips, when a suspicion ends) comes from its events. It is
/// one class because a record has one owner, whatever kind of report changes it.
class NodeStore {
public:
    /// Bits for values that a person may want to see changing.
    enum Value : unsigned {
        State = 1,
        Address = 2,
        Rtt = 4,
        Incarnation = 8,
        Metadata = 16,
        Agreement = 32,
        Accusation = 64
    };
    struct Changes {
        /// Indexes of changed and new records, ascending, each once.
        std::vector<int> touched;
        /// A state, or whether a record exists or is forgotten, changed.
        bool states = false;
        bool rtts = false;
        /// Some records are gone.
        bool gone = false;
        /// Somebody answers us again, or nobody does any more: every row shows it.
        bool blind = false;
        /// Bits of Value by index, for records that were there before.
        QHash<int, unsigned> values;
    };

    void apply(const observe::Report& report);
    /// What happened since the last call.
    Changes takeChanges();

    /// Whose table it is; empty from everybody's view.
    const QString& self() const { return m_self; }
    /// A session that only reads has no node, and a member may have no name.
    bool isSelf(const QString& name) const { return !m_self.isEmpty() && name == m_self; }
    int size() const { return static_cast<int>(m_records.size()); }
    const NodeRecord& at(int index) const { return m_records[static_cast<std::size_t>(index)]; }
    /// -1 when the name is unknown.
    int find(const QString& name) const { return m_index.value(name, -1); }
    /// Of a watching session: each observer's word about the node, those that differ from most
    /// first.
    std::vector<WhoSays> whoSays(const QString& name) const;
    /// The place of each record's name among all names in natural order, by index. Worked out when
    /// records came or went.
    const std::vector<int>& nameRanks() const;
    /// Latest time any report named, of a lab that was turned back the time it stands at;
    /// milliseconds since the epoch.
    qint64 now() const { return m_now; }
    /// The time of an instant on the clock of the reports; milliseconds since the epoch, 0 before
    /// the first report.
    qint64 wallOf(base::Instant instant) const;
    /// Since when nobody answers us, milliseconds since the epoch.
    std::optional<qint64> blindSince() const { return m_blindSince; }
    /// The engine concludes what members are, and bounds how many there are.
    bool concludes() const { return m_status != nullptr; }

    /// Marks the records that are gone.
    std::vector<bool> gone() const;
    /// Marks this many forgotten members, beginning with those that are forgotten the longest.
    std::vector<bool> oldestForgotten(int count) const;
    /// Drops the records at the marked indexes. Returns the new index of every old record, -1 for
    /// those that are gone.
    std::vector<int> remove(const std::vector<bool>& marked);
    void clear();

private:
    template <typename T>
    void on(const observe::Report&, const T&) {}
    void on(const observe::Report& report, const swim::Event& event);
    void on(const observe::Report& report, const dialect::Event& event);
    bool isLocalNode(const NodeRecord& record) const;
    void on(const observe::Report& report, const observe::Started& event);
    void on(const observe::Report& report, const observe::ContactState& event);
    void on(const observe::Report& report, const observe::Roster& event);
    void on(const observe::Report& report, const observe::ViewpointChanged& event);
    void on(const observe::Report& report, const observe::DemoNode& event);
    void on(const observe::Report& report, const swim::Joined& event);
    void on(const observe::Report& report, const swim::Suspected& event);
    void on(const observe::Report& report, const swim::SuspicionConfirmed& event);
    void on(const observe::Report& report, const swim::Refuted& event);
    void on(const observe::Report& report, const swim::Died& event);
    void on(const observe::Report& report, const swim::Left& event);
    void on(const observe::Report& report, const swim::Updated& event);
    void on(const observe::Report& report, const swim::Reaped& event);
    void on(const observe::Report& report, const swim::ProbeAnswered& event);
    void on(const observe::Report& report, const swim::ProbeFailed& event);
    void on(const observe::Report& report, const swim::UdpBlocked& event);
    void on(const observe::Report& report, const dialect::StatusChanged& event);
    void on(const observe::Report& report, const watch::Event& event);
    void on(const observe::Report& report, const observe::Concluded& event);
    void on(const observe::Report& report, const diagnosis::Accused& event);

    void show(NodeRecord& record, const diagnosis::MemberStatus& told);
    static void readTags(NodeRecord& record);
    void nameAccusers(NodeRecord& record);
    void drop(int index);
    void heardFrom(const std::string& node, qint64 at);

    void addSample(const std::string& node, qint64 at, std::optional<base::Duration> rtt);
    /// `judgement` and `at` are those of a new record.
    NodeRecord& recordOf(std::string_view name, const diagnosis::Judgement& judgement, qint64 at);
    /// Null when the name is unknown.
    NodeRecord* known(std::string_view name);
    /// The record that an event of the viewpoint is about, with what it says of the member; null
    /// when only the engine may say who there is.
    NodeRecord* recordAbout(const swim::Member& member, qint64 at);
    void fill(NodeRecord& record, const swim::Member& member);
    void enter(NodeRecord& record, const diagnosis::Judgement& judgement, qint64 at);
    /// The viewpoint's word, which counts where the engine concludes nothing.
    void hold(const observe::Report& report, const swim::Member& member);
    void accuse(NodeRecord& record, const std::string& from, bool dead);
    void suspect(const observe::Report& report, const swim::Member& member, const std::string& from,
                 base::Instant deadline);
    void touch(int index);
    void changed(const NodeRecord& record, Value value);

    std::vector<NodeRecord> m_records;
    /// By NodeRecord::name, which differs wherever the names on the wire differ.
    QHash<QString, int> m_index;
    mutable std::vector<int> m_nameRanks;
    std::vector<bool> m_touchedFlags;
    Changes m_changes;
    QString m_self;
    bool m_isRefused = false;
    /// Our node has said goodbye.
    bool m_hasLeft = false;
    /// The table that comes next tells everything there is.
    bool m_turned = false;
    /// Demo nodes and whether they run, also those our member has not met yet.
    QHash<QString, bool> m_demo;
    /// Its members are compared with the next ones by pointer.
    diagnosis::ClusterStatusRef m_status;
    /// By member of m_status: the index of its record, -1 when the record was removed.
    std::vector<int> m_places;
    std::optional<qint64> m_blindSince;
    /// What gossip has against members.
    std::map<std::string, std::vector<diagnosis::Accusation>, std::less<>> m_accused;
    WallClock m_clock;
    qint64 m_now = 0;
};

}  // namespace swimscope::gui
