#pragma once

#include <cstdlib>
#include <filesystem>
#include <fstream>
#include <iterator>
#include <memory>
#include <stdexcept>
#include <string>
#include <vector>

#include <gtest/gtest.h>
#include <sqlite3.h>

#include "engine/monitor/diagnosis/status/cluster_status.h"
#include "engine/monitor/recording/store/store_reader.h"
#include "engine/monitor/recording/store/store_writer.h"
#include "tests/support/row_builder.h"

namespace swimscope::recording::store_test {

using namespace std::chrono_literals;
using diagnosis::Verdict;
using Offset = std::chrono::milliseconds;

inline constexpr base::WallTime kStart(1'800'000'000s);
inline constexpr TimeRange kAllTime{base::WallTime::min(), base::WallTime::max()};

inline TimeRange between(Offset from, Offset until) {
    return {kStart + from, kStart + until};
}

/// Returns the value, or fails the test with the error.
template <typename T>
T valueOf(base::Result<T> result) {
    if (!result) {
        throw std::runtime_error(result.error().english());
    }
    return *std::move(result);
}

/// Returns the reason in "Cannot X: reason", or an empty string after a success.
template <typename Result>
std::string reasonOf(const Result& result) {
    return result ? "" : result.error().english().substr(result.error().english().rfind(": ") + 2);
}

inline diagnosis::MemberStatus makeMember(const std::string& name, Verdict verdict = Verdict::Alive,
                                          std::string_view meta = {}, bool isDisputed = false) {
    diagnosis::NodeEvaluation evaluation;
    evaluation.nodeVerdict = {verdict, isDisputed};
    return {wire::Identity::create(name, test::nodeAddress(1), base::asBytes(meta), {}),
            evaluation};
}

inline diagnosis::ClusterStatus makeStatus(const std::vector<diagnosis::MemberStatus>& members) {
    diagnosis::ClusterStatus status;
    for (const diagnosis::MemberStatus& member : members) {
        status.members.append(member);
    }
    return status;
}

inline std::string numberedName(std::size_t index) {
    return "ingester-zone-a-" + std::to_string(100'000 + index);
}

inline diagnosis::ClusterStatus makeHealthyStatus(std::size_t count) {
    diagnosis::ClusterStatus status;
    for (std::size_t i = 0; i < count; ++i) {
        status.members.append(makeMember(numberedName(i), Verdict::Alive, "dc=eu role=ingester"));
    }
    return status;
}

inline diagnosis::Finding makeFinding(const std::string& node, Offset since,
                                      diagnosis::Severity severity = diagnosis::Severity::Warning) {
    diagnosis::Finding finding;
    finding.cause = diagnosis::CauseCode::Dead;
    finding.severity = severity;
    finding.id = node;
    finding.text = base::phrase("Node down: {0}", node);
    finding.since = base::Instant(since);
    return finding;
}

inline diagnosis::Change makeDeath(const std::string& node) {
    return {diagnosis::Change::Kind::Died,
            {},
            node,
            diagnosis::Severity::Critical,
            base::phrase("{0} is dead", node)};
}

inline poller::PollerEvent makePing(const std::string& node, std::optional<base::Duration> rtt,
                                    bool isLate = false) {
    return poller::PingCompleted{node, {}, rtt, {}, false, {}, isLate};
}

/// Returns the same incompressible bytes on every call.
inline base::Bytes makeNoise(std::size_t size) {
    base::Bytes bytes(size);
    std::uint64_t state = 1;
    for (std::uint8_t& byte : bytes) {
        state = state * 6364136223846793005U + 1442695040888963407U;
        byte = static_cast<std::uint8_t>(state >> 56);
    }
    return bytes;
}

inline std::string contentsOf(const std::string& path) {
    std::ifstream file(path, std::ios::binary);
    return {std::istreambuf_iterator<char>(file), {}};
}

/// Runs SQL as the `sqlite3` program does. Returns the rows as "a|b;c|d;".
inline std::string runSql(const std::string& path, const std::string& sql) {
    sqlite3* database = nullptr;
    sqlite3_open(path.c_str(), &database);
    std::string rows;
    const auto addRow = [](void* out, int count, char** values, char**) {
        for (int i = 0; i < count; ++i) {
            *static_cast<std::string*>(out) +=
                std::string(values[i] ? values[i] : "") + (i + 1 < count ? "|" : ";");
        }
        return 0;
    };
    EXPECT_EQ(sqlite3_exec(database, sql.c_str(), addRow, &rows, nullptr), SQLITE_OK)
        << sqlite3_errmsg(database);
    sqlite3_close(database);
    return rows;
}

/// A writer on a file in a temporary folder. Times are offsets from kStart.
class StoreFixture : public testing::Test {
protected:
    StoreFixture() : folder(testing::TempDir() + "swimscope store?%#-" + std::string(6, 'X')) {
        EXPECT_NE(mkdtemp(folder.data()), nullptr);
        path = folder + "/a.swimscope";
    }
    ~StoreFixture() override {
        writer.reset();
        std::filesystem::remove_all(folder);
    }

    void startSession(Offset at = 0s, bool hasPayloads = false) {
        writer.reset();
        writer = valueOf(StoreWriter::open(path, "prod", hasPayloads));
        writer->beginSegment(kStart + at);
    }
    void emit(Offset at, events::SessionEvent event) {
        writer->summarize({0, base::Instant(at), kStart + at, std::move(event)});
    }
    void emit(Offset at, const diagnosis::ClusterStatus& status) {
        emit(at, events::StatusEvaluated{std::make_shared<diagnosis::ClusterStatus>(status)});
    }
    void resolve(Offset at, diagnosis::Finding finding, Offset until) {
        finding.state = diagnosis::FindingState::Resolved;
        finding.until = base::Instant(until);
        emit(at, diagnosis::FindingEvent{diagnosis::FindingEvent::Kind::Ended, finding});
    }
    void commit(Offset at) { ASSERT_EQ(reasonOf(writer->commit(kStart + at)), ""); }
    /// Leaves a closed file with one node, finding, event and ping.
    void recordSample() {
        startSession();
        auto status = makeStatus({makeMember("n1", Verdict::Dead, "dc=eu")});
        status.findings = {makeFinding("n1", 0s)};
        emit(0s, status);
        emit(1s, makeDeath("n1"));
        emit(1s, makePing("n1", 2ms));
        writer->append(makeNoise(1000));
        commit(10s);
        writer.reset();
    }

    std::unique_ptr<StoreReader> openReader() { return valueOf(StoreReader::open(path)); }
    Summary readAll() { return valueOf(openReader()->readSummary(kAllTime)); }
    std::size_t countFiles() const {
        return static_cast<std::size_t>(
            std::distance(std::filesystem::directory_iterator(folder), {}));
    }

    std::string folder;
    std::string path;
    std::unique_ptr<StoreWriter> writer;
};

}  // namespace swimscope::recording::store_test
