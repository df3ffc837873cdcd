// The tables of a history of release 0.8.0. The test packaging.stored_history compares its replay.

#include <cstdint>
#include <filesystem>
#include <format>
#include <memory>
#include <string>
#include <utility>
#include <vector>

#include <gtest/gtest.h>

#include "engine/monitor/recording/store/store_reader.h"
#include "engine/monitor/recording/store/store_writer.h"
#include "tests/support/scratch_folder.h"

namespace swimscope::recording {
namespace {

/// The parameter is true if this release has opened the file to continue it.
class HistoryOf080 : public testing::TestWithParam<bool> {
protected:
    using Lines = std::vector<std::string>;

    void SetUp() override {
        const std::string path = m_folder / "history.swimscope";
        std::filesystem::copy_file(SWIMSCOPE_VECTORS "/history_0.8.0.swimscope", path);
        if (GetParam()) {
            ASSERT_TRUE(StoreWriter::open(path, "Payments <staging> 支付", /*hasPayloads=*/false));
        }
        auto opened = StoreReader::open(path);
        ASSERT_TRUE(opened) << opened.error();
        m_reader = *std::move(opened);
    }

    StoreReader& reader() { return *m_reader; }
    /// Returns the milliseconds since the start of the recording.
    static std::int64_t offset(base::WallTime time) {
        return base::toUnixMilliseconds(time) - 1'799'443'381'139;
    }
    static std::string describe(const TimeRange& range) {
        return std::format("{}-{}", offset(range.from), offset(range.until));
    }
    static Lines describe(const Summary& summary) {
        Lines lines;
        for (const TimeRange& period : summary.observed) {
            lines.push_back("observed " + describe(period));
        }
        for (const NodeLane& lane : summary.nodes) {
            std::string line = lane.name + " " + lane.address;
            for (const auto& [key, value] : lane.tags) {
                line += std::format(" {}={}", key, value);
            }
            for (const StateInterval& interval : lane.intervals) {
                line += std::format(", {} {}", diagnosis::memberStateName(interval.state),
                                    describe(interval.time));
            }
            lines.push_back(line);
        }
        for (const FindingSpan& span : summary.findings) {
            lines.push_back(std::format("{} {}, detected {}, resolved {}",
                                        span.finding.text.english(), describe(span.time),
                                        offset(span.detectedAt), span.isResolved));
        }
        for (const SummaryEvent& event : summary.events) {
            lines.push_back(std::format("{} {}", offset(event.at), event.text.english()));
        }
        for (const SummarySuspicion& suspicion : summary.suspicions) {
            lines.push_back(std::format("{} {} suspects {}", offset(suspicion.at),
                                        suspicion.suspectedBy, suspicion.node));
        }
        return lines;
    }

private:
    test::ScratchFolder m_folder;
    std::unique_ptr<StoreReader> m_reader;
};

TEST_P(HistoryOf080, HasItsSummary) {
    const auto summary = reader().readSummary({base::WallTime{}, base::WallTime::max()});
    ASSERT_TRUE(summary) << summary.error();
    const Lines expected{
        "observed 0-169152",
        "db-1 127.0.0.4:7003 role=db, unknown 85-316, alive 316-169152",
        ("monitor 127.0.0.9:7950 rack=a 1 swimscope=0.8.0 team=支付, alive 200-144713, left "
         "144713-169152"),
        "web-1 127.0.0.2:7001 role=web, alive 85-169152",
        ("web-2 127.0.0.3:7002 role=web, unknown 85-200, alive 200-100201, suspect 100201-104238, "
         "dead 104238-169152"),
        "Node down: web-2 (connection refused) 100193-169152, detected 104238, resolved false",
        "Too few nodes: 2 alive, 3 expected 104238-169152, detected 104238, resolved false",
        "100201 web-2: suspected by monitor",
        "104238 web-2: marked dead by 1 of 3 nodes",
        "144713 monitor: left the cluster",
        "100192 monitor suspects web-2"};
    EXPECT_EQ(describe(*summary), expected);
    std::uint32_t answered = 0;
    std::uint32_t lost = 0;
    for (const RttRollup& bucket : summary->rtt) {
        answered += bucket.answered;
        lost += bucket.lost;
    }
    EXPECT_EQ(answered, 164U);
    EXPECT_EQ(lost, 21U);
}

TEST_P(HistoryOf080, HasItsLastState) {
    const auto state = reader().readLastState();
    ASSERT_TRUE(state) << state.error();
    Lines lines;
    for (const diagnosis::SavedMember& member : state->members) {
        lines.push_back(std::format("{} {} {} {}", member.name, member.address.toString(),
                                    diagnosis::verdictName(member.verdict),
                                    base::toHex(member.meta)));
    }
    for (const diagnosis::SavedFinding& saved : state->findings) {
        lines.push_back(saved.finding.text.english());
    }
    EXPECT_EQ(lines, (Lines{"db-1 127.0.0.4:7003 alive ff81a4726f6c65a26462",
                            "web-1 127.0.0.2:7001 alive ff81a4726f6c65a3776562",
                            "web-2 127.0.0.3:7002 dead ff81a4726f6c65a3776562",
                            "Node down: web-2 (connection refused)",
                            "Too few nodes: 2 alive, 3 expected"}));
}

TEST_P(HistoryOf080, HasItsConnection) {
    const auto info = reader().readInfo();
    const auto connection = reader().readConnection();
    ASSERT_TRUE(info && connection);
    EXPECT_EQ(info->clusterName, "Payments <staging> 支付");
    EXPECT_TRUE(info->hasPayloads);
    EXPECT_EQ(connection->profileId, "7d1f0c52-3b7e-4a39-9c55-0e6a2f1b8d44");
    EXPECT_EQ(connection->seeds, (Lines{"127.0.0.2:7001", "127.0.0.3:7002"}));
    EXPECT_FALSE(connection->requiresEncryption);
}

INSTANTIATE_TEST_SUITE_P(ReadAndContinued, HistoryOf080, testing::Bool());

}  // namespace
}  // namespace swimscope::recording
