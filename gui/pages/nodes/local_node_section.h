#pragma once

#include <QWidget>

#include "engine/monitor/events/local_node_sample.h"

class QLabel;
class QToolButton;

namespace swimscope::gui {

class BroadcastQueueView;
class PropertyGrid;

struct LocalNodeActions {
    QAction& editMetadata;
    QAction& changeKeys;
    /// The buttons of these two are visible while their actions are.
    QAction& crash;
    QAction& freeze;
};

/// Section of the node details that shows what the local node sends, and its broadcast queue.
class LocalNodeSection final : public QWidget {
    Q_OBJECT

public:
    explicit LocalNodeSection(QWidget* parent = nullptr);
    void setActions(const LocalNodeActions& actions);
    void showSample(const events::LocalNodeSample& sample);
    /// Replaces everything but the buttons with `reason`, which may be empty.
    void clearSample(const QString& reason);

Q_SIGNALS:
    void visibilityChanged();

protected:
    void showEvent(QShowEvent*) override { Q_EMIT visibilityChanged(); }
    void hideEvent(QHideEvent*) override { Q_EMIT visibilityChanged(); }

private:
    void setSampleVisible(bool visible);

    PropertyGrid* m_grid;
    QToolButton* m_editMetadata;
    QToolButton* m_changeKeys;
    QToolButton* m_crash;
    QToolButton* m_freeze;
    QLabel* m_state;
    QLabel* m_reason;
    BroadcastQueueView* m_queue;
};

}  // namespace swimscope::gui
