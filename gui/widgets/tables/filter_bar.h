#pragma once

#include <QFrame>
#include <QHBoxLayout>
#include <QStringList>
#include <functional>

#include "gui/models/filter/filter_completion.h"

class QCompleter;
class QLabel;
class QLineEdit;
class QStringListModel;
class QToolButton;

namespace swimscope::gui {

/// The filter field above a table, with quick filters, a count and a line that says what is wrong.
/// Words complete while one types; Down in an empty field offers the filters used before.
class FilterBar final : public QFrame {
    Q_OBJECT

public:
    using Completer = std::function<FilterCompletion(const QString& upToCursor)>;
    enum class ErrorKind { Invalid, Incomplete };
    static constexpr qsizetype kMaxHistory = 30;

    explicit FilterBar(QWidget* parent = nullptr);

    QString text() const;
    void setText(const QString& text);
    void setPlaceholder(const QString& text);
    /// What can be asked for, as a tool tip of the field.
    void setHelp(const QString& text);
    /// Empty: the filter is right. The field tells right, unfinished and wrong apart by outline and
    /// sentence.
    void setError(const QString& message, ErrorKind kind = ErrorKind::Invalid);
    void setCompleter(Completer completer) { m_complete = std::move(completer); }
    /// Right filters that were used, the newest first.
    QStringList history() const { return m_history; }
    void setHistory(const QStringList& filters) { m_history = filters.mid(0, kMaxHistory); }
    void setCount(const QString& text);
    /// A checkable chip that puts `filter` into the field.
    QToolButton* addChip(const QString& objectName, const QString& filter);
    /// A tool at the far right.
    void addTool(QWidget* tool);
    void focusField();

Q_SIGNALS:
    void filterChanged(const QString& text);
    /// Esc in an empty field: the person wants back to the table.
    void exitRequested();

protected:
    bool eventFilter(QObject* watched, QEvent* event) override;

private:
    void updateChips();
    void showCompletions();
    void showHistory();
    void showPopup(qsizetype from, const QStringList& candidates);
    void insertCompletion(const QString& completion);
    void addToHistory();
    void retranslate();

    QLineEdit* m_field;
    QLabel* m_error;
    QLabel* m_count;
    QHBoxLayout* m_row;
    QHBoxLayout* m_chips;
    QList<QToolButton*> m_chipButtons;
    Completer m_complete;
    QCompleter* m_popup;
    QStringListModel* m_candidates;
    /// Where the offered words would stand.
    qsizetype m_completionStart = 0;
    QStringList m_history;
};

}  // namespace swimscope::gui
