#include "gui/pages/messages/payload_editor.h"

#include <QLabel>
#include <QPlainTextEdit>
#include <QToolButton>

#include "engine/base/bytes.h"
#include "gui/models/common/text_format.h"
#include "gui/widgets/widget_kit.h"

namespace swimscope::gui {

std::optional<QByteArray> parseHex(const QString& text) {
    base::Bytes bytes;
    if (!base::fromHex(text.simplified().toStdString(), bytes)) {
        return std::nullopt;
    }
    return toByteArray(bytes);
}

PayloadEditor::PayloadEditor(QWidget* parent) : QFrame(parent) {
    setObjectName(QStringLiteral("payloadBox"));
    setProperty("panel", QStringLiteral("editor"));
    m_text = makeWidget<QPlainTextEdit>(this, QStringLiteral("payloadText"));
    m_text->setFrameShape(QFrame::NoFrame);
    m_text->setFont(fontForRole(FontRole::Mono));
    m_text->setTabChangesFocus(true);
    m_text->viewport()->setAutoFillBackground(false);
    QFrame* footer = makePanel(this, QStringLiteral("payloadFooter"), "editorFooter");
    m_errorLabel = makeParagraph(footer, QStringLiteral("payloadVerdict"), FontRole::Small, "hint");
    m_size = makeLabel(footer, QStringLiteral("sizeMeter"), FontRole::Small, "secondary");
    makeRowLayout(footer, {{m_errorLabel, 1}, m_size},
                  {.margins = {10, 5, 10, 5}, .spacing = kInheritedSpacing});
    makeColumnLayout(this, {{m_text, 1}, footer}, {.margins = {1, 1, 1, 1}});
    connect(m_text, &QPlainTextEdit::textChanged, this, &PayloadEditor::changed);
    m_format = makeSegmentButtons(parent, QStringLiteral("format"), 2);
    connect(m_format[1], &QToolButton::toggled, this, &PayloadEditor::changed);
    onLanguageChange(*this, [this] {
        m_format[0]->setText(tr("Text"));
        m_format[1]->setText(tr("Hex"));
        m_text->setAccessibleName(tr("Message payload"));
        m_text->setPlaceholderText(tr("Enter a message"));
    });
}

bool PayloadEditor::isHex() const {
    return m_format[1]->isChecked();
}

std::optional<QByteArray> PayloadEditor::payload() const {
    // Use toRawText(), because toPlainText() would replace non-breaking spaces with ordinary ones.
    QString text = m_text->document()->toRawText();
    text.replace(QChar::ParagraphSeparator, u'\n').replace(QChar::LineSeparator, u'\n');
    return isHex() ? parseHex(text) : std::optional(text.toUtf8());
}

void PayloadEditor::setPayload(const QByteArray& bytes) {
    m_format[0]->setChecked(true);
    m_text->setPlainText(QString::fromUtf8(bytes));
    // Switch to hex if the bytes are not printable or the editor altered them. The editor
    // normalizes line endings, which would change the payload.
    if (!base::isPrintableUtf8(toBytesView(bytes)) || payload() != bytes) {
        m_format[1]->setChecked(true);
        m_text->setPlainText(QString::fromLatin1(bytes.toHex(' ')));
    }
}

void PayloadEditor::setError(const QString& text, bool highlighted) {
    m_errorLabel->setText(text);
    setStyleProperty(*m_errorLabel, "tone", QLatin1String(highlighted ? "error" : "secondary"));
}

void PayloadEditor::setSize(const QString& text, bool highlighted) {
    m_size->setText(text);
    setStyleProperty(*m_size, "tone", QLatin1String(highlighted ? "error" : "secondary"));
}

}  // namespace swimscope::gui

#include "moc_payload_editor.cpp"
