#include "gui/pages/console/console_pane.h"

#include <QHeaderView>
#include <QKeyEvent>
#include <QLabel>
#include <QMenu>
#include <QPushButton>
#include <QScrollBar>
#include <QTableView>
#include <algorithm>
#include <utility>

#include "gui/models/common/text_format.h"
#include "gui/models/logs/console_model.h"
#include "gui/models/logs/payload_text.h"
#include "gui/models/payload/decoding_model.h"
#include "gui/models/payload/field_cell.h"
#include "gui/pages/capture_offer.h"
#include "gui/pages/console/console_delegate.h"
#include "gui/pages/console/latest_messages.h"
#include "gui/pages/console/message_inspector.h"
#include "gui/pages/payload/field_plot_dialog.h"
#include "gui/pages/row_menu.h"
#include "gui/widgets/box_layout.h"
#include "gui/widgets/style/zoom.h"
#include "gui/widgets/tables/cell_paint.h"
#include "gui/widgets/tables/column_fitter.h"
#include "gui/widgets/tables/filter_bar.h"
#include "gui/widgets/widget_events.h"
#include "gui/widgets/widget_kit.h"

namespace swimscope::gui {
namespace {

/// In pixels at 100% zoom. Denser than other tables, so that a low window has room for the nodes.
constexpr int kConsoleRowHeight = 24;
constexpr int kMinConsoleRows = 2;

}  // namespace

ConsolePane::ConsolePane(ConsoleModel& model, QWidget* parent) : TablePage(parent), m_model(model) {
    setObjectName(QStringLiteral("messagesView"));
    setProperty("panel", QStringLiteral("surface"));
    makeHeader();
    makeTable();
    m_latest = new LatestMessages(model, this);
    m_latest->hide();
    m_composer = new MessageComposer(this);
    m_inspector = new MessageInspector(model, *m_composer, this);
    makeColumnLayout(this, {m_filter, {m_table->parentWidget(), 1}, m_latest, m_composer});

    followNewRows();
    connect(&m_model, &ConsoleModel::sentMessageAdded, this, &ConsolePane::selectSentMessage);
    connect(&m_model, &QAbstractItemModel::modelReset, this, &ConsolePane::refresh);
    connect(&m_model, &QAbstractItemModel::rowsInserted, this, &ConsolePane::refresh);
    connect(&m_model, &QAbstractItemModel::layoutChanged, this, &ConsolePane::refresh);
    connect(&m_model, &ConsoleModel::messagesChanged, this, &ConsolePane::refresh);
    connect(&m_model, &ConsoleModel::searchProgressed, this, &ConsolePane::refresh);
    connect(m_table->selectionModel(), &QItemSelectionModel::selectionChanged, this,
            &ConsolePane::announceSelection);
    // The inspector can show another item while the row of an event remains selected.
    connect(m_table, &QTableView::clicked, this, &ConsolePane::announceSelection);
    connect(m_inspector, &InspectorView::dismissed, this, [this] {
        if (m_inspector->message()) {
            m_hiddenSentMessage = 0;
            m_table->clearSelection();
            refresh();
        }
    });
    onRowActivated(*m_table, [this] { activateCurrentRow(); });
    connect(m_composer, &MessageComposer::sendRequested, this,
            [this](const OutgoingMessage& message) {
                m_isAwaitingSentRow = true;
                Q_EMIT sendRequested(message);
            });
    connect(m_composer, &MessageComposer::unlockRequested, this, &ConsolePane::unlockRequested);
    connect(m_inspector, &MessageInspector::packetsRequested, this, &ConsolePane::packetsRequested);
    connect(m_inspector, &MessageInspector::effectRequested, this, &ConsolePane::effectRequested);
    connect(m_inspector, &MessageInspector::filterRequested, this, &ConsolePane::addFilterTerm);
    connect(m_inspector, &MessageInspector::plotRequested, this, &ConsolePane::plotField);
    setAccessibleName(tr("Console"));
    refresh();
    setTraits({.mainView = m_composer, .filterBar = m_filter});
}

ConsolePane::~ConsolePane() {
    // The table scrolls in ~QWidget(), after the members have been destroyed.
    m_table->verticalScrollBar()->disconnect(this);
}

void ConsolePane::setCompact(bool isCompact) {
    m_filter->setVisible(!isCompact);
    m_table->parentWidget()->setVisible(!isCompact);
    m_latest->setVisible(isCompact);
    setSizePolicy(QSizePolicy::Preferred, isCompact ? QSizePolicy::Fixed : QSizePolicy::Preferred);
}

void ConsolePane::makeHeader() {
    m_filter = new FilterBar(this);
    m_filter->setTitle(tr("Console"));
    m_filter->setObjectName(QStringLiteral("messageFilterBar"));
    m_filter->setPlaceholder(tr("Filter"));
    m_filter->setHelp(
        tr("Examples: field.reading.temp>90  from:db-1  dir:out  \"free text\"\n"
           "Right-click a field of a payload to filter by it, add a column or plot it."));
    m_filter->setFields(&filter::messageFields);
    connect(m_filter, &FilterBar::filterChanged, this, &ConsolePane::applyFilter);
    m_note = makeLabel(m_filter, QStringLiteral("historyOlder"), FontRole::Small, "secondary");
    m_note->setMinimumWidth(1);
    m_filter->addTrailingWidget(m_note);
    m_newRows = makeButton(m_filter, QStringLiteral("consoleNewRows"));
    m_newRows->setFont(fontForRole(FontRole::SmallStrong));
    m_newRows->setToolTip(tr("Scroll to the end and follow new rows"));
    m_filter->addLeadingWidget(m_newRows);
    m_capture =
        new CaptureOffer(m_filter, QStringLiteral("consoleCapture"), QBoxLayout::LeftToRight);
    m_capture->useCompactLayout();
    m_filter->addLeadingWidget(m_capture);
    makeGroupButton();
}

void ConsolePane::makeTable() {
    auto* area = makeWidget<QWidget>(this, QStringLiteral("consoleRows"));
    m_table = new QTableView(area);
    makeColumnLayout(area, {m_table});
    m_table->setAccessibleName(tr("Events and messages, oldest first"));
    setUpTable(*m_table, QStringLiteral("messageTable"));
    m_table->setModel(&m_model);
    makeColumnHeader();
    m_table->setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    m_table->setVerticalScrollMode(QAbstractItemView::ScrollPerItem);
    // Only whole rows are shown. A click on a clipped row would scroll, and thus stop following.
    const auto fitRows = [this, area] {
        const int row = scaled(kConsoleRowHeight);
        m_table->verticalHeader()->setDefaultSectionSize(row);
        area->setMinimumHeight(kMinConsoleRows * row);
        const QHeaderView& header = *m_table->horizontalHeader();
        const int headerHeight = header.isHidden() ? 0 : header.minimumHeight();
        area->layout()->setContentsMargins(0, 0, 0,
                                           std::max(0, area->height() - headerHeight) % row);
    };
    connect(&Zoom::instance(), &Zoom::changed, this, fitRows);
    onWidgetEvents(*area, {QEvent::Resize}, fitRows);
    connect(m_table->horizontalHeader(), &QHeaderView::sectionCountChanged, this, fitRows);
    fitRows();
    m_table->setItemDelegate(new ConsoleDelegate(m_model, m_table));
    m_table->setSelectionMode(QAbstractItemView::ExtendedSelection);
    // The delegate paints these as parts of other cells.
    for (const int column : {ConsoleRow::Kind, ConsoleRow::Note, ConsoleRow::Call}) {
        m_table->hideColumn(column);
    }
    new ColumnFitter(*m_table, [](int column) { return column == ConsoleRow::Detail; });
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
}

void ConsolePane::makeColumnHeader() {
    QHeaderView* header = m_table->horizontalHeader();
    header->setAccessibleName(tr("Columns"));
    header->setSectionsClickable(true);
    header->setSortIndicatorShown(true);
    connect(header, &QHeaderView::sectionCountChanged, this, &ConsolePane::showColumnHeader);
    // A click on a title would also select its column.
    disconnect(header, &QHeaderView::sectionPressed, m_table, nullptr);
    connect(header, &QHeaderView::sortIndicatorChanged, this,
            [this, header](int column, Qt::SortOrder order) {
                m_model.sort(column, order);
                if (column >= ConsoleRow::ColumnCount) {
                    m_table->scrollToTop();
                    return;
                }
                const QSignalBlocker blocker(header);
                header->setSortIndicator(ConsoleRow::Time, Qt::AscendingOrder);
                m_table->scrollToBottom();
            });
    showColumnHeader();
}

/// Only added columns need titles.
void ConsolePane::showColumnHeader() {
    m_table->horizontalHeader()->setVisible(!m_model.fieldColumns().empty());
    m_table->horizontalHeader()->setSortIndicator(ConsoleRow::Time, Qt::AscendingOrder);
}

void ConsolePane::setDecoding(DecodingModel& model) {
    m_inspector->setDecoding(model);
    connect(&model, &DecodingModel::schemaChanged, this,
            [this, &model] { m_composer->setSchema(model.schema()); });
    m_composer->setSchema(model.schema());
    QHeaderView* header = m_table->horizontalHeader();
    header->setContextMenuPolicy(Qt::CustomContextMenu);
    connect(header, &QWidget::customContextMenuRequested, this,
            [this, &model](const QPoint& position) { showColumnMenu(model, position); });
}

void ConsolePane::showColumnMenu(DecodingModel& model, const QPoint& position) {
    auto* menu = makeWidget<QMenu>(this, QStringLiteral("consoleColumnMenu"));
    menu->setAttribute(Qt::WA_DeleteOnClose);
    menu->setAccessibleName(tr("Columns"));
    for (const payload::FieldPath& path : m_model.fieldColumns()) {
        menu->addAction(tr("Remove %1").arg(RowMenu::toItemText(*menu, formatFieldPath(path))),
                        this, [&model, path] {
                            model.setColumnShown(payload::PayloadRole::Message, path,
                                                 /*isShown=*/false);
                        });
    }
    menu->popup(m_table->horizontalHeader()->mapToGlobal(position));
}

void ConsolePane::plotField(const payload::FieldPath& path) {
    auto* plot = new FieldPlotDialog(m_model, path, this);
    plot->setAttribute(Qt::WA_DeleteOnClose);
    plot->show();
}

void ConsolePane::makeGroupButton() {
    m_groups = makeButton(m_filter, QStringLiteral("consoleGroups"), "menu");
    m_groups->setToolTip(tr("Select the kinds of rows. Warnings are always shown."));
    auto* menu = makeWidget<QMenu>(m_groups, QStringLiteral("consoleGroupMenu"));
    menu->setAccessibleName(tr("Kinds of rows"));
    menu->setToolTipsVisible(true);
    m_groups->setMenu(menu);
    const auto add = [this, menu](const char* name, const QString& text,
                                  ConsoleModel::Group group) {
        QAction* action = menu->addAction(text);
        action->setObjectName(QLatin1String(name));
        action->setData(static_cast<int>(group));
        action->setCheckable(true);
        action->setChecked(group != ConsoleModel::Routine);
        connect(action, &QAction::toggled, this, [this, group](bool isOn) {
            m_model.setGroupVisible(group, isOn);
            labelGroupButton();
            markRowsSeen();
        });
        return action;
    };
    add("showNodes", tr("Nodes"), ConsoleModel::Nodes);
    m_showMessages = add("showMessages", tr("Messages"), ConsoleModel::Messages);
    m_showFindings = add("showFindings", tr("Findings"), ConsoleModel::Findings);
    QAction* routine = add("showRoutine", tr("Routine"), ConsoleModel::Routine);
    routine->setToolTip(tr("Show pings, gossip, push/pulls and further evidence for other rows"));
    m_filter->addTrailingWidget(m_groups);
    labelGroupButton();
}

void ConsolePane::labelGroupButton() {
    QStringList names;
    bool showsAll = true;
    for (const QAction* action : m_groups->menu()->actions()) {
        if (!action->isVisible()) {
            continue;
        }
        if (action->isChecked()) {
            names << (names.isEmpty() ? action->text() : action->text().toLower());
        } else {
            showsAll = false;
        }
    }
    if (showsAll) {
        m_groups->setText(tr("All rows"));
    } else {
        m_groups->setText(names.isEmpty() ? tr("Warnings only") : TextFormat::joinList(names));
    }
}

int ConsolePane::heightForRows(int rows) const {
    const int composerHeight = m_composer->isHidden() ? 0 : m_composer->height();
    return m_filter->height() + rows * scaled(kConsoleRowHeight) + composerHeight;
}

void ConsolePane::resetGroups() {
    for (QAction* action : m_groups->menu()->actions()) {
        action->setChecked(action->data().toInt() != ConsoleModel::Routine);
    }
}

void ConsolePane::setCapabilities(const events::Capabilities& capabilities) {
    m_showFindings->setVisible(capabilities.hasDiagnosis);
    labelGroupButton();
    m_composer->setVisible(capabilities.acceptsCommands());
    QWidget* view = m_composer->isHidden() ? static_cast<QWidget*>(m_table) : m_composer;
    setTraits({.mainView = view, .filterBar = m_filter});
    refresh();
}

void ConsolePane::setRecipients(const NodeNames& names, const NodeApplicationMap& applications) {
    m_composer->setNodes(names, applications);
}

void ConsolePane::addressDraftTo(const NodeName& node) {
    m_composer->setTarget(node);
}

void ConsolePane::clearDraft() {
    m_composer->clearDraft();
}

void ConsolePane::setSendLocks(const std::optional<SendLock>& direct,
                               const std::optional<SendLock>& gossip) {
    m_composer->setLocks(direct, gossip);
}

void ConsolePane::setSendContext(const events::SendContext& context) {
    m_composer->setSendContext(context);
}

void ConsolePane::setCaptureAction(QAction& action) {
    m_capture->setAction(action);
    m_inspector->setCaptureAction(action);
    connect(&action, &QAction::changed, this, &ConsolePane::refresh);
}

void ConsolePane::showMessages(const events::TrafficRow& row) {
    QString filter = makeFilterTerm(QStringLiteral("kind"), QStringLiteral(":"),
                                    QString::fromStdString(row.kindId));
    if (row.share) {
        filter =
            appendFilterTerm(filter, makeFilterTerm(QStringLiteral("reach"), QStringLiteral(":"),
                                                    QString::fromStdString(row.share->toString())));
    }
    m_showMessages->setChecked(true);
    m_filter->setText(filter);
}

void ConsolePane::followNewRows() {
    QScrollBar* bar = m_table->verticalScrollBar();
    connect(bar, &QScrollBar::valueChanged, this, [this, bar](int value) {
        m_isAtEnd = value >= bar->maximum();
        refreshNewRows();
    });
    connect(bar, &QScrollBar::rangeChanged, this, [this, bar](int, int maximum) {
        if (m_isAtEnd || bar->value() >= maximum) {
            m_isAtEnd = true;
            bar->setValue(maximum);
            refreshNewRows();
        }
    });
    connect(&m_model, &QAbstractItemModel::modelReset, this, [this] { m_isAtEnd = true; });
    connect(m_newRows, &QPushButton::clicked, this, [this] {
        // The button is about to be hidden.
        focusMainView();
        m_table->scrollToBottom();
    });
}

void ConsolePane::markRowsSeen() {
    m_lastSeenRow = m_model.index(m_model.rowCount() - 1, 0);
    refreshNewRows();
}

void ConsolePane::refreshNewRows() {
    const int last = m_model.rowCount() - 1;
    const int lastVisible = m_isAtEnd ? last : m_table->rowAt(m_table->viewport()->height() - 1);
    if (lastVisible > m_lastSeenRow.row()) {
        m_lastSeenRow = m_model.index(lastVisible, 0);
    }
    const int count = last - m_lastSeenRow.row();
    m_newRows->setText(count > 0 ? tr("%1 new ↓").arg(TextFormat::number(count))
                                 : tr("Go to end ↓"));
    const bool isInOrderOfTime =
        m_table->horizontalHeader()->sortIndicatorSection() < ConsoleRow::ColumnCount;
    m_newRows->setVisible(!m_isAtEnd && isInOrderOfTime);
}

ExportTable ConsolePane::exportRows(RowScope which) const {
    m_model.finishSearch();
    return m_model.exportRows(rowIndexes(*m_table, which));
}

QString ConsolePane::selectedText() const {
    const QList<int> rows = rowIndexes(*m_table, RowScope::Selected);
    const ExportTable exported = m_model.exportRows(rows);
    const qsizetype textColumn = exported.fields.indexOf(QStringLiteral("text"));
    ExportTable copied = exported;
    copied.row = [&](qsizetype index) {
        QVariantList cells = exported.row(index);
        if (const events::MessageRef message = m_model.at(rows[index]).message()) {
            cells[textColumn] =
                formatPayloadLine(*message->payload, message->omitted > 0, m_model.schema());
            // The text already has their content.
            cells[exported.fields.indexOf(QStringLiteral("decoded"))].clear();
            cells[exported.fields.indexOf(QStringLiteral("named"))].clear();
        }
        return cells;
    };
    return toTsv(copied);
}

TablePage::RowContext ConsolePane::rowContext() const {
    const QModelIndex cell = m_table->currentIndex();
    if (!cell.isValid()) {
        return {};
    }
    const ConsoleRow& row = m_model.at(cell.row());
    if (cell.column() < ConsoleRow::ColumnCount) {
        return {row.nodes(), row.makeCellTerm(cell.column())};
    }
    const payload::FieldPath& path =
        m_model.fieldColumns()[static_cast<std::size_t>(cell.column() - ConsoleRow::ColumnCount)];
    const FieldCell values = row.message() ? row.makeMatcher().readField(path) : std::nullopt;
    return {row.nodes(),
            values && !values->empty() ? makeFieldTerm(path, values->front()) : QString()};
}

void ConsolePane::selectSentMessage(events::MessageId id) {
    if (!m_isAwaitingSentRow) {
        return;
    }
    m_isAwaitingSentRow = false;
    if (const int row = m_model.findMessageRow(id); row >= 0) {
        selectMessage(row);
        m_table->scrollTo(m_table->currentIndex());
        return;
    }
    m_table->clearSelection();
    m_hiddenSentMessage = id;
    refresh();
    Q_EMIT m_inspector->itemSelected();
}

void ConsolePane::selectMessage(int row) {
    // Avoid selectRow(), which behaves differently while Ctrl is still pressed.
    m_table->selectionModel()->setCurrentIndex(
        m_model.index(row, ConsoleRow::Detail),
        QItemSelectionModel::ClearAndSelect | QItemSelectionModel::Rows);
}

void ConsolePane::activateCurrentRow() {
    const QModelIndex cell = m_table->currentIndex();
    if (!cell.isValid()) {
        return;
    }
    const ConsoleRow row = m_model.at(cell.row());
    m_table->selectionModel()->select(
        cell, QItemSelectionModel::ClearAndSelect | QItemSelectionModel::Rows);
    announceSelection();
    if (row.message()) {
        Q_EMIT m_inspector->itemActivated();
    } else {
        Q_EMIT entryActivated(*row.entry());
    }
}

void ConsolePane::applyFilter() {
    m_filter->setError(m_model.setFilter(m_filter->text()));
    markRowsSeen();
    if (m_table->selectionModel()->hasSelection()) {
        m_table->scrollTo(m_table->currentIndex());
    }
}

int ConsolePane::selectedRow() const {
    int row = -1;
    // A layout change can split the selection of one row into several ranges.
    for (const QItemSelectionRange& range : m_table->selectionModel()->selection()) {
        if (range.height() > 1 || (row >= 0 && range.top() != row)) {
            return -1;
        }
        row = range.top();
    }
    return row;
}

void ConsolePane::announceSelection() {
    refreshInspector();
    const int row = selectedRow();
    if (row < 0) {
        return;
    }
    const events::JournalEntry* entry = m_model.at(row).entry();
    if (entry == nullptr) {
        Q_EMIT m_inspector->itemSelected();
    } else if (!entry->findingId.empty()) {
        Q_EMIT findingSelected(TextFormat::escapeName(entry->findingId));
    } else if (!entry->nodes.empty()) {
        Q_EMIT nodeSelected(NodeName(entry->nodes.front()));
    }
}

void ConsolePane::refreshInspector() {
    if (m_table->selectionModel()->hasSelection()) {
        m_hiddenSentMessage = 0;
    }
    const events::MessageRef message = m_hiddenSentMessage != 0
                                           ? m_model.findMessage(m_hiddenSentMessage)
                                           : m_model.message(selectedRow());
    const bool isCleared = m_inspector->message() && !message;
    m_inspector->setMessage(message);
    Q_EMIT messageSelected(message);
    if (isCleared) {
        Q_EMIT m_inspector->itemCleared();
    }
}

QStringList ConsolePane::listNotes() const {
    QStringList notes;
    if (m_model.isSearching()) {
        notes << tr("Searching…");
    } else if (const int count = m_model.countUnsearchedMessages(); count > 0) {
        notes << tr("Not searched (too large or not recorded): %1").arg(TextFormat::number(count));
    }
    if (m_model.findMessage(m_hiddenSentMessage) &&
        m_model.findMessageRow(m_hiddenSentMessage) < 0) {
        notes << tr("A filter hides the sent message.");
    }
    if (m_model.historyCount() > 0) {
        notes << tr("Double-click an event to see earlier messages.");
    }
    const auto dropped = m_model.discardedCount();
    if (dropped > 0) {
        notes
            << tr("Older rows discarded: %1").arg(TextFormat::number(static_cast<qint64>(dropped)));
    } else if (m_model.historyCount() >= events::JournalHistory::kMaxEntries) {
        notes << tr("Older rows were discarded.");
    }
    return notes;
}

void ConsolePane::refresh() {
    refreshInspector();
    refreshNewRows();
    m_capture->setRelevant(!m_model.hasMessages());
    setTextOrHide(*m_note, listNotes().join(u' '));
    m_note->setToolTip(m_note->text());
    const auto isHidingRows = [](const QAction* group) {
        return !group->isChecked() && group->data().toInt() != ConsoleModel::Routine;
    };
    const bool isFiltered = !m_filter->text().isEmpty() ||
                            std::ranges::any_of(m_groups->menu()->actions(), isHidingRows);
    QStringList reasons{tr("No events or messages."), m_capture->scope()};
    reasons.removeAll(QString());
    m_empty->setText(isFiltered ? tr("No rows match the current filters.") : reasons.join(u' '));
    m_empty->setVisible(m_model.rowCount() == 0 && !m_model.isSearching());
}

/// Esc also reaches the parent, which resets the inspector.
void ConsolePane::keyPressEvent(QKeyEvent* event) {
    if (event->matches(QKeySequence::Cancel)) {
        m_table->selectionModel()->clear();
    }
    TablePage::keyPressEvent(event);
}

}  // namespace swimscope::gui

#include "moc_console_pane.cpp"
