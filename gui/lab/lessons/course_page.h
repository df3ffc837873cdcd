#pragma once

#include <QCoreApplication>
#include <QString>
#include <vector>

#include "engine/lab/lesson/lesson.h"

namespace swimscope::gui {

/// Writes lessons as one HTML document that loads nothing else. Its style sheet and script are in
/// resources/course. Step S of lesson L has the anchor "L.S".
class CoursePage {
    Q_DECLARE_TR_FUNCTIONS(CoursePage)

public:
    /// Returns the staged lessons in the UI language. Omits the exercises, which need the
    /// simulator. GUI thread only.
    static QString toHtml(const std::vector<lab::Lesson>& lessons);

private:
    static QString formatContents(const std::vector<lab::Lesson>& lessons);
    static QString formatStep(const std::vector<lab::Lesson>& lessons, std::size_t lessonIndex,
                              std::size_t stepIndex);
    static QString formatQuestion(const lab::Step& step);
};

}  // namespace swimscope::gui
