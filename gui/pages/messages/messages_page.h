#pragma once

#include <QWidget>

#include "gui/pages/table_page.h"

class QLabel;
class QLineEdit;
class QPushButton;
class QTableView;

namespace swimscope::gui {

class MessageComposer;
class MessageLogModel;

/// The Messages page, with the composer above the message history. The history shows a message as
/// delivered only if the delivery was confirmed.
class MessagesPage final : public QWidget, public TablePage {
    Q_OBJECT

public:
    explicit MessagesPage(MessageLogModel& model, QWidget* parent = nullptr);
    MessageComposer& composer() { return *m_composer; }
    void focusFilter();
    QTableView& table() { return *m_table; }
    ExportTable exportRows(RowScope which) const override;
    RowContext rowContext() const override;
    void addFilterTerm(const QString& term) override;

protected:
    void resizeEvent(QResizeEvent* event) override;

private:
    QWidget* makeHistoryBar();
    void editAsNewMessage();
    void refresh();
    void retranslate();

    MessageLogModel& m_model;
    MessageComposer* m_composer;
    QLabel* m_title;
    QLineEdit* m_filter;
    QLabel* m_truncatedNote;
    QPushButton* m_edit;
    QTableView* m_table;
    QLabel* m_empty;
};

}  // namespace swimscope::gui
