#include "gui/pages/connect/metadata_comparison.h"

#include <QGridLayout>
#include <QLabel>
#include <QLineEdit>
#include <QRegularExpressionValidator>
#include <algorithm>
#include <cstddef>
#include <optional>
#include <utility>

#include "engine/node/app_protocols/address_tags.h"
#include "engine/node/app_protocols/display_tags.h"
#include "engine/node/app_protocols/json_marker.h"
#include "engine/payload/payload.h"
#include "gui/models/common/engine_text.h"
#include "gui/models/common/text_format.h"
#include "gui/models/connection/metadata_field.h"
#include "gui/widgets/box_layout.h"
#include "gui/widgets/disabled_reason.h"
#include "gui/widgets/style/zoom.h"
#include "gui/widgets/widget_kit.h"

namespace swimscope::gui {

namespace {

constexpr int kMetadataKeyWidth = 130;
constexpr int kPeerValueWidth = 210;
constexpr std::size_t kMetadataPreviewChars = 80;

QString previewMetadata(base::BytesView meta, const payload::SchemaRef& schema) {
    if (app_protocols::isBareJsonMarker(base::asText(meta))) {
        return QStringLiteral("{}");
    }
    return meta.empty() ? MetadataComparison::tr("Empty")
                        : translatePhrase(payload::previewPayload(
                              meta, kMetadataPreviewChars, {schema, payload::PayloadRole::Meta}));
}

/// Returns the placeholder of a field that the local node lacks. An empty address or port is not
/// marked as optional, because it can stop a program that connects to every member.
QString describeNeed(const std::string& key, const std::string& peerValue) {
    const bool isPort =
        QString::fromStdString(key).contains(QLatin1String("port"), Qt::CaseInsensitive) &&
        app_protocols::isServicePort(peerValue);
    if (isPort || app_protocols::isAddressTag(key, peerValue)) {
        return MetadataComparison::tr("Needed if nodes connect to it");
    }
    return MetadataComparison::tr("Optional");
}

}  // namespace

MetadataComparison::MetadataComparison(const NodeName& peerName, base::Bytes peerMeta,
                                       QWidget* parent)
    : QWidget(parent), m_peerMeta(std::move(peerMeta)), m_grid(new QGridLayout) {
    setObjectName(QStringLiteral("joinComparison"));
    setAccessibleName(tr("Metadata"));
    m_note = makeParagraph(this, QStringLiteral("joinFieldNote"), FontRole::Small);
    makeColumnLayout(this, {m_grid, m_note}, {.spacing = 6});
    m_grid->setHorizontalSpacing(20);
    m_grid->setVerticalSpacing(4);
    m_grid->setColumnStretch(2, 1);
    int column = 0;
    for (const QString& heading : {tr("Metadata"), peerName.escaped(), tr("Local node")}) {
        m_grid->addWidget(makeCell(heading, kPeerValueWidth, FontRole::SmallStrong, "secondary"), 0,
                          column++);
    }
    for (const auto& [key, value] : app_protocols::readDisplayTags(m_peerMeta)) {
        // A remote engine can send more than memberlist's 512 bytes.
        if (m_fields.size() < app_protocols::kMaxMetaFields) {
            addField(key, value);
        }
    }
    if (m_fields.empty()) {
        m_wholeValue = addRow(tr("Whole value"), previewMetadata(m_peerMeta, m_schema));
        setDisabledReason(*m_wholeValue, tr("Edit the whole value under Details."));
    }
}

void MetadataComparison::useSchema(const payload::SchemaRef& schema) {
    m_schema = schema;
    if (m_wholeValue != nullptr && schema) {
        delete m_grid->itemAtPosition(1, 1)->widget();
        m_grid->addWidget(
            makeCell(previewMetadata(m_peerMeta, schema), kPeerValueWidth, FontRole::Body, nullptr),
            1, 1);
    }
}

QLabel* MetadataComparison::makeCell(const QString& text, int width, FontRole role,
                                     const char* tone) {
    QLabel* cell = makeLabel(this, QStringLiteral("joinFieldCell"), role, tone);
    cell->setText(elideMiddle(text, cell->font(), scaled(width)));
    if (cell->text() != text) {
        cell->setToolTip(TextFormat::toolTip(text));
    }
    return cell;
}

QLineEdit* MetadataComparison::addRow(const QString& name, const QString& peerValue) {
    const int row = m_grid->rowCount();
    auto* editor = makeWidget<QLineEdit>(this, QStringLiteral("joinField"));
    editor->setAccessibleName(name);
    m_grid->addWidget(makeCell(name, kMetadataKeyWidth, FontRole::Body, "secondary"), row, 0);
    m_grid->addWidget(makeCell(peerValue, kPeerValueWidth, FontRole::Body, nullptr), row, 1);
    m_grid->addWidget(editor, row, 2);
    return editor;
}

void MetadataComparison::addField(const std::string& key, const std::string& peerValue) {
    QLineEdit* editor =
        addRow(TextFormat::escapeForDisplay(key), TextFormat::escapeForDisplay(peerValue));
    if (app_protocols::detectPayloadFormat(m_peerMeta) == app_protocols::PayloadFormat::TagText) {
        const QRegularExpression word(QStringLiteral("\\S*"));
        editor->setValidator(new QRegularExpressionValidator(word, editor));
    }
    connect(editor, &QLineEdit::textEdited, this, [this, key](const QString& text) {
        m_meta = setMetadataField(m_meta, m_peerMeta, key, text.trimmed().toStdString());
        Q_EMIT edited(base::Bytes(m_meta));
    });
    m_fields.emplace(key, editor);
}

void MetadataComparison::setLocalMetadata(base::BytesView meta) {
    m_meta = base::toBytes(meta);
    if (m_wholeValue) {
        m_wholeValue->setText(previewMetadata(meta, m_schema));
        m_wholeValue->setCursorPosition(0);
        showNote(tr("Edit the whole value under Details."), "secondary");
        return;
    }
    app_protocols::Tags localFields = app_protocols::readDisplayTags(meta);
    app_protocols::Tags peerFields = app_protocols::readDisplayTags(m_peerMeta);
    m_missingFields.clear();
    for (const auto& [key, editor] : m_fields) {
        const bool isMissing = !localFields.contains(key);
        if (isMissing) {
            m_missingFields.push_back(key);
        }
        editor->setPlaceholderText(isMissing ? describeNeed(key, peerFields[key]) : tr("Empty"));
        if (editor != window()->focusWidget()) {
            editor->setText(TextFormat::escapeForDisplay(localFields[key]));
        }
    }
    const base::Phrase peerFormat = payload::decodePayload(m_peerMeta).describeFormat();
    const base::Phrase localFormat = payload::decodePayload(meta).describeFormat();
    if (!meta.empty() && peerFormat != localFormat) {
        showNote(tr("The peer uses %1, but the local node uses %2.")
                     .arg(translatePhrase(peerFormat), translatePhrase(localFormat)),
                 "error");
    } else {
        showNote(tr("Fill in only the fields that the program needs, because it may act on them. "
                    "It may read the others as zero or empty."),
                 "secondary");
    }
}

bool MetadataComparison::showsAllChangesTo(base::BytesView initialMeta) const {
    base::Bytes typed = base::toBytes(initialMeta);
    for (const auto& [key, editor] : m_fields) {
        typed = setMetadataField(typed, m_peerMeta, key, editor->text().toStdString());
    }
    const std::optional<std::string> fields = app_protocols::toCanonicalJson(typed);
    const bool isReordered = fields && fields == app_protocols::toCanonicalJson(m_meta) &&
                             std::ranges::is_permutation(typed, m_meta);
    return typed == m_meta || isReordered;
}

void MetadataComparison::showError(const QString& error) {
    showNote(error, "error");
}

void MetadataComparison::showNote(const QString& text, const char* tone) {
    m_note->setText(text);
    setStyleProperty(*m_note, "tone", QLatin1String(tone));
}

}  // namespace swimscope::gui

#include "moc_metadata_comparison.cpp"
