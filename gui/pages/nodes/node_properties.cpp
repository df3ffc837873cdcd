#include "gui/pages/nodes/node_properties.h"

#include <QLabel>
#include <QPushButton>

#include "engine/node/app_protocols/serf/coordinate.h"
#include "gui/models/common/node_label.h"
#include "gui/models/common/text_format.h"
#include "gui/models/nodes/node_text.h"
#include "gui/models/nodes/tag_statistics.h"
#include "gui/pages/payload/decode_as_dialog.h"
#include "gui/widgets/box_layout.h"
#include "gui/widgets/property_grid.h"
#include "gui/widgets/widget_kit.h"
#include "gui/widgets/wrapping_label.h"

namespace swimscope::gui {
namespace {

QString metadataText(const NodeRecord& record) {
    // Enough for the largest metadata as hex.
    constexpr int kMaxChars = 2048;
    if (record.isListedOnlyByApp()) {
        return NodeProperties::tr("unknown");
    }
    return record.meta().empty() ? NodeProperties::tr("none")
                                 : TextFormat::metadata(record.meta(), kMaxChars, record.schema);
}

QString metadataTitle(const NodeRecord& record) {
    if (record.status.isRegistered()) {
        return NodeProperties::tr("Tags");
    }
    if (record.meta().empty()) {
        return NodeProperties::tr("Metadata");
    }
    return NodeProperties::tr("Metadata (%1)").arg(TextFormat::byteSize(std::ssize(record.meta())));
}

/// Returns one line for each part of the node's application state that Swimscope cannot decode.
QString undecodedStateText(const NodeRecord& record) {
    QStringList lines;
    for (const poller::UndecodedPart& part : record.status.evaluation()->undecodedParts) {
        const QString size = TextFormat::byteSize(static_cast<qint64>(part.size));
        lines << (part.name.empty() ? size
                                    : NodeProperties::tr("%1, %2", "part name, size")
                                          .arg(TextFormat::escapeForDisplay(part.name), size));
    }
    return lines.join(QLatin1Char('\n'));
}

QString ackPayloadText(base::BytesView payload, const payload::SchemaRef& schema) {
    constexpr int kMaxChars = 512;
    if (app_protocols::decodeAckPayload(payload)) {
        return NodeProperties::tr("Serf network coordinate");
    }
    return TextFormat::preview(payload, kMaxChars, {schema, payload::PayloadRole::Ack});
}

}  // namespace

NodeProperties::NodeProperties(QWidget* parent) : QWidget(parent) {
    setObjectName(QStringLiteral("factsSection"));
    m_metaTitle = makeLabel(this, QStringLiteral("metaTitle"), FontRole::SmallStrong, "secondary");
    m_rawMeta = new WrappingLabel(this, QStringLiteral("metaValue"));
    m_tags = new PropertyGrid(this, QStringLiteral("metaGrid"));
    QLabel* title =
        makeLabel(this, QStringLiteral("propertiesTitle"), FontRole::SmallStrong, "secondary");
    title->setText(tr("Node"));
    m_properties = new PropertyGrid(
        this, QStringLiteral("nodeProperties"),
        {QStringLiteral("nodeFullName"), QStringLiteral("nodeAddress"), QStringLiteral("podValue"),
         QStringLiteral("nodeIncarnation"), QStringLiteral("suspectedByValue"),
         QStringLiteral("protocolValue"), QStringLiteral("delegateValue"),
         QStringLiteral("ackPayloadValue"), QStringLiteral("undecodedValue")});
    makeOffer(m_metaOffer, "decodeMetaButton", tr("Decode the metadata as…"),
              payload::PayloadRole::Meta);
    makeOffer(m_ackOffer, "decodeAckButton", tr("Decode the ack payload as…"),
              payload::PayloadRole::Ack);
    makeColumnLayout(this,
                     {m_metaTitle,
                      m_rawMeta,
                      m_tags,
                      {m_metaOffer.button, 0, Qt::AlignLeft},
                      Spacing{10},
                      title,
                      m_properties,
                      {m_ackOffer.button, 0, Qt::AlignLeft}},
                     {.spacing = 6});
}

void NodeProperties::setDecoding(DecodingModel& model) {
    m_decoding = &model;
}

void NodeProperties::makeOffer(DecodeOffer& offer, const char* name, const QString& text,
                               payload::PayloadRole role) {
    offer.button = makeButton(this, QLatin1String(name), "link");
    offer.button->setFont(fontForRole(FontRole::Small));
    offer.button->setText(text);
    offer.button->hide();
    connect(offer.button, &QPushButton::clicked, this, [this, &offer, role] {
        DecodeAsDialog::openFor(*m_decoding, offer.bytes, role, *this);
    });
}

void NodeProperties::showOffer(DecodeOffer& offer, base::BytesView bytes,
                               const payload::PayloadSchema& schema) {
    offer.bytes = base::toBytes(bytes);
    offer.button->setVisible(m_decoding != nullptr && mayBeProtobuf(bytes, schema));
}

void NodeProperties::showRecord(const NodeRecord& record, const TagStatistics& statistics) {
    showMetadata(record, statistics);
    int row = 0;
    const auto addRow = [&](const QString& name, const QString& value) {
        m_properties->setRow(row++, name, value);
    };
    addRow(tr("Name"), isLabeledByAddress(record.name(), record.status.address())
                           ? record.name().escaped()
                           : QString());
    addRow(tr("Address"), hasKnownAddress(record.status) ? record.addressText() : tr("unknown"));
    addRow(tr("Pod"), record.pod);
    const auto incarnation = record.status.incarnation();
    addRow(tr("Incarnation"), incarnation > 0 ? QString::number(incarnation) : QString());
    // If there are member lists, the reported states name the suspecters.
    addRow(tr("Suspected by"), record.observerCount() == 0 ? suspectedByText(record) : QString());

    const swim::Versions versions = record.status.identity()->versions();
    // A reaped node that was restored from the history has no versions.
    const bool lacksVersions =
        record.isListedOnlyByApp() || (record.reapedAt && versions.pMax == 0);
    const auto formatVersion = [lacksVersions](int current, int min, int max) {
        return lacksVersions ? QString() : tr("%1 (supports %2–%3)").arg(current).arg(min).arg(max);
    };
    addRow(tr("Protocol"), formatVersion(versions.pCur, versions.pMin, versions.pMax));
    addRow(tr("Delegate"), formatVersion(versions.dCur, versions.dMin, versions.dMax));
    addRow(tr("Ack payload"), ackPayloadText(record.ackPayload, record.schema));
    showOffer(m_metaOffer, record.meta(), {record.schema, payload::PayloadRole::Meta});
    showOffer(m_ackOffer, record.ackPayload, {record.schema, payload::PayloadRole::Ack});

    // The Compare tab shows an unknown application's state, which has no named parts.
    const auto& parts = record.status.evaluation()->undecodedParts;
    const bool hasNamedParts = !parts.empty() && !parts.front().name.empty();
    addRow(hasNamedParts ? tr("Undecoded state") : tr("Application state"),
           undecodedStateText(record));
}

void NodeProperties::showMetadata(const NodeRecord& record, const TagStatistics& statistics) {
    m_metaTitle->setText(metadataTitle(record));
    setTextOrHide(*m_rawMeta, record.tags.empty() ? metadataText(record) : QString());
    m_tags->setVisible(!record.tags.empty());
    int row = 0;
    for (const auto& [rawKey, rawValue] : record.tags) {
        const QString key = TextFormat::escapeForDisplay(rawKey);
        const QString value = TextFormat::escapeForDisplay(rawValue);
        const bool isException = !record.isLocal && statistics.isException(key, value);
        m_tags->setRow(row++, key, value.isEmpty() ? TextFormat::placeholder() : value,
                       isException ? "warning" : "");
        const auto replaced = record.replacedTags.find(rawKey);
        if (replaced != record.replacedTags.end() && !replaced->second.empty()) {
            m_tags->setRow(row++, {},
                           tr("was %1").arg(TextFormat::escapeForDisplay(replaced->second)),
                           "hint");
        } else if (isException && !statistics.commonValues[key].isEmpty()) {
            m_tags->setRow(row++, {}, tr("most nodes: %1").arg(statistics.commonValues[key]),
                           "hint");
        }
    }
    m_tags->hideRowsFrom(row);
}

}  // namespace swimscope::gui

#include "moc_node_properties.cpp"
