#include "gui/lab/lessons/lesson_text.h"

#include <QLocale>
#include <QRegularExpression>
#include <QStringList>
#include <cstdlib>

#include "gui/lab/timeline/time_text.h"
#include "gui/models/common/text_format.h"
#include "gui/models/lab/lab_model.h"

namespace swimscope::gui {

namespace {

template <typename... Cases>
struct AssertionVisitor : Cases... {
    using Cases::operator()...;
};
template <typename... Cases>
AssertionVisitor(Cases...) -> AssertionVisitor<Cases...>;

/// Chinese puts a space next to Latin text but not between Han characters. A translated template
/// cannot know which of the two an argument will be, so the extra spaces are removed afterward.
QString removeSpacesBetweenHan(QString text) {
    static const QRegularExpression blank(QStringLiteral("(?<=\\p{Han}) (?=\\p{Han})"));
    return text.remove(blank);
}

}  // namespace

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

QString LessonText::formatNames(const LabModel& model, const std::vector<sim::HostId>& hosts) {
    if (hosts.empty()) {
        return tr("everybody");
    }
    QStringList names;
    for (const sim::HostId host : hosts) {
        names << model.nodeName(host);
    }
    return TextFormat::list(names);
}

QString LessonText::formatAssertion(const LabModel& model, const sim::ScriptAssertion& assertion) {
    return removeSpacesBetweenHan(std::visit(
        AssertionVisitor{
            [](const sim::Converged& check) {
                return check.expected ? tr("Everybody lists exactly those that run")
                                      : tr("Not everybody lists exactly those that run");
            },
            [&model](const sim::StateReported& check) {
                if (!check.state && check.observers.empty()) {
                    return tr("Nobody lists %1").arg(model.nodeName(check.subject));
                }
                if (!check.state) {
                    return tr("%1 is not listed by %2")
                        .arg(model.nodeName(check.subject), formatNames(model, check.observers));
                }
                return tr("%1 is %2 for %3")
                    .arg(model.nodeName(check.subject), TextFormat::stateLabel(*check.state),
                         formatNames(model, check.observers));
            },
            [&model](const sim::StateEverReported& check) {
                const QString pattern =
                    check.expected ? tr("%1 was %2 for a time") : tr("%1 was never %2");
                return pattern.arg(model.nodeName(check.subject),
                                   TextFormat::stateLabel(check.state));
            },
            [&model](const sim::MetaKnown& check) {
                return tr("%1 knows the metadata of %2: \"%3\"")
                    .arg(formatNames(model, check.observers), model.nodeName(check.subject),
                         TextFormat::text(check.meta));
            },
            [](const sim::FalseDeathsAtMost& check) {
                return check.count == 0 ? tr("Nobody that runs was declared dead")
                                        : tr("Deaths declared of nodes that run: at most %n",
                                             nullptr, static_cast<int>(check.count));
            },
            [](const sim::FalseDeathsAtLeast& check) {
                return tr("Deaths declared of nodes that run: at least %n", nullptr,
                          static_cast<int>(check.count));
            },
            [&model](const sim::IncarnationKnown& check) {
                return tr("%1 knows %2 at incarnation %3")
                    .arg(formatNames(model, check.observers), model.nodeName(check.subject),
                         QString::number(check.incarnation));
            },
            [&model](const sim::FirstSuspectedBy& check) {
                return tr("%1 was the first to probe %2 in vain")
                    .arg(model.nodeName(check.by), model.nodeName(check.subject));
            },
            [&model](const sim::NacksReceived& check) {
                return tr("%1 of %2 helpers sent a nack about %3")
                    .arg(QString::number(check.received), QString::number(check.expected),
                         model.nodeName(check.subject));
            },
            [&model](const sim::HealthWithin& check) {
                const QString pattern = check.max > check.min
                                            ? tr("The health score of %1 is %2 or more")
                                            : tr("The health score of %1 is %2");
                return pattern.arg(model.nodeName(check.subject), QString::number(check.min));
            },
            [&model](const sim::Running& check) {
                return tr("%1 runs").arg(model.nodeName(check.subject));
            },
            [&model](const sim::MessageReached& check) {
                return tr("%1 got the message \"%2\"")
                    .arg(formatNames(model, check.hosts), TextFormat::text(check.text));
            },
        },
        assertion));
}

std::size_t LessonText::parseLineNumber(const std::string& problem) {
    constexpr std::string_view kHead = "line ";
    return problem.starts_with(kHead)
               ? std::strtoull(problem.c_str() + kHead.size(), nullptr, /*base=*/10)
               : 0;
}

QString LessonText::formatTranscript(const LabModel& model, const sim::Script& script) {
    QStringList lines{localize(script.title), QString()};
    for (const sim::ScriptEntry& entry : script.entries) {
        const QString at = entry.trigger ? tr("When %1 is %2")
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
        } else if (const auto* check = std::get_if<sim::ScriptAssertion>(&entry.content)) {
            lines << tr("%1  Checked: %2").arg(at, formatAssertion(model, *check));
        }
    }
    for (const sim::ScriptEntry& entry : script.finalAssertions) {
        if (const auto* check = std::get_if<sim::ScriptAssertion>(&entry.content)) {
            lines << tr("At the end: %1").arg(formatAssertion(model, *check));
        }
    }
    if (script.task) {
        lines << tr("Now you: %1").arg(localize(script.task->text));
    }
    return lines.join(QLatin1Char('\n'));
}

}  // namespace swimscope::gui
