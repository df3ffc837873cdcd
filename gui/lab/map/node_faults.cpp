#include "gui/lab/map/node_faults.h"

namespace swimscope::gui {

void NodeFaults::applyProcessFault(ProcessFault::Kind kind) {
    QString disabledReason = m_model.selection().isEmpty() ? tr("Select a node first.") : QString();
    bool done = false;
    for (const sim::HostId host : m_model.selection()) {
        const QString reason = ProcessFault::unavailableReason(kind, m_model, host);
        if (reason.isEmpty()) {
            m_model.requestFault(ProcessFault::make(kind, host));
            done = true;
        } else if (disabledReason.isEmpty()) {
            disabledReason = reason;
        }
    }
    if (!done) {
        m_model.reportError(disabledReason);
    }
}

void NodeFaults::pauseOrResume() {
    const sim::LabNode* current = m_model.node(m_model.currentHost());
    const bool resume = current != nullptr && current->truth == sim::HostStatus::Paused;
    applyProcessFault(resume ? ProcessFault::Resume : ProcessFault::Pause);
}

void NodeFaults::heal() {
    m_model.requestFault(sim::Heal{});
}

void NodeFaults::cutLinksToViewpoint() {
    const sim::HostId viewpoint = m_model.frame().viewpoint;
    bool cut = false;
    for (const sim::HostId host : m_model.selection()) {
        if (viewpoint != sim::kNoHost && host != viewpoint) {
            m_model.requestFault(sim::Cut{viewpoint, host, /*oneWay=*/false});
            cut = true;
        }
    }
    if (!cut) {
        m_model.reportError(
            tr("To cut a link, choose a node in “View from”, then select a different node."));
    }
}

}  // namespace swimscope::gui
