// Tests the segment codec and the text codec.
#include <algorithm>

#include <gtest/gtest.h>

#include "engine/common/base/redactor.h"
#include "engine/monitor/recording/codec/segment_codec.h"
#include "engine/monitor/recording/codec/text_codec.h"
#include "engine/node/app_protocols/serf/coordinate.h"
#include "engine/node/app_protocols/serf/serf_codec.h"
#include "engine/node/app_protocols/serf/serf_state_codec.h"
#include "engine/payload/comparison.h"
#include "engine/products/products.h"
#include "tests/support/analyzed_cluster.h"
#include "tests/support/product_state.h"
#include "tests/support/random_values.h"
#include "tests/support/ring_state.h"
#include "tests/support/segment_replay.h"
#include "tests/support/status_entry.h"
#include "tests/support/view_builder.h"

namespace swimscope::recording::codec_test {
namespace {

using namespace std::chrono_literals;
using diagnosis::Input;
using events::SessionEvent;
using test::dumpFields;
using test::ViewBuilder;
using Entries = std::vector<Entry>;

constexpr base::WallTime kStart(1'800'000'000s);
constexpr std::string_view kSecret = "confidential";

template <typename Content>
Entry makeEntry(Content content, base::Duration at = 1s) {
    return {base::Instant(at), kStart + std::chrono::floor<std::chrono::milliseconds>(at),
            std::move(content)};
}

Entry makeFetch(const ViewBuilder& view, base::Duration at = 1s) {
    return makeEntry(Input(poller::FetchSucceeded{test::decodeView(view)}), at);
}

base::Bytes encodeAll(const Entries& entries, bool includePayloads = true) {
    SegmentEncoder encoder(includePayloads);
    base::Bytes bytes;
    for (const Entry& entry : entries) {
        encoder.encode(entry, bytes);
    }
    return bytes;
}

Entries decodeAll(base::BytesView bytes) {
    SegmentDecoder decoder;
    Entries entries;
    auto next = decoder.decode(bytes);
    for (; next && *next; next = decoder.decode(bytes)) {
        entries.push_back(**next);
    }
    EXPECT_TRUE(next) << "after " << entries.size() << " entries";
    return entries;
}

void expectRoundTrip(const Entries& entries) {
    const Entries decoded = decodeAll(encodeAll(entries));
    ASSERT_EQ(decoded.size(), entries.size());
    for (std::size_t i = 0; i < entries.size(); ++i) {
        EXPECT_EQ(dumpFields(decoded[i]), dumpFields(entries[i]));
    }
}

template <typename Type>
const Type& getInput(const Entry& entry) {
    return std::get<Type>(std::get<Input>(entry.content));
}

SessionEvent makeMessageEvent(events::MessageRecord message) {
    return std::make_shared<const events::MessageRecord>(std::move(message));
}

const events::MessageRecord& getMessage(const Entry& entry) {
    return *std::get<events::MessageRef>(std::get<SessionEvent>(entry.content));
}

bool containsText(base::BytesView bytes, std::string_view text) {
    return base::asText(bytes).find(text) != std::string_view::npos;
}

poller::DecodedStateRef roundTripState(const base::Bytes& state, bool includePayloads) {
    const Entries decoded =
        decodeAll(encodeAll({makeFetch(ViewBuilder("a").state(state))}, includePayloads));
    return getInput<poller::FetchSucceeded>(decoded.at(0)).view->state;
}

/// Returns the number of bytes that `next` adds to a segment that contains `entries`.
std::size_t measureGrowth(Entries entries, Entry next) {
    const std::size_t before = encodeAll(entries).size();
    entries.push_back(std::move(next));
    return encodeAll(entries).size() - before;
}

/// The session events that are deliberately not recorded, in addition to those that are inputs.
using OmittedEvents =
    std::tuple<swim::MessageReceived, app_protocols::AppMessage, app_protocols::UserEvent,
               app_protocols::QueryReceived, app_protocols::QueryResponse,
               app_protocols::QueryFinished, poller::PollerResult, events::MemberListing,
               events::LocalNodeSample, events::CaptureState, events::JournalHistory,
               events::SessionNotice, app_protocols::StatusChanged, poller::InputRejected,
               swim::NodeLeft, swim::NodeUpdated, swim::NodeNameConflict, swim::NodeReaped,
               swim::SelfRefuted, swim::UdpBlocked, swim::HealthChanged, swim::PushPullDone,
               swim::PeerInputRejected>;

template <typename Event, typename... Omitted>
constexpr bool isOmitted(std::tuple<Omitted...>*) {
    return std::is_convertible_v<Event, Input> || (std::is_same_v<Event, Omitted> || ...);
}

/// Returns one entry of each recorded type.
Entries makeAllEntries(std::uint64_t seed) {
    test::ValueGenerator values(seed);
    Entries entries;
    Keyframe keyframe;
    const auto add = [&](auto content) {
        entries.push_back(
            makeEntry(std::move(content), values.make<base::Instant>().time_since_epoch()));
    };
    values.makeAlternatives<Input>([&](auto input) { add(Input(std::move(input))); });
    values.makeAlternatives<SessionEvent>([&]<typename Event>(Event event) {
        if constexpr (std::is_same_v<Event, events::ConnectionState>) {
            // Not recorded, so that neither a file nor a remote engine can request an approval.
            event.approval = {};
            // Only the stream of a remote engine has the plan.
            event.plan = {};
        }
        if (isOmitted<Event>(static_cast<OmittedEvents*>(nullptr))) {
            EXPECT_TRUE(encodeAll({makeEntry(SessionEvent(event))}).empty());
        } else {
            add(SessionEvent(event));
            keyframe.context.push_back({1, values.make<base::Instant>(), kStart, event});
        }
    });
    add(std::move(keyframe));
    return entries;
}

base::Bytes makeSerfState() {
    app_protocols::SerfPushPull state{7, {{"a", 1}, {"b", 5}, {"gone", 6}}, {"gone"}, 3, {}, 2};
    state.events = {app_protocols::SerfEventSlot{2, {{"deploy", base::toBytes(kSecret)}}},
                    app_protocols::SerfEventSlot{1, {{"consul:new-leader", {'b'}}}}};
    return app_protocols::encode(state);
}

base::Bytes makeRingState(std::uint64_t heartbeat) {
    return test::RingBuilder("ring")
        .instance("a", "10.0.0.1:9095", 0, "eu", heartbeat, 5)
        .instance("b", "10.0.0.2:9095", 9, "us", 100)
        .addOtherKey("seed", "json", 9)
        .build();
}

base::Bytes makeAlertmanagerState(std::string_view comment) {
    return test::AlertmanagerBuilder()
        .silence("id", comment, kStart + 24h * 365 * 150)
        .notification("group", "team", kStart)
        .build();
}

/// Returns the inputs and statuses of a small Serf cluster in which a node fails.
Entries recordNodeFailure(std::size_t nodes, base::Duration duration) {
    sim::ClusterOptions options = test::convergedCluster(nodes, 1);
    options.simulateSerf = true;
    test::AnalyzedCluster analysis(options);
    sim::Cluster& cluster = analysis.polled.cluster;
    Entries entries;
    diagnosis::Analyzer analyzer{products::all()};
    analysis.polled.onEvent = [&](const poller::PollerEvent& event) {
        if (const auto input = diagnosis::toInput(event)) {
            analyzer.apply(cluster.now(), *input);
            entries.push_back(makeEntry(*input, cluster.now().time_since_epoch()));
        }
    };
    for (base::Duration elapsed{}; elapsed < duration; elapsed += 1s) {
        cluster.runFor(1s);
        entries.push_back(
            makeEntry(SessionEvent(events::StatusEvaluated{analyzer.evaluate(cluster.now())}),
                      cluster.now().time_since_epoch()));
        if (elapsed == 3s) {
            EXPECT_TRUE(cluster.apply(sim::Kill{3}));
        }
    }
    return entries;
}

TEST(SegmentCodec, RoundTripsEveryFieldOfEveryRecordedType) {
    for (std::uint64_t seed = 1; seed <= 20; ++seed) {
        SCOPED_TRACE("seed " + std::to_string(seed));
        expectRoundTrip(makeAllEntries(seed));
    }
}

TEST(SegmentCodec, ReadsALostBroadcastOf080AsSentToSomeNodes) {
    const Entries entries{makeEntry(makeMessageEvent({.id = 1,
                                                      .time = kStart,
                                                      .counts = {.sent = 3, .unknown = 3},
                                                      .reach = events::MessageReach::SomeNodes}))};
    base::Bytes bytes = encodeAll(entries);
    // The tag of the field `reach`, and MESSAGE_REACH_SOME_NODES.
    const std::size_t position = base::asText(bytes).find("\xc8\x01\x02");
    ASSERT_NE(position, std::string_view::npos);
    constexpr std::uint8_t kLostBroadcast = 1;
    bytes[position + 2] = kLostBroadcast;
    EXPECT_EQ(dumpFields(decodeAll(bytes).at(0)), dumpFields(entries[0]));
}

TEST(SegmentCodec, RoundTripsASimulatedIncident) {
    const Entries entries = recordNodeFailure(5, 30s);
    const auto analyze = [](const Entries& steps) {
        diagnosis::Analyzer analyzer{products::all()};
        std::vector<std::vector<diagnosis::Finding>> findings;
        for (const Entry& entry : steps) {
            if (const auto* input = std::get_if<Input>(&entry.content)) {
                analyzer.apply(entry.at, *input);
            } else {
                findings.push_back(analyzer.evaluate(entry.at)->findings);
            }
        }
        return findings;
    };
    const auto live = analyze(entries);
    EXPECT_FALSE(live.back().empty());
    EXPECT_EQ(analyze(decodeAll(encodeAll(entries, false))), live);
}

TEST(SegmentCodec, RoundTripsRandomChangesOfMemberLists) {
    constexpr std::uint64_t kSeed = 1;
    SCOPED_TRACE("seed " + std::to_string(kSeed));
    base::Random random(kSeed);
    Entries entries;
    for (int i = 0; i < 300; ++i) {
        ViewBuilder view("a");
        for (const char* name : {"d", "c", "b", "a"}) {
            if (random.nextBelow(3) > 0) {
                view.row(
                    name,
                    random.nextBelow(8) > 0 ? wire::NodeState::Alive : wire::NodeState::Unknown,
                    random.nextBelow(8) > 0 ? 1 : UINT32_MAX);
                view.meta(random.nextBelow(8) > 0 ? "" : "changed");
            }
        }
        entries.push_back(makeFetch(view));
    }
    expectRoundTrip(entries);
}

TEST(SegmentCodec, SharesIdentitiesBetweenMemberLists) {
    const Entries decoded = decodeAll(encodeAll({makeFetch(ViewBuilder("a").alive("a").alive("b")),
                                                 makeFetch(ViewBuilder("b").suspect("b"))}));
    EXPECT_EQ(getInput<poller::FetchSucceeded>(decoded.at(0)).view->rows[1].identity,
              getInput<poller::FetchSucceeded>(decoded.at(1)).view->rows[0].identity);
}

TEST(SegmentCodec, StoresOnlyTheChangesOfAMemberListAndItsState) {
    ViewBuilder view("a");
    for (int i = 0; i < 200; ++i) {
        view.alive("node-" + std::to_string(i));
    }
    const Entries first{makeFetch(view.at(1s).state(makeRingState(100)))};
    const std::size_t unchanged = measureGrowth(first, makeFetch(view));
    EXPECT_LT(unchanged, 64u);
    EXPECT_LT(measureGrowth(first, makeFetch(view.suspect("node-7").state(makeRingState(105)))),
              unchanged + 16);
}

TEST(SegmentCodec, FollowsChangesOfTheWallClock) {
    Entries entries{makeEntry(test::makeStatusEvent(), 1s), makeEntry(test::makeStatusEvent(), 2s),
                    makeEntry(SessionEvent(events::SessionEnded{}), 1s)};
    entries[1].wallTime -= 24h;
    expectRoundTrip(entries);
}

TEST(SegmentCodec, RestoresApplicationState) {
    const base::Bytes grafana = test::encodeFullState(
        {{"silences:2", {}}, {"flushlog:1", {1, 2}}, {"notificationlog:1", {9}}});
    for (const base::Bytes& state :
         {makeSerfState(), makeRingState(100), makeAlertmanagerState("maintenance"), grafana}) {
        ASSERT_TRUE(test::decodeState(state));
        EXPECT_EQ(dumpFields(roundTripState(state, true)), dumpFields(test::decodeState(state)));
    }
}

TEST(SegmentCodec, KeepsCoordinatesWithThePrecisionOfTheAnalyzer) {
    Entries entries;
    std::vector<app_protocols::Coordinate> coordinates(3);
    coordinates[1] = {{0.01234, -3, 1e300}, 0.27, -0.0004, 0.002};
    for (const app_protocols::Coordinate& coordinate : coordinates) {
        entries.push_back(makeEntry(Input(
            poller::PingCompleted{"a", {}, 1ms, app_protocols::encodeAckPayload(coordinate)})));
    }
    const Entries decoded = decodeAll(encodeAll(entries, false));
    for (std::size_t i = 0; i < coordinates.size(); ++i) {
        const auto restored =
            app_protocols::decodeAckPayload(getInput<poller::PingCompleted>(decoded.at(i)).payload);
        ASSERT_TRUE(restored);
        EXPECT_EQ(app_protocols::quantizeCoordinate(*restored),
                  app_protocols::quantizeCoordinate(coordinates[i]));
    }
}

/// Returns an entry for each place in which `payload` can occur.
Entries makePayloadEntries(const base::Bytes& payload) {
    const SessionEvent message = makeMessageEvent({.payload = payload});
    poller::GossipReceived gossip;
    gossip.kind = poller::GossipKind::User;
    gossip.bytes = payload;
    app_protocols::SerfPushPull state;
    state.events = {app_protocols::SerfEventSlot{1, {{"deploy", payload}}}};
    return {makeEntry(message),
            makeEntry(makeMessageEvent({.recipients = {{.node = "a", .response = payload}}})),
            makeEntry(Input(gossip)),
            makeEntry(Input(poller::PingCompleted{"a", {}, 1ms, payload})),
            makeEntry(Input(swim::ProbeAnswered{"a", {}, 1ms, payload})),
            makeFetch(ViewBuilder("a").state(payload)),
            makeFetch(ViewBuilder("a").state(app_protocols::encode(state))),
            makeEntry(Keyframe{{{0, {}, {}, message}}})};
}

TEST(SegmentCodec, KeepsOnlyTheSizeOfPayloadsByDefault) {
    Entries entries = makePayloadEntries(base::toBytes(kSecret));
    const base::Bytes bytes = encodeAll(entries, false);
    EXPECT_FALSE(containsText(bytes, kSecret));
    const Entries decoded = decodeAll(bytes);
    ASSERT_EQ(decoded.size(), entries.size());
    EXPECT_EQ(getMessage(decoded[0]).omitted, kSecret.size());
    EXPECT_EQ(getInput<poller::GossipReceived>(decoded[2]).omitted, kSecret.size());
    const poller::MemberView& view = *getInput<poller::FetchSucceeded>(decoded[5]).view;
    EXPECT_TRUE(view.userState.empty());
    EXPECT_EQ(view.omitted.size, kSecret.size());
    EXPECT_EQ(view.omitted.digest, payload::digestByValue(base::asBytes(kSecret)));
    EXPECT_TRUE(getInput<poller::FetchSucceeded>(decoded[6]).view->omitted.isRedacted);
}

TEST(SegmentCodec, KeepsWhatTheAnalyzerReadsWithoutPayloads) {
    const poller::DecodedStateRef serf = roundTripState(makeSerfState(), false);
    for (const char* table : {"clock", "status", "left"}) {
        EXPECT_FALSE(serf->records(table).empty()) << table;
        EXPECT_EQ(dumpFields(serf->records(table)),
                  dumpFields(test::decodeState(makeSerfState())->records(table)));
    }

    const std::string quoted(96, 'x');
    const base::Bytes silences = encodeAll(
        {makeFetch(ViewBuilder("a").state(makeAlertmanagerState(quoted + std::string(kSecret))))},
        false);
    EXPECT_TRUE(containsText(silences, quoted));
    EXPECT_FALSE(containsText(silences, kSecret));
}

TEST(SegmentCodec, NeverWritesKeys) {
    app_protocols::SerfQuery query;
    query.name = "_serf_install-key";
    query.payload = base::toBytes(kSecret);
    EXPECT_FALSE(
        containsText(encodeAll(makePayloadEntries(app_protocols::encode(query))), kSecret));

    for (const std::string& key :
         {std::string(22, 'k') + "==", std::string(32, 'k'), std::string(43, 'k') + "="}) {
        swim::CommandResult result;
        result.text = base::phrase("{0}: {1}", std::string("keys"), base::verbatim("use " + key));
        const base::Bytes bytes = encodeAll({makeEntry(SessionEvent(result))});
        EXPECT_TRUE(containsText(bytes, "use ***"));
        EXPECT_FALSE(containsText(bytes, "kk"));
    }
}

TEST(SegmentCodec, MasksKnownKeysInEveryPayloadAndStaysReadable) {
    const base::Bytes key = base::toBytes("the key of codec");
    base::registerKeys({&key, 1});
    for (const std::string& text :
         {std::string(base::asText(key)), base::toBase64(key), base::toHex(key)}) {
        Entries entries = makePayloadEntries(base::toBytes("{\"encrypt\":\"" + text + "\"}"));
        entries.push_back(makeFetch(ViewBuilder("a").state(
            test::RingBuilder(text).instance(text, "10.0.0.1:9095", 0, text, 1).build())));
        const base::Bytes bytes = encodeAll(entries);
        EXPECT_FALSE(containsText(bytes, text));
        EXPECT_TRUE(containsText(bytes, "{\"encrypt\":\"****"));
        EXPECT_EQ(decodeAll(bytes).size(), entries.size());
    }
}

TEST(SegmentCodec, OmitsRoutineEntriesAndKeepsAnEntryOfAnUnknownKind) {
    const events::JournalEntry entry{.kind = events::JournalKind::Restarted,
                                     .text = base::verbatim("text")};
    base::Bytes bytes = encodeAll({makeEntry(SessionEvent(events::JournalEntry{.isRoutine = true})),
                                   makeEntry(SessionEvent(entry))});
    bytes.at(base::asText(bytes).find("restarted")) = 'x';
    const Entries decoded = decodeAll(bytes);
    ASSERT_EQ(decoded.size(), 1u);
    EXPECT_EQ(findJournalEntry(decoded[0])->kind, events::JournalKind::Unknown);
    EXPECT_EQ(findJournalEntry(decoded[0])->text, entry.text);
}

TEST(SegmentCodec, MessageUpdateRefersToThePayloadAndTheUnchangedEvidence) {
    events::MessageRecord message{.id = 1, .payload = base::Bytes(50'000, 'x')};
    for (int i = 0; i < 100; ++i) {
        const std::string node = "order-service-" + std::to_string(i);
        message.recipients.push_back({node, events::DeliveryEvidence::PacketSent, i * 1ms});
        message.transmissions.push_back({i * 1ms, "gateway", node});
    }
    const Entry first = makeEntry(makeMessageEvent(message));
    message.recipients[7].evidence = events::DeliveryEvidence::CopyReceived;
    const Entry update = makeEntry(makeMessageEvent(message));
    EXPECT_LT(measureGrowth({first}, update), 500u);
    expectRoundTrip({first, update});
}

TEST(SegmentCodec, StartsOverWhenTheDefinitionsGrowTooLarge) {
    const Entry fetch = makeFetch(ViewBuilder("a").alive("a").state(makeSerfState()));
    const SessionEvent large = makeMessageEvent({.payload = base::Bytes(65 << 20)});
    const Entries decoded = decodeAll(encodeAll({fetch, makeEntry(large), fetch}));
    ASSERT_EQ(decoded.size(), 3u);
    EXPECT_EQ(dumpFields(decoded[2]), dumpFields(fetch));
}

/// Decodes records that are given in hexadecimal and follow a valid header.
bool isValidAfterHeader(const std::string& hex) {
    base::Bytes bytes;
    EXPECT_TRUE(base::fromHex("0a020803" + hex, bytes));
    return test::replaySegment(bytes);
}

TEST(SegmentCodec, SkipsUnknownRecordsAndEntries) {
    base::Bytes bytes;
    // An unknown record, an unknown entry at 5 ns, and a keyframe 1 ns later.
    ASSERT_TRUE(
        base::fromHex("0a020803"
                      "7a0100"
                      "1a04080a7a00"
                      "1a0408023200",
                      bytes));
    const Entries decoded = decodeAll(bytes);
    ASSERT_EQ(decoded.size(), 1u);
    EXPECT_EQ(decoded[0].at, base::Instant(6ns));
}

TEST(SegmentCodec, LimitsRecordsWithoutAnEntry) {
    const auto repeat = [](const std::string& hex, int count) {
        std::string repeated;
        for (int i = 0; i < count; ++i) {
            repeated += hex;
        }
        return repeated;
    };
    for (const char* record : {"7a00", "0a020803"}) {
        EXPECT_TRUE(isValidAfterHeader(repeat(record, 100)));
        EXPECT_FALSE(isValidAfterHeader(repeat(record, 110'000)));
    }
}

TEST(SegmentCodec, RejectsMalformedRecords) {
    EXPECT_TRUE(isValidAfterHeader("1a061a0412022001"));
    EXPECT_FALSE(isValidAfterHeader("1a061a0412022063")) << "unknown enumerator";
    EXPECT_FALSE(isValidAfterHeader("1a061a0412021001")) << "undefined reference";
    EXPECT_FALSE(isValidAfterHeader("1a081a060a0432020801")) << "undefined base list";
    EXPECT_FALSE(isValidAfterHeader("1a091a070a053203120100")) << "removal of a missing item";
    EXPECT_FALSE(isValidAfterHeader("1a0d1a0b0a093a0728ffffffffff01")) << "huge user state";
    EXPECT_FALSE(isValidAfterHeader("1a0c08feffffffffffffff7f2200")) << "time out of range";
    EXPECT_FALSE(
        isValidAfterHeader("120422021801"
                           "1a061a0412021801"))
        << "recursive phrase";
    EXPECT_FALSE(isValidAfterHeader("1a05")) << "truncated record";
}

TEST(SegmentCodec, NeverWritesWhatTheReaderRejects) {
    auto duplicates = std::make_shared<poller::MemberView>(*ViewBuilder("a").alive("a").build());
    duplicates->rows.edit().push_back(ViewBuilder("a").alive("a").meta("other").build()->rows[0]);
    poller::ReverseProbeReceived probe;
    probe.probeCount = poller::ProbeCount{1e300, 1s};
    // One definition expands to 300 MB.
    diagnosis::HistoryRestored history;
    history.members.resize(
        300, {.name = "a", .address = {}, .since = {}, .meta = base::Bytes(1'000'000)});
    const Entry valid = makeFetch(ViewBuilder("a").alive("a"));

    for (const Input& input :
         {Input(poller::FetchSucceeded{duplicates}), Input(probe), Input(history)}) {
        EXPECT_EQ(decodeAll(encodeAll({valid, makeEntry(input), valid})).size(), 2u);
    }
}

TEST(SegmentCodec, StreamHasAllCountersOfTheLocalNode) {
    swim::Counters counters;
    std::uint64_t number = 0;
    const auto fill = [&number]<typename Field>(Field& field) {
        if constexpr (std::is_integral_v<Field>) {
            field = static_cast<Field>(++number);
        } else if constexpr (std::is_same_v<Field, swim::DurationStats>) {
            field = {++number, 3s, 1s, 2s};
        } else {
            field.fill(++number);
        }
    };
    std::apply([&](auto&... fields) { (fill(fields), ...); }, test::tieFields(counters));
    const Entry entry =
        makeEntry(SessionEvent(events::NodeMetrics{counters, 1, 2, {3, 4, 5, 6}, 7}));
    base::Bytes bytes;
    SegmentEncoder(true, SegmentEncoder::Purpose::Stream).encode(entry, bytes);
    EXPECT_EQ(dumpFields(decodeAll(bytes).at(0)), dumpFields(entry));
}

TEST(SegmentCodec, StreamKeepsTheRejectionOfACommand) {
    for (const auto code : {base::ErrorCode::Other, base::ErrorCode::Rejected}) {
        swim::CommandResult result;
        result.ok = false;
        result.cause.code = code;
        const Entry entry = makeEntry(SessionEvent(swim::Event(result)));
        base::Bytes bytes;
        SegmentEncoder(true, SegmentEncoder::Purpose::Stream).encode(entry, bytes);
        EXPECT_EQ(dumpFields(decodeAll(bytes).at(0)), dumpFields(entry));
    }
}

TEST(SegmentCodec, ReportsANewerVersion) {
    const base::Bytes header{0x0a, 2, 8, 5};
    base::BytesView bytes = header;
    const auto result = SegmentDecoder().decode(bytes);
    ASSERT_FALSE(result);
    EXPECT_TRUE(containsText(base::asBytes(result.error().english()), "newer version"));
}

std::vector<base::Bytes> makeSampleSegments() {
    Entries states;
    for (const base::Bytes& state : {makeSerfState(), makeRingState(100), makeRingState(105),
                                     makeAlertmanagerState("maintenance")}) {
        states.push_back(makeFetch(ViewBuilder("a").alive("a").dead("b").state(state)));
    }
    return {encodeAll(makeAllEntries(1)), encodeAll(states, false),
            encodeAll(recordNodeFailure(3, 15s))};
}

TEST(SegmentCodec, SurvivesMutatedSegments) {
    constexpr std::uint64_t kSeed = 1;
    SCOPED_TRACE("seed " + std::to_string(kSeed));
    base::Random random(kSeed);
    for (const base::Bytes& segment : makeSampleSegments()) {
        ASSERT_TRUE(test::replaySegment(segment));
        int validCount = 0;
        for (int i = 0; i < 300; ++i) {
            base::Bytes mutated = segment;
            mutated[random.nextBelow(mutated.size())] ^=
                static_cast<std::uint8_t>(1 << random.nextBelow(8));
            validCount += test::replaySegment(mutated);
        }
        EXPECT_GT(validCount, 0);
        EXPECT_LT(validCount, 300);
    }
}

TEST(TextCodec, RoundTripsFindingsAndPhrases) {
    for (std::uint64_t seed = 1; seed <= 20; ++seed) {
        const auto finding = test::ValueGenerator(seed).make<diagnosis::Finding>();
        const auto decoded = decodeFinding(encodeFinding(finding));
        ASSERT_TRUE(decoded) << "seed " << seed;
        EXPECT_EQ(*decoded, finding) << "seed " << seed;
    }
    for (const base::Phrase& phrase :
         {base::Phrase(), base::phrase("{0}", std::string()), base::verbatim("\xff{1}\n")}) {
        const auto decoded = decodePhrase(encodePhrase(phrase));
        ASSERT_TRUE(decoded);
        EXPECT_EQ(*decoded, phrase);
    }
}

TEST(TextCodec, KeepsAFindingWithAnUnknownCode) {
    auto finding = test::ValueGenerator(1).make<diagnosis::Finding>();
    finding.cause = diagnosis::CauseCode::Unknown;
    finding.unknownCode = "retired-code";
    const auto decoded = decodeFinding(encodeFinding(finding));
    ASSERT_TRUE(decoded);
    EXPECT_EQ(*decoded, finding);
    EXPECT_STREQ(decoded->code(), "retired-code");

    base::Bytes bytes = encodeFinding(finding);
    bytes[base::asText(bytes).find("retired")] = 0x1b;
    EXPECT_FALSE(decodeFinding(bytes)) << "a code cannot contain a control character";
}

TEST(TextCodec, DerivesFlagsFromTextsOnlyInAnOlderFinding) {
    const std::string site = "dc1";
    const std::pair<base::Phrase, bool> cases[] = {
        {base::phrase("No quorum in {0}: {1} reports no leader", site, site), true},
        {base::phrase("Quorum not confirmed in {0}: the HTTP API reports no leader", site), true},
        {base::phrase("No quorum in {0}: {1} has never elected a leader", site, site), false}};
    for (const auto& [title, hasFlags] : cases) {
        diagnosis::Finding finding;
        finding.text = title;
        if (hasFlags) {
            finding.evidence = {
                base::phrase("Not current: this evidence is from before the connection was lost")};
        }
        base::Bytes bytes = encodeFinding(finding);
        const auto current = decodeFinding(bytes);
        ASSERT_TRUE(current);
        EXPECT_EQ(*current, finding);

        // Release 0.7.0 lacks the fields 33 and 34. With unknown numbers, the reader skips them.
        for (const std::string_view tag : {"\x88\x02", "\x90\x02"}) {
            const std::size_t position = base::asText(bytes).rfind(tag);
            ASSERT_NE(position, std::string_view::npos);
            bytes[position + 1] = 0x7f;
        }
        const auto older = decodeFinding(bytes);
        ASSERT_TRUE(older);
        finding.isReportedByApi = hasFlags;
        finding.isEvidenceOutdated = hasFlags;
        EXPECT_EQ(*older, finding) << title.english();
    }
}

TEST(TextCodec, ReadsARecoveringFindingAsActive) {
    diagnosis::Finding finding;
    finding.state = diagnosis::FindingState::Resolved;
    base::Bytes bytes = encodeFinding(finding);
    // Field 17 changes from FINDING_STATE_RESOLVED to FINDING_STATE_RECOVERING.
    const std::size_t position = base::asText(bytes).rfind("\x88\x01\x03");
    ASSERT_NE(position, std::string_view::npos);
    bytes[position + 2] = 2;
    EXPECT_EQ(decodeFinding(bytes).value().state, diagnosis::FindingState::Active);
}

TEST(TextCodec, RemovesTheCliHintOfAStoredText) {
    const auto stored = base::Phrase::restore("", "Set the label (CLI: --label). Retry.", 0, {});
    EXPECT_STREQ(decodePhrase(encodePhrase(stored.value())).value().key(), "Set the label. Retry.");
}

TEST(TextCodec, FlattensAPhraseThatIsNestedTooDeeply) {
    const base::Phrase list = base::formatList(std::vector<std::string>(100, "node"), 100);
    const auto decoded = decodePhrase(encodePhrase(list));
    ASSERT_TRUE(decoded);
    EXPECT_EQ(decoded->english(), list.english());
}

TEST(TextCodec, RejectsTruncatedAndMistypedData) {
    const base::Bytes bytes = encodeFinding(test::ValueGenerator(1).make<diagnosis::Finding>());
    for (std::size_t size = 0; size < bytes.size(); ++size) {
        EXPECT_FALSE(decodeFinding(base::BytesView(bytes).first(size)));
    }
    EXPECT_FALSE(decodePhrase(bytes));
}

}  // namespace
}  // namespace swimscope::recording::codec_test
