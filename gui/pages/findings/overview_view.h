#pragma once

#include <QList>

#include "engine/events/message_record.h"
#include "gui/pages/inspector/inspector_view.h"

class QLabel;
class QPushButton;

namespace swimscope::gui {

class CaptureOffer;
class FindingsModel;
class GlyphLabel;
class ListSection;
class SessionStatus;
class WrappingLabel;

/// The inspector's content while nothing is selected: the advice for the incident in the headline,
/// the other active incidents, the join address, the servers and the checks.
class OverviewView final : public InspectorView {
    Q_OBJECT

public:
    /// The models must outlive the view.
    OverviewView(const FindingsModel& findings, const SessionStatus& session,
                 QWidget* parent = nullptr);
    /// Sets the action that is offered below the check of the broadcasts.
    void setCaptureAction(QAction& action);
    /// Sets the action that is offered below the check of UDP while it is enabled.
    void setUdpTestAction(QAction& action);

Q_SIGNALS:
    void findingRequested(const QString& id);
    /// Emitted to show the list of all incidents.
    void listRequested();
    /// Emitted to list the messages that were not sent to every node.
    void messagesRequested(events::MessageReach reach);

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
    /// Returns true if the line about broadcasts comes from a capture.
    bool hasCaptureResult(bool isUnknownProgram) const;

    const FindingsModel& m_findings;
    const SessionStatus& m_session;
    QLabel* m_summary;
    ListSection* m_advice;
    QPushButton* m_evidence;
    QList<IncidentRow> m_incidents;
    QPushButton* m_more;
    ListSection* m_address;
    QPushButton* m_copy;
    ListSection* m_pools;
    ListSection* m_checks;
    QPushButton* m_showLost;
    CaptureOffer* m_capture;
    QAction* m_udpTest = nullptr;
};

}  // namespace swimscope::gui
