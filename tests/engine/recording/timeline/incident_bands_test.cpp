#include "engine/recording/timeline/incident_bands.h"

#include <gtest/gtest.h>

namespace swimscope::recording {
namespace {

class FindingBandLayout : public testing::Test {
protected:
    using Level = diagnosis::Severity;

    static TimeRange seconds(int from, int until) {
        return {base::WallTime(std::chrono::seconds(from)),
                base::WallTime(std::chrono::seconds(until))};
    }
    void add(const std::string& id, Level severity, int from, int until) {
        FindingSpan& span = m_summary.findings.emplace_back();
        span.time = seconds(from, until);
        span.finding.id = id;
        span.finding.severity = severity;
    }
    /// Returns "NUMBER:ID@ROW" for each band. One pixel is one second.
    std::string layOut() const {
        std::string text;
        for (const FindingBand& band :
             layOutFindings(m_summary, {seconds(100, 700), 0, 600}, 20).bands) {
            EXPECT_TRUE(band.left >= 0 && band.left + 20 <= band.right && band.right <= 600);
            text += std::to_string(band.number) + ":" + band.span->finding.id + "@" +
                    std::to_string(band.row) + " ";
        }
        return text;
    }

    Summary m_summary;
};

TEST_F(FindingBandLayout, NumbersTheAlarmsOfTheRangeByTime) {
    add("before", Level::Critical, 10, 20);
    add("info", Level::Info, 100, 700);
    add("a", Level::Warning, 110, 111);
    add("b", Level::Critical, 120, 400);
    add("c", Level::Warning, 699, 700);
    EXPECT_EQ(layOut(), "1:a@0 2:b@1 3:c@0 ");
    EXPECT_EQ(numberFindings(m_summary, seconds(100, 700)).back()->finding.id, "info");
}

TEST_F(FindingBandLayout, KeepsEveryBandIfTheRowsAreFull) {
    for (int i = 0; i < 5; ++i) {
        add("x", Level::Warning, 100 + i, i == 2 ? 200 : 700);
    }
    EXPECT_EQ(layOut(), "1:x@0 2:x@1 3:x@2 4:x@3 5:x@2 ");
}

}  // namespace
}  // namespace swimscope::recording
