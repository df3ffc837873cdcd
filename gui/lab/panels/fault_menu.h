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

/// Fills a menu with the faults that can be injected into the selected nodes, as one lab action per
/// node. Unavailable items are disabled and show the reason as a tooltip. With no selection, link
/// faults apply to all links.
class FaultMenu {
    Q_DECLARE_TR_FUNCTIONS(FaultMenu)

public:
    FaultMenu(QMenu& menu, LabModel& model);
    void populate();

private:
    using Faults = std::vector<sim::Fault>;
    using LinkFaultFactory = std::function<sim::Fault(sim::LinkSelector)>;

    static QMenu& addSubmenu(QMenu& parent, const char* name, const QString& text,
                             const QString& iconName = {});
    QAction* addFaultAction(QMenu& menu, const QString& name, const QString& text, Faults faults,
                            QString disabledReason);
    /// Adds a menu item that injects the faults that `make` returns for each selected node. `like`
    /// names a standard fault, such as a kill, whose preconditions the item shares. Nodes that do
    /// not meet them are skipped.
    QAction* addPerNodeFaultAction(QMenu& menu, ProcessFault::Kind like, const QString& name,
                                   const QString& text,
                                   const std::function<Faults(sim::HostId)>& make);
    QAction* addProcessFault(QMenu& menu, ProcessFault::Kind kind, const QString& name,
                             const QString& text, base::Duration by = {});
    void addTitle();
    void addProcessFaults();
    void addSlowdownMenu();
    void addPartialFailureMenu();
    void addCutLinkMenu();
    void addRestoreMenu();
    void addPartitionAction();
    void addJoinAction();
    void addFirewallMenu();
    void addLinkMenus(QMenu& parent);
    void addLimitMenus(QMenu& parent);
    void addPercentActions(QMenu& menu, const QString& name, const QList<int>& percents,
                           double sim::Link::*field,
                           const std::function<sim::Fault(sim::LinkSelector, double)>& make);
    Faults makeLinkFaults(const LinkFaultFactory& make) const;
    /// Returns the link settings of the selected node, or the default link settings if no node is
    /// selected. Returns nullopt if several nodes are selected.
    std::optional<sim::Link> currentLink() const;
    static void setChecked(QAction& action, bool on);
    /// Builds faults between the viewpoint node (the node whose member list is displayed) and each
    /// other selected node, by calling `make` for each pair.
    Faults makeViewpointFaults(
        const std::function<sim::Fault(sim::HostId, sim::HostId)>& make) const;
    QString viewpointError() const;
    QString selectionError() const;

    QMenu& m_menu;
    LabModel& m_model;
};

void fillFaultMenu(QMenu& menu, LabModel& model);
/// Opens the fault menu as a popup at the given screen position.
void openFaultMenu(QWidget& parent, LabModel& model, const QPoint& global);

}  // namespace swimscope::gui
