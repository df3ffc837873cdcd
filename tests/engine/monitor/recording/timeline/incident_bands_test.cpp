#include "engine/monitor/recording/timeline/incident_bands.h"

#include <gtest/gtest.h>

namespace swimscope::recording {
namespace {

class IncidentBandLayout : public testing::Test {
protected:
    using Level = diagnosis::Severity;

    static TimeRange seconds(int from, int until) {
        return {base::WallTime(std::chrono::seconds(from)),
                base::WallTime(std::chrono::seconds(until))};
    }
    void add(const std::string& id, Level severity, int from, int until) {
        FindingSpan& span = m_summary.findings.emplace_back();
        span.time = seconds(from, until);
        span.finding.id = span.finding.unknownCode = id;
        span.finding.severity = severity;
    }
    /// Returns "NUMBER:ID@ROW" for each band. One pixel is one second.
    std::string layOut() const {
        std::string text;
        for (const IncidentBand& band :
             layOutIncidents(m_summary, {seconds(100, 700), 0, 600}, 20).bands) {
            EXPECT_TRUE(band.left >= 0 && band.left + 20 <= band.right && band.right <= 600);
            text += std::to_string(band.number) + ":" + band.incident.id + "@" +
                    std::to_string(band.row) + " ";
        }
        return text;
    }

    Summary m_summary;
};

TEST_F(IncidentBandLayout, NumbersTheAlarmsOfTheRangeByTime) {
    add("before", Level::Critical, 10, 20);
    add("info", Level::Info, 100, 700);
    add("a", Level::Warning, 110, 111);
    add("b", Level::Critical, 120, 400);
    add("c", Level::Warning, 699, 700);
    EXPECT_EQ(layOut(), "1:a@0 2:b@1 3:c@0 ");
    EXPECT_EQ(numberIncidents(listIncidents(m_summary, seconds(100, 700))).back().id, "info");
}

TEST_F(IncidentBandLayout, KeepsEveryBandIfTheRowsAreFull) {
    for (int i = 0; i < 5; ++i) {
        add(std::to_string(i), Level::Warning, 100 + i, i == 2 ? 200 : 700);
    }
    EXPECT_EQ(layOut(), "1:0@0 2:1@1 3:2@2 4:3@3 5:4@2 ");
}

TEST_F(IncidentBandLayout, GroupsByWallClockTime) {
    add("a", Level::Warning, 110, 120);
    add("a", Level::Warning, 200, 210);
    add("a", Level::Warning, 600, 700);
    m_summary.findings[1].finding.since = base::Instant(std::chrono::hours(5));
    EXPECT_EQ(layOut(), "1:a@0 2:a@0 ");
    EXPECT_EQ(listIncidents(m_summary, seconds(100, 700)).back().extent, seconds(110, 210));
}

}  // namespace
}  // namespace swimscope::recording
