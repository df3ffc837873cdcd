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
    /// Describes an assertion, for example "n-0003 is suspect for everybody".
    static QString formatAssertion(const LabModel& model, const sim::ScriptAssertion& assertion);
    /// Returns the line number of a lab error of the form "line 12: ...", or 0 if it has none.
    static std::size_t parseLineNumber(const std::string& problem);
    /// Formats the whole script as readable text, with times, captions, questions and assertions.
    static QString formatTranscript(const LabModel& model, const sim::Script& script);

private:
    static QString formatNames(const LabModel& model, const std::vector<sim::HostId>& hosts);
};

}  // namespace swimscope::gui
