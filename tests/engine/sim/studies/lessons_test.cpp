#include <algorithm>
#include <filesystem>
#include <fstream>
#include <map>
#include <sstream>

#include <gtest/gtest.h>

#include "engine/sim/script/script.h"
#include "engine/sim/timeline/execution.h"
#include "engine/sim/tracking/dissemination_model.h"

// Checks that every lesson is readable during playback, that its assertions hold, and that its task
// can be solved. The sim.demo.NAME tests also check the protocol invariants on the lessons.
namespace swimscope::sim {
namespace {

using namespace std::chrono_literals;

/// Minimum time that a caption stays visible, in real seconds.
constexpr double kTimeToRead = 6;
constexpr std::size_t kMaxCaptionSize = 190;
constexpr std::size_t kMaxChineseCaptionSize = 3 * 90;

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

class Lesson : public testing::TestWithParam<std::filesystem::path> {
protected:
    void SetUp() override {
        auto read = readScript(readFile(GetParam()));
        ASSERT_TRUE(read) << read.error();
        script = *std::move(read);
    }
    template <typename Content>
    std::vector<std::pair<base::Instant, Content>> entriesOfType() const {
        std::vector<std::pair<base::Instant, Content>> found;
        for (const ScriptEntry& entry : script.entries) {
            if (const auto* value = std::get_if<Content>(&entry.content)) {
                found.emplace_back(entry.at, *value);
            }
        }
        return found;
    }
    /// Returns the script entries in playback order. An entry that waits for an event gets the time
    /// at which that event occurred.
    std::vector<ScriptEntry> playedEntries() const {
        auto shared = std::make_shared<Script>(script);
        Execution run(shared, {});
        run.advance({base::Instant(script.duration)}, UINT64_MAX);
        std::vector<ScriptEntry> entries = script.entries;
        for (ScriptEntry& entry : entries) {
            if (entry.trigger) {
                const auto mark = std::find_if(run.log().marks().begin(), run.log().marks().end(),
                                               [&](const TimelineMark& one) {
                                                   return one.at >= entry.at &&
                                                          one.host == entry.trigger->host &&
                                                          one.kind == kindOf(entry.trigger->state);
                                               });
                EXPECT_NE(mark, run.log().marks().end()) << "line " << entry.line;
                entry.at = mark == run.log().marks().end() ? entry.at : mark->at;
            }
        }
        std::stable_sort(entries.begin(), entries.end(),
                         [](const auto& a, const auto& b) { return a.at < b.at; });
        return entries;
    }
    static TimelineMarkKind kindOf(swim::State state) {
        return state == swim::State::Suspect ? TimelineMarkKind::Suspected
               : state == swim::State::Dead  ? TimelineMarkKind::Died
               : state == swim::State::Left  ? TimelineMarkKind::Left
                                             : TimelineMarkKind::Refuted;
    }
    /// Runs a script to its end and returns its failures.
    static std::vector<std::string> failuresOf(const Script& script) {
        Cluster cluster(script.cluster);
        ScriptPlayer player(cluster, script);
        cluster.runFor(script.duration);
        player.finish();
        return base::english(player.failures());
    }
    /// Returns whether the task is completed within two minutes after the script ends.
    bool isTaskDone(bool solving) const {
        auto tried = std::make_shared<Script>(script);
        for (ScriptEntry entry : solving ? script.task->solution : std::vector<ScriptEntry>()) {
            entry.at += script.duration;
            tried->entries.push_back(std::move(entry));
        }
        Execution run(tried, {});
        const base::Instant end(script.duration);
        for (base::Instant now = end; now < end + 120s; now += 100ms) {
            run.advance({now}, UINT64_MAX);
            if (run.player().isTaskDone()) {
                return true;
            }
        }
        return false;
    }
    Script script;
};

TEST_P(Lesson, HasBothLanguages) {
    expectBothLanguages(script.title);
    for (const auto& [at, caption] : entriesOfType<Caption>()) {
        expectBothLanguages(caption.text);
    }
    for (const auto& [at, question] : entriesOfType<Prediction>()) {
        expectBothLanguages(question.text);
        for (const Prediction::Choice& choice : question.choices) {
            expectBothLanguages(choice.text);
            expectBothLanguages(choice.explanation);
        }
    }
    ASSERT_TRUE(script.task);
    expectBothLanguages(script.task->text);
}

TEST_P(Lesson, AssertionsHold) {
    EXPECT_EQ(failuresOf(script), std::vector<std::string>());
}

TEST_P(Lesson, CorrectChoicesHaveAssertions) {
    for (const auto& [at, question] : entriesOfType<Prediction>()) {
        for (const Prediction::Choice& choice : question.choices) {
            // This answer is about a larger cluster than the lesson simulates, so it has no
            // assertion. The test AThousandNodesTakeTwiceAsLong checks it instead.
            const bool elsewhere = choice.text.at("") == "About twice as long";
            EXPECT_TRUE(!choice.correct || choice.assertion || elsewhere) << choice.text.at("");
        }
    }
}

TEST_P(Lesson, TaskRequiresItsSolution) {
    ASSERT_TRUE(script.task);
    EXPECT_FALSE(isTaskDone(/*solving=*/false)) << "the task completes without any action";
    EXPECT_TRUE(isTaskDone(/*solving=*/true)) << "the solution does not complete the task";
}

TEST_P(Lesson, SelectsNodeOrViewpoint) {
    const auto cues = entriesOfType<Cue>();
    EXPECT_TRUE(std::any_of(cues.begin(), cues.end(), [](const auto& cue) {
        return std::holds_alternative<SelectNodeCue>(cue.second) ||
               std::holds_alternative<ViewpointCue>(cue.second);
    })) << "the lesson selects no node or viewpoint";
}

TEST_P(Lesson, CaptionsAreReadableDuringPlayback) {
    EXPECT_GE(entriesOfType<Caption>().size(), 5u);
    EXPECT_LE(entriesOfType<Caption>().size(), 9u);
    double speed = 1;
    double secondsVisible = kTimeToRead;
    base::Instant before{};
    for (const ScriptEntry& entry : playedEntries()) {
        secondsVisible += base::toSeconds(entry.at - before) / speed;
        before = entry.at;
        if (const auto* cue = std::get_if<Cue>(&entry.content)) {
            const auto* play = std::get_if<SpeedCue>(cue);
            speed = play != nullptr ? play->speed : speed;
        } else if (const auto* caption = std::get_if<Caption>(&entry.content)) {
            EXPECT_LE(caption->text.at("").size(), kMaxCaptionSize) << caption->text.at("");
            EXPECT_LE(caption->text.at("zh_CN").size(), kMaxChineseCaptionSize);
            EXPECT_GE(secondsVisible, kTimeToRead) << "before: " << caption->text.at("");
            secondsVisible = 0;
        }
    }
    EXPECT_EQ(speed, 1) << "the lesson must end at normal speed";
    EXPECT_GE(script.duration, 40s);
    EXPECT_LE(script.duration, 180s);
}

TEST_P(Lesson, AsksForPredictionBeforeFault) {
    const auto questions = entriesOfType<Prediction>();
    ASSERT_FALSE(questions.empty());
    const auto faults = entriesOfType<Fault>();
    for (const auto& [at, question] : questions) {
        EXPECT_GE(question.choices.size(), 2u);
        EXPECT_LE(question.choices.size(), 4u);
        EXPECT_EQ(std::count_if(question.choices.begin(), question.choices.end(),
                                [](const Prediction::Choice& choice) { return choice.correct; }),
                  1);
        EXPECT_GT(question.answeredAt, at) << "the answer must come after the question";
        EXPECT_LT(question.answeredAt.time_since_epoch(), script.duration);
    }
    EXPECT_TRUE(std::any_of(faults.begin(), faults.end(), [&](const auto& fault) {
        return fault.first > questions.front().first;
    })) << "no fault follows the question";
}

TEST_P(Lesson, HasAtLeastThreeAssertions) {
    EXPECT_GE(entriesOfType<ScriptAssertion>().size() + script.finalAssertions.size(), 3u);
}

TEST_P(Lesson, SyntaxErrorReportsItsLine) {
    const std::string text = readFile(GetParam()) + "at 5s explode n-0001\n";
    const auto lines = std::count(text.begin(), text.end(), '\n');
    const auto read = readScript(text);
    ASSERT_FALSE(read);
    EXPECT_TRUE(read.error().text().starts_with("line " + std::to_string(lines) + ": "))
        << read.error();
}

INSTANTIATE_TEST_SUITE_P(Demos, Lesson, testing::ValuesIn(lessonFiles()), [](const auto& file) {
    std::string name = file.param.stem().string();
    std::replace_if(
        name.begin(), name.end(), [](char c) { return c == '-'; }, '_');
    return name;
});

TEST(Lessons, CorrectChoicePositionVaries) {
    std::map<std::size_t, std::size_t> positionCounts;
    std::size_t questions = 0;
    for (const auto& file : lessonFiles()) {
        const auto script = readScript(readFile(file));
        ASSERT_TRUE(script) << file;
        for (const ScriptEntry& entry : script->entries) {
            if (const auto* question = std::get_if<Prediction>(&entry.content)) {
                const auto& choices = question->choices;
                const auto right = std::find_if(choices.begin(), choices.end(),
                                                [](const auto& one) { return one.correct; });
                ++positionCounts[static_cast<std::size_t>(right - choices.begin())];
                ++questions;
            }
        }
    }
    for (const auto& [position, count] : positionCounts) {
        EXPECT_LE(2 * count, questions) << "position " << position;
    }
}

TEST(Lessons, LifeguardLessonHasFalseDeathsWithoutLifeguard) {
    const std::string text =
        readFile(std::filesystem::path(SWIMSCOPE_DEMOS) / "11-lifeguard.demo") +
        "option awarenessMaxMultiplier 1\n"
        "option suspicionMaxTimeoutMult 1\n"
        "option buddySystem no\n";
    const auto script = readScript(text);
    ASSERT_TRUE(script) << script.error();
    Cluster cluster(script->cluster);
    const ScriptPlayer player(cluster, *script);
    cluster.runFor(script->duration);
    EXPECT_GE(cluster.statistics().falseDeaths(), 1u);
}

TEST(Lessons, AThousandNodesTakeTwiceAsLong) {
    const auto time = [](std::size_t nodes) {
        return DisseminationModel{nodes, /*fanOut=*/3, /*interval=*/0.2, /*loss=*/0}
            .secondsToCoverage(0.99);
    };
    EXPECT_GT(time(1000), 1.3 * time(32));
    EXPECT_LT(time(1000), 2.5 * time(32));
}

TEST(Lessons, CountIsFourteen) {
    EXPECT_EQ(lessonFiles().size(), 14u);
}

}  // namespace
}  // namespace swimscope::sim
