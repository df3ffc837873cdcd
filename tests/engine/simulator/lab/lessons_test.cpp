#include <algorithm>
#include <filesystem>
#include <fstream>
#include <map>
#include <sstream>

#include <gtest/gtest.h>

#include "engine/simulator/lab/lesson/lesson_check.h"
#include "engine/simulator/lab/lesson/lesson_stage.h"
#include "engine/simulator/lab/picture/picture.h"
#include "engine/simulator/lab/play/action_text.h"
#include "engine/simulator/lab/play/player.h"
#include "engine/simulator/sim/script/fault_text.h"
#include "tests/engine/simulator/lab/lab_support.h"

// Checks that every lesson opens, that its assertions hold, and that its task
// can be solved. The sim.demo.NAME tests also check the protocol invariants on the lessons.
namespace swimscope::lab {
namespace {

std::string readFile(const std::filesystem::path& path) {
    std::ifstream file(path);
    std::stringstream text;
    text << file.rdbuf();
    return text.str();
}

std::vector<std::filesystem::path> lessonFiles() {
    std::vector<std::filesystem::path> found;
    for (const auto& entry : std::filesystem::directory_iterator(SWIMSCOPE_DEMOS)) {
        if (entry.path().extension() == ".demo") {
            found.push_back(entry.path());
        }
    }
    std::sort(found.begin(), found.end());
    return found;
}

void expectBothLanguages(const Translations& texts) {
    for (const char* language : {"", "zh_CN"}) {
        const auto found = texts.find(language);
        ASSERT_NE(found, texts.end()) << "no text in language \"" << language << '"';
        EXPECT_FALSE(found->second.empty());
    }
}

void playUntilPaused(Player& player) {
    for (int frame = 0; frame < 20'000 && player.isMoving(); ++frame) {
        player.tick(100ms);
    }
    ASSERT_FALSE(player.isMoving());
}

class CourseLesson : public testing::TestWithParam<std::filesystem::path> {
protected:
    void SetUp() override {
        lesson = mustReadLesson(readFile(GetParam()));
        const base::Status staged = stageLesson(lesson);
        ASSERT_TRUE(staged) << staged.error();
    }
    base::Instant exerciseStart() const { return base::Instant(lesson.script.duration); }
    /// Returns the result after two minutes, if the student starts `actions` with a delay.
    std::optional<ExerciseResult> attempt(std::vector<Action> actions, base::Duration delay) const {
        for (Action& action : actions) {
            action.at += delay;
        }
        lab::Run run(lesson, lesson.script.cluster.protocol, std::move(actions));
        run.advance(exerciseStart() + delay + 120s);
        EXPECT_EQ(base::english(run.problems()), std::vector<std::string>());
        return run.exerciseResult();
    }

    /// The clock runs while the student reads the task.
    static constexpr base::Duration kDelays[] = {0ms, 350ms, 1700ms, 4250ms, 9900ms, 31s};
    Lesson lesson;
};

TEST_P(CourseLesson, HasShortStepsInBothLanguages) {
    expectBothLanguages(lesson.title);
    expectBothLanguages(lesson.part);
    for (const Step& step : lesson.steps) {
        const std::string& text = step.text.at("");
        SCOPED_TRACE(text);
        expectBothLanguages(step.text);
        EXPECT_EQ(text.find(". "), text.rfind(". ")) << "more than two sentences";
        for (const Step::Choice& choice : step.choices) {
            expectBothLanguages(choice.text);
            expectBothLanguages(step.explanation);
        }
        EXPECT_EQ(std::ranges::count(step.choices, true, &Step::Choice::isCorrect),
                  step.choices.empty() ? 0 : 1);
    }
}

TEST_P(CourseLesson, SolutionUsesOfferedActionsAndWorksAtAnyTime) {
    if (!lesson.exercise) {
        return;
    }
    const Exercise& exercise = *lesson.exercise;
    expectBothLanguages(exercise.text);
    expectBothLanguages(exercise.hint);
    const auto format = [](const auto& item) {
        return sim::formatFault(item.fault, sim::defaultHostName);
    };
    for (const Action& action : exercise.solution) {
        EXPECT_EQ(std::ranges::count(exercise.offers, format(action), format), 1) << format(action);
    }
    EXPECT_FALSE(attempt({}, 0s));
    for (const base::Duration delay : kDelays) {
        const auto result = attempt(exercise.solution, delay);
        EXPECT_TRUE(result && result->isSolved) << base::toSeconds(delay) << " s";
    }
}

TEST_P(CourseLesson, TheCheckFindsEachMistakeOfAnAuthor) {
    EXPECT_EQ(base::english(findLessonMistakes(lesson)), std::vector<std::string>());
    for (std::size_t i = 0; i < lesson.steps.size(); ++i) {
        if (!lesson.steps[i].choices.empty()) {
            Lesson broken = lesson;
            broken.exercise.reset();
            std::erase_if(broken.steps[i].choices, [](const auto& each) { return each.isCorrect; });
            EXPECT_EQ(findLessonMistakes(broken).size(), 1u);
        }
    }
    if (lesson.exercise) {
        Exercise& exercise = *lesson.exercise;
        const auto wrong = std::ranges::find_if(
            exercise.offers, [](const auto& offer) { return offer.rejectAfter.has_value(); });
        exercise.solution = {{exerciseStart(), wrong->fault}};
        EXPECT_EQ(findLessonMistakes(lesson).size(), 1u) << "offered, but no solution";
        exercise.offers = {*wrong};
        exercise.solution.push_back({exerciseStart(), sim::SetMeta{1, {}}});
        EXPECT_EQ(findLessonMistakes(lesson).size(), 2u) << "not offered either";
    }
}

TEST_P(CourseLesson, AWrongChoiceEndsTheChoices) {
    for (std::size_t i = 0; lesson.exercise && i < lesson.exercise->offers.size(); ++i) {
        Player player;
        player.openLesson(lesson);
        player.showExercise();
        ASSERT_TRUE(player.choose(i));
        if (lesson.exercise->offers[i].rejectAfter) {
            EXPECT_TRUE(player.prompt(kEnglishLocale).choices.empty());
            ASSERT_TRUE(player.choose(0));
            EXPECT_EQ(player.playback().run().actions().size(), 1u);
        }
    }
}

TEST_P(CourseLesson, WrongAnswersAreRejectedWithTheirReason) {
    if (!lesson.exercise) {
        return;
    }
    const Exercise& exercise = *lesson.exercise;
    expectBothLanguages(exercise.explanation);
    for (const Exercise::Failure& failure : exercise.failures) {
        expectBothLanguages(failure.explanation);
    }
    int wrongAnswers = 0;
    for (const Exercise::Offer& offer : exercise.offers) {
        if (!offer.rejectAfter) {
            continue;
        }
        ++wrongAnswers;
        expectBothLanguages(offer.explanation);
        for (const base::Duration delay : kDelays) {
            const auto result = attempt({{exerciseStart(), offer.fault}}, delay);
            ASSERT_TRUE(result && !result->isSolved);
            EXPECT_EQ(result->explanation, offer.explanation);
        }
    }
    EXPECT_GT(wrongAnswers, 0);
}

TEST_P(CourseLesson, FirstPartShowsOnlyThePacketsOfThePaper) {
    for (const Step& step : lesson.steps) {
        for (const Packet& packet : step.scene.packets) {
            const bool isInPaper = !packet.isTcp && packet.kind <= Packet::Kind::Ack;
            EXPECT_TRUE(isInPaper || lesson.part.at("") != "SWIM") << step.line;
        }
    }
}

TEST_P(CourseLesson, PlayerShowsEachStepAndEachReplyAfterItsRequest) {
    Player player;
    player.openLesson(lesson);
    for (const Step& step : lesson.steps) {
        SCOPED_TRACE(step.line);
        EXPECT_EQ(player.prompt(kEnglishLocale).text, step.text.at(""));
        EXPECT_FALSE(player.isComplete());
        const auto* moment = std::get_if<PacketMoment>(&step.moment);
        for (int frame = 0; moment && moment->isReply && frame < 6; ++frame) {
            const base::Instant now = player.frame().now;
            EXPECT_EQ(now >= step.scene.findPacket(step.scene.focus.front())->sent, frame >= 3);
            player.tick(200ms);
            EXPECT_GT(player.frame().now, now);
        }
        playUntilPaused(player);
        EXPECT_EQ(player.frame().now, step.scene.at);
        if (!step.choices.empty()) {
            player.goForward();
            EXPECT_TRUE(player.prompt(kEnglishLocale).result.starts_with("Answer: "));
        }
        for (std::size_t i = 0; i < step.choices.size(); ++i) {
            player.showStep(player.stepIndex());
            ASSERT_TRUE(player.choose(i));
            const Prompt prompt = player.prompt(kEnglishLocale);
            EXPECT_EQ(prompt.tone == Prompt::Tone::Success, step.choices[i].isCorrect);
            EXPECT_EQ(prompt.detail, step.explanation.at(""));
            EXPECT_TRUE(prompt.choices.empty());
        }
        player.goForward();
    }
    EXPECT_EQ(player.mode(), Player::Mode::Exercise);
    EXPECT_EQ(player.isDone(), !lesson.exercise);
    player.showExercise();
    EXPECT_EQ(player.isComplete(), !lesson.exercise);
    EXPECT_FALSE(player.isDone()) << "a jump to the end";
}

TEST_P(CourseLesson, PlayerCompletesTheExerciseWithTheRightChoices) {
    if (!lesson.exercise) {
        return;
    }
    Player player;
    player.openLesson(lesson);
    player.showExercise();
    const std::vector<std::string> choices = player.prompt(kEnglishLocale).choices;
    for (const Action& action : lesson.exercise->solution) {
        player.playback().seek(action.at);
        const auto choice = std::ranges::find(
            choices, nameAction(action.fault, player.frame().scene, kEnglishLocale.translate));
        ASSERT_TRUE(player.choose(static_cast<std::size_t>(choice - choices.begin())));
    }
    playUntilPaused(player);
    EXPECT_TRUE(player.isDone());
    EXPECT_EQ(player.prompt(kEnglishLocale).result, "Solved");
    EXPECT_EQ(player.prompt(kEnglishLocale).canRunExperiment, lesson.experiment.has_value());
}

TEST_P(CourseLesson, PlayerRejectsAWrongChoiceAndThenPlaysTheSolution) {
    Player player;
    player.openLesson(lesson);
    for (std::size_t i = 0; lesson.exercise && i < lesson.exercise->offers.size(); ++i) {
        const Exercise::Offer& offer = lesson.exercise->offers[i];
        if (!offer.rejectAfter) {
            continue;
        }
        player.showExercise();
        EXPECT_FALSE(player.prompt(kEnglishLocale).canRetry);
        ASSERT_TRUE(player.choose(i));
        playUntilPaused(player);
        const Prompt prompt = player.prompt(kEnglishLocale);
        EXPECT_EQ(prompt.result, "Not solved");
        EXPECT_EQ(prompt.detail, offer.explanation.at(""));
        EXPECT_TRUE(prompt.canRetry);
        EXPECT_FALSE(player.isComplete());
        const Scene& scene = player.playback().scene();
        for (const auto id : scene.focus) {
            const Packet& packet = *scene.findPacket(id);
            const bool isPlain = packet.updates.empty() && packet.data.empty();
            EXPECT_TRUE(packet.lostAt || !isPlain) << "choice " << i;
        }
        player.playSolution();
        playUntilPaused(player);
        EXPECT_TRUE(player.isComplete());
        EXPECT_FALSE(player.isDone());
        EXPECT_EQ(player.prompt(kEnglishLocale).result, "Solution");
    }
}

/// Makes two choices with a pause between them, and plays until the result.
void chooseTwice(Player& player, std::size_t first, base::Duration pause, std::size_t second) {
    player.showExercise();
    player.playback().setSpeed(1);
    ASSERT_TRUE(player.choose(first));
    for (base::Duration time{}; time < pause; time += 100ms) {
        player.tick(100ms);
    }
    ASSERT_TRUE(player.choose(second));
    for (int frame = 0; frame < 600 && player.isMoving(); ++frame) {
        player.tick(100ms);
    }
}

void expectResultDescribesActions(const Player& player, std::size_t first) {
    const Lesson& lesson = player.lesson();
    const lab::Run& run = player.playback().run();
    const Action firstAction{base::Instant(lesson.script.duration),
                             lesson.exercise->offers[first].fault};
    if (solvesExercise(lesson, {firstAction})) {
        EXPECT_EQ(run.actions().size(), 1u) << "no action may follow the right answer";
        EXPECT_TRUE(player.isDone());
    }
    const std::optional<ExerciseResult> result = run.exerciseResult();
    if (!result) {
        EXPECT_FALSE(player.prompt(kEnglishLocale).choices.empty()) << "a dead end";
        return;
    }
    const Frame frame = player.frame();
    const PictureLabels labels(frame.scene, frame.display, kEnglishLocale.translate);
    if (result->isSolved) {
        EXPECT_FALSE(run.hasMistake());
        // The exercises that show a protocol period are about a failed probe.
        const std::string probe = labels.describeProbe(frame.now);
        EXPECT_FALSE(probe.contains("ack received"));
        EXPECT_TRUE(probe.ends_with("no ack in time") || !lesson.exercise->failedProbe) << probe;
        return;
    }
    // The same run, judged only by its goals, must not be a solution, even if the student plays on.
    Lesson lenient = lesson;
    for (Exercise::Offer& offer : lenient.exercise->offers) {
        offer.rejectAfter.reset();
    }
    lab::Run copy(lenient, run.protocol(), run.actions());
    copy.advance(result->at + 30s);
    EXPECT_FALSE(copy.exerciseResult().value_or(ExerciseResult()).isSolved);
}

TEST_P(CourseLesson, ResultDescribesEachPairOfActions) {
    const std::size_t count = lesson.exercise ? lesson.exercise->offers.size() : 0;
    Player player;
    player.openLesson(lesson);
    for (std::size_t first = 0; first < count; ++first) {
        for (std::size_t second = 0; second < count; ++second) {
            for (const base::Duration pause : {0ms, 1300ms, 4600ms}) {
                SCOPED_TRACE(testing::Message()
                             << first << ", " << base::toSeconds(pause) << " s, " << second);
                chooseTwice(player, first, pause, second);
                expectResultDescribesActions(player, first);
            }
        }
    }
}

TEST_P(CourseLesson, AnExerciseAboutTheProbeOfAPeerEndsWhenThatProbeFails) {
    const Display display = lesson.exercise ? lesson.exercise->display : Display();
    if (display.prober == kNoHost || display.has(Display::Item::Health)) {
        return;
    }
    for (base::Duration delay{}; delay < 30s; delay += 370ms) {
        SCOPED_TRACE(base::toSeconds(delay));
        std::vector<Action> actions = lesson.exercise->solution;
        for (Action& action : actions) {
            action.at += delay;
        }
        const std::optional<ExerciseResult> result = attempt(actions, {});
        ASSERT_TRUE(result && result->isSolved);
        lab::Run run(lesson, lesson.script.cluster.protocol, actions);
        run.advance(result->at);
        const Probe probe = run.recorder().captureScene().node(display.prober).probe.value();
        EXPECT_TRUE(display.subjects.contains(probe.target));
        EXPECT_EQ(probe.end, result->at);
        EXPECT_FALSE(probe.ackedAt);
    }
}

TEST_P(CourseLesson, LegendCountsTheCheckMarksOfThePicture) {
    for (const Step& step : lesson.steps) {
        const PictureLabels labels(step.scene, step.display, kEnglishLocale.translate);
        const Spread* spread = labels.findMarkedSpread();
        if (!spread || !labels.isCrowded()) {
            continue;
        }
        const Picture picture = buildPicture(SceneLayout(Canvas::Wide, step.scene.nodes.size()),
                                             step.scene, step.display, makeEnglishOptions());
        // The legend has one check mark of its own.
        EXPECT_EQ(selectFigures<shape::CheckMark>(picture).size(), spread->receipts.size() + 1)
            << step.line;
    }
}

TEST_P(CourseLesson, NoTextDeniesABroadcastThatANodeHasReceived) {
    if (!lesson.script.cluster.hasKeyValueStore) {
        return;
    }
    EXPECT_FALSE(lesson.source.contains("received nothing"));
    for (const Step& step : lesson.steps) {
        const PictureLabels labels(step.scene, step.display, kEnglishLocale.translate);
        for (HostId host = 1; host <= step.scene.nodes.size(); ++host) {
            const bool hasData = !step.scene.node(host).data.empty();
            EXPECT_FALSE(hasData && labels.summarizeNode(host).contains("nothing")) << step.line;
        }
    }
}

TEST_P(CourseLesson, NoNodeSendsAnUpdateMoreOftenThanItsLimit) {
    if (!lesson.exercise || !lesson.exercise->display.has(Display::Item::Queue)) {
        return;
    }
    for (const sim::Protocol protocol : sim::kProtocols) {
        for (const base::Duration delay : kDelays) {
            const Action action{exerciseStart() + delay, lesson.exercise->solution.front().fault};
            lab::Run run(lesson, protocol, {action});
            for (base::Duration time{}; time < 30s; time += 100ms) {
                run.advance(action.at + time);
                const Scene scene = run.recorder().captureScene();
                const Node& subject = scene.node(*lesson.exercise->display.subjects.begin());
                const Spread spread = subject.spread.value_or(Spread());
                for (const auto& [host, count] : spread.transmissions) {
                    ASSERT_LE(count, scene.node(host).transmitLimit)
                        << sim::protocolKeyword(protocol);
                }
            }
        }
    }
}

TEST_P(CourseLesson, PictureMarksEachRejectionOfAPeer) {
    if (GetParam().stem() != "18-rejecting-peers") {
        return;
    }
    Player player;
    player.openLesson(lesson);
    const auto describe = [&player](HostId host) {
        playUntilPaused(player);
        const Frame frame = player.frame();
        return PictureLabels(frame.scene, frame.display, kEnglishLocale.translate)
            .summarizeNode(host);
    };
    EXPECT_FALSE(describe(1).contains("rejected"));
    player.showStep(2);
    EXPECT_TRUE(describe(1).contains("NotifyMerge rejected"));
    player.showStep(5);
    EXPECT_FALSE(describe(1).contains("rejected"));
    EXPECT_TRUE(describe(2).ends_with("filter: NotifyMerge, NotifyAlive rejected"));
    player.showExercise();
    ASSERT_TRUE(player.choose(0));
    EXPECT_TRUE(describe(2).contains("NotifyMerge rejected"));
    player.playSolution();
    EXPECT_FALSE(describe(2).contains("rejected"));
}

TEST_P(CourseLesson, PictureKeepsTheLostPacketOfABlockedAction) {
    const std::string name = GetParam().stem().string();
    if (name != "10-broadcasts" && name != "13-partitions") {
        return;
    }
    const bool isJoin = name == "13-partitions";
    Player player;
    player.openLesson(lesson);
    const auto showsLossTo = [&player](HostId host) {
        const Scene& scene = player.playback().scene();
        return std::ranges::any_of(scene.focus, [&](std::uint64_t id) {
            const Packet& packet = *scene.findPacket(id);
            return packet.to == host && packet.lostAt && *packet.lostAt <= scene.at;
        });
    };
    for (const base::Duration delay : kDelays) {
        player.showExercise();
        player.playback().seek(exerciseStart() + delay);
        while (player.playback().isSeeking()) {
            player.tick({});
        }
        // "Join n4 through n1" before "Heal", and "Broadcast".
        ASSERT_TRUE(player.choose(isJoin ? 0 : 2));
        player.playback().seek(player.playback().scene().at + std::chrono::milliseconds(3300));
        EXPECT_TRUE(showsLossTo(isJoin ? 1 : 2)) << delay.count();
        if (isJoin) {
            ASSERT_TRUE(player.choose(2));
            EXPECT_FALSE(showsLossTo(1));
        }
    }
}

TEST_P(CourseLesson, OnlyTheCaptionedPushPullDeliversTheData) {
    const std::string name = GetParam().stem().string();
    if (name != "18-rejecting-peers" && name != "19-alertmanager") {
        return;
    }
    // The last two steps show the push/pull and its result.
    const Scene& before = lesson.steps[lesson.steps.size() - 2].scene;
    const Packet& packet = *before.findPacket(before.focus.front());
    EXPECT_EQ(before.node(packet.to).data.size() + 1, packet.data.size());
    EXPECT_EQ(lesson.steps.back().scene.node(packet.to).data.size(), packet.data.size());
}

INSTANTIATE_TEST_SUITE_P(Demos, CourseLesson, testing::ValuesIn(lessonFiles()),
                         [](const auto& file) {
                             std::string name = file.param.stem().string();
                             std::replace_if(
                                 name.begin(), name.end(), [](char c) { return c == '-'; }, '_');
                             return name;
                         });

TEST(Lessons, RefuseToOpenIfTheRunContradictsThem) {
    const auto stage = [](const std::string& lines) {
        Lesson lesson = mustReadLesson("nodes 3\nshort-names\nstart converged\n" + lines);
        const base::Status status = stageLesson(lesson);
        return status ? std::string() : status.error().phrase().english();
    };
    EXPECT_EQ(stage("caption on ping n1 n2 : a\ncaption reply ack n2 n1 : b"), "");
    EXPECT_TRUE(stage("caption on ping n1 n2 : a\ncaption reply ack n3 n1 : b")
                    .starts_with("line 5: this moment"));
    EXPECT_TRUE(stage("caption at 5s : a\ncaption at 4s : b").starts_with("line 5: this moment"));
    EXPECT_TRUE(stage("caption when n2 dead for n1 : a").starts_with("line 4: this moment"));
    EXPECT_TRUE(stage("caption : a\nexpect n2 dead").starts_with("line 5: "));
    EXPECT_TRUE(stage("caption : a\nrun 600m").starts_with("line 1: a lesson supports at most"));
}

TEST(Lessons, ErrorsNameTheMisplacedStatement) {
    const auto read = [](std::string_view text) { return readLesson(text).error().english(); };
    EXPECT_EQ(read("choice x"), "line 1: this statement must follow a caption or a question");
    EXPECT_EQ(read("done converged"), "line 1: this statement must follow a \"task\" statement");
    EXPECT_EQ(read("caption at 5s Hello"),
              "line 1: expected a colon before the text, as in \"caption at 5s : TEXT\"");
    EXPECT_EQ(read("task x\noffer kill n-0001 n-0002"),
              "line 2: an action can target only one node");
    EXPECT_TRUE(read("task x\noffer heal\nexplanation y").starts_with("line 3: an explanation"));
}

TEST(Lessons, ReplayRunsTheSameScriptWithAnotherProtocol) {
    Lesson lesson =
        mustReadLesson(std::string(kSmallLab) +
                       "at 1s kill n3\nreplay swim\ncaption on each ping-req any any : a\n"
                       "replay lifeguard\ncaption on nack any any : b\nrun 20s\n");
    ASSERT_TRUE(stageLesson(lesson));
    EXPECT_EQ(lesson.steps[0].scene.protocol, sim::Protocol::Swim);
    EXPECT_EQ(lesson.steps[0].scene.focus.size(), 3u);
    EXPECT_EQ(lesson.steps[1].scene.protocol, sim::Protocol::Lifeguard);
}

}  // namespace
}  // namespace swimscope::lab
