#pragma once

#include <QFrame>
#include <QList>

#include "engine/diagnosis/cluster_status.h"

class QGridLayout;
class QLabel;

namespace swimscope::gui {

class GlyphLabel;

/// Lists what the diagnosis has and has not checked, followed by the gossip pools.
class ChecksPanel final : public QFrame {
    Q_OBJECT

public:
    explicit ChecksPanel(QWidget* parent = nullptr);
    /// Shows `summary` above the checks of `status`. Either may be empty.
    void showStatus(const QString& summary, const diagnosis::ClusterStatus* status);

private:
    struct Row {
        GlyphLabel* glyph;
        QLabel* state;
        QLabel* text;
    };

    void addRow();
    void showChecks(const std::vector<diagnosis::Check>& checks);
    void showPools(const std::vector<diagnosis::PoolSummary>& pools);

    QLabel* m_summary;
    QLabel* m_checksTitle;
    QGridLayout* m_grid;
    QList<Row> m_rows;
    QLabel* m_poolsTitle;
    QLabel* m_pools;
};

}  // namespace swimscope::gui
