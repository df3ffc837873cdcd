#pragma once

#include <QFrame>
#include <QLabel>
#include <optional>

class QPushButton;

namespace swimscope::gui {

class HistoryModel;
class NodeReportView;
class NodeTableModel;
struct NodeRecord;

/// Dock that shows the report on the selected node and the buttons that act on that node.
class NodeDetailsView final : public QFrame {
    Q_OBJECT

public:
    explicit NodeDetailsView(const NodeTableModel& model, QWidget* parent = nullptr);
    /// Makes the charts show the recording in the shared time range. `history` must outlive the
    /// view.
    void setHistory(HistoryModel& history);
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
    /// Shows `text` above the Ping button until another node is selected.
    void showPingResult(const QString& text, bool failed);
    /// Refreshes the view. `now` is in milliseconds since the epoch.
    void tick(qint64 now);
    /// Leaves room for the full labels of all buttons.
    QSize minimumSizeHint() const override;

Q_SIGNALS:
    void pingRequested(const QString& name);
    void messageRequested(const QString& name);
    void editMetadataRequested();
    void killRequested(const QString& name);
    void restartRequested(const QString& name);
    /// Emitted to show the state that `observer` reports for `node` on the Member views page. An
    /// empty `observer` means any observer.
    void memberViewRequested(const QString& node, const QString& observer);

private:
    QWidget* makeFooter();
    void updateButtons(const NodeRecord& record);

    const NodeTableModel& m_model;
    HistoryModel* m_history = nullptr;
    QString m_noPingReason;
    QString m_noSessionReason;
    QString m_node;
    std::optional<bool> m_isLabNodeRunning;
    qint64 m_now = 0;

    NodeReportView* m_body;
    QLabel* m_empty;
    /// Explains why a footer button is disabled.
    QLabel* m_disabledReason;
    QLabel* m_pingResult;
    QPushButton* m_editMetadata;
    QPushButton* m_ping;
    QPushButton* m_message;
    QPushButton* m_kill;
};

}  // namespace swimscope::gui
