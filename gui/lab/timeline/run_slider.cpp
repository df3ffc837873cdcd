#include "gui/lab/timeline/run_slider.h"

#include <QCoreApplication>
#include <QLocale>
#include <algorithm>
#include <limits>
#include <memory>
#include <utility>

#include "gui/lab/timeline/time_text.h"
#include "gui/models/lab/lab_model.h"

namespace swimscope::gui {
namespace {

using RunMarks = std::shared_ptr<const std::vector<sim::TimelineMark>>;

class RunSlider {
    Q_DECLARE_TR_FUNCTIONS(RunSlider)
};

int toSliderValue(base::Instant at) {
    return static_cast<int>(std::min<double>(base::toMilliseconds(at.time_since_epoch()),
                                             std::numeric_limits<int>::max()));
}

base::Instant toRunTime(int value) {
    return base::Instant(std::chrono::milliseconds(value));
}

Glyph markGlyph(sim::TimelineMarkKind kind) {
    switch (kind) {
        case sim::TimelineMarkKind::Started:
            return Glyph::Alive;
        case sim::TimelineMarkKind::Refuted:
            return Glyph::Ok;
        case sim::TimelineMarkKind::Suspected:
            return Glyph::Suspect;
        case sim::TimelineMarkKind::Killed:
        case sim::TimelineMarkKind::Died:
            return Glyph::Dead;
        case sim::TimelineMarkKind::Leaving:
        case sim::TimelineMarkKind::Left:
            return Glyph::Left;
        case sim::TimelineMarkKind::OtherFault:
            return Glyph::Warning;
        case sim::TimelineMarkKind::Message:
            break;
    }
    return Glyph::Notice;
}

/// The range is the planned length of the run. It grows in steps, so that the slider does not
/// rescale continuously.
void showRunTime(TimeSlider& slider, const sim::LabFrame& frame) {
    const base::Instant known = std::max(frame.end, frame.now);
    base::Instant end(std::chrono::seconds(60));
    if (frame.script != nullptr) {
        end = std::max(base::Instant(frame.script->duration), toRunTime(1000));
    }
    while (end < known) {
        end += end.time_since_epoch() / 2;
    }
    slider.setSpans({{0, toSliderValue(known)}});
    slider.showValue(toSliderValue(frame.now), toSliderValue(end));
}

void showRunMarks(TimeSlider& slider, const LabModel& model, const RunMarks& marks) {
    std::vector<TimeSlider::Mark> glyphs;
    if (marks != nullptr) {
        for (const sim::TimelineMark& mark : *marks) {
            glyphs.push_back({toSliderValue(mark.at), markGlyph(mark.kind)});
        }
    }
    slider.setMarks(std::move(glyphs), [&model, marks](std::size_t index) {
        return TimeText::formatTime((*marks)[index].at) + QStringLiteral("  ") +
               TimeText::formatMark(model, (*marks)[index]);
    });
}

}  // namespace

TimeSlider* makeRunSlider(LabModel& model, std::function<TimeRequests::Unit()> stepUnit,
                          QWidget* parent) {
    auto* slider =
        new TimeSlider([](int value) { return TimeText::formatTime(toRunTime(value)); }, parent);
    slider->setObjectName(QStringLiteral("labTimeSlider"));
    slider->setAccessibleName(RunSlider::tr("Timeline"));
    slider->setTracking(false);
    slider->setTickFormat(
        [](int value) { return RunSlider::tr("%1 s").arg(QLocale().toString(value / 1000.0)); });

    auto showFrame = [slider, &model, marks = RunMarks()]() mutable {
        showRunTime(*slider, model.frame());
        if (std::exchange(marks, model.frame().marks) != model.frame().marks) {
            showRunMarks(*slider, model, marks);
        }
    };
    showFrame();
    QObject::connect(&model, &LabModel::frameChanged, slider, showFrame);
    QObject::connect(slider, &TimeSlider::valueChanged, &model,
                     [&model](int value) { TimeRequests(model).seek(toRunTime(value)); });
    QObject::connect(slider, &TimeSlider::markClicked, &model, [&model](std::size_t index) {
        TimeRequests(model).seek(model.frame().marks->at(index).at);
    });
    QObject::connect(slider, &TimeSlider::endRequested, &model,
                     [&model] { TimeRequests(model).seekToEnd(); });
    QObject::connect(slider, &TimeSlider::playRequested, &model,
                     [&model] { TimeRequests(model).toggleRunning(); });
    const auto step = [&model, stepUnit = std::move(stepUnit)](TimeSlider::Step size,
                                                               bool forward) {
        TimeRequests requests(model);
        const auto unit =
            size == TimeSlider::Step::Page ? TimeRequests::Unit::ProbePeriod : stepUnit();
        if (size == TimeSlider::Step::Second) {
            requests.seek(model.frame().now + std::chrono::seconds(forward ? 1 : -1));
        } else if (forward) {
            requests.stepForward(unit);
        } else {
            requests.stepBack(unit);
        }
    };
    QObject::connect(slider, &TimeSlider::stepRequested, &model, step);
    return slider;
}

}  // namespace swimscope::gui
