#include "gui/lab/lessons/lesson_card.h"

#include <QDialog>
#include <QHBoxLayout>
#include <QLabel>
#include <QPlainTextEdit>
#include <QStringList>
#include <QToolButton>
#include <QVBoxLayout>
#include <algorithm>

#include "gui/lab/lessons/lesson_cues.h"
#include "gui/lab/lessons/lesson_guide.h"
#include "gui/lab/lessons/lesson_progress.h"
#include "gui/lab/lessons/lesson_text.h"
#include "gui/lab/lessons/prediction_panel.h"
#include "gui/lab/timeline/time_text.h"
#include "gui/models/engine_text.h"
#include "gui/models/lab_model.h"
#include "gui/models/text_format.h"
#include "gui/views/state_glyph.h"
#include "gui/views/widget_kit.h"
#include "gui/views/zoom.h"

namespace swimscope::gui {

namespace {

constexpr int kAskedWidth = 280;
/// Reasons are whole sentences.
constexpr int kReasonsWidth = 440;
constexpr std::size_t kProblemsShown = 2;

}  // namespace

LessonCard::LessonCard(LabModel& model, QWidget* parent)
    : QFrame(parent),
      m_model(model),
      m_guide(new LessonGuide(model, this)),
      m_cues(new LessonCues(model, this)) {
    setObjectName(QStringLiteral("lessonCard"));
    setProperty("panel", QStringLiteral("foot"));
    m_body = new QWidget(this);
    m_sides = new QHBoxLayout(m_body);
    m_sides->setContentsMargins(0, 0, 0, 0);
    m_sides->addWidget(makeTold(), 1);
    m_prediction = new PredictionPanel(*m_guide, m_body);
    m_sides->addWidget(m_prediction);
    auto* column = new QVBoxLayout(this);
    column->setContentsMargins(16, 8, 12, 10);
    column->setSpacing(6);
    column->addWidget(makeHead());
    setNarrow(false);
    column->addWidget(m_body);
    connect(m_guide, &LessonGuide::changed, this, &LessonCard::refresh);
    connect(m_cues, &LessonCues::looked, this, &LessonCard::told);
    connect(m_progress, &LessonProgress::chosen, this, [this](int step) {
        if (const auto at = m_guide->timeOf(static_cast<std::size_t>(step))) {
            m_cues->leadTo(*at);
        }
    });
    connect(&model, &LabModel::nodesChanged, this, &LessonCard::refresh);
    followLanguage(*this, [this] { retranslate(); });
}

QWidget* LessonCard::makeHead() {
    auto* head = new QWidget(this);
    m_step = makeLabel(head, QStringLiteral("lessonStep"), TypeRole::SmallStrong);
    m_title = makeLabel(head, QStringLiteral("lessonTitle"), TypeRole::Small, "secondary");
    m_title->setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Preferred);
    m_progress = new LessonProgress(head);
    m_asText = makeIconButton(head, QStringLiteral("lessonAsText"), QStringLiteral("details"));
    m_fold = makeIconButton(head, QStringLiteral("lessonFold"), QStringLiteral("chevron-down"));
    auto* row = new QHBoxLayout(head);
    row->setContentsMargins(0, 0, 0, 0);
    row->setSpacing(8);
    row->addWidget(m_step);
    row->addWidget(m_title, 1);
    row->addWidget(m_progress);
    row->addSpacing(4);
    row->addWidget(m_asText);
    row->addWidget(m_fold);
    connect(m_fold, &QToolButton::clicked, this, [this] { setCollapsed(!m_collapsed); });
    connect(m_asText, &QToolButton::clicked, this, &LessonCard::showWhole);
    return head;
}

QWidget* LessonCard::makeTold() {
    auto* told = new QWidget(m_body);
    m_caption = makeLabel(told, QStringLiteral("lessonCaption"), TypeRole::Body);
    QFont large = typeFont(TypeRole::Title);
    large.setWeight(QFont::Normal);
    m_caption->setFont(large);
    m_caption->setWordWrap(true);
    m_caption->setTextInteractionFlags(Qt::TextSelectableByMouse);
    auto* column = new QVBoxLayout(told);
    column->setContentsMargins(0, 0, 0, 0);
    column->setSpacing(6);
    column->addWidget(m_caption);
    column->addStretch(1);
    column->addWidget(makeClaims());
    return told;
}

QWidget* LessonCard::makeClaims() {
    m_claims = new QWidget(m_body);
    auto* tick = new GlyphLabel(Glyph::Ok, scaled(12), m_claims);
    m_held = makeLabel(m_claims, QStringLiteral("lessonHeld"), TypeRole::Small, "ok");
    m_held->setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Preferred);
    m_problems = makeLabel(m_body, QStringLiteral("lessonProblems"), TypeRole::Small, "error");
    m_problems->setWordWrap(true);
    auto* row = new QHBoxLayout(m_claims);
    row->setContentsMargins(0, 0, 0, 0);
    row->setSpacing(6);
    row->addWidget(tick);
    row->addWidget(m_held, 1);
    auto* both = new QWidget(m_body);
    auto* column = new QVBoxLayout(both);
    column->setContentsMargins(0, 0, 0, 0);
    column->setSpacing(4);
    column->addWidget(m_claims);
    column->addWidget(m_problems);
    return both;
}

void LessonCard::setCollapsed(bool collapsed) {
    m_collapsed = collapsed;
    m_body->setVisible(!collapsed);
    m_fold->setIcon(icon(collapsed ? QStringLiteral("chevron-up") : QStringLiteral("chevron-down"),
                         IconTone::Secondary));
    const QString word = collapsed ? tr("Show the lesson") : tr("Fold the lesson");
    m_fold->setToolTip(word);
    m_fold->setAccessibleName(word);
}

bool LessonCard::tells() const {
    return m_guide->tells();
}

void LessonCard::setNarrow(bool narrow) {
    m_sides->setDirection(narrow ? QBoxLayout::TopToBottom : QBoxLayout::LeftToRight);
    m_sides->setSpacing(narrow ? 12 : 24);
    m_progress->setVisible(!narrow);
    fitPrediction();
}

void LessonCard::fitPrediction() {
    const bool narrow = m_sides->direction() == QBoxLayout::TopToBottom;
    const int width = scaled(m_prediction->givesReasons() ? kReasonsWidth : kAskedWidth);
    m_prediction->setMinimumWidth(narrow ? 0 : width);
    m_prediction->setMaximumWidth(narrow ? QWIDGETSIZE_MAX : width);
}

void LessonCard::refresh() {
    setVisible(m_guide->tells());
    if (!m_guide->tells()) {
        return Q_EMIT captioned({});
    }
    showTold();
    // A question stays where it can be seen, and so do its reasons.
    if ((m_guide->waits() || m_guide->explains()) && m_collapsed) {
        setCollapsed(false);
    }
    m_prediction->refresh();
    fitPrediction();
    showClaims();
    const std::pair last(m_guide->step(), m_guide->waits() || m_guide->explains());
    if (std::exchange(m_toldLast, last) != last) {
        Q_EMIT told();
    }
}

void LessonCard::showTold() {
    const auto step = static_cast<int>(m_guide->step());
    const auto steps = static_cast<int>(m_guide->steps());
    m_step->setText(m_guide->over() ? tr("The lesson is over; the lab can run on")
                                    : tr("Step %1 of %2").arg(std::max(1, step)).arg(steps));
    m_title->setText(LessonText::of(m_guide->script()->title));
    m_progress->setSteps(step, steps);
    const sim::Caption* caption = m_guide->caption();
    const QString text = caption != nullptr ? LessonText::of(caption->text)
                                            : tr("The lesson begins when the lab runs.");
    m_caption->setText(text);
    m_caption->setAccessibleName(text);
    Q_EMIT captioned(text);
}

void LessonCard::showClaims() {
    QStringList held;
    for (const LessonGuide::Held& each : m_guide->held()) {
        // What was so then need not be so now.
        held << tr("at %1: %2")
                    .arg(TimeText::span(each.at.time_since_epoch()),
                         LessonText::claim(m_model, *each.claim));
    }
    m_claims->setVisible(!held.isEmpty());
    if (!held.isEmpty()) {
        m_held->setText(tr("%1 of %2 held, %3")
                            .arg(QString::number(held.size()), QString::number(m_guide->claims()),
                                 held.last()));
        m_held->setToolTip(TextFormat::toolTip(held.join(QLatin1Char('\n'))));
    }
    QStringList problems;
    const auto& said = m_model.frame().problems;
    for (std::size_t i = 0; i < std::min(said.size(), kProblemsShown); ++i) {
        problems << engineText(said[i]);
    }
    if (said.size() > kProblemsShown) {
        problems << tr("and %n more", nullptr, static_cast<int>(said.size() - kProblemsShown));
    }
    m_problems->setText(problems.join(QLatin1Char('\n')));
    m_problems->setVisible(!problems.isEmpty());
}

void LessonCard::showWhole() {
    if (m_whole == nullptr) {
        m_whole = new QDialog(this);
        m_whole->setObjectName(QStringLiteral("lessonWhole"));
        m_wholeText = new QPlainTextEdit(m_whole);
        m_wholeText->setObjectName(QStringLiteral("lessonWholeText"));
        m_wholeText->setReadOnly(true);
        auto* column = new QVBoxLayout(m_whole);
        column->setContentsMargins(0, 0, 0, 0);
        column->addWidget(m_wholeText);
        m_whole->resize(scaled(560), scaled(420));
    }
    m_whole->setWindowTitle(LessonText::of(m_guide->script()->title));
    m_wholeText->setAccessibleName(tr("The whole lesson"));
    m_wholeText->setPlainText(LessonText::whole(m_model, *m_guide->script()));
    m_whole->show();
    m_whole->raise();
}

void LessonCard::retranslate() {
    setAccessibleName(tr("Lesson"));
    m_asText->setToolTip(tr("Show as text"));
    m_asText->setAccessibleName(tr("Show as text"));
    setCollapsed(m_collapsed);
    refresh();
}

}  // namespace swimscope::gui

#include "moc_lesson_card.cpp"
