#include "gui/models/node_store.h"

#include <QtTest>

#include "tests/gui/support/tables.h"
#include "tests/gui/support/test_program.h"

using swimscope::gui::Accuser;
using swimscope::gui::MemberState;
using swimscope::gui::NodeRecord;
using swimscope::gui::NodeStore;
using swimscope::gui::WhoSays;
using swimscope::gui::test::answered;
using swimscope::gui::test::kStart;
using swimscope::gui::test::member;
using swimscope::gui::test::Story;
using swimscope::gui::test::Table;
namespace diagnosis = swimscope::diagnosis;
namespace observe = swimscope::observe;
namespace swim = swimscope::swim;
namespace watch = swimscope::watch;

class NodeStoreTest : public QObject {
    Q_OBJECT

    NodeStore m_store;

    void tell(Story& story) {
        for (const auto& report : story.take()) {
            m_store.apply(report);
        }
    }
    const NodeRecord& node(const char* name) {
        return m_store.at(m_store.find(QString::fromLatin1(name)));
    }

private Q_SLOTS:
    void init() { m_store.clear(); }

    void makesARecordOfWhoeverJoins() {
        Story story;
        tell(story.started("me").joined("me").after(250).joined("web-1", 3, "hello"));
        QCOMPARE(m_store.size(), 2);
        QVERIFY(node("me").self);
        QCOMPARE(node("web-1").address, QStringLiteral("10.0.0.1:7946"));
        QCOMPARE(node("web-1").incarnation, 3u);
        QCOMPARE(node("web-1").since, kStart + 250);
        QCOMPARE(node("web-1").firstSeen, kStart + 250);
        QCOMPARE(node("web-1").history.size(), std::size_t(1));
        QCOMPARE(m_store.now(), kStart + 250);
    }

    void keepsNamesApartThatNoScreenCanShow() {
        Story story;
        tell(story.joined("\xff").joined("\xfe").suspected("\xfe", "\xff"));
        QCOMPARE(m_store.size(), 2);
        QCOMPARE(node("\\xff").state(), MemberState::Alive);
        QCOMPARE(node("\\xfe").state(), MemberState::Suspect);
        QCOMPARE(node("\\xfe").accuserNames(), QStringList{"\\xff"});
    }

    void learnsWhoWeAreAlsoAfterOurOwnJoin() {
        Story story;
        tell(story.joined("me").started("me"));
        QVERIFY(node("me").self);
    }

    void ownerOfARefusedNameIsNotTheLocalNode() {
        Story story;
        tell(answered(story.started("db"), {Table("a").holds("a").holds("db")}));
        observe::ContactState state;
        state.kind = observe::ContactState::Kind::Refused;
        tell(story.add(state));
        QVERIFY(!node("db").self);
        state.kind = observe::ContactState::Kind::Joined;
        tell(story.add(state));
        QVERIFY(node("db").self);
    }

    void aNodeOfOursThatRunsAgainHasNotLeft() {
        Story story;
        tell(story.started("me").joined("me").left("me").started("me"));
        QVERIFY(node("me").self);
        QCOMPARE(node("me").state(), MemberState::Alive);
    }

    /// Whoever lowers the contact level and joins again is held as left by others for a moment.
    void aNodeOfOursThatRunsAgainIsWhatIsConcludedOfIt() {
        Story story;
        const auto others = [&story](watch::Belief belief) -> Story& {
            return answered(story.after(1000), {Table("a").holds("a").holds("me", belief)});
        };
        story.started("me");
        tell(others(watch::Belief::Alive).left("me"));
        QCOMPARE(node("me").state(), MemberState::Left);
        QCOMPARE(node("me").observers(), 0);
        tell(others(watch::Belief::Suspect));
        QCOMPARE(node("me").state(), MemberState::Left);
        story.started("me");
        tell(others(watch::Belief::Left));
        QCOMPARE(node("me").state(), MemberState::Alive);
        tell(others(watch::Belief::Alive));
        QCOMPARE(node("me").state(), MemberState::Alive);
        QCOMPARE(node("me").told->verdict(), diagnosis::Verdict::Alive);
    }

    void followsASuspicionToItsEnd() {
        Story story;
        tell(story.joined("web-1").after(1000).suspected("web-1", "db-1", 5000));
        QCOMPARE(node("web-1").state(), MemberState::Suspect);
        QCOMPARE(node("web-1").accuserNames(), QStringList{"db-1"});
        QCOMPARE(node("web-1").deathAt.value(), kStart + 6000);

        tell(story.after(1000).confirmed("web-1", "db-2", 2000).confirmed("web-1", "db-2", 1500));
        QCOMPARE(node("web-1").accuserNames(), (QStringList{"db-1", "db-2"}));
        QCOMPARE(node("web-1").deathAt.value(), kStart + 3500);
        QCOMPARE(node("web-1").since, kStart + 1000);

        tell(story.after(1500).died("web-1"));
        QCOMPARE(node("web-1").state(), MemberState::Dead);
        QCOMPARE(node("web-1").accuserNames(), (QStringList{"db-1", "db-2"}));
        QVERIFY(node("web-1").accusers.front().dead);
        QVERIFY(!node("web-1").deathAt);
        QCOMPARE(node("web-1").history.size(), std::size_t(3));
    }

    void anAckIsTheLastThatWasHeard() {
        Story story;
        tell(story.joined("web-1"));
        QVERIFY(!node("web-1").lastHeard);
        tell(story.after(100).answered("web-1", 1).after(50).unanswered("web-1"));
        QCOMPARE(*node("web-1").lastHeard, kStart + 100);
        tell(story.told(swim::ProbeAnswered{"web-1", swim::ProbeKind::Indirect, {}, {}}));
        QCOMPARE(*node("web-1").lastHeard, kStart + 150);
    }

    void ourOwnWordIsFirstHand() {
        Story story;
        tell(story.started("me").joined("me").joined("web-1").suspected("web-1", "db-1"));
        tell(story.confirmed("web-1", "me"));
        QCOMPARE(node("web-1").accuserNames(), (QStringList{"me", "db-1"}));
        QCOMPARE(node("web-1").accusers[0].hand, Accuser::Hand::First);
        QCOMPARE(node("web-1").accusers[1].hand, Accuser::Hand::Retold);
    }

    void clearsTheAccusersOfWhoeverRefutes() {
        Story story;
        tell(story.joined("web-1").suspected("web-1", "db-1").after(10).refuted("web-1", 2));
        QCOMPARE(node("web-1").state(), MemberState::Alive);
        QCOMPARE(node("web-1").incarnation, 2u);
        QCOMPARE(node("web-1").since, kStart + 10);
        QVERIFY(node("web-1").accusers.empty());
    }

    void keepsTheForgottenUntilTheyReturn() {
        Story story;
        tell(story.joined("web-1").left("web-1").reaped("web-1"));
        QVERIFY(node("web-1").forgottenSince);
        QCOMPARE(node("web-1").state(), MemberState::Left);
        tell(story.joined("web-1"));
        QVERIFY(!node("web-1").forgottenSince);
        QCOMPARE(node("web-1").state(), MemberState::Alive);
    }

    void keepsTheStateClockOnAnUpdate() {
        Story story;
        tell(story.joined("web-1").after(500).updated("web-1", "new"));
        QCOMPARE(node("web-1").since, kStart);
        QCOMPARE(QByteArray(reinterpret_cast<const char*>(node("web-1").meta.data()), 3), "new");
    }

    void collectsRoundTripsAndLosses() {
        Story story;
        tell(
            story.joined("web-1").answered("web-1", 0.5).unanswered("web-1").answered("nobody", 1));
        QCOMPARE(m_store.size(), 1);
        QCOMPARE(node("web-1").rtt.size(), std::size_t(2));
        QCOMPARE(node("web-1").rtt[0].rttMs, 0.5);
        QVERIFY(node("web-1").rtt[1].rttMs < 0);
    }

    void takesNoSampleFromAPingThatMeasuredNothing() {
        Story story;
        tell(story.joined("web-1").told(
            swim::ProbeAnswered{"web-1", swim::ProbeKind::Indirect, std::nullopt, {}}));
        QVERIFY(node("web-1").rtt.empty());
    }

    void readsTheWholeTableAfterALoss() {
        Story story;
        tell(story.joined("gone").joined("web-1").after(10000));
        auto suspect = member("web-1", swim::State::Suspect, 4);
        suspect.since = story.instant() - std::chrono::seconds(2);
        tell(story.roster({suspect, member("new")}));
        QVERIFY(node("gone").forgottenSince);
        QCOMPARE(node("web-1").state(), MemberState::Suspect);
        QCOMPARE(node("web-1").since, kStart + 8000);
        QCOMPARE(node("web-1").incarnation, 4u);
        QCOMPARE(node("new").state(), MemberState::Alive);
    }

    void leavesTheTableAloneWhenARosterOnlyAnswers() {
        Story story;
        tell(story.joined("web-1").roster({}, /*resync=*/false));
        QVERIFY(!node("web-1").forgottenSince);
    }

    void remembersDemoNodesBeforeAndAfterTheyJoin() {
        Story story;
        tell(story.demoNode("demo-1", true)
                 .joined("demo-1")
                 .joined("demo-2")
                 .demoNode("demo-2", false));
        QVERIFY(node("demo-1").demo && node("demo-1").running);
        QVERIFY(node("demo-2").demo && !node("demo-2").running);
    }

    void hearsOnlyOurOwnMember() {
        Story story;
        tell(story.joined("web-1").seenBy(1).suspected("web-1", "db-1").joined("other"));
        QCOMPARE(m_store.size(), 1);
        QCOMPARE(node("web-1").state(), MemberState::Alive);
    }

    void takesSerfsWordForAMember() {
        Story story;
        tell(story.joined("web-1").status("web-1", "leaving"));
        QCOMPARE(node("web-1").status, QStringLiteral("leaving"));
    }

    void namesEachChangedRecordOnce() {
        Story story;
        tell(story.joined("b").joined("a").answered("b", 1).answered("b", 2));
        const auto changes = m_store.takeChanges();
        QCOMPARE(changes.touched, (std::vector<int>{0, 1}));
        QVERIFY(changes.states && changes.rtts);
        QVERIFY(m_store.takeChanges().touched.empty());
    }

    void removesRecordsAndSaysWhereTheOthersWent() {
        Story story;
        tell(story.joined("a").joined("b").joined("c").reaped("b").reaped("a"));
        QCOMPARE(m_store.remove({false, true, false}), (std::vector<int>{0, -1, 1}));
        QCOMPARE(m_store.remove({true, false}), (std::vector<int>{-1, 0}));
        QCOMPARE(m_store.find(QStringLiteral("c")), 0);
        QCOMPARE(m_store.find(QStringLiteral("a")), -1);
    }

    void showsWhatIsConcludedAndHowManyAgree() {
        Story story;
        tell(answered(story, {Table("a").holds("a").holds("b").holds("x"),
                              Table("b").holds("a").holds("b").holds("x", watch::Belief::Dead),
                              Table("c").holds("a").holds("b").holds("x", watch::Belief::Dead)}));
        QCOMPARE(node("b").state(), MemberState::Alive);
        QCOMPARE(node("b").agreeing(), 3);
        QCOMPARE(node("x").state(), MemberState::Disputed);
        QCOMPARE(node("x").agreeing(), 2);
        QCOMPARE(node("x").observers(), 3);
        QCOMPARE(node("x").accuserNames(), (QStringList{"b", "c"}));
        QVERIFY(node("x").accusers[0].dead && node("x").read);
        tell(answered(story.after(500), {Table("a").holds("a").holds("b")}));
        QCOMPARE(node("x").state(), MemberState::Dead);
        QCOMPARE(node("x").since, kStart + 500);
    }

    void keepsAReapedNodeUntilTheEngineDropsIt() {
        Story story;
        tell(answered(story, {Table("a").holds("a").holds("x", watch::Belief::Dead)}));
        tell(answered(story.after(1000), {Table("a").holds("a")}));
        QCOMPARE(node("x").state(), MemberState::Dead);
        QCOMPARE(node("x").forgottenSince.value(), kStart + 1000);
        QVERIFY(!m_store.takeChanges().gone);
        auto without = std::make_shared<diagnosis::ClusterStatus>(*story.concluded);
        const diagnosis::MemberStatuses all = std::exchange(without->members, {});
        for (std::size_t row = 0; row + 1 < all.size(); ++row) {
            without->members.append(all[row]);
        }
        tell(story.add(observe::Concluded{without}));
        QVERIFY(m_store.takeChanges().gone);
        QVERIFY(node("x").gone);
    }

    void aPlaceInTheRingsIsAmongTheTags() {
        using swimscope::dialect::Tags;
        Story story;
        tell(answered(story, {Table("a").holds("a").holds("b")}));
        QVERIFY(node("a").tags.empty());
        const auto stands = [&](const Tags& places) {
            auto status = std::make_shared<diagnosis::ClusterStatus>(*story.concluded);
            diagnosis::Assessment member = *status->members[0].assessment();
            member.ring = places;
            status->members.edit(0) = {status->members[0].identity(), member};
            tell(story.add(observe::Concluded{status}));
            QCOMPARE(node("a").tags, places);
            QVERIFY(node("b").tags.empty());
        };
        stands({{"collectors/ring", "ACTIVE"}, {"zone", "z1"}});
        m_store.takeChanges();
        stands({{"collectors/ring", "LEAVING"}, {"zone", "z1"}});
        QCOMPARE(m_store.takeChanges().values.value(m_store.find("a")),
                 unsigned(NodeStore::Metadata));
        stands({});
    }

    void onlyWhatChangedIsLookedAt() {
        Story story;
        const Table table = Table("a").holds("a").holds("b").holds("c").holds("d");
        tell(answered(story, {table}));
        m_store.takeChanges();
        tell(answered(story, {table}));
        QVERIFY(m_store.takeChanges().touched.empty());
        tell(answered(
            story,
            {Table("a").holds("a").holds("c", watch::Belief::Suspect).holds("d").holds("b")}));
        QCOMPARE(m_store.takeChanges().touched, std::vector<int>{m_store.find("c")});
    }

    void whoAnswersOverStreamsAloneHasNoRoundTrip() {
        Story story;
        tell(story.started("me").joined("me").joined("x").answered("x", 2));
        QCOMPARE(node("x").presentRtt().value(), 2.0);
        for (int i = 0; i < 3; ++i) {
            tell(story.add(swim::Event(swim::UdpBlocked{"x"})));
        }
        QCOMPARE(node("x").presentRtt(), std::nullopt);
    }

    void aMembersOwnEventsAddToWhatIsConcluded() {
        Story story;
        tell(story.started("me").joined("me").joined("x").joined("stranger"));
        tell(answered(story, {Table("me").holds("me").holds("x")}));
        QVERIFY(node("stranger").gone);
        QVERIFY(node("me").self && !node("x").read);
        // Its word alone is no verdict, but when it would end in death only it knows.
        tell(story.suspected("x", "me", 4000).answered("x", 2));
        QCOMPARE(node("x").state(), MemberState::Alive);
        QCOMPARE(node("x").deathAt.value(), kStart + 4000);
        QCOMPARE(node("x").lastRtt().value(), 2.0);
        tell(answered(story, {Table("me").holds("me").holds("x", watch::Belief::Suspect)}));
        QCOMPARE(node("x").state(), MemberState::Suspect);
        QCOMPARE(node("x").deathAt.value(), kStart + 4000);
        tell(story.refuted("x"));
        QVERIFY(!node("x").deathAt);
    }

    void saysSinceWhenNobodyAnswers() {
        Story story;
        tell(answered(story, {Table("a").holds("a")}));
        QVERIFY(!m_store.blindSince());
        m_store.takeChanges();
        auto blind = std::make_shared<diagnosis::ClusterStatus>(*story.concluded);
        blind->blindSince = story.instant();
        tell(story.after(3000).add(observe::Concluded{blind}));
        QCOMPARE(m_store.blindSince().value(), kStart);
        QVERIFY(m_store.takeChanges().blind);
    }

    void gossipTellsHowAnAccuserKnows() {
        Story story;
        tell(answered(story,
                      {Table("a").holds("x"), Table("b").holds("x", watch::Belief::Suspect)}));
        QCOMPARE(node("x").accusers.at(0).hand, Accuser::Hand::Table);
        tell(story.add(diagnosis::Accused{"x",
                                          {{"d", 1, diagnosis::Hand::First, true, "d", {}},
                                           {"b", 1, diagnosis::Hand::Retold, false, "a", {}}}}));
        QCOMPARE(node("x").accuserNames(), (QStringList{"d", "b"}));
        QVERIFY(node("x").accusers[0].dead);
        QCOMPARE(node("x").accusers[1].hand, Accuser::Hand::Retold);
        tell(story.add(diagnosis::Accused{"x", {}}));
        QCOMPARE(node("x").accuserNames(), QStringList{"b"});
    }

    void tellsWhoSaysWhat() {
        Story story;
        tell(answered(story, {Table("a").holds("x"), Table("b").holds("x")}));
        tell(answered(story.after(500), {Table("c").holds("x", watch::Belief::Suspect)}));
        const std::vector<WhoSays> words = m_store.whoSays("x");
        QCOMPARE(words.size(), std::size_t{3});
        QCOMPARE(words[0].observer, QStringLiteral("c"));
        QVERIFY(words[0].dissents && !words[1].dissents);
        QCOMPARE(words[0].since, kStart + 500);
        QVERIFY(m_store.whoSays("nobody").empty());
    }

    void recordsThatMovedKeepTheirPlace() {
        Story story;
        tell(answered(story, {Table("a").holds("x").holds("y").holds("z")}));
        m_store.remove({true, false, false});
        tell(
            answered(story, {Table("a").holds("x").holds("y").holds("z", watch::Belief::Suspect)}));
        QCOMPARE(m_store.find("x"), -1);
        QCOMPARE(node("y").state(), MemberState::Alive);
        QCOMPARE(node("z").state(), MemberState::Suspect);
    }
};

SWIMSCOPE_GUI_TEST(NodeStoreTest)
#include "node_store_test.moc"
