#include "gui/lab/lessons/contents_page.h"

#include <QGridLayout>
#include <QLabel>
#include <QPushButton>
#include <QScrollArea>
#include <algorithm>
#include <utility>

#include "gui/lab/lessons/lesson_bar.h"
#include "gui/lab/lessons/lesson_library.h"
#include "gui/widgets/box_layout.h"
#include "gui/widgets/style/zoom.h"
#include "gui/widgets/widget_events.h"
#include "gui/widgets/widget_kit.h"

namespace swimscope::gui {

namespace {

/// The width of a card with the longest built-in title, and of its margins.
constexpr int kContentsColumnWidth = 390;

}  // namespace

ContentsPage::ContentsPage(const LessonLibrary& library, QWidget* parent)
    : QWidget(parent), m_library(library) {
    setObjectName(QStringLiteral("labContents"));
    auto* body = new QWidget(this);
    QLabel* title = makeParagraph(body, QStringLiteral("contentsTitle"), FontRole::Page);
    title->setText(tr("SWIM and memberlist, step by step"));
    QLabel* note = makeParagraph(body, QStringLiteral("contentsNote"), FontRole::Body, "secondary");
    note->setText(
        tr("The first lesson is an overview. A lesson with an exercise is done when the exercise "
           "is solved."));
    m_grid = new QGridLayout;
    m_grid->setSpacing(16);
    makeColumnLayout(body, {Stretch{}, title, note, Spacing{12}, m_grid, Stretch{}},
                     {.margins = {32, 16, 32, 16}, .spacing = 8});
    m_scroll = makeScrollArea(this, QStringLiteral("contentsScroll"), body);

    QFrame* footer = makePanel(this, QStringLiteral("contentsFooter"), "foot");
    m_summary = makeLabel(footer, QStringLiteral("contentsSummary"), FontRole::Heading);
    QPushButton* freeLab = makeButton(footer, QStringLiteral("contentsFreeLab"));
    freeLab->setText(tr("Open free lab"));
    m_start = makeButton(footer, QStringLiteral("contentsStart"), "primary");
    addClickKeys(*m_start, {Qt::Key_PageDown});
    makeRowLayout(footer, {m_summary, Stretch{}, freeLab, m_start},
                  {.margins = {32, 8, 32, 8}, .spacing = 8});
    makeColumnLayout(this, {{m_scroll, 1}, footer});

    connect(freeLab, &QPushButton::clicked, this, &ContentsPage::freeLabRequested);
    connect(m_start, &QPushButton::clicked, this,
            [this] { Q_EMIT lessonRequested(findNextLesson().value_or(0)); });
    connect(&library, &LessonLibrary::changed, this, &ContentsPage::createCards);
    connect(&library, &LessonLibrary::progressChanged, this, &ContentsPage::showProgress);
    connect(&Zoom::instance(), &Zoom::changed, this, &ContentsPage::arrangeCards);
    onWidgetEvents(*this, {QEvent::Resize}, [this] { arrangeCards(); });
    createCards();
    setFocusProxy(m_start);
}

void ContentsPage::createCards() {
    m_lessonButtons.clear();
    qDeleteAll(std::exchange(m_cards, {}));
    for (std::size_t i = 0; i < m_library.lessons().size(); ++i) {
        if (i == 0 || m_library.formatPart(i) != m_library.formatPart(i - 1)) {
            addCard(m_library.formatPart(i));
        }
        addLessonButton(i);
    }
    arrangeCards();
    showProgress();
    setTabOrderFromLayout(*this);
}

void ContentsPage::addCard(const QString& title) {
    QFrame* card = makePanel(m_scroll->widget(), QStringLiteral("contentsPart"), "card");
    // The cards have equal widths, whatever their titles are.
    card->setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Preferred);
    QLabel* heading = makeLabel(card, QStringLiteral("contentsPartTitle"), FontRole::Title);
    heading->setText(title);
    // A Chinese title is taller than a Latin one, which would shift the rows of its card.
    setScaledHeight(*heading, 26);
    makeColumnLayout(card, {heading, Spacing{4}}, {.margins = {16, 16, 16, 16}, .spacing = 6})
        ->setAlignment(Qt::AlignTop);
    m_cards << card;
}

void ContentsPage::addLessonButton(std::size_t index) {
    QWidget* card = m_cards.last();
    QPushButton* button =
        makeButton(card, QStringLiteral("contentsLesson%1").arg(index + 1), "link");
    button->setText(m_library.formatEntry(index).replace(QLatin1Char('&'), QLatin1String("&&")));
    button->setIconSize({26, 18});
    button->setCursor(Qt::PointingHandCursor);
    connect(button, &QPushButton::clicked, this,
            [this, index] { Q_EMIT lessonRequested(static_cast<int>(index)); });
    card->layout()->addWidget(button);
    m_lessonButtons << button;
}

void ContentsPage::arrangeCards() {
    const int columns = std::max(1, width() / scaled(kContentsColumnWidth));
    for (int i = 0; i < m_cards.size(); ++i) {
        m_grid->removeWidget(m_cards[i]);
        m_grid->addWidget(m_cards[i], i / columns, i % columns);
    }
}

void ContentsPage::showProgress() {
    int doneCount = 0;
    for (int i = 0; i < m_lessonButtons.size(); ++i) {
        const bool isDone = m_library.isDone(static_cast<std::size_t>(i));
        doneCount += isDone ? 1 : 0;
        m_lessonButtons[i]->setIcon(isDone ? icon(QStringLiteral("done"), IconTone::Accent)
                                           : icon(QStringLiteral("run"), IconTone::Secondary));
        m_lessonButtons[i]->setAccessibleDescription(isDone ? tr("Done") : QString());
    }
    m_summary->setText(tr("%1 of %2 lessons done").arg(doneCount).arg(m_lessonButtons.size()));
    const std::optional<int> next = findNextLesson();
    m_start->setText(next ? tr("Start lesson %1").arg(*next + 1) : tr("Start again"));
}

std::optional<int> ContentsPage::findNextLesson() const {
    for (std::size_t i = 0; i < m_library.lessons().size(); ++i) {
        if (!m_library.isDone(i)) {
            return static_cast<int>(i);
        }
    }
    return std::nullopt;
}

}  // namespace swimscope::gui

#include "moc_contents_page.cpp"
