#pragma once

#include "engine/monitor/recording/timeline/recorded_incident.h"
#include "gui/models/common/node_name.h"
#include "gui/pages/inspector/inspector_view.h"

class QComboBox;
class QLabel;
class QPushButton;
class QScrollArea;

namespace swimscope::gui {

class FindingsModel;
class GlyphLabel;
class HistoryModel;
class ListSection;
class PropertyGrid;
class WrappingLabel;

/// Shows one finding of an incident: its title, state, advice, times, candidates and evidence. That
/// is the lead until the user selects another finding. Acknowledge, Show nodes and Copy report
/// apply to the whole incident.
class FindingCard final : public InspectorView {
    Q_OBJECT

public:
    /// The models must outlive the card.
    FindingCard(const FindingsModel& model, const HistoryModel& history, QWidget* parent = nullptr);
    /// Shows the incident in `row` of the model, or none for -1. Call it again when the rows
    /// change.
    void showIncident(int row);
    /// Shows the finding with this ID, or the lead if the incident has no such finding.
    void selectFinding(const QString& id);
    void setPollEnabled(bool enabled);
    /// Sets the action that is offered, while it is enabled, if UDP would decide on the cause.
    void setUdpTestAction(QAction& action);
    /// Disables the Acknowledge button with `reason` as its tooltip. An empty string enables it.
    void setAcknowledgeDisabledReason(const QString& reason);

Q_SIGNALS:
    void nodesRequested(const NodeNames& names);
    /// Emitted to show the cluster at the time at which the finding was detected.
    void startRequested(const QString& id);
    void pollRequested();
    /// Emitted to request a new connectivity measurement. A finding about links emits this instead
    /// of pollRequested(), because polling member lists cannot verify links.
    void measureRequested();
    void acknowledgeRequested(const std::string& findingId, bool acknowledged);

private:
    QLayout* makeButtons(QWidget* body);
    QWidget* makeFindingChoice(QWidget* body);
    /// Requires an incident.
    const recording::FindingSpan& currentSpan() const;
    void refresh();
    void listFindings(const recording::RecordedIncident& incident,
                      const recording::FindingSpan& current);
    void showTimes(const recording::FindingSpan& span);
    void recheck();

    const FindingsModel& m_model;
    const HistoryModel& m_history;
    QScrollArea* m_scroll;
    WrappingLabel* m_title;
    GlyphLabel* m_glyph;
    QLabel* m_state;
    QPushButton* m_show;
    QPushButton* m_acknowledge;
    QAction* m_recheck;
    QAction* m_udpTest = nullptr;
    QLabel* m_count;
    QComboBox* m_findings;
    ListSection* m_advice;
    PropertyGrid* m_times;
    QPushButton* m_start;
    ListSection* m_candidates;
    ListSection* m_evidence;
    QLabel* m_id;
    int m_row = -1;
    std::string m_selectedId;
};

}  // namespace swimscope::gui
