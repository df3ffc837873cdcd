#include "gui/pages/console/console_pane.h"

#include <QHeaderView>
#include <QKeyEvent>
#include <QLabel>
#include <QPainter>
#include <QScrollBar>
#include <QSplitter>
#include <QTableView>
#include <QToolButton>
#include <algorithm>
#include <utility>

#include "gui/models/common/text_format.h"
#include "gui/models/logs/console_model.h"
#include "gui/pages/console/message_composer.h"
#include "gui/pages/console/message_inspector.h"
#include "gui/widgets/style/state_glyph.h"
#include "gui/widgets/style/theme.h"
#include "gui/widgets/style/zoom.h"
#include "gui/widgets/tables/cell_paint.h"
#include "gui/widgets/tables/column_fitter.h"
#include "gui/widgets/tables/filter_bar.h"
#include "gui/widgets/widget_kit.h"

namespace swimscope::gui {
namespace {

/// Sizes in pixels at 100% zoom. A pane that is narrower and taller than this size shows the
/// inspector below the log.
constexpr QSize kStackedInspectorSize(900, 340);
/// Initial proportions, which QSplitter uses as weights.
constexpr int kMessageLogWeight = 5500;
constexpr int kMessageInspectorWeight = 4500;
constexpr int kMinDetailsWidth = 320;
constexpr int kSpaciousLogWidth = 1000;
constexpr int kReservedColumnWidth = 125;
/// Denser than other tables, so that a low window has room for both the log and the map.
constexpr int kConsoleRowHeight = 22;
constexpr int kRowGlyphSize = 14;
constexpr int kRowGlyphWidth = kRowGlyphSize + 6;
/// The height of the log's filter and two rows.
constexpr int kMinLogHeight = 100;

Glyph findEntryGlyph(const events::JournalEntry& entry) {
    if (entry.state) {
        return severityGlyph(*entry.state);
    }
    switch (entry.severity) {
        case events::JournalSeverity::Error:
            return Glyph::Error;
        case events::JournalSeverity::Warning:
            return Glyph::Warning;
        case events::JournalSeverity::Notice:
            return Glyph::Info;
        default:
            return Glyph::Notice;
    }
}

/// Paints the type after a glyph or an arrow. The payload of a message shares its cell with the
/// result.
class ConsoleDelegate final : public RowDelegate {
public:
    ConsoleDelegate(const ConsoleModel& model, QObject* parent)
        : RowDelegate(parent), m_model(model) {}

    QSize sizeHint(const QStyleOptionViewItem& option, const QModelIndex& index) const override {
        if (index.column() == ConsoleRow::Detail) {
            // The column takes the remaining width, so its texts need not be measured.
            return {scaled(kMinDetailsWidth), kRowHeight};
        }
        const TextRun run = makeRun(index);
        const QSize size = textCellSize(run.text, run.font);
        // A new row should not move the columns, so they start wide enough for most texts.
        const bool hasRoom = option.widget->width() >= scaled(kSpaciousLogWidth);
        const QSize reserved(hasRoom ? scaled(kReservedColumnWidth) : 0, 0);
        if (index.column() == ConsoleRow::Node) {
            return limitNameWidth(size.expandedTo(reserved));
        }
        if (index.column() == ConsoleRow::Kind) {
            return (size + QSize(kRowGlyphWidth, 0)).expandedTo(reserved);
        }
        return size;
    }

protected:
    void paintContent(QPainter& painter, const QRect& content,
                      const QModelIndex& index) const override {
        if (index.column() == ConsoleRow::Kind) {
            paintSymbol(painter, content, index);
            paintRuns(painter, content.adjusted(kRowGlyphWidth, 0, 0, 0), {makeRun(index)});
        } else if (const std::optional<MessageCell> cell = layOutMessage(content, index)) {
            for (const Part& part : {cell->payload, cell->result}) {
                // paintRuns() would elide the middle of a single word, as it does for names.
                TextRun run = part.run;
                run.text = QFontMetrics(run.font).elidedText(run.text, Qt::ElideRight,
                                                             part.rect.width() - kCellPadding);
                paintRuns(painter, part.rect, {run});
            }
        } else {
            paintRuns(painter, content, {makeRun(index)});
        }
    }

private:
    struct Part {
        TextRun run;
        QRect rect{};
    };
    struct MessageCell {
        Part payload;
        Part result;
    };

    TextRun makeRun(const QModelIndex& index) const {
        const QString text = index.data().toString();
        const events::MessageRef message = m_model.message(index.row());
        switch (index.column()) {
            case ConsoleRow::Node:
                return {text, theme().text, fontForRole(FontRole::BodyStrong)};
            case ConsoleRow::Detail:
                return {text, theme().text, fontForRole(message ? FontRole::Mono : FontRole::Body)};
            case ConsoleRow::Note:
                return makeResultRun(text, message && message->hasFailed());
            case ConsoleRow::Call:
                return {text, theme().text2, fontForRole(FontRole::Mono)};
            case ConsoleRow::Kind:
                return {text.left(1).toUpper() + text.mid(1), theme().text2,
                        fontForRole(FontRole::Body)};
            default:
                return {text, theme().text2, fontForRole(FontRole::Body)};
        }
    }

    void paintSymbol(QPainter& painter, const QRect& content, const QModelIndex& index) const {
        const ConsoleRow& row = m_model.at(index.row());
        const QFont font = fontForRole(FontRole::Body);
        if (row.entry()) {
            const double top = content.center().y() - kRowGlyphSize / 2.0 + 1;
            paintGlyph(painter, QRectF(content.left(), top, kRowGlyphSize, kRowGlyphSize),
                       findEntryGlyph(*row.entry()));
        } else if (row.message()->direction == events::MessageDirection::BetweenPeers) {
            paintRuns(painter, content, {{QStringLiteral("⇄"), theme().series3, font}});
        } else if (row.message()->isOutgoing()) {
            paintRuns(painter, content, {{QStringLiteral("→"), theme().series2, font}});
        } else {
            paintRuns(painter, content, {{QStringLiteral("←"), theme().series3, font}});
        }
    }

    /// Returns nullopt unless `index` is the details of a message. A long payload is shortened
    /// first, but keeps a third of the cell.
    std::optional<MessageCell> layOutMessage(const QRect& content, const QModelIndex& index) const {
        const events::MessageRef message = m_model.message(index.row());
        if (message == nullptr || index.column() != ConsoleRow::Detail) {
            return std::nullopt;
        }
        MessageCell cell{{makeRun(index)}, {makeRun(index.siblingAtColumn(ConsoleRow::Note))}};
        const auto measure = [](const TextRun& run) {
            return run.text.isEmpty() ? 0 : textCellSize(run.text, run.font).width();
        };
        QRect rest = content;
        const auto place = [&](Part& part, int maxWidth) {
            part.rect = rest;
            part.rect.setWidth(std::clamp(maxWidth, 0, measure(part.run)));
            rest.adjust(part.rect.width(), 0, 0, 0);
        };
        place(cell.payload, std::max(rest.width() / 3, rest.width() - measure(cell.result.run)));
        place(cell.result, rest.width());
        return cell;
    }

    const ConsoleModel& m_model;
};

}  // namespace

ConsolePane::ConsolePane(ConsoleModel& model, QWidget* parent) : TablePage(parent), m_model(model) {
    setObjectName(QStringLiteral("messagesView"));
    m_splitter = makeWidget<QSplitter>(this, QStringLiteral("messagesSplitter"));
    m_composer = new MessageComposer(this);
    m_splitter->addWidget(makeLogPane());
    m_inspector = new MessageInspector(model, *m_composer, m_splitter);
    connect(m_inspector, &MessageInspector::closeRequested, m_table, &QTableView::clearSelection);
    m_splitter->setHandleWidth(1);
    m_splitter->setChildrenCollapsible(false);
    m_splitter->setSizes({kMessageLogWeight, kMessageInspectorWeight});
    // In a short pane, let the log shrink before the composer does.
    m_splitter->setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Ignored);
    m_splitter->setMinimumHeight(kMinLogHeight);
    makeColumnLayout(this, {{m_splitter, 1}, m_composer});

    followNewRows();
    connect(&m_model, &ConsoleModel::sentMessageAdded, this, &ConsolePane::selectSentMessage);
    connect(&m_model, &QAbstractItemModel::modelReset, this, &ConsolePane::refresh);
    connect(&m_model, &QAbstractItemModel::rowsInserted, this, &ConsolePane::refresh);
    connect(&m_model, &QAbstractItemModel::layoutChanged, this, &ConsolePane::refresh);
    connect(&m_model, &ConsoleModel::messagesChanged, this, &ConsolePane::refresh);
    connect(m_table->selectionModel(), &QItemSelectionModel::selectionChanged, this,
            &ConsolePane::inspectCurrentRow);
    connect(m_table, &QTableView::pressed, this, [this] {
        m_sentRow = QModelIndex();
        inspectCurrentRow();
    });
    onRowActivated(*m_table, [this] { activateCurrentRow(); });
    connect(m_composer, &MessageComposer::sendRequested, this,
            [this] { m_isAwaitingSentRow = true; });
    const auto markRead = [this] {
        if (isVisible()) {
            m_model.setUnreadCount(0);
        }
    };
    connect(&m_model, &ConsoleModel::unreadChanged, this, markRead);
    onWidgetEvents(*this, {QEvent::Show}, markRead);
    setAccessibleName(tr("Console"));
    refresh();
    setTraits({.mainView = m_composer, .filterBar = m_filter});
}

ConsolePane::~ConsolePane() {
    // The table scrolls in ~QWidget(), after the members have been destroyed.
    m_table->verticalScrollBar()->disconnect(this);
}

QWidget* ConsolePane::makeLogPane() {
    QFrame* pane = makePanel(this, QStringLiteral("historyPane"), "surface");
    m_filter = new FilterBar(pane);
    m_filter->setObjectName(QStringLiteral("messageFilterBar"));
    m_filter->setPlaceholder(tr("Filter, e.g. node:db-1"));
    m_filter->setFields(&ConsoleRow::filterFields);
    connect(m_filter, &FilterBar::filterChanged, this, &ConsolePane::applyFilter);
    m_note = makeLabel(m_filter, QStringLiteral("historyOlder"), FontRole::Small, "secondary");
    m_note->setMinimumWidth(1);
    m_filter->addTrailingWidget(m_note);
    addToggles();
    m_table = new QTableView(pane);
    m_table->setAccessibleName(tr("Events and messages, oldest first"));
    setUpTable(*m_table, QStringLiteral("messageTable"));
    m_table->setModel(&m_model);
    m_table->horizontalHeader()->hide();
    const auto applyRowHeight = [this] {
        m_table->verticalHeader()->setDefaultSectionSize(scaled(kConsoleRowHeight));
    };
    connect(&Zoom::instance(), &Zoom::changed, this, applyRowHeight);
    applyRowHeight();
    m_table->setItemDelegate(new ConsoleDelegate(m_model, m_table));
    m_table->setSelectionMode(QAbstractItemView::ExtendedSelection);
    m_table->hideColumn(ConsoleRow::Note);
    auto* fitter =
        new ColumnFitter(*m_table, [](int column) { return column == ConsoleRow::Detail; });
    fitter->setOptionalColumns({ConsoleRow::Call, ConsoleRow::Time});
    // Qt would put the focus on the first row, which has usually scrolled out of view.
    onWidgetEvents(*m_table, {QEvent::FocusIn}, [this] {
        if (!m_table->currentIndex().isValid()) {
            const QModelIndex cell = m_table->indexAt(m_table->viewport()->rect().center());
            m_table->selectionModel()->setCurrentIndex(cell, QItemSelectionModel::NoUpdate);
        }
    });
    m_table->setMinimumHeight(1);
    m_empty = makePlaceholderLabel(*m_table, QStringLiteral("messagesEmpty"));
    connect(m_filter, &FilterBar::escapePressed, m_table, qOverload<>(&QWidget::setFocus));
    makeColumnLayout(pane, {m_filter, {m_table, 1}});
    return pane;
}

void ConsolePane::addToggles() {
    const auto add = [this](const char* name, const QString& text, ConsoleModel::Group group) {
        auto* toggle = makeWidget<QToolButton>(m_filter, QLatin1String(name));
        toggle->setProperty("kind", QStringLiteral("chip"));
        toggle->setFont(fontForRole(FontRole::Small));
        toggle->setFocusPolicy(Qt::TabFocus);
        toggle->setText(text);
        toggle->setToolTip(tr("Show or hide these rows. Warnings are always shown."));
        toggle->setCheckable(true);
        toggle->setChecked(group != ConsoleModel::Routine);
        connect(toggle, &QToolButton::toggled, this,
                [this, group](bool isOn) { m_model.setGroupVisible(group, isOn); });
        m_filter->addTrailingWidget(toggle);
        m_toggles << toggle;
        return toggle;
    };
    add("showNodes", tr("Nodes"), ConsoleModel::Nodes);
    add("showMessages", tr("Messages"), ConsoleModel::Messages);
    m_findingsToggle = add("showFindings", tr("Findings"), ConsoleModel::Findings);
    QToolButton* routine = add("showRoutine", tr("Routine"), ConsoleModel::Routine);
    routine->setToolTip(tr("Show pings, gossip, push/pulls and further evidence for other rows"));
}

void ConsolePane::setCapabilities(const events::Capabilities& capabilities) {
    m_capabilities = capabilities;
    // A source that has contacted the cluster keeps the composer, which shows why sending is off.
    m_composer->setVisible(capabilities.hasMeasurements);
    QWidget* view = m_composer->isHidden() ? static_cast<QWidget*>(m_table) : m_composer;
    setTraits({.mainView = view, .filterBar = m_filter});
    refresh();
}

void ConsolePane::followNewRows() {
    QScrollBar* bar = m_table->verticalScrollBar();
    connect(bar, &QScrollBar::valueChanged, this,
            [this, bar](int value) { m_isAtEnd = value >= bar->maximum(); });
    connect(bar, &QScrollBar::rangeChanged, this, [this, bar](int, int maximum) {
        if (m_isAtEnd) {
            bar->setValue(maximum);
        }
    });
    connect(&m_model, &QAbstractItemModel::modelReset, this, [this] { m_isAtEnd = true; });
}

ExportTable ConsolePane::exportRows(RowScope which) const {
    return m_model.exportRows(rowIndexes(*m_table, which));
}

TablePage::RowContext ConsolePane::rowContext() const {
    const QModelIndex cell = m_table->currentIndex();
    if (!cell.isValid()) {
        return {};
    }
    const ConsoleRow& row = m_model.at(cell.row());
    return {row.nodes(), row.makeCellTerm(cell.column())};
}

void ConsolePane::selectSentMessage(int row) {
    if (!m_isAwaitingSentRow) {
        return;
    }
    m_isAwaitingSentRow = false;
    const QModelIndex cell = m_model.index(row, ConsoleRow::Detail);
    m_sentRow = cell;
    // Avoid selectRow(), which behaves differently while Ctrl is still pressed.
    m_table->selectionModel()->setCurrentIndex(
        cell, QItemSelectionModel::ClearAndSelect | QItemSelectionModel::Rows);
    m_inspector->showRecipients();
    m_table->scrollToBottom();
}

void ConsolePane::activateCurrentRow() {
    const QModelIndex cell = m_table->currentIndex();
    if (!cell.isValid()) {
        return;
    }
    const ConsoleRow row = m_model.at(cell.row());
    if (row.message()) {
        m_sentRow = QModelIndex();
        inspectCurrentRow();
        if (!m_composer->isHidden()) {
            m_inspector->reply();
        }
        return;
    }
    if (row.entry()->category() == events::JournalCategory::Findings) {
        Q_EMIT findingsRequested();
    } else {
        Q_EMIT nodeActivated(firstNode(row.nodes()));
    }
    Q_EMIT timeRequested(row.time());
}

void ConsolePane::applyFilter() {
    m_filter->setError(m_model.setFilter(m_filter->text()));
    if (m_table->currentIndex().isValid()) {
        m_table->scrollTo(m_table->currentIndex());
    }
}

void ConsolePane::inspectCurrentRow() {
    const QItemSelection selection = m_table->selectionModel()->selection();
    const int row = selection.size() == 1 && selection[0].height() == 1 ? selection[0].top() : -1;
    if (row != m_sentRow.row()) {
        m_sentRow = QModelIndex();
    }
    const events::MessageRef message = m_model.message(row);
    m_inspector->setMessage(m_sentRow.isValid() ? nullptr : message);
    fitToWidth();
    Q_EMIT messageSelected(message);
}

void ConsolePane::refresh() {
    inspectCurrentRow();
    QStringList notes;
    if (m_model.historyCount() > 0) {
        notes << tr("Earlier messages need a replay.");
    }
    const auto dropped = m_model.discardedCount();
    if (dropped > 0) {
        notes
            << tr("Older rows discarded: %1").arg(TextFormat::number(static_cast<qint64>(dropped)));
    } else if (m_model.historyCount() >= events::JournalHistory::kMaxEntries) {
        notes << tr("Older rows were discarded.");
    }
    setTextOrHide(*m_note, notes.join(u' '));
    m_note->setToolTip(m_note->text());
    const bool hasRows = m_model.totalCount() > 0;
    m_empty->setText(hasRows ? tr("No rows match the current filters.")
                             : tr("No events or messages."));
    m_empty->setVisible(m_model.rowCount() == 0);
}

/// A QShortcut would conflict with the one that ends the projector mode.
void ConsolePane::keyPressEvent(QKeyEvent* event) {
    if (event->matches(QKeySequence::Cancel)) {
        m_table->selectionModel()->clear();
        return;
    }
    TablePage::keyPressEvent(event);
}

void ConsolePane::resizeEvent(QResizeEvent* event) {
    QWidget::resizeEvent(event);
    fitToWidth();
}

void ConsolePane::fitToWidth() {
    const bool isNarrow = width() < scaled(kStackedInspectorSize.width());
    const bool isStacked = isNarrow && height() > scaled(kStackedInspectorSize.height());
    m_splitter->setOrientation(isStacked ? Qt::Vertical : Qt::Horizontal);
    const bool isCrowded = isNarrow && !isStacked && !m_inspector->isHidden();
    for (QWidget* toggle : std::as_const(m_toggles)) {
        const bool isUnused = toggle == m_findingsToggle && !m_capabilities.hasDiagnosis;
        toggle->setVisible(!isCrowded && !isUnused);
    }
}

}  // namespace swimscope::gui

#include "moc_console_pane.cpp"
