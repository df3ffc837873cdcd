#include "engine/cli/output/repeat_filter.h"

#include <algorithm>

#include <gtest/gtest.h>

#include "engine/cli/output/event_json.h"
#include "engine/cli/output/event_text.h"

namespace swimscope::cli {
namespace {

using namespace std::chrono_literals;
using Clock = RepeatFilter::Clock;

events::EventRecord rejected(std::uint32_t type, std::uint8_t host = 1) {
    const base::Endpoint from{base::IpAddress::v4(10, 0, 0, host), 7946};
    events::EventRecord report;
    report.event =
        swim::Event(swim::PeerInputRejected{from, base::phrase("type {0} is unknown", type)});
    return report;
}

/// Passes events through a RepeatFilter with a fake clock.
struct Log {
    explicit Log(bool asJson = false) : json(asJson), lines(asJson) {}

    std::string feed(const events::EventRecord& report) {
        return lines.filter(report, json ? eventJson(report, "a") : eventText(report), now);
    }
    std::string wait(std::chrono::seconds time) {
        now += time;
        return lines.takeDue(now);
    }
    bool json;
    RepeatFilter lines;
    Clock::time_point now{};
};

TEST(RepeatFilter, SummarizesFloodWithCountAndLastLine) {
    Log log;
    EXPECT_NE(log.feed(rejected(1)).find("type 1 is unknown\n"), std::string::npos);
    for (std::uint32_t type = 2; type <= 100'000; ++type) {
        ASSERT_EQ(log.feed(rejected(type)), "");
    }
    EXPECT_EQ(log.wait(9s), "");
    EXPECT_NE(log.wait(1s).find("type 100000 is unknown (similar lines suppressed: 99998)\n"),
              std::string::npos);
    EXPECT_EQ(log.wait(10s), "");
    EXPECT_FALSE(log.lines.nextDue()) << "no summary is pending";
    EXPECT_NE(log.feed(rejected(7)), "") << "the first line of a new series is printed";
}

TEST(RepeatFilter, SuppressesOnlyEmptyOrFloodedMessages) {
    Log log;
    events::EventRecord empty;
    empty.event = app_protocols::AppEvent(app_protocols::AppMessage{});
    EXPECT_NE(log.feed(empty), "");
    EXPECT_EQ(log.feed(empty), "");
    app_protocols::AppMessage hello;
    hello.bytes = {'h', 'i'};
    events::EventRecord message;
    message.event = app_protocols::AppEvent(hello);
    EXPECT_NE(log.feed(message), "");
    EXPECT_NE(log.feed(message), "");
    std::string text;
    for (int i = 0; i < 10'000; ++i) {
        text += log.feed(message);
    }
    EXPECT_EQ(std::count(text.begin(), text.end(), '\n'), 98);
    EXPECT_NE(log.wait(10s).find("similar lines suppressed"), std::string::npos);
}

TEST(RepeatFilter, KeepsLinesFromOtherSources) {
    Log log;
    EXPECT_NE(log.feed(rejected(1, 1)), "");
    EXPECT_NE(log.feed(rejected(1, 2)), "");
    events::EventRecord notice;
    notice.event = events::SessionNotice{events::SessionNotice::Severity::Info,
                                         base::verbatim("sample notice")};
    EXPECT_NE(log.feed(notice), "");
    EXPECT_NE(log.feed(notice), "");
}

TEST(RepeatFilter, LimitsOutputFromManySources) {
    Log log;
    std::string text;
    for (int host = 0; host < 10'000; ++host) {
        events::EventRecord report = rejected(1);
        std::get<swim::PeerInputRejected>(std::get<swim::Event>(report.event)).from.ip =
            base::IpAddress::v4(10, 1, static_cast<std::uint8_t>(host / 256),
                                static_cast<std::uint8_t>(host % 256));
        text += log.feed(report);
    }
    EXPECT_LT(std::count(text.begin(), text.end(), '\n'), 300);
}

TEST(RepeatFilter, FlushesLastLineAtEnd) {
    Log log(/*json=*/true);
    log.feed(rejected(1));
    log.feed(rejected(2));
    log.feed(rejected(3));
    const std::string line = log.lines.takeAll();
    EXPECT_NE(line.find(R"("reason":"type 3 is unknown","suppressed":1})"), std::string::npos)
        << line;
}

}  // namespace
}  // namespace swimscope::cli
