#pragma once

#include <QThreadPool>
#include <QTimer>
#include <optional>

#include "gui/models/common/node_name.h"
#include "gui/models/state/state_table_model.h"
#include "gui/pages/table_page.h"

class QComboBox;
class QLabel;
class QPushButton;
class QTabBar;
class QTableView;

namespace swimscope::gui {

class DecodingModel;
class FindingsModel;
class PayloadView;
class SessionClock;

/// Shows the application state of the nodes, with one tab per diagnosis::StateTable. The states are
/// decoded on a worker thread, and only while the page is visible.
class StatePage final : public TablePage {
    Q_OBJECT

public:
    /// `findings` supplies the cluster status of the displayed instant.
    StatePage(const FindingsModel& findings, const SessionClock& clock, QWidget* parent = nullptr);

    QTableView& table() { return *m_table; }
    /// `model` must outlive the widget.
    void setDecoding(DecodingModel& model);
    ExportTable exportRows(RowScope which) const override;
    RowContext rowContext() const override;

Q_SIGNALS:
    void fetchRequested(const QString& address);

private:
    QWidget* makeInspector(QWidget* parent);
    void startUpdate();
    void setReport(diagnosis::StateReport report);
    void keepFetchedPayload(diagnosis::StateRow& row);
    void showTable();
    /// Counts the matches of the filter, and the payloads that it could not search.
    QString describeMatches() const;
    void updateComparedNodes();
    void showSelection();
    const diagnosis::StateRow* selectedRow() const;
    const diagnosis::StateRow* comparedRow() const;
    std::optional<NodeName> comparedNode() const;
    /// Returns the selected or the compared row if it lacks its payload, or else null.
    const diagnosis::StateRow* incompleteRow() const;
    void fetch();
    void save();

    const FindingsModel& m_findings;
    const SessionClock& m_clock;
    diagnosis::StateReport m_report;
    payload::SchemaRef m_schema;
    StateTexts m_texts;
    /// The last two rows that the user has fetched. The next poll drops their payloads again.
    QList<diagnosis::StateRow> m_fetched;
    StateTableModel* m_model;
    QLabel* m_empty;
    QWidget* m_content;
    QTabBar* m_tabs;
    QLabel* m_summary;
    QLabel* m_notes;
    FilterBar* m_filter;
    QTableView* m_table;
    QWidget* m_inspector;
    QLabel* m_title;
    QLabel* m_details;
    QComboBox* m_compare;
    NodeNames m_comparedNames;
    QPushButton* m_fetch;
    QPushButton* m_save;
    PayloadView* m_payload;
    /// The keys of the rows whose payloads are displayed.
    std::pair<std::string, std::string> m_shownKeys;
    bool m_isOutdated = true;
    bool m_isUpdating = false;
    /// Incremented when the status is cleared, which makes a running update obsolete.
    int m_generation = 0;
    /// Declared last, so that its destructor waits for the worker first.
    QThreadPool m_worker;
};

}  // namespace swimscope::gui
