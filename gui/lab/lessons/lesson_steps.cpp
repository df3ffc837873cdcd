#include "gui/lab/lessons/lesson_steps.h"

#include <algorithm>

namespace swimscope::gui {

namespace {

/// Returns the kind of timeline mark recorded when a node is reported in `state`.
sim::TimelineMarkKind markKindForState(swim::State state) {
    switch (state) {
        case swim::State::Suspect:
            return sim::TimelineMarkKind::Suspected;
        case swim::State::Dead:
            return sim::TimelineMarkKind::Died;
        case swim::State::Left:
            return sim::TimelineMarkKind::Left;
        case swim::State::Alive:
        case swim::State::Unknown:
            break;
    }
    return sim::TimelineMarkKind::Refuted;
}

base::Instant findTriggerTime(const sim::ScriptEntry& entry,
                              const std::vector<sim::TimelineMark>* marks) {
    if (marks == nullptr) {
        return kNotTriggered;
    }
    const auto found =
        std::find_if(marks->begin(), marks->end(), [&entry](const sim::TimelineMark& mark) {
            return mark.at >= entry.at && mark.host == entry.trigger->host &&
                   mark.kind == markKindForState(entry.trigger->state);
        });
    return found == marks->end() ? kNotTriggered : found->at;
}

}  // namespace

void resolveStepTimes(std::vector<LessonStep>& steps, const std::vector<sim::TimelineMark>* marks) {
    for (LessonStep& step : steps) {
        step.at = step.entry->trigger ? findTriggerTime(*step.entry, marks) : step.entry->at;
    }
    std::stable_sort(steps.begin(), steps.end(),
                     [](const LessonStep& a, const LessonStep& b) { return a.at < b.at; });
}

}  // namespace swimscope::gui
