#include <algorithm>
#include <filesystem>
#include <fstream>
#include <map>
#include <sstream>

#include <gtest/gtest.h>

#include "engine/sim/lesson/lesson_stage.h"
#include "engine/sim/script/script_player.h"

// Checks that every lesson opens, that its assertions hold, and that its task
// can be solved. The sim.demo.NAME tests also check the protocol invariants on the lessons.
namespace swimscope::sim {
namespace {

using namespace std::chrono_literals;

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
        const base::Status staged = stageLesson(script);
        ASSERT_TRUE(staged) << staged.error();
    }
    /// Returns true if `actions` complete the exercise within a minute.
    bool solves(const std::vector<ScriptEntry>& actions) const {
        Cluster cluster(script.cluster);
        const ScriptPlayer player(cluster, script);
        cluster.runFor(script.duration);
        for (const ScriptEntry& action : actions) {
            cluster.runUntil(action.at + script.duration);
            EXPECT_TRUE(cluster.apply(std::get<Fault>(action.content)));
        }
        return cluster.runUntil([&player] { return player.isTaskDone(); }, 60s);
    }

    Script script;
};

TEST_P(Lesson, HasShortStepsInBothLanguages) {
    expectBothLanguages(script.title);
    expectBothLanguages(script.part);
    for (const LessonStep& step : script.steps) {
        const std::string& text = step.text.at("");
        SCOPED_TRACE(text);
        expectBothLanguages(step.text);
        EXPECT_EQ(text.find(". "), text.rfind(". ")) << "more than two sentences";
        for (const LessonStep::Choice& choice : step.choices) {
            expectBothLanguages(choice.text);
            expectBothLanguages(step.explanation);
        }
        EXPECT_EQ(std::ranges::count(step.choices, true, &LessonStep::Choice::isCorrect),
                  step.choices.empty() ? 0 : 1);
    }
}

TEST_P(Lesson, ExerciseHasAHintAndRequiresItsSolution) {
    if (script.task) {
        expectBothLanguages(script.task->text);
        expectBothLanguages(script.task->hint);
        EXPECT_FALSE(solves({}));
        EXPECT_TRUE(solves(script.task->solution));
    }
}

TEST_P(Lesson, FirstPartShowsOnlyThePacketsOfThePaper) {
    for (const LessonStep& step : script.steps) {
        if (script.part.at("") != "SWIM" || !step.scene.focus) {
            continue;
        }
        std::vector<LessonPacket> packets = step.scene.traffic;
        packets.push_back(*step.scene.focus);
        for (const LessonPacket& packet : packets) {
            EXPECT_TRUE(!packet.isTcp && packet.kind <= LessonPacket::Kind::Ack) << step.line;
        }
    }
}

INSTANTIATE_TEST_SUITE_P(Demos, Lesson, testing::ValuesIn(lessonFiles()), [](const auto& file) {
    std::string name = file.param.stem().string();
    std::replace_if(
        name.begin(), name.end(), [](char c) { return c == '-'; }, '_');
    return name;
});

TEST(Lessons, RefuseToOpenIfTheRunContradictsThem) {
    const auto stage = [](const std::string& lines) {
        Script script = *readScript("nodes 3\nshort-names\nstart converged\n" + lines);
        const base::Status status = stageLesson(script);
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

TEST(Lessons, KeyValueStoreInvalidatesQueuesAgainAndMerges) {
    using Pairs = std::map<std::string, std::uint32_t>;
    KeyValueStore origin(2);
    origin.write("color=red");
    origin.write("color=blue");
    std::vector<base::Bytes> sent;
    for (int packet = 0; packet < 3; ++packet) {
        origin.takeBroadcasts(2, 100, sent);
    }
    ASSERT_EQ(sent.size(), 2u);
    KeyValueStore relay(2);
    relay.handleMessage(base::asText(sent[0]));
    relay.handleMessage("color=red@1");
    relay.handleMessage("hello");
    EXPECT_EQ(relay.listPairs(), (Pairs{{"color=blue", 2}}));
    KeyValueStore late(2);
    late.mergeState(base::asText(origin.encodeState()));
    EXPECT_EQ(late.listPairs(), (Pairs{{"color=blue", 0}}));
}

}  // namespace
}  // namespace swimscope::sim
