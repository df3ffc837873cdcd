#include "engine/simulator/lab/play/player.h"

#include <algorithm>
#include <utility>

#include "engine/common/base/format.h"
#include "engine/simulator/lab/limits.h"
#include "engine/simulator/lab/play/action_text.h"

namespace swimscope::lab {

namespace {

/// The real time in which the packet of a step travels half of its way.
constexpr base::Duration kHalfFlightTime = std::chrono::milliseconds(600);

const Packet* findFocusPacket(const Scene& scene) {
    return scene.focus.empty() ? nullptr : scene.findPacket(scene.focus.front());
}

/// Returns true if `scene` closely follows the arrival of the packet of `previous`.
bool resultsFromPacket(const Scene& scene, const Scene& previous) {
    const Packet* packet = findFocusPacket(previous);
    const bool hasArrived = packet && !packet->lostAt && packet->arrival <= scene.at;
    return hasArrived && scene.at - packet->arrival <= packet->arrival - packet->sent;
}

/// `offset` is the real time since the packet of the step was halfway.
Frame makeStepFrame(const Step& step, base::Duration offset) {
    base::Instant now = step.scene.at;
    if (const Packet* packet = findFocusPacket(step.scene)) {
        const double share = std::chrono::duration<double>(offset) / kHalfFlightTime;
        now +=
            std::chrono::duration_cast<base::Duration>((packet->halfway() - packet->sent) * share);
    }
    return {step.scene, step.display, now, {}};
}

Display findFinalDisplay(const Lesson& lesson) {
    if (lesson.exercise) {
        return lesson.exercise->display;
    }
    if (!lesson.steps.empty()) {
        return lesson.steps.back().display;
    }
    Display display;
    display.items = {Display::Item::Incarnation};
    return display;
}

/// Returns the inspected node if its probe involves the selected node, or else kNoHost. The ack of
/// an unrelated probe would seem to contradict the caption.
HostId chooseDisplayedProber(const Playback& playback) {
    const HostId prober = playback.inspectedNode();
    const HostId selected = playback.selection().node;
    if (prober == selected) {
        return prober;
    }
    const std::optional<Probe>& probe = playback.scene().node(prober).probe;
    return probe && probe->target == selected ? prober : kNoHost;
}

bool isProbingSubject(const Scene& scene, const Display& display) {
    if (display.prober == kNoHost || display.prober > scene.nodes.size()) {
        return false;
    }
    const std::optional<Probe>& probe = scene.node(display.prober).probe;
    return probe && display.subjects.contains(probe->target);
}

void finishSeek(Playback& playback) {
    while (playback.isSeeking()) {
        playback.tick({});
    }
}

GossipSettings readGossipSettings(const Run& run) {
    const swim::Options options =
        sim::restrictToProtocol(run.cluster().options().node, run.protocol());
    return {options.gossipNodes, options.gossipInterval, options.retransmitMult};
}

Prompt promptForNarration(const Run& run, const Locale& locale) {
    if (run.now() >= base::Instant(kMaxRunTime)) {
        return {locale.translate(
            base::phrase("The run has reached its time limit. Start a new free lab to continue."))};
    }
    const std::vector<Moment>& moments = run.narrator().moments();
    if (moments.empty()) {
        return {
            locale.translate(base::phrase("Select a node and choose an action, such as Kill. Then "
                                          "use Step to follow the consequences."))};
    }
    const base::Instant at = moments.back().at;
    // Moments can coincide, such as a join and the refutation that it causes.
    std::size_t first = moments.size() - 1;
    while (moments[first].kind != Moment::Kind::Action && moments[first - 1].at == at) {
        --first;
    }
    base::Phrase firstLine = moments[first].text;
    // After the end of a story, the picture shows packets that the caption does not describe.
    if (!run.narrator().isOpen() && at < run.now()) {
        firstLine = base::phrase(
            "Earlier, at {0}: {1}",
            base::formatDuration(at.time_since_epoch(), base::DurationStyle::Seconds), firstLine);
    }
    Prompt prompt{locale.translate(firstLine)};
    const std::size_t end = std::min(moments.size(), first + Player::kNarrationLines);
    for (std::size_t i = first + 1; i < end; ++i) {
        prompt.text += '\n';
        prompt.text += locale.translate(moments[i].text);
    }
    const auto action =
        std::ranges::find(moments.rbegin(), moments.rend(), Moment::Kind::Action, &Moment::kind);
    if (at != action->at) {
        prompt.detail = locale.translate(
            base::phrase("{0} after the action",
                         base::formatDuration(at - action->at, base::DurationStyle::Seconds)));
    }
    return prompt;
}

}  // namespace

Player::Player() {
    setLesson(m_playback.run().lesson());
    setMode(Mode::FreeLab);
}

void Player::setChangeCallback(std::function<void()> callback) {
    m_playback.setChangeCallback(callback);
    m_onChange = std::move(callback);
}

void Player::notify() const {
    if (m_onChange) {
        m_onChange();
    }
}

void Player::setLesson(Lesson lesson) {
    m_lesson = std::make_shared<const Lesson>(std::move(lesson));
    m_stepIndex = 0;
    m_isHintShown = false;
}

void Player::setMode(Mode mode) {
    m_mode = mode;
    m_answer = Answer::None;
    m_arrivalLeft = {};
    m_departureLeft = {};
    m_playback.setNarrated(mode == Mode::FreeLab);
}

void Player::openLesson(Lesson lesson) {
    setLesson(std::move(lesson));
    if (hasStagedSteps()) {
        showStep(0);
        return;
    }
    setMode(Mode::FreeLab);
    m_playback.open(m_lesson, m_lesson->script.cluster.protocol, {}, {});
    m_playback.select({1});
    m_playback.setSpeed(Playback::kSlowMotion);
    m_playback.setPlaying(true);
}

void Player::openRun(SavedRun saved) {
    setLesson(std::move(saved.lesson));
    // The steps of a saved run are not staged, so only the free lab can show it.
    setMode(Mode::FreeLab);
    m_playback.open(m_lesson, saved.protocol, std::move(saved.actions), saved.end);
    m_playback.select({1});
    m_playback.followNarration();
}

bool Player::hasStagedSteps() const {
    return !m_lesson->steps.empty() && !m_lesson->steps.front().scene.nodes.empty();
}

void Player::showStep(std::size_t index) {
    if (!hasStagedSteps() || index >= m_lesson->steps.size()) {
        return;
    }
    const bool isNext = m_mode == Mode::Steps && index == m_stepIndex + 1;
    setMode(Mode::Steps);
    m_stepIndex = index;
    const Step& step = currentStep();
    if (m_isAnimated && isNext && !step.replay) {
        // The new caption is already visible, so an unrelated packet must not continue.
        if (resultsFromPacket(step.scene, m_lesson->steps[index - 1].scene)) {
            m_arrivalLeft = kHalfFlightTime;
        }
        if (!step.scene.focus.empty()) {
            m_departureLeft = kHalfFlightTime;
        }
    }
    m_playback.setPlaying(false);
}

void Player::showExercise() {
    if (hasStagedSteps()) {
        startExercise(m_lesson->exercise ? Attempt::Own : Attempt::Skipped);
    }
}

void Player::startExercise(Attempt attempt) {
    setMode(Mode::Exercise);
    m_attempt = attempt;
    std::vector<Action> actions;
    if (attempt == Attempt::Solution) {
        actions = m_lesson->exercise->solution;
    }
    m_hasSolvingActions = solvesExercise(*m_lesson, actions);
    playFromEndOfScript(std::move(actions));
}

void Player::showFreeLab() {
    const bool hasRun = m_mode != Mode::Steps;
    setMode(Mode::FreeLab);
    if (!hasRun) {
        playFromEndOfScript({});
    }
    if (m_playback.selection().node == kNoHost) {
        m_playback.select({1});
    }
    m_playback.followNarration();
}

void Player::playFromEndOfScript(std::vector<Action> actions) {
    m_playback.open(m_lesson, m_lesson->script.cluster.protocol, std::move(actions),
                    base::Instant(m_lesson->script.duration));
    // The choices must work immediately. Staging has limited the script to kMaxLessonEvents.
    finishSeek(m_playback);
    const Display display = findFinalDisplay(*m_lesson);
    m_playback.select({display.subjects.empty() ? kNoHost : *display.subjects.begin()});
    m_playback.setSpeed(m_lesson->exercise ? m_lesson->exercise->speed : Playback::kSlowMotion);
    m_playback.setPlaying(!m_playback.run().exerciseResult());
}

bool Player::isQuestionOpen() const {
    return m_mode == Mode::Steps && !currentStep().choices.empty() && m_answer == Answer::None;
}

bool Player::isExerciseOpen() const {
    return m_mode == Mode::Exercise && m_lesson->exercise && !m_playback.run().exerciseResult();
}

bool Player::acceptsAction() const {
    const bool isDecided = m_hasSolvingActions || m_playback.run().hasMistake();
    return isExerciseOpen() && !isDecided && m_attempt == Attempt::Own;
}

bool Player::isComplete() const {
    if (m_mode != Mode::Exercise) {
        return false;
    }
    const std::optional<ExerciseResult> result = m_playback.run().exerciseResult();
    return result ? result->isSolved : !m_lesson->exercise;
}

bool Player::canPlaySolution() const {
    return m_mode == Mode::Exercise && !isComplete() && !m_lesson->exercise->solution.empty();
}

void Player::goForward() {
    if (m_mode != Mode::Steps) {
        return;
    }
    if (isQuestionOpen()) {
        m_answer = Answer::Skipped;
        notify();
    } else if (m_stepIndex + 1 < m_lesson->steps.size()) {
        showStep(m_stepIndex + 1);
    } else {
        startExercise(Attempt::Own);
    }
}

void Player::goBack() {
    if (m_mode == Mode::FreeLab) {
        showExercise();
    } else if (m_mode == Mode::Exercise) {
        showStep(m_lesson->steps.size() - 1);
    } else if (m_stepIndex > 0) {
        showStep(m_stepIndex - 1);
    }
}

base::Status Player::choose(std::size_t index) {
    if (isQuestionOpen() && index < currentStep().choices.size()) {
        m_answer = currentStep().choices[index].isCorrect ? Answer::Correct : Answer::Incorrect;
        notify();
    } else if (acceptsAction() && index < m_lesson->exercise->offers.size()) {
        if (auto status = m_playback.apply(m_lesson->exercise->offers[index].fault); !status) {
            return status;
        }
        // The run is deterministic, so a copy of it shows whether these actions suffice.
        m_hasSolvingActions = solvesExercise(*m_lesson, m_playback.run().actions());
        m_playback.setPlaying(isExerciseOpen());
    }
    return {};
}

void Player::showHint() {
    if (isExerciseOpen()) {
        m_isHintShown = true;
        notify();
    }
}

void Player::playSolution() {
    if (canPlaySolution()) {
        startExercise(Attempt::Solution);
    }
}

void Player::select(const SceneSelection& selection) {
    const bool isNode = selection.packet == 0 && selection.node != kNoHost;
    if (m_mode == Mode::FreeLab || (m_mode == Mode::Exercise && isNode)) {
        m_playback.select(selection);
    }
}

bool Player::isMoving() const {
    if (m_mode == Mode::Steps) {
        return m_arrivalLeft + m_departureLeft > base::Duration();
    }
    return m_playback.isMoving();
}

void Player::tick(base::Duration elapsed) {
    if (m_mode == Mode::Steps) {
        const base::Duration arriving = std::clamp(elapsed, base::Duration(), m_arrivalLeft);
        m_arrivalLeft -= arriving;
        m_departureLeft -= std::clamp(elapsed - arriving, base::Duration(), m_departureLeft);
        notify();
        return;
    }
    const bool wasOpen = isExerciseOpen();
    m_playback.tick(elapsed);
    if (!wasOpen || isExerciseOpen()) {
        return;
    }
    const ExerciseResult result = *m_playback.run().exerciseResult();
    if (result.isSolved && m_lesson->exercise->failedProbe) {
        // At the end of the frame, the bar would already show the next probe.
        m_playback.seek(result.at);
        finishSeek(m_playback);
    }
    m_playback.setPlaying(false);
}

/// An exercise keeps the items that its author chose. The free lab keeps those that are about the
/// nodes, and adds what its actions can change.
Display Player::chooseDisplay() const {
    using enum Display::Item;
    Display display = findFinalDisplay(*m_lesson);
    const HostId selected = m_playback.selection().node;
    if (m_mode == Mode::FreeLab) {
        for (const Display::Item item : {Lists, Heartbeats, Probes, Suspicions}) {
            display.items.erase(item);
        }
        display.items.insert({Timer, Links, Time});
        const auto hasUserData = [](const Node& node) {
            return !node.message.empty() || (node.spread && !node.spread->entry);
        };
        if (std::ranges::any_of(m_playback.scene().nodes, hasUserData)) {
            display.items.insert(Messages);
        }
        if (m_lesson->script.cluster.hasKeyValueStore) {
            display.items.insert(Data);
        }
        display.prober = chooseDisplayedProber(m_playback);
        display.inspected = m_playback.inspectedNode();
        display.settings = readGossipSettings(m_playback.run());
        display.subjects.clear();
    }
    if (selected != kNoHost && !display.subjects.contains(selected)) {
        display.subjects = {selected};
    }
    // After a rewind, the lesson may not have added a subject yet.
    std::erase_if(display.subjects,
                  [this](HostId host) { return host > m_playback.scene().nodes.size(); });
    // The ack of an unrelated probe would seem to contradict the result.
    if (m_mode == Mode::Exercise && m_playback.run().exerciseResult() &&
        !isProbingSubject(m_playback.scene(), display)) {
        display.prober = kNoHost;
    }
    return display;
}

Frame Player::frame() const {
    if (m_mode != Mode::Steps) {
        return {m_playback.scene(), chooseDisplay(), m_playback.scene().at, m_playback.selection()};
    }
    if (m_arrivalLeft > base::Duration()) {
        return makeStepFrame(m_lesson->steps[m_stepIndex - 1], kHalfFlightTime - m_arrivalLeft);
    }
    return makeStepFrame(currentStep(), -m_departureLeft);
}

Prompt Player::prompt(const Locale& locale) const {
    if (m_mode == Mode::FreeLab) {
        Prompt narration = promptForNarration(m_playback.run(), locale);
        narration.canGoBack = hasStagedSteps();
        return narration;
    }
    return m_mode == Mode::Steps ? promptForStep(locale) : promptForExercise(locale);
}

Prompt Player::promptForStep(const Locale& locale) const {
    const Step& step = currentStep();
    Prompt prompt{.text = locale.localize(step.text), .canGoBack = m_stepIndex > 0};
    if (m_answer == Answer::None) {
        for (const Step::Choice& choice : step.choices) {
            prompt.choices.push_back(locale.localize(choice.text));
        }
        return prompt;
    }
    const auto correct = std::ranges::find(step.choices, true, &Step::Choice::isCorrect);
    const std::string answer =
        correct == step.choices.end() ? std::string() : locale.localize(correct->text);
    if (m_answer == Answer::Correct) {
        prompt.result = locale.translate(base::phrase("Correct: {0}", answer));
        prompt.tone = Prompt::Tone::Success;
    } else if (m_answer == Answer::Incorrect) {
        prompt.result = locale.translate(base::phrase("Incorrect. Answer: {0}", answer));
        prompt.tone = Prompt::Tone::Failure;
    } else {
        prompt.result = locale.translate(base::phrase("Answer: {0}", answer));
    }
    prompt.detail = locale.localize(step.explanation);
    return prompt;
}

Prompt Player::promptForExercise(const Locale& locale) const {
    const Run& run = m_playback.run();
    Prompt prompt{.canGoBack = true,
                  .canRetry = !run.actions().empty(),
                  .canPlaySolution = canPlaySolution(),
                  .canRunExperiment = isComplete() && m_lesson->experiment};
    if (!m_lesson->exercise) {
        prompt.text = locale.translate(base::phrase(
            "The lesson is complete. You can experiment with its cluster in the free lab."));
        return prompt;
    }
    const Exercise& exercise = *m_lesson->exercise;
    prompt.text = locale.translate(base::phrase("Exercise: {0}", locale.localize(exercise.text)));
    const std::optional<ExerciseResult> result = run.exerciseResult();
    if (m_attempt == Attempt::Solution) {
        prompt.detail = describeSolution(locale);
        if (result) {
            prompt.result = locale.translate(base::phrase("Solution"));
            prompt.detail += " " + locale.localize(result->explanation);
        }
        return prompt;
    }
    if (result) {
        prompt.result = locale.translate(result->isSolved ? base::phrase("Solved")
                                                          : base::phrase("Not solved"));
        prompt.tone = result->isSolved ? Prompt::Tone::Success : Prompt::Tone::Failure;
        prompt.detail = locale.localize(result->explanation);
        return prompt;
    }
    if (!acceptsAction()) {
        prompt.detail = locale.translate(base::phrase("Watch the cluster."));
        return prompt;
    }
    for (const Exercise::Offer& offer : exercise.offers) {
        prompt.choices.push_back(
            nameAction(offer.fault, m_lesson->steps.back().scene, locale.translate));
    }
    const std::string hint = locale.localize(exercise.hint);
    prompt.canShowHint = !hint.empty() && !m_isHintShown;
    if (!hint.empty() && m_isHintShown) {
        prompt.detail = locale.translate(base::phrase("Hint: {0}", hint));
    } else if (!run.appliedActions().empty()) {
        prompt.detail =
            locale.translate(base::phrase("The actions so far do not solve the exercise. Choose "
                                          "another action, or repeat an earlier one."));
    }
    return prompt;
}

std::string Player::describeSolution(const Locale& locale) const {
    std::vector<std::string> names;
    for (const Action& action : m_lesson->exercise->solution) {
        names.push_back(nameAction(action.fault, m_lesson->steps.back().scene, locale.translate));
    }
    return locale.translate(base::phrase("Actions: {0}.", base::formatList(names, names.size())));
}

}  // namespace swimscope::lab
