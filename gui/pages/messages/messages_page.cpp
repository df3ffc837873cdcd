#include "gui/pages/messages/messages_page.h"

#include <QHeaderView>
#include <QLabel>
#include <QLineEdit>
#include <QPainter>
#include <QPushButton>
#include <QTableView>

#include "gui/models/common/text_format.h"
#include "gui/models/logs/message_log_model.h"
#include "gui/pages/messages/message_composer.h"
#include "gui/widgets/style/state_glyph.h"
#include "gui/widgets/style/theme.h"
#include "gui/widgets/style/zoom.h"
#include "gui/widgets/tables/cell_paint.h"
#include "gui/widgets/tables/selection_keeper.h"
#include "gui/widgets/widget_kit.h"

namespace swimscope::gui {
namespace {

constexpr int kMessagesBarHeight = 36;
constexpr int kMessageGlyphSize = 14;

/// Paints a message row: the direction as an arrow and a label, an error glyph for failed sends,
/// and the payload in a monospace font.
class MessageDelegate final : public RowDelegate {
public:
    using RowDelegate::RowDelegate;

protected:
    void paintContent(QPainter& painter, const QRect& content,
                      const QModelIndex& index) const override {
        const QString text = index.data(Qt::DisplayRole).toString();
        const bool out = index.data(MessageLogModel::OutgoingRole).toBool();
        const QFont body = fontForRole(FontRole::Body);
        switch (index.column()) {
            case MessageLogModel::Direction:
                return paintRuns(painter, content,
                                 {{out ? QStringLiteral("→ ") : QStringLiteral("← "),
                                   out ? theme().s2 : theme().s3, body},
                                  {text, theme().text2, body}});
            case MessageLogModel::Bytes:
                return paintRunsRightAligned(painter, content, {{text, theme().text, body}});
            case MessageLogModel::Result:
                return paintDeliveryResult(painter, content, index, text);
            case MessageLogModel::Preview:
                return paintRuns(painter, content,
                                 {{text, theme().text2, fontForRole(FontRole::Mono)}});
            case MessageLogModel::Peer:
                return paintRuns(painter, content, {{text, theme().text, body}});
            default:
                return paintRuns(painter, content, {{text, theme().text2, body}});
        }
    }

private:
    static void paintDeliveryResult(QPainter& painter, const QRect& content,
                                    const QModelIndex& index, const QString& text) {
        if (!index.data(MessageLogModel::FailedRole).toBool()) {
            return paintRuns(painter, content,
                             {{text, theme().text2, fontForRole(FontRole::Body)}});
        }
        paintGlyph(painter,
                   QRectF(content.left(), content.center().y() - kMessageGlyphSize / 2.0 + 1,
                          kMessageGlyphSize, kMessageGlyphSize),
                   Glyph::Error);
        paintRuns(painter, content.adjusted(kMessageGlyphSize + 6, 0, 0, 0),
                  {{text, theme().text, fontForRole(FontRole::Body)}});
    }
};

}  // namespace

MessagesPage::MessagesPage(MessageLogModel& model, QWidget* parent)
    : QWidget(parent), m_model(model) {
    setObjectName(QStringLiteral("messagesView"));
    m_composer = new MessageComposer(this);
    m_table = new QTableView(this);
    setUpTable(*m_table, QStringLiteral("messageTable"));
    m_table->setModel(&model);
    m_table->setItemDelegate(new MessageDelegate(m_table));
    m_table->setSelectionMode(QAbstractItemView::SingleSelection);
    new SelectionKeeper(*m_table, MessageLogModel::NumberRole,
                        [&model](quint64 number) { return model.findRow(number); });
    int column = 0;
    for (const int width : {86, 62, 118, 96, 62, 400}) {
        m_table->setColumnWidth(column++, width);
    }
    // In a short window, let the message history table shrink before the composer does.
    m_table->setMinimumHeight(1);
    m_empty = makePlaceholderLabel(*m_table, QStringLiteral("messagesEmpty"));
    makeColumnLayout(this, {m_composer, makeHistoryBar(), {m_table, 1}});
    connect(&model, &QAbstractItemModel::rowsInserted, this, [this] {
        m_table->scrollToBottom();
        refresh();
    });
    connect(&model, &QAbstractItemModel::modelReset, this, &MessagesPage::refresh);
    connect(m_table->selectionModel(), &QItemSelectionModel::selectionChanged, this,
            &MessagesPage::refresh);
    connect(m_table, &QTableView::doubleClicked, this, &MessagesPage::editAsNewMessage);
    onLanguageChange(*this, [this] {
        retranslate();
        m_table->horizontalHeader()->viewport()->update();
    });
}

QWidget* MessagesPage::makeHistoryBar() {
    QFrame* bar = makePanel(this, QStringLiteral("historyBar"), "surface");
    setScaledHeight(*bar, kMessagesBarHeight);
    m_title = makeLabel(bar, QStringLiteral("historyTitle"), FontRole::Heading);
    m_filter = makeWidget<QLineEdit>(bar, QStringLiteral("historyFilter"));
    m_filter->setFixedWidth(260);
    addClearButton(*m_filter);
    m_filter->addAction(icon(QStringLiteral("filter"), IconTone::Secondary),
                        QLineEdit::LeadingPosition);
    m_truncatedNote = makeLabel(bar, QStringLiteral("historyOlder"), FontRole::Small, "secondary");
    m_edit = makeButton(bar, QStringLiteral("editAsNewButton"), "flat", QStringLiteral("copy"));
    makeRowLayout(bar, {m_title, m_filter, m_truncatedNote, Stretch{}, m_edit},
                  {.margins = {12, 0, 12, 0}, .spacing = 8});
    connect(m_filter, &QLineEdit::textChanged, this, [this](const QString& text) {
        m_model.setFilter(text);
        refresh();
    });
    connect(m_edit, &QPushButton::clicked, this, &MessagesPage::editAsNewMessage);
    return bar;
}

void MessagesPage::focusFilter() {
    m_filter->setFocus(Qt::ShortcutFocusReason);
    m_filter->selectAll();
}

ExportTable MessagesPage::exportRows(RowScope which) const {
    return m_model.exportRows(rowIndexes(*m_table, which));
}

TablePage::RowContext MessagesPage::rowContext() const {
    const QModelIndex cell = m_table->currentIndex();
    QStringList members{cell.data(MessageLogModel::PeerRole).toString(),
                        cell.data(MessageLogModel::ReceiverRole).toString()};
    members.removeAll(QString());
    const QString text = cell.data().toString();
    return {members, text == TextFormat::placeholder() ? QString() : text};
}

void MessagesPage::addFilterTerm(const QString& term) {
    m_filter->setText(term);
}

void MessagesPage::editAsNewMessage() {
    const QModelIndex index = m_table->currentIndex();
    if (!index.isValid() || index.data(MessageLogModel::TruncatedRole).toBool()) {
        return;
    }
    m_composer->setTarget(index.data(MessageLogModel::PeerRole).toString(),
                          index.data(MessageLogModel::EventNameRole).toString());
    m_composer->setPayload(index.data(MessageLogModel::PayloadRole).toByteArray());
    m_composer->focusPayload();
}

void MessagesPage::refresh() {
    // A truncated message cannot be resent, because its content would differ.
    const bool truncated = m_table->currentIndex().data(MessageLogModel::TruncatedRole).toBool();
    m_edit->setEnabled(m_table->selectionModel()->hasSelection() && !truncated);
    m_edit->setToolTip(truncated ? tr("This message was truncated and cannot be resent")
                                 : tr("Copy the selected message into the editor"));
    m_truncatedNote->setVisible(m_model.hasDroppedLines());
    m_empty->setVisible(m_model.rowCount() == 0);
    m_empty->setText(m_filter->text().isEmpty() ? tr("No messages yet.")
                                                : tr("No messages match the filter."));
}

void MessagesPage::resizeEvent(QResizeEvent* event) {
    QWidget::resizeEvent(event);
    m_composer->adaptToHeight(height());
}

void MessagesPage::retranslate() {
    setAccessibleName(tr("Messages"));
    m_title->setText(tr("History"));
    m_filter->setPlaceholderText(tr("Filter"));
    m_filter->setAccessibleName(tr("Filter message history"));
    m_truncatedNote->setText(tr("Older messages were discarded"));
    m_edit->setText(tr("Edit as new"));
    m_edit->setAccessibleName(tr("Edit the selected message as a new message"));
    m_table->setAccessibleName(tr("Sent and received messages, oldest first"));
    refresh();
}

}  // namespace swimscope::gui

#include "moc_messages_page.cpp"
