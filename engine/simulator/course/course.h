#pragma once

#include <functional>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "engine/simulator/course/catalog.h"
#include "engine/simulator/lab/experiment/experiment.h"
#include "engine/simulator/lab/play/player.h"

namespace swimscope::course {

/// The lab behind one JSON function, which the page in resources/course calls as WebAssembly.
/// Single-threaded; reads no clock.
///
/// A request is an object with a `command` and its arguments:
///
///     start language messages lessons    Returns the contents and the texts of the page.
///     listParameters settings experiment    Returns the fields of the free lab, or of the
///                                           experiment with that index.
///     openLesson index, openLab settings
///     showStep index, showExercise, explore, forward, back, choose index, hint, solution
///     play isPlaying, step, speed value, select index, act index, undo
///     draw elapsed width height isAnimated    Advances, and returns the picture and the controls.
///     startExperiment index settings, advanceExperiment, drawExperiment width height
///     hashLesson index                   Returns the trace hash of `swimscope-node simulate`.
///
/// An index is zero-based, `elapsed` is in milliseconds, and sizes are in CSS pixels. `settings` is
/// {protocol: index, values: {key: integer}}, as in lab::FreeLabSettings.
class Course {
public:
    using MeasureFunction = std::function<double(const std::string&, lab::Font)>;

    explicit Course(MeasureFunction measureText);
    Course(const Course&) = delete;
    Course& operator=(const Course&) = delete;

    /// Returns a JSON object. After a failure, its only member is the translated `error`.
    std::string handle(std::string_view request);

private:
    using Response = base::Result<json::Value>;

    Response dispatch(const json::Value& request);
    /// Runs a command that has no response.
    base::Status control(const json::Value& request);
    json::Value start(const json::Value& request);
    json::Value describeLesson(const json::Value& file) const;
    json::Value listParameters(const json::Value& request) const;
    base::Result<lab::Lesson> loadLesson(const json::Value& request) const;
    Response hashLesson(const json::Value& request) const;
    base::Status open(base::Result<lab::Lesson> lesson);
    base::Status act(const json::Value& request);
    base::Status startExperiment(const json::Value& request);

    json::Value draw(const json::Value& request);
    json::Value describePrompt() const;
    json::Value describeLab(const lab::SceneLayout& layout) const;
    json::Value drawExperiment(const json::Value& request) const;

    MeasureFunction m_measureText;
    Catalog m_catalog;
    lab::Locale m_locale;
    std::vector<std::string> m_lessonSources;
    lab::Player m_player;
    std::optional<lab::Experiment> m_experiment;
};

}  // namespace swimscope::course
