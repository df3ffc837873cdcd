#pragma once

#include <QHash>
#include <QList>
#include <QObject>
#include <QString>
#include <memory>
#include <optional>

#include "engine/sim/frame/lab_frame.h"
#include "engine/sim/timeline/lab_command.h"
#include "gui/models/common/member_state.h"

namespace swimscope::gui {

/// Stores the latest lab frame (a snapshot of the lab's state) and the node selection, and forwards
/// requests from the lab views. New frames are supplied through setFrame(). GUI thread only.
class LabModel final : public QObject {
    Q_OBJECT

public:
    using Frame = std::shared_ptr<const sim::LabFrame>;

    explicit LabModel(QObject* parent = nullptr);

    /// Returns the current frame. It has no nodes while there is no lab or its cluster is being
    /// created.
    const sim::LabFrame& frame() const { return *m_frame; }
    /// Returns the current frame as a shared pointer, for callers that need to retain it.
    const Frame& sharedFrame() const { return m_frame; }
    bool hasNodes() const { return !m_frame->nodes.empty(); }
    /// Replaces the current frame. Does nothing if `frame` is the current frame or an older one.
    void setFrame(Frame frame);
    /// Clears the frame and the selection.
    void clear();
    /// Marks the lab as ended. The last frame stays visible, and further requests are ignored.
    void markEnded();
    bool hasEnded() const { return m_ended; }

    /// Returns the node's state as reported by the viewpoint (the node whose member list is
    /// displayed). If no viewpoint is selected, returns the verdict of all nodes combined.
    MemberState displayState(const sim::LabNode& node) const;
    /// Returns the display name, or an empty string for kNoHost or an unknown host.
    QString nodeName(sim::HostId host) const;
    /// Returns the host with this name, or kNoHost.
    sim::HostId findHost(const QString& name) const;
    /// Returns null if the host does not exist.
    const sim::LabNode* node(sim::HostId host) const;
    /// Returns whether the process of the named node is running, or nullopt if the lab cannot kill
    /// or restart such a node.
    std::optional<bool> isNodeRunning(const QString& name) const;
    /// Returns the number of external nodes (users' own programs that have joined the lab) that the
    /// cluster reports as alive or suspect.
    int externalNodeCount() const;

    /// Returns the selected hosts in selection order, without duplicates.
    const QList<sim::HostId>& selection() const { return m_selection; }
    /// Returns the most recently selected host, whose details are shown, or kNoHost.
    sim::HostId currentHost() const;
    void select(const QList<sim::HostId>& hosts);

    /// Emits commandRequested() to pass a view's command to the lab session. Does nothing after the
    /// lab has ended.
    void requestCommand(const sim::LabCommand& command) {
        if (!m_ended) {
            Q_EMIT commandRequested(command);
        }
    }
    void requestFault(const sim::Fault& fault) {
        requestCommand(sim::ApplyAction{sim::LabAction(fault)});
    }
    /// Requests that the lab listen on a network interface, so that other hosts can join.
    void requestNetworkAccess() { Q_EMIT networkAccessRequested(); }
    /// Reports that a request could not be carried out.
    void reportError(const QString& message) { Q_EMIT requestFailed(message); }

Q_SIGNALS:
    /// Emitted at most 60 times per second.
    void frameChanged();
    /// Emitted before frameChanged() when nodes were added, removed or renamed.
    void nodesChanged();
    void selectionChanged();
    void commandRequested(const swimscope::sim::LabCommand& command);
    void requestFailed(const QString& message);
    void networkAccessRequested();

private:
    void rebuildNameIndex();

    Frame m_frame;
    bool m_ended = false;
    QHash<QString, sim::HostId> m_hosts;
    QList<sim::HostId> m_selection;
};

}  // namespace swimscope::gui
