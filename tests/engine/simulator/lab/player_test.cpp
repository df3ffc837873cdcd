
#include "engine/simulator/lab/play/player.h"

#include "engine/simulator/lab/lesson/lesson_stage.h"
#include "engine/simulator/lab/play/free_lab.h"
#include "tests/engine/simulator/lab/lab_support.h"

namespace swimscope::lab {

namespace {

class LessonPlayer : public testing::Test {
protected:
    void SetUp() override {
        Lesson lesson = mustReadLesson(
            "nodes 3\nshort-names\nstart converged\ncaption : a\n"
            "caption on ping n1 n2 : b\nrun 10s\n"
            "task x\nhint y\noffer kill n2\ndone n2 dead\n");
        ASSERT_TRUE(stageLesson(lesson));
        player.openLesson(std::move(lesson));
    }
    Prompt prompt() const { return player.prompt(kEnglishLocale); }

    Player player;
};

TEST_F(LessonPlayer, IgnoresCallsThatDoNotApplyToAStep) {
    const Prompt first = prompt();
    player.goBack();
    player.showStep(2);
    player.showHint();
    player.playSolution();
    EXPECT_TRUE(player.choose(0));
    EXPECT_EQ(prompt(), first);
    player.showExercise();
    EXPECT_TRUE(prompt().canShowHint);
}

TEST_F(LessonPlayer, IgnoresCallsThatDoNotApplyToAnExercise) {
    player.showExercise();
    player.showHint();
    player.select({3});
    player.select({});
    player.goForward();
    EXPECT_TRUE(player.choose(1));
    EXPECT_EQ(prompt().detail, "Hint: y");
    EXPECT_FALSE(prompt().canRetry);
    EXPECT_EQ(player.frame().selection.node, 3u);
    player.goBack();
    EXPECT_EQ(prompt().text, "b");
}

TEST_F(LessonPlayer, ReportsTheEndOfARun) {
    player.showFreeLab();
    player.playback().seek(base::Instant::max());
    for (int i = 0; i < 1000 && player.isMoving(); ++i) {
        player.tick({});
    }
    EXPECT_TRUE(prompt().text.starts_with("The run has reached its time limit"));
}

TEST_F(LessonPlayer, FreeLabHasTheClusterOfTheLessonButNotItsControls) {
    player.showFreeLab();
    player.goForward();
    EXPECT_TRUE(player.choose(0));
    EXPECT_TRUE(prompt().text.starts_with("Select a node"));
    EXPECT_EQ(player.frame().scene.nodes.size(), 3u);
    player.openRun(*readRun(writeRun(player.playback().run())));
    player.showStep(0);
    player.showExercise();
    player.goBack();
    EXPECT_FALSE(prompt().canGoBack);
    EXPECT_EQ(player.mode(), Player::Mode::FreeLab);
}

TEST_F(LessonPlayer, BackReturnsFromTheFreeLabToTheExercise) {
    player.showFreeLab();
    EXPECT_TRUE(prompt().canGoBack);
    player.goBack();
    EXPECT_EQ(prompt().text, "Exercise: x");
}

TEST_F(LessonPlayer, AnimationCanBeTurnedOff) {
    for (const bool isAnimated : {true, false}) {
        player.setAnimated(isAnimated);
        player.goForward();
        EXPECT_EQ(player.isMoving(), isAnimated);
        player.goBack();
        EXPECT_FALSE(player.isMoving());
    }
}

TEST_F(LessonPlayer, CaptionOfAnEndedStoryHasItsTime) {
    player.openLesson(*makeFreeLab());
    ASSERT_TRUE(player.playback().apply(sim::Cut{1, 2}));
    for (int i = 0; i < 20 && player.playback().run().narrator().isOpen(); ++i) {
        player.playback().step();
        EXPECT_FALSE(prompt().text.starts_with("Earlier"));
    }
    player.playback().step();
    EXPECT_TRUE(prompt().text.starts_with("Earlier, at "));
    EXPECT_TRUE(prompt().detail.ends_with(" s after the action"));
}

TEST_F(LessonPlayer, FreeLabShowsMessagesOnlyAfterASend) {
    for (const sim::Fault& send : {sim::Fault(sim::SendText{1, 2, base::toBytes("hello")}),
                                   sim::Fault(sim::BroadcastText{1, base::toBytes("hello")})}) {
        player.openLesson(*makeFreeLab());
        EXPECT_FALSE(player.frame().display.has(Display::Item::Messages));
        ASSERT_TRUE(player.playback().apply(send));
        player.playback().seek(atSecond(5));
        for (int i = 0; i < 100 && player.playback().isSeeking(); ++i) {
            player.tick(16ms);
        }
        EXPECT_TRUE(player.frame().display.has(Display::Item::Messages));
    }
}

TEST_F(LessonPlayer, RefusesActionsDuringALongSeek) {
    player.openLesson(*makeFreeLab());
    player.playback().seek(atSecond(900));
    EXPECT_FALSE(player.playback().apply(sim::Kill{1}));
    for (int i = 0; i < 100 && player.playback().isSeeking(); ++i) {
        player.tick(16ms);
    }
    EXPECT_EQ(player.frame().now, atSecond(900));
    EXPECT_TRUE(player.playback().apply(sim::Kill{1}));
}

TEST(FreeLab, AcceptsExactlyTheListedRanges) {
    for (const swim::Timing timing : {swim::Timing::Lan, swim::Timing::Wan, swim::Timing::Local}) {
        for (const FreeLabParameter& parameter : listFreeLabParameters({.timing = timing})) {
            const std::string key(parameter.key);
            SCOPED_TRACE(key);
            const auto make = [&](int value) {
                return makeFreeLab({.timing = timing, .values = {{key, value}}});
            };
            EXPECT_FALSE(make(parameter.minimum - 1));
            EXPECT_FALSE(make(parameter.maximum + 1));
            for (const int value : {parameter.minimum, parameter.maximum}) {
                const auto lesson = make(value);
                ASSERT_TRUE(lesson) << lesson.error();
                const FreeLabSettings settings = readFreeLabSettings(lesson->script.cluster);
                EXPECT_EQ(settings.timing, timing);
                EXPECT_EQ(settings.values.at(key), value);
            }
        }
    }
    EXPECT_EQ(makeFreeLab({.values = {{"nodes", 1}}}).error().english(),
              "Invalid value for Nodes: expected 2 to 100");
    EXPECT_EQ(makeFreeLab({.values = {{"size", 3}}}).error().english(), "Unknown parameter: size");
}

TEST(LessonLocale, FallsBackToARelatedLanguageAndThenToEnglish) {
    const Translations texts{{"", "a"}, {"de", "b"}, {"zh_CN", "c"}};
    EXPECT_EQ((Locale{"fr_FR", {}}.localize(texts)), "a");
    EXPECT_EQ((Locale{"de_AT", {}}.localize(texts)), "b");
    EXPECT_EQ((Locale{"zh_TW", {}}.localize(texts)), "c");
}

}  // namespace

}  // namespace swimscope::lab
