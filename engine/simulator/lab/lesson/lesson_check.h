#pragma once

#include <vector>

#include "engine/simulator/lab/lesson/lesson.h"

namespace swimscope::lab {

/// Returns the mistakes of an author that do not keep a lesson from opening: a question without
/// exactly one correct choice, and a solution that is not offered or does not solve its exercise.
/// Runs the solution for up to two virtual minutes after its last action.
std::vector<base::Phrase> findLessonMistakes(const Lesson& lesson);

}  // namespace swimscope::lab
