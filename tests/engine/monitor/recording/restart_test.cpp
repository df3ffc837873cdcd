#include <algorithm>
#include <filesystem>
#include <map>
#include <random>

#include <gtest/gtest.h>

#include "engine/monitor/diagnosis/findings/incident.h"
#include "engine/monitor/recording/history_loader.h"
#include "engine/monitor/recording/store/history_folder.h"
#include "tests/support/recorded_cluster.h"

namespace swimscope::recording {
namespace {

using namespace std::chrono_literals;

/// A restart with a history of five nodes, whose seed is host 1. The parameter is true for a named
/// file, as in the CLI and the service, and false for a folder, as in the GUI.
class Restart : public testing::TestWithParam<bool> {
protected:
    using Names = std::vector<std::string>;

    Restart() { std::filesystem::create_directory(folder); }
    ~Restart() override {
        world.reset();
        std::filesystem::remove_all(folder);
    }

    /// Starts a new cluster at the same addresses. With `hasShortNames`, its nodes have other
    /// names, so it fails the identity check.
    void startCluster(bool hasShortNames = false, std::vector<base::Bytes> keys = {}) {
        sim::ClusterOptions options = test::RecordedCluster::makeOptions(5);
        options.hasShortNames = hasShortNames;
        options.security.keys = std::move(keys);
        world.emplace(std::move(options));
        world->setWallOffset(clock += 1h);
        settings.seeds = {world->cluster.addressOf(1).toString()};
    }
    void observe(base::Duration duration) {
        world->connect(settings);
        world->run(duration);
    }
    void observeWithRecords(base::Duration duration) {
        world->connect(settings);
        host().onRecord = nullptr;
        world->run(duration);
    }
    Names listPersistentNotices() {
        Names texts;
        for (const events::EventRecord& record : host().records) {
            const auto* notice = std::get_if<events::SessionNotice>(&record.event);
            if (notice && notice->persistent) {
                texts.emplace_back(notice->text.text());
            }
        }
        return texts;
    }
    /// Records the first session, in which host 5 dies.
    void recordHistory(std::vector<base::Bytes> keys = {}) {
        startCluster(/*hasShortNames=*/false, std::move(keys));
        observe(10s);
        apply(sim::Kill{5});
        world->run(30s);
        path = world->writer->state().location;
        findingId = status().findings.at(0).id;
        world->kill();
    }
    void apply(const sim::Fault& fault) { ASSERT_TRUE(world->cluster.apply(fault)); }
    session::SimulatedHost& host() { return *world->hosts.back(); }
    const diagnosis::ClusterStatus& status() { return host().status(); }
    Names listNodes() {
        Names names;
        for (const diagnosis::MemberStatus& member : status().members) {
            names.emplace_back(member.name());
        }
        return names;
    }
    bool hasSavedFinding() {
        return std::ranges::count(status().findings, findingId, &diagnosis::Finding::id) == 1;
    }
    static Summary readSummary(const std::string& location) {
        return *(*StoreReader::open(location))
                    ->readSummary({base::WallTime{}, base::WallTime::max()});
    }

    const std::string folder =
        testing::TempDir() + "swimscope-restart-" + std::to_string(std::random_device()());
    RecordingSettings settings{.file = GetParam() ? folder + "/a.swimscope" : "", .folder = folder};
    const base::Bytes key = base::Bytes(16, 7);
    std::optional<test::RecordedCluster> world;
    base::Duration clock{};
    std::string path;
    std::string findingId;
};

INSTANTIATE_TEST_SUITE_P(, Restart, testing::Bool(), [](const auto& instance) {
    return instance.param ? "NamedFile" : "Folder";
});

TEST_P(Restart, ReachesTheClusterIfItsSeedIsBroken) {
    recordHistory();
    for (const sim::Fault& fault : {sim::Fault(sim::Pause{1}), sim::Fault(sim::Kill{1})}) {
        apply(fault);
        observe(6s);

        EXPECT_EQ(listNodes().size(), 5u);
        EXPECT_GE(status().counts.alive, 3u);
        EXPECT_TRUE(hasSavedFinding());
        EXPECT_TRUE(world->writer->state().isPersistent);
        EXPECT_EQ(world->writer->state().location, path);
    }
}

TEST_P(Restart, WarnsWhileItShowsTheClusterWithoutItsSeed) {
    recordHistory();
    apply(sim::Kill{1});
    observeWithRecords(10s);
    const std::string seed = settings.seeds.front();
    const std::string warning =
        "No response from " + seed +
        ". Swimscope shows the cluster that an earlier session reached there.";
    EXPECT_EQ(listPersistentNotices(), Names{warning});

    apply(sim::Restart{.host = 1});
    world->run(30s);
    EXPECT_EQ(listPersistentNotices(),
              (Names{warning, "The entered address " + seed + " responds again."}));

    observeWithRecords(10s);
    EXPECT_EQ(listPersistentNotices(), Names{});
}

TEST_P(Restart, FirstJoinDoesNotUseTheSavedNodes) {
    recordHistory();
    apply(sim::Kill{1});
    for (const auto mode : {events::AccessMode::Join, events::AccessMode::Observe}) {
        world->connect(settings, [mode](session::LiveSettings& live) { live.mode = mode; });
        world->run(10s);
        host().submit(session::SetModeCommand{events::AccessMode::Join});
        world->run(60s);
        EXPECT_EQ(host().nodeConnections, 0u);
        EXPECT_EQ(listNodes().size(), mode == events::AccessMode::Join ? 0u : 5u);
    }

    apply(sim::Restart{.host = 1});
    world->run(60s);
    EXPECT_EQ(listNodes().back(), "swimscope");
}

TEST_P(Restart, NextRemoteEngineRejoinsThroughTheFormerPeers) {
    startCluster();
    world->connect({}, [](session::LiveSettings& live) { live.mode = events::AccessMode::Join; });
    world->run(30s);
    host().context.formerPeers = host().sessionState().peers;
    apply(sim::Kill{1});
    host().nodeConnections = 0;
    world->kill();
    host().restart(5s);
    world->cluster.runFor(30s);
    EXPECT_GT(host().nodeConnections, 0u);
}

TEST_P(Restart, NewClusterAtTheSeedKeepsTheRequirementOfEncryption) {
    recordHistory({key});
    startCluster(/*hasShortNames=*/true, {key});
    observe(10s);
    ASSERT_EQ(status().counts.alive, 5u);

    startCluster(/*hasShortNames=*/true);
    world->connect(settings, [this](session::LiveSettings& live) { live.keys = {key}; });
    world->run(20s);
    EXPECT_EQ(listNodes(), Names{});
}

TEST_P(Restart, KeepsTheHistoryWhileNoNodeResponds) {
    recordHistory();
    for (sim::HostId id = 1; id <= 4; ++id) {
        apply(sim::Pause{id});
    }
    observe(30s);
    EXPECT_EQ(world->writer->state().location, path) << "the history is displayed";
    EXPECT_EQ(world->writer->state().isPersistent, GetParam());

    observe(20s);
    apply(sim::Resume{2});
    world->run(16s);
    EXPECT_EQ(listNodes().size(), 5u);
    EXPECT_TRUE(std::ranges::any_of(readSummary(path).findings, [this](const FindingSpan& span) {
        return span.finding.id == findingId && span.time.until > world->now() + clock - 16s;
    }));
}

TEST_P(Restart, RestoresNothingIfTheSeedLeadsToAnotherCluster) {
    recordHistory();
    startCluster(/*hasShortNames=*/true);
    observe(30s);

    EXPECT_EQ(listNodes(), (Names{"n1", "n2", "n3", "n4", "n5"}));
    EXPECT_TRUE(status().findings.empty());
    observe(10s);
    EXPECT_TRUE(status().resolvedFindings.empty());
    if (!GetParam()) {
        EXPECT_EQ(readSummary(path).observed.size(), 1u);
        EXPECT_EQ(readSummary(world->writer->state().location).nodes.size(), 5u);
    }
}

TEST_P(Restart, SeedDecidesIfBothClustersRun) {
    recordHistory();
    apply(sim::Partition{{{1}, {2, 3, 4, 5}}});
    apply(sim::Restart{.host = 1, .nodeName = "other"});
    observe(30s);

    EXPECT_EQ(listNodes(), Names{"other"});
}

TEST_P(Restart, NeitherShowsNorJoinsAnotherClusterAtTheSavedAddresses) {
    recordHistory();
    startCluster(/*hasShortNames=*/true);
    apply(sim::Kill{1});
    world->connect(settings,
                   [](session::LiveSettings& live) { live.mode = events::AccessMode::Join; });
    world->run(60s);

    EXPECT_EQ(host().nodeConnections, 0u);
    for (const std::string& name : listNodes()) {
        EXPECT_EQ(name, "swimscope");
    }
    EXPECT_EQ(listHistories(folder).size(), 1u);

    apply(sim::Restart{.host = 1});
    world->run(60s);
    EXPECT_EQ(listNodes(), (Names{"n1", "n2", "n3", "n4", "n5", "swimscope"}));
}

TEST_P(Restart, NodeWithoutSeedsRestoresNothing) {
    recordHistory();
    settings.seeds.clear();
    world->connect(settings, [](session::LiveSettings& live) {
        live.mode = events::AccessMode::Join;
        live.seeds.clear();
        live.acceptedRisks = events::listProgramRisks();
    });
    world->run(10s);
    EXPECT_EQ(listNodes(), Names{"swimscope"});

    host().submit(session::JoinCommand{{world->cluster.addressOf(1).toString()}});
    world->run(20s);
    EXPECT_GE(status().counts.alive, 4u);
    EXPECT_FALSE(hasSavedFinding());
}

TEST_P(Restart, LocalNodeWithoutTheTagIdentifiesNoCluster) {
    startCluster();
    settings.seeds.clear();
    world->connect(settings, [](session::LiveSettings& live) {
        live.mode = events::AccessMode::Join;
        live.seeds.clear();
        live.name = "ops";
        live.meta = base::Bytes{1};
        live.acceptedRisks = events::listProgramRisks();
    });
    world->run(30s);
    EXPECT_EQ(listNodes(), Names{"ops"});
    EXPECT_EQ(world->writer->state().isPersistent, GetParam());
}

TEST_P(Restart, IgnoresPlaintextUntilASessionConnectsWithoutAKey) {
    recordHistory({key});
    startCluster();
    const auto observeWithKey = [this] {
        world->connect(settings, [this](session::LiveSettings& live) { live.keys = {key}; });
        host().onRecord = nullptr;
        world->run(20s);
    };
    observeWithKey();
    EXPECT_EQ(listNodes(), Names{});
    EXPECT_TRUE(std::ranges::any_of(host().records, [](const events::EventRecord& record) {
        const auto* notice = std::get_if<events::SessionNotice>(&record.event);
        return notice && notice->text.text().ends_with("connect once without a key.");
    }));

    observe(10s);
    EXPECT_EQ(status().counts.alive, 5u);
    observeWithKey();
    EXPECT_EQ(status().counts.alive, 5u);
}

TEST_P(Restart, RemoteEngineChecksTheHistoryOfItsClient) {
    recordHistory();
    const auto startEngine = [this] {
        const auto history = HistoryLoader(settings).load(nullptr);
        world->connect({}, [&](session::LiveSettings& live) {
            live.recording.reset();
            world->hosts.back()->context.history = history.value();
        });
        world->run(10s);
    };
    apply(sim::Kill{1});
    startEngine();
    EXPECT_EQ(listNodes().size(), 5u);
    EXPECT_TRUE(hasSavedFinding());

    startCluster(/*hasShortNames=*/true);
    startEngine();
    EXPECT_EQ(listNodes(), (Names{"n1", "n2", "n3", "n4", "n5"}));
}

/// Compares the record of an incident with the records of runs that restart during that incident.
class RestartDuringIncident : public Restart {
protected:
    using Script = std::multimap<base::Duration, sim::Fault>;
    static constexpr base::Duration kDowntime = 4s;
    /// The polls of two runs have different phases.
    static constexpr base::Duration kTolerance = 15s;

    /// Only the findings with this cause are compared.
    diagnosis::CauseCode cause = diagnosis::CauseCode::Dead;

    std::vector<FindingSpan> recordIncident(const Script& script,
                                            std::optional<base::Duration> restartAt) {
        world.reset();
        std::filesystem::remove_all(folder);
        std::filesystem::create_directory(folder);
        clock = {};
        startCluster();
        const base::Instant start = world->cluster.now();
        for (const auto& step : script) {
            world->cluster.scheduleAt(start + step.first, [this, step] { apply(step.second); });
        }
        if (restartAt) {
            observe(*restartAt);
            world->kill();
            host().crash();
            world->cluster.runFor(kDowntime);
        }
        observe(start + script.rbegin()->first + 3min - world->cluster.now());
        EXPECT_EQ(listIncidents(status()).size(), 1u);
        std::vector<FindingSpan> spans = readSummary(world->writer->state().location).findings;
        std::erase_if(spans,
                      [this](const FindingSpan& span) { return span.finding.cause != cause; });
        return spans;
    }

    void expectSameRecords(const Script& script, base::Duration from, base::Duration until) {
        const std::vector<FindingSpan> expected = recordIncident(script, std::nullopt);
        ASSERT_EQ(expected.size(), 2u);
        for (base::Duration at = from; at <= until; at += 10s) {
            SCOPED_TRACE(testing::Message() << "restart at " << base::toSeconds(at) << " s");
            const std::vector<FindingSpan> actual = recordIncident(script, at);
            ASSERT_EQ(actual.size(), expected.size());
            for (std::size_t i = 0; i < actual.size(); ++i) {
                expectSameRecord(actual[i], expected[i]);
            }
        }
    }

    static void expectSameRecord(const FindingSpan& actual, const FindingSpan& expected) {
        const auto describe = [](const diagnosis::Finding& finding) {
            return std::tuple(finding.state, finding.severity, finding.text.english(),
                              finding.nodes);
        };
        EXPECT_EQ(describe(actual.finding), describe(expected.finding));
        EXPECT_NEAR(base::toSeconds(actual.time.from - expected.time.from), 0,
                    base::toSeconds(kTolerance));
        EXPECT_NEAR(base::toSeconds(actual.time.until - expected.time.until), 0,
                    base::toSeconds(kTolerance));
    }
};

INSTANTIATE_TEST_SUITE_P(, RestartDuringIncident, testing::Values(true));

TEST_P(RestartDuringIncident, KeepsBothCrashes) {
    expectSameRecords({{20s, sim::Kill{4}},
                       {100s, sim::Kill{4}},
                       {70s, sim::Restart{4}},
                       {150s, sim::Restart{4}}},
                      40s, 170s);
}

TEST_P(RestartDuringIncident, KeepsBothPartitions) {
    cause = diagnosis::CauseCode::Partition;
    Script script;
    for (const base::Duration at : {20s, 120s}) {
        script.emplace(at, sim::Partition{{{4, 5}}});
        script.emplace(at + 45s, sim::Heal{});
        script.emplace(at + 45s, sim::JoinHosts{1, {4, 5}});
        script.emplace(at + 47s, sim::JoinHosts{4, {1, 2, 3}});
    }
    expectSameRecords(script, 40s, 210s);
    EXPECT_TRUE(recordIncident(script, 196s).at(0).isEndObserved());
}

}  // namespace
}  // namespace swimscope::recording
