#include "gui/pages/packets/packet_inspector.h"

#include <QLabel>
#include <QPlainTextEdit>
#include <QTextBlock>
#include <QTreeWidget>
#include <algorithm>

#include "gui/models/common/engine_text.h"
#include "gui/models/common/text_format.h"
#include "gui/models/logs/payload_text.h"
#include "gui/widgets/style/theme.h"
#include "gui/widgets/widget_events.h"
#include "gui/widgets/widget_kit.h"

namespace swimscope::gui {
namespace {

enum FieldRole { BytesRole = Qt::UserRole, NoteRole, RangeStartRole, RangeEndRole };

/// Characters in a line of a hex dump with 16 bytes, plus a margin for the scroll bar.
constexpr int kWideDumpChars = 79;

QString describeMissingBytes(const capture::Field& field) {
    if (field.isWithheld) {
        return PacketInspector::tr("The bytes are withheld, because they may contain gossip keys.");
    }
    if (field.bytes->empty() && field.size > 0) {
        return PacketInspector::tr("The bytes were not captured.");
    }
    if (field.bytes->size() < field.size) {
        return PacketInspector::tr("Only the first %1 of %2 were captured.")
            .arg(TextFormat::byteSize(std::ssize(*field.bytes)),
                 TextFormat::byteSize(static_cast<qint64>(field.size)));
    }
    return {};
}

/// A field whose position is unknown gets `parentRange`.
void addFieldItem(QTreeWidgetItem& parent, const capture::Field& field,
                  capture::ByteRange parentRange = {}) {
    auto* item = new QTreeWidgetItem(&parent);
    const QString name = translatePhrase(field.name);
    const QString text = field.value.empty() ? name
                                             : PacketInspector::tr("%1: %2", "field and value")
                                                   .arg(name, translatePhrase(field.value));
    item->setText(0, text);
    item->setToolTip(0, TextFormat::toolTip(text));
    capture::ByteRange range = field.range.value_or(parentRange);
    if (field.bytes) {
        item->setData(0, BytesRole, toByteArray(*field.bytes));
        item->setData(0, NoteRole, describeMissingBytes(field));
        range = {0, field.bytes->size()};
    } else {
        item->setData(0, RangeStartRole, static_cast<int>(range.offset));
        item->setData(0, RangeEndRole, static_cast<int>(range.offset + range.size));
    }
    if (field.isError) {
        item->setForeground(0, theme().error);
    }
    for (const capture::Field& child : field.children) {
        addFieldItem(*item, child, range);
    }
    // The entries of a push/pull stay collapsed, so that the tree shows the whole structure.
    item->setExpanded(field.bytes.has_value());
}

/// Highlights the bytes from `start` to before `end` in the hex and ASCII columns of the text from
/// formatHexDump(), and scrolls to them.
void highlightDumpBytes(QPlainTextEdit& dump, int bytesPerLine, int start, int end) {
    constexpr int kCharsPerHexByte = 3;
    const QLatin1String columnGap("  ");
    QTextCharFormat format;
    format.setBackground(theme().accent);
    format.setForeground(theme().onAccent);
    QList<QTextEdit::ExtraSelection> selections;
    const auto highlight = [&](int position, int length) {
        QTextCursor cursor(dump.document());
        cursor.setPosition(position);
        cursor.setPosition(position + length, QTextCursor::KeepAnchor);
        selections.append({cursor, format});
    };
    for (int offset = start; offset < end;) {
        const QTextBlock line = dump.document()->findBlockByNumber(offset / bytesPerLine);
        const int column = offset % bytesPerLine;
        const int count = std::min(end - offset, bytesPerLine - column);
        const int hexStart =
            line.position() + static_cast<int>(line.text().indexOf(columnGap) + columnGap.size());
        const int asciiStart = hexStart + kCharsPerHexByte * bytesPerLine + 1;
        highlight(hexStart + kCharsPerHexByte * column, kCharsPerHexByte * count - 1);
        highlight(asciiStart + column, count);
        offset += count;
    }
    dump.setExtraSelections(selections);
    if (!selections.isEmpty()) {
        dump.setTextCursor(QTextCursor(selections.last().cursor.block()));
        dump.setTextCursor(QTextCursor(selections.first().cursor.block()));
    }
}

}  // namespace

PacketInspector::PacketInspector(QWidget* parent) : QSplitter(parent) {
    setObjectName(QStringLiteral("packetInspector"));
    m_tree = makeWidget<QTreeWidget>(this, QStringLiteral("packetTree"));
    m_tree->setAccessibleName(tr("Layers and fields of the packet"));
    m_tree->setHeaderHidden(true);
    m_tree->setUniformRowHeights(true);
    m_tree->setIndentation(14);
    m_hint = makePlaceholderLabel(*m_tree, QStringLiteral("packetHint"));
    m_hint->setText(tr("Select a packet to inspect its layers and bytes."));
    m_bytes = makeWidget<QPlainTextEdit>(this, QStringLiteral("packetBytes"));
    m_bytes->setAccessibleName(tr("Bytes of the selected part"));
    m_bytes->setReadOnly(true);
    m_bytes->setTextInteractionFlags(Qt::TextSelectableByMouse | Qt::TextSelectableByKeyboard);
    m_bytes->setTabChangesFocus(true);
    m_bytes->setFont(fontForRole(FontRole::Mono));
    setHandleWidth(0);
    setChildrenCollapsible(false);
    // The sizes act as weights.
    setSizes({4400, 5600});
    connect(m_tree, &QTreeWidget::currentItemChanged, this, &PacketInspector::showBytes);
    onWidgetEvents(*m_bytes, {QEvent::Resize}, [this] { showBytes(); });
    setPacket(nullptr);
}

void PacketInspector::setPacket(const capture::Field* root) {
    m_tree->clear();
    m_hint->setVisible(root == nullptr);
    setEnabled(root != nullptr);
    if (root != nullptr) {
        addFieldItem(*m_tree->invisibleRootItem(), *root);
        m_tree->setCurrentItem(m_tree->topLevelItem(0));
    }
    showBytes();
}

void PacketInspector::showBytes() {
    m_bytes->setExtraSelections({});
    const QTreeWidgetItem* const selected = m_tree->currentItem();
    const QTreeWidgetItem* item = selected;
    while (item != nullptr && !item->data(0, BytesRole).isValid()) {
        item = item->parent();
    }
    if (item == nullptr) {
        m_bytes->clear();
        return;
    }
    const QByteArray bytes = item->data(0, BytesRole).toByteArray();
    const QString note = item->data(0, NoteRole).toString();
    const bool isWide =
        m_bytes->width() >= kWideDumpChars * m_bytes->fontMetrics().horizontalAdvance(u'0');
    m_bytes->setLineWrapMode(bytes.isEmpty() ? QPlainTextEdit::WidgetWidth
                                             : QPlainTextEdit::NoWrap);
    const int bytesPerLine = isWide ? 16 : 8;
    QStringList sections{formatHexDump(bytes, bytesPerLine), note};
    sections.removeAll(QString());
    m_bytes->setPlainText(sections.join(u'\n'));
    highlightDumpBytes(*m_bytes, bytesPerLine, selected->data(0, RangeStartRole).toInt(),
                       selected->data(0, RangeEndRole).toInt());
}

}  // namespace swimscope::gui

#include "moc_packet_inspector.cpp"
