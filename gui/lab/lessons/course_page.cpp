#include "gui/lab/lessons/course_page.h"

#include <QFile>
#include <QLocale>
#include <algorithm>

#include "gui/lab/lessons/lesson_text.h"
#include "gui/lab/picture/scene_labels.h"
#include "gui/lab/picture/scene_svg.h"

namespace swimscope::gui {

namespace {

constexpr const char* kCourseDocument = R"(<!DOCTYPE html>
<html lang="%1">
<meta charset="utf-8">
<meta name="viewport" content="width=device-width, initial-scale=1">
<link rel="icon" href="data:,">
<title>%2</title>
<style>
%3</style>
%4<script>
%5</script>
</html>
)";

constexpr const char* kCourseStep = R"(<section id="%1">
<header><a href="#contents">%2</a><h2>%3</h2><span>%4</span><a href="#%1">%5</a></header>
%6
<div class="text">%7</div>
<nav>%8</nav>
</section>
)";

QString readCourseResource(const char* name) {
    QFile file(QLatin1String(":/swimscope/course/") + QLatin1String(name));
    return file.open(QIODevice::ReadOnly) ? QString::fromUtf8(file.readAll()) : QString();
}

QString escapeLessonText(const lab::Translations& text) {
    return LessonText::localize(text).toHtmlEscaped();
}

QString makeAnchor(std::size_t lessonIndex, std::size_t stepIndex) {
    return QStringLiteral("%1.%2").arg(lessonIndex + 1).arg(stepIndex + 1);
}

QString makeLink(const char* relation, const QString& anchor, const QString& text) {
    return QStringLiteral(R"(<a rel="%1" href="#%2">%3</a>)")
        .arg(QLatin1String(relation), anchor, text);
}

QString formatCoursePicture(const lab::Step& step) {
    return QStringLiteral(R"(<div class="picture" role="img" aria-label="%1">%2%3</div>)")
        .arg(QString::fromStdString(
                 lab::PictureLabels(step.scene, step.display, translateToUtf8).summarizePicture())
                 .toHtmlEscaped(),
             renderSceneAsSvg(step.scene, step.display, lab::Canvas::Wide),
             renderSceneAsSvg(step.scene, step.display, lab::Canvas::Tall));
}

/// Returns the picture of the first lesson that has the most labeled packets.
QString formatCourseCover(const std::vector<lab::Lesson>& lessons) {
    if (lessons.empty() || lessons.front().steps.empty()) {
        return {};
    }
    const auto countPackets = [](const lab::Step& step) { return step.scene.focus.size(); };
    return formatCoursePicture(*std::ranges::max_element(lessons.front().steps, {}, countPackets));
}

}  // namespace

QString CoursePage::toHtml(const std::vector<lab::Lesson>& lessons) {
    QString body;
    for (std::size_t lesson = 0; lesson < lessons.size(); ++lesson) {
        for (std::size_t step = 0; step < lessons[lesson].steps.size(); ++step) {
            body += formatStep(lessons, lesson, step);
        }
    }
    // The contents are last, so that the style sheet can hide them when a step is the target.
    body += formatContents(lessons);
    return QString::fromLatin1(kCourseDocument)
        .arg(QLocale().bcp47Name(), tr("SWIM and memberlist, step by step"),
             readCourseResource("course.css"), body, readCourseResource("course.js"));
}

QString CoursePage::formatContents(const std::vector<lab::Lesson>& lessons) {
    QString html = QStringLiteral("<main id=\"contents\">\n<h1>%1</h1>\n%2\n<p>%3</p>\n")
                       .arg(tr("SWIM and memberlist, step by step"), formatCourseCover(lessons),
                            tr("Each picture is one moment of a simulated cluster. Use the buttons "
                               "or the arrow keys to move between steps. The exercises and the "
                               "free lab are in the Swimscope application."));
    for (std::size_t i = 0; i < lessons.size(); ++i) {
        if (i == 0 || lessons[i].part != lessons[i - 1].part) {
            html += QStringLiteral("%1<h2>%2</h2>\n<ol start=\"%3\">\n")
                        .arg(QLatin1String(i == 0 ? "" : "</ol>\n"),
                             escapeLessonText(lessons[i].part), QString::number(i + 1));
        }
        html += QStringLiteral("<li><a href=\"#%1\">%2</a></li>\n")
                    .arg(makeAnchor(i, 0), escapeLessonText(lessons[i].title));
    }
    return html + QStringLiteral("</ol>\n<nav>%1</nav>\n</main>\n")
                      .arg(makeLink("next", makeAnchor(0, 0), tr("Start")));
}

QString CoursePage::formatStep(const std::vector<lab::Lesson>& lessons, std::size_t lessonIndex,
                               std::size_t stepIndex) {
    const lab::Lesson& lesson = lessons[lessonIndex];
    const lab::Step& step = lesson.steps[stepIndex];
    const QString contents = QStringLiteral("contents");
    QString previous = contents;
    if (stepIndex > 0) {
        previous = makeAnchor(lessonIndex, stepIndex - 1);
    } else if (lessonIndex > 0) {
        previous = makeAnchor(lessonIndex - 1, lessons[lessonIndex - 1].steps.size() - 1);
    }
    QString next = makeLink("next", contents, tr("Contents"));
    if (stepIndex + 1 < lesson.steps.size()) {
        next = makeLink("next", makeAnchor(lessonIndex, stepIndex + 1), tr("Continue"));
    } else if (lessonIndex + 1 < lessons.size()) {
        next = makeLink("next", makeAnchor(lessonIndex + 1, 0), tr("Next lesson"));
    }
    return QString::fromLatin1(kCourseStep)
        .arg(makeAnchor(lessonIndex, stepIndex), tr("Contents"),
             QStringLiteral("%1. %2").arg(QString::number(lessonIndex + 1),
                                          escapeLessonText(lesson.title)),
             SceneLabels::nameProtocol(step.scene.protocol),
             tr("Step %1 of %2").arg(stepIndex + 1).arg(lesson.steps.size()),
             formatCoursePicture(step),
             QStringLiteral("<p>%1</p>").arg(escapeLessonText(step.text)) + formatQuestion(step),
             makeLink("prev", previous, tr("Back")) + next);
}

QString CoursePage::formatQuestion(const lab::Step& step) {
    if (step.choices.empty()) {
        return {};
    }
    QString buttons;
    for (const lab::Step::Choice& choice : step.choices) {
        buttons += QStringLiteral(R"(<button%1 data-result="%2">%3</button>)")
                       .arg(QLatin1String(choice.isCorrect ? R"( class="correct")" : ""),
                            choice.isCorrect ? tr("Correct.") : tr("Incorrect."),
                            escapeLessonText(choice.text));
    }
    return QStringLiteral(
               R"(<div class="choices">%1</div><p class="answer" role="status" hidden><b></b> %2</p>)")
        .arg(buttons, escapeLessonText(step.explanation));
}

}  // namespace swimscope::gui
