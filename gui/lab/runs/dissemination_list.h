#pragma once

#include <QAbstractListModel>
#include <QListView>
#include <map>
#include <memory>
#include <utility>
#include <vector>

#include "engine/sim/frame/lab_frame.h"

namespace swimscope::gui {

class LabModel;

/// The marks of the present branch at which something began that spreads, newest first, at most
/// kMost of them. Looks at new pictures when it is told to.
class DisseminationListModel final : public QAbstractListModel {
    Q_OBJECT

public:
    static constexpr std::size_t kMaxRows = 500;

    explicit DisseminationListModel(LabModel& model, QObject* parent = nullptr);
    int rowCount(const QModelIndex& parent = {}) const override;
    QVariant data(const QModelIndex& index, int role) const override;

    void refresh();
    const sim::Mark& mark(int row) const { return m_rows[static_cast<std::size_t>(row)]; }
    /// -1 when it is not there.
    int rowOf(const sim::Mark& mark) const;
    void retranslate();

private:
    using PayloadMap = std::map<std::pair<base::Instant, sim::HostId>, QString>;

    void collectPayloads();
    void addPayload(base::Instant at, const sim::Fault& fault);
    QString payloadText(const sim::Mark& mark) const;
    bool startsUpdate(const sim::Mark& mark) const;

    LabModel& m_model;
    std::vector<sim::Mark> m_rows;
    std::shared_ptr<const std::vector<sim::Mark>> m_marks;
    std::shared_ptr<const std::vector<sim::LabBranch>> m_branches;
    std::shared_ptr<const sim::Script> m_script;
    PayloadMap m_payloads;
};

/// Chooses one of them; Up and Down, as in any list.
class DisseminationList final : public QListView {
    Q_OBJECT

public:
    explicit DisseminationList(LabModel& model, QWidget* parent = nullptr);
    DisseminationListModel& updates() { return *m_updates; }
    void refresh();

Q_SIGNALS:
    void markSelected(const swimscope::sim::Mark& mark);

protected:
    void currentChanged(const QModelIndex& current, const QModelIndex& previous) override;

private:
    void selectTrackedUpdate();

    LabModel& m_model;
    DisseminationListModel* m_updates;
    /// The change of the current row is not the person's.
    bool m_refreshing = false;
};

}  // namespace swimscope::gui
