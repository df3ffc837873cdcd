#include "gui/pages/nodes/local_node_section.h"

#include <QGridLayout>
#include <QLabel>
#include <QToolButton>

#include "gui/models/common/engine_text.h"
#include "gui/models/common/text_format.h"
#include "gui/models/nodes/node_text.h"
#include "gui/pages/nodes/broadcast_queue_view.h"
#include "gui/widgets/widget_kit.h"

namespace swimscope::gui {
namespace {

void showLocalValue(QLabel& label, const QString& text) {
    label.setText(text.isEmpty() ? LocalNodeSection::tr("None") : text.simplified());
    label.setToolTip(TextFormat::toolTip(label.text()));
}

}  // namespace

LocalNodeSection::LocalNodeSection(QWidget* parent) : QWidget(parent), m_grid(new QGridLayout) {
    setObjectName(QStringLiteral("localNodeSection"));
    m_grid->setHorizontalSpacing(12);
    m_grid->setVerticalSpacing(3);
    m_grid->setColumnStretch(1, 1);
    m_editMetadata = makeWidget<QToolButton>(this, QStringLiteral("editMetadataButton"));
    m_changeKeys = makeWidget<QToolButton>(this, QStringLiteral("changeKeysButton"));
    m_metadata = addRow(QStringLiteral("localMetadata"), tr("Metadata"), m_editMetadata);
    m_state = addRow(QStringLiteral("localState"), tr("Push/pull state"));
    m_ack = addRow(QStringLiteral("localAck"), tr("Ack payload"));
    m_timing = addRow(QStringLiteral("localTiming"), tr("Timing"));
    m_encryption = addRow(QStringLiteral("localEncryption"), tr("Encryption"), m_changeKeys);
    m_health = addRow(QStringLiteral("localHealth"), tr("Health score"));
    m_reason = makeParagraph(this, QStringLiteral("localReason"), FontRole::Small, "secondary");
    m_queue = new BroadcastQueueView(this);
    makeColumnLayout(this, {m_grid, m_reason, m_queue}, {.spacing = 10});
    clearSample({});
}

QLabel* LocalNodeSection::addRow(const QString& objectName, const QString& title,
                                 QToolButton* button) {
    QLabel* name = makeLabel(this, objectName + QLatin1String("Name"), FontRole::Body, "secondary");
    name->setText(title);
    QLabel* value = makeLabel(this, objectName);
    value->setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Preferred);
    const int row = m_grid->rowCount();
    m_grid->addWidget(name, row, 0);
    m_grid->addWidget(value, row, 1, 1, button != nullptr ? 1 : 2);
    if (button != nullptr) {
        button->setProperty("kind", QStringLiteral("link"));
        m_grid->addWidget(button, row, 2, Qt::AlignRight);
    }
    return value;
}

void LocalNodeSection::setActions(QAction& editMetadata, QAction& changeKeys) {
    bindButton(*m_editMetadata, editMetadata);
    bindButton(*m_changeKeys, changeKeys);
}

void LocalNodeSection::showRecord(const NodeRecord& record) {
    showLocalValue(*m_metadata, tagsText(record));
}

void LocalNodeSection::showSample(const events::LocalNodeSample& sample) {
    showLocalValue(*m_state, translatePhrase(sample.pushPullState));
    showLocalValue(*m_ack, translatePhrase(sample.ackPayload));
    showLocalValue(
        *m_timing,
        tr("Probe every %1; gossip to %n node(s) every %2", nullptr,
           static_cast<int>(sample.gossipNodes))
            .arg(TextFormat::duration(sample.probeInterval, base::DurationStyle::Rounded),
                 TextFormat::duration(sample.gossipInterval, base::DurationStyle::Rounded)));
    showLocalValue(*m_encryption, sample.keyCount == 0 ? tr("Off")
                                                       : tr("%n key(s)", nullptr,
                                                            static_cast<int>(sample.keyCount)));
    const QString health = sample.healthScore == 0
                               ? tr("%1 of %2 (healthy)")
                               : tr("%1 of %2 (degraded, so probes are slower)");
    showLocalValue(*m_health, health.arg(sample.healthScore).arg(sample.maxHealthScore));
    m_queue->showSample(sample);
    m_reason->hide();
    setSampleVisible(true);
}

void LocalNodeSection::clearSample(const QString& reason) {
    setTextOrHide(*m_reason, reason);
    m_queue->clear();
    setSampleVisible(false);
}

void LocalNodeSection::setSampleVisible(bool visible) {
    for (int i = m_grid->indexOf(m_editMetadata) + 1; i < m_grid->count(); ++i) {
        m_grid->itemAt(i)->widget()->setVisible(visible);
    }
    m_queue->setVisible(visible);
}

}  // namespace swimscope::gui

#include "moc_local_node_section.cpp"
