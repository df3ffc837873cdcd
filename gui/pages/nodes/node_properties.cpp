#include "gui/pages/nodes/node_properties.h"

#include <QLabel>

#include "engine/app_protocols/serf/coordinate.h"
#include "gui/models/common/text_format.h"
#include "gui/models/nodes/node_text.h"
#include "gui/widgets/widget_kit.h"

namespace swimscope::gui {
namespace {

/// Maximum number of suspecting nodes to name in this section. If there are more, they appear only
/// in the list of observers.
constexpr int kMaxSuspectersListed = 5;
/// Width in pixels of the text in the narrowest node details, with its scroll bar.
constexpr int kMetadataLineWidth = 340;

QString metadataText(const NodeRecord& record) {
    QString text = tagsText(record);
    if (record.isListedOnlyByApp()) {
        return NodeProperties::tr("unknown");
    }
    if (text.isEmpty()) {
        return NodeProperties::tr("none");
    }
    return text;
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

QString ackPayloadText(base::BytesView payload) {
    constexpr int kMaxChars = 512;
    if (app_protocols::decodeAckPayload(payload)) {
        return NodeProperties::tr("Serf network coordinate");
    }
    return TextFormat::preview(payload, kMaxChars);
}

QString versionText(const NodeRecord& record) {
    const swim::Versions v = record.status.identity()->versions();
    // A reaped node that was restored from the history has no versions.
    if (record.isListedOnlyByApp() || (record.reapedAt && v.pMax == 0)) {
        return NodeProperties::tr("unknown");
    }
    return NodeProperties::tr("Protocol %3 (supports %1–%2), delegate %6 (supports %4–%5)")
        .arg(v.pMin)
        .arg(v.pMax)
        .arg(v.pCur)
        .arg(v.dMin)
        .arg(v.dMax)
        .arg(v.dCur);
}

}  // namespace

NodeProperties::NodeProperties(QWidget* parent) : QWidget(parent) {
    setObjectName(QStringLiteral("factsSection"));
    makeColumnLayout(this, {}, {.spacing = 4});
    m_suspectedBy = makeSection(QStringLiteral("suspectedBy"));
    m_pod = makeSection(QStringLiteral("pod"));
    m_pod.title->setText(tr("Pod"));
    m_meta = makeSection(QStringLiteral("meta"));
    m_meta.value->setTextFormat(Qt::RichText);
    m_ack = makeSection(QStringLiteral("ackPayload"));
    m_undecoded = makeSection(QStringLiteral("undecoded"));
    m_versions = makeSection(QStringLiteral("versions"));
    for (const Section& section : {m_suspectedBy, m_pod, m_meta, m_ack, m_undecoded, m_versions}) {
        section.value->setAccessibleName(tr("Node details"));
    }
    m_suspectedBy.title->setText(tr("Suspected by"));
    m_versions.title->setText(tr("Versions"));
}

NodeProperties::Section NodeProperties::makeSection(const QString& name) {
    const Section section{
        makeLabel(this, name + QStringLiteral("Title"), FontRole::Heading),
        makeLabel(this, name + QStringLiteral("Value"), FontRole::Body, "secondary")};
    section.value->setTextInteractionFlags(Qt::TextSelectableByMouse);
    section.value->setWordWrap(true);
    auto& column = static_cast<QVBoxLayout&>(*layout());
    column.addWidget(section.title);
    column.addWidget(section.value);
    // A margin disappears with a hidden section, unlike a spacer.
    section.value->setContentsMargins(0, 0, 0, 10);
    return section;
}

void NodeProperties::showRecord(const NodeRecord& record) {
    QStringList suspecters;
    for (const Suspecter& suspecter : record.suspectedBy) {
        suspecters << describeSuspecter(suspecter);
    }
    // A long list of suspecters is omitted here, because the list of observers already shows
    // them.
    const bool showSuspecters =
        record.observerCount() == 0 || record.suspecterCount <= kMaxSuspectersListed;
    m_suspectedBy.value->setText(suspecters.join(QLatin1Char('\n')));
    m_suspectedBy.value->setVisible(!suspecters.isEmpty() && showSuspecters);
    m_suspectedBy.title->setVisible(!m_suspectedBy.value->isHidden());
    setTextOrHide(*m_pod.value, record.pod);
    m_pod.title->setVisible(!record.pod.isEmpty());
    showMetadata(record);
    // LocalNodeSection shows the local node's metadata.
    m_meta.title->setVisible(!record.isLocal);
    m_meta.value->setVisible(!record.isLocal);
    setTextOrHide(*m_ack.value, breakLongWords(ackPayloadText(record.ackPayload),
                                               m_ack.value->font(), kMetadataLineWidth));
    m_ack.title->setText(
        tr("Ack payload (%1)").arg(TextFormat::byteSize(std::ssize(record.ackPayload))));
    m_ack.title->setVisible(!m_ack.value->isHidden());
    setTextOrHide(*m_undecoded.value, undecodedStateText(record));
    // The Application state page shows an unknown application's state, which has no named parts.
    const bool hasParts = !m_undecoded.value->isHidden() &&
                          !record.status.evaluation()->undecodedParts.front().name.empty();
    m_undecoded.title->setText(hasParts ? tr("Undecoded application state")
                                        : tr("Application state"));
    m_undecoded.title->setVisible(!m_undecoded.value->isHidden());
    m_versions.value->setText(versionText(record));
    // Screen readers read a label's accessible name instead of its text, so set the name to the
    // text.
    for (QLabel* label :
         {m_suspectedBy.value, m_pod.value, m_ack.value, m_undecoded.value, m_versions.value}) {
        label->setAccessibleName(label->text().isEmpty() ? tr("Node details") : label->text());
    }
}

void NodeProperties::showMetadata(const NodeRecord& record) {
    QFont bold = m_meta.value->font();
    bold.setBold(true);
    const auto toHtml = [&](const QString& text) {
        return breakLongWords(text, bold, kMetadataLineWidth)
            .toHtmlEscaped()
            .replace(QLatin1Char('\n'), QLatin1String("<br>"));
    };
    QStringList lines;
    for (const auto& [key, value] : record.tags) {
        lines << QStringLiteral("%1 <b>%2</b>")
                     .arg(toHtml(TextFormat::escapeForDisplay(key)),
                          toHtml(TextFormat::escapeForDisplay(value)));
    }
    if (lines.isEmpty()) {
        lines << toHtml(metadataText(record));
    }
    m_meta.value->setText(lines.join(QStringLiteral("<br>")));
    const bool isRegistered = record.status.isRegistered();
    if (record.isListedOnlyByApp()) {
        m_meta.title->setText(tr("Metadata"));
    } else if (isRegistered) {
        m_meta.title->setText(tr("Tags"));
    } else {
        m_meta.title->setText(
            tr("Metadata (%1)").arg(TextFormat::byteSize(qint64(record.meta().size()))));
    }
    m_meta.value->setAccessibleName(metadataText(record));
}

}  // namespace swimscope::gui

#include "moc_node_properties.cpp"
