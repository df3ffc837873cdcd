#pragma once

#include <QAbstractListModel>
#include <functional>
#include <optional>
#include <vector>

#include "gui/models/nodes/node_record.h"

namespace swimscope::gui {

/// One observer's word about a node; times are milliseconds since the epoch.
struct ReportedStateRow {
    QString observer;
    /// The observer is the node itself.
    bool isSelf = false;
    /// False: it has fallen silent since, and does not count any more.
    bool isResponding = true;
    bool listed = false;
    poller::ReportedState state = poller::ReportedState::Unknown;
    std::uint32_t incarnation = 0;
    bool metadataDiffers = false;
    /// Not the belief that most observers hold.
    bool dissents = false;
    /// Its word is older than the newest.
    bool hasOldIncarnation = false;
    qint64 since = 0;
    bool sinceIsUpperBound = false;
    qint64 answeredAt = 0;
    /// How it accuses, when it does.
    std::optional<Suspecter::Source> suspicionSource;

    bool operator==(const ReportedStateRow&) const = default;
};

/// Orders what observers say of a node for a reader: the smaller the group that says the same, the
/// earlier; in a group who came to it first. Whoever has fallen silent stands at the end.
std::vector<ReportedStateRow> collectReportedStates(
    const diagnosis::ViewMatrix& matrix, std::size_t member, const NodeRecord& record,
    const std::function<qint64(base::Instant)>& toWallTime);

/// Who says what about one node, a row an observer.
class ReportedStateModel final : public QAbstractListModel {
    Q_OBJECT

public:
    enum Role {
        /// const ReportedStateRow* as void*; valid until the next change of the model.
        EntryRole = Qt::UserRole + 1,
        ObserverRole,
        /// "suspect at 14", "first hand", "3.2 s": what stands beside the observer's name.
        StateTextRole,
        RemarkRole,
        AgeRole,
    };

    explicit ReportedStateModel(QObject* parent = nullptr);
    int rowCount(const QModelIndex& parent = {}) const override;
    QVariant data(const QModelIndex& index, int role) const override;

    /// Rows that only age do not count as changed.
    void setEntries(std::vector<ReportedStateRow> entries, qint64 now);
    int dissenterCount() const;

private:
    QString accessibleText(const ReportedStateRow& entry) const;

    std::vector<ReportedStateRow> m_entries;
    qint64 m_now = 0;
};

}  // namespace swimscope::gui
