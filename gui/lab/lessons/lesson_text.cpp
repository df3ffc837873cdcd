#include "gui/lab/lessons/lesson_text.h"

#include <QLocale>
#include <QStringList>

#include "gui/lab/timeline/time_text.h"
#include "gui/models/common/text_format.h"
#include "gui/models/lab/lab_model.h"

namespace swimscope::gui {

QString LessonText::localize(const sim::Translations& texts) {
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

QString LessonText::formatTranscript(const LabModel& model, const sim::Script& script) {
    QStringList lines{localize(script.title), QString()};
    for (const sim::ScriptEntry& entry : script.entries) {
        const QString at = entry.trigger ? tr("When %1 becomes %2")
                                               .arg(model.nodeName(entry.trigger->host),
                                                    TextFormat::stateLabel(entry.trigger->state))
                                         : TimeText::formatTime(entry.at);
        if (const auto* caption = std::get_if<sim::Caption>(&entry.content)) {
            lines << tr("%1  %2").arg(at, localize(caption->text));
        } else if (const auto* question = std::get_if<sim::Prediction>(&entry.content)) {
            lines << tr("%1  Question: %2").arg(at, localize(question->text));
            for (const sim::Prediction::Choice& choice : question->choices) {
                lines << tr("    - %1").arg(localize(choice.text));
                if (const QString because = localize(choice.explanation); !because.isEmpty()) {
                    lines << tr("      %1").arg(because);
                }
            }
        }
    }
    if (script.task) {
        lines << tr("Exercise: %1").arg(localize(script.task->text));
    }
    return lines.join(QLatin1Char('\n'));
}

}  // namespace swimscope::gui
