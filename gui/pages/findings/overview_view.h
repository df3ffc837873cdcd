#pragma once

#include <QList>

#include "engine/monitor/events/traffic_summary.h"
#include "engine/payload/schema.h"
#include "gui/pages/inspector/inspector_view.h"

class QLabel;
class QPushButton;

namespace swimscope::gui {

class FindingsModel;
class GlyphLabel;
class ListSection;
class SessionStatus;
class TrafficTable;
class WrappingLabel;

/// The inspector's content while nothing is selected: the advice for the incident in the headline,
/// the other active incidents, the join address, the servers, the checks and the summary of a
/// capture.
class OverviewView final : public InspectorView {
    Q_OBJECT

public:
    /// The models must outlive the view.
    OverviewView(const FindingsModel& findings, const SessionStatus& session,
                 QWidget* parent = nullptr);
    /// Names the kinds of messages in the summary of a capture.
    void setSchema(payload::SchemaRef schema);
    /// Sets the action that is offered below the summary of a capture while it is enabled.
    void setSaveCaptureAction(QAction& action);
    /// Sets the action that is offered below the check of UDP while it is enabled.
    void setUdpTestAction(QAction& action);

Q_SIGNALS:
    void findingRequested(const QString& id);
    /// Emitted to show the list of all incidents.
    void listRequested();
    /// Emitted to list the messages that a row of the capture's summary counts.
    void messagesRequested(const swimscope::events::TrafficRow& row);
    void broadcastHelpRequested();

private:
    struct IncidentRow {
        QWidget* widget;
        GlyphLabel* glyph;
        WrappingLabel* title;
        WrappingLabel* advice;
        QPushButton* details;
    };

    QWidget* addIncidentRow(QWidget* body);
    /// Returns the model's row of the incident that the headline names, or -1.
    int findHeadlineRow() const;
    /// Returns the model's rows of all other active incidents.
    QList<int> listOtherRows() const;
    /// Does nothing for -1.
    void requestFinding(int row);
    /// Does nothing while the view is hidden.
    void refresh();
    QString summarize() const;
    void showHeadlineAdvice();
    void showIncidents();
    void showJoinAddress();
    void showChecks();
    QWidget* makeTrafficSection(QWidget* body);
    bool hasTraffic() const;
    void showTraffic();

    const FindingsModel& m_findings;
    const SessionStatus& m_session;
    payload::SchemaRef m_schema;
    QLabel* m_summary;
    ListSection* m_advice;
    QPushButton* m_evidence;
    QList<IncidentRow> m_incidents;
    QPushButton* m_more;
    ListSection* m_address;
    QPushButton* m_copy;
    ListSection* m_pools;
    ListSection* m_checks;
    QPushButton* m_showLimits;
    ListSection* m_limits;
    QWidget* m_traffic;
    TrafficTable* m_trafficTable;
    QPushButton* m_saveCapture;
    QAction* m_udpTest = nullptr;
    QAction* m_saveAction = nullptr;
};

}  // namespace swimscope::gui
