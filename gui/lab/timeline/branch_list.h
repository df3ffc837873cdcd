#pragma once

#include <QFrame>
#include <memory>
#include <vector>

#include "engine/sim/frame/lab_frame.h"

class QLabel;
class QTreeWidget;
class QTreeWidgetItem;

namespace swimscope::gui {

class LabModel;

/// Popup tree of the run's branches, which are the alternative histories that result from rewinding
/// and acting differently. Shows where each forks from its parent and the actions taken on it.
/// Clicking switches to a branch, and F2 renames it.
class BranchList final : public QFrame {
    Q_OBJECT

public:
    explicit BranchList(LabModel& model, QWidget* parent = nullptr);
    /// Shows the popup above `owner`, aligned with its right edge.
    void popUp(const QWidget& owner);

protected:
    void showEvent(QShowEvent* event) override;

private:
    void onFrame();
    void rebuild();
    QString displayName(const sim::LabBranch& branch);
    QTreeWidgetItem* addItem(const sim::LabBranch& branch);
    QTreeWidgetItem* findItem(sim::BranchId branch) const;
    void switchToBranch(QTreeWidgetItem* item);
    void rename(QTreeWidgetItem* item, int column);

    LabModel& m_model;
    QTreeWidget* m_tree;
    QLabel* m_hint;
    std::shared_ptr<const std::vector<sim::LabBranch>> m_branches;
    sim::BranchId m_currentBranch = sim::kNoBranch;
};

}  // namespace swimscope::gui
