#include "gui/pages/messages/payload_editor.h"

#include <QByteArrayList>
#include <QFileInfo>
#include <QLabel>
#include <QToolButton>

#include "engine/base/bytes.h"
#include "gui/models/common/text_format.h"
#include "gui/widgets/file_dialogs.h"
#include "gui/widgets/text_editor.h"
#include "gui/widgets/widget_kit.h"

namespace swimscope::gui {

namespace {

constexpr int kMinEditorHeight = 28;
/// memberlist's limit for a TCP message.
constexpr qint64 kMaxPayloadFileBytes = 20 << 20;

/// Returns short lines, because each keystroke lays out its whole line again.
QString formatHexLines(const QByteArray& bytes) {
    constexpr qsizetype kBytesPerLine = 16;
    QByteArrayList lines;
    for (qsizetype offset = 0; offset < bytes.size(); offset += kBytesPerLine) {
        lines << bytes.mid(offset, kBytesPerLine).toHex(' ');
    }
    return QString::fromLatin1(lines.join('\n'));
}

}  // namespace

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
    m_text = makeWidget<TextEditor>(this, QStringLiteral("payloadText"));
    m_text->setFrameShape(QFrame::NoFrame);
    m_text->setFont(fontForRole(FontRole::Mono));
    m_text->setTabChangesFocus(true);
    m_text->setAccessibleName(tr("Message payload"));
    m_text->setPlaceholderText(tr("Enter a message"));
    m_text->viewport()->setAutoFillBackground(false);
    m_text->setSizePolicy(QSizePolicy::Expanding, QSizePolicy::Ignored);
    m_text->setMinimumHeight(kMinEditorHeight);
    onWidgetEvents(*m_text, {QEvent::FocusIn, QEvent::FocusOut},
                   [this] { setStyleProperty(*this, "focused", m_text->hasFocus()); });
    m_fileLabel = makeParagraph(this, QStringLiteral("payloadFile"));
    m_fileLabel->setContentsMargins(10, 4, 10, 4);
    m_fileLabel->setAlignment(Qt::AlignTop);
    QFrame* footer = makePanel(this, QStringLiteral("payloadFooter"), "editorFooter");
    m_errorLabel = makeParagraph(footer, QStringLiteral("payloadVerdict"), FontRole::Small, "hint");
    makeRowLayout(footer, {m_errorLabel}, {.margins = {10, 3, 10, 3}});
    makeColumnLayout(this, {{m_text, 1}, {m_fileLabel, 1}, footer}, {.margins = {1, 1, 1, 1}});
    connect(m_text, &QPlainTextEdit::textChanged, this, &PayloadEditor::changed);
    m_format = makeSegmentButtons(parent, QStringLiteral("format"), 3);
    for (const Format format : {Text, Hex}) {
        connect(m_format[format], &QToolButton::toggled, this, [this, format](bool checked) {
            if (checked) {
                m_lastFormat = format;
                refresh();
            }
        });
    }
    connect(m_format[File], &QToolButton::clicked, this, &PayloadEditor::chooseFile);
    m_format[Text]->setText(tr("Text"));
    m_format[Hex]->setText(tr("Hex"));
    m_format[File]->setText(tr("File…"));
    refresh();
}

bool PayloadEditor::isText() const {
    return m_lastFormat == Text;
}

void PayloadEditor::chooseFile() {
    const QString path = chooseFileToOpen(*this, tr("Send file"), {tr("All files (*)")});
    if (path.isEmpty()) {
        m_format[m_lastFormat]->setChecked(true);
    } else {
        loadFile(path);
    }
}

void PayloadEditor::loadFile(const QString& path) {
    const QFileInfo info(path);
    QFile file(path);
    m_fileName = info.fileName();
    // Opening a FIFO would block the GUI.
    const bool isOpen = info.isFile() && file.open(QIODevice::ReadOnly);
    m_fileContent = isOpen ? file.read(kMaxPayloadFileBytes + 1) : QByteArray();
    if (!info.isFile()) {
        m_fileError = tr("not a regular file");
    } else if (file.error() != QFile::NoError) {
        m_fileError = file.errorString();
    } else if (m_fileContent.size() > kMaxPayloadFileBytes) {
        m_fileError = tr("the file is too large");
    } else {
        m_fileError = QString();
    }
    m_lastFormat = File;
    m_format[File]->setChecked(true);
    refresh();
}

void PayloadEditor::refresh() {
    m_text->setVisible(m_lastFormat != File);
    m_fileLabel->setVisible(m_lastFormat == File);
    m_fileLabel->setText(tr("File: %1").arg(m_fileName));
    Q_EMIT changed();
}

QString PayloadEditor::inputError() const {
    return m_lastFormat == File ? tr("Cannot read %1: %2").arg(m_fileName, m_fileError)
                                : tr("Invalid hex payload: expected pairs of digits (0-9, a-f).");
}

std::optional<QByteArray> PayloadEditor::payload() const {
    if (m_lastFormat == File) {
        return m_fileError.isEmpty() ? std::optional(m_fileContent) : std::nullopt;
    }
    // Use toRawText(), because toPlainText() would replace non-breaking spaces with ordinary ones.
    QString text = m_text->document()->toRawText();
    text.replace(QChar::ParagraphSeparator, u'\n').replace(QChar::LineSeparator, u'\n');
    return m_lastFormat == Hex ? parseHex(text) : std::optional(text.toUtf8());
}

void PayloadEditor::setPayload(const QByteArray& bytes) {
    if (base::isPrintableUtf8(toBytesView(bytes))) {
        m_format[Text]->setChecked(true);
        m_text->setPlainText(QString::fromUtf8(bytes));
        // The editor normalizes line endings. Only hex preserves such a payload.
        if (payload() == bytes) {
            return;
        }
    }
    m_format[Hex]->setChecked(true);
    m_text->setPlainText(formatHexLines(bytes));
}

void PayloadEditor::setError(const QString& text, bool highlighted) {
    m_errorLabel->setText(text);
    m_errorLabel->parentWidget()->setVisible(!text.isEmpty());
    setStyleProperty(*m_errorLabel, "tone", QLatin1String(highlighted ? "error" : "secondary"));
}

}  // namespace swimscope::gui

#include "moc_payload_editor.cpp"
