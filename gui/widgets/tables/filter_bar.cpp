#include "gui/widgets/tables/filter_bar.h"

#include <QAbstractItemView>
#include <QCompleter>
#include <QEvent>
#include <QKeyEvent>
#include <QLabel>
#include <QLineEdit>
#include <QStringListModel>
#include <QToolButton>

#include "gui/models/filter/filter_completion.h"
#include "gui/widgets/box_layout.h"
#include "gui/widgets/style/zoom.h"
#include "gui/widgets/widget_kit.h"

namespace swimscope::gui {
namespace {

constexpr int kFieldHeight = 28;
constexpr int kFilterBarHeight = 40;

}  // namespace

FilterBar::FilterBar(QWidget* parent) : QFrame(parent) {
    setObjectName(QStringLiteral("filterBar"));
    setProperty("panel", QStringLiteral("bar"));
    m_field = makeWidget<QLineEdit>(this, QStringLiteral("filterField"));
    m_field->setAccessibleName(tr("Filter"));
    m_field->setProperty("validity", QLatin1String(""));
    setScaledHeight(*m_field, kFieldHeight);
    m_field->setMinimumWidth(96);
    m_field->setMaximumWidth(340);
    addClearButton(*m_field);
    m_field->addAction(icon(QStringLiteral("search"), IconTone::Secondary),
                       QLineEdit::LeadingPosition);
    m_candidates = new QStringListModel(this);
    m_popup = new QCompleter(m_candidates, this);
    m_popup->setCompletionMode(QCompleter::UnfilteredPopupCompletion);
    m_popup->setWidget(m_field);
    m_popup->popup()->setObjectName(QStringLiteral("filterCompletions"));
    m_field->installEventFilter(this);
    m_error = makeLabel(this, QStringLiteral("filterError"), FontRole::Small, "error");
    m_error->hide();
    m_count = makeLabel(this, QStringLiteral("filterCount"), FontRole::Small, "secondary");

    auto* column = makeColumnLayout(this, {}, {.margins = {12, 0, 12, 0}});
    auto* line = makeWidget<QWidget>(this, QStringLiteral("filterLine"));
    setScaledHeight(*line, kFilterBarHeight);
    m_leading = makeRowLayout(nullptr, {}, {.spacing = 8});
    m_trailing = makeRowLayout(nullptr, {}, {.spacing = 8});
    m_row = makeRowLayout(line, {m_leading, {m_field, 3}, Stretch{}, m_count, m_trailing},
                          {.spacing = 8});
    column->addWidget(line);
    column->addWidget(m_error);
    connect(m_field, &QLineEdit::textChanged, this, &FilterBar::filterChanged);
    connect(m_field, &QLineEdit::textChanged, m_field, &QWidget::show);
    connect(m_field, &QLineEdit::textEdited, this, &FilterBar::showCompletions);
    connect(m_field, &QLineEdit::editingFinished, this, &FilterBar::addToHistory);
    connect(m_popup, qOverload<const QString&>(&QCompleter::activated), this,
            &FilterBar::insertCompletion);
    setAccessibleName(tr("Filter bar"));
    setHelp(
        tr("Operators: space (AND), | (OR), ! (NOT). Press Down for completions or recent "
           "filters. Press Esc to clear."));
    m_popup->popup()->setAccessibleName(tr("Completions"));
    // Qt creates the clear button without an accessible name.
    for (auto* button : m_field->findChildren<QToolButton*>()) {
        button->setAccessibleName(tr("Clear filter"));
    }
}

QString FilterBar::text() const {
    return m_field->text();
}

void FilterBar::setText(const QString& text) {
    m_field->setText(text);
}

void FilterBar::setPlaceholder(const QString& text) {
    m_field->setPlaceholderText(text);
}

void FilterBar::setHelp(const QString& text) {
    m_field->setToolTip(text);
    m_field->setAccessibleDescription(text);
}

void FilterBar::setError(const FilterError& error) {
    const QString& message = error.message;
    const char* validity = text().trimmed().isEmpty() ? "" : "valid";
    if (!message.isEmpty()) {
        validity = error.isIncomplete ? "incomplete" : "wrong";
    }
    setStyleProperty(*m_error, "tone", QLatin1String(error.isIncomplete ? "secondary" : "error"));
    setStyleProperty(*m_field, "validity", QLatin1String(validity));
    m_field->setAccessibleDescription(message);
    m_error->setText(message);
    m_error->setContentsMargins(0, 0, 0, message.isEmpty() ? 0 : 6);
    m_error->setVisible(!message.isEmpty());
}

void FilterBar::setCountText(const QString& text) {
    m_count->setText(text);
}

void FilterBar::setTitle(const QString& text) {
    QLabel* title = makeLabel(this, QStringLiteral("filterTitle"), FontRole::Heading);
    title->setText(text);
    addLeadingWidget(title);
}

void FilterBar::addLeadingWidget(QWidget* tool) {
    constexpr int kTrailingFieldWidth = 200;
    m_leading->addWidget(tool);
    m_row->removeWidget(m_field);
    m_row->addWidget(m_field, 3);
    m_field->setMaximumWidth(kTrailingFieldWidth);
    setStyleProperty(*this, "panel", QStringLiteral("surface"));
}

void FilterBar::addTrailingWidget(QWidget* tool) {
    m_trailing->addWidget(tool);
}

void FilterBar::setFieldVisible(bool isVisible) {
    m_field->setVisible(isVisible || !text().isEmpty());
}

void FilterBar::focusField() {
    m_field->show();
    m_field->setFocus(Qt::ShortcutFocusReason);
    m_field->selectAll();
}

void FilterBar::showCompletions() {
    const QString front = m_field->text().left(m_field->cursorPosition());
    const FilterCompletion found = completeFilter(front, m_fields ? m_fields() : FilterFields());
    showPopup(found.from, found.candidates);
}

void FilterBar::showHistory() {
    showPopup(0, m_history);
}

void FilterBar::showPopup(qsizetype from, const QStringList& candidates) {
    m_completionStart = from;
    m_candidates->setStringList(candidates);
    if (candidates.isEmpty()) {
        m_popup->popup()->hide();
        return;
    }
    m_popup->complete();
}

void FilterBar::insertCompletion(const QString& completion) {
    const QString text = m_field->text();
    const QString suffix = text.mid(m_field->cursorPosition());
    const QString front = text.left(m_completionStart) + completion;
    m_field->setText(front + suffix);
    m_field->setCursorPosition(static_cast<int>(front.size()));
    // After a field name has been completed, suggest its values.
    showCompletions();
}

void FilterBar::addToHistory() {
    const QString filter = m_field->text().trimmed();
    if (filter.isEmpty() || m_field->property("validity") != QLatin1String("valid")) {
        return;
    }
    m_history.removeAll(filter);
    m_history.prepend(filter);
    m_history = m_history.mid(0, kMaxHistory);
}

bool FilterBar::eventFilter(QObject* watched, QEvent* event) {
    if (watched == m_field && event->type() == QEvent::KeyPress) {
        const int key = static_cast<QKeyEvent*>(event)->key();
        if (key == Qt::Key_Escape) {
            if (m_field->text().isEmpty()) {
                Q_EMIT escapePressed();
            } else {
                m_field->clear();
            }
            return true;
        }
        if (key == Qt::Key_Down) {
            if (m_field->text().isEmpty()) {
                showHistory();
            } else {
                showCompletions();
            }
            return true;
        }
    }
    return QFrame::eventFilter(watched, event);
}

}  // namespace swimscope::gui

#include "moc_filter_bar.cpp"
