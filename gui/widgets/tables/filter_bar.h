#pragma once

#include <QFrame>
#include <QHBoxLayout>
#include <QStringList>
#include <functional>

#include "gui/models/filter/filter.h"

class QCompleter;
class QLabel;
class QLineEdit;
class QStringListModel;
class QToolButton;

namespace swimscope::gui {

/// Filter field above a table, with quick filters, a match count and an error line. It suggests
/// completions while the user types; Down in an empty field lists recent filters.
class FilterBar final : public QFrame {
    Q_OBJECT

public:
    static constexpr qsizetype kMaxHistory = 30;

    explicit FilterBar(QWidget* parent = nullptr);

    QString text() const;
    void setText(const QString& text);
    void setPlaceholder(const QString& text);
    /// Sets the syntax help that is shown as the field's tooltip.
    void setHelp(const QString& text);
    /// Shows an error below the field. The field's outline distinguishes valid, incomplete and
    /// invalid filters.
    void setError(const FilterError& error);
    /// Sets the function that returns the fields and values for completion.
    void setFields(std::function<FilterFields()> fields) { m_fields = std::move(fields); }
    /// Returns the recently used valid filters, newest first.
    QStringList history() const { return m_history; }
    void setHistory(const QStringList& filters) { m_history = filters.mid(0, kMaxHistory); }
    void setCountText(const QString& text);
    /// Adds a checkable chip that puts `filter` into the field.
    QToolButton* addChip(const QString& objectName, const QString& filter);
    /// Adds a widget at the right end of the bar.
    void addTrailingWidget(QWidget* tool);
    /// Returns the layout of the line that contains the field.
    QBoxLayout& row() { return *m_row; }
    void focusField();

Q_SIGNALS:
    void filterChanged(const QString& text);
    /// Emitted when Esc is pressed in an empty field, to return the focus to the table.
    void escapePressed();

protected:
    bool eventFilter(QObject* watched, QEvent* event) override;

private:
    void updateChips();
    void showCompletions();
    void showHistory();
    void showPopup(qsizetype from, const QStringList& candidates);
    void insertCompletion(const QString& completion);
    void addToHistory();

    QLineEdit* m_field;
    QLabel* m_error;
    QLabel* m_count;
    QHBoxLayout* m_row;
    QHBoxLayout* m_chips;
    QList<QToolButton*> m_chipButtons;
    std::function<FilterFields()> m_fields;
    QCompleter* m_popup;
    QStringListModel* m_candidates;
    /// Position in the text at which a completion is inserted.
    qsizetype m_completionStart = 0;
    QStringList m_history;
};

}  // namespace swimscope::gui
