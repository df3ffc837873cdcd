#include "gui/pages/nodes/selection_summary.h"

#include <QLabel>
#include <QPushButton>
#include <QTextDocumentFragment>

#include "gui/models/common/saturating.h"
#include "gui/models/common/text_format.h"
#include "gui/models/nodes/node_table_model.h"
#include "gui/models/nodes/node_text.h"
#include "gui/pages/nodes/node_status_text.h"
#include "gui/widgets/style/state_glyph.h"
#include "gui/widgets/style/zoom.h"
#include "gui/widgets/widget_kit.h"

namespace swimscope::gui {
namespace {

/// Returns the node's status text or, for a healthy node, its state, age and address.
QString summaryText(const NodeRecord& record, base::WallTime now) {
    const QString text = nodeStatusText(record, now);
    if (!text.isEmpty()) {
        // The style elides only plain text.
        return QTextDocumentFragment::fromHtml(text).toPlainText();
    }
    return QStringLiteral("%1 %2 · %3")
        .arg(stateText(record),
             TextFormat::age(timeBetween(record.since, now), record.status.isStartTimeEstimated()),
             record.addressText());
}

}  // namespace

SelectionSummary::SelectionSummary(const NodeTableModel& model, QWidget* parent)
    : QFrame(parent), m_model(model) {
    setObjectName(QStringLiteral("selectionSummary"));
    setScaledHeight(*this, kHeight);
    m_glyph = new GlyphLabel(Glyph::Unknown, 14, this);
    m_name = makeLabel(this, QStringLiteral("summaryName"), FontRole::Heading);
    m_summary = makeLabel(this, QStringLiteral("summaryMessage"));
    m_name->setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Preferred);
    m_summary->setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Preferred);
    m_details = makeButton(this, QStringLiteral("summaryDetails"), "link");
    m_details->setText(tr("Details (F9)"));
    m_details->setAccessibleName(tr("Show node details"));
    makeRowLayout(this, {m_glyph, {m_name, 1}, {m_summary, 1}, {m_details, 0, Qt::AlignRight}},
                  {.margins = {12, 0, 12, 0}, .spacing = 10});
    connect(m_details, &QPushButton::clicked, this, &SelectionSummary::detailsRequested);
    setAccessibleName(tr("Selected node"));
    tick(m_model.referenceTime());
}

void SelectionSummary::setNode(const std::optional<NodeName>& name) {
    m_node = name;
    tick(m_model.referenceTime());
}

void SelectionSummary::setDetailsOpen(bool open) {
    m_detailsOpen = open;
    tick(m_model.referenceTime());
}

void SelectionSummary::tick(base::WallTime now) {
    const NodeRecord* record = m_model.record(m_node);
    setVisible(record != nullptr && !m_detailsOpen);
    if (record == nullptr) {
        return;
    }
    const bool alive = record->state() == MemberState::Alive;
    setStyleProperty(*this, "panel", alive ? QStringLiteral("foot") : QString());
    setStyleProperty(*this, "banner",
                     alive ? QString() : QString::fromLatin1(memberStateName(record->state())));
    m_glyph->setGlyph(severityGlyph(record->state()));
    m_name->setText(record->name().escaped());
    m_name->setAccessibleName(record->name().escaped());
    m_summary->setText(summaryText(*record, now));
    // The labels share the line equally, and each leaves the width it does not need to the other.
    for (QLabel* label : {m_name, m_summary}) {
        label->setMaximumWidth(label->sizeHint().width());
    }
}

}  // namespace swimscope::gui

#include "moc_selection_summary.cpp"
