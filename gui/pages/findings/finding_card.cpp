#include "gui/pages/findings/finding_card.h"

#include <QAbstractItemView>
#include <QClipboard>
#include <QComboBox>
#include <QGuiApplication>
#include <QLabel>
#include <QMenu>
#include <QPushButton>
#include <QScrollArea>
#include <QScrollBar>

#include "engine/monitor/diagnosis/rules/registry.h"
#include "engine/monitor/diagnosis/status/formatting.h"
#include "engine/monitor/diagnosis/summary/headline.h"
#include "gui/models/common/engine_text.h"
#include "gui/models/common/text_format.h"
#include "gui/models/status/findings_model.h"
#include "gui/pages/findings/list_section.h"
#include "gui/pages/row_menu.h"
#include "gui/widgets/box_layout.h"
#include "gui/widgets/disabled_reason.h"
#include "gui/widgets/property_grid.h"
#include "gui/widgets/style/severity_glyph.h"
#include "gui/widgets/widget_kit.h"
#include "gui/widgets/wrapping_label.h"

namespace swimscope::gui {

FindingCard::FindingCard(const FindingsModel& model, const HistoryModel& history, QWidget* parent)
    : InspectorView(parent), m_model(model), m_history(history) {
    setObjectName(QStringLiteral("findingDetails"));
    setAccessibleName(tr("Finding details"));
    auto* body = makeWidget<QWidget>(nullptr, QStringLiteral("findingBody"));
    m_title = new WrappingLabel(body, QStringLiteral("findingTitle"), FontRole::Title);
    m_glyph = makeLineGlyph(body);
    m_state = makeParagraph(body, QStringLiteral("findingState"), FontRole::Body, "secondary");
    QLayout* state =
        makeRowLayout(nullptr, {{m_glyph, 0, Qt::AlignTop}, {m_state, 1}}, {.spacing = 6});
    QLayout* buttons = makeButtons(body);
    QWidget* choice = makeFindingChoice(body);
    m_advice = new ListSection(body, QStringLiteral("findingAdvice"), tr("Recommended action"));
    m_acknowledge = makeButton(body, QStringLiteral("findingAcknowledge"));
    RowMenu::updateAcknowledgeButton(*m_acknowledge, {});
    connect(m_acknowledge, &QPushButton::clicked, this, [this] {
        const Acknowledgment current =
            m_row >= 0 ? m_model.acknowledgmentAt(m_row) : Acknowledgment();
        if (current.findingId) {
            Q_EMIT acknowledgeRequested(*current.findingId, !current.isSet);
        }
    });
    QLabel* timesTitle =
        makeLabel(body, QStringLiteral("findingTimesTitle"), FontRole::SmallStrong, "secondary");
    timesTitle->setText(tr("Time"));
    m_times = new PropertyGrid(body, QStringLiteral("findingTimes"),
                               {QStringLiteral("findingBegan"), QStringLiteral("findingDetected"),
                                QStringLiteral("findingEnded"), QStringLiteral("findingDuration")});
    m_start = makeButton(body, QStringLiteral("findingStart"), "link");
    m_start->setAccessibleName(tr("Show the cluster at the time of detection"));
    connect(m_start, &QPushButton::clicked, this, [this] {
        if (m_row >= 0) {
            // The incident can have another lead at that time.
            m_selectedId = currentSpan().finding.id;
            Q_EMIT startRequested(TextFormat::escapeName(m_selectedId));
        }
    });
    m_candidates =
        new ListSection(body, QStringLiteral("findingCandidates"), tr("Possible causes"));
    m_evidence = new ListSection(body, QStringLiteral("findingEvidence"), tr("Evidence"));
    m_id = makeParagraph(body, QStringLiteral("findingId"), FontRole::Small, "secondary");
    m_id->setToolTip(tr("Alerts have the ID of the incident, which is that of its first finding"));
    m_id->setTextInteractionFlags(Qt::TextSelectableByMouse);
    makeColumnLayout(body,
                     {m_title,
                      state,
                      buttons,
                      choice,
                      m_advice,
                      Spacing{2},
                      {m_acknowledge, 0, Qt::AlignLeft},
                      m_candidates,
                      Spacing{12},
                      timesTitle,
                      m_times,
                      {m_start, 0, Qt::AlignLeft},
                      m_evidence,
                      Spacing{12},
                      m_id,
                      Stretch{}},
                     {.margins = {kMargin, kMargin, kMargin, kMargin}, .spacing = 4});
    m_scroll = makeScrollArea(this, QStringLiteral("findingScroll"), body);
    m_scroll->setAccessibleName(accessibleName());
    enableKeyboardScrolling(*m_scroll);
    forwardFocusTo(*m_scroll);
    makeColumnLayout(this, {m_scroll});
}

QLayout* FindingCard::makeButtons(QWidget* body) {
    m_show = makeButton(body, QStringLiteral("findingShow"));
    m_show->setText(tr("Show node"));
    connect(m_show, &QPushButton::clicked, this, [this] {
        if (m_row >= 0) {
            Q_EMIT nodesRequested(toNodeNames(m_model.incidentAt(m_row).nodes));
        }
    });
    QPushButton* more = makeButton(body, QStringLiteral("findingMore"));
    more->setText(QStringLiteral("···"));
    more->setAccessibleName(tr("More actions"));
    more->setToolTip(more->accessibleName());
    auto* menu = makeWidget<QMenu>(more, QStringLiteral("findingMenu"));
    menu->setAccessibleName(more->accessibleName());
    menu->setToolTipsVisible(true);
    m_recheck = menu->addAction(tr("Check again"), this, &FindingCard::recheck);
    m_recheck->setObjectName(QStringLiteral("findingCheck"));
    menu->addAction(tr("Copy report"), this, [this] {
        if (m_row >= 0) {
            QGuiApplication::clipboard()->setText(m_model.toPlainText(m_row));
        }
    });
    connect(more, &QPushButton::clicked, menu,
            [more, menu] { menu->popup(more->mapToGlobal(QPoint(0, more->height()))); });
    return makeRowLayout(nullptr, {m_show, more, Stretch{}},
                         {.margins = {0, 6, 0, 0}, .spacing = 6});
}

QWidget* FindingCard::makeFindingChoice(QWidget* body) {
    auto* section = new QWidget(body);
    m_count =
        makeLabel(section, QStringLiteral("incidentCount"), FontRole::SmallStrong, "secondary");
    m_findings = makeWidget<QComboBox>(section, QStringLiteral("incidentFindings"));
    m_findings->setAccessibleName(tr("Findings of this incident"));
    m_findings->setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Fixed);
    // The findings of an incident often differ only in the middle, at the end of a node name.
    m_findings->view()->setTextElideMode(Qt::ElideRight);
    connect(m_findings, &QComboBox::activated, this,
            [this] { selectFinding(m_findings->currentData().toString()); });
    makeColumnLayout(section, {m_count, m_findings}, {.margins = {0, 12, 0, 0}, .spacing = 6});
    return section;
}

void FindingCard::showIncident(int row) {
    const int previous = std::exchange(m_row, row);
    refresh();
    if (previous >= 0 && row < 0) {
        Q_EMIT itemCleared();
    }
}

void FindingCard::selectFinding(const QString& id) {
    m_selectedId = id.toStdString();
    m_scroll->verticalScrollBar()->setValue(0);
    refresh();
}

const recording::FindingSpan& FindingCard::currentSpan() const {
    const recording::RecordedIncident& incident = m_model.incidentAt(m_row);
    const recording::FindingSpan* selected = incident.findSpan(m_selectedId);
    return selected != nullptr ? *selected : *incident.lead;
}

void FindingCard::refresh() {
    if (m_row < 0) {
        return;
    }
    const recording::RecordedIncident& incident = m_model.incidentAt(m_row);
    const recording::FindingSpan& span = currentSpan();
    const diagnosis::Finding& finding = span.finding;
    // The lead of a group is an arbitrary one of its nodes, so it stands for the whole incident.
    const bool isLead = &span == incident.lead;
    m_title->setText(translateCapitalized(isLead ? incident.heading : finding.text));
    m_glyph->setGlyph(severityGlyph(finding.severity));
    m_state->setText(QStringLiteral("%1 · %2").arg(FindingsModel::severityLabel(finding.severity),
                                                   m_model.formatState(m_row, span)));
    m_show->setVisible(!incident.nodes.empty());
    m_show->setText(incident.nodes.size() > 1 ? tr("Show nodes") : tr("Show node"));
    const Acknowledgment acknowledgment =
        span.isResolved ? Acknowledgment() : m_model.acknowledgmentAt(m_row);
    RowMenu::updateAcknowledgeButton(*m_acknowledge, acknowledgment);
    listFindings(incident, span);
    const base::Phrase& advice = isLead ? incident.advice : finding.advice;
    QList<ListSection::Item> actions;
    if (!span.isResolved && !advice.empty()) {
        actions << ListSection::Item{translatePhrase(m_model.domain().shorten(advice))};
        const bool canTest = m_udpTest != nullptr && m_udpTest->isEnabled();
        if (canTest && diagnosis::needsUdpToDecide(finding.candidates)) {
            actions.front().action = m_udpTest;
        }
    }
    m_advice->setItems(actions);
    m_candidates->setLines(translatePhrase(diagnosis::formatCandidates(finding.candidates)));
    showTimes(span);
    m_evidence->setHeading(span.isResolved ? tr("Evidence at the time") : tr("Evidence"));
    QStringList evidence;
    for (const base::Phrase& line : finding.evidence) {
        evidence << translatePhrase(m_model.domain().shorten(line));
    }
    m_evidence->setLines(evidence);
    const QString id = TextFormat::escapeName(finding.id);
    m_id->setText(incident.id == finding.id
                      ? tr("ID %1").arg(id)
                      : tr("ID %1 · Incident %2").arg(id, TextFormat::escapeName(incident.id)));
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
            row, QStringLiteral("%1  %2").arg(
                     TextFormat::startTime(span->time.from, !span->finding.isStartObserved()),
                     translateCapitalized(m_model.domain().shorten(span->finding.text))));
        m_findings->setItemData(row, TextFormat::escapeName(span->finding.id));
        ++row;
    }
    const int currentRow = findRowOf(incident.spans, &current);
    m_findings->setCurrentIndex(currentRow);
    m_count->setText(tr("Finding %1 of %2").arg(currentRow + 1).arg(count));
    m_findings->parentWidget()->setVisible(count > 1);
}

void FindingCard::showTimes(const recording::FindingSpan& span) {
    const diagnosis::Finding& finding = span.finding;
    const std::optional<base::WallTime> detected = m_history.findDetectionTime(finding.id);
    m_times->setRow(0, tr("Began"), TextFormat::findingStart(span.time.from, finding.startMargin));
    m_times->setRow(1, tr("Detected"),
                    detected ? TextFormat::findingStart(*detected, {}) : QString());
    const bool hasEnded = span.isResolved && !finding.isNoLongerChecked();
    m_times->setRow(
        2, tr("Ended"),
        hasEnded ? TextFormat::findingEnd(span.time.until, finding.endMargin) : QString());
    m_times->setRow(3, tr("Duration"), m_model.formatDuration(m_row, span));
    m_start->setText(
        tr("Show the cluster at %1").arg(TextFormat::timeOfDay(detected.value_or(span.time.from))));
    m_start->setVisible(detected.has_value());
}

void FindingCard::recheck() {
    if (m_row >= 0 && diagnosis::pageForCause(currentSpan().finding.cause) ==
                          diagnosis::Headline::Page::Connectivity) {
        Q_EMIT measureRequested();
    } else {
        Q_EMIT pollRequested();
    }
}

void FindingCard::setPollEnabled(bool enabled) {
    setDisabledReason(
        *m_recheck,
        reasonIf(!enabled, tr("Cannot check again because Swimscope is not polling the cluster")));
}

void FindingCard::setUdpTestAction(QAction& action) {
    m_udpTest = &action;
    connect(&action, &QAction::enabledChanged, this, &FindingCard::refresh);
}

void FindingCard::setAcknowledgeDisabledReason(const QString& reason) {
    setDisabledReason(*m_acknowledge, reason);
}

}  // namespace swimscope::gui

#include "moc_finding_card.cpp"
