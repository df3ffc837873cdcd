#pragma once

#include <map>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <unordered_map>
#include <utility>
#include <vector>

#include "engine/monitor/events/feed.h"
#include "gui/models/common/matrix_model.h"
#include "gui/models/common/node_name.h"
#include "gui/models/common/wall_clock.h"
#include "gui/models/export/export_table.h"

namespace swimscope::gui {

/// Result of probing the link from one node to another.
struct LinkMeasurement {
    events::LinkProbe::Verdict verdict = events::LinkProbe::Verdict::HelperUnresponsive;
    /// Round-trip time, if measured.
    std::optional<base::Duration> rtt;
    std::optional<base::Duration> probeTimeout;
    std::optional<bool> delivers;
    base::WallTime at{};
};

/// Whether a link measurement still reflects the current state.
enum class LinkFreshness {
    Current,
    /// One of the two nodes is down, so the pair has no link.
    NodeDown,
    /// One of the two nodes has stopped responding since the probe, or the probe failed while a
    /// node or this host was unreachable. The result does not show whether the link works.
    Outdated,
};

/// A direction whose latest probe failed. Only a finding states whether the link is at fault.
struct FailedProbe {
    NodeName from;
    NodeName to;
};

/// A pair of nodes with a current result in at least one direction.
struct TestedLink {
    NodeName from;
    NodeName to;
    /// True if the latest probe between the two nodes failed.
    bool isBroken = false;
    base::WallTime at{};
};

/// Matrix of link measurements, with targets as rows and source nodes as columns, sorted by
/// partition group and name. The cost of adding a result does not depend on the number of pairs
/// already measured. A node that no member list includes is removed ten minutes after its last
/// result.
class ConnectivityModel final : public MatrixModel {
    Q_OBJECT

public:
    explicit ConnectivityModel(QObject* parent = nullptr);

    void apply(const std::vector<events::FeedRecord>& reports);
    void clear();
    /// Like clear(), but keeps the rows and columns, and with them the selection, until apply().
    void beginJump();
    /// Starts a new measurement, submitted as command `id`. The nodes of the previous one stay in
    /// the matrix until the new one ends.
    void beginMeasurement(swim::CommandId id);
    /// Stops waiting for the result of the measurement in progress.
    void abortMeasurement();
    bool isMeasuring() const { return m_commandId.has_value(); }
    /// Returns the reason why the last measurement failed as a whole, or an empty phrase.
    const base::Phrase& failureReason() const { return m_failure; }

    int nodeCount() const { return static_cast<int>(m_order.size()); }
    NodeName nodeNameAt(int at) const;
    int rowCount(const QModelIndex& parent = {}) const override {
        return parent.isValid() ? 0 : nodeCount();
    }
    int columnCount(const QModelIndex& parent = {}) const override { return rowCount(parent); }
    NodeName rowName(int row) const override { return nodeNameAt(row); }
    NodeName columnName(int column) const override { return nodeNameAt(column); }
    QModelIndex findCell(const NodeName& to, const NodeName& from) const override {
        return index(indexOf(to), indexOf(from));
    }
    int indexOf(const NodeName& name) const;
    /// Returns the indexes at which the partition group changes.
    std::vector<int> groupBreaks() const;
    /// Returns true while the member views form several groups.
    bool isPartitioned() const { return !m_groupByName.empty(); }
    /// Returns true if the node is dead, has left, or is suspect and does not respond.
    bool isDown(int at) const;
    /// Returns null if the pair has not been measured.
    const LinkMeasurement* link(int from, int to) const;
    /// Returns whether the pair's result is still current. The pair must have been measured.
    LinkFreshness freshness(int from, int to) const;
    /// Returns up to kMaxFailedProbes current failures, in the order of the matrix.
    const std::vector<FailedProbe>& failedProbes() const { return m_failedProbes; }
    /// Returns each pair once, in no particular order.
    std::vector<TestedLink> listTestedLinks() const;
    /// Returns the number of directions that have a current result.
    qint64 measuredPairCount() const;
    /// Returns the number of live peers that are not part of the measurement.
    int unmeasuredNodeCount() const { return m_unmeasuredNodes; }
    /// Exports the current measurements of the given targets, with one record per pair.
    ExportTable exportRows(const QList<int>& targets) const;

    static constexpr std::size_t kMaxFailedProbes = 1000;

private:
    std::uint32_t internName(const std::string& name);
    void addMeasurement(const events::FeedRecord& report, const events::LinkProbe& probed);
    bool handleResult(const events::CommandResult& result);
    void clearLinks();
    void removeDepartedNodes(base::WallTime now, const diagnosis::ClusterStatus& status);
    /// Updates node availability from `status`. Returns false if nothing changed.
    bool updateAvailability(const WallClock& clock, const diagnosis::ClusterStatus& status);
    LinkFreshness freshness(std::uint32_t from, std::uint32_t to,
                            const LinkMeasurement& link) const;
    /// Returns true if `link` is a current result of a probe that the source node performed.
    bool isTested(std::uint32_t from, std::uint32_t to, const LinkMeasurement* link) const;
    /// Returns false if the partition groups have not changed.
    bool updateGroups(const diagnosis::ClusterStatus& status);
    /// Returns the node's partition group and its name. Nodes without a group come last.
    std::pair<std::size_t, std::string_view> sortKey(const std::string& name) const;
    void rebuildDisplayData();
    void rebuildFailedProbes();
    const LinkMeasurement* findLink(std::uint32_t from, std::uint32_t to) const;

    /// By ID: the name, and the time of the node's last result.
    std::vector<std::string> m_names;
    std::vector<base::WallTime> m_lastResultTimes;
    std::vector<std::uint32_t> m_freeIds;
    std::unordered_map<std::string, std::uint32_t> m_ids;
    std::unordered_map<std::uint64_t, LinkMeasurement> m_links;
    std::optional<swim::CommandId> m_commandId;
    base::Phrase m_failure;
    /// Outage times of one node. `silentSince` is when the node stopped
    /// responding. Probes of the node that failed before `failuresValidFrom` are attributed to an
    /// outage rather than to a broken link.
    struct Availability {
        bool isDown = false;
        std::optional<base::WallTime> silentSince;
        std::optional<base::WallTime> failuresValidFrom;
        bool operator==(const Availability&) const = default;
    };
    std::map<std::uint32_t, Availability> m_availability;
    int m_unmeasuredNodes = 0;
    /// True from beginJump() until the next apply().
    bool m_isJumping = false;
    /// IDs of the nodes in this measurement.
    std::set<std::uint32_t> m_members;
    std::unordered_map<std::string, std::size_t> m_groupByName;
    /// IDs of the displayed nodes, sorted by sortKey().
    std::vector<std::uint32_t> m_order;
    /// The keys of `m_links` whose verdict is Unreachable.
    std::set<std::uint64_t> m_failedPairs;
    std::vector<FailedProbe> m_failedProbes;
};

}  // namespace swimscope::gui
