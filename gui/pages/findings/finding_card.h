#pragma once

#include <QFrame>
#include <QModelIndex>

#include "engine/base/time.h"
#include "gui/models/common/node_name.h"
#include "gui/models/status/cluster_headline.h"

class QLabel;
class QPushButton;

namespace swimscope::gui {

class GlyphLabel;

/// Shows the details of one finding (title, state, advice, stages, evidence and candidates) with
/// its action buttons.
class FindingCard final : public QFrame {
    Q_OBJECT

public:
    explicit FindingCard(QWidget* parent = nullptr);
    /// Shows a row of FindingsModel. `now` is used to compute the
    /// finding's age.
    void showFinding(const QModelIndex& finding, base::WallTime now);
    void setPollEnabled(bool enabled);
    /// Disables the Acknowledge button with `reason` as its tooltip. An empty string enables it.
    void setAcknowledgeDisabledReason(const QString& reason);

Q_SIGNALS:
    void nodesRequested(const NodeNames& names);
    void startRequested();
    void pollRequested();
    /// Emitted to request a new connectivity measurement. A finding about links emits this instead
    /// of pollRequested(), because polling member lists cannot verify links.
    void measureRequested();
    void copyRequested();
    void acknowledgeRequested(const std::string& findingId, bool acknowledged);

private:
    QWidget* makeBody();
    QWidget* makeFooter();
    void updateRecheckAccessibleName();

    GlyphLabel* m_glyph;
    QLabel* m_title;
    QLabel* m_since;
    QLabel* m_id;
    QLabel* m_stages;
    QLabel* m_evidence;
    QLabel* m_candidates;
    QLabel* m_advice;
    QPushButton* m_show;
    QPushButton* m_recheckButton;
    QPushButton* m_acknowledge;
    NodeNames m_nodes;
    Acknowledgment m_acknowledgment;
    bool m_isLinkFinding = false;
};

}  // namespace swimscope::gui
