#include "gui/models/nodes/node_store.h"

#include <QtTest>

#include "tests/gui/support/member_view_builder.h"
#include "tests/gui/support/test_program.h"
#include "tests/gui/support/times.h"

using swimscope::gui::MemberState;
using swimscope::gui::NodeName;
using swimscope::gui::NodeNames;
using swimscope::gui::NodeRecord;
using swimscope::gui::NodeStore;
using swimscope::gui::ReportedStateRow;
using swimscope::gui::Suspecter;
using swimscope::gui::test::addPollRound;
using swimscope::gui::test::EventBuilder;
using swimscope::gui::test::kStart;
using swimscope::gui::test::MemberViewBuilder;
namespace diagnosis = swimscope::diagnosis;
namespace events = swimscope::events;
namespace swim = swimscope::swim;
namespace poller = swimscope::poller;
namespace wire = swimscope::wire;

class NodeStoreTest : public QObject {
    Q_OBJECT

    NodeStore m_store;

    void applyEvents(EventBuilder& events) {
        for (const auto& report : events.take()) {
            m_store.apply(report);
        }
    }
    const NodeRecord& node(const NodeName& name) { return *m_store.find(name); }

private Q_SLOTS:
    void init() { m_store = NodeStore(); }

    void createsRecordOnJoin() {
        EventBuilder events;
        applyEvents(events.started("me").joined("me").after(250).joined("web-1", 3, "hello"));
        QCOMPARE(m_store.size(), 2);
        QVERIFY(node("me").isLocal);
        QCOMPARE(node("web-1").addressText(), swimscope::gui::test::addressTextOf("web-1"));
        QCOMPARE(node("web-1").status.incarnation(), 3u);
        QCOMPARE(node("web-1").since, kStart + 250ms);
        QCOMPARE(node("web-1").history.size(), std::size_t(1));
        QCOMPARE(m_store.now(), kStart + 250ms);
    }

    void distinguishesUnprintableNames() {
        EventBuilder events;
        applyEvents(events.joined("\xff").joined("\xfe").suspected("\xfe", "\xff"));
        QCOMPARE(m_store.size(), 2);
        QCOMPARE(node("\xff").state(), MemberState::Alive);
        QCOMPARE(node("\xfe").state(), MemberState::Suspect);
        QCOMPARE(node("\xfe").suspecterNames(), NodeNames{"\xff"});
    }

    void identifiesLocalNodeAfterItsJoinEvent() {
        EventBuilder events;
        applyEvents(events.joined("me").started("me"));
        QVERIFY(node("me").isLocal);
    }

    void ownerOfARefusedNameIsNotTheLocalNode() {
        EventBuilder events;
        applyEvents(
            addPollRound(events.started("db"), {MemberViewBuilder("a").add("a").add("db")}));
        events::ConnectionState state;
        state.kind = events::ConnectionState::Kind::Refused;
        applyEvents(events.add(state));
        QVERIFY(!node("db").isLocal);
        state.kind = events::ConnectionState::Kind::Joined;
        applyEvents(events.add(state));
        QVERIFY(node("db").isLocal);
    }

    void restartedLocalNodeIsAliveOnceItJoins() {
        EventBuilder events;
        applyEvents(events.started("me").joined("me").left("me").started("me"));
        QCOMPARE(node("me").state(), MemberState::Left);
        applyEvents(events.joined("me"));
        QVERIFY(node("me").isLocal);
        QCOMPARE(node("me").state(), MemberState::Alive);
    }

    void tracksSuspicionUntilDeath() {
        EventBuilder events;
        applyEvents(events.joined("web-1").after(1000).suspected("web-1", "db-1", 5000));
        QCOMPARE(node("web-1").state(), MemberState::Suspect);
        QCOMPARE(node("web-1").suspecterNames(), NodeNames{"db-1"});
        QCOMPARE(node("web-1").suspicionDeadline.value(), kStart + 6000ms);

        applyEvents(
            events.after(1000).confirmed("web-1", "db-2", 2000).confirmed("web-1", "db-2", 1500));
        QCOMPARE(node("web-1").suspecterNames(), (NodeNames{"db-1", "db-2"}));
        QCOMPARE(node("web-1").suspicionDeadline.value(), kStart + 3500ms);
        QCOMPARE(node("web-1").since, kStart + 1000ms);

        applyEvents(events.after(1500).died("web-1"));
        QCOMPARE(node("web-1").state(), MemberState::Dead);
        QCOMPARE(node("web-1").suspecterNames(), (NodeNames{"db-1", "db-2"}));
        QVERIFY(node("web-1").suspectedBy.front().declaredDead);
        QVERIFY(!node("web-1").suspicionDeadline);
        QCOMPARE(node("web-1").history.size(), std::size_t(3));
    }

    void keepsASuspicionThatPrecedesItsNode() {
        applyEvents(EventBuilder().suspected("web-1", "db-1", 5000));
        QCOMPARE(node("web-1").suspicionDeadline.value(), kStart + 5000ms);
    }

    void ackUpdatesLastSeen() {
        EventBuilder events;
        applyEvents(events.joined("web-1"));
        QVERIFY(!node("web-1").lastSeen);
        applyEvents(events.after(100).probeAcked("web-1", 1).after(50).probeFailed("web-1"));
        QCOMPARE(*node("web-1").lastSeen, kStart + 100ms);
        applyEvents(
            events.addSwimEvent(swim::ProbeAnswered{"web-1", swim::ProbeKind::Indirect, {}, {}}));
        QCOMPARE(*node("web-1").lastSeen, kStart + 150ms);
    }

    void localSuspicionIsDirect() {
        EventBuilder events;
        applyEvents(events.started("me").joined("me").joined("web-1").suspected("web-1", "db-1"));
        applyEvents(events.confirmed("web-1", "me"));
        QCOMPARE(node("web-1").suspecterNames(), (NodeNames{"me", "db-1"}));
        QCOMPARE(node("web-1").suspectedBy[0].source, Suspecter::Source::Direct);
        QCOMPARE(node("web-1").suspectedBy[1].source, Suspecter::Source::Gossip);
    }

    void refutationClearsSuspecters() {
        EventBuilder events;
        applyEvents(
            events.joined("web-1").suspected("web-1", "db-1").after(10).refuted("web-1", 2));
        QCOMPARE(node("web-1").state(), MemberState::Alive);
        QCOMPARE(node("web-1").status.incarnation(), 2u);
        QCOMPARE(node("web-1").since, kStart + 10ms);
        QVERIFY(node("web-1").suspectedBy.empty());
    }

    void keepsReapedNodeUntilRejoin() {
        EventBuilder events;
        applyEvents(events.joined("web-1").left("web-1").reaped("web-1"));
        QVERIFY(node("web-1").reapedAt);
        QCOMPARE(node("web-1").state(), MemberState::Left);
        applyEvents(events.joined("web-1"));
        QVERIFY(!node("web-1").reapedAt);
        QCOMPARE(node("web-1").state(), MemberState::Alive);
    }

    void metadataUpdateKeepsStateTime() {
        EventBuilder events;
        applyEvents(events.joined("web-1").after(500).updated("web-1", "new"));
        QCOMPARE(node("web-1").since, kStart);
        QCOMPARE(QByteArray(reinterpret_cast<const char*>(node("web-1").meta().data()), 3), "new");
    }

    void collectsRoundTripsAndLosses() {
        EventBuilder events;
        applyEvents(events.joined("web-1")
                        .probeAcked("web-1", 0.5)
                        .probeFailed("web-1")
                        .probeAcked("nobody", 1)
                        .settlePings());
        QCOMPARE(m_store.size(), 1);
        QCOMPARE(node("web-1").rtt.size(), std::size_t(2));
        QCOMPARE(node("web-1").rtt[0].rtt.value(), 500us);
        QVERIFY(!node("web-1").rtt[1].rtt);
    }

    void indirectAckIsALostPing() {
        EventBuilder events;
        applyEvents(events.joined("web-1").addSwimEvent(
            swim::ProbeAnswered{"web-1", swim::ProbeKind::Indirect, std::nullopt, {}}));
        QVERIFY(node("web-1").rtt.empty());
        applyEvents(events.settlePings());
        QVERIFY(!node("web-1").rtt.at(0).rtt);
    }

    void statesComeOnlyFromClusterStatus() {
        EventBuilder events;
        applyEvents(addPollRound(events, {MemberViewBuilder("a").add("a")}));
        applyEvents(events.joined("b").died("a"));
        QCOMPARE(m_store.size(), 1);
        QCOMPARE(node("a").state(), MemberState::Alive);
    }

    void storesSerfStatus() {
        EventBuilder events;
        applyEvents(
            events.joined("web-1").status("web-1", swimscope::app_protocols::SerfStatus::Leaving));
        QCOMPARE(node("web-1").serfStatusText(), QStringLiteral("leaving"));
    }

    void reportsEachChangedRecordOnce() {
        EventBuilder events;
        applyEvents(events.joined("b").joined("a").probeAcked("b", 1).probeAcked("b", 2));
        const auto changes = m_store.takeChanges();
        QCOMPARE(changes.touched, (std::vector<int>{0, 1}));
        QVERIFY(changes.statesChanged && changes.rttsChanged);
        QVERIFY(m_store.takeChanges().touched.empty());
    }

    void removeReturnsNewIndexes() {
        EventBuilder events;
        applyEvents(events.joined("a").joined("b").joined("c").reaped("b").reaped("a"));
        QCOMPARE(m_store.remove({false, true, false}),
                 (std::vector<std::optional<int>>{0, std::nullopt, 1}));
        QCOMPARE(m_store.remove({true, false}), (std::vector<std::optional<int>>{std::nullopt, 0}));
        QCOMPARE(m_store.indexOf("c"), 0);
        QCOMPARE(m_store.indexOf("a"), std::nullopt);
    }

    void appliesVerdictAndAgreement() {
        EventBuilder events;
        applyEvents(addPollRound(
            events, {MemberViewBuilder("a").add("a").add("b").add("x"),
                     MemberViewBuilder("b").add("a").add("b").add("x", wire::NodeState::Dead),
                     MemberViewBuilder("c").add("a").add("b").add("x", wire::NodeState::Dead)}));
        QCOMPARE(node("b").state(), MemberState::Alive);
        QCOMPARE(node("b").agreeingCount(), 3);
        QCOMPARE(node("x").state(), MemberState::Disputed);
        QCOMPARE(node("x").agreeingCount(), 2);
        QCOMPARE(node("x").observerCount(), 3);
        QCOMPARE(node("x").suspecterNames(), (NodeNames{"b", "c"}));
        QVERIFY(node("x").suspectedBy[0].declaredDead && node("x").isPolled);
        applyEvents(addPollRound(events.after(500), {MemberViewBuilder("a").add("a").add("b")}));
        QCOMPARE(node("x").state(), MemberState::Dead);
        QCOMPARE(node("x").since, kStart + 500ms);
    }

    void keepsAReapedNodeUntilTheEngineDropsIt() {
        EventBuilder events;
        applyEvents(addPollRound(
            events, {MemberViewBuilder("a").add("a").add("x", wire::NodeState::Dead)}));
        applyEvents(addPollRound(events.after(1000), {MemberViewBuilder("a").add("a")}));
        QCOMPARE(node("x").state(), MemberState::Dead);
        QCOMPARE(node("x").reapedAt.value(), kStart + 1000ms);
        QVERIFY(!m_store.takeChanges().hasPendingRemovals);
        auto without = std::make_shared<diagnosis::ClusterStatus>(*events.lastStatus);
        const diagnosis::MemberStatuses all = std::exchange(without->members, {});
        for (std::size_t row = 0; row + 1 < all.size(); ++row) {
            without->members.append(all[row]);
        }
        applyEvents(events.add(events::StatusEvaluated{without}));
        QVERIFY(m_store.takeChanges().hasPendingRemovals);
        QVERIFY(node("x").pendingRemoval);
    }

    void mergesRingDataIntoTags() {
        using swimscope::app_protocols::Tags;
        EventBuilder events;
        applyEvents(addPollRound(events, {MemberViewBuilder("a").add("a").add("b")}));
        QVERIFY(node("a").tags.empty());
        const auto applyRing = [&](const Tags& ring) {
            auto status = std::make_shared<diagnosis::ClusterStatus>(*events.lastStatus);
            diagnosis::NodeEvaluation member = *status->members[0].evaluation();
            member.productTags = ring;
            status->members.edit(0) = {status->members[0].identity(), member};
            applyEvents(events.add(events::StatusEvaluated{status}));
            QCOMPARE(node("a").tags, ring);
            QVERIFY(node("b").tags.empty());
        };
        applyRing({{"collectors/ring", "ACTIVE"}, {"zone", "z1"}});
        m_store.takeChanges();
        applyRing({{"collectors/ring", "LEAVING"}, {"zone", "z1"}});
        QCOMPARE(m_store.takeChanges().changedFields.value(m_store.indexOf("a").value()),
                 unsigned(NodeStore::Metadata));
        applyRing({});
    }

    void touchesOnlyChangedRecords() {
        EventBuilder events;
        const MemberViewBuilder table = MemberViewBuilder("a").add("a").add("b").add("c").add("d");
        applyEvents(addPollRound(events, {table}));
        m_store.takeChanges();
        applyEvents(addPollRound(events, {table}));
        QVERIFY(m_store.takeChanges().touched.empty());
        applyEvents(addPollRound(events, {MemberViewBuilder("a")
                                              .add("a")
                                              .add("c", wire::NodeState::Suspect)
                                              .add("d")
                                              .add("b")}));
        QCOMPARE(m_store.takeChanges().touched, std::vector<int>{m_store.indexOf("c").value()});
    }

    void tcpOnlyNodeHasNoRtt() {
        EventBuilder events;
        applyEvents(events.started("me").joined("me").joined("x").probeAcked("x", 2));
        QCOMPARE(node("x").currentRtt().value(), 2ms);
        for (int i = 0; i < 3; ++i) {
            applyEvents(
                events.addSwimEvent(swim::ProbeAnswered{"x", swim::ProbeKind::Stream, {}, {}}));
        }
        applyEvents(events.settlePings());
        QCOMPARE(node("x").currentRtt(), std::nullopt);
    }

    void localEventsSupplementClusterStatus() {
        EventBuilder events;
        applyEvents(events.started("me").joined("me").joined("x").joined("stranger"));
        applyEvents(addPollRound(events, {MemberViewBuilder("me").add("me").add("x")}));
        QVERIFY(node("stranger").pendingRemoval);
        QVERIFY(node("me").isLocal && !node("x").isPolled);
        // A local suspicion does not change the verdict, but it supplies the suspicion deadline.
        applyEvents(events.suspected("x", "me", 4000).probeAcked("x", 2));
        QCOMPARE(node("x").state(), MemberState::Alive);
        QCOMPARE(node("x").suspicionDeadline.value(), kStart + 4000ms);
        QCOMPARE(node("x").lastRtt().value(), 2ms);
        applyEvents(addPollRound(
            events, {MemberViewBuilder("me").add("me").add("x", wire::NodeState::Suspect)}));
        QCOMPARE(node("x").state(), MemberState::Suspect);
        QCOMPARE(node("x").suspicionDeadline.value(), kStart + 4000ms);
        applyEvents(events.refuted("x"));
        QVERIFY(!node("x").suspicionDeadline);
    }

    void tracksConnectionLoss() {
        EventBuilder events;
        applyEvents(addPollRound(events, {MemberViewBuilder("a").add("a")}));
        QVERIFY(!m_store.connectionLostSince());
        m_store.takeChanges();
        auto disconnected = std::make_shared<diagnosis::ClusterStatus>(*events.lastStatus);
        disconnected->connectionLostSince = events.instant();
        applyEvents(events.after(3000).add(events::StatusEvaluated{disconnected}));
        QCOMPARE(m_store.connectionLostSince().value(), kStart);
        QVERIFY(m_store.takeChanges().connectionChanged);
    }

    void gossipSetsSuspecterSource() {
        EventBuilder events;
        applyEvents(
            addPollRound(events, {MemberViewBuilder("a").add("x"),
                                  MemberViewBuilder("b").add("x", wire::NodeState::Suspect)}));
        QCOMPARE(node("x").suspectedBy.at(0).source, Suspecter::Source::MemberList);
        applyEvents(events.add(diagnosis::SuspectedNode{
            "x",
            {{"d", 1, diagnosis::SuspicionSource::Direct, true, "d", {}},
             {"b", 1, diagnosis::SuspicionSource::Relayed, false, "a", {}}}}));
        QCOMPARE(node("x").suspecterNames(), (NodeNames{"d", "b"}));
        QVERIFY(node("x").suspectedBy[0].declaredDead);
        QCOMPARE(node("x").suspectedBy[1].source, Suspecter::Source::Gossip);
        applyEvents(events.add(diagnosis::SuspectedNode{"x", {}}));
        QCOMPARE(node("x").suspecterNames(), NodeNames{"b"});
    }

    void listsReportedStates() {
        EventBuilder events;
        applyEvents(addPollRound(
            events, {MemberViewBuilder("a").add("x"), MemberViewBuilder("b").add("x")}));
        applyEvents(addPollRound(events.after(500),
                                 {MemberViewBuilder("c").add("x", wire::NodeState::Suspect)}));
        const std::vector<ReportedStateRow> entries = m_store.reportedStates("x");
        QCOMPARE(entries.size(), std::size_t{3});
        QCOMPARE(entries[0].observer, NodeName("c"));
        QVERIFY(entries[0].differsFromMajority && !entries[1].differsFromMajority);
        QCOMPARE(entries[0].since, kStart + 500ms);
        QVERIFY(m_store.reportedStates("nobody").empty());
    }

    void updatesRecordsAfterRemoval() {
        EventBuilder events;
        applyEvents(addPollRound(events, {MemberViewBuilder("a").add("x").add("y").add("z")}));
        m_store.remove({true, false, false});
        applyEvents(addPollRound(
            events, {MemberViewBuilder("a").add("x").add("y").add("z", wire::NodeState::Suspect)}));
        QCOMPARE(m_store.find("x"), nullptr);
        QCOMPARE(node("y").state(), MemberState::Alive);
        QCOMPARE(node("z").state(), MemberState::Suspect);
    }
};

SWIMSCOPE_GUI_TEST(NodeStoreTest)
#include "node_store_test.moc"
