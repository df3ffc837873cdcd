#pragma once

#include <QHash>
#include <QList>
#include <QObject>
#include <QString>
#include <memory>

#include "engine/sim/frame/lab_frame.h"
#include "engine/sim/timeline/lab_command.h"
#include "gui/models/common/member_state.h"

namespace swimscope::gui {

/// The lab as it looked last, what is selected in it, and the requests of its views. Is told
/// everything; GUI thread only.
class LabModel final : public QObject {
    Q_OBJECT

public:
    using Frame = std::shared_ptr<const sim::LabFrame>;

    explicit LabModel(QObject* parent = nullptr);

    /// Never null; without nodes while there is no lab or its cluster is being made.
    const sim::LabFrame& frame() const { return *m_frame; }
    /// To keep it for longer than this call.
    const Frame& sharedFrame() const { return m_frame; }
    bool hasNodes() const { return !m_frame->nodes.empty(); }
    /// An older picture, or the one that is shown, changes nothing.
    void setFrame(Frame frame);
    /// There is no lab: nothing is shown, nothing is selected.
    void clear();
    /// The lab has ended: its last picture stays, and nothing can be done to it any more.
    void markEnded();
    bool hasEnded() const { return m_ended; }

    /// What the viewpoint holds the node to be; from everybody's view their common verdict.
    MemberState displayState(const sim::LabNode& node) const;
    /// Empty for kNoHost and for who is not there.
    QString nodeName(sim::HostId host) const;
    /// kNoHost when nobody is called so.
    sim::HostId findHost(const QString& name) const;
    /// Null for who is not there.
    const sim::LabNode* node(sim::HostId host) const;
    /// Programs from outside that our nodes do not hold for gone.
    int externalNodeCount() const;

    /// In the order of selecting, each once.
    const QList<sim::HostId>& selection() const { return m_selection; }
    /// The last one of it, which details are shown of; kNoHost when nothing is selected.
    sim::HostId current() const;
    void select(const QList<sim::HostId>& hosts);

    /// What a view wants done; whoever runs the lab hears it.
    /// Nobody does once the lab is over.
    void request(const sim::LabCommand& command) {
        if (!m_ended) {
            Q_EMIT requested(command);
        }
    }
    void requestFault(const sim::Fault& fault) { request(sim::ApplyAction{sim::LabAction(fault)}); }
    /// More than the programs on this computer shall be able to join.
    void requestNetworkAccess() { Q_EMIT networkAccessRequested(); }
    /// Something that was requested could not be done.
    void reportError(const QString& message) { Q_EMIT requestFailed(message); }

Q_SIGNALS:
    /// At most 60 times a second.
    void frameChanged();
    /// Nodes came, went or changed their names; comes before frameChanged.
    void nodesChanged();
    void selectionChanged();
    void requested(const swimscope::sim::LabCommand& command);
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
