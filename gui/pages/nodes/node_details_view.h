#pragma once

#include <QFrame>
#include <QLabel>

class QPushButton;

namespace swimscope::gui {

class GlyphLabel;
class NodeProperties;
class NodeTableModel;
class RoundTripSection;
class StateHistoryBar;
class ReportedStatesView;
struct NodeRecord;

/// The dock about one node: the sentence, then the numbers, then the evidence. It is one class
/// because all of its parts tell of one node at one moment.
class NodeDetailsView final : public QFrame {
    Q_OBJECT

public:
    explicit NodeDetailsView(const NodeTableModel& model, QWidget* parent = nullptr);
    void setNode(const QString& name);
    QString node() const { return m_node; }
    /// Why nobody can be pinged, and why nothing can be sent at all; empty when it can.
    void setUnavailableReasons(const QString& noPing, const QString& noSession) {
        m_noPingReason = noPing;
        m_noSessionReason = noSession;
    }
    /// What is shown anew; `now` in milliseconds since the epoch.
    void tick(qint64 now);

Q_SIGNALS:
    void pingRequested(const QString& name);
    void messageRequested(const QString& name);
    void killRequested(const QString& name);
    void restartRequested(const QString& name);
    /// What the observer says of the node is wanted in the Beliefs view; any observer when empty.
    void memberViewRequested(const QString& node, const QString& observer);

private:
    QWidget* makeHeader();
    QWidget* makeHistorySection();
    QWidget* makeFooter();
    void showRecord(const NodeRecord& record);
    void showBanner(const NodeRecord& record);
    void retranslate();

    const NodeTableModel& m_model;
    QString m_noPingReason;
    QString m_noSessionReason;
    QString m_node;
    qint64 m_now = 0;

    QWidget* m_body;
    QLabel* m_empty;
    GlyphLabel* m_glyph;
    QLabel* m_name;
    QLabel* m_summary;
    QLabel* m_statusText;
    RoundTripSection* m_roundTrip;
    QLabel* m_historyNumbers;
    StateHistoryBar* m_strip;
    ReportedStatesView* m_reportedStates;
    NodeProperties* m_properties;
    /// Why a button above it is off.
    QLabel* m_disabledReason;
    QPushButton* m_ping;
    QPushButton* m_message;
    QPushButton* m_kill;
};

}  // namespace swimscope::gui
