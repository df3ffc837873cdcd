#pragma once

#include <QCoreApplication>

#include "gui/lab/panels/process_fault.h"
#include "gui/models/lab/lab_model.h"

namespace swimscope::gui {

/// Injects faults into the selected nodes in response to the map's keyboard shortcuts. If a fault
/// cannot be applied to any selected node, the reason is reported through the model.
class NodeFaults {
    Q_DECLARE_TR_FUNCTIONS(NodeFaults)

public:
    explicit NodeFaults(LabModel& model) : m_model(model) {}

    void kill() { applyProcessFault(ProcessFault::Kill); }
    void pauseOrResume();
    void restart() { applyProcessFault(ProcessFault::Restart); }
    void leave() { applyProcessFault(ProcessFault::Leave); }
    /// Heals the whole cluster, regardless of the selection.
    void heal();
    /// Cuts the links between the viewpoint node (the node whose member list is displayed) and the
    /// selected nodes. Reports an error if there is no viewpoint or no other node is selected.
    void cutLinksToViewpoint();

private:
    void applyProcessFault(ProcessFault::Kind kind);

    LabModel& m_model;
};

}  // namespace swimscope::gui
