#include "gui/lab/lab_page.h"

#include <QComboBox>
#include <QFrame>
#include <QLabel>
#include <QSignalBlocker>
#include <QStackedWidget>
#include <QToolButton>
#include <array>

#include "gui/lab/lessons/exercise_bar.h"
#include "gui/lab/lessons/lesson_view.h"
#include "gui/lab/map/lab_map.h"
#include "gui/lab/map/map_view.h"
#include "gui/lab/panels/invitation_button.h"
#include "gui/lab/panels/message_panel.h"
#include "gui/lab/panels/node_panel.h"
#include "gui/lab/runs/compare_view.h"
#include "gui/lab/runs/dissemination_view.h"
#include "gui/lab/space_time/space_time_view.h"
#include "gui/lab/timeline/time_bar.h"
#include "gui/models/lab/lab_model.h"
#include "gui/widgets/style/zoom.h"
#include "gui/widgets/widget_kit.h"

namespace swimscope::gui {

namespace {

constexpr int kPageHeaderHeight = 40;
constexpr int kSideWidth = 320;
/// Minimum page width at which the side panel is always visible.
constexpr int kMinWidthForSide = 930;

}  // namespace

LabPage::LabPage(LabModel& model, QWidget* parent) : Page(parent), m_model(model) {
    setObjectName(QStringLiteral("labPage"));
    m_stack = makeWidget<QStackedWidget>(this, QStringLiteral("labStack"));
    m_errorLabel = makeParagraph(this, QStringLiteral("labProblem"), FontRole::Small, "error");
    m_errorLabel->setContentsMargins(12, 4, 12, 4);
    m_errorLabel->hide();
    m_endedLabel = makeParagraph(this, QStringLiteral("labFinished"), FontRole::Small, "secondary");
    m_endedLabel->setContentsMargins(12, 4, 12, 4);
    m_endedLabel->setText(tr("The lab has ended. Showing its final state."));
    m_endedLabel->hide();
    m_map = new MapView(model, m_stack);
    // The order must match the View enumeration.
    m_stack->addWidget(m_map);
    m_stack->addWidget(new SpaceTimeView(model, m_stack));
    m_stack->addWidget(new CompareView(model, m_stack));
    m_stack->addWidget(new DisseminationView(model, m_stack));
    auto* middle =
        makeColumnLayout(nullptr, {makeHeader(), m_endedLabel, m_errorLabel, {m_stack, 1}});
    makeSidePanel();
    m_exercise = new ExerciseBar(model, this);
    m_lab = new QWidget(this);
    auto* upper = makeRowLayout(nullptr, {{middle, 1}, m_side});
    makeColumnLayout(m_lab, {{upper, 1}, m_exercise, new TimeBar(model, this)});
    m_lesson = new LessonView(model, this);
    m_lesson->hide();
    makeColumnLayout(this, {m_lab, m_lesson});
    connect(m_lesson, &LessonView::activeChanged, this, &LabPage::setLessonActive);
    connect(m_exercise, &ExerciseBar::backRequested, m_lesson, &LessonView::reopen);
    connect(&model, &LabModel::nodesChanged, this, &LabPage::populateViewpoints);
    connect(&model, &LabModel::frameChanged, this, &LabPage::onFrame);
    connect(&model, &LabModel::requestFailed, this, &LabPage::showError);
    // Any new command makes the previous error message obsolete.
    connect(&model, &LabModel::commandRequested, this, [this] { showError({}); });
    showError({});
    setAccessibleName(tr("Lab"));
    const std::array titles = {tr("Map"), tr("Space-time"), tr("Compare"), tr("Dissemination")};
    for (int view = 0; view < ViewCount; ++view) {
        m_tabs[view]->setText(titles[static_cast<std::size_t>(view)]);
        m_tabs[view]->setAccessibleName(titles[static_cast<std::size_t>(view)]);
    }
    setView(Map);
    // Space runs and pauses the lab while the map has the focus. The lab of a demo is not recorded.
    setTraits({.mainView = &m_map->map(), .canReplay = false});
}

void LabPage::makeSidePanel() {
    m_side = makePanel(this, QStringLiteral("labSide"), "side");
    m_side->setFixedWidth(scaled(kSideWidth));
    m_node = new NodePanel(m_model, m_side);
    auto* message = new MessagePanel(m_model, m_side);
    auto* column = makeColumnLayout(m_side, {}, {.margins = {1, 0, 0, 0}});
    for (QWidget* part : std::initializer_list<QWidget*>{m_node, message}) {
        column->addWidget(part, 1);
    }
    // Clicking a message opens the side panel, even if it was collapsed.
    connect(message, &MessagePanel::openChanged, this, [this](bool open) {
        m_messageOpen = open;
        m_sideButton->setChecked(open || m_sideButton->isChecked());
        updateLayout();
    });
}

void LabPage::setLessonActive(bool isActive) {
    if (m_lesson->isHidden() != isActive) {
        return;
    }
    // Hide first, because both together would enlarge the window.
    (isActive ? m_lab : m_lesson)->hide();
    (isActive ? m_lesson : m_lab)->show();
    setView(Map);
    QWidget* main = isActive ? static_cast<QWidget*>(m_lesson) : &m_map->map();
    setTraits({.mainView = main, .canReplay = false});
    main->setFocus();
}

void LabPage::updateLayout() {
    const bool hasSide = view() != SpaceTime;
    const bool isWide = width() >= scaled(kMinWidthForSide);
    m_sideButton->setVisible(hasSide && !isWide);
    m_side->setVisible(hasSide && (isWide || m_sideButton->isChecked()));
    m_node->setVisible(!m_messageOpen);
}

void LabPage::setPresentationMode(bool enabled) {
    m_map->setPresentationMode(enabled);
}

void LabPage::resizeEvent(QResizeEvent* event) {
    QWidget::resizeEvent(event);
    updateLayout();
}

QWidget* LabPage::makeHeader() {
    QFrame* head = makePanel(this, QStringLiteral("labHead"), "chrome");
    setScaledHeight(*head, kPageHeaderHeight);
    m_tabs = makeSegmentButtons(head, QStringLiteral("labTab"), ViewCount);
    auto* row = makeRowLayout(head, {}, {.margins = {12, 4, 12, 4}});
    for (int view = 0; view < ViewCount; ++view) {
        row->addWidget(m_tabs[view]);
        connect(m_tabs[view], &QToolButton::clicked, this,
                [this, view] { setView(static_cast<View>(view)); });
    }
    QLabel* label =
        makeLabel(head, QStringLiteral("labViewpointLabel"), FontRole::Body, "secondary");
    m_viewpoint = makeNodeComboBox(head, QStringLiteral("labViewpoint"));
    m_viewpoint->setAccessibleName(tr("Viewpoint node"));
    label->setBuddy(m_viewpoint);
    label->setText(tr("View from"));
    row->addSpacing(10);
    row->addWidget(label);
    row->addSpacing(6);
    row->addWidget(m_viewpoint);
    row->addStretch(1);
    row->addWidget(new InvitationButton(m_model, head));
    m_sideButton = makeIconButton(head, QStringLiteral("labSideButton"), QStringLiteral("details"));
    m_sideButton->setCheckable(true);
    m_sideButton->setAccessibleName(tr("Details panel"));
    m_sideButton->setToolTip(tr("Details panel"));
    row->addWidget(m_sideButton);
    connect(m_sideButton, &QToolButton::toggled, this, &LabPage::updateLayout);
    connect(m_viewpoint, &QComboBox::activated, this, &LabPage::chooseViewpoint);
    return head;
}

void LabPage::setView(View view) {
    m_tabs[view]->setChecked(true);
    m_stack->setCurrentIndex(view);
    updateLayout();
}

LabPage::View LabPage::view() const {
    return static_cast<View>(m_stack->currentIndex());
}

QWidget& LabPage::currentView() {
    return m_lesson->isHidden() ? *m_stack->currentWidget() : *m_lesson;
}

void LabPage::populateViewpoints() {
    const QSignalBlocker blocker(m_viewpoint);
    m_viewpoint->clear();
    m_viewpoint->addItem(tr("All nodes"), sim::kNoHost);
    for (const sim::LabNode& node : m_model.frame().nodes) {
        m_viewpoint->addItem(m_model.nodeName(node.id), node.id);
    }
    onFrame();
}

void LabPage::chooseViewpoint(int row) {
    m_model.requestCommand(sim::SetViewpoint{m_viewpoint->itemData(row).toUInt()});
}

void LabPage::onFrame() {
    m_endedLabel->setVisible(m_model.hasEnded());
    m_viewpoint->setEnabled(!m_model.hasEnded());
    const auto row = static_cast<int>(m_model.frame().viewpoint);
    if (m_viewpoint->currentIndex() != row && row < m_viewpoint->count()) {
        const QSignalBlocker blocker(m_viewpoint);
        m_viewpoint->setCurrentIndex(row);
    }
}

void LabPage::showError(const QString& message) {
    setTextOrHide(*m_errorLabel, message);
}

}  // namespace swimscope::gui

#include "moc_lab_page.cpp"
