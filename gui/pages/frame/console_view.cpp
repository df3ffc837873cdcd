#include "gui/pages/frame/console_view.h"

#include <QEvent>
#include <QKeyEvent>
#include <QLabel>
#include <QLineEdit>
#include <QListView>
#include <QPainter>
#include <QStyledItemDelegate>
#include <algorithm>

#include "gui/models/logs/monospace.h"
#include "gui/widgets/style/theme.h"
#include "gui/widgets/widget_kit.h"

namespace swimscope::gui {
namespace {

constexpr int kConsoleLineHeight = 20;
constexpr int kConsoleMargins = 40;

/// Returns false for a table row, which has gaps between its columns and scrolls horizontally.
bool canWrapConsoleLine(const QModelIndex& index) {
    const bool hasColumns = index.data().toString().trimmed().contains(QLatin1String("  "));
    return !hasColumns || index.data(ConsoleModel::KindRole).toInt() == ConsoleModel::Failure;
}

/// Adds a word joiner after each hyphen, so that options and node names do not wrap.
QString consoleLineText(const QModelIndex& index) {
    return index.data().toString().replace(QLatin1Char('-'), QStringLiteral("-\u2060"));
}

/// Paints each column at its cell. The font for Chinese text is narrower than two cells, so one run
/// of text would shift the later columns.
void paintConsoleTableRow(QPainter& painter, QRectF rect, const QString& row) {
    const QLatin1String gap("  ");
    const qreal cellWidth = QFontMetricsF(painter.font()).horizontalAdvance(QLatin1Char(' '));
    for (const QString& column : row.split(gap)) {
        painter.drawText(rect, Qt::AlignVCenter | Qt::AlignLeft, column);
        rect.translate(cellWidth * static_cast<qreal>(countMonospaceCells(column) + gap.size()), 0);
    }
}

/// Paints input lines with a prompt, and errors in the error color with an exclamation mark.
class LineDelegate final : public QStyledItemDelegate {
public:
    using QStyledItemDelegate::QStyledItemDelegate;

    void paint(QPainter* painter, const QStyleOptionViewItem& option,
               const QModelIndex& index) const override {
        const int kind = index.data(ConsoleModel::KindRole).toInt();
        painter->save();
        if (option.state.testFlag(QStyle::State_Selected)) {
            painter->fillRect(option.rect, theme().selection);
        }
        painter->setFont(fontForRole(FontRole::Mono));
        const bool failed = kind == ConsoleModel::Failure;
        const bool typed = kind == ConsoleModel::Input;
        painter->setPen(failed ? theme().error : theme().text3);
        QRect rect = option.rect.adjusted(12, 0, -8, 0);
        QString mark;
        if (typed) {
            mark = QStringLiteral("›");
        } else if (failed) {
            mark = QStringLiteral("!");
        }
        painter->drawText(rect, Qt::AlignVCenter | Qt::AlignLeft, mark);
        if (failed) {
            painter->setPen(theme().error);
        } else if (typed) {
            painter->setPen(theme().text);
        } else {
            painter->setPen(theme().text2);
        }
        rect.adjust(16, 0, 0, 0);
        if (canWrapConsoleLine(index)) {
            // A long table row makes every row wider than the viewport.
            rect.setWidth(wrapWidth());
            const int flags =
                Qt::AlignVCenter | Qt::AlignLeft | Qt::TextWordWrap | Qt::TextDontClip;
            painter->drawText(rect, flags, consoleLineText(index));
        } else {
            paintConsoleTableRow(*painter, rect, index.data().toString());
        }
        painter->restore();
    }

    QSize sizeHint(const QStyleOptionViewItem&, const QModelIndex& index) const override {
        const QFontMetrics metrics(fontForRole(FontRole::Mono));
        const QString text = consoleLineText(index);
        QSize size(metrics.horizontalAdvance(text), metrics.height());
        if (!canWrapConsoleLine(index)) {
            const QString cells(countMonospaceCells(index.data().toString()), QLatin1Char(' '));
            size.setWidth(std::max(size.width(), metrics.horizontalAdvance(cells)));
        } else if (size.width() > wrapWidth()) {
            size = metrics.boundingRect(0, 0, wrapWidth(), 0, Qt::TextWordWrap, text).size();
        }
        return {size.width() + kConsoleMargins, std::max(kConsoleLineHeight, size.height() + 2)};
    }

private:
    int wrapWidth() const {
        return static_cast<QListView*>(parent())->viewport()->width() - kConsoleMargins;
    }
};

QString commonPrefix(const QStringList& candidates) {
    QString prefix = candidates.first();
    for (const QString& candidate : candidates) {
        while (!candidate.startsWith(prefix)) {
            prefix.chop(1);
        }
    }
    return prefix;
}

}  // namespace

ConsoleView::ConsoleView(ConsoleModel& model, QWidget* parent) : QFrame(parent), m_model(model) {
    setObjectName(QStringLiteral("consoleView"));
    setProperty("panel", QStringLiteral("surface"));
    m_log = makeWidget<QListView>(this, QStringLiteral("consoleLog"));
    m_log->setModel(&model);
    m_log->setItemDelegate(new LineDelegate(m_log));
    m_log->setFrameShape(QFrame::NoFrame);
    m_log->setSelectionMode(QAbstractItemView::ExtendedSelection);
    m_log->setUniformItemSizes(false);
    // A wrapped row can be taller than the viewport, so scrolling by rows would skip text.
    m_log->setVerticalScrollMode(QAbstractItemView::ScrollPerPixel);
    // Lays out the rows again when the width changes.
    m_log->setWordWrap(true);
    m_log->setAccessibleName(tr("Console log"));
    m_log->installEventFilter(this);
    m_prompt = makeLabel(this, QStringLiteral("consolePrompt"), FontRole::Mono, "hint");
    m_prompt->setText(QStringLiteral("›"));
    m_prompt->setAccessibleName(tr("Prompt"));
    m_input = makeWidget<QLineEdit>(this, QStringLiteral("consoleInput"));
    m_input->setFont(fontForRole(FontRole::Mono));
    m_input->setAccessibleName(tr("Command"));
    m_input->setPlaceholderText(
        tr("Enter a command, e.g. members or help. Press Tab to complete."));
    m_input->installEventFilter(this);
    m_candidates = makeLabel(this, QStringLiteral("consoleCandidates"), FontRole::Small, "hint");
    m_candidates->setAccessibleName(tr("Completions"));
    m_candidates->hide();
    auto* line =
        makeRowLayout(nullptr, {m_prompt, {m_input, 1}}, {.margins = {12, 4, 12, 8}, .spacing = 8});
    m_candidates->setContentsMargins(30, 0, 12, 0);
    m_candidates->setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Preferred);
    makeColumnLayout(this, {{m_log, 1}, m_candidates, line});
    connect(&model, &QAbstractItemModel::rowsInserted, m_log, [this] { m_log->scrollToBottom(); });
    connect(m_input, &QLineEdit::returnPressed, this, &ConsoleView::submitLine);
    connect(m_input, &QLineEdit::textEdited, this, [this] {
        m_historyOffset = 0;
        m_candidates->hide();
    });
    setAccessibleName(tr("Console"));
}

void ConsoleView::focusInput() {
    m_input->setFocus();
}

bool ConsoleView::eventFilter(QObject* watched, QEvent* event) {
    if (event->type() != QEvent::KeyPress) {
        return QFrame::eventFilter(watched, event);
    }
    auto* key = static_cast<QKeyEvent*>(event);
    if (watched == m_input) {
        return key->modifiers() == Qt::NoModifier && handleInputKey(key->key());
    }
    const bool isPrintable = !key->text().isEmpty() && key->text().at(0).isPrint() &&
                             !(key->modifiers() & (Qt::ControlModifier | Qt::AltModifier));
    if (watched == m_log && isPrintable) {
        m_input->setFocus();
        m_input->insert(key->text());
        return true;
    }
    return QFrame::eventFilter(watched, event);
}

bool ConsoleView::handleInputKey(int key) {
    switch (key) {
        case Qt::Key_Up:
            navigateHistory(1);
            return true;
        case Qt::Key_Down:
            navigateHistory(-1);
            return true;
        case Qt::Key_Tab:
            // On an empty line, let Tab move the focus so that the console never traps it.
            if (m_input->text().isEmpty()) {
                return false;
            }
            complete();
            return true;
        default:
            return false;
    }
}

void ConsoleView::navigateHistory(int step) {
    const QStringList lines = m_model.history();
    if (m_historyOffset == 0 && step > 0) {
        m_draft = m_input->text();
    }
    m_historyOffset = std::clamp(m_historyOffset + step, 0, static_cast<int>(lines.size()));
    m_input->setText(m_historyOffset == 0 ? m_draft : lines.at(lines.size() - m_historyOffset));
}

void ConsoleView::complete() {
    const QString line = m_input->text().left(m_input->cursorPosition());
    const QString suffix = m_input->text().mid(line.size());
    const ConsoleCompletion found = m_completer ? m_completer(line) : ConsoleCompletion();
    const QStringList& candidates = found.candidates;
    if (candidates.isEmpty()) {
        m_candidates->setText(tr("No completions"));
        m_candidates->show();
        return;
    }
    const bool spaced = suffix.startsWith(QLatin1Char(' '));
    QString tail;
    if (candidates.size() > 1) {
        tail = commonPrefix(candidates);
    } else if (spaced) {
        tail = candidates.first();
    } else {
        tail = candidates.first() + QLatin1Char(' ');
    }
    const QString front = line.left(found.from) + tail;
    m_input->setText(front + suffix);
    m_input->setCursorPosition(static_cast<int>(front.size()));
    m_candidates->setText(candidates.join(QStringLiteral("   ")));
    m_candidates->setVisible(candidates.size() > 1);
}

void ConsoleView::submitLine() {
    const QString line = m_input->text().trimmed();
    m_input->clear();
    m_candidates->hide();
    m_historyOffset = 0;
    if (!line.isEmpty()) {
        Q_EMIT lineEntered(line);
    }
}

}  // namespace swimscope::gui

#include "moc_console_view.cpp"
