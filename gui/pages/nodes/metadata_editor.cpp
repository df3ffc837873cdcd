#include "gui/pages/nodes/metadata_editor.h"

#include <QPlainTextEdit>

#include "engine/node/app_protocols/json_marker.h"
#include "engine/node/app_protocols/limits.h"
#include "engine/node/app_protocols/member_role.h"
#include "engine/node/app_protocols/tags.h"
#include "gui/models/common/engine_text.h"
#include "gui/models/common/text_format.h"

namespace swimscope::gui {

namespace {

std::string formatEditableTagLines(base::BytesView meta) {
    std::string lines;
    for (const auto& [key, value] : app_protocols::decodeTagMap(meta)) {
        if (key != app_protocols::kSwimscopeTag) {
            lines += key + '=' + value + '\n';
        }
    }
    return lines;
}

}  // namespace

MetadataEditor::MetadataEditor(QWidget* parent, const QString& name, const QString& title,
                               base::BytesView initial, bool isSerf)
    : PayloadEditor(parent, name, title), m_initial(base::toBytes(initial)) {
    textEdit().setPlaceholderText(tr("Empty"));
    if (isSerf) {
        m_hasTagLines = loadTags();
    }
    if (!m_hasTagLines) {
        useFieldNotation();
        setPayload(toByteArray(initial));
    }
    connect(this, &PayloadEditor::changed, this, &MetadataEditor::validate);
    validate();
}

void MetadataEditor::useSchema(const payload::PayloadSchema& schema) {
    if (schema.schema && !m_hasTagLines) {
        setSchema(schema);
        setPayload(toByteArray(m_initial));
    }
}

void MetadataEditor::setBytes(const base::Bytes& bytes) {
    if (m_hasTagLines) {
        setInput({.text = formatEditableTagLines(bytes)});
    } else {
        setPayload(toByteArray(bytes));
    }
}

bool MetadataEditor::loadTags() {
    m_hiddenTags = app_protocols::decodeTagMap(m_initial);
    std::erase_if(m_hiddenTags,
                  [](const auto& tag) { return tag.first != app_protocols::kSwimscopeTag; });
    const std::string lines = formatEditableTagLines(m_initial);
    if (encodeTagLines(QString::fromStdString(lines)).bytes != m_initial) {
        return false;
    }
    setInput({.text = lines});
    useTextOnly();
    return true;
}

MetadataEditor::Input MetadataEditor::encodeTagLines(const QString& text) const {
    constexpr int kQuotedChars = 40;
    app_protocols::Tags tags;
    for (const QString& line : text.split(u'\n')) {
        if (line.trimmed().isEmpty()) {
            continue;
        }
        const std::string key = line.section(u'=', 0, 0).trimmed().toStdString();
        if (key.empty() || !line.contains(u'=')) {
            return {.error =
                        tr("Invalid tag “%1”: expected key=value").arg(line.left(kQuotedChars))};
        }
        if (tags.contains(key)) {
            return {.error = tr("Invalid tag “%1”: duplicate key").arg(line.left(kQuotedChars))};
        }
        tags[key] = line.section(u'=', 1).trimmed().toStdString();
    }
    tags.insert(m_hiddenTags.begin(), m_hiddenTags.end());
    return {.bytes = app_protocols::encodeTagMap(tags)};
}

void MetadataEditor::validate() {
    const QByteArray entered = payload().value_or(QByteArray());
    if (m_hasTagLines) {
        m_input = encodeTagLines(QString::fromUtf8(entered));
    } else {
        m_input = {base::toBytes(toBytesView(entered)), inputError()};
    }
    if (m_input.bytes.size() > app_protocols::kMaxMetaBytes) {
        m_input.error = tr("Invalid size of %1 bytes: expected at most %2")
                            .arg(m_input.bytes.size())
                            .arg(app_protocols::kMaxMetaBytes);
    }

    if (!m_input.error.isEmpty()) {
        setError(m_input.error, /*highlighted=*/true);
    } else if (m_hasTagLines) {
        setError(tr("Enter one key=value pair per line."), /*highlighted=*/false);
    } else if (base::asText(m_input.bytes).starts_with(app_protocols::kSwimscopeJsonPrefix)) {
        setError(tr("The spaces mark a Swimscope node without adding a JSON field."),
                 /*highlighted=*/false);
    } else {
        setError({}, /*highlighted=*/false);
    }
}

std::optional<base::Bytes> MetadataEditor::editedBytes() const {
    if (!m_input.error.isEmpty() || m_input.bytes == m_initial) {
        return std::nullopt;
    }
    return m_input.bytes;
}

}  // namespace swimscope::gui

#include "moc_metadata_editor.cpp"
