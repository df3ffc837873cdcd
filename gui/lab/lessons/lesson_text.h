#pragma once

#include <QCoreApplication>
#include <QString>

#include "engine/lab/lesson/lesson.h"

namespace swimscope::gui {

/// Formats lesson script content in the UI language.
class LessonText {
    Q_DECLARE_TR_FUNCTIONS(LessonText)

public:
    /// Returns the text for the UI language, falling back to English.
    static QString localize(const lab::Translations& texts);
    /// Returns the title with the estimated duration, such as "The probe (3 min)".
    static QString formatTitle(const lab::Lesson& lesson);
    /// Returns the correct choice of a question.
    static QString findAnswer(const lab::Step& step);
};

}  // namespace swimscope::gui
