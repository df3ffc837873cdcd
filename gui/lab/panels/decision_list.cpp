#include "gui/lab/panels/decision_list.h"

#include <QClipboard>
#include <QEvent>
#include <QFrame>
#include <QGuiApplication>
#include <QLabel>
#include <QScrollArea>
#include <QToolButton>
#include <algorithm>

#include "gui/lab/panels/refresh_throttle.h"
#include "gui/lab/panels/rule_glyph.h"
#include "gui/lab/timeline/time_text.h"
#include "gui/models/common/engine_text.h"
#include "gui/models/lab/lab_model.h"
#include "gui/widgets/style/theme.h"
#include "gui/widgets/style/zoom.h"
#include "gui/widgets/widget_kit.h"

namespace swimscope::gui {

namespace {

constexpr int kDecisionHeaderHeight = 32;

QLabel* makeWrappingLabel(QWidget* parent, const QString& name, FontRole role) {
    QLabel* label = makeParagraph(parent, name, role);
    label->setTextInteractionFlags(Qt::TextSelectableByMouse);
    label->setSizePolicy(QSizePolicy::Expanding, QSizePolicy::Minimum);
    return label;
}

}  // namespace

DecisionList::DecisionList(LabModel& model, QWidget* parent) : QWidget(parent), m_model(model) {
    setObjectName(QStringLiteral("decisionList"));
    makeColumnLayout(this, {makeHeader(), {makeDecisionRows(), 1}});
    m_throttle = new RefreshThrottle(
        model, [this] { refresh(); }, this);
    setAccessibleName(tr("Decision log"));
    refresh();
}

QWidget* DecisionList::makeHeader() {
    QFrame* head = makePanel(this, QStringLiteral("decisionHead"), "dockTitle");
    setScaledHeight(*head, kDecisionHeaderHeight);
    auto* mark = new QLabel(head);
    const auto draw = [mark] { mark->setPixmap(icon(QStringLiteral("findings")).pixmap(16, 16)); };
    draw();
    connect(&ThemeNotifier::instance(), &ThemeNotifier::changed, mark, draw);
    m_title = makeLabel(head, QStringLiteral("decisionTitle"), FontRole::Heading);
    m_title->setText(tr("Decision log"));
    m_timeLabel = makeLabel(head, QStringLiteral("decisionTime"), FontRole::Small, "secondary");
    m_copy = makeIconButton(head, QStringLiteral("decisionCopy"), QStringLiteral("copy"));
    m_copy->setAccessibleName(tr("Copy decision log"));
    makeRowLayout(head, {mark, m_title, Stretch{}, m_timeLabel, m_copy},
                  {.margins = {12, 0, 8, 0}, .spacing = 8});
    connect(m_copy, &QToolButton::clicked, this, &DecisionList::copyToClipboard);
    return head;
}

QWidget* DecisionList::makeDecisionRows() {
    QScrollArea* area = makeScrollArea(this, QStringLiteral("decisionScroll"));
    enableKeyboardScrolling(*area);
    area->setMinimumHeight(scaled(60));
    m_scroll = area;
    m_scroll->setAccessibleName(tr("Decision log entries"));
    auto* body = makePanel(area, QStringLiteral("decisionBody"), "surface");
    auto* column = makeColumnLayout(body, {}, {.margins = {12, 12, 12, 12}, .spacing = 8});
    m_headline = makeWrappingLabel(body, QStringLiteral("decisionHeadline"), FontRole::Title);
    column->addWidget(m_headline);
    column->addSpacing(2);
    for (int row = 0; row < kRows; ++row) {
        m_rows.append(makeRow(row));
        m_rows.last().line->setParent(body);
        column->addWidget(m_rows.last().line);
    }
    column->addStretch(1);
    area->setWidget(body);
    return area;
}

DecisionList::Row DecisionList::makeRow(int row) {
    auto* line = new QWidget(this);
    Row result{line,
               makeLabel(line, QStringLiteral("decisionTime%1").arg(row), FontRole::Small, "hint"),
               new RuleGlyph(line),
               makeWrappingLabel(line, QStringLiteral("decisionStep%1").arg(row), FontRole::Body)};
    result.time->setFixedWidth(std::max(
        scaled(66), result.time->fontMetrics().horizontalAdvance(QStringLiteral("0,000.000"))));
    makeRowLayout(line,
                  {{result.time, 0, Qt::AlignTop},
                   {result.glyph, 0, Qt::AlignTop},
                   {result.description, 1, Qt::AlignTop}},
                  {.spacing = 6});
    return result;
}

bool DecisionList::matchesSelection(const sim::LabDecision& step) const {
    const sim::HostId current = m_model.currentHost();
    return current == sim::kNoHost || step.observer == current ||
           std::find(step.subjects.begin(), step.subjects.end(), current) != step.subjects.end();
}

std::vector<const sim::LabDecision*> DecisionList::recentDecisions() const {
    std::vector<const sim::LabDecision*> found;
    const auto& decisions = m_model.frame().decisions;
    if (decisions == nullptr) {
        return found;
    }
    for (auto step = decisions->rbegin(); step != decisions->rend() && found.size() <= kRows;
         ++step) {
        if (matchesSelection(*step)) {
            found.push_back(&*step);
        }
    }
    return found;
}

QString DecisionList::placeholderText() const {
    const QString current = m_model.nodeName(m_model.currentHost());
    const QString viewpoint = m_model.nodeName(m_model.frame().viewpoint);
    if (!m_model.hasNodes()) {
        return {};
    }
    if (current.isEmpty()) {
        return tr("No protocol decisions logged yet.");
    }
    if (viewpoint.isEmpty() || viewpoint == current) {
        return tr("No recent decisions for %1.").arg(current);
    }
    return tr("No recent decisions by %1 about %2.").arg(viewpoint, current);
}

void DecisionList::showHeadline(const sim::LabDecision* newest) {
    const QString description =
        newest == nullptr ? placeholderText() : translatePhrase(newest->explanation.text);
    m_headline->setText(description);
    m_timeLabel->setText(newest == nullptr ? QString()
                                           : tr("%1, %2").arg(TimeText::formatTime(newest->at),
                                                              m_model.nodeName(newest->observer)));
    m_copy->setEnabled(newest != nullptr);
    m_copy->setToolTip(newest != nullptr ? m_copy->accessibleName() : tr("Nothing to copy"));
}

void DecisionList::refresh() {
    const auto found = recentDecisions();
    const sim::LabDecision* newest = found.empty() ? nullptr : found.front();
    showHeadline(newest);
    m_text = newest == nullptr
                 ? QString()
                 : TimeText::formatTime(newest->at) + QLatin1Char('\t') + m_headline->text();
    for (int row = 0; row < kRows; ++row) {
        const Row& entry = m_rows[row];
        const auto at = static_cast<std::size_t>(row) + 1;
        entry.line->setVisible(at < found.size());
        if (at >= found.size()) {
            continue;
        }
        const sim::LabDecision& step = *found[at];
        const QString description = translatePhrase(step.explanation.text);
        entry.time->setText(TimeText::formatTimeValue(step.at));
        entry.glyph->setRule(step.explanation.rule);
        entry.description->setText(description);
        m_text +=
            QLatin1Char('\n') + TimeText::formatTime(step.at) + QLatin1Char('\t') + description;
    }
}

QString DecisionList::text() const {
    return m_text;
}

void DecisionList::copyToClipboard() const {
    QGuiApplication::clipboard()->setText(m_text);
}

void DecisionList::enterEvent(QEnterEvent* event) {
    QWidget::enterEvent(event);
    m_throttle->setSuspended(true);
}

void DecisionList::leaveEvent(QEvent* event) {
    QWidget::leaveEvent(event);
    m_throttle->setSuspended(false);
}

}  // namespace swimscope::gui

#include "moc_decision_list.cpp"
