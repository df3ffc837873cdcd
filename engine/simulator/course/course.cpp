#include "engine/simulator/course/course.h"

#include <algorithm>

#include "engine/simulator/course/json_fields.h"
#include "engine/simulator/course/shape_json.h"
#include "engine/simulator/lab/experiment/experiment_plot.h"
#include "engine/simulator/lab/lesson/lesson_reader.h"
#include "engine/simulator/lab/lesson/lesson_stage.h"
#include "engine/simulator/lab/play/action_list.h"
#include "engine/simulator/lab/play/action_text.h"
#include "engine/simulator/lab/play/free_lab.h"

namespace swimscope::course {

namespace {

using base::phrase;

constexpr std::size_t kMaxRequestDepth = 8;
/// A few milliseconds of work.
constexpr std::uint64_t kExperimentEventsPerRequest = 2'000;
constexpr lab::Font kPlotFont{14};

base::Error rejectRequest(const json::Value& request) {
    return {phrase("Invalid request: {0}", json::write(request))};
}

/// Returns 0 for a missing number, and INT32_MAX, which no command accepts, for an invalid one.
std::uint32_t readNumber(const json::Value& value) {
    if (value.type == json::Type::Null) {
        return 0;
    }
    const auto number = static_cast<std::uint64_t>(value.toInteger().value_or(-1));
    return static_cast<std::uint32_t>(std::min<std::uint64_t>(number, INT32_MAX));
}

lab::Size readSize(const json::Value& request) {
    return {request.at("width").toDouble().value_or(0),
            request.at("height").toDouble().value_or(0)};
}

lab::FreeLabSettings readSettings(const json::Value& request) {
    lab::FreeLabSettings settings;
    const std::size_t protocol = readNumber(request.at("settings/protocol"));
    if (protocol < std::size(sim::kProtocols)) {
        settings.protocol = sim::kProtocols[protocol];
    }
    for (const json::Value& value : request.at("settings/values").children) {
        settings.values[value.key] = static_cast<int>(readNumber(value));
    }
    return settings;
}

/// The page has no buttons for the actions on the cluster, so its list includes them.
std::vector<lab::ActionGroup> listPageActions(const lab::Playback& playback) {
    std::vector<lab::ActionGroup> groups = lab::listActions(playback);
    groups.push_back({{}, {sim::AddHost{}, sim::Heal{}}});
    return groups;
}

}  // namespace

Course::Course(MeasureFunction measureText) : m_measureText(std::move(measureText)) {
    m_locale.translate = [this](const base::Phrase& text) { return m_catalog.translate(text); };
}

std::string Course::handle(std::string_view request) {
    const Response response =
        dispatch(json::parse(request, kMaxRequestDepth).value_or(json::Value()));
    if (!response) {
        return json::write(makeObject({{"error", m_catalog.translate(response.error().phrase())}}));
    }
    return json::write(*response);
}

Course::Response Course::dispatch(const json::Value& request) {
    const std::string& command = request.at("command").text;
    if (command == "start") {
        return start(request);
    }
    if (command == "listParameters") {
        return listParameters(request);
    }
    if (command == "hashLesson") {
        return hashLesson(request);
    }
    if (command == "draw") {
        return draw(request);
    }
    if (command == "advanceExperiment" && m_experiment) {
        return makeObject({{"isFinished", m_experiment->advance(kExperimentEventsPerRequest)}});
    }
    if (command == "drawExperiment" && m_experiment) {
        return drawExperiment(request);
    }
    if (const base::Status status = control(request); !status) {
        return status.error();
    }
    return makeObject();
}

base::Status Course::control(const json::Value& request) {
    const std::string& command = request.at("command").text;
    const std::uint32_t index = readNumber(request.at("index"));
    base::Status status;
    if (command == "openLesson") {
        status = open(loadLesson(request));
    } else if (command == "openLab") {
        status = open(lab::makeFreeLab(readSettings(request)));
    } else if (command == "startExperiment") {
        status = startExperiment(request);
    } else if (command == "choose") {
        status = m_player.choose(index);
    } else if (command == "act") {
        status = act(request);
    } else if (command == "showStep") {
        m_player.showStep(index);
    } else if (command == "showExercise") {
        m_player.showExercise();
    } else if (command == "explore") {
        m_player.showFreeLab();
    } else if (command == "forward") {
        m_player.goForward();
    } else if (command == "back") {
        m_player.goBack();
    } else if (command == "hint") {
        m_player.showHint();
    } else if (command == "solution") {
        m_player.playSolution();
    } else if (command == "play") {
        m_player.playback().setPlaying(request.at("isPlaying").text == "true");
    } else if (command == "step") {
        m_player.playback().step();
    } else if (command == "undo" && m_player.mode() == lab::Player::Mode::FreeLab) {
        m_player.playback().undo();
    } else if (command == "speed") {
        m_player.playback().setSpeed(readNumber(request.at("value")));
    } else if (command == "select") {
        m_player.select({index + 1});
    } else {
        status = rejectRequest(request);
    }
    return status;
}

json::Value Course::start(const json::Value& request) {
    m_catalog = Catalog(request.at("messages"));
    m_locale.language = request.at("language").text;
    m_lessonSources.clear();
    std::vector<json::Value> lessons;
    for (const json::Value& file : request.at("lessons").children) {
        m_lessonSources.push_back(file.at("source").text);
        lessons.push_back(describeLesson(file));
    }
    std::vector<json::Value> experiments;
    for (const lab::ExperimentKind kind : lab::kExperimentKinds) {
        const lab::ExperimentInfo info = lab::describeExperiment(kind);
        experiments.push_back(
            makeObject({{"id", lab::kExperimentKeywords[experiments.size()]},
                        {"title", m_catalog.translate(info.title)},
                        {"method", m_catalog.translate(info.method)},
                        {"assignment", m_catalog.translate(info.assignment)},
                        {"result", m_catalog.translate(info.resultLabel)},
                        {"parameter", m_catalog.translate(info.parameterLabel)}}));
    }
    std::vector<std::string> protocols;
    for (const sim::Protocol protocol : sim::kProtocols) {
        protocols.push_back(m_catalog.translate(lab::nameProtocol(protocol)));
    }
    json::Value speeds = makeObject();
    speeds.add(std::to_string(lab::Playback::kSlowMotion),
               toJson(m_catalog.translate(phrase("Slow motion"))));
    for (const std::uint32_t speed : lab::kSpeeds) {
        speeds.add(std::to_string(speed), toJson(m_catalog.translate(phrase("{0}× speed", speed))));
    }
    return makeObject({{"texts", m_catalog.listPageTexts()},
                       {"lessons", lessons},
                       {"experiments", experiments},
                       {"protocols", protocols},
                       {"speeds", speeds}});
}

/// An invalid lesson is listed too, and reports its error when it is opened.
json::Value Course::describeLesson(const json::Value& file) const {
    const std::string& id = file.at("id").text;
    const auto parsed = lab::readLesson(file.at("source").text);
    const lab::Lesson lesson = parsed ? *parsed : lab::Lesson();
    const std::string title = m_locale.localize(lesson.title);
    const std::string part = id.starts_with("custom/") ? m_catalog.translate(phrase("Custom"))
                                                       : m_locale.localize(lesson.part);
    json::Value entry = makeObject({{"id", id},
                                    {"title", title.empty() ? id.substr(id.find('/') + 1) : title},
                                    {"part", part},
                                    {"stepCount", lesson.steps.size()}});
    if (const int minutes = lab::estimateMinutes(lesson); minutes > 0) {
        entry.add("duration", toJson(m_catalog.translate(phrase("{0} min", minutes))));
    }
    if (lesson.experiment) {
        entry.add("experiment",
                  toJson(lab::kExperimentKeywords[static_cast<std::size_t>(*lesson.experiment)]));
    }
    return entry;
}

json::Value Course::listParameters(const json::Value& request) const {
    const lab::FreeLabSettings settings = readSettings(request);
    const json::Value& experiment = request.at("experiment");
    const std::size_t index = readNumber(experiment);
    const bool isExperiment =
        experiment.type != json::Type::Null && index < std::size(lab::kExperimentKinds);
    const std::vector<lab::FreeLabParameter> parameters =
        isExperiment ? lab::listExperimentParameters(lab::kExperimentKinds[index], settings)
                     : lab::listFreeLabParameters(settings);
    std::vector<json::Value> fields;
    for (const lab::FreeLabParameter& field : parameters) {
        fields.push_back(
            makeObject({{"key", field.key},
                        {"label", m_catalog.translate(field.label)},
                        {"minimum", field.minimum},
                        {"maximum", field.maximum},
                        {"defaultValue", field.defaultValue},
                        {"disabledReason", m_catalog.translate(field.disabledReason)}}));
    }
    return makeObject({{"parameters", fields}});
}

base::Result<lab::Lesson> Course::loadLesson(const json::Value& request) const {
    const std::size_t index = readNumber(request.at("index"));
    if (index >= m_lessonSources.size()) {
        return rejectRequest(request);
    }
    auto lesson = lab::readLesson(m_lessonSources[index]);
    const base::Status status = lesson ? lab::stageLesson(*lesson) : lesson.error();
    if (!status) {
        return base::Error{phrase("Cannot open lesson: {0}", status.error().text)};
    }
    return lesson;
}

Course::Response Course::hashLesson(const json::Value& request) const {
    const auto lesson = loadLesson(request);
    if (!lesson) {
        return lesson.error();
    }
    lab::Run run(*lesson, lesson->script.cluster.protocol);
    run.advance(base::Instant(lesson->script.duration));
    // A JavaScript number has only 53 bits.
    return makeObject({{"hash", std::to_string(run.cluster().traceHash())}});
}

base::Status Course::open(base::Result<lab::Lesson> lesson) {
    if (!lesson) {
        return lesson.error();
    }
    m_player.openLesson(*std::move(lesson));
    return {};
}

base::Status Course::act(const json::Value& request) {
    std::vector<sim::Fault> actions;
    for (const lab::ActionGroup& group : listPageActions(m_player.playback())) {
        actions.insert(actions.end(), group.actions.begin(), group.actions.end());
    }
    const std::size_t index = readNumber(request.at("index"));
    if (m_player.mode() != lab::Player::Mode::FreeLab || index >= actions.size()) {
        return rejectRequest(request);
    }
    return m_player.playback().apply(actions[index]);
}

base::Status Course::startExperiment(const json::Value& request) {
    const std::size_t index = readNumber(request.at("index"));
    if (index >= std::size(lab::kExperimentKinds)) {
        return rejectRequest(request);
    }
    const auto freeLab = lab::makeFreeLab(readSettings(request));
    if (!freeLab) {
        return freeLab.error();
    }
    m_experiment.emplace(lab::kExperimentKinds[index], freeLab->script.cluster);
    return {};
}

json::Value Course::draw(const json::Value& request) {
    constexpr const char* kModes[] = {"steps", "exercise", "lab"};
    m_player.setAnimated(request.at("isAnimated").text == "true");
    if (m_player.isMoving()) {
        m_player.tick(std::chrono::milliseconds(readNumber(request.at("elapsed"))));
    }
    const lab::Frame frame = m_player.frame();
    const lab::SceneLayout layout(lab::chooseCanvas(readSize(request)), frame.scene.nodes.size());
    const lab::Picture picture =
        lab::buildPicture(layout, frame.scene, frame.display,
                          {frame.now, frame.selection, m_locale.translate, m_measureText});
    const lab::PictureLabels labels(frame.scene, frame.display, m_locale.translate);
    const base::Phrase position =
        phrase("Step {0} of {1}", m_player.stepIndex() + 1, m_player.lesson().steps.size());
    json::Value view =
        makeObject({{"mode", kModes[static_cast<int>(m_player.mode())]},
                    {"stepIndex", m_player.stepIndex()},
                    {"position", m_catalog.translate(position)},
                    {"protocol", m_catalog.translate(lab::nameProtocol(frame.scene.protocol))},
                    {"summary", labels.summarizePicture()},
                    {"isComplete", m_player.isComplete()},
                    {"isDone", m_player.isDone()},
                    {"isMoving", m_player.isMoving()},
                    {"isPlaying", m_player.playback().isPlaying()},
                    {"speed", m_player.playback().speed()}});
    view.add("prompt", describePrompt());
    view.add("picture", writePicture(layout.size(), picture.shapes));
    if (m_player.mode() == lab::Player::Mode::FreeLab) {
        view.add("lab", describeLab(layout));
    }
    return view;
}

json::Value Course::describePrompt() const {
    constexpr const char* kTones[] = {"neutral", "success", "failure"};
    const lab::Prompt prompt = m_player.prompt(m_locale);
    return makeObject({{"text", prompt.text},
                       {"choices", prompt.choices},
                       {"result", prompt.result},
                       {"tone", kTones[static_cast<int>(prompt.tone)]},
                       {"detail", prompt.detail},
                       {"canGoBack", prompt.canGoBack},
                       {"canRetry", prompt.canRetry},
                       {"canShowHint", prompt.canShowHint},
                       {"canPlaySolution", prompt.canPlaySolution},
                       {"canRunExperiment", prompt.canRunExperiment}});
}

json::Value Course::describeLab(const lab::SceneLayout& layout) const {
    const lab::Playback& playback = m_player.playback();
    const lab::Scene& scene = playback.scene();
    std::vector<json::Value> nodes;
    for (lab::HostId host = 1; host <= scene.nodes.size(); ++host) {
        nodes.push_back(makeObject({{"text", scene.node(host).name},
                                    {"x", layout.position(host).x},
                                    {"y", layout.position(host).y},
                                    {"isSelected", host == playback.selection().node}}));
    }
    std::vector<json::Value> actions;
    for (const lab::ActionGroup& group : listPageActions(playback)) {
        std::vector<std::string> texts;
        for (const sim::Fault& fault : group.actions) {
            texts.push_back(lab::nameAction(fault, scene, m_locale.translate));
        }
        actions.push_back(
            makeObject({{"title", m_catalog.translate(group.title)}, {"texts", texts}}));
    }
    return makeObject({{"nodes", nodes},
                       {"actions", actions},
                       {"canUndo", !playback.run().appliedActions().empty()}});
}

json::Value Course::drawExperiment(const json::Value& request) const {
    const lab::Size size = readSize(request);
    const std::vector<lab::Shape> plot =
        lab::buildPlot(*m_experiment, size, kPlotFont,
                       {.translate = m_locale.translate, .measureText = m_measureText});
    std::vector<std::vector<std::string>> rows;
    for (const lab::ExperimentPoint& point : m_experiment->points()) {
        std::string mean;
        std::string range;
        if (const auto summary = point.summarize()) {
            mean = base::formatFixed(summary->mean, 2);
            range = base::formatFixed(summary->minimum, 2) + "–" +
                    base::formatFixed(summary->maximum, 2);
        }
        rows.push_back({std::to_string(point.value), mean, range});
    }
    return makeObject({{"picture", writePicture(size, plot)},
                       {"rows", rows},
                       {"parameters", m_experiment->describeParameters(m_locale.translate)},
                       {"status", m_catalog.translate(m_experiment->describeStatus())},
                       {"progress", m_experiment->progress()},
                       {"csv", m_experiment->formatCsv()}});
}

}  // namespace swimscope::course
