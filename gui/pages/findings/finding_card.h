#pragma once

#include <QFrame>

#include "engine/recording/timeline/recorded_incident.h"
#include "gui/models/common/node_name.h"
#include "gui/models/status/cluster_headline.h"

class QComboBox;
class QLabel;
class QPushButton;

namespace swimscope::gui {

class GlyphLabel;

/// Shows one finding of an incident: its title, state, advice, evidence and candidates. That is the
/// lead until the user selects another finding. Acknowledge, Show nodes and Copy report apply to
/// the whole incident.
class FindingCard final : public QFrame {
    Q_OBJECT

public:
    explicit FindingCard(QWidget* parent = nullptr);
    /// `now` is the end of an active finding's duration.
    void showIncident(const recording::RecordedIncident& incident,
                      const Acknowledgment& acknowledgment, base::WallTime now);
    /// Returns the ID of the displayed finding.
    QString findingId() const;
    void setPollEnabled(bool enabled);
    /// Disables the Acknowledge button with `reason` as its tooltip. An empty string enables it.
    void setAcknowledgeDisabledReason(const QString& reason);

Q_SIGNALS:
    /// Emitted when the user selects a finding or expands the evidence. Call showIncident() again.
    void displayChanged();
    void nodesRequested(const NodeNames& names);
    void startRequested();
    void pollRequested();
    /// Emitted to request a new connectivity measurement. A finding about links emits this instead
    /// of pollRequested(), because polling member lists cannot verify links.
    void measureRequested();
    void copyRequested();
    void acknowledgeRequested(const std::string& findingId, bool acknowledged);

private:
    QWidget* makeHeader();
    QWidget* makeBody();
    QWidget* makeFooter();
    void listFindings(const recording::RecordedIncident& incident,
                      const recording::FindingSpan& current);
    void showFinding(const recording::FindingSpan& span, base::WallTime now);
    void showEvidence(const recording::FindingSpan& span);
    void updateRecheckAccessibleName();

    QLabel* m_count;
    QComboBox* m_findings;
    GlyphLabel* m_glyph;
    QLabel* m_title;
    QLabel* m_since;
    QLabel* m_id;
    QLabel* m_evidence;
    QLabel* m_candidates;
    QLabel* m_advice;
    QPushButton* m_moreEvidence;
    QPushButton* m_show;
    QPushButton* m_recheckButton;
    QPushButton* m_acknowledge;
    /// The IDs of the findings that the user selected and expanded last.
    std::string m_selectedId;
    QString m_expandedId;
    NodeNames m_nodes;
    Acknowledgment m_acknowledgment;
    bool m_isLinkFinding = false;
};

}  // namespace swimscope::gui
