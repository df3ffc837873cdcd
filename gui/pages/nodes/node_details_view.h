#pragma once

#include <QFrame>
#include <QLabel>
#include <optional>

class QPushButton;

namespace swimscope::gui {

class GlyphLabel;
class NodeProperties;
class NodeTableModel;
class RoundTripSection;
class StateHistoryBar;
class ReportedStatesView;
struct NodeRecord;

/// Dock that shows one node's status summary, metrics and supporting evidence. Kept as one class
/// because all sections describe the same node at the same time.
class NodeDetailsView final : public QFrame {
    Q_OBJECT

public:
    explicit NodeDetailsView(const NodeTableModel& model, QWidget* parent = nullptr);
    void setNode(const QString& name);
    QString node() const { return m_node; }
    /// `noPing` is the reason why pinging is unavailable. `noSession` is the reason why nothing can
    /// be sent at all. An empty string means that the action is available.
    void setUnavailableReasons(const QString& noPing, const QString& noSession) {
        m_noPingReason = noPing;
        m_noSessionReason = noSession;
    }
    /// Shows a Kill button if `isRunning` is true and a Restart button if it is false. Pass nullopt
    /// for a node that is not run by a lab.
    void setLabNodeRunning(std::optional<bool> isRunning);
    /// Refreshes the view. `now` is in milliseconds since the epoch.
    void tick(qint64 now);

Q_SIGNALS:
    void pingRequested(const QString& name);
    void messageRequested(const QString& name);
    void killRequested(const QString& name);
    void restartRequested(const QString& name);
    /// Emitted to show the state that `observer` reports for `node` on the Member views page. An
    /// empty `observer` means any observer.
    void memberViewRequested(const QString& node, const QString& observer);

private:
    QWidget* makeHeader();
    QWidget* makeHistorySection();
    QWidget* makeFooter();
    void showRecord(const NodeRecord& record);
    void showStatusBanner(const NodeRecord& record);
    void retranslate();

    const NodeTableModel& m_model;
    QString m_noPingReason;
    QString m_noSessionReason;
    QString m_node;
    std::optional<bool> m_isLabNodeRunning;
    qint64 m_now = 0;

    QWidget* m_body;
    QLabel* m_empty;
    GlyphLabel* m_glyph;
    QLabel* m_name;
    QLabel* m_summary;
    QLabel* m_statusText;
    RoundTripSection* m_roundTrip;
    QLabel* m_historyNumbers;
    StateHistoryBar* m_historyBar;
    ReportedStatesView* m_reportedStates;
    NodeProperties* m_properties;
    /// Explains why a footer button is disabled.
    QLabel* m_disabledReason;
    QPushButton* m_ping;
    QPushButton* m_message;
    QPushButton* m_kill;
};

}  // namespace swimscope::gui
