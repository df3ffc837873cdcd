#include "gui/pages/connect/metadata_comparison.h"

#include <QHeaderView>
#include <QTextDocument>
#include <algorithm>
#include <cstddef>
#include <utility>

#include "engine/app_protocols/display_tags.h"
#include "engine/app_protocols/json_marker.h"
#include "engine/app_protocols/payload.h"
#include "gui/models/common/engine_text.h"
#include "gui/models/common/text_format.h"
#include "gui/widgets/style/theme.h"

namespace swimscope::gui {

namespace {

constexpr int kLocalMetadataColumn = 2;
constexpr int kVisibleMetadataRows = 4;
/// Vertical space around the text of a row, in pixels.
constexpr int kMetadataRowPadding = 6;
constexpr std::size_t kMetadataPreviewChars = 80;

QString previewMetadata(base::BytesView meta) {
    if (app_protocols::isBareJsonMarker(base::asText(meta))) {
        return QStringLiteral("{}");
    }
    return meta.empty()
               ? MetadataComparison::tr("Empty")
               : translatePhrase(app_protocols::previewPayload(meta, kMetadataPreviewChars));
}

}  // namespace

MetadataComparison::MetadataComparison(const NodeName& peerName, base::Bytes peerMeta,
                                       QWidget* parent)
    : QTableWidget(0, 3, parent), m_peerMeta(std::move(peerMeta)) {
    setObjectName(QStringLiteral("joinComparison"));
    setAccessibleName(tr("Metadata"));
    setHorizontalHeaderLabels({tr("Metadata field"), peerName.escaped(), tr("Local node")});
    setEditTriggers(NoEditTriggers);
    setSelectionMode(NoSelection);
    setTabKeyNavigation(false);
    setShowGrid(false);
    setWordWrap(false);
    verticalHeader()->hide();
    verticalHeader()->setMinimumSectionSize(0);
    verticalHeader()->setDefaultSectionSize(fontMetrics().height() + kMetadataRowPadding);
    horizontalHeader()->setSectionResizeMode(QHeaderView::Stretch);
    horizontalHeader()->setSectionsClickable(false);
    horizontalHeader()->setDefaultAlignment(Qt::AlignLeft | Qt::AlignVCenter);
    horizontalHeader()->setTextElideMode(Qt::ElideMiddle);
}

void MetadataComparison::setLocalMetadata(base::BytesView meta) {
    const app_protocols::Tags peerFields = app_protocols::readDisplayTags(m_peerMeta);
    const app_protocols::Tags localFields = app_protocols::readDisplayTags(meta);
    setRowCount(0);
    m_missingFields.clear();
    if (peerFields.empty()) {
        addRow({tr("Whole value"), previewMetadata(m_peerMeta), previewMetadata(meta)});
    } else if (!meta.empty()) {
        addFormatRowIfDifferent(meta);
    }
    for (const auto& [key, value] : peerFields) {
        // A remote engine can send more than memberlist's 512 bytes.
        if (std::cmp_equal(rowCount(), app_protocols::kMaxMetaFields)) {
            break;
        }
        const auto local = localFields.find(key);
        const bool isMissing = local == localFields.end();
        addRow({TextFormat::escapeForDisplay(key), TextFormat::escapeForDisplay(value),
                isMissing ? tr("Missing") : TextFormat::escapeForDisplay(local->second)});
        if (isMissing) {
            m_missingFields.push_back(key);
            item(rowCount() - 1, kLocalMetadataColumn)->setForeground(theme().warning);
        }
    }
    ensurePolished();
    setFixedHeight(horizontalHeader()->sizeHint().height() + 2 * frameWidth() +
                   std::min(rowCount(), kVisibleMetadataRows) *
                       verticalHeader()->defaultSectionSize());
}

void MetadataComparison::addFormatRowIfDifferent(base::BytesView meta) {
    const base::Phrase peerFormat = app_protocols::decodePayload(m_peerMeta).describeFormat();
    const base::Phrase localFormat = app_protocols::decodePayload(meta).describeFormat();
    if (peerFormat == localFormat) {
        return;
    }
    addRow({tr("Format differs"), translatePhrase(peerFormat), translatePhrase(localFormat)});
    for (int column = 0; column < columnCount(); ++column) {
        item(rowCount() - 1, column)->setForeground(theme().warning);
    }
}

void MetadataComparison::addRow(const QStringList& texts) {
    const int row = rowCount();
    insertRow(row);
    for (int column = 0; column < texts.size(); ++column) {
        auto* cell = new QTableWidgetItem(texts[column]);
        cell->setToolTip(Qt::convertFromPlainText(texts[column], Qt::WhiteSpaceNormal));
        setItem(row, column, cell);
    }
}

}  // namespace swimscope::gui

#include "moc_metadata_comparison.cpp"
