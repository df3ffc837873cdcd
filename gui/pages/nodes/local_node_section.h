#pragma once

#include <QWidget>

#include "engine/events/local_node_sample.h"

class QGridLayout;
class QLabel;
class QToolButton;

namespace swimscope::gui {

class BroadcastQueueView;
struct NodeRecord;

/// Section of the node details that shows what the local node sends, and its broadcast queue.
class LocalNodeSection final : public QWidget {
    Q_OBJECT

public:
    explicit LocalNodeSection(QWidget* parent = nullptr);
    void setActions(QAction& editMetadata, QAction& changeKeys);
    void showRecord(const NodeRecord& record);
    void showSample(const events::LocalNodeSample& sample);
    /// Replaces everything but the metadata with `reason`, which may be empty.
    void clearSample(const QString& reason);

Q_SIGNALS:
    void visibilityChanged();

protected:
    void showEvent(QShowEvent*) override { Q_EMIT visibilityChanged(); }
    void hideEvent(QHideEvent*) override { Q_EMIT visibilityChanged(); }

private:
    /// Returns the label for the value.
    QLabel* addRow(const QString& objectName, const QString& title, QToolButton* button = nullptr);
    void setSampleVisible(bool visible);

    QGridLayout* m_grid;
    QToolButton* m_editMetadata;
    QToolButton* m_changeKeys;
    QLabel* m_metadata;
    QLabel* m_state;
    QLabel* m_ack;
    QLabel* m_timing;
    QLabel* m_encryption;
    QLabel* m_health;
    QLabel* m_reason;
    BroadcastQueueView* m_queue;
};

}  // namespace swimscope::gui
