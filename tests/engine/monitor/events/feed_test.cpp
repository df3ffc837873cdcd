#include <gtest/gtest.h>

#include "engine/monitor/diagnosis/status/cluster_status.h"
#include "engine/monitor/events/feed_digest.h"
#include "engine/monitor/events/feed_queue.h"
#include "tests/support/feed_source.h"

namespace swimscope::events::feed_test {
namespace {

using namespace std::chrono_literals;

constexpr std::size_t kBytes = 1u << 20;

template <typename Value>
std::vector<Value> select(const std::vector<FeedRecord>& records) {
    std::vector<Value> values;
    for (const FeedRecord& record : records) {
        if (const auto* value = record.as<Value>()) {
            values.push_back(*value);
        }
    }
    return values;
}

std::vector<FeedRecord> takeAll(FeedQueue& queue) {
    FeedBatch batch;
    queue.take(batch);
    return batch.records;
}

EventRecord at(base::Duration time, SessionEvent event) {
    return {0, base::Instant(time), base::WallTime(time), std::move(event)};
}

FeedRecord makeMessage(MessageId id, std::size_t size) {
    return {.value = std::make_shared<const MessageRecord>(
                MessageRecord{.id = id, .payload = base::Bytes(size)})};
}

FeedRecord makeStatus(std::size_t alive) {
    auto status = std::make_shared<diagnosis::ClusterStatus>();
    status->counts.alive = alive;
    return {.value = StatusUpdate{status, {diagnosis::FindingEvent{}}}};
}

swim::Member makeMember(const std::string& name) {
    return {wire::Identity::create({name}), 1, swim::State::Alive};
}

TEST(Journal, EveryKindHasItsOwnName) {
    for (int number = 0; number <= static_cast<int>(JournalKind::Unknown); ++number) {
        const auto kind = static_cast<JournalKind>(number);
        EXPECT_EQ(parseJournalKind(describeKind(kind).name), kind);
    }
}

TEST(Journal, CountsAFloodOfRejectionsInFewEntries) {
    for (const int senders : {1, 250}) {
        std::vector<EventRecord> flood;
        for (int i = 0; i < 6000; ++i) {
            const base::Endpoint from{
                base::IpAddress::v4(10, 0, 0, static_cast<std::uint8_t>(i % senders)),
                static_cast<std::uint16_t>(i)};
            flood.push_back(
                at(i * 10ms, swim::PeerInputRejected{from, base::phrase("type {0}", i)}));
        }
        flood.push_back(at(60s, SessionEnded{}));
        const auto entries = select<JournalEntry>(test::FeedSource().convert(flood));
        EXPECT_EQ(entries.size(),
                  5 * std::min<std::size_t>(senders, JournalLimiter::kMaxSeries + 1));
        std::size_t total = 0;
        for (const JournalEntry& entry : entries) {
            total += entry.count;
        }
        EXPECT_EQ(total, 6000u);
    }
}

TEST(Journal, SummarizesALastingFloodWithinTheMaximumInterval) {
    test::FeedSource source;
    base::Duration lastEntry{};
    for (base::Duration time{}; time < 10min; time += 1s) {
        const auto feed =
            source.convert({at(time, swim::PeerInputRejected{{}, base::verbatim("invalid")})});
        if (!select<JournalEntry>(feed).empty()) {
            lastEntry = time;
        }
        ASSERT_LT(time - lastEntry, JournalLimiter::kMaxInterval);
    }
}

TEST(Journal, MassJoinIsOneEntryThatReservesTheIdsOfItsNodes) {
    const auto entries = select<JournalEntry>(
        test::FeedSource().convert({at(1s, swim::NodeJoinBatch{{makeMember("a"), makeMember("b")}}),
                                    at(1s, swim::NodeJoined{makeMember("c")})}));
    ASSERT_EQ(entries.size(), 2u);
    EXPECT_EQ(entries[0].text.english(), "2 nodes joined");
    const JournalEntry single = entries[0].makeSingleJoin(1);
    EXPECT_EQ(single.node(), "b");
    EXPECT_TRUE(single.isRoutine);
    EXPECT_LT(single.id, entries[1].id);
}

TEST(Journal, ForgedIncarnationsNeitherFloodNorHideASuspicion) {
    diagnosis::NodeEvaluation evaluation;
    evaluation.nodeVerdict.verdict = diagnosis::Verdict::Alive;
    evaluation.incarnation = 1;
    auto status = std::make_shared<diagnosis::ClusterStatus>();
    status->members.append(
        diagnosis::MemberStatus{makeMember("a").identity, std::move(evaluation)});
    JournalWriter journal;
    journal.add({}, StatusEvaluated{status});
    for (const std::uint32_t incarnation : {100u, 101u, 102u, 1u, 1u}) {
        poller::GossipReceived gossip;
        gossip.kind = poller::GossipKind::Suspect;
        gossip.node = "a";
        gossip.incarnation = incarnation;
        journal.add({}, poller::PollerEvent(gossip));
    }
    std::vector<JournalEntry> entries = journal.take({});
    std::erase_if(entries, [](const JournalEntry& entry) { return entry.isRoutine; });
    ASSERT_EQ(entries.size(), 1u);
    EXPECT_EQ(entries[0].kind, JournalKind::Suspected);
    EXPECT_EQ(entries[0].incarnation, 1u);
}

TEST(Journal, UnrefutedSuspicionDoesNotHideALaterOne) {
    diagnosis::NodeEvaluation evaluation;
    evaluation.nodeVerdict.verdict = diagnosis::Verdict::Alive;
    evaluation.incarnation = 1;
    auto status = std::make_shared<diagnosis::ClusterStatus>();
    status->members.append(
        diagnosis::MemberStatus{makeMember("a").identity, std::move(evaluation)});
    poller::GossipReceived gossip;
    gossip.kind = poller::GossipKind::Suspect;
    gossip.node = "a";
    gossip.incarnation = 1;
    JournalWriter journal;
    const auto countNewSuspicions = [&](base::Duration time) {
        journal.add(base::Instant(time), StatusEvaluated{status});
        journal.add(base::Instant(time), poller::PollerEvent(gossip));
        return std::ranges::count(journal.take({}), JournalKind::Suspected, &JournalEntry::kind);
    };
    EXPECT_EQ(countNewSuspicions(0s), 1);
    EXPECT_EQ(countNewSuspicions(20s), 0);
    EXPECT_EQ(countNewSuspicions(142s), 1);
}

TEST(Journal, AnnouncesNoRecoveryIfACauseReplacesASymptom) {
    for (const char* cause : {"", "0badf00d"}) {
        diagnosis::Finding symptom;
        symptom.explainedBy = cause;
        const diagnosis::FindingEvent ended{diagnosis::FindingEvent::Kind::Ended, symptom};
        const auto entries = select<JournalEntry>(test::FeedSource().convert({at(1s, ended)}));
        EXPECT_EQ(entries.at(0).isRoutine, !symptom.explainedBy.empty());
    }
}

TEST(Journal, AnnouncesNoRecoveryOfANodeThatIsDown) {
    for (const auto verdict : {diagnosis::Verdict::Alive, diagnosis::Verdict::Dead}) {
        auto status = std::make_shared<diagnosis::ClusterStatus>();
        diagnosis::NodeEvaluation node;
        node.nodeVerdict = {verdict};
        status->members.append({wire::Identity::create({"node-00158"}), node});
        diagnosis::Finding symptom;
        symptom.nodes = {"node-00158"};
        const diagnosis::FindingEvent ended{diagnosis::FindingEvent::Kind::Ended, symptom};
        const auto entries = select<JournalEntry>(
            test::FeedSource().convert({at(1s, StatusEvaluated{status}), at(2s, ended)}));
        EXPECT_EQ(entries.at(0).isRoutine, verdict == diagnosis::Verdict::Dead);
    }
}

TEST(Journal, NoSummaryReportsAStateAfterTheNextOne) {
    test::FeedSource source;
    std::vector<EventRecord> records;
    for (const char* name : {"a", "b", "c", "d", "e"}) {
        swim::Member member = makeMember(name);
        member.state = swim::State::Dead;
        records.push_back(at(1s, swim::NodeDied{member, "x"}));
    }
    records.push_back(at(2s, swim::NodeJoined{makeMember("e")}));
    std::string rows;
    for (const JournalEntry& entry : select<JournalEntry>(source.convert(records))) {
        if (!entry.isRoutine) {
            rows += describeKind(entry.kind).name +
                    (":" + base::formatList(entry.nodes).english()) + ";";
        }
    }
    EXPECT_EQ(rows, "died:a;died:b;died:c;summary:d and e;joined:e;");
}

TEST(Journal, FailedCommandDoesNotQuoteAKey) {
    const swim::CommandResult result{1, true, false, base::verbatim(std::string(32, 'f')), {}};
    EXPECT_EQ(
        select<JournalEntry>(test::FeedSource().convert({at(1s, result)})).at(0).text.english(),
        std::string(32, '*'));
}

TEST(FeedBuilder, EachPingHasOneResult) {
    const poller::PingCompleted late{"slow", {}, 2s, {}, false, {}, /*isLate=*/true};
    auto pings = select<Ping>(test::FeedSource().convert(
        {at(1s, poller::PingCompleted{"slow", {}, {}, {}}), at(1s, swim::ProbeFailed{"gone"}),
         at(2s, late), at(20s, PollerMetrics{})}));
    std::erase_if(pings, [](const Ping& ping) { return ping.kind != Ping::Kind::Result; });
    ASSERT_EQ(pings.size(), 2u);
    EXPECT_EQ(pings[0].result.outcome, diagnosis::PingOutcome::Late);
    EXPECT_EQ(pings[1].result.node, "gone");
}

TEST(FeedBuilder, PingThatIsPendingAtAReconnectHasNoResult) {
    ConnectionState state;
    state.kind = ConnectionState::Kind::Reconnecting;
    const auto pings = select<Ping>(test::FeedSource().convert(
        {at(1s, swim::ProbeFailed{"slow"}), at(2s, state), at(20s, PollerMetrics{})}));
    ASSERT_EQ(pings.size(), 1u);
    EXPECT_EQ(pings[0].kind, Ping::Kind::Timeout);
}

TEST(FeedBuilder, ConfirmationUpdatesTheDeadline) {
    const swim::Member member = makeMember("a");
    const auto suspicions = select<Suspicion>(test::FeedSource().convert(
        {at(1s, swim::NodeSuspected{member, "b", base::Instant(25s)}),
         at(2s, swim::SuspicionConfirmed{member, "c", 1, base::Instant(9s)})}));
    ASSERT_EQ(suspicions.size(), 2u);
    EXPECT_EQ(suspicions[1].deadline, base::Instant(9s));
}

TEST(FeedBuilder, DeadlineEndsWithTheSuspicionOrTheLocalNode) {
    const swim::Member member = makeMember("a");
    for (const SessionEvent& end :
         std::vector<SessionEvent>{swim::NodeRefuted{member}, swim::NodeLeft{member},
                                   swim::NodeDied{member, "b"}, SessionStarted{}}) {
        const auto suspicions = select<Suspicion>(test::FeedSource().convert(
            {at(1s, swim::NodeSuspected{member, "b", base::Instant(9s)}), at(2s, end)}));
        ASSERT_EQ(suspicions.size(), 2u);
        EXPECT_EQ(suspicions[0].deadline, base::Instant(9s));
        EXPECT_TRUE(suspicions[1].hasEnded());
    }
}

TEST(FeedBuilder, SessionEndClearsDeadlinesThatHaveNotExpired) {
    const auto suspicions = select<Suspicion>(test::FeedSource().convert(
        {at(1s, swim::NodeSuspected{makeMember("a"), "b", base::Instant(9s)}),
         at(2s, SessionEnded{})}));
    ASSERT_EQ(suspicions.size(), 2u);
    EXPECT_TRUE(suspicions[1].hasEnded());
}

TEST(FeedBuilder, ResultHasOnlyItsOwnAnswer) {
    const auto results = select<CommandResult>(
        test::FeedSource().convert({at(1s, MemberListing{{makeMember("a")}, 2}),
                                    at(1s, swim::CommandResult{1, true, true, {}, {}}),
                                    at(1s, swim::CommandResult{2, true, true, {}, {}})}));
    EXPECT_FALSE(results.at(0).members);
    EXPECT_TRUE(results.at(1).members);
}

TEST(FeedBuilder, ResultIsRejectedOnlyWithThatCode) {
    const swim::CommandResult failed{1, true, false, {}, {}};
    swim::CommandResult rejected = failed;
    rejected.cause.code = base::ErrorCode::Rejected;
    const auto results =
        select<CommandResult>(test::FeedSource().convert({at(1s, failed), at(1s, rejected)}));
    EXPECT_FALSE(results.at(0).isRejected);
    EXPECT_TRUE(results.at(1).isRejected);
}

TEST(FeedQueue, WakesOncePerBatch) {
    int wakes = 0;
    FeedQueue queue(16, kBytes, [&] { ++wakes; });
    for (int batch = 1; batch <= 2; ++batch) {
        queue.put({.value = JournalEntry{}});
        queue.put({.value = JournalEntry{}});
        EXPECT_EQ(wakes, batch);
        EXPECT_EQ(takeAll(queue).size(), 2u);
    }
}

TEST(FeedQueue, StatusDoesNotOvertakeAReattach) {
    FeedQueue queue(16, kBytes, {});
    queue.put(makeStatus(1));
    queue.put({.value = SessionUpdate{.changed = SessionUpdate::Part::Start}});
    queue.put({.value = StatusUpdate{std::make_shared<diagnosis::ClusterStatus>()}});
    const auto records = takeAll(queue);
    ASSERT_EQ(records.size(), 2u);
    EXPECT_TRUE(records.back().as<StatusUpdate>());
}

TEST(FeedQueue, DropsRoutineRecordsFirst) {
    FeedQueue queue(16, kBytes, {});
    queue.put({.value = JournalEntry{.id = 7}});
    for (int i = 0; i < 100; ++i) {
        queue.put({.value = JournalEntry{.isRoutine = true}});
        queue.put({.value = Ping{}});
    }
    const auto records = takeAll(queue);
    EXPECT_EQ(select<JournalEntry>(records).at(0).id, 7u);
    EXPECT_LE(records.size(), 16u);
    EXPECT_EQ(queue.droppedCount() + records.size(), 201u);
}

TEST(FeedQueue, CountsTheDroppedRecordsOfAllBatches) {
    FeedQueue queue(16, kBytes, {});
    std::size_t taken = 0;
    for (std::size_t batch = 1; batch <= 3; ++batch) {
        for (int i = 0; i < 100; ++i) {
            queue.put({.value = Ping{}});
        }
        taken += takeAll(queue).size();
        EXPECT_EQ(queue.droppedCount() + taken, 100 * batch);
    }
}

TEST(FeedQueue, TakenRecordsDoNotCountTowardTheByteLimit) {
    FeedQueue queue(16, kBytes, {});
    for (MessageId id = 1; id <= 20; ++id) {
        queue.put(makeMessage(id, kBytes / 4));
        ASSERT_EQ(select<MessageRecord>(takeAll(queue)).at(0).omitted, 0u);
    }
}

TEST(FeedQueue, OverflowKeepsStatesAndResults) {
    FeedQueue queue(32, kBytes, {});
    for (std::size_t round = 1; round <= 3; ++round) {
        queue.put(makeStatus(round));
        queue.put({.value = CommandResult{}});
        queue.put({.value = SessionUpdate{}});
        for (int i = 0; i < 100; ++i) {
            queue.put({.value = JournalEntry{}});
        }
    }
    const auto records = takeAll(queue);
    const auto statuses = select<StatusUpdate>(records);
    ASSERT_EQ(statuses.size(), 1u);
    EXPECT_EQ(statuses[0].status->counts.alive, 3u);
    EXPECT_EQ(statuses[0].findingEvents.size(), 3u);
    EXPECT_EQ(select<CommandResult>(records).size(), 3u);
    EXPECT_EQ(select<SessionUpdate>(records).size(), 3u);
    EXPECT_EQ(std::ranges::count(select<JournalEntry>(records), JournalKind::RecordsDropped,
                                 &JournalEntry::kind),
              1);
}

TEST(FeedQueue, AFloodOfMessagesDisplacesNoEntry) {
    FeedQueue queue(32, kBytes, {});
    queue.put({.value = JournalEntry{.kind = JournalKind::Died}});
    for (MessageId id = 1; id <= 500; ++id) {
        queue.put(makeMessage(id, 7));
    }
    EXPECT_EQ(select<JournalEntry>(takeAll(queue)).at(0).kind, JournalKind::Died);
}

TEST(FeedQueue, ReportsTheNumberOfDroppedResults) {
    FeedQueue queue(16, kBytes, {});
    for (int i = 0; i < 100; ++i) {
        queue.put({.value = CommandResult{}});
    }
    const auto records = takeAll(queue);
    const std::size_t lost = 100 - select<CommandResult>(records).size();
    EXPECT_TRUE(select<JournalEntry>(records).at(0).text.english().ends_with(
        "results: " + std::to_string(lost) + ")"));
}

TEST(FeedQueue, TruncatesPayloadsBeforeDroppingMessages) {
    for (const std::size_t count : {100u, 4000u}) {
        FeedQueue queue(100'000, kBytes, {});
        for (MessageId id = 1; id <= count; ++id) {
            queue.put(makeMessage(id, 100'000));
        }
        std::size_t bytes = 0;
        for (const MessageRecord& message : select<MessageRecord>(takeAll(queue))) {
            bytes += message.payload->size();
            EXPECT_EQ(message.size(), 100'000u);
        }
        EXPECT_LE(bytes, kBytes);
        EXPECT_EQ(queue.droppedCount() > 0, count > 100);
    }
}

TEST(FeedQueue, KeepsAMessageThatExceedsTheByteLimit) {
    FeedQueue queue(16, kBytes, {});
    queue.put(makeMessage(1, 3 * kBytes));
    EXPECT_EQ(select<MessageRecord>(takeAll(queue)).at(0).omitted, 0u);
}

TEST(FeedDigest, KeepsTheJournalAndTheLatestRecordOfEachMessage) {
    FeedDigest digest(3, kBytes);
    digest.add(makeMessage(1, 0));
    digest.add({.value = JournalEntry{}});
    for (std::size_t i = 1; i <= 10; ++i) {
        digest.add({.value = Ping{}});
        digest.add(makeMessage(1, i));
        digest.add(makeStatus(i));
    }
    const auto records = digest.records();
    ASSERT_EQ(records.size(), 7u);
    EXPECT_EQ(records[0].as<StatusUpdate>()->status->counts.alive, 10u);
    EXPECT_EQ(records[1].as<MessageRecord>()->size(), 10u);
    EXPECT_TRUE(records[2].as<JournalEntry>());
}

TEST(FeedDigest, KeepsThePayloadThatAnUpdateOmits) {
    FeedDigest digest(3, kBytes);
    digest.add(makeMessage(1, 10));
    digest.add({.value = std::make_shared<const MessageRecord>(
                    MessageRecord{.id = 1, .omitted = 10, .copyCount = 2})});
    const std::vector<FeedRecord> records = digest.records();
    const MessageRecord& message = *records.at(0).as<MessageRecord>();
    EXPECT_EQ(message.payload->size(), 10u);
    EXPECT_EQ(message.copyCount, 2u);
}

}  // namespace
}  // namespace swimscope::events::feed_test
