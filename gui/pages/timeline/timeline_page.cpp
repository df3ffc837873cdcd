#include "gui/pages/timeline/timeline_page.h"

#include <QButtonGroup>
#include <QComboBox>
#include <QLabel>
#include <QPushButton>
#include <QStackedLayout>
#include <QToolButton>
#include <algorithm>
#include <array>

#include "gui/models/common/text_format.h"
#include "gui/pages/timeline/finding_list.h"
#include "gui/pages/timeline/timeline_view.h"
#include "gui/widgets/style/zoom.h"
#include "gui/widgets/widget_kit.h"

namespace swimscope::gui {
namespace {

/// The range lengths of the preset buttons. Zero fits the recording.
constexpr std::array<std::chrono::minutes, 5> kRangePresets{
    std::chrono::minutes(0), std::chrono::minutes(5), std::chrono::hours(1), std::chrono::hours(6),
    std::chrono::hours(24)};
constexpr int kMaxGroupByWidth = 240;
constexpr int kControlSpacing = 8;

}  // namespace

TimelinePage::TimelinePage(HistoryModel& history, QWidget* parent)
    : Page(parent), m_history(history) {
    setObjectName(QStringLiteral("timelinePage"));
    setProperty("panel", QStringLiteral("surface"));
    QLayout* controls = makeControls();
    m_timeline = new TimelineView(history, this);
    auto* content = new QWidget(this);
    QLayout* list = makeRowLayout(nullptr, {new FindingList(*m_timeline, content)},
                                  {.margins = {kTimelineMargin, 0, kTimelineMargin, 0}});
    makeColumnLayout(content, {controls, {m_timeline, 1}, list},
                     {.margins = {0, 10, 0, 2}, .spacing = 8});
    QLabel* note = makeLabel(this, QStringLiteral("timelineNote"), FontRole::Body, "secondary");
    note->setText(tr("The timeline appears when a node has responded."));
    note->setAlignment(Qt::AlignCenter);
    m_layout = new QStackedLayout(this);
    m_layout->addWidget(content);
    m_layout->addWidget(note);
    const auto refresh = [this] {
        if (isVisible()) {
            updateArrangement();
        }
    };
    connect(&history, &HistoryModel::summaryChanged, this, refresh);
    connect(&history, &HistoryModel::selectionChanged, this, &TimelinePage::updateRangeButtons);
    connect(&history, &HistoryModel::infoChanged, this, &TimelinePage::updateRangeButtons);
    onWidgetEvents(*this, {QEvent::Show, QEvent::Resize}, refresh);
    setAccessibleName(tr("Timeline"));
    const QStringList lengths{tr("Fit"), tr("5 min"), tr("1 h"), tr("6 h"), tr("24 h")};
    for (int i = 0; i < m_rangeButtons.size(); ++i) {
        m_rangeButtons[i]->setText(lengths[i]);
        m_rangeButtons[i]->setToolTip(i == 0
                                          ? tr("Show the whole recording, up to 24 observed hours")
                                          : tr("Show a time range of %1").arg(lengths[i]));
        m_rangeButtons[i]->setAccessibleName(m_rangeButtons[i]->toolTip());
    }
    updateArrangement();
    updateRangeButtons();
    setTraits({.mainView = m_timeline});
}

void TimelinePage::setContentVisible(bool visible) {
    m_layout->setCurrentIndex(visible ? 0 : 1);
}

QLayout* TimelinePage::makeControls() {
    m_title = makeLabel(this, QStringLiteral("timelineTitle"), FontRole::Heading);
    m_title->setText(tr("Timeline"));
    m_groupBy = makeWidget<QComboBox>(this, QStringLiteral("timelineGroupBy"));
    m_groupBy->setSizeAdjustPolicy(QComboBox::AdjustToContents);
    m_groupBy->setMaximumWidth(scaled(kMaxGroupByWidth));
    m_groupBy->setAccessibleName(tr("Group nodes by tag"));
    m_sortBy = makeWidget<QComboBox>(this, QStringLiteral("timelineSortBy"));
    m_sortBy->setSizeAdjustPolicy(QComboBox::AdjustToContents);
    m_sortBy->setAccessibleName(tr("Sort order"));
    m_sortBy->addItems({tr("Sort: problems first"), tr("Sort: name")});
    connect(m_groupBy, &QComboBox::activated, this, [this](int index) {
        m_selectedTag = m_groupTags.at(static_cast<std::size_t>(index));
        updateArrangement();
    });
    connect(m_sortBy, &QComboBox::activated, this, &TimelinePage::updateArrangement);
    m_rangeButtons =
        makeSegmentButtons(this, QStringLiteral("timelineRange"), int{kRangePresets.size()});
    QHBoxLayout* presets = makeRowLayout(nullptr);
    for (const std::chrono::minutes length : kRangePresets) {
        QToolButton* button = m_rangeButtons[presets->count()];
        presets->addWidget(button);
        connect(button, &QToolButton::clicked, this,
                [this, length] { m_history.setRangeLength(length); });
    }
    m_export = makeButton(this, QStringLiteral("timelineExport"));
    m_export->setText(tr("Export report…"));
    connect(m_export, &QPushButton::clicked, this, &TimelinePage::reportRequested);
    return makeRowLayout(
        nullptr, {m_title, m_groupBy, m_sortBy, Stretch{}, presets, m_export},
        {.margins = {kTimelineMargin, 0, kTimelineMargin, 0}, .spacing = kControlSpacing});
}

void TimelinePage::updateArrangement() {
    const recording::Summary& summary = *m_history.summary();
    std::vector<std::string> tags = listGroupTags(summary);
    std::erase(tags, std::string());
    tags.insert(tags.begin(), std::string());
    if (tags != m_groupTags) {
        m_groupTags = std::move(tags);
        m_groupBy->clear();
        for (const std::string& tag : m_groupTags) {
            m_groupBy->addItem(tag.empty() ? tr("No groups")
                                           : tr("Group by: %1").arg(TextFormat::escapeName(tag)));
        }
    }
    fitControls();
    const auto found =
        std::ranges::find(m_groupTags, m_selectedTag ? *m_selectedTag : suggestGroupTag(summary));
    const auto tag = found != m_groupTags.end() ? found : m_groupTags.begin();
    if (const int index = static_cast<int>(tag - m_groupTags.begin());
        index != m_groupBy->currentIndex()) {
        m_groupBy->setCurrentIndex(index);
    }
    m_timeline->setArrangement(*tag, /*problemsFirst=*/m_sortBy->currentIndex() == 0);
}

void TimelinePage::fitControls() {
    int needed = 2 * kTimelineMargin + m_export->sizeHint().width() + 2 * kControlSpacing;
    for (const QToolButton* button : std::as_const(m_rangeButtons)) {
        needed += button->sizeHint().width();
    }
    const auto showIfFits = [&](QWidget& widget, bool applies) {
        const int widgetWidth = std::min(widget.sizeHint().width(), widget.maximumWidth());
        needed += applies ? widgetWidth + kControlSpacing : 0;
        widget.setVisible(applies && needed <= width());
    };
    showIfFits(*m_groupBy, m_groupTags.size() > 1);
    showIfFits(*m_sortBy, true);
    showIfFits(*m_title, true);
}

void TimelinePage::updateRangeButtons() {
    // An exclusive group cannot uncheck all buttons, which a zoomed range requires.
    QButtonGroup& group = *m_rangeButtons.first()->group();
    group.setExclusive(false);
    for (int i = 0; i < m_rangeButtons.size(); ++i) {
        m_rangeButtons[i]->setChecked(m_history.rangeLength() ==
                                      kRangePresets[static_cast<std::size_t>(i)]);
    }
    group.setExclusive(true);
    setDisabledReason(*m_export,
                      m_history.isAvailable() ? QString() : tr("Nothing has been recorded yet"));
}

}  // namespace swimscope::gui

#include "moc_timeline_page.cpp"
