#include "gui/lab/lessons/prediction_panel.h"

#include <QButtonGroup>
#include <QEvent>
#include <QHBoxLayout>
#include <QLabel>
#include <QPushButton>
#include <QRadioButton>
#include <QVBoxLayout>
#include <algorithm>

#include "gui/lab/lessons/lesson_guide.h"
#include "gui/lab/lessons/lesson_text.h"
#include "gui/lab/timeline/time_text.h"
#include "gui/views/state_glyph.h"
#include "gui/views/style_sheet.h"
#include "gui/views/widget_kit.h"
#include "gui/views/zoom.h"

namespace swimscope::gui {

namespace {

constexpr int kVerdictSize = 14;

}  // namespace

PredictionPanel::PredictionPanel(LessonGuide& guide, QWidget* parent)
    : QWidget(parent), m_guide(guide) {
    m_question = makeLabel(this, QStringLiteral("lessonQuestion"), TypeRole::Heading);
    m_question->setWordWrap(true);
    m_group = new QButtonGroup(this);
    m_choiceColumn = new QVBoxLayout;
    m_choiceColumn->setSpacing(4);
    m_verdict = makeLabel(this, QStringLiteral("lessonVerdict"), TypeRole::Small, "secondary");
    m_verdict->setWordWrap(true);
    m_because = makeLabel(this, QStringLiteral("lessonBecause"), TypeRole::Body);
    m_because->setWordWrap(true);
    m_playOn = makeButton(this, QStringLiteral("lessonPlayOn"), "primary");
    m_next = makeButton(this, QStringLiteral("lessonNext"), "primary");
    auto* foot = new QHBoxLayout;
    foot->addWidget(m_verdict, 1);
    foot->addWidget(m_playOn);
    foot->addWidget(m_next);
    auto* column = new QVBoxLayout(this);
    column->setContentsMargins(0, 0, 4, 0);
    column->setSpacing(6);
    column->addWidget(m_question);
    column->addLayout(m_choiceColumn);
    column->addWidget(m_because);
    column->addStretch(1);
    column->addLayout(foot);
    connect(m_playOn, &QPushButton::clicked, this, &PredictionPanel::playOn);
    connect(m_next, &QPushButton::clicked, this, &PredictionPanel::nextWanted);
    connect(m_group, &QButtonGroup::idClicked, this, &PredictionPanel::choose);
    connect(&Zoom::instance(), &Zoom::changed, this, &PredictionPanel::refresh);
    followLanguage(*this, [this] { retranslate(); });
}

PredictionPanel::Choice& PredictionPanel::choice(int index) {
    while (m_choices.size() <= index) {
        const auto number = static_cast<int>(m_choices.size());
        auto* line = new QWidget(this);
        auto* button = new QRadioButton(line);
        button->setObjectName(QStringLiteral("lessonChoice%1").arg(number));
        auto* text = makeLabel(line, QStringLiteral("lessonChoiceText%1").arg(number));
        text->setWordWrap(true);
        text->installEventFilter(this);
        auto* verdict = new GlyphLabel(Glyph::Ok, scaled(kVerdictSize), line);
        auto* row = new QHBoxLayout(line);
        row->setContentsMargins(0, 0, 0, 0);
        row->setSpacing(2);
        row->addWidget(button, 0, Qt::AlignTop);
        row->addWidget(text, 1);
        row->addWidget(verdict, 0, Qt::AlignTop);
        m_group->addButton(button, number);
        m_choiceColumn->addWidget(line);
        m_choices.append({line, button, text, verdict});
    }
    return m_choices[index];
}

void PredictionPanel::setHasNext(bool hasNext) {
    m_hasNext = hasNext;
    refresh();
}

void PredictionPanel::refresh() {
    m_givesReasons = false;
    m_next->setVisible(m_guide.over() && m_hasNext);
    if (m_guide.task() != nullptr) {
        showTask();
    } else {
        showQuestion();
    }
}

void PredictionPanel::showQuestion() {
    const sim::Prediction* question = m_guide.question();
    setVisible(question != nullptr || m_next->isVisibleTo(this));
    if (question == nullptr) {
        m_shownQuestion = nullptr;
        return;
    }
    m_question->setText(LessonText::of(question->text));
    QStringList texts;
    int right = -1;
    for (const sim::Prediction::Choice& each : question->choices) {
        right = each.right ? static_cast<int>(texts.size()) : right;
        texts << LessonText::of(each.text);
    }
    if (m_shownQuestion != question) {
        m_shownQuestion = question;
        m_group->setExclusive(false);
        for (const Choice& each : m_choices) {
            each.button->setChecked(false);
        }
        m_group->setExclusive(true);
    }
    showChoices(texts, right);
    showVerdict(texts, right);
    m_playOn->setVisible(m_guide.waits() || m_guide.explains());
}

void PredictionPanel::showTask() {
    m_shownQuestion = nullptr;
    show();
    m_playOn->hide();
    m_because->hide();
    for (const Choice& each : m_choices) {
        each.line->hide();
    }
    m_question->setText(tr("Now you: %1").arg(LessonText::of(m_guide.task()->text)));
    m_verdict->setText(m_guide.taskDone() ? tr("Done. Well done!")
                                          : tr("Change what you like, and let the lab run on."));
    m_verdict->show();
    setLook(*m_verdict, "tone", QLatin1String(m_guide.taskDone() ? "ok" : "secondary"));
}

QString PredictionPanel::reasons(int right) const {
    const auto& choices = m_guide.question()->choices;
    const auto answer = m_guide.answer();
    QStringList reasons;
    if (answer && *answer != right && *answer < static_cast<int>(choices.size())) {
        reasons << LessonText::of(choices[static_cast<std::size_t>(*answer)].because);
    }
    if (right >= 0) {
        reasons << LessonText::of(choices[static_cast<std::size_t>(right)].because);
    }
    reasons.removeAll(QString());
    return reasons.join(QLatin1Char('\n'));
}

/// A prediction is judged when the run has shown what happens, not before.
void PredictionPanel::showVerdict(const QStringList& texts, int right) {
    const auto answer = m_guide.answer();
    const bool judged = m_guide.answered() && !m_guide.waits();
    const char* tone = "secondary";
    QString words;
    if (judged && !answer) {
        words = tr("It was: %1").arg(texts.value(right));
    } else if (judged) {
        words =
            *answer == right ? tr("Right.") : tr("Not so. Right was: %1").arg(texts.value(right));
        tone = *answer == right ? "ok" : "error";
    } else if (answer) {
        words = tr("The run shows it at %1.")
                    .arg(TimeText::span(m_guide.question()->answered.time_since_epoch()));
    }
    // Until a person goes on; who predicted nothing was not stopped for them.
    const bool explains = judged && (m_guide.explains() || !answer);
    const QString because = explains ? reasons(right) : QString();
    m_because->setText(because);
    m_givesReasons = !because.isEmpty();
    m_because->setVisible(m_givesReasons);
    m_verdict->setVisible(!words.isEmpty());
    m_verdict->setText(words);
    setLook(*m_verdict, "tone", QLatin1String(tone));
}

void PredictionPanel::showChoices(const QStringList& texts, int right) {
    const auto answer = m_guide.answer();
    const auto count = static_cast<int>(texts.size());
    const bool judged = m_guide.answered() && !m_guide.waits();
    for (int i = 0; i < std::max(count, static_cast<int>(m_choices.size())); ++i) {
        const Choice& shown = choice(i);
        shown.line->setVisible(i < count);
        if (i >= count) {
            continue;
        }
        shown.text->setText(texts[i]);
        shown.button->setFixedHeight(
            std::max(shown.text->fontMetrics().lineSpacing(), indicatorSize()));
        shown.button->setAccessibleName(texts[i]);
        shown.button->setEnabled(!answer && (m_guide.waits() || !judged));
        shown.text->setEnabled(shown.button->isEnabled());
        shown.verdict->setVisible(judged && (i == right || answer == i));
        shown.verdict->setGlyph(i == right ? Glyph::Ok : Glyph::Dead);
        if (answer == i) {
            shown.button->setChecked(true);
        }
    }
}

/// Who ran on without an answer may still predict, until the run has shown it.
void PredictionPanel::choose(int index) {
    m_playOn->setDefault(true);
    if (!m_guide.waits()) {
        m_guide.answerWith(index);
    }
}

void PredictionPanel::playOn() {
    if (!m_guide.answer() && m_group->checkedId() >= 0) {
        m_guide.answerWith(m_group->checkedId());
    }
    // Else the focus would leave the button that goes for whatever comes next.
    setFocus();
    m_guide.playOn();
}

bool PredictionPanel::eventFilter(QObject* watched, QEvent* event) {
    if (event->type() == QEvent::MouseButtonRelease) {
        for (const Choice& each : m_choices) {
            if (each.text == watched) {
                each.button->click();
            }
        }
    }
    return QWidget::eventFilter(watched, event);
}

void PredictionPanel::retranslate() {
    m_playOn->setText(tr("Play on"));
    m_playOn->setAccessibleName(m_playOn->text());
    m_next->setText(tr("Next lesson"));
    m_next->setAccessibleName(m_next->text());
    refresh();
}

}  // namespace swimscope::gui

#include "moc_prediction_panel.cpp"
