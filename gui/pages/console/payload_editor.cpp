#include "gui/pages/console/payload_editor.h"

#include <QAbstractTextDocumentLayout>
#include <QCheckBox>
#include <QComboBox>
#include <QLabel>
#include <QLineEdit>
#include <QMenu>
#include <QPushButton>
#include <QRegularExpressionValidator>
#include <QScrollBar>
#include <QTimer>
#include <QToolButton>
#include <algorithm>
#include <chrono>
#include <utility>

#include "engine/common/json/json.h"
#include "engine/payload/invalid_source.h"
#include "engine/payload/limits.h"
#include "engine/payload/payload.h"
#include "gui/models/common/engine_text.h"
#include "gui/models/common/text_format.h"
#include "gui/models/logs/payload_text.h"
#include "gui/widgets/box_layout.h"
#include "gui/widgets/disabled_reason.h"
#include "gui/widgets/file_dialogs.h"
#include "gui/widgets/style/theme.h"
#include "gui/widgets/style/zoom.h"
#include "gui/widgets/text_editor.h"
#include "gui/widgets/widget_events.h"
#include "gui/widgets/widget_kit.h"

namespace swimscope::gui {

namespace {

constexpr int kMinEditorHeight = 28;
constexpr int kMaxInlineLines = 4;
constexpr int kMinExpandedLines = 3;
/// In pixels. They align one line of text with the adjacent buttons.
constexpr int kInlineTextMargin = 5;
constexpr int kInlineExtraHeight = 8;
constexpr int kTypeByteWidth = 56;
/// A larger payload is converted only when the user selects a view, and not after each edit.
constexpr qsizetype kMaxCheckedViewBytes = 64 << 10;
/// Unlike QFileSystemWatcher, polling also works for a replaced file and on a network share.
constexpr std::chrono::milliseconds kPayloadFilePollInterval{500};

QString nameSyntax(payload::PayloadSource::Syntax syntax) {
    if (syntax == payload::PayloadSource::Syntax::Json) {
        return QStringLiteral("JSON");
    }
    return QString::fromStdString(std::string(payload::syntaxName(syntax)));
}

payload::PayloadSource toLiteralSource(const payload::PayloadSource& source) {
    return {.text = source.text, .typeByte = source.typeByte, .sample = base::toBytes(source.text)};
}

class UndoCallbacks final : public QAbstractUndoItem {
public:
    UndoCallbacks(std::function<void()> onUndo, std::function<void()> onRedo)
        : m_onUndo(std::move(onUndo)), m_onRedo(std::move(onRedo)) {}

    void undo() override { m_onUndo(); }
    void redo() override { m_onRedo(); }

private:
    std::function<void()> m_onUndo;
    std::function<void()> m_onRedo;
};

}  // namespace

PayloadEditor::PayloadEditor(QWidget* parent, const QString& name, const QString& title)
    : QFrame(parent) {
    setObjectName(name + QLatin1String("Box"));
    setProperty("panel", QStringLiteral("editor"));
    m_textPane = makeTextPane(name, title);
    m_filePane = makeFilePane(name);
    QFrame* footer = makePanel(this, name + QLatin1String("Footer"), "editorFooter");
    m_errorLabel = makeParagraph(footer, name + QLatin1String("Verdict"), FontRole::Small, "hint");
    makeRowLayout(footer, {m_errorLabel}, {.margins = {10, 3, 10, 3}});
    makeColumnLayout(this, {{m_textPane, 1}, {m_filePane, 1}, footer}, {.margins = {1, 1, 1, 1}});
    makeViewBar(name, title);
    setPayload({});
}

QWidget* PayloadEditor::makeTextPane(const QString& name, const QString& title) {
    auto* pane = makeWidget<QWidget>(this, name + QLatin1String("TextPane"));
    auto* editor = makeWidget<TextEditor>(pane, name + QLatin1String("Text"));
    editor->setLongTextAdvice(tr("Save the payload to a file, and select the format “File…”."));
    editor->convertWholeCopy = std::bind_front(&PayloadEditor::addFormatToCopy, this);
    editor->handleWholePaste = std::bind_front(&PayloadEditor::pasteAsNewPayload, this);
    m_text = editor;
    m_text->setFrameShape(QFrame::NoFrame);
    m_text->setFont(fontForRole(FontRole::Mono));
    m_text->setTabChangesFocus(true);
    m_text->setAccessibleName(title);
    m_text->viewport()->setAutoFillBackground(false);
    m_text->setSizePolicy(QSizePolicy::Expanding, QSizePolicy::Ignored);
    m_text->setMinimumHeight(kMinEditorHeight);
    onWidgetEvents(*m_text, {QEvent::FocusIn, QEvent::FocusOut},
                   [this] { setStyleProperty(*this, "focused", m_text->hasFocus()); });

    m_encodingPane = makeWidget<QWidget>(pane, name + QLatin1String("Encoding"));
    QLabel* label = makeLabel(m_encodingPane, name + QLatin1String("TypeByteLabel"), FontRole::Body,
                              "secondary");
    label->setText(tr("Type byte"));
    m_typeByte = makeWidget<QLineEdit>(m_encodingPane, name + QLatin1String("TypeByte"));
    m_typeByte->setAccessibleName(label->text());
    m_typeByte->setPlaceholderText(tr("None"));
    m_typeByte->setToolTip(tr("A byte from 0 to 255 that precedes the payload"));
    const auto fitTypeByte = [this] { m_typeByte->setFixedWidth(scaled(kTypeByteWidth)); };
    fitTypeByte();
    onWidgetEvents(*m_typeByte, {QEvent::FontChange}, fitTypeByte);
    // QIntValidator would let the user type 256 to 999.
    const QRegularExpression byteValue(QStringLiteral("25[0-5]|2[0-4][0-9]|1?[0-9]{0,2}"));
    m_typeByte->setValidator(new QRegularExpressionValidator(byteValue, m_typeByte));
    m_encoding = makeWidget<QComboBox>(m_encodingPane, name + QLatin1String("JsonEncoding"));
    m_encoding->setAccessibleName(tr("Encoding"));
    m_encoding->addItem(tr("Send as text"), static_cast<int>(Source::Syntax::Json));
    for (const auto syntax :
         {Source::Syntax::Msgpack, Source::Syntax::Protobuf, Source::Syntax::Gob}) {
        m_encoding->addItem(tr("Send as %1").arg(nameSyntax(syntax)), static_cast<int>(syntax));
    }
    makeColumnLayout(m_encodingPane,
                     {makeRowLayout(nullptr, {{label, 1}, m_typeByte}, {.spacing = 8}), m_encoding},
                     {.margins = {8, 3, 3, 3}, .spacing = 2});
    makeRowLayout(pane, {{m_text, 1}, {m_encodingPane, 0, Qt::AlignTop}});

    m_text->setContextMenuPolicy(Qt::CustomContextMenu);
    connect(m_text, &QWidget::customContextMenuRequested, this, &PayloadEditor::showContextMenu);
    connect(m_text, &QPlainTextEdit::textChanged, this, &PayloadEditor::applyEdit);
    connect(m_typeByte, &QLineEdit::textChanged, this, &PayloadEditor::applyEdit);
    connect(m_encoding, &QComboBox::currentIndexChanged, this, &PayloadEditor::applyEdit);
    // For a new edit, the document emits these two signals in this order.
    connect(m_text->document(), &QTextDocument::undoCommandAdded, this,
            &PayloadEditor::discardAbandonedReadings);
    connect(m_text->document(), &QTextDocument::contentsChanged, this,
            [this] { m_undoPosition = m_text->document()->availableUndoSteps(); });
    return pane;
}

QWidget* PayloadEditor::makeFilePane(const QString& name) {
    auto* pane = makeWidget<QWidget>(this, name + QLatin1String("FilePane"));
    m_fileLabel = makeParagraph(pane, name + QLatin1String("File"));
    QPushButton* remove = makeButton(pane, name + QLatin1String("RemoveFile"));
    remove->setText(tr("Remove"));
    connect(remove, &QPushButton::clicked, this, &PayloadEditor::removeFile);
    m_sendFileAsText = makeWidget<QCheckBox>(pane, name + QLatin1String("FileAsText"));
    m_sendFileAsText->setText(tr("Send as text"));
    m_sendFileAsText->setToolTip(tr("Send the bytes of the file unchanged"));
    connect(m_sendFileAsText, &QCheckBox::clicked, this, [this](bool isChecked) {
        m_file->setLiteral(isChecked);
        showFile();
    });
    m_fileTimer = new QTimer(this);
    m_fileTimer->setInterval(kPayloadFilePollInterval);
    connect(m_fileTimer, &QTimer::timeout, this, &PayloadEditor::pollFile);
    makeRowLayout(pane, {{m_fileLabel, 1}, m_sendFileAsText, remove},
                  {.margins = {10, 3, 10, 3}, .spacing = 8});
    return pane;
}

void PayloadEditor::makeViewBar(const QString& name, const QString& title) {
    m_viewBar = makeWidget<QWidget>(parentWidget(), name + QLatin1String("Formats"));
    m_viewBar->setAccessibleName(title);
    m_viewButtons = makeSegmentButtons(m_viewBar, name + QLatin1String("Format"), ViewCount);
    m_viewButtons[Text]->setText(tr("Text"));
    m_viewButtons[Hex]->setText(tr("Hex"));
    m_viewButtons[Json]->setText(QStringLiteral("JSON"));
    m_viewButtons[File]->setText(tr("File…"));
    makeRowLayout(m_viewBar, {m_viewButtons[Text], m_viewButtons[Hex], m_viewButtons[Json],
                              m_viewButtons[File]});
    for (const View view : {Text, Hex, Json}) {
        connect(m_viewButtons[view], &QToolButton::toggled, this, [this, view](bool checked) {
            if (checked && view != m_view) {
                selectView(view);
            }
        });
    }
    // A click on the selected view confirms that refused text is meant literally.
    connect(m_viewButtons[Text], &QToolButton::clicked, this, [this] {
        if (!m_content.error.isEmpty()) {
            selectView(Text);
        }
    });
    connect(m_viewButtons[File], &QToolButton::clicked, this, &PayloadEditor::chooseFile);
}

void PayloadEditor::useInlineLayout() {
    auto* encoding = static_cast<QBoxLayout*>(m_encodingPane->layout());
    encoding->setDirection(QBoxLayout::LeftToRight);
    encoding->setContentsMargins(12, 0, 0, 0);
    encoding->setSpacing(12);
    m_viewBar->layout()->addWidget(m_encodingPane);
    layout()->setContentsMargins(3, 0, 1, 0);
    m_text->document()->setDocumentMargin(kInlineTextMargin);
    setError({}, /*highlighted=*/false);
    // Queued, because the document emits this signal in the middle of its layout.
    connect(m_text->document()->documentLayout(), &QAbstractTextDocumentLayout::documentSizeChanged,
            this, &PayloadEditor::fitHeightToText, Qt::QueuedConnection);
    onWidgetEvents(*m_text, {QEvent::FontChange}, [this] { fitHeightToText(); });
    // Wrapping the text for another width emits no signal.
    onWidgetEvents(*m_text, {QEvent::Resize}, [this] {
        QMetaObject::invokeMethod(this, &PayloadEditor::fitHeightToText, Qt::QueuedConnection);
    });
    fitHeightToText();
}

void PayloadEditor::setExpanded(bool isExpanded) {
    m_isExpanded = isExpanded;
    if (isExpanded && m_view == Json && m_content.error.isEmpty()) {
        showReading(m_shown);
    }
    fitHeightToText();
}

bool PayloadEditor::isDocument() const {
    return m_view == File || m_isExpanded;
}

bool PayloadEditor::isGuess() const {
    const bool isReceived = m_view == Json && !m_shown.sample.empty() && !m_shown.text.empty();
    const bool isProtobuf = m_shown.syntax == Source::Syntax::Protobuf;
    if (isProtobuf && m_schema.findAssignedType(m_shown.typeByte) != nullptr) {
        return false;
    }
    return isReceived && (m_shown.typeByte || isProtobuf);
}

void PayloadEditor::setSchema(payload::PayloadSchema schema) {
    m_schema = std::move(schema);
    for (Content& reading : m_readings) {
        reading = encodeInput(*reading.source);
    }
    if (m_file) {
        m_file->setSchema(m_schema);
        showFile();
    } else if (m_content.source) {
        m_content = encodeInput(*m_content.source);
        markError(m_content.errorOffset);
        refresh();
    }
}

void PayloadEditor::showContextMenu(const QPoint& position) {
    QMenu* menu = m_text->createStandardContextMenu();
    menu->setAttribute(Qt::WA_DeleteOnClose);
    const int character = m_text->cursorForPosition(position).position();
    const std::size_t offset =
        QString::fromStdString(m_shown.text).left(character).toStdString().size();
    if (m_content.error.isEmpty() && !m_isTextOnly) {
        const auto readings =
            payload::listPayloadReadings(toBytesView(m_content.bytes), m_shown, offset);
        menu->addSeparator();
        for (const payload::PayloadReading& reading : readings) {
            const QString name = translatePhrase(reading.name).replace(u'&', QLatin1String("&&"));
            connect(menu->addAction(tr("Decode as %1").arg(name)), &QAction::triggered, this,
                    [this, source = reading.source] { decodeAs(source); });
        }
    }
    menu->popup(m_text->viewport()->mapToGlobal(position));
}

bool PayloadEditor::addsEncoding() const {
    const bool isEncoded = m_view == Json && m_shown.syntax != Source::Syntax::Json;
    return m_usesFieldNotation && (isEncoded || m_shown.typeByte);
}

QString PayloadEditor::addFormatToCopy(const QString& text) const {
    const bool isReceivedJson = m_usesFieldNotation && m_view == Json && !m_shown.sample.empty();
    const bool hasFixedBytes = m_content.error.isEmpty() && !m_content.usesSendTime;
    if (!hasFixedBytes || !(addsEncoding() || isReceivedJson)) {
        return text;
    }
    // The indentation of JSON would become part of the payload.
    const bool isIndented = m_shown.syntax != Source::Syntax::Json && text.contains(u'\n');
    const auto layout = isIndented ? json::Layout::Indented : json::Layout::Compact;
    return QString::fromStdString(
        payload::toSelfContainedText(toBytesView(m_content.bytes), layout, m_schema));
}

bool PayloadEditor::pasteAsNewPayload(const QString& text) {
    const QByteArray bytes = text.toUtf8();
    if (!addsEncoding() || m_shown.sample.empty() || !isLiteralText(bytes)) {
        return false;
    }
    const Source source = prepareSource(payload::toReadableSource(toBytesView(bytes), m_schema));
    replaceContent({.bytes = bytes, .source = source}, nullptr);
    return true;
}

void PayloadEditor::showReading(const Source& source) {
    const int position = m_text->verticalScrollBar()->value();
    m_content.source = m_isExpanded ? payload::indentSource(source, m_schema) : source;
    showSource(*m_content.source);
    m_text->verticalScrollBar()->setValue(position);
}

PayloadEditor::Source PayloadEditor::prepareSource(const Source& source) const {
    if (source.syntax == Source::Syntax::Text) {
        return isLiteralText(QByteArray::fromStdString(source.text)) ? source
                                                                     : toLiteralSource(source);
    }
    const bool needsOuterForm = !m_usesFieldNotation && !source.sample.empty();
    std::optional<Source> shown;
    if (needsOuterForm) {
        const auto encoded = payload::encodePayload(source);
        shown = encoded ? payload::toOuterSource(encoded->bytes) : std::nullopt;
    }
    if (!shown || shown->syntax != source.syntax || shown->typeByte != source.typeByte) {
        shown = source;
    }
    return m_isExpanded ? payload::indentSource(*shown, m_schema) : *shown;
}

void PayloadEditor::decodeAs(const Source& source) {
    const bool isOtherFormat =
        source.syntax != m_shown.syntax || source.typeByte != m_shown.typeByte;
    Content content = m_content;
    content.namedSyntax.reset();
    content.source = isOtherFormat ? prepareSource(source) : source;
    const int position = m_text->verticalScrollBar()->value();
    replaceContent(content, nullptr);
    m_text->verticalScrollBar()->setValue(position);
}

void PayloadEditor::replaceContent(const Content& content,
                                   std::unique_ptr<QAbstractUndoItem> companion) {
    if (!showsNamedFormat()) {
        m_content.namedSyntax.reset();
    }
    m_content.source = m_shown;
    m_readings.insert(m_text->document()->availableUndoSteps(), m_content);
    m_content = content;
    const QSignalBlocker blocker(m_text);
    QTextCursor all(m_text->document());
    all.select(QTextCursor::Document);
    all.beginEditBlock();
    all.insertText(QString::fromStdString(content.source->text));
    if (companion) {
        m_text->document()->appendUndoItem(companion.release());
    }
    all.endEditBlock();
    m_readings.insert(m_text->document()->availableUndoSteps(), content);
    showEncoding(*content.source);
}

void PayloadEditor::discardAbandonedReadings() {
    if (!m_text->document()->isRedoAvailable()) {
        m_readings.removeIf([this](auto reading) { return reading.key() > m_undoPosition; });
    }
}

PayloadEditor::Content PayloadEditor::encodeInput(const Source& input) const {
    Content content{.source = input};
    if (input.text.empty()) {
        // Empty input is valid in every view, although it is not a JSON value.
        return content;
    }
    const bool isTextView = input.syntax == Source::Syntax::Text;
    const bool canBeNotation = m_usesFieldNotation && (!isTextView || input.sample.empty());
    Source source = input;
    if (canBeNotation && (isTextView || payload::namesPayloadFormat(input.text))) {
        const auto read = payload::readPayloadSource(input.text);
        if (!read) {
            content.error = translatePhrase(read.error().text);
            return content;
        }
        // Each test parses the text again, and only a named format changes the syntax.
        if (read->syntax != Source::Syntax::Text || payload::namesPayloadFormat(input.text)) {
            source = *read;
            source.sample = read->syntax == input.syntax ? input.sample : base::Bytes();
            content.namedSyntax = read->syntax;
        }
    }
    // Peers compare the time with their real clocks, whatever the window shows.
    const auto sendTime = m_usesFieldNotation
                              ? std::optional<base::WallTime>(std::chrono::system_clock::now())
                              : std::nullopt;
    if (const auto encoded = payload::encodePayload(source, m_schema, sendTime)) {
        content.usesSendTime = encoded->usesSendTime;
        content.bytes = toByteArray(encoded->bytes);
        content.warning = translatePhrase(encoded->warning);
    } else {
        content.error = translatePhrase(encoded.error().text);
        content.errorOffset = encoded.error().offset;
    }
    return content;
}

bool PayloadEditor::showsNamedFormat() const {
    return m_content.namedSyntax && m_content.source == m_shown;
}

void PayloadEditor::useTextOnly() {
    m_isTextOnly = true;
    // The parent controls the visibility of the bar itself.
    for (QToolButton* button : std::as_const(m_viewButtons)) {
        button->hide();
    }
    refresh();
}

void PayloadEditor::fitHeightToText() {
    const QTextDocument& document = *m_text->document();
    // The font of the widgets is taller than the monospace font, as are the CJK fallback fonts.
    const int lineHeight =
        std::max(fontMetrics().lineSpacing(), m_text->fontMetrics().lineSpacing());
    const int expandedLines = m_isExpanded ? window()->height() / 3 / lineHeight : 0;
    const int lines = std::clamp(document.lineCount(), m_isExpanded ? kMinExpandedLines : 1,
                                 std::max(kMaxInlineLines, expandedLines));
    // QPlainTextEdit scrolls several lines unless they fit with both margins.
    const int extraHeight = lines == 1 ? kInlineExtraHeight : 3 * kInlineTextMargin;
    m_text->setFixedHeight(lines * lineHeight + extraHeight);
    m_text->setVerticalScrollBarPolicy(document.lineCount() > lines ? Qt::ScrollBarAsNeeded
                                                                    : Qt::ScrollBarAlwaysOff);
    if (document.lineCount() <= lines) {
        // The field scrolled to the new line before it grew.
        m_text->verticalScrollBar()->setValue(0);
    }
}

QString PayloadEditor::viewName() const {
    if (showsNamedFormat()) {
        return nameSyntax(*m_content.namedSyntax);
    }
    return m_view == Json ? nameSyntax(m_shown.syntax) : m_viewButtons[m_view]->text();
}

bool PayloadEditor::hasEncodingOptions() const {
    return m_view != File && m_shown.typeByte && !showsNamedFormat();
}

std::optional<QByteArray> PayloadEditor::payload() const {
    if (m_file) {
        const PayloadFile::Content& file = m_file->read();
        return file.error.isEmpty() ? std::optional(file.bytes) : std::nullopt;
    }
    if (m_content.usesSendTime) {
        return encodeInput(*m_content.source).bytes;
    }
    return m_content.error.isEmpty() ? std::optional(m_content.bytes) : std::nullopt;
}

QString PayloadEditor::inputError() const {
    return m_file ? m_file->read().error : m_content.error;
}

void PayloadEditor::setPayload(const QByteArray& bytes) {
    m_content = {.bytes = bytes};
    m_text->verticalScrollBar()->setValue(0);
    showReading(prepareSource(payload::toReadableSource(toBytesView(bytes), m_schema)));
}

void PayloadEditor::replacePayload(const QByteArray& bytes, std::function<void()> onUndo,
                                   std::function<void()> onRedo) {
    if (m_view == File || m_shown.text.empty()) {
        setPayload(bytes);
        return;
    }
    const Source source = prepareSource(payload::toReadableSource(toBytesView(bytes), m_schema));
    replaceContent({.bytes = bytes, .source = source},
                   std::make_unique<UndoCallbacks>(std::move(onUndo), std::move(onRedo)));
    m_text->moveCursor(QTextCursor::Start);
}

void PayloadEditor::replaceInput(const Source& source, std::function<void()> onUndo,
                                 std::function<void()> onRedo) {
    if (m_view == File || m_shown.text.empty()) {
        setInput(source);
    } else {
        replaceContent(encodeInput(source),
                       std::make_unique<UndoCallbacks>(std::move(onUndo), std::move(onRedo)));
    }
    m_text->moveCursor(QTextCursor::Start);
}

void PayloadEditor::setInput(const Source& source) {
    m_content = encodeInput(source);
    showSource(source);
}

void PayloadEditor::clear() {
    if (m_view == File) {
        removeFile();
    } else {
        m_text->clear();
    }
}

void PayloadEditor::setError(const QString& text, bool highlighted) {
    m_errorLabel->setText(text);
    m_errorLabel->parentWidget()->setVisible(!text.isEmpty());
    setStyleProperty(*m_errorLabel, "tone", QLatin1String(highlighted ? "error" : "secondary"));
}

void PayloadEditor::chooseFile() {
    const QString path = chooseFileToOpen(*this, tr("Open payload"), {tr("All files (*)")});
    if (path.isEmpty()) {
        m_viewButtons[m_view]->setChecked(true);
    } else {
        loadFile(path);
    }
}

void PayloadEditor::loadFile(const QString& path) {
    if (m_view != File) {
        m_contentBeforeFile = m_content;
    }
    m_file = std::make_unique<PayloadFile>(path, m_usesFieldNotation);
    m_file->setSchema(m_schema);
    m_sendFileAsText->setChecked(false);
    m_view = File;
    m_fileTimer->start();
    showFile();
}

void PayloadEditor::showFile() {
    const PayloadFile::Content& file = m_file->read();
    m_content = {.bytes = file.bytes, .error = file.error};
    m_fileLabel->setText(
        file.format ? tr("File: %1, encoded as %2").arg(m_file->name(), nameSyntax(*file.format))
                    : tr("File: %1").arg(m_file->name()));
    m_sendFileAsText->setVisible(file.hasNotation || m_sendFileAsText->isChecked());
    refresh();
}

void PayloadEditor::pollFile() {
    const PayloadFile::Content& file = m_file->read();
    if (!file.bytes.isSharedWith(m_content.bytes) || file.error != m_content.error) {
        showFile();
    }
}

void PayloadEditor::removeFile() {
    m_content = std::exchange(m_contentBeforeFile, Content());
    if (m_schema.schema && m_content.source) {
        m_content = encodeInput(*m_content.source);
    }
    m_view = viewOf(m_shown);
    refresh();
    m_text->setFocus();
}

PayloadEditor::View PayloadEditor::viewOf(const Source& source) {
    if (source.syntax == Source::Syntax::Text) {
        return Text;
    }
    return source.syntax == Source::Syntax::Hex ? Hex : Json;
}

void PayloadEditor::selectView(View view) {
    if (view == Text && !m_content.error.isEmpty()) {
        // Invalid input has no bytes to preserve, so its characters become the payload.
        setInput(toLiteralSource(m_shown));
    } else if (!m_content.error.isEmpty()) {
        setInput(
            {.syntax = Source::Syntax::Json, .text = m_shown.text, .typeByte = m_shown.typeByte});
    } else if (const auto source = findSource(view)) {
        const bool isEdited = source == m_content.source;
        showSource(isEdited ? *source : prepareSource(*source));
    } else {
        m_viewButtons[m_view]->setChecked(true);
        setDisabledReason(*m_viewButtons[view], describeUnfitView(view));
    }
}

QString PayloadEditor::describeUnfitView(View view) {
    return view == Text
               ? tr("The payload is binary data")
               : tr("JSON cannot represent this payload exactly. Clear the payload to enter JSON.");
}

std::optional<PayloadEditor::Source> PayloadEditor::findSource(View view) const {
    const std::optional<Source>& edited = m_content.source;
    if (edited && viewOf(*edited) == view) {
        return edited;
    }
    const base::BytesView bytes = toBytesView(m_content.bytes);
    if (view == Hex) {
        return payload::toHexSource(bytes);
    }
    if (edited && edited->text.empty()) {
        return Source{.syntax = view == Text ? Source::Syntax::Text : Source::Syntax::Json,
                      .typeByte = edited->typeByte};
    }
    return view == Text ? payload::toTextSource(bytes) : payload::toJsonSource(bytes, m_schema);
}

QString PayloadEditor::checkView(View view) const {
    if (view == m_view) {
        return {};
    }
    if (!m_content.error.isEmpty()) {
        const bool canKeepAsText =
            m_view == Json && view == Text && !payload::hasNotationFragments(m_shown);
        // Notation that names no format needs the encodings of the JSON view.
        const bool needsEncoding = m_view == Text && view == Json;
        return canKeepAsText || needsEncoding ? QString()
                                              : tr("Correct or remove the invalid input first");
    }
    if (m_view == File && std::cmp_greater(m_content.bytes.size(), payload::kMaxDecodedBytes)) {
        return tr("The file is too large to edit");
    }
    if (view == Hex || m_content.bytes.size() > kMaxCheckedViewBytes) {
        return {};
    }
    return findSource(view) ? QString() : describeUnfitView(view);
}

void PayloadEditor::showSource(const Source& source) {
    const QSignalBlocker blocker(m_text);
    m_readings.clear();
    m_text->setPlainText(QString::fromStdString(source.text));
    showEncoding(source);
}

void PayloadEditor::showEncoding(const Source& source) {
    const QSignalBlocker typeByteBlocker(m_typeByte);
    const QSignalBlocker encodingBlocker(m_encoding);
    m_shown = source;
    m_view = viewOf(source);
    m_typeByte->setText(source.typeByte ? QString::number(*source.typeByte) : QString());
    m_encoding->setCurrentIndex(std::max(0, m_encoding->findData(static_cast<int>(source.syntax))));
    markError(std::nullopt);
    refresh();
}

PayloadEditor::Source PayloadEditor::readSource() const {
    // Use toRawText(), because toPlainText() would replace non-breaking spaces with ordinary ones.
    QString text = m_text->document()->toRawText();
    text.replace(QChar::ParagraphSeparator, u'\n').replace(QChar::LineSeparator, u'\n');
    Source source{.syntax = m_shown.syntax, .text = text.toStdString(), .sample = m_shown.sample};
    source.isOuterForm = m_shown.isOuterForm;
    if (text.isEmpty() && (source.syntax == Source::Syntax::Json || m_view == Text)) {
        // New input inherits neither the whitespace of deleted JSON, nor that text was literal.
        source.sample.clear();
    }
    if (m_view == Json) {
        source.syntax = static_cast<Source::Syntax>(m_encoding->currentData().toInt());
    }
    if (!m_typeByte->text().isEmpty()) {
        source.typeByte = static_cast<std::uint8_t>(m_typeByte->text().toUInt());
    }
    return source;
}

void PayloadEditor::applyEdit() {
    const Source source = readSource();
    // Qt also reports a change of the text format as a change of the text.
    if (source == m_shown) {
        return;
    }
    const auto reading = m_readings.constFind(m_text->document()->availableUndoSteps());
    if (reading != m_readings.constEnd() && reading->source->text == source.text &&
        source.text != m_shown.text) {
        m_content = *reading;
        showEncoding(*m_content.source);
        return;
    }
    m_shown = source;
    m_content = encodeInput(source);
    markError(m_content.errorOffset);
    refresh();
}

void PayloadEditor::markError(std::optional<std::size_t> offset) {
    QList<QTextEdit::ExtraSelection> marks;
    if (offset && *offset < m_shown.text.size()) {
        const QString before = QString::fromStdString(m_shown.text.substr(0, *offset));
        QTextEdit::ExtraSelection mark{QTextCursor(m_text->document()), {}};
        mark.cursor.setPosition(static_cast<int>(before.size()));
        mark.cursor.movePosition(QTextCursor::NextCharacter, QTextCursor::KeepAnchor);
        mark.format.setBackground(theme().error);
        mark.format.setForeground(theme().surface);
        marks << mark;
    }
    m_text->setExtraSelections(marks);
}

void PayloadEditor::refresh() {
    if (m_view != File) {
        m_fileTimer->stop();
        m_file.reset();
    }
    m_viewButtons[m_view]->setChecked(true);
    for (const View view : {Text, Hex, Json}) {
        setDisabledReason(*m_viewButtons[view], checkView(view));
    }
    m_textPane->setVisible(m_view != File);
    m_filePane->setVisible(m_view == File);
    // The hex view includes the type byte in its digits.
    const bool viewHasEncoding = m_view == Text || m_view == Json;
    m_encodingPane->setVisible(viewHasEncoding && !m_isTextOnly && !showsNamedFormat());
    m_encoding->setVisible(m_view == Json);
    Q_EMIT changed();
}

}  // namespace swimscope::gui

#include "moc_payload_editor.cpp"
