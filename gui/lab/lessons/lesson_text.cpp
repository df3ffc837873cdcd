#include "gui/lab/lessons/lesson_text.h"

#include <QLocale>
#include <algorithm>

namespace swimscope::gui {

QString LessonText::localize(const lab::Translations& texts) {
    const QString name = QLocale().name();
    for (const QString& language : {name, name.section(QLatin1Char('_'), 0, 0)}) {
        if (const auto found = texts.find(language.toStdString()); found != texts.end()) {
            return QString::fromStdString(found->second);
        }
    }
    if (QLocale().language() == QLocale::Chinese && texts.contains("zh_CN")) {
        return QString::fromStdString(texts.at("zh_CN"));
    }
    const auto english = texts.find("");
    return english == texts.end() ? QString() : QString::fromStdString(english->second);
}

QString LessonText::formatTitle(const lab::Lesson& lesson) {
    // Estimates for a first reading, in seconds.
    int seconds = lesson.exercise ? 60 : 0;
    for (const lab::Step& step : lesson.steps) {
        seconds += step.choices.empty() ? 15 : 40;
    }
    const QString title = localize(lesson.title);
    return seconds == 0
               ? title
               : tr("%1 (%2 min)").arg(title, QString::number(std::max(1, (seconds + 30) / 60)));
}

QString LessonText::findAnswer(const lab::Step& step) {
    const auto answer = std::ranges::find(step.choices, true, &lab::Step::Choice::isCorrect);
    return answer == step.choices.end() ? QString() : localize(answer->text);
}

}  // namespace swimscope::gui
