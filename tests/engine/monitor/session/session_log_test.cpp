#include "engine/monitor/session/session_log.h"

#include <gtest/gtest.h>

#include "engine/common/logging/log.h"
#include "tests/support/feed_source.h"

namespace swimscope::session {
namespace {

class SessionLogTest : public testing::Test {
protected:
    /// Returns the lines logged since the last call, without their timestamps.
    static std::string takeLines() {
        const std::string all = logging::recentLines();
        logging::write(logging::Level::Info, "test", "mark");
        const std::size_t mark = all.rfind("test: mark\n");
        std::istringstream lines(mark == std::string::npos ? "" : all.substr(mark + 11));
        std::string text;
        for (std::string line; std::getline(lines, line);) {
            text += line.substr(line.find(' ') + 1) + "\n";
        }
        return text;
    }
    void SetUp() override { takeLines(); }
    void log(events::SessionEvent event, base::Duration at = {}) {
        for (const auto& record :
             m_source.convert({{0, base::Instant(at), {}, std::move(event)}})) {
            m_log.logRecord(record);
        }
    }

    test::FeedSource m_source;
    SessionLog m_log;
};

TEST_F(SessionLogTest, LogsOnlyTheTypeOfACommand) {
    m_log.logCommand(7, SessionCommand(KeysCommand{KeysCommand::Action::Add, base::Bytes(16, 65)}));
    m_log.logCommand(8, SessionCommand(poller::PollerCommand(poller::StopPolling{})));
    EXPECT_EQ(takeLines(),
              "info    session: command #7 KeysCommand\ninfo    session: command #8 StopPolling\n");
}

TEST_F(SessionLogTest, RedactsInputThatAResultQuotes) {
    const base::Phrase text =
        base::phrase("{0} {1} {2}: {3}", std::string("secret"), 12, std::string("10.0.0.1:7946"),
                     base::verbatim("Connection refused"));
    log(swim::Event(swim::CommandResult{3, true, false, text, {}}));
    EXPECT_EQ(takeLines(),
              "warning session: command #3 failed: [redacted] 12 10.0.0.1:7946: Connection "
              "refused\n");
    EXPECT_EQ(redact(base::verbatim(std::string(32, '1')), nullptr), "[redacted]");
}

TEST_F(SessionLogTest, KeepsNamesOfModesStatesAndTimingPresets) {
    EXPECT_EQ(
        redact(base::phrase("{0} {1}", std::string("observe-tcp"), std::string("left")), nullptr),
        "observe-tcp left");
    EXPECT_EQ(redact(base::verbatim("wan"), nullptr), "wan");
}

TEST_F(SessionLogTest, RedactsAKeyGivenAsASeed) {
    LiveSettings settings;
    settings.seeds = {"AAECAwQFBgcI/QoLDA0ODw==", std::string(32, 'f'), "consul.example.com:8301"};
    EXPECT_NE(describeSettings(settings).find(" seed=" + std::string(22, '*') +
                                              "== seed=" + std::string(32, '*') +
                                              " seed=consul.example.com:8301 "),
              std::string::npos);
}

TEST_F(SessionLogTest, OmitsChangedTagValuesAndEscapesNames) {
    diagnosis::Change change;
    change.kind = diagnosis::Change::Kind::TagsChanged;
    change.node = "a\n";
    change.text = base::phrase("pin={0}", std::string("1234"));
    log(change);
    EXPECT_EQ(takeLines(), "info    session: update a\\x0a\n");
}

TEST_F(SessionLogTest, LogsABurstOfRejectionsOnce) {
    for (int i = 0; i < 15; ++i) {
        log(swim::Event(swim::PeerInputRejected{{}, base::phrase("empty packet")}),
            std::chrono::milliseconds(100 * i));
    }
    const std::string line = "warning session: error: empty packet\n";
    EXPECT_EQ(takeLines(), line);
}

TEST_F(SessionLogTest, LogsProbesOnlyAtDebugLevel) {
    const swim::Event ack = swim::ProbeAnswered{"a", {}, std::chrono::milliseconds(2), {}};
    log(ack);
    EXPECT_EQ(takeLines(), "");
    ASSERT_TRUE(logging::configure({2, ""}));
    log(ack);
    ASSERT_TRUE(logging::configure({}));
    EXPECT_TRUE(takeLines().ends_with("debug   session: ping a: ack after 2.0 ms\n"));
}

}  // namespace
}  // namespace swimscope::session
