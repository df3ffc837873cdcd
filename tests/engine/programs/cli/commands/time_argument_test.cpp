#include "engine/programs/cli/commands/time_argument.h"

#include <cstdlib>
#include <ctime>

#include <gtest/gtest.h>

#include "engine/common/base/format.h"
#include "engine/programs/cli/output/wall_time.h"

namespace swimscope::cli {
namespace {

/// Runs in Central European Time, which changed to daylight saving time on 2026-03-29 at 01:00 UTC.
class TimeArguments : public testing::Test {
protected:
    TimeArguments() { setZone("CET-1CEST,M3.5.0,M10.5.0/3"); }
    ~TimeArguments() override { setZone("UTC"); }

    static void setZone(const char* zone) {
        setenv("TZ", zone, 1);
        tzset();
    }
    static base::WallTime at(const std::string& text) {
        return TimeArgument::parse(text).value().resolve({});
    }
    std::string resolve(const std::string& text) const {
        return base::formatTime(TimeArgument::parse(text).value().resolve(extent),
                                base::TimeStyle::Iso);
    }

    recording::TimeRange extent{at("2026-03-28T10:00Z"), at("2026-03-29T12:00Z")};
};

TEST_F(TimeArguments, DateIsLocalUnlessItHasAZone) {
    EXPECT_EQ(resolve("2026-01-31T12:00:05.25Z"), "2026-01-31T12:00:05.250Z");
    EXPECT_EQ(resolve("2026-01-31T12:00-05:30"), "2026-01-31T17:30:00.000Z");
    EXPECT_EQ(resolve("2026-01-31 12:00"), "2026-01-31T11:00:00.000Z");
    EXPECT_EQ(resolve("2026-03-29T01:30"), "2026-03-29T00:30:00.000Z");
    EXPECT_EQ(resolve("2026-03-29T03:30"), "2026-03-29T01:30:00.000Z");
}

TEST_F(TimeArguments, PrintedTimesAreAccepted) {
    EXPECT_EQ(base::formatTime(extent.until, base::TimeStyle::Zoned),
              "2026-03-29 14:00:00 UTC+02:00");
    EXPECT_EQ(at(base::formatTime(extent.until, base::TimeStyle::Zoned)), extent.until);
}

TEST_F(TimeArguments, TimeOfDaySelectsTheLastOrNearestOccurrence) {
    EXPECT_EQ(resolve("13:00"), "2026-03-29T11:00:00.000Z");
    EXPECT_EQ(resolve("15:00:30"), "2026-03-28T14:00:30.000Z");
    extent.from = at("2026-03-29T11:00Z");
    EXPECT_EQ(resolve("6:46:19"), resolve("06:46:19"));
    EXPECT_EQ(resolve("14:05"), "2026-03-29T12:05:00.000Z");
    EXPECT_EQ(resolve("12:55"), "2026-03-29T10:55:00.000Z");
}

TEST_F(TimeArguments, OffsetCountsFromTheStartOrTheEnd) {
    EXPECT_EQ(resolve("+90s"), "2026-03-28T10:01:30.000Z");
    EXPECT_EQ(resolve("-1.5h"), "2026-03-29T10:30:00.000Z");
}

TEST_F(TimeArguments, AnOffsetCanSpanALongHistory) {
    EXPECT_EQ(TimeArgument::parse("-60d").value().offset, -std::chrono::days(60));
}

TEST_F(TimeArguments, OtherTextIsInvalid) {
    for (const char* text : {"", "90s", "+", "+90", "24:00", "12:60", "12:00:00.", "12:00Z", "1:5",
                             "2026-02-30T12:00", "2026-01-31", "9999-01-31T12:00", "12:00 x"}) {
        EXPECT_FALSE(TimeArgument::parse(text)) << text;
    }
}

}  // namespace
}  // namespace swimscope::cli
