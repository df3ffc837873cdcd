#include "engine/simulator/lab/lesson/lesson.h"

#include <algorithm>

namespace swimscope::lab {

int estimateMinutes(const Lesson& lesson) {
    if (lesson.steps.empty()) {
        return 0;
    }
    int seconds = lesson.exercise ? 60 : 0;
    for (const Step& step : lesson.steps) {
        seconds += step.choices.empty() ? 15 : 40;
    }
    return std::max(1, (seconds + 30) / 60);
}

}  // namespace swimscope::lab
