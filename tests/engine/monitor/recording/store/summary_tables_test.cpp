#include "tests/engine/monitor/recording/store/store_fixture.h"
#include "tests/support/product_state.h"

namespace swimscope::recording::store_test {

using SummaryTables = StoreFixture;
using Intervals = std::vector<StateInterval>;

TEST_F(SummaryTables, StoresVerdictsAsIntervals) {
    startSession();
    emit(0s, makeStatus({makeMember("b"), makeMember("c")}));
    emit(10s, makeStatus({makeMember("a"), makeMember("b", Verdict::Suspect), makeMember("c")}));
    emit(20s, makeStatus({makeMember("a", Verdict::Alive, {}, /*isDisputed=*/true),
                          makeMember("b", Verdict::Dead)}));
    commit(30s);
    const Summary summary = readAll();
    EXPECT_EQ(summary.observed, std::vector{between(0s, 30s)});
    ASSERT_EQ(summary.nodes.size(), 3U);
    EXPECT_EQ(summary.nodes[0].intervals, (Intervals{{between(10s, 20s), MemberState::Alive},
                                                     {between(20s, 30s), MemberState::Disputed}}));
    EXPECT_EQ(summary.nodes[1].intervals, (Intervals{{between(0s, 10s), MemberState::Alive},
                                                     {between(10s, 20s), MemberState::Suspect},
                                                     {between(20s, 30s), MemberState::Dead}}));
    EXPECT_EQ(summary.nodes[2].intervals, (Intervals{{between(0s, 20s), MemberState::Alive}}));

    const Summary part = valueOf(openReader()->readSummary(between(25s, 26s)));
    ASSERT_EQ(part.nodes.size(), 2U);
    EXPECT_EQ(part.nodes[1].intervals, (Intervals{{between(20s, 30s), MemberState::Dead}}));
    EXPECT_TRUE(valueOf(openReader()->readSummary(between(31s, 40s))).nodes.empty());
}

TEST_F(SummaryTables, StateIsUnknownWhileTheConnectionIsLost) {
    startSession();
    auto status = makeStatus({makeMember("a")});
    emit(0s, status);
    status.connectionLostSince = base::Instant(20s);
    emit(20s, status);
    commit(30s);
    EXPECT_EQ(readAll().nodes.at(0).intervals,
              (Intervals{{between(0s, 20s), MemberState::Alive},
                         {between(20s, 30s), MemberState::Unknown}}));
}

TEST_F(SummaryTables, StoresTheLeaderSeriesOfEachSite) {
    using Leaders = std::vector<LeaderInterval>;
    startSession();
    auto status = makeStatus({makeMember("a")});
    status.pools = {{}};
    std::vector<diagnosis::RaftSummary>& raft = status.pools[0].raft;
    raft = {{"dc1", "a"}, {"dc2", "x"}};
    emit(0s, status);
    raft[0].leader.clear();
    emit(12s, status);
    raft[0].isLeaderless = true;
    emit(13s, status);
    raft.pop_back();
    emit(20s, status);
    raft = {{"dc1", "b"}};
    emit(27s, status);
    commit(30s);

    // No query has confirmed a name in the last 10 seconds before its change.
    const Leaders expected{{between(0s, 2s), "a"},
                           {between(12s, 13s)},
                           {between(13s, 27s), "", /*isOutage=*/true},
                           {between(27s, 30s), "b"}};
    const Summary summary = readAll();
    ASSERT_EQ(summary.leaders.size(), 2U);
    EXPECT_EQ(summary.leaders[0].intervals, expected);
    EXPECT_EQ(summary.leaders[1].site, "dc2");
    EXPECT_EQ(summary.leaders[1].intervals, (Leaders{{between(0s, 10s), "x"}}));

    const std::string exported = folder + "/export.swimscope";
    ASSERT_EQ(reasonOf(openReader()->exportRange(kAllTime, exported)), "");
    const Summary copy = valueOf(valueOf(StoreReader::open(exported))->readSummary(kAllTime));
    EXPECT_EQ(copy.leaders.at(0).intervals, expected);
}

TEST_F(SummaryTables, FailedLeaderEndsWithItsLastResponse) {
    startSession();
    auto status = makeStatus({makeMember("a")});
    status.pools.emplace_back().raft = {{"dc1", "a"}};
    emit(0s, status);
    diagnosis::NodeEvaluation failed;
    failed.nodeVerdict.verdict = Verdict::Suspect;
    failed.lastResponse = base::Instant(43s);
    status = makeStatus({diagnosis::MemberStatus(makeMember("a").identity(), failed)});
    status.at = base::Instant(60s);
    status.pools.emplace_back().raft = {{"dc1", "b"}};
    emit(60s, status);
    commit(70s);
    EXPECT_EQ(readAll().leaders.at(0).intervals,
              (std::vector<LeaderInterval>{{between(0s, 43s), "a"}, {between(60s, 70s), "b"}}));
}

TEST_F(SummaryTables, ReelectionInterruptsTheLeader) {
    startSession();
    auto status = makeStatus({makeMember("a")});
    status.pools.emplace_back().raft = {{"dc1", "a"}, {"dc2", "x"}};
    emit(0s, status);
    for (const auto at : {4s, 60s}) {
        emit(at, diagnosis::Change{.kind = diagnosis::Change::Kind::LeaderChanged,
                                   .node = "a",
                                   .text = base::verbatim("a leads")});
    }
    commit(70s);
    const Summary summary = readAll();
    EXPECT_EQ(summary.leaders.at(0).intervals,
              (std::vector<LeaderInterval>{{between(0s, 50s), "a"}, {between(60s, 70s), "a"}}));
    EXPECT_EQ(summary.leaders.at(1).intervals.size(), 1U);
}

TEST_F(SummaryTables, PauseIsAGap) {
    startSession();
    auto status = makeStatus({makeMember("a")});
    status.findings = {makeFinding("a", 0s)};
    emit(0s, status);
    status.isPaused = true;
    emit(10s, status);
    commit(20s);
    status.isPaused = false;
    emit(30s, status);
    commit(40s);
    const Summary summary = readAll();
    EXPECT_EQ(summary.observed, (std::vector{between(0s, 10s), between(30s, 40s)}));
    EXPECT_EQ(summary.nodes.at(0).intervals, (Intervals{{between(0s, 10s)}, {between(30s, 40s)}}));
    ASSERT_EQ(summary.findings.size(), 1U);
    EXPECT_FALSE(summary.findings[0].isResolved);
    EXPECT_EQ(summary.findings[0].time, between(0s, 40s));
}

TEST_F(SummaryTables, FindingThatEndedInAGapHasNoObservedEnd) {
    recordSample();
    startSession(60s);
    auto status = makeStatus({makeMember("n1")});
    status.findings = {makeFinding("n1", 0s)};
    emit(60s, status);
    status.findings[0].endMargin = std::chrono::seconds(30);
    resolve(65s, status.findings[0], 10s);
    commit(70s);
    const Summary summary = readAll();
    ASSERT_EQ(summary.findings.size(), 1U);
    EXPECT_EQ(summary.findings[0].time, between(0s, 10s));
    EXPECT_TRUE(summary.findings[0].isResolved);
    EXPECT_FALSE(summary.findings[0].isEndObserved());
}

TEST_F(SummaryTables, UnrestoredFindingEndsOnceASessionReachesTheCluster) {
    startSession();
    auto status = makeStatus({makeMember("a")});
    status.findings = {makeFinding("a", 0s)};
    emit(0s, status);
    commit(10s);
    startSession(20s);
    emit(20s, makeStatus({}));
    commit(25s);
    EXPECT_FALSE(readAll().findings.at(0).isResolved);

    emit(30s, makeStatus({makeMember("a")}));
    commit(40s);
    const FindingSpan span = readAll().findings.at(0);
    EXPECT_EQ(span.time, between(0s, 10s));
    EXPECT_TRUE(span.isResolved && span.finding.isNoLongerChecked());
    const diagnosis::SavedFinding saved = valueOf(openReader()->readLastState()).findings.at(0);
    EXPECT_EQ(saved.finding, span.finding);
    EXPECT_EQ(saved.observedUntil, kStart + 10s);
}

TEST_F(SummaryTables, LastStateHasTheFindingsOfAnotherClusterAsNoLongerChecked) {
    startSession();
    writer->setExceptions({{"foreign", std::nullopt}});
    auto status = makeStatus({makeMember("a"), makeMember("foreign")});
    status.findings = {makeFinding("a", 0s), makeFinding("foreign", 0s)};
    status.findings[0].nodes = {"a"};
    status.findings[1].nodes = {"foreign"};
    emit(0s, status);
    commit(10s);
    const diagnosis::HistoryRestored state = valueOf(openReader()->readLastState());
    ASSERT_EQ(state.findings.size(), 2U);
    for (const diagnosis::SavedFinding& saved : state.findings) {
        const bool isForeign = saved.finding.nodes.at(0) == "foreign";
        EXPECT_EQ(saved.finding.state == diagnosis::FindingState::Resolved, isForeign);
        EXPECT_EQ(saved.finding.isNoLongerChecked(), isForeign);
    }
}

TEST_F(SummaryTables, LastStateIsThatOfTheLastCommit) {
    recordSample();
    startSession(60s);
    auto status = makeStatus({makeMember("a", Verdict::Dead, "dc=eu"), makeMember("gone")});
    status.findings = {makeFinding("a", 50s)};
    emit(60s, status);
    status.members = makeStatus({status.members[0]}).members;
    status.successors = {{"a", "b"}};
    emit(61s, status);
    commit(62s);
    const diagnosis::HistoryRestored state = valueOf(openReader()->readLastState());
    ASSERT_EQ(state.members.size(), 1U);
    EXPECT_EQ(state.members[0].successor, "b");
    EXPECT_EQ(base::asText(state.members[0].meta), "dc=eu");
    ASSERT_EQ(state.findings.size(), 2U);
    EXPECT_EQ(state.findings[0].since, kStart + 50s);
    EXPECT_EQ(state.findings[0].observedUntil, kStart + 62s);
    EXPECT_TRUE(state.findings[1].finding.isNoLongerChecked()) << "that of the first session";
}

TEST_F(SummaryTables, KeepsTheLastMetadataAndRingTags) {
    startSession();
    emit(0s, makeStatus({makeMember("a", Verdict::Alive, "dc=us old=1")}));
    const auto member = makeMember("a", Verdict::Alive, "dc=eu");
    diagnosis::NodeEvaluation evaluation = *member.evaluation();
    evaluation.productTags = app_protocols::Tags{{"zone", "z1"}};
    emit(5s, makeStatus({{member.identity(), evaluation}}));
    commit(10s);
    const NodeLane lane = readAll().nodes.at(0);
    EXPECT_EQ(lane.address, "10.0.0.1:7001");
    EXPECT_EQ(lane.tags, (app_protocols::Tags{{"dc", "eu"}, {"zone", "z1"}}));
    EXPECT_EQ(lane.intervals.size(), 1U);
}

TEST_F(SummaryTables, KeepsTheTagsOfANodeThatNoMemberListContains) {
    startSession();
    emit(0s, makeStatus({makeMember("a", Verdict::Alive, "dc=eu")}));
    emit(5s, makeStatus({makeMember("a", Verdict::Dead)}));
    commit(10s);
    EXPECT_EQ(readAll().nodes.at(0).tags, (app_protocols::Tags{{"dc", "eu"}}));
}

TEST_F(SummaryTables, RevisionsAndRelapsesKeepOneSpan) {
    startSession();
    const auto reader = openReader();
    const auto readSpan = [&](Offset at) {
        commit(at);
        const Summary outline = valueOf(reader->readOutline(kAllTime));
        EXPECT_EQ(outline.findings.size(), 1U);
        return outline.findings.at(0);
    };
    auto status = makeStatus({makeMember("a")});
    status.findings = {makeFinding("a", 4s)};
    emit(10s, status);
    EXPECT_EQ(readSpan(11s).time, between(4s, 11s));
    resolve(20s, status.findings[0], 18s);
    EXPECT_EQ(readSpan(21s).time, between(4s, 18s));
    EXPECT_TRUE(readSpan(22s).isEndObserved());
    EXPECT_EQ(valueOf(reader->findAdjacentEvent(kStart, true)), kStart + 10s);
    EXPECT_EQ(valueOf(reader->findAdjacentEvent(kStart + 10s, true)), kStart + 18s);

    // Version 0.4.0 reopened findings.
    status.findings[0].cause = diagnosis::CauseCode::Hung;
    emit(25s, status);
    const FindingSpan span = readSpan(30s);
    EXPECT_EQ(span.time, between(4s, 30s));
    EXPECT_FALSE(span.isResolved);
}

TEST_F(SummaryTables, StoresEventsAndAMassJoinAsOne) {
    startSession();
    diagnosis::Change join;
    join.newcomers.assign(300, makeMember("a").identity());
    emit(1s, join);
    emit(2s, makeDeath("a"));
    emit(3s, makeDeath("b"));
    commit(4s);
    const auto reader = openReader();
    EXPECT_EQ(readAll().events.at(0).text.english(), "300 nodes joined");
    const auto last = valueOf(reader->readSummary(between(2s, 3s))).events;
    ASSERT_EQ(last.size(), 2U);
    EXPECT_EQ(last[0].text, makeDeath("a").text);
    EXPECT_EQ(last[1].node, "b");
    EXPECT_EQ(last[1].kind, diagnosis::Change::Kind::Died);
    EXPECT_EQ(valueOf(reader->findAdjacentEvent(kStart + 2s, true)), kStart + 3s);
    EXPECT_EQ(valueOf(reader->findAdjacentEvent(kStart + 2s, false)), kStart + 1s);
    EXPECT_EQ(valueOf(reader->findAdjacentEvent(kStart + 3s, true)), std::nullopt);
}

TEST_F(SummaryTables, FindsTheVerdictThatFollowsAnEntry) {
    startSession();
    const auto emitVerdicts = [this](Offset at, Verdict first, Verdict second, Verdict third) {
        emit(at,
             makeStatus({makeMember("a", first), makeMember("b", second), makeMember("c", third)}));
    };
    emitVerdicts(550ms, Verdict::Alive, Verdict::Alive, Verdict::Alive);
    emitVerdicts(1s, Verdict::Suspect, Verdict::Alive, Verdict::Alive);
    emitVerdicts(2s, Verdict::Suspect, Verdict::Dead, Verdict::Alive);
    emitVerdicts(4700ms, Verdict::Dead, Verdict::Dead, Verdict::Alive);
    emit(6s,
         diagnosis::Change{.kind = diagnosis::Change::Kind::TagsChanged, .node = "c", .text = {}});
    emitVerdicts(8s, Verdict::Alive, Verdict::Dead, Verdict::Alive);
    emitVerdicts(9s, Verdict::Dead, Verdict::Dead, Verdict::Alive);
    emitVerdicts(30s, Verdict::Dead, Verdict::Dead, Verdict::Dead);
    commit(31s);
    const auto reader = openReader();
    const auto find = [&](events::JournalKind kind, std::optional<swim::State> state,
                          std::vector<std::string> nodes) {
        return valueOf(reader->findVerdictTime(
            {.time = kStart + 500ms, .kind = kind, .state = state, .nodes = std::move(nodes)}));
    };
    using enum events::JournalKind;
    EXPECT_EQ(find(ClusterJoined, swim::State::Alive, {}), kStart + 550ms);
    EXPECT_EQ(find(Suspected, swim::State::Suspect, {"a"}), kStart + 1s);
    EXPECT_EQ(find(Died, swim::State::Dead, {"a"}), kStart + 4700ms);
    EXPECT_EQ(find(Summary, swim::State::Dead, {"a", "b"}), kStart + 4700ms);
    EXPECT_EQ(find(Updated, std::nullopt, {"c"}), kStart + 6s);
    // No verdict follows these entries in time.
    EXPECT_EQ(find(Suspected, swim::State::Suspect, {"b"}), kStart + 500ms);
    EXPECT_EQ(find(Died, swim::State::Dead, {"c"}), kStart + 500ms);
}

TEST_F(SummaryTables, TruncationKeepsTheMostRecentEvents) {
    recordSample();
    runSql(path,
           "WITH RECURSIVE n(i) AS (SELECT 1 UNION ALL SELECT i + 1 FROM n WHERE i < 20000) "
           "INSERT INTO events SELECT at_ms + 1, kind, severity, 'n2', text, data FROM events, n");
    const Summary summary = readAll();
    EXPECT_TRUE(summary.isTruncated);
    EXPECT_EQ(summary.events.at(0).node, "n2");
}

TEST_F(SummaryTables, RollsUpPingsAndProbes) {
    startSession();
    emit(0s, makeStatus({makeMember("a"), makeMember("b")}));
    emit(1s, makePing("a", 1ms));
    emit(1s, swim::Event(swim::ProbeAnswered{"a", swim::ProbeKind::Direct, 2ms, {}}));
    emit(2s, swim::Event(swim::ProbeFailed{"a"}));
    emit(2s, makePing("b", std::nullopt));
    emit(3s, makePing("b", 1500ms, /*isLate=*/true));
    emit(6s, makePing("a", 3ms));
    commit(10s);
    EXPECT_TRUE(readAll().rtt.empty()) << "an ack of a can still arrive";
    commit(13s);
    const auto rtt = readAll().rtt;
    ASSERT_EQ(rtt.size(), 2U);
    EXPECT_EQ(rtt[0].time, between(0s, 5s));
    EXPECT_EQ(rtt[0].answered, 3U);
    EXPECT_EQ(rtt[0].lost, 1U);
    EXPECT_EQ(rtt[0].p50, 2ms);
    EXPECT_EQ(rtt[0].p99, 1500ms);
    EXPECT_EQ(rtt[0].slowestNode, "b");
    emit(13s, makePing("a", 9ms));
    commit(14s);
    writer.reset();
    const auto node = valueOf(openReader()->readNodeRtt("a", kAllTime));
    ASSERT_EQ(node.size(), 2U);
    EXPECT_EQ(node[0].p99, 3ms);
    EXPECT_EQ(node[1].time, between(10s, 14s));
}

TEST_F(SummaryTables, MergedRttBucketsKeepPeaksAndCounts) {
    startSession();
    emit(0s, makeStatus({makeMember("a"), makeMember("b")}));
    for (Offset at = 0s; at < 3h; at += 5s) {
        emit(at, at == 1h ? makePing("b", 80ms) : makePing("a", 1ms));
    }
    commit(3h);
    const auto rtt = readAll().rtt;
    EXPECT_LE(rtt.size(), 720U);
    std::uint32_t answered = 0;
    for (const RttRollup& bucket : rtt) {
        answered += bucket.answered;
        EXPECT_EQ(bucket.p50, 1ms);
        EXPECT_EQ(bucket.p99, bucket.time.from == kStart + 1h ? 80ms : 1ms);
    }
    EXPECT_EQ(answered, 2160U);
    EXPECT_EQ(valueOf(openReader()->readSummary(between(1h, 1h + 299s))).rtt.size(), 60U);
}

TEST_F(SummaryTables, LongGapDoesNotCoarsenRttBuckets) {
    recordSample();
    const std::size_t before = readAll().rtt.size();
    startSession(10h);
    emit(10h, makeStatus({makeMember("a")}));
    for (Offset at = 10h; at < 10h + 1min; at += 5s) {
        emit(at, makePing("a", 1ms));
    }
    commit(10h + 1min);
    EXPECT_EQ(readAll().rtt.size(), before + 12);
}

TEST_F(SummaryTables, AreReadableWithPlainSql) {
    recordSample();
    EXPECT_EQ(runSql(path, "SELECT node, state, until_ms - from_ms FROM node_states"),
              "n1|dead|10000;");
    EXPECT_EQ(runSql(path, "SELECT code, severity, title FROM findings"),
              "dead|warning|Node down: n1;");
    EXPECT_EQ(runSql(path, "SELECT kind, text FROM events"), "died|n1 is dead;");
}

TEST_F(SummaryTables, CommitOfAnUnchangedClusterWritesOnlyAFewPages) {
    startSession();
    auto status = makeHealthyStatus(5000);
    emit(0s, status);
    commit(2s);
    runSql(path, "PRAGMA wal_checkpoint(TRUNCATE)");
    status.members.edit(4321) =
        makeMember(numberedName(4321), Verdict::Alive, "dc=eu role=ingester");
    emit(3s, status);
    commit(4s);
    EXPECT_LT(std::filesystem::file_size(path + "-wal"), 4 * 4096U);
    status.members.edit(4999) = makeMember(numberedName(4999), Verdict::Dead);
    emit(5s, status);
    commit(6s);
    EXPECT_EQ(runSql(path, "SELECT count(*), sum(state = 'dead') FROM node_states"), "5001|1;");
}

TEST_F(SummaryTables, StayWithinTheDailySizeBudget) {
    for (const auto& [nodes, budget] : {std::pair(50U, 4'000'000U), {1000U, 25'000'000U}}) {
        path = makeMemoryLocation();
        startSession();
        emit(0s, makeHealthyStatus(nodes));
        commit(0s);
        const std::uint64_t initial = writer->sizeBytes();
        std::size_t count = 0;
        for (Offset at = 0s; at < 1h; at += 250ms) {
            emit(at, makePing(numberedName(++count % nodes), 40ms));
        }
        commit(1h);
        EXPECT_LT(24 * (writer->sizeBytes() - initial), budget) << nodes;
    }
}

}  // namespace swimscope::recording::store_test
