#include "gui/lab/lessons/lesson_handout.h"

#include <QBuffer>
#include <QImage>
#include <QLocale>
#include <QPainter>

#include "gui/lab/lessons/lesson_labels.h"
#include "gui/lab/lessons/lesson_painter.h"
#include "gui/lab/lessons/lesson_text.h"
#include "gui/widgets/style/theme.h"

namespace swimscope::gui {

namespace {

constexpr const char* kHandoutPage = R"(<!DOCTYPE html>
<html lang="%1">
<meta charset="utf-8">
<meta name="viewport" content="width=device-width, initial-scale=1">
<title>%2</title>
<style>
body { font: 18px/1.5 sans-serif; max-width: 46em; margin: 2em auto; padding: 0 1em; }
section { margin-bottom: 2.5em; break-inside: avoid; }
img { width: 100%; border: 1px solid lightgray; border-radius: 6px; }
summary { cursor: pointer; }
</style>
<h1>%2</h1>
%3</html>
)";

QString renderStepAsBase64(const sim::LessonStep& step) {
    QImage image(kLessonCanvas * 1.5, QImage::Format_RGB32);
    QPainter painter(&image);
    paintLessonStep(painter, image.rect(), Theme::light(), step, step.scene.at);
    painter.end();
    QBuffer png;
    image.save(&png, "PNG");
    return QString::fromLatin1(png.data().toBase64());
}

}  // namespace

QString LessonHandout::toHtml(const sim::Script& script) {
    const auto escape = [](const sim::Translations& text) {
        return LessonText::localize(text).toHtmlEscaped();
    };
    QString body;
    int number = 0;
    for (const sim::LessonStep& step : script.steps) {
        body += QStringLiteral(
                    "<section>\n<img alt=\"%1\" src=\"data:image/png;base64,%2\">\n<p><b>%3.</b> "
                    "%4</p>\n")
                    .arg(LessonLabels(step).describePicture().toHtmlEscaped(),
                         renderStepAsBase64(step), QString::number(++number), escape(step.text));
        QString choices;
        for (const sim::LessonStep::Choice& choice : step.choices) {
            choices += QStringLiteral("<li>%1</li>").arg(escape(choice.text));
        }
        if (!choices.isEmpty()) {
            body +=
                QStringLiteral(
                    "<ul>%1</ul>\n<details><summary>%2</summary><b>%3</b><br>%4</details>\n")
                    .arg(choices, tr("Show answer"), LessonText::findAnswer(step).toHtmlEscaped(),
                         escape(step.explanation));
        }
        body += QLatin1String("</section>\n");
    }
    return QString::fromLatin1(kHandoutPage)
        .arg(QLocale().bcp47Name(), LessonText::formatTitle(script).toHtmlEscaped(), body);
}

}  // namespace swimscope::gui
