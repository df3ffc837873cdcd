#include "gui/pages/payload/payload_view.h"

#include <QAbstractTextDocumentLayout>
#include <QClipboard>
#include <QGuiApplication>
#include <QPlainTextEdit>
#include <QPushButton>
#include <QRegularExpression>
#include <QScreen>
#include <QScrollBar>
#include <QSyntaxHighlighter>
#include <QTextBlock>
#include <QToolButton>
#include <QtMath>
#include <algorithm>
#include <utility>

#include "engine/payload/comparison.h"
#include "engine/payload/payload.h"
#include "gui/models/common/engine_text.h"
#include "gui/models/common/text_format.h"
#include "gui/widgets/box_layout.h"
#include "gui/widgets/disabled_reason.h"
#include "gui/widgets/style/theme.h"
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

std::optional<QString> formatDifferencesByKey(const QByteArray& base, const QByteArray& payload) {
    // The last difference can exceed the limit, and the count of the others must still fit.
    const std::optional<payload::PayloadDifferences> differences =
        payload::listDifferences(toBytesView(base), toBytesView(payload), kMaxShownChars / 2);
    if (!differences) {
        return std::nullopt;
    }
    // A recording of version 0.7.0 has such states in different groups.
    if (differences->entries.empty()) {
        return PayloadView::tr("The states have the same entries in another order or encoding.");
    }
    QStringList lines;
    for (const auto& entry : differences->entries) {
        for (const std::string& line : entry.lines) {
            lines << QString::fromStdString(line);
        }
        if (!entry.note.empty()) {
            lines << translatePhrase(entry.note);
        }
        // Wrapped lines of adjacent entries would run together.
        lines << QString();
    }
    if (differences->omitted > 0) {
        lines << PayloadView::tr("Further differences: %1").arg(differences->omitted);
    }
    return lines.join(u'\n').trimmed();
}

/// Colors added and removed lines while `base` is set, and otherwise the keys of indented JSON
/// and the marks of its decoded fields.
class PayloadHighlighter final : public QSyntaxHighlighter {
public:
    PayloadHighlighter(QTextDocument* text, const std::optional<QByteArray>& base)
        : QSyntaxHighlighter(text), m_base(base) {}

private:
    void highlightBlock(const QString& line) override {
        static const QRegularExpression key(QStringLiteral("^ +\"[^\"]*\"(?=: )"));
        static const QRegularExpression decodedField(
            QStringLiteral("^(?: +(?:\"[^\"]*\": )?|(?=.*[{[]$))((?:\\w+\\((?:\\d+, ?)?)+)"));
        if (!m_base) {
            setFormat(0, static_cast<int>(key.match(line).capturedLength()), theme().link);
            const QRegularExpressionMatch call = decodedField.match(line);
            setFormat(static_cast<int>(call.capturedStart(1)),
                      static_cast<int>(call.capturedLength(1)), theme().series3);
        } else if (line.startsWith(u'+') || line.startsWith(u'-')) {
            setFormat(0, static_cast<int>(line.size()),
                      line[0] == u'+' ? theme().ok : theme().error);
        }
    }

    const std::optional<QByteArray>& m_base;
};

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
    auto* highlighter = new PayloadHighlighter(m_editor->document(), m_base);
    onWidgetEvents(*m_editor, {QEvent::PaletteChange},
                   [highlighter] { highlighter->rehighlight(); });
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
    m_json = formatPayloadAsJson(payload, productId);
    m_differences = base ? formatDifferencesByKey(*base, payload) : std::nullopt;
    Format best = Json;
    if (!m_json) {
        best = base::isPrintableUtf8(toBytesView(payload)) ? Text : Hex;
    }
    if (m_defaultFormat != best || (m_differences && m_formats[Text]->isChecked())) {
        m_defaultFormat = best;
        m_formats[best]->setChecked(true);
    }
    setDisabledReason(*m_formats[Json],
                      reasonIf(!m_json, tr("The payload is not in a known format")));
    setDisabledReason(*m_formats[Text],
                      reasonIf(m_differences.has_value(), tr("The states are compared by key")));
    m_copy->setEnabled(!payload.isEmpty());
    showPayload();
}

/// Formats all of a JSON payload, or else the bytes from `start` that can be displayed.
QString PayloadView::format(const QByteArray& bytes, qsizetype start) const {
    const QByteArray part = bytes.mid(start, kMaxShownChars + 1);
    if (m_formats[Hex]->isChecked()) {
        return formatHexDump(part, m_bytesPerLine, start);
    }
    if (m_formats[Json]->isChecked()) {
        if (const auto json = formatPayloadAsJson(bytes, m_productId)) {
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
        text = payload::toSelfContainedText(toBytesView(m_payload));
    }
    clipboard->setText(m_isShortened ? markAsShortened(text) : QString::fromStdString(text));
}

}  // namespace swimscope::gui

#include "moc_payload_view.cpp"
