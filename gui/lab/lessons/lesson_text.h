#pragma once

#include <QCoreApplication>
#include <QString>

#include "engine/sim/frame/lab_frame.h"

namespace swimscope::gui {

class LabModel;

/// Formats lesson script content in the UI language.
class LessonText {
    Q_DECLARE_TR_FUNCTIONS(LessonText)

public:
    /// Returns the text for the UI language, falling back to English.
    static QString localize(const sim::Translations& texts);
    /// Formats the captions, questions and exercise of a script as readable text.
    static QString formatTranscript(const LabModel& model, const sim::Script& script);
};

}  // namespace swimscope::gui
