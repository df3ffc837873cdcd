#include "gui/pages/nodes/node_details_view.h"

#include <QLabel>
#include <QListView>
#include <QSignalSpy>

#include "gui/models/nodes/node_table_model.h"
#include "gui/pages/nodes/node_status_text.h"
#include "tests/gui/support/event_builder.h"
#include "tests/gui/support/images.h"
#include "tests/gui/support/member_view_builder.h"
#include "tests/gui/support/node_record_builder.h"
#include "tests/gui/support/test_program.h"
#include "tests/gui/support/truncated_text.h"

using namespace swimscope::gui;
using namespace swimscope::gui::test;
namespace swim = swimscope::swim;
namespace wire = swimscope::wire;

class NodeDetailsViewTest : public QObject {
    Q_OBJECT

    std::unique_ptr<NodeTableModel> m_model;
    std::unique_ptr<NodeDetailsView> m_view;
    EventBuilder m_builder;

    void applyEvents(EventBuilder& builder) { m_model->apply(builder.take()); }
    QString text(const char* name) { return m_view->findChild<QLabel*>(name)->text(); }
    QString bannerText() {
        const auto* banner = m_view->findChild<QWidget*>("nodeBanner");
        return banner->isHidden() ? QString() : text("nodeMessage");
    }

private Q_SLOTS:
    void init() {
        m_view.reset();
        m_builder = EventBuilder();
        m_model = std::make_unique<NodeTableModel>();
        m_view = std::make_unique<NodeDetailsView>(*m_model);
        m_view->resize(332, 700);
        m_view->setVisible(true);
        applyEvents(m_builder.started("us").joined("us").joined("web-1", 4, "hello"));
    }

    void wrapsLongNamesAndValuesAtTheMinimumWidth() {
        const std::string name(80, 'W');
        applyEvents(m_builder.joined(name, 1, std::string(40, 'k') + "=" + std::string(64, 'f')));
        m_view->resize(InspectorView::kMinWidth, 900);
        m_view->setNode(NodeName(name));
        QTRY_COMPARE(findTruncatedText(*m_view, Tooltips::NotAllowed).join('\n'), QString());
        QCOMPARE(m_view->width(), InspectorView::kMinWidth);
    }

    void showsThePreviousValueOfAChangedTag() {
        m_view->setNode("web-2");
        applyEvents(m_builder.joined("web-2", 1, "version=1.4.2"));
        applyEvents(m_builder.updated("web-2", "version=1.5.0"));
        QCOMPARE(text("metaGrid0"), "1.5.0");
        QCOMPARE(text("metaGrid1"), "was 1.4.2");
    }

    void showsNoBannerForHealthyNode() {
        m_view->setNode("web-1");
        QCOMPARE(text("nodeName"), QStringLiteral("web-1"));
        QCOMPARE(text("nodeIncarnation"), "4");
        QVERIFY(text("nodeAddress").contains(swimscope::gui::test::addressTextOf("web-1")));
        QCOMPARE(bannerText(), QString());
        QCOMPARE(text("metaValue"), QStringLiteral("hello"));
    }

    void showsSuspecterAndDeadline() {
        m_view->setNode("web-1");
        applyEvents(m_builder.suspected("web-1", "db-7", 5000).after(2000));
        m_view->tick(m_builder.now());
        QVERIFY2(bannerText().contains("Suspect for 2.0 s"), qPrintable(bannerText()));
        QVERIFY2(bannerText().contains("dead in at most 3.0 s"), qPrintable(bannerText()));
        QVERIFY(bannerText().contains("db-7"));
        QCOMPARE(text("suspectedByValue"), QStringLiteral("db-7"));
        QVERIFY(text("historyNumbers").contains("1"));
    }

    void namesOnlyTheOriginOfASuspicion() {
        namespace diagnosis = swimscope::diagnosis;
        const auto suspect = wire::NodeState::Suspect;
        m_model->reset({});
        applyEvents(addPollRound(m_builder, {MemberViewBuilder("a").add("x", suspect),
                                             MemberViewBuilder("b").add("x", suspect)}));
        m_view->setNode("x");
        QVERIFY2(bannerText().endsWith("Reported by a, b."), qPrintable(bannerText()));
        applyEvents(m_builder.add(diagnosis::SuspectedNode{
            "x", {{"b", 1, diagnosis::SuspicionSource::Relayed, false, "a", {}}}}));
        m_view->tick(m_builder.now());
        QVERIFY2(bannerText().endsWith("Suspected by b."), qPrintable(bannerText()));
    }

    void listsUndecodedState() {
        m_model->reset({});
        applyEvents(addPollRound(m_builder, {MemberViewBuilder("am-1").add("am-1")}));
        m_view->setNode("am-1");
        QVERIFY(m_view->findChild<QLabel*>("undecodedValue")->isHidden());
        namespace diagnosis = swimscope::diagnosis;
        auto status = std::make_shared<diagnosis::ClusterStatus>(*m_builder.lastStatus);
        diagnosis::NodeEvaluation member = *status->members[0].evaluation();
        member.undecodedParts = {{"nfl:2", 5400}, {"", 12}};
        status->members.edit(0) = {status->members[0].identity(), member};
        applyEvents(m_builder.add(swimscope::events::StatusEvaluated{status}));
        m_view->setNode("am-1");
        QCOMPARE(text("undecodedValue"), QStringLiteral("nfl:2, 5.4 kB\n12 B"));
        QVERIFY(!m_view->findChild<QLabel*>("undecodedValue")->isHidden());
    }

    void showsAckPayload() {
        m_model->reset({});
        applyEvents(addPollRound(m_builder, {MemberViewBuilder("n1").add("n1")}));
        applyEvents(m_builder.add(swimscope::poller::PollerEvent(swimscope::poller::PingCompleted{
            "n1", {}, std::chrono::milliseconds(1), {0x81, 0xa1, 'k', 7}})));
        m_view->setNode("n1");
        QCOMPARE(text("ackPayloadValue"), QStringLiteral("{\"k\":7} · msgpack"));
    }

    void showsRingMembership() {
        m_model->reset({});
        applyEvents(addPollRound(m_builder, {MemberViewBuilder("loki-1").add("loki-1")}));
        m_view->setNode("loki-1");
        QCOMPARE(text("metaValue"), "none");
        namespace diagnosis = swimscope::diagnosis;
        auto status = std::make_shared<diagnosis::ClusterStatus>(*m_builder.lastStatus);
        diagnosis::NodeEvaluation member = *status->members[0].evaluation();
        member.productTags =
            swimscope::app_protocols::Tags{{"collectors/ring", "ACTIVE"}, {"zone", "z1"}};
        member.isRegistered = true;
        status->members.edit(0) = {status->members[0].identity(), member};
        applyEvents(m_builder.add(swimscope::events::StatusEvaluated{status}));
        m_view->setNode("loki-1");
        QCOMPARE(text("metaGrid0Name"), "collectors/ring");
        QCOMPARE(text("metaGrid0"), "ACTIVE");
        QCOMPARE(text("metaTitle"), "Tags");
    }

    void listsReportedStatesAndOpensCell() {
        m_model->reset({});
        m_view->setNode("x");
        QVERIFY(!m_view->findChild<QWidget*>("reportedBy")->isVisible());
        namespace poller = swimscope::poller;
        applyEvents(addPollRound(m_builder,
                                 {MemberViewBuilder("a").add("x"), MemberViewBuilder("b").add("x"),
                                  MemberViewBuilder("c").add("x", wire::NodeState::Suspect)}));
        m_view->tick(m_builder.now());
        auto* list = m_view->findChild<QListView*>("reportedByList");
        QCOMPARE(list->model()->rowCount(), 3);
        QCOMPARE(list->model()->index(0, 0).data().toString(), QStringLiteral("c"));
        // The round-trip section is hidden because nothing was measured.
        QVERIFY(m_view->findChild<QWidget*>("rttSection")->isHidden());
        QSignalSpy requested(m_view.get(), &NodeDetailsView::memberViewRequested);
        list->setCurrentIndex(list->model()->index(0, 0));
        QTest::keyClick(list, Qt::Key_Return);
        const QVariantList arguments = requested.takeFirst();
        QCOMPARE(arguments.at(0).value<NodeName>(), "x");
        QCOMPARE(arguments.at(1).value<std::optional<NodeName>>(), "c");
    }

    void omitsAgreementForReapedNode() {
        m_model->reset({});
        m_view->setNode("x");
        applyEvents(addPollRound(m_builder, {MemberViewBuilder("a").add("a").add("x"),
                                             MemberViewBuilder("b").add("b").add("x")}));
        QVERIFY2(text("nodeSummary").contains("of 2 nodes agree"), qPrintable(text("nodeSummary")));
        m_builder.after(60000);
        applyEvents(addPollRound(
            m_builder, {MemberViewBuilder("a").add("a"), MemberViewBuilder("b").add("b")}));
        QVERIFY2(!text("nodeSummary").contains("agree"), qPrintable(text("nodeSummary")));
    }

    void namesNodesThatDeclaredDeath() {
        namespace poller = swimscope::poller;
        for (int i = 0; i < 7; ++i) {
            applyEvents(addPollRound(
                m_builder,
                {MemberViewBuilder("o" + std::to_string(i)).add("x", wire::NodeState::Dead)}));
        }
        m_view->setNode("x");
        m_view->tick(m_builder.now());
        QVERIFY2(!bannerText().contains("Declared dead"), qPrintable(bannerText()));

        const auto source = swimscope::diagnosis::SuspicionSource::Direct;
        applyEvents(m_builder.add(
            swimscope::diagnosis::SuspectedNode{"x",
                                                {{"o1", 1, source, /*dead=*/false, "o1", {}},
                                                 {"o2", 1, source, /*dead=*/true, "o2", {}}}}));
        const QString status = nodeStatusText(*m_model->record("x"), m_builder.now());
        QVERIFY2(status.contains("Declared dead by o2."), qPrintable(status));
    }

    void showsWhenNodeWasReaped() {
        namespace poller = swimscope::poller;
        applyEvents(addPollRound(
            m_builder, {MemberViewBuilder("a").add("a").add("x", wire::NodeState::Dead)}));
        applyEvents(addPollRound(m_builder.after(60000), {MemberViewBuilder("a").add("a")}));
        const QString status = nodeStatusText(*m_model->record("x"), m_builder.now());
        QVERIFY2(status.contains("Dead since ") &&
                     status.contains("Reaped from all member lists as of "),
                 qPrintable(status));
    }

    void distinguishesReapingFromSerfsList() {
        swimscope::diagnosis::NodeEvaluation evaluation;
        evaluation.serfStatus = swimscope::app_protocols::SerfStatus::Failed;
        NodeRecord record = makeNodeRecord({.name = "payment-service-04"}, evaluation);
        record.reapedAt = m_builder.now();
        const QString status = nodeStatusText(record, m_builder.now());
        QVERIFY2(status.contains("Serf still lists the node as failed") &&
                     !status.contains("all member lists"),
                 qPrintable(status));
    }

    void describesDisagreement() {
        namespace poller = swimscope::poller;
        applyEvents(
            addPollRound(m_builder, {MemberViewBuilder("x").add("x"),
                                     MemberViewBuilder("a").add("x", wire::NodeState::Dead),
                                     MemberViewBuilder("b").add("x", wire::NodeState::Dead)}));
        const QString status = nodeStatusText(*m_model->record("x"), m_builder.now());
        QVERIFY2(status.contains("2 of 3 nodes do not report it as alive"), qPrintable(status));
    }

    void describesCauseOfDeath() {
        m_view->setNode("web-1");
        applyEvents(m_builder.suspected("web-1", "db-7").died("web-1").after(4000));
        m_view->tick(m_builder.now());
        QVERIFY2(bannerText().contains("Dead since"), qPrintable(bannerText()));
        QVERIFY(bannerText().contains("Declared dead by db-1."));
    }

    void distinguishesLeftFromDead() {
        applyEvents(m_builder.left("web-1"));
        const NodeRecord* record = m_model->record("web-1");
        QVERIFY(nodeStatusText(*record, m_builder.now()).contains("left gracefully"));
    }

    // After a force-leave, a late observer finds the same entry.
    void doesNotCallAnUnobservedLeaveGraceful() {
        swimscope::diagnosis::NodeEvaluation evaluation;
        evaluation.isStartTimeEstimated = true;
        NodeRecord record = makeNodeRecord({}, evaluation);
        setVerdict(record, {swimscope::diagnosis::Verdict::Left});
        record.since = m_builder.now();
        const QString status = nodeStatusText(record, m_builder.after(5000).now());
        QVERIFY2(status.contains("Left more than"), qPrintable(status));
        QVERIFY2(!status.contains("gracefully"), qPrintable(status));
    }

    void escapesMarkupInNodeNames() {
        applyEvents(m_builder.suspected("web-1", "<img src=x>"));
        m_view->setNode("web-1");
        QVERIFY2(!bannerText().contains("<img"), qPrintable(bannerText()));
    }

    void showsRoundTrips() {
        m_view->setNode("web-1");
        QVERIFY(text("rttNumbers").contains("No samples"));
        applyEvents(m_builder.probeFailed("web-1").settlePings());
        m_view->tick(m_builder.now());
        QVERIFY2(text("rttNumbers").contains("No response"), qPrintable(text("rttNumbers")));
        applyEvents(m_builder.probeAcked("web-1", 2).probeAcked("web-1", 4));
        m_view->tick(m_builder.now());
        QVERIFY2(text("rttNumbers").contains("peak 4"), qPrintable(text("rttNumbers")));
    }
};

SWIMSCOPE_GUI_TEST(NodeDetailsViewTest)
#include "node_details_view_test.moc"
