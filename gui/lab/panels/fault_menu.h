#pragma once

#include <QCoreApplication>
#include <QList>
#include <QString>
#include <functional>
#include <optional>
#include <vector>

#include "engine/sim/frame/lab_frame.h"
#include "engine/sim/timeline/lab_command.h"
#include "gui/lab/panels/process_fault.h"

class QAction;
class QMenu;
class QPoint;
class QWidget;

namespace swimscope::gui {

class LabModel;

/// Fills a menu with everything that can be done to the selected nodes as they are now, each as one
/// intervention a node. What cannot be done is off, with the reason as its tool tip. Without a
/// selection what is said of links is meant for all of them.
class FaultMenu {
    Q_DECLARE_TR_FUNCTIONS(FaultMenu)

public:
    FaultMenu(QMenu& menu, LabModel& model);
    void populate();

private:
    using Faults = std::vector<sim::Fault>;
    using MakeFault = std::function<sim::Fault(sim::LinkSelector)>;

    QMenu& submenu(const char* name, const QString& text, const QString& iconName = {});
    QAction* addFaultAction(QMenu& menu, const QString& name, const QString& text, Faults faults,
                            QString disabledReason);
    /// For those of the selected to whom `like` can be done.
    QAction* addForEachNode(QMenu& menu, ProcessFault::Kind like, const QString& name,
                            const QString& text, const std::function<Faults(sim::HostId)>& make);
    QAction* addProcessFault(QMenu& menu, ProcessFault::Kind kind, const QString& name,
                             const QString& text, base::Duration by = {});
    void addTitle();
    void addProcessFaults();
    void addSlowMenu();
    void addPartialFailureMenu();
    void addCutMenu();
    void addRestoreMenu();
    void addPartition();
    void addJoin();
    void addFirewallMenu();
    void addLinkMenus();
    void addPercentActions(QMenu& menu, const QString& name, const QList<int>& percents,
                           double sim::Link::*field,
                           const std::function<sim::Fault(sim::LinkSelector, double)>& make);
    Faults makeLinkFaults(const MakeFault& make) const;
    /// Of the links that are meant; nothing when they differ.
    std::optional<sim::Link> currentLink() const;
    static void setChecked(QAction& action, bool on);
    /// One fault for each selected node beside the viewpoint.
    Faults makeViewpointFaults(
        const std::function<sim::Fault(sim::HostId, sim::HostId)>& make) const;
    QString viewpointError() const;
    QString selectionError() const;

    QMenu& m_menu;
    LabModel& m_model;
};

void fillFaultMenu(QMenu& menu, LabModel& model);
/// The same as a menu of its own.
void openFaultMenu(QWidget& parent, LabModel& model, const QPoint& global);

}  // namespace swimscope::gui
