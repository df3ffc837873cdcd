#pragma once

#include <QCoreApplication>
#include <QString>

#include "engine/sim/frame/lab_frame.h"

namespace swimscope::gui {

/// Formats lesson script content in the UI language.
class LessonText {
    Q_DECLARE_TR_FUNCTIONS(LessonText)

public:
    /// Returns the text for the UI language, falling back to English.
    static QString localize(const sim::Translations& texts);
    /// Returns the title with the estimated duration, such as "The probe (3 min)".
    static QString formatTitle(const sim::Script& script);
    /// Returns the correct choice of a question.
    static QString findAnswer(const sim::LessonStep& step);
};

}  // namespace swimscope::gui
