#include "gui/pages/payload/payload_view.h"

#include <QAbstractTextDocumentLayout>
#include <QClipboard>
#include <QGuiApplication>
#include <QMenu>
#include <QPlainTextEdit>
#include <QPushButton>
#include <QScreen>
#include <QScrollBar>
#include <QTextBlock>
#include <QToolButton>
#include <QtMath>
#include <algorithm>
#include <utility>

#include "engine/payload/comparison.h"
#include "engine/payload/payload.h"
#include "gui/models/common/engine_text.h"
#include "gui/models/common/text_format.h"
#include "gui/models/payload/decoding_model.h"
#include "gui/models/payload/field_cell.h"
#include "gui/pages/payload/decode_as_dialog.h"
#include "gui/pages/payload/payload_highlighter.h"
#include "gui/widgets/box_layout.h"
#include "gui/widgets/disabled_reason.h"
#include "gui/widgets/style/type_scale.h"
#include "gui/widgets/tables/cell_paint.h"
#include "gui/widgets/widget_events.h"
#include "gui/widgets/widget_kit.h"

namespace swimscope::gui {
namespace {

/// Laying out more text would block the GUI noticeably.
constexpr qsizetype kMaxShownChars = 100'000;
/// The compact layout shows this many lines even if its parent must then scroll.
constexpr int kMinCompactPayloadLines = 12;
constexpr int kCompactPayloadMargin = 8;

/// The time to wrap a line grows with the square of its length.
constexpr qsizetype kMaxLineChars = 2000;

QString breakLongLines(const QString& text) {
    QStringList lines;
    for (QStringView line : QStringView(text).split(u'\n')) {
        while (line.size() > kMaxLineChars) {
            const qsizetype length = kMaxLineChars - (line[kMaxLineChars].isLowSurrogate() ? 1 : 0);
            lines << line.first(length).toString();
            line = line.sliced(length);
        }
        lines << line.toString();
    }
    return lines.join(u'\n');
}

std::optional<QString> formatDifferencesByKey(const QByteArray& base, const QByteArray& payload,
                                              const payload::PayloadSchema& schema) {
    // The last difference can exceed the limit, and the count of the others must still fit.
    const std::optional<payload::PayloadDifferences> differences = payload::listDifferences(
        toBytesView(base), toBytesView(payload), kMaxShownChars / 2, schema);
    if (!differences) {
        return std::nullopt;
    }
    // A recording of version 0.7.0 has such states in different groups.
    if (differences->entries.empty()) {
        return PayloadView::tr("The states have the same entries in another order or encoding.");
    }
    return formatDifferences(*differences);
}

/// Returns the offset in `text` of the first character of the line that breakLongLines() has made
/// the line `shownLine`.
qsizetype findLineStart(const QString& text, qsizetype shownLine) {
    qsizetype offset = 0;
    for (const QStringView line : QStringView(text).split(u'\n')) {
        shownLine -= std::max<qsizetype>(1, (line.size() + kMaxLineChars - 1) / kMaxLineChars);
        if (shownLine < 0) {
            return offset + line.size() - line.trimmed().size();
        }
        offset += line.size() + 1;
    }
    return offset;
}

}  // namespace

PayloadView::PayloadView(QWidget* parent, QPushButton* action, const QString& prefix)
    : QObject(parent) {
    m_toolBar = makeWidget<QWidget>(parent, prefix + QStringLiteral("inspectorToolBar"));
    m_formats = makeSegmentButtons(m_toolBar, prefix + QStringLiteral("payloadView"), 3);
    m_formats[Json]->setText(QStringLiteral("JSON"));
    m_formats[Text]->setText(tr("Text"));
    m_formats[Hex]->setText(tr("Hex"));
    m_copy = makeButton(m_toolBar, prefix + QStringLiteral("copyPayloadButton"));
    m_copy->setText(tr("Copy"));
    QBoxLayout* row = makeRowLayout(m_toolBar, {m_formats[Json], m_formats[Text], m_formats[Hex],
                                                Stretch{}, Spacing{8}, m_copy});
    if (action != nullptr) {
        row->addSpacing(8);
        row->addWidget(action);
    }
    m_editor = makeWidget<QPlainTextEdit>(parent, prefix + QStringLiteral("inspectorPayload"));
    m_editor->setReadOnly(true);
    m_editor->setTextInteractionFlags(Qt::TextSelectableByMouse | Qt::TextSelectableByKeyboard);
    m_editor->setTabChangesFocus(true);
    m_editor->setFont(fontForRole(FontRole::Mono));
    m_editor->setSizePolicy(QSizePolicy::Expanding, QSizePolicy::Ignored);
    m_editor->setMinimumHeight(kRowHeight + 4);
    m_editor->setAccessibleName(tr("Payload"));
    highlightPayload(*m_editor, [this] { return m_base.has_value(); });
    m_editor->setContextMenuPolicy(Qt::CustomContextMenu);
    connect(m_editor, &QWidget::customContextMenuRequested, this, &PayloadView::showContextMenu);
    m_decodeAs = makeButton(parent, prefix + QStringLiteral("decodeAsButton"), "link");
    m_decodeAs->setFont(fontForRole(FontRole::Small));
    m_decodeAs->setText(tr("Decode as…"));
    m_decodeAs->hide();
    connect(m_decodeAs, &QPushButton::clicked, this, &PayloadView::decodeAs);
    for (QToolButton* button : std::as_const(m_formats)) {
        connect(button, &QToolButton::clicked, this, &PayloadView::showPayload);
    }
    connect(m_copy, &QPushButton::clicked, this, &PayloadView::copyPayload);
    onWidgetEvents(*m_editor, {QEvent::Resize, QEvent::FontChange}, [this] {
        QMetaObject::invokeMethod(this, &PayloadView::fitHexToWidth, Qt::QueuedConnection);
    });
}

void PayloadView::useCompactLayout() {
    const QFont small = fontForRole(FontRole::Small);
    for (QWidget* button : m_toolBar->findChildren<QAbstractButton*>()) {
        button->setFont(small);
    }
    m_copy->setProperty("kind", QStringLiteral("link"));
    QFont font = fontForRole(FontRole::Mono);
    font.setPointSizeF(fontForRole(FontRole::Tiny).pointSizeF());
    m_editor->setFont(font);
    m_editor->setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Ignored);
    m_editor->setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    m_editor->document()->setDocumentMargin(kCompactPayloadMargin);
    connect(m_editor, &QPlainTextEdit::textChanged, this, &PayloadView::fitHeightToText);
    // Queued, because the editor wraps its text after the event.
    onWidgetEvents(*m_editor, {QEvent::Resize, QEvent::FontChange}, [this] {
        QMetaObject::invokeMethod(this, &PayloadView::fitHeightToText, Qt::QueuedConnection);
    });
}

void PayloadView::fitHeightToText() {
    const QTextDocument& text = *m_editor->document();
    const int limit = m_editor->screen()->size().height();
    // The last block includes the bottom margin.
    double height = text.documentMargin() + 2;
    for (QTextBlock block = text.begin(); block.isValid() && height <= limit;
         block = block.next()) {
        height += text.documentLayout()->blockBoundingRect(block).height();
    }
    const int needed = qCeil(height);
    m_editor->setMinimumHeight(
        std::min(needed, kMinCompactPayloadLines * m_editor->fontMetrics().lineSpacing()));
    m_editor->setMaximumHeight(needed);
    m_editor->setVerticalScrollBarPolicy(needed > m_editor->height() ? Qt::ScrollBarAsNeeded
                                                                     : Qt::ScrollBarAlwaysOff);
}

void PayloadView::fitHexToWidth() {
    // A byte takes four characters. These are for the offset, the gaps and the margins.
    constexpr int kExtraChars = 11;
    const double chars =
        m_editor->width() / QFontMetricsF(m_editor->font()).horizontalAdvance(u'0');
    int bytes = 16;
    while (bytes > 4 && 4 * bytes + kExtraChars > chars) {
        bytes /= 2;
    }
    if (m_bytesPerLine != bytes) {
        m_bytesPerLine = bytes;
        if (m_formats[Hex]->isChecked()) {
            showPayload();
        }
    }
}

void PayloadView::setPayload(const QByteArray& payload, const QString& placeholder,
                             const std::optional<QByteArray>& base, std::string_view productId) {
    m_editor->setPlaceholderText(placeholder);
    const bool isUnchanged = payload == m_payload && base == m_base && productId == m_productId;
    if (m_defaultFormat && isUnchanged) {
        return;
    }
    m_payload = payload;
    m_base = base;
    m_productId = productId;
    decode();
}

void PayloadView::setDecoding(DecodingModel& model) {
    m_decoding = &model;
    connect(&model, &DecodingModel::schemaChanged, this, &PayloadView::decode);
}

payload::PayloadSchema PayloadView::schema() const {
    // The start of a payload does not show whether a type fits.
    return {m_decoding != nullptr && !m_isShortened ? m_decoding->schema() : nullptr, m_role};
}

void PayloadView::decode() {
    const base::BytesView bytes = toBytesView(m_payload);
    m_json = formatPayloadAsJson(m_payload, m_productId, schema());
    m_differences = m_base ? formatDifferencesByKey(*m_base, m_payload, schema()) : std::nullopt;
    m_formatName = m_json ? m_json->format : QString();
    if (!m_json && schema().schema) {
        const payload::DecodedPayload decoded =
            payload::decodePayload(bytes, payload::PayloadForm::Outer, schema());
        m_formatName =
            decoded.unfitType != nullptr ? translatePhrase(decoded.describeFormat()) : QString();
    }
    m_decodeAs->setVisible(canDecodeAs() && mayBeProtobuf(bytes, schema()));
    Format best = Json;
    if (!m_json) {
        best = base::isPrintableUtf8(bytes) ? Text : Hex;
    }
    if (m_defaultFormat != best || (m_differences && m_formats[Text]->isChecked())) {
        m_defaultFormat = best;
        m_formats[best]->setChecked(true);
    }
    setDisabledReason(*m_formats[Json],
                      reasonIf(!m_json, tr("The payload is not in a known format")));
    setDisabledReason(*m_formats[Text],
                      reasonIf(m_differences.has_value(), tr("The states are compared by key")));
    m_copy->setEnabled(!m_payload.isEmpty());
    showPayload();
    Q_EMIT decoded();
}

bool PayloadView::canDecodeAs() const {
    const bool isOfProduct = m_json && m_json->isOfProduct;
    const bool isWhole = !m_payload.isEmpty() && !m_isShortened;
    return m_decoding != nullptr && isWhole && !isOfProduct;
}

void PayloadView::decodeAs() {
    DecodeAsDialog::openFor(*m_decoding, toBytesView(m_payload), m_role, *m_editor);
}

std::optional<payload::LocatedField> PayloadView::findFieldAt(const QPoint& position) const {
    if (!m_json || m_base || !m_formats[Json]->isChecked()) {
        return std::nullopt;
    }
    const qsizetype start =
        findLineStart(m_json->text, m_editor->cursorForPosition(position).blockNumber());
    return payload::locateField(m_json->text.toStdString(),
                                m_json->text.left(start).toStdString().size());
}

void PayloadView::showContextMenu(const QPoint& position) {
    QMenu* menu = m_editor->createStandardContextMenu();
    menu->setObjectName(QStringLiteral("payloadMenu"));
    menu->setAttribute(Qt::WA_DeleteOnClose);
    menu->setToolTipsVisible(true);
    menu->addSeparator();
    if (const std::optional<payload::LocatedField> field = findFieldAt(position)) {
        Q_EMIT fieldMenuAboutToShow(*menu, *field);
    }
    if (canDecodeAs()) {
        menu->addSeparator();
        menu->addAction(m_decodeAs->text(), this, &PayloadView::decodeAs);
    }
    menu->popup(m_editor->viewport()->mapToGlobal(position));
}

void PayloadView::addColumnAction(QMenu& menu, const payload::FieldPath& path) {
    if (m_decoding == nullptr) {
        return;
    }
    const std::vector<payload::FieldPath> columns = m_decoding->columns(m_role);
    const bool isShown = std::ranges::contains(columns, path);
    QAction* action = menu.addAction(
        isShown ? tr("Remove column") : tr("Add as column"), this,
        [this, path, isShown] { m_decoding->setColumnShown(m_role, path, !isShown); });
    action->setToolTip(TextFormat::toolTip(formatFieldPath(path)));
    if (!isShown && columns.size() >= DecodingModel::kMaxColumns) {
        setDisabledReason(*action, tr("Remove another column first"));
    }
}

/// Formats all of a JSON payload, or else the bytes from `start` that can be displayed.
QString PayloadView::format(const QByteArray& bytes, qsizetype start) const {
    const QByteArray part = bytes.mid(start, kMaxShownChars + 1);
    if (m_formats[Hex]->isChecked()) {
        return formatHexDump(part, m_bytesPerLine, start);
    }
    if (m_formats[Json]->isChecked()) {
        if (m_json && bytes.isSharedWith(m_payload)) {
            return m_json->text;
        }
        if (const auto json = formatPayloadAsJson(bytes, m_productId, schema())) {
            return json->text;
        }
    }
    return TextFormat::escapeForDisplay(part.toStdString());
}

/// A Go program that ranges over a map lists equal entries in a random order. The order can also
/// have a meaning, so the text states that it differs.
QString PayloadView::formatLineDifferences(qsizetype start) const {
    QString diff = formatLineDiff(format(*m_base, start), format(m_payload, start));
    if (m_formats[Hex]->isChecked()) {
        return diff;
    }
    const auto formatSorted = [&](const QByteArray& bytes) {
        QStringList lines = format(bytes, start).split(u'\n');
        lines.sort();
        return lines.join(u'\n');
    };
    const QString sorted = formatLineDiff(formatSorted(*m_base), formatSorted(m_payload));
    if (countChangedLines(sorted) >= countChangedLines(diff)) {
        return diff;
    }
    return tr("The order of the entries differs, so they are compared after sorting.") + u'\n' +
           sorted;
}

void PayloadView::showPayload() {
    QString text;
    bool isPartial = false;
    if (m_differences && m_formats[Json]->isChecked()) {
        text = *m_differences;
    } else if (m_base) {
        // Large payloads are compared from shortly before their first difference.
        constexpr qsizetype kBlock = 4096;
        isPartial = !m_formats[Json]->isChecked() &&
                    std::max(m_payload.size(), m_base->size()) > kMaxShownChars;
        const qsizetype equal =
            std::ranges::mismatch(std::as_const(m_payload), std::as_const(*m_base)).in1 -
            m_payload.cbegin();
        const qsizetype start = isPartial ? equal / kBlock * kBlock : 0;
        text = formatLineDifferences(start);
    } else {
        text = format(m_payload, 0);
    }
    if (isPartial || text.size() > kMaxShownChars) {
        text = text.left(kMaxShownChars) + u'\n' +
               (m_base ? tr("Only the first differences are shown.")
                       : tr("Click Copy to get the rest of the payload."));
    }
    m_editor->setLineWrapMode(m_formats[Hex]->isChecked() ? QPlainTextEdit::NoWrap
                                                          : QPlainTextEdit::WidgetWidth);
    // A state can change with every poll while the user reads it.
    const int position =
        m_editor->underMouse() || m_editor->hasFocus() ? m_editor->verticalScrollBar()->value() : 0;
    m_editor->setPlainText(breakLongLines(text));
    m_editor->verticalScrollBar()->setValue(position);
}

void PayloadView::copyPayload() {
    QClipboard* clipboard = QGuiApplication::clipboard();
    if (m_base) {
        clipboard->setText(m_editor->toPlainText());
        return;
    }
    std::string text;
    if (m_formats[Hex]->isChecked()) {
        text = "hex(\"" + m_payload.toHex().toStdString() + "\")";
    } else if (m_formats[Text]->isChecked() && isLiteralText(m_payload)) {
        text = m_payload.toStdString();
    } else {
        text =
            payload::toSelfContainedText(toBytesView(m_payload), json::Layout::Compact, schema());
    }
    clipboard->setText(m_isShortened ? markAsShortened(text) : QString::fromStdString(text));
}

}  // namespace swimscope::gui

#include "moc_payload_view.cpp"
