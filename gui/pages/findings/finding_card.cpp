#include "gui/pages/findings/finding_card.h"

#include <QLabel>
#include <QPushButton>
#include <QScrollArea>

#include "gui/models/common/saturating.h"
#include "gui/models/common/text_format.h"
#include "gui/models/status/findings_model.h"
#include "gui/pages/row_menu.h"
#include "gui/widgets/style/severity_glyph.h"
#include "gui/widgets/widget_kit.h"

namespace swimscope::gui {
namespace {

QString formatBulletList(const QStringList& lines) {
    return lines.isEmpty() ? QString()
                           : QStringLiteral("•  ") + lines.join(QStringLiteral("\n•  "));
}

/// Returns an HTML table, or an empty string if the finding has no stages.
QString formatStages(const QModelIndex& finding) {
    const QStringList times = finding.data(FindingsModel::StageTimesRole).toStringList();
    const QStringList texts = finding.data(FindingsModel::StageTextsRole).toStringList();
    QString rows;
    for (qsizetype i = 0; i < times.size(); ++i) {
        rows += QStringLiteral("<tr><td style='white-space:pre'>%1   </td><td>%2</td></tr>")
                    .arg(times[i], texts[i].toHtmlEscaped());
    }
    return rows.isEmpty() ? rows : QStringLiteral("<table cellspacing='0'>%1</table>").arg(rows);
}

/// Creates a widget with a heading and a paragraph, and returns the paragraph.
QLabel* makeCardSection(QWidget* parent, const QString& name, const QString& heading) {
    auto* section = makeWidget<QWidget>(parent, name + QStringLiteral("Section"));
    QLabel* title = makeLabel(section, name + QStringLiteral("Title"), FontRole::Heading);
    title->setText(heading);
    QLabel* text = makeParagraph(section, name);
    makeColumnLayout(section, {title, text}, {.margins = {0, 10, 0, 0}, .spacing = 6});
    return text;
}

void setSectionText(QLabel& paragraph, const QString& text) {
    paragraph.setText(text);
    paragraph.parentWidget()->setVisible(!text.isEmpty());
}

}  // namespace

FindingCard::FindingCard(QWidget* parent) : QFrame(parent) {
    setObjectName(QStringLiteral("findingDetails"));
    setProperty("panel", QStringLiteral("side"));
    QScrollArea* scroll = makeScrollArea(this, QStringLiteral("findingScroll"), makeBody());
    makeColumnLayout(this, {{scroll, 1}, makeFooter()}, {.margins = {1, 0, 0, 0}});
    updateRecheckAccessibleName();
    setPollEnabled(m_recheckButton->isEnabledTo(this));
}

QWidget* FindingCard::makeBody() {
    auto* body = makeWidget<QWidget>(nullptr, QStringLiteral("findingBody"));
    m_glyph = new GlyphLabel(Glyph::Info, 20, body);
    m_title = makeParagraph(body, QStringLiteral("findingTitle"), FontRole::Page);
    m_since = makeParagraph(body, QStringLiteral("findingSince"), FontRole::Small, "secondary");
    m_id = makeParagraph(body, QStringLiteral("findingId"), FontRole::Small, "secondary");
    m_id->setToolTip(tr("Identifies this finding in alerts, logs and incident reports"));
    m_advice = makeCardSection(body, QStringLiteral("findingAdvice"), tr("Recommended action"));
    m_stages = makeCardSection(body, QStringLiteral("findingStages"), tr("Stages"));
    m_stages->setTextFormat(Qt::RichText);
    m_evidence = makeCardSection(body, QStringLiteral("findingEvidence"), tr("Evidence"));
    m_candidates =
        makeCardSection(body, QStringLiteral("findingCandidates"), tr("Possible causes"));
    m_acknowledge = makeButton(body, QStringLiteral("findingAcknowledge"));
    connect(m_acknowledge, &QPushButton::clicked, this, [this] {
        if (m_acknowledgment.findingId) {
            Q_EMIT acknowledgeRequested(std::string(*m_acknowledgment.findingId),
                                        !m_acknowledgment.isSet);
        }
    });
    for (QLabel* label : {m_title, m_id, m_stages, m_evidence, m_candidates, m_advice}) {
        label->setTextInteractionFlags(Qt::TextSelectableByMouse);
    }
    QPushButton* start = makeButton(body, QStringLiteral("findingStart"), "link");
    start->setText(tr("Show the cluster at that time"));
    connect(start, &QPushButton::clicked, this, &FindingCard::startRequested);
    auto* header =
        makeRowLayout(nullptr, {{m_glyph, 0, Qt::AlignTop}, {m_title, 1}}, {.spacing = 10});
    makeColumnLayout(body,
                     {header,
                      m_since,
                      m_id,
                      {start, 0, Qt::AlignLeft},
                      m_advice->parentWidget(),
                      {m_acknowledge, 0, Qt::AlignLeft},
                      m_stages->parentWidget(),
                      m_evidence->parentWidget(),
                      m_candidates->parentWidget(),
                      Stretch{}},
                     {.margins = {20, 16, 20, 16}, .spacing = 6});
    return body;
}

QWidget* FindingCard::makeFooter() {
    auto* footer = makePanel(this, QStringLiteral("findingFooter"), "foot");
    m_show = makeButton(footer, QStringLiteral("findingShow"), "primary");
    m_show->setText(tr("Show node"));
    m_show->setAccessibleName(tr("Select the affected nodes on the Cluster page"));
    m_recheckButton = makeButton(footer, QStringLiteral("findingCheck"));
    m_recheckButton->setText(tr("Check again"));
    QPushButton* copy = makeButton(footer, QStringLiteral("findingCopy"));
    copy->setText(tr("Copy report"));
    copy->setAccessibleName(tr("Copy the finding as text"));
    makeRowLayout(footer, {m_show, m_recheckButton, copy, Stretch{}},
                  {.margins = {20, 10, 20, 10}, .spacing = 8});
    connect(m_show, &QPushButton::clicked, this, [this] {
        if (!m_nodes.isEmpty()) {
            // Pass a copy to the signal, because a connected slot may replace m_nodes and
            // invalidate a reference.
            Q_EMIT nodesRequested(NodeNames(m_nodes));
        }
    });
    connect(m_recheckButton, &QPushButton::clicked, this,
            [this] { m_isLinkFinding ? Q_EMIT measureRequested() : Q_EMIT pollRequested(); });
    connect(copy, &QPushButton::clicked, this, &FindingCard::copyRequested);
    return footer;
}

void FindingCard::showFinding(const QModelIndex& finding, base::WallTime now) {
    const base::WallTime since = finding.data(FindingsModel::SinceRole).value<base::WallTime>();
    const QVariant resolvedAt = finding.data(FindingsModel::UntilRole);
    const base::WallTime until = resolvedAt.isValid() ? resolvedAt.value<base::WallTime>() : now;
    const auto severity =
        static_cast<diagnosis::Severity>(finding.data(FindingsModel::SeverityRole).toInt());
    m_glyph->setGlyph(severityGlyph(severity));
    m_title->setText(finding.data().toString());
    m_id->setText(tr("ID %1").arg(finding.data(FindingsModel::IdRole).toString()));
    const QString length = TextFormat::age(
        timeBetween(since, until), finding.data(FindingsModel::DurationEstimatedRole).toBool());
    m_since->setText(tr("%1 (%2)", "period and duration")
                         .arg(finding.data(FindingsModel::SummaryRole).toString(), length));
    setSectionText(*m_advice, finding.data(FindingsModel::AdviceRole).toString());
    setSectionText(*m_stages, formatStages(finding));
    setSectionText(*m_evidence,
                   formatBulletList(finding.data(FindingsModel::EvidenceRole).toStringList()));
    setSectionText(*m_candidates,
                   formatBulletList(finding.data(FindingsModel::CandidatesRole).toStringList()));
    m_nodes = finding.data(FindingsModel::NodesRole).value<NodeNames>();
    // Some findings do not refer to a specific node.
    m_show->setVisible(!m_nodes.isEmpty());
    m_show->setText(m_nodes.size() > 1 ? tr("Show nodes") : tr("Show node"));
    m_acknowledgment = finding.data(FindingsModel::AcknowledgmentRole).value<Acknowledgment>();
    RowMenu::updateAcknowledgeButton(*m_acknowledge, m_acknowledgment);
    m_isLinkFinding = finding.data(FindingsModel::IsConnectivityRole).toBool();
    updateRecheckAccessibleName();
}

void FindingCard::setPollEnabled(bool enabled) {
    m_recheckButton->setEnabled(enabled);
    m_recheckButton->setToolTip(
        enabled ? QString()
                : tr("Cannot check again because Swimscope is not polling the cluster"));
}

void FindingCard::setAcknowledgeDisabledReason(const QString& reason) {
    setDisabledReason(*m_acknowledge, reason);
    RowMenu::updateAcknowledgeButton(*m_acknowledge, m_acknowledgment);
}

void FindingCard::updateRecheckAccessibleName() {
    m_recheckButton->setAccessibleName(m_isLinkFinding
                                           ? tr("Measure connectivity between all nodes again")
                                           : tr("Poll all nodes again"));
}

}  // namespace swimscope::gui

#include "moc_finding_card.cpp"
