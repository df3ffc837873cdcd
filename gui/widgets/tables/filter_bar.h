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

namespace swimscope::gui {

/// Filter field above a table, with a match count and an error line. It suggests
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
    /// Adds a heading with addLeadingWidget().
    void setTitle(const QString& text);
    /// Adds a widget at the left, and moves the field to the right end of the bar.
    void addLeadingWidget(QWidget* tool);
    /// Adds a widget after the match count.
    void addTrailingWidget(QWidget* tool);
    /// Hides the field only if it is empty, so that an active filter stays visible.
    void setFieldVisible(bool isVisible);
    /// Also shows a hidden field.
    void focusField();

Q_SIGNALS:
    void filterChanged(const QString& text);
    /// Emitted when Esc is pressed in an empty field, to return the focus to the table.
    void escapePressed();

protected:
    bool eventFilter(QObject* watched, QEvent* event) override;

private:
    void showCompletions();
    void showHistory();
    void showPopup(qsizetype from, const QStringList& candidates);
    void insertCompletion(const QString& completion);
    void addToHistory();

    QLineEdit* m_field;
    QLabel* m_error;
    QLabel* m_count;
    QHBoxLayout* m_row;
    QHBoxLayout* m_leading;
    QHBoxLayout* m_trailing;
    std::function<FilterFields()> m_fields;
    QCompleter* m_popup;
    QStringListModel* m_candidates;
    /// Position in the text at which a completion is inserted.
    qsizetype m_completionStart = 0;
    QStringList m_history;
};

}  // namespace swimscope::gui
