#include "gui/pages/nodes/metadata_dialog.h"

#include <QLabel>
#include <QPushButton>
#include <QShortcut>
#include <QStackedWidget>
#include <QToolButton>

#include "engine/app_protocols/app_protocol.h"
#include "engine/app_protocols/display_tags.h"
#include "engine/app_protocols/limits.h"
#include "engine/app_protocols/member_role.h"
#include "engine/app_protocols/payload_source.h"
#include "engine/app_protocols/tags.h"
#include "gui/models/common/engine_text.h"
#include "gui/models/common/text_format.h"
#include "gui/widgets/style/zoom.h"
#include "gui/widgets/text_editor.h"
#include "gui/widgets/widget_kit.h"

namespace swimscope::gui {

MetadataDialog::MetadataDialog(base::BytesView meta, bool isSerf, QWidget* parent)
    : QDialog(parent), m_isSerf(isSerf) {
    setObjectName(QStringLiteral("metadataDialog"));
    setWindowTitle(tr("Tags and metadata of the local node"));
    setAccessibleName(windowTitle());
    const QStringList titles{tr("Tags"), tr("Raw text"), tr("Raw hex")};
    const QList<QToolButton*> formats =
        makeSegmentButtons(this, QStringLiteral("metadataFormat"), int(titles.size()));
    m_editors = makeWidget<QStackedWidget>(this, QStringLiteral("metadataEditors"));
    auto* formatRow = makeRowLayout(nullptr);
    for (int format = 0; format < titles.size(); ++format) {
        auto* text =
            makeWidget<TextEditor>(m_editors, QStringLiteral("metadataText%1").arg(format));
        text->setFont(fontForRole(FontRole::Mono));
        text->setTabChangesFocus(true);
        text->setAccessibleName(titles[format]);
        m_editors->addWidget(text);
        formats[format]->setText(titles[format]);
        formatRow->addWidget(formats[format]);
    }
    m_size = makeLabel(this, QStringLiteral("metadataSize"), FontRole::Small);
    formatRow->addStretch(1);
    formatRow->addWidget(m_size);
    m_hint = makeParagraph(this, QStringLiteral("metadataHint"), FontRole::Small, "secondary");
    m_status = makeParagraph(this, QStringLiteral("metadataStatus"));
    QPushButton* cancel = makeButton(this, QStringLiteral("metadataCancel"));
    cancel->setText(tr("Cancel"));
    m_apply = makeButton(this, QStringLiteral("metadataApply"), "primary");
    m_apply->setText(tr("Apply"));
    m_apply->setDefault(true);
    makeColumnLayout(this,
                     {formatRow,
                      {m_editors, 1},
                      m_hint,
                      m_status,
                      makeRowLayout(nullptr, {Stretch{}, cancel, m_apply}, {.spacing = 8})},
                     {.margins = {20, 16, 20, 16}, .spacing = 10});
    setTabOrderFromLayout(*this);
    resize(scaled(480), scaled(340));

    const Format initial = loadMetadata(meta);
    setDisabledReason(
        *formats[TagLines],
        reasonIf(initial != TagLines,
                 tr("Tags would replace the raw metadata. Apply empty metadata first.")));
    formats[initial]->setChecked(true);
    m_editors->setCurrentIndex(initial);
    editor(initial).moveCursor(QTextCursor::End);
    editor(initial).setFocus();
    for (int format = 0; format < titles.size(); ++format) {
        connect(&editor(format), &QPlainTextEdit::textChanged, this, &MetadataDialog::refresh);
        connect(formats[format], &QToolButton::toggled, this, [this, format](bool checked) {
            if (checked) {
                m_editors->setCurrentIndex(format);
                refresh();
            }
        });
    }
    connect(cancel, &QPushButton::clicked, this, &QDialog::reject);
    connect(m_apply, &QPushButton::clicked, this, [this] {
        m_editors->currentWidget()->setFocus();
        m_apply->setEnabled(false);
        showStatus(tr("Announcing the change…"), "secondary");
        Q_EMIT applyRequested(parseInput().change);
    });
    connect(new QShortcut(Qt::CTRL | Qt::Key_Return, this), &QShortcut::activated, m_apply,
            &QPushButton::click);
    refresh();
}

QPlainTextEdit& MetadataDialog::editor(int format) const {
    return static_cast<QPlainTextEdit&>(*m_editors->widget(format));
}

MetadataDialog::Format MetadataDialog::loadMetadata(base::BytesView meta) {
    app_protocols::Tags tags =
        m_isSerf ? app_protocols::decodeTagMap(meta) : app_protocols::decodeTagText(meta);
    const bool isRaw = !app_protocols::displayableMeta(meta).empty() &&
                       (tags.empty() || tags != app_protocols::readDisplayTags(meta));
    if (!isRaw) {
        m_tags = std::move(tags);
        m_tags.erase(std::string(app_protocols::kSwimscopeTag));
        std::string lines;
        for (const auto& [key, value] : m_tags) {
            lines += key + '=' + value + '\n';
        }
        editor(TagLines).setPlainText(QString::fromStdString(lines));
        return TagLines;
    }
    const QByteArray bytes = toByteArray(meta);
    editor(Hex).setPlainText(QString::fromLatin1(bytes.toHex(' ')));
    if (base::isPrintableUtf8(meta)) {
        editor(Text).setPlainText(QString::fromUtf8(bytes));
    }
    // The editor normalizes line endings and non-breaking spaces.
    return editor(Text).toPlainText().toUtf8() == bytes ? Text : Hex;
}

MetadataDialog::Input MetadataDialog::parseInput() const {
    const int format = m_editors->currentIndex();
    const QString text = editor(format).toPlainText();
    Input input;
    if (format == TagLines) {
        input = parseTagLines(text);
    } else {
        using Syntax = app_protocols::PayloadSource::Syntax;
        const app_protocols::EncodedPayload encoded = app_protocols::encodePayload(
            {format == Hex ? Syntax::Hex : Syntax::Text, text.toStdString()});
        input.change.meta = encoded.bytes;
        input.size = encoded.bytes.size();
        input.error = translatePhrase(encoded.error);
    }
    if (input.size > app_protocols::kMaxMetaBytes) {
        input.error = tr("Cannot apply: memberlist limits node metadata to %1 bytes")
                          .arg(app_protocols::kMaxMetaBytes);
    }
    return input;
}

MetadataDialog::Input MetadataDialog::parseTagLines(const QString& text) const {
    constexpr int kQuotedChars = 40;
    app_protocols::Tags tags;
    for (const QString& line : text.split(QLatin1Char('\n'))) {
        if (line.trimmed().isEmpty()) {
            continue;
        }
        const QString key = line.section(QLatin1Char('='), 0, 0).trimmed();
        const std::string value = line.section(QLatin1Char('='), 1).trimmed().toStdString();
        // SetTagsCommand cannot set an empty value, but a tag may have one from the command line.
        const auto current = m_tags.find(key.toStdString());
        const bool isUnchanged = current != m_tags.end() && current->second == value;
        if (key.isEmpty() || (value.empty() && !isUnchanged)) {
            return {.error =
                        tr("Invalid tag “%1”: expected key=value").arg(line.left(kQuotedChars))};
        }
        if (!tags.emplace(key.toStdString(), value).second) {
            return {.error = tr("Invalid tag “%1”: duplicate key").arg(line.left(kQuotedChars))};
        }
    }
    const base::Result<base::Bytes> encoded =
        m_isSerf ? base::Result<base::Bytes>(app_protocols::encodeTagMap(tags))
                 : app_protocols::encodeTagText(tags);
    if (!encoded) {
        return {.error = translatePhrase(encoded.error().phrase())};
    }
    app_protocols::Tags changes = tags;
    std::erase_if(changes, [](const auto& tag) { return tag.second.empty(); });
    for (const auto& tag : m_tags) {
        if (!tags.contains(tag.first)) {
            changes.emplace(tag.first, "");
        }
    }
    Input input{.size = encoded->size()};
    input.change.tags = std::move(changes);
    return input;
}

void MetadataDialog::showError(const QString& text) {
    refresh();
    showStatus(text, "error");
}

void MetadataDialog::showStatus(const QString& text, const char* tone) {
    setTextOrHide(*m_status, text);
    setStyleProperty(*m_status, "tone", QLatin1String(tone));
}

void MetadataDialog::refresh() {
    const Input input = parseInput();
    const bool isTooLarge = input.size > app_protocols::kMaxMetaBytes;
    if (m_editors->currentIndex() == TagLines) {
        m_hint->setText(
            tr("Enter one key=value pair per line. The swimscope tag is added "
               "automatically if it fits."));
    } else {
        m_hint->setText(
            tr("Raw metadata replaces all tags and is sent unchanged. Empty input "
               "restores the default."));
    }
    if (input.error.isEmpty() || isTooLarge) {
        m_size->setText(tr("%1 of %2 bytes").arg(input.size).arg(app_protocols::kMaxMetaBytes));
    } else {
        m_size->setText(tr("Maximum: %1 bytes").arg(app_protocols::kMaxMetaBytes));
    }
    setStyleProperty(*m_size, "tone", QLatin1String(isTooLarge ? "error" : "secondary"));
    showStatus(input.error, "error");
    setDisabledReason(*m_apply, input.error);
}

}  // namespace swimscope::gui

#include "moc_metadata_dialog.cpp"
