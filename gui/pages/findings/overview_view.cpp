#include "gui/pages/findings/overview_view.h"

#include <QAction>
#include <QClipboard>
#include <QGuiApplication>
#include <QLabel>
#include <QPushButton>
#include <QRegularExpression>
#include <QScrollArea>
#include <algorithm>
#include <numeric>

#include "gui/models/common/engine_text.h"
#include "gui/models/common/text_format.h"
#include "gui/models/status/findings_model.h"
#include "gui/models/status/session_status.h"
#include "gui/pages/connect/expander_button.h"
#include "gui/pages/findings/list_section.h"
#include "gui/pages/findings/traffic_table.h"
#include "gui/widgets/box_layout.h"
#include "gui/widgets/style/severity_glyph.h"
#include "gui/widgets/widget_events.h"
#include "gui/widgets/widget_kit.h"
#include "gui/widgets/wrapping_label.h"

namespace swimscope::gui {
namespace {

constexpr int kMaxOverviewIncidents = 5;

/// Returns true if the check states what gossip does not show of the product, which is the same in
/// a healthy cluster.
bool isLimitOfProduct(const diagnosis::Check& check) {
    using State = diagnosis::Check::State;
    const bool isIncomplete = check.state == State::NotChecked || check.state == State::Partial;
    return check.kind == diagnosis::Check::Kind::Product && isIncomplete;
}

ListSection::Item makeCheckItem(diagnosis::Check::State state, const QString& aspect,
                                const QString& coverage) {
    switch (state) {
        case diagnosis::Check::State::Checked:
            return {aspect, Glyph::Ok, OverviewView::tr("Checked"), coverage};
        case diagnosis::Check::State::Partial:
            return {aspect, Glyph::Info, OverviewView::tr("Partial"), coverage};
        case diagnosis::Check::State::Pending:
            return {aspect, Glyph::Unknown, OverviewView::tr("Pending"), coverage};
        case diagnosis::Check::State::Failed:
            return {aspect, Glyph::Warning, OverviewView::tr("Failed"), coverage};
        case diagnosis::Check::State::NotChecked:
            break;
    }
    return {aspect, Glyph::Notice, OverviewView::tr("Not checked"), coverage};
}

ListSection::Item makeCheckItem(const diagnosis::Check& check) {
    // The coverage has its own line. Otherwise a changing age would wrap and move the other checks.
    static const QRegularExpression colon(QStringLiteral(": |\uFF1A"));
    const QString text = translatePhrase(check.text);
    return makeCheckItem(check.state, text.section(colon, 0, 0), text.section(colon, 1));
}

}  // namespace

OverviewView::OverviewView(const FindingsModel& findings, const SessionStatus& session,
                           QWidget* parent)
    : InspectorView(parent), m_findings(findings), m_session(session) {
    setObjectName(QStringLiteral("overviewView"));
    setAccessibleName(tr("Overview"));
    auto* body = makeWidget<QWidget>(nullptr, QStringLiteral("overviewBody"));
    QLabel* title = makeLabel(body, QStringLiteral("overviewTitle"), FontRole::Title);
    title->setText(accessibleName());
    m_advice = new ListSection(body, QStringLiteral("overviewAction"), tr("Recommended action"));
    m_evidence = makeButton(body, QStringLiteral("overviewEvidence"), "link");
    m_evidence->setText(tr("Show evidence"));
    connect(m_evidence, &QPushButton::clicked, this, [this] { requestFinding(findHeadlineRow()); });
    m_summary = makeParagraph(body, QStringLiteral("overviewSummary"), FontRole::Body, "secondary");
    QVBoxLayout* incidents = makeColumnLayout(nullptr);
    for (int row = 0; row < kMaxOverviewIncidents; ++row) {
        incidents->addWidget(addIncidentRow(body));
    }
    m_more = makeButton(body, QStringLiteral("overviewMore"), "link");
    m_more->setAccessibleName(tr("Show all incidents"));
    connect(m_more, &QPushButton::clicked, this, &OverviewView::listRequested);
    m_address = new ListSection(body, QStringLiteral("overviewAddress"), tr("Join address"));
    m_copy = makeButton(body, QStringLiteral("overviewCopy"));
    m_copy->setText(tr("Copy"));
    m_copy->setAccessibleName(tr("Copy the join address"));
    connect(m_copy, &QPushButton::clicked, this,
            [this] { QGuiApplication::clipboard()->setText(m_session.address()); });
    m_pools = new ListSection(body, QStringLiteral("overviewPools"), tr("Gossip pools"));
    m_checks = new ListSection(body, QStringLiteral("overviewChecks"), tr("Checks"));
    m_traffic = makeTrafficSection(body);
    m_showLimits =
        makeExpanderButton(body, QStringLiteral("overviewShowLimits"), tr("Limits of the checks"));
    connect(m_showLimits, &QPushButton::toggled, this, &OverviewView::refresh);
    m_limits = new ListSection(body, QStringLiteral("overviewLimits"), {});
    QLayout* address =
        makeRowLayout(nullptr, {{m_address, 1}, {m_copy, 0, Qt::AlignBottom}}, {.spacing = 8});
    makeColumnLayout(body,
                     {title,
                      m_summary,
                      m_advice,
                      {m_evidence, 0, Qt::AlignLeft},
                      incidents,
                      {m_more, 0, Qt::AlignLeft},
                      address,
                      m_pools,
                      m_traffic,
                      m_checks,
                      Spacing{4},
                      {m_showLimits, 0, Qt::AlignLeft},
                      m_limits,
                      Stretch{}},
                     {.margins = {kMargin, kMargin, kMargin, kMargin}, .spacing = 4});
    QScrollArea* scroll = makeScrollArea(this, QStringLiteral("overviewScroll"), body);
    scroll->setAccessibleName(accessibleName());
    enableKeyboardScrolling(*scroll);
    forwardFocusTo(*scroll);
    makeColumnLayout(this, {scroll});
    connect(&findings, &FindingsModel::rowsUpdated, this, &OverviewView::refresh);
    connect(&session, &SessionStatus::changed, this, &OverviewView::refresh);
    onWidgetEvents(*this, {QEvent::Show}, [this] { refresh(); });
}

QWidget* OverviewView::addIncidentRow(QWidget* body) {
    const int index = static_cast<int>(m_incidents.size());
    auto* widget = new QWidget(body);
    const IncidentRow row{
        widget, makeLineGlyph(widget),
        new WrappingLabel(widget, QStringLiteral("overviewIncident%1").arg(index),
                          FontRole::Heading),
        new WrappingLabel(widget, QStringLiteral("overviewAdvice%1").arg(index), FontRole::Body),
        makeButton(widget, QStringLiteral("overviewDetails%1").arg(index), "link")};
    row.details->setText(tr("Show evidence"));
    connect(row.details, &QPushButton::clicked, this,
            [this, index] { requestFinding(listOtherRows().value(index, -1)); });
    QLayout* text = makeColumnLayout(
        nullptr, {row.title, row.advice, {row.details, 0, Qt::AlignLeft}}, {.spacing = 6});
    makeRowLayout(widget, {{row.glyph, 0, Qt::AlignTop}, {text, 1}},
                  {.margins = {0, 12, 0, 0}, .spacing = 8});
    m_incidents << row;
    return widget;
}

int OverviewView::findHeadlineRow() const {
    for (int row = 0; row < m_findings.activeCount(); ++row) {
        if (m_findings.incidentAt(row).id == m_findings.status()->headline.incident) {
            return row;
        }
    }
    return -1;
}

QList<int> OverviewView::listOtherRows() const {
    QList<int> rows(m_findings.activeCount());
    std::iota(rows.begin(), rows.end(), 0);
    rows.removeOne(findHeadlineRow());
    return rows;
}

void OverviewView::requestFinding(int row) {
    if (row >= 0) {
        Q_EMIT findingRequested(
            TextFormat::escapeName(m_findings.incidentAt(row).lead->finding.id));
    }
}

void OverviewView::refresh() {
    if (!isVisible()) {
        return;
    }
    showHeadlineAdvice();
    m_summary->setText(summarize());
    m_summary->setVisible(!m_summary->text().isEmpty());
    showIncidents();
    showJoinAddress();
    showChecks();
    showTraffic();
}

QString OverviewView::summarize() const {
    if (!m_session.capabilities().hasDiagnosis) {
        return tr("A capture has no findings. Select a node or a message to see its details.");
    }
    if (m_findings.headline().hasEnded()) {
        return tr("Last known state");
    }
    // The headline already counts the incidents.
    if (m_findings.activeCount() > 0) {
        return {};
    }
    const diagnosis::ClusterStatus* status = m_findings.status().get();
    if (status == nullptr || (status->members.empty() && !status->headline.isHealthy())) {
        return tr("Findings will appear here once nodes start responding.");
    }
    if (status->counts.suspect > 0) {
        return tr("No findings yet, but at least one node is suspect.");
    }
    return tr("No active incidents");
}

void OverviewView::setUdpTestAction(QAction& action) {
    m_udpTest = &action;
    connect(&action, &QAction::enabledChanged, this, &OverviewView::refresh);
}

void OverviewView::showHeadlineAdvice() {
    const int row = findHeadlineRow();
    QString advice;
    if (row >= 0) {
        advice = translatePhrase(m_findings.domain().shorten(m_findings.incidentAt(row).advice));
    }
    m_advice->setLines({advice});
    m_evidence->setVisible(row >= 0);
}

void OverviewView::showIncidents() {
    const QList<int> rows = listOtherRows();
    const int count = static_cast<int>(rows.size());
    for (int i = 0; i < kMaxOverviewIncidents; ++i) {
        const IncidentRow& row = m_incidents.at(i);
        row.widget->setVisible(i < count);
        if (i >= count) {
            continue;
        }
        const recording::RecordedIncident& incident = m_findings.incidentAt(rows[i]);
        const diagnosis::Finding& lead = incident.lead->finding;
        row.glyph->setGlyph(severityGlyph(incident.severity));
        row.glyph->setAccessibleName(FindingsModel::severityLabel(incident.severity));
        row.title->setText(translateCapitalized(m_findings.domain().shorten(incident.heading)));
        row.advice->setText(lead.isAcknowledged
                                ? m_findings.formatState(rows[i], *incident.lead)
                                : translatePhrase(m_findings.domain().shorten(incident.advice)));
        row.advice->setVisible(!row.advice->text().isEmpty());
        row.details->setAccessibleDescription(row.title->text());
    }
    m_more->setText(tr("Show %1 more").arg(count - kMaxOverviewIncidents));
    m_more->setVisible(count > kMaxOverviewIncidents);
}

void OverviewView::showJoinAddress() {
    const bool canBeJoined = m_session.admitsNewNodes() && m_session.capabilities().isRealTime;
    m_address->setLines({canBeJoined ? m_session.address() : QString()});
    m_copy->setVisible(!m_address->isHidden());
}

QWidget* OverviewView::makeTrafficSection(QWidget* body) {
    auto* section = makeWidget<QWidget>(body, QStringLiteral("overviewTraffic"));
    QLabel* heading = makeLabel(section, QStringLiteral("overviewTrafficHeading"),
                                FontRole::SmallStrong, "secondary");
    m_trafficTable = new TrafficTable(section);
    heading->setText(m_trafficTable->accessibleName());
    connect(m_trafficTable, &TrafficTable::messagesRequested, this,
            &OverviewView::messagesRequested);
    QPushButton* help = makeButton(section, QStringLiteral("overviewTrafficHelp"), "link");
    help->setText(tr("About RetransmitMult and relaying"));
    connect(help, &QPushButton::clicked, this, &OverviewView::broadcastHelpRequested);
    m_saveCapture = makeButton(section, QStringLiteral("overviewSaveCapture"), "link");
    m_saveCapture->setText(tr("Save capture…"));
    makeColumnLayout(
        section,
        {heading, m_trafficTable, {help, 0, Qt::AlignLeft}, {m_saveCapture, 0, Qt::AlignLeft}},
        {.margins = {0, 12, 0, 0}, .spacing = 4});
    return section;
}

void OverviewView::setSaveCaptureAction(QAction& action) {
    m_saveAction = &action;
    connect(m_saveCapture, &QPushButton::clicked, &action, &QAction::trigger);
    connect(&action, &QAction::enabledChanged, this, &OverviewView::refresh);
}

bool OverviewView::hasTraffic() const {
    // The summary describes the present, also during a replay.
    if (m_session.isDemo() || m_session.clock().isReplaying()) {
        return false;
    }
    const events::CaptureState& capture = m_session.capture();
    return capture.kind != events::CaptureState::Kind::Off ||
           capture.traffic != events::TrafficSummary();
}

void OverviewView::setSchema(payload::SchemaRef schema) {
    m_schema = std::move(schema);
    showTraffic();
}

void OverviewView::showTraffic() {
    const events::CaptureState& capture = m_session.capture();
    m_traffic->setVisible(hasTraffic());
    m_trafficTable->setRows(
        events::tabulateTraffic(capture.traffic, capture.droppedCount, m_schema));
    m_saveCapture->setVisible(m_saveAction != nullptr && m_saveAction->isEnabled());
}

void OverviewView::showChecks() {
    QList<ListSection::Item> checks;
    // Beside a fault, the mark of a complete check would read as a good result.
    const auto add = [this, &checks](const ListSection::Item& item) {
        if (item.glyph != Glyph::Ok || !m_findings.headline().isAlarm()) {
            checks << item;
        }
    };
    QList<ListSection::Item> limits;
    const bool showsBroadcasts = m_session.isDemo() || hasTraffic();
    QString pools;
    if (const diagnosis::ClusterStatusRef& status = m_findings.status()) {
        for (const diagnosis::Check& check : status->checks) {
            if (check.name == "broadcasts" && showsBroadcasts) {
                continue;
            }
            ListSection::Item item = makeCheckItem(check);
            const bool canTest = m_udpTest != nullptr && m_udpTest->isEnabled();
            if (canTest && check.kind == diagnosis::Check::Kind::Udp) {
                item.action = m_udpTest;
            }
            if (isLimitOfProduct(check)) {
                limits << item;
            } else {
                add(item);
            }
        }
        // The status bar already describes a single pool without servers.
        if (status->pools.size() > 1 ||
            std::ranges::any_of(status->pools, &diagnosis::PoolSummary::hasServers)) {
            pools = describePools(status->pools);
        }
    }
    m_pools->setLines(pools.split(QLatin1Char('\n')));
    m_checks->setItems(checks);
    m_showLimits->setVisible(!limits.isEmpty());
    m_limits->setItems(m_showLimits->isChecked() ? limits : QList<ListSection::Item>());
}

}  // namespace swimscope::gui

#include "moc_overview_view.cpp"
