#pragma once

#include <QAbstractListModel>
#include <QListView>
#include <map>
#include <memory>
#include <utility>
#include <vector>

#include "engine/sim/frame/lab_frame.h"
#include "gui/models/common/keyed_model.h"

namespace swimscope::gui {

class LabModel;

/// Lists the events in the current simulation history that caused a gossip update, such as
/// suspicions, newest first and up to kMaxRows. Call refresh() to read the latest lab snapshot.
class DisseminationListModel final : public KeyedModel<QAbstractListModel> {
    Q_OBJECT

public:
    static constexpr std::size_t kMaxRows = 500;

    explicit DisseminationListModel(LabModel& model, QObject* parent = nullptr);
    int rowCount(const QModelIndex& parent = {}) const override;
    QVariant data(const QModelIndex& index, int role) const override;

    void refresh();
    const sim::TimelineMark& timelineMarkAt(int row) const {
        return m_rows[static_cast<std::size_t>(row)];
    }
    /// Returns the row of `mark`, or -1 if it is not listed.
    int findRow(const sim::TimelineMark& mark) const;

private:
    using PayloadMap = std::map<std::pair<base::Instant, sim::HostId>, QString>;

    void collectPayloads();
    void addPayload(base::Instant at, const sim::Fault& fault);
    QString payloadText(const sim::TimelineMark& mark) const;
    bool triggersGossip(const sim::TimelineMark& mark) const;

    LabModel& m_model;
    std::vector<sim::TimelineMark> m_rows;
    std::shared_ptr<const std::vector<sim::TimelineMark>> m_marks;
    std::shared_ptr<const std::vector<sim::LabBranch>> m_branches;
    std::shared_ptr<const sim::Script> m_script;
    PayloadMap m_payloads;
};

/// List view for selecting the gossip update to track.
class DisseminationList final : public QListView {
    Q_OBJECT

public:
    explicit DisseminationList(LabModel& model, QWidget* parent = nullptr);
    DisseminationListModel& listModel() { return *m_updates; }
    void refresh();

Q_SIGNALS:
    void updateSelected(const swimscope::sim::TimelineMark& mark);

protected:
    void currentChanged(const QModelIndex& current, const QModelIndex& previous) override;

private:
    void selectTrackedUpdate();

    LabModel& m_model;
    DisseminationListModel* m_updates;
    /// True during refresh(), so that a change of the current row is not mistaken for a selection
    /// by the user.
    bool m_refreshing = false;
};

}  // namespace swimscope::gui
