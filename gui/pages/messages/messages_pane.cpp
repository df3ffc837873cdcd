#include "gui/pages/messages/messages_pane.h"

#include <QComboBox>
#include <QKeyEvent>
#include <QLabel>
#include <QScrollBar>
#include <QSplitter>
#include <QTableView>
#include <algorithm>

#include "gui/models/common/text_format.h"
#include "gui/models/logs/message_log_model.h"
#include "gui/pages/messages/message_composer.h"
#include "gui/pages/messages/message_inspector.h"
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
/// The remark on a received message takes at most this much space from the payloads.
constexpr int kMaxRemarkWidth = 180;
/// The height of the log's filter, its header and one row.
constexpr int kMinLogHeight = 100;

/// Paints a message row: the direction as an arrow, the payload in a monospace font and a failure
/// in the error color.
class MessageDelegate final : public RowDelegate {
public:
    using RowDelegate::RowDelegate;
    QSize sizeHint(const QStyleOptionViewItem& option, const QModelIndex& index) const override {
        if (index.column() == MessageLogModel::Preview) {
            return textCellSize(index.data().toString(), fontForRole(FontRole::Mono));
        }
        QSize size = RowDelegate::sizeHint(option, index);
        const bool isRemark = index.column() == MessageLogModel::Result &&
                              !index.data(MessageLogModel::OutgoingRole).toBool();
        if (isRemark) {
            size.setWidth(std::min(size.width(), scaled(kMaxRemarkWidth)));
        }
        return size;
    }

protected:
    void paintContent(QPainter& painter, const QRect& content,
                      const QModelIndex& index) const override {
        const QString text = index.data(Qt::DisplayRole).toString();
        const QFont body = fontForRole(FontRole::Body);
        switch (index.column()) {
            case MessageLogModel::Time:
                paintRuns(painter, content, {{text, theme().text2, body}});
                return;
            case MessageLogModel::Direction:
                paintRuns(painter, content,
                          {index.data(MessageLogModel::OutgoingRole).toBool()
                               ? TextRun{QStringLiteral("→"), theme().series2, body}
                               : TextRun{QStringLiteral("←"), theme().series3, body}});
                return;
            case MessageLogModel::Bytes:
                paintRunsRightAligned(painter, content, {{text, theme().text, body}});
                return;
            case MessageLogModel::Preview: {
                // paintRuns() would elide the middle of a single word, as it does for names.
                const QFont mono = fontForRole(FontRole::Mono);
                const QString start =
                    QFontMetrics(mono).elidedText(text, Qt::ElideRight, content.width());
                paintRuns(painter, content, {{start, theme().text, mono}});
                return;
            }
            case MessageLogModel::Result: {
                const bool hasFailed = index.data(MessageLogModel::FailedRole).toBool();
                paintRuns(painter, content, {makeResultRun(text, hasFailed)});
                return;
            }
            default:
                paintRuns(painter, content, {{text, theme().text, body}});
                return;
        }
    }
};

}  // namespace

MessagesPane::MessagesPane(MessageLogModel& model, QWidget* parent)
    : TablePage(parent), m_model(model) {
    setObjectName(QStringLiteral("messagesView"));
    m_splitter = makeWidget<QSplitter>(this, QStringLiteral("messagesSplitter"));
    m_composer = new MessageComposer(this);
    m_splitter->addWidget(makeLogPane());
    m_inspector = new MessageInspector(*m_composer, m_splitter);
    m_splitter->setHandleWidth(1);
    m_splitter->setChildrenCollapsible(false);
    m_splitter->setSizes({kMessageLogWeight, kMessageInspectorWeight});
    // In a short pane, let the log shrink before the composer does.
    m_splitter->setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Ignored);
    m_splitter->setMinimumHeight(kMinLogHeight);
    makeColumnLayout(this, {{m_splitter, 1}, m_composer});

    connect(&model, &QAbstractItemModel::rowsAboutToBeInserted, this, [this] {
        m_isAtEnd =
            m_table->verticalScrollBar()->value() == m_table->verticalScrollBar()->maximum();
    });
    connect(&model, &QAbstractItemModel::rowsInserted, this,
            [this](const QModelIndex&, int first, int last) { handleNewRows(first, last); });
    connect(&model, &QAbstractItemModel::modelReset, this, &MessagesPane::refresh);
    connect(&model, &QAbstractItemModel::layoutChanged, this, &MessagesPane::refresh);
    connect(&model, &QAbstractItemModel::rowsRemoved, this, &MessagesPane::refresh);
    connect(&model, &QAbstractItemModel::dataChanged, this, &MessagesPane::refresh);
    connect(m_table->selectionModel(), &QItemSelectionModel::selectionChanged, this,
            &MessagesPane::inspectCurrentRow);
    connect(m_table, &QTableView::doubleClicked, m_inspector, &MessageInspector::reply);
    connect(m_composer, &MessageComposer::sendRequested, this,
            [this] { m_isAwaitingSentRow = true; });
    const auto markRead = [this] {
        if (isVisible()) {
            m_model.markRead();
        }
    };
    connect(&model, &MessageLogModel::unreadChanged, this, markRead);
    onWidgetEvents(*this, {QEvent::Show}, markRead);
    setAccessibleName(tr("Messages"));
    refresh();
    setTraits({.mainView = m_composer, .filterBar = m_filter});
}

QWidget* MessagesPane::makeLogPane() {
    QFrame* pane = makePanel(this, QStringLiteral("historyPane"), "surface");
    m_filter = new FilterBar(pane);
    m_filter->setObjectName(QStringLiteral("messageFilterBar"));
    m_filter->setPlaceholder(tr("Filter, e.g. from:db-1 flush"));
    m_filter->setFields(&MessageLogModel::filterFields);
    connect(m_filter, &FilterBar::filterChanged, this, &MessagesPane::applyFilter);
    m_scope = makeWidget<QComboBox>(m_filter, QStringLiteral("messageScope"));
    m_scope->setAccessibleName(tr("Direction"));
    m_scope->addItems({tr("All"), tr("Sent"), tr("Received")});
    m_filter->addTrailingWidget(m_scope);
    connect(m_scope, &QComboBox::currentIndexChanged, this, &MessagesPane::applyFilter);
    m_truncatedNote = makeLabel(pane, QStringLiteral("historyOlder"), FontRole::Small, "secondary");
    m_truncatedNote->setContentsMargins(12, 4, 12, 4);
    m_truncatedNote->setText(tr("Older messages were discarded"));
    m_table = new QTableView(pane);
    m_table->setAccessibleName(tr("Sent and received messages, oldest first"));
    setUpTable(*m_table, QStringLiteral("messageTable"));
    m_table->setModel(&m_model);
    m_table->setItemDelegate(new MessageDelegate(m_table));
    m_table->setSelectionMode(QAbstractItemView::SingleSelection);
    auto* fitter =
        new ColumnFitter(*m_table, [](int column) { return column >= MessageLogModel::Preview; });
    fitter->setLowPriorityColumn(MessageLogModel::Preview);
    fitter->setOptionalColumns(
        {MessageLogModel::Bytes, MessageLogModel::Delivery, MessageLogModel::Time});
    // The result of a sent message gets shorter as the nodes confirm it.
    connect(&m_model, &QAbstractItemModel::dataChanged, fitter, [fitter](const QModelIndex& first) {
        if (first.data(MessageLogModel::OutgoingRole).toBool()) {
            fitter->restart();
        }
    });
    m_table->setMinimumHeight(1);
    m_empty = makePlaceholderLabel(*m_table, QStringLiteral("messagesEmpty"));
    connect(m_filter, &FilterBar::escapePressed, m_table, qOverload<>(&QWidget::setFocus));
    makeColumnLayout(pane, {m_filter, m_truncatedNote, {m_table, 1}});
    return pane;
}

ExportTable MessagesPane::exportRows(RowScope which) const {
    return m_model.exportRows(rowIndexes(*m_table, which));
}

TablePage::RowContext MessagesPane::rowContext() const {
    const QModelIndex cell = m_table->currentIndex();
    NodeNames members;
    if (cell.isValid()) {
        const LoggedMessage& message = m_model.message(cell.row());
        members = message.content.nodes.size() == 1 ? message.content.nodes : NodeNames();
    }
    members.removeAll(NodeName());
    if (cell.column() == MessageLogModel::Peer && !members.isEmpty()) {
        return {members,
                makeFilterTerm(QStringLiteral("node"), QStringLiteral(":"), members[0].escaped())};
    }
    const QString text = cell.data().toString();
    return {members, text == TextFormat::placeholder() ? QString() : makeFilterTerm({}, {}, text)};
}

void MessagesPane::handleNewRows(int first, int last) {
    for (int row = first; row <= last && m_isAwaitingSentRow; ++row) {
        if (m_model.message(row).outgoing) {
            m_isAwaitingSentRow = false;
            m_isAtEnd = true;
            // Avoid selectRow(), which behaves differently while Ctrl is still pressed.
            m_table->selectionModel()->setCurrentIndex(
                m_model.index(row, MessageLogModel::Preview),
                QItemSelectionModel::ClearAndSelect | QItemSelectionModel::Rows);
            m_inspector->showRecipients();
        }
    }
    if (m_isAtEnd) {
        m_table->scrollToBottom();
    }
    refresh();
}

void MessagesPane::applyFilter() {
    const auto scope = static_cast<MessageLogModel::Scope>(m_scope->currentIndex());
    m_filter->setError(m_model.setFilter(m_filter->text(), scope));
    if (m_table->currentIndex().isValid()) {
        m_table->scrollTo(m_table->currentIndex());
    }
}

void MessagesPane::inspectCurrentRow() {
    const QModelIndex cell = m_table->selectionModel()->selectedIndexes().value(0);
    const LoggedMessage* message = cell.isValid() ? &m_model.message(cell.row()) : nullptr;
    m_inspector->setMessage(message, cell.siblingAtColumn(MessageLogModel::Time).data().toString());
    Q_EMIT messageSelected(message);
}

void MessagesPane::refresh() {
    inspectCurrentRow();
    m_truncatedNote->setVisible(m_model.hasDroppedLines());
    m_empty->setVisible(m_model.rowCount() == 0);
    m_empty->setText(m_filter->text().isEmpty() && m_scope->currentIndex() == 0
                         ? tr("No messages yet.")
                         : tr("No messages match the filter."));
}

/// A QShortcut would conflict with the one that ends the projector mode.
void MessagesPane::keyPressEvent(QKeyEvent* event) {
    if (event->matches(QKeySequence::Cancel)) {
        m_table->selectionModel()->clear();
        return;
    }
    TablePage::keyPressEvent(event);
}

void MessagesPane::resizeEvent(QResizeEvent* event) {
    QWidget::resizeEvent(event);
    const bool isStacked = width() < scaled(kStackedInspectorSize.width()) &&
                           height() > scaled(kStackedInspectorSize.height());
    m_splitter->setOrientation(isStacked ? Qt::Vertical : Qt::Horizontal);
}

}  // namespace swimscope::gui

#include "moc_messages_pane.cpp"
