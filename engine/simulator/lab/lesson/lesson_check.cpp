#include "engine/simulator/lab/lesson/lesson_check.h"

#include <algorithm>

#include "engine/simulator/lab/run/run.h"
#include "engine/simulator/sim/script/fault_text.h"

namespace swimscope::lab {

std::vector<base::Phrase> findLessonMistakes(const Lesson& lesson) {
    std::vector<base::Phrase> mistakes;
    for (const Step& step : lesson.steps) {
        const auto correct = std::ranges::count(step.choices, true, &Step::Choice::isCorrect);
        if (!step.choices.empty() && correct != 1) {
            mistakes.push_back(base::phrase("line {0}: expected one correct choice", step.line));
        }
    }
    if (!lesson.exercise || lesson.exercise->solution.empty()) {
        return mistakes;
    }
    const auto format = [](const auto& item) {
        return sim::formatFault(item.fault, sim::defaultHostName);
    };
    for (const Action& action : lesson.exercise->solution) {
        if (std::ranges::count(lesson.exercise->offers, format(action), format) == 0) {
            mistakes.push_back(base::phrase(
                "the exercise does not offer \"{0}\", which its solution uses", format(action)));
        }
    }
    if (!solvesExercise(lesson, lesson.exercise->solution)) {
        mistakes.push_back(base::phrase("the solution does not solve the exercise"));
    }
    return mistakes;
}

}  // namespace swimscope::lab
