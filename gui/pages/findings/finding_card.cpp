#include "gui/pages/findings/finding_card.h"

#include <QAbstractItemView>
#include <QComboBox>
#include <QLabel>
#include <QPushButton>
#include <QScrollArea>

#include "engine/diagnosis/formatting.h"
#include "engine/diagnosis/headline.h"
#include "gui/models/common/engine_text.h"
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

/// A title is in the present tense, so that of a resolved finding needs a prefix.
QString formatFindingTitle(const recording::FindingSpan& span) {
    const QString title = translateCapitalized(span.finding.text);
    return span.isResolved ? FindingCard::tr("[Resolved] %1").arg(title) : title;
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
    QWidget* header = makeHeader();
    QScrollArea* scroll = makeScrollArea(this, QStringLiteral("findingScroll"), makeBody());
    makeColumnLayout(this, {header, {scroll, 1}, makeFooter()}, {.margins = {1, 0, 0, 0}});
    updateRecheckAccessibleName();
    setPollEnabled(m_recheckButton->isEnabledTo(this));
}

QWidget* FindingCard::makeHeader() {
    auto* header = makePanel(this, QStringLiteral("incidentBar"), "bar");
    m_count = makeLabel(header, QStringLiteral("incidentCount"));
    m_findings = makeWidget<QComboBox>(header, QStringLiteral("incidentFindings"));
    m_findings->setAccessibleName(tr("Findings of this incident"));
    m_findings->setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Fixed);
    // The findings of an incident often differ only in the middle, at the end of a node name.
    m_findings->view()->setTextElideMode(Qt::ElideRight);
    connect(m_findings, &QComboBox::activated, this, [this] {
        m_selectedId = findingId().toStdString();
        Q_EMIT displayChanged();
    });
    makeRowLayout(header, {m_count, {m_findings, 1}}, {.margins = {20, 6, 20, 6}, .spacing = 10});
    return header;
}

QWidget* FindingCard::makeBody() {
    auto* body = makeWidget<QWidget>(nullptr, QStringLiteral("findingBody"));
    m_glyph = new GlyphLabel(Glyph::Info, 20, body);
    m_title = makeParagraph(body, QStringLiteral("findingTitle"), FontRole::Page);
    m_since = makeParagraph(body, QStringLiteral("findingSince"), FontRole::Small, "secondary");
    m_id = makeParagraph(body, QStringLiteral("findingId"), FontRole::Small, "secondary");
    m_id->setToolTip(tr("Alerts have the ID of the incident, which is that of its first finding"));
    m_advice = makeCardSection(body, QStringLiteral("findingAdvice"), tr("Recommended action"));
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
    for (QLabel* label : {m_title, m_id, m_evidence, m_candidates, m_advice}) {
        label->setTextInteractionFlags(Qt::TextSelectableByMouse);
    }
    QPushButton* start = makeButton(body, QStringLiteral("findingStart"), "link");
    start->setText(tr("Show the cluster at that time"));
    connect(start, &QPushButton::clicked, this, &FindingCard::startRequested);
    m_moreEvidence = makeButton(body, QStringLiteral("findingMoreEvidence"), "link");
    m_moreEvidence->setText(tr("Show all evidence"));
    connect(m_moreEvidence, &QPushButton::clicked, this, [this] {
        m_expandedId = findingId();
        Q_EMIT displayChanged();
    });
    auto* header =
        makeRowLayout(nullptr, {{m_glyph, 0, Qt::AlignTop}, {m_title, 1}}, {.spacing = 10});
    makeColumnLayout(body,
                     {header,
                      m_since,
                      m_id,
                      {start, 0, Qt::AlignLeft},
                      m_advice->parentWidget(),
                      {m_acknowledge, 0, Qt::AlignLeft},
                      m_evidence->parentWidget(),
                      {m_moreEvidence, 0, Qt::AlignLeft},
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
    copy->setAccessibleName(tr("Copy the incident as text"));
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

QString FindingCard::findingId() const {
    return m_findings->currentData().toString();
}

void FindingCard::showIncident(const recording::RecordedIncident& incident,
                               const Acknowledgment& acknowledgment, base::WallTime now) {
    const recording::FindingSpan* span = incident.findSpan(m_selectedId);
    if (span == nullptr) {
        m_selectedId.clear();
        span = incident.lead;
    }
    listFindings(incident, *span);
    showFinding(*span, now);
    const QString id = TextFormat::escapeName(span->finding.id);
    m_id->setText(incident.spans.size() == 1
                      ? tr("ID %1").arg(id)
                      : tr("ID %1 · Incident %2").arg(id, TextFormat::escapeName(incident.id)));
    m_nodes = toNodeNames(incident.nodes);
    // Some findings do not refer to a specific node.
    m_show->setVisible(!m_nodes.isEmpty());
    m_show->setText(m_nodes.size() > 1 ? tr("Show nodes") : tr("Show node"));
    m_acknowledgment = span->isResolved ? Acknowledgment() : acknowledgment;
    RowMenu::updateAcknowledgeButton(*m_acknowledge, m_acknowledgment);
}

void FindingCard::listFindings(const recording::RecordedIncident& incident,
                               const recording::FindingSpan& current) {
    // The items are reused, so that an open popup keeps its position.
    const int count = static_cast<int>(incident.spans.size());
    while (m_findings->count() > count) {
        m_findings->removeItem(m_findings->count() - 1);
    }
    int row = 0;
    for (const recording::FindingSpan* span : incident.spans) {
        if (row == m_findings->count()) {
            m_findings->addItem(QString());
        }
        m_findings->setItemText(
            row, tr("%1 · Began %2")
                     .arg(formatFindingTitle(*span),
                          TextFormat::findingStart(span->time.from, span->finding.startMargin)));
        m_findings->setItemData(row, TextFormat::escapeName(span->finding.id));
        ++row;
    }
    const int currentRow = findRowOf(incident.spans, &current);
    m_findings->setCurrentIndex(currentRow);
    m_count->setText(tr("Finding %1 of %2").arg(currentRow + 1).arg(count));
    m_findings->parentWidget()->setVisible(count > 1);
}

void FindingCard::showFinding(const recording::FindingSpan& span, base::WallTime now) {
    const diagnosis::Finding& finding = span.finding;
    m_glyph->setGlyph(findingGlyph(finding.severity, span.isResolved));
    m_title->setText(formatFindingTitle(span));
    const QString length =
        TextFormat::age(timeBetween(span.time.from, span.isResolved ? span.time.until : now),
                        !finding.isStartObserved() || !finding.isEndObserved());
    m_since->setText(
        tr("%1 (%2)", "period and duration").arg(FindingsModel::summarize(span), length));
    setSectionText(*m_advice, span.isResolved ? QString() : translatePhrase(finding.advice));
    showEvidence(span);
    setSectionText(
        *m_candidates,
        formatBulletList(translatePhrase(diagnosis::formatCandidates(finding.candidates))));
    m_isLinkFinding =
        diagnosis::pageForCause(finding.cause) == diagnosis::Headline::Page::Connectivity;
    updateRecheckAccessibleName();
}

void FindingCard::showEvidence(const recording::FindingSpan& span) {
    QStringList lines = translatePhrase(span.finding.evidence);
    const bool isCollapsed = span.finding.evidence.size() > recording::kVisibleEvidenceLines &&
                             m_expandedId != findingId();
    if (isCollapsed) {
        lines.resize(recording::kVisibleEvidenceLines);
    }
    findChild<QLabel*>(QStringLiteral("findingEvidenceTitle"))
        ->setText(span.isResolved ? tr("Evidence at the time") : tr("Evidence"));
    setSectionText(*m_evidence, formatBulletList(lines));
    m_moreEvidence->setVisible(isCollapsed);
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
