#pragma once

#include <QAbstractListModel>
#include <functional>
#include <optional>
#include <vector>

#include "engine/common/base/time.h"
#include "gui/models/common/keyed_model.h"
#include "gui/models/common/node_name.h"
#include "gui/models/nodes/node_record.h"

namespace swimscope::gui {

/// The state that one observer reports for a node.
struct ReportedStateRow {
    NodeName observer;
    /// The observer as displayed; see labelNode().
    QString label;
    /// The observer is the node itself.
    bool isSelf = false;
    /// False if the observer has stopped responding, so its view no longer counts.
    bool isResponding = true;
    bool listed = false;
    wire::NodeState state = wire::NodeState::Unknown;
    std::uint32_t incarnation = 0;
    bool metadataDiffers = false;
    /// True if the state differs from the majority.
    bool differsFromMajority = false;
    /// True if another observer reports a higher incarnation.
    bool hasOldIncarnation = false;
    base::WallTime since{};
    bool isStartTimeEstimated = false;
    base::WallTime responseTime{};
    /// Source of the suspicion, if the observer reports the node as suspect or dead.
    std::optional<Suspecter::Source> suspicionSource;

    bool operator==(const ReportedStateRow&) const = default;
};

/// Returns each observer's state for a node in display order. Smaller groups of agreeing observers
/// come first, and each group is sorted by the time of the state change. Unresponsive observers
/// come last.
std::vector<ReportedStateRow> collectReportedStates(
    const diagnosis::ViewMatrix& matrix, std::size_t member, const NodeRecord& record,
    const std::function<base::WallTime(base::Instant)>& toWallTime);

/// List of the states that observers report for one node, with one row per observer.
class ReportedStateModel final : public KeyedModel<QAbstractListModel> {
    Q_OBJECT

public:
    enum Role {
        /// const ReportedStateRow* as void*; valid until the next change of the model.
        EntryRole = Qt::UserRole + 1,
        ObserverRole,
        /// Text shown next to the observer's name: the state with its incarnation, a remark, and
        /// the time in that state.
        StateTextRole,
        RemarkRole,
        AgeRole,
    };

    explicit ReportedStateModel(QObject* parent = nullptr);
    int rowCount(const QModelIndex& parent = {}) const override;
    QVariant data(const QModelIndex& index, int role) const override;

    /// Replaces the rows. The selection follows the observer.
    void setEntries(std::vector<ReportedStateRow> entries, base::WallTime now);

private:
    QString accessibleText(const ReportedStateRow& entry) const;

    std::vector<ReportedStateRow> m_entries;
    base::WallTime m_now{};
};

}  // namespace swimscope::gui
