#include "gui/pages/compare/compare_page.h"

#include <QLabel>
#include <QPushButton>
#include <QScrollBar>
#include <QSignalSpy>

#include "gui/models/status/findings_model.h"
#include "gui/models/status/session_clock.h"
#include "tests/gui/support/images.h"
#include "tests/gui/support/member_view_builder.h"
#include "tests/gui/support/painted_text.h"
#include "tests/gui/support/status_builder.h"
#include "tests/gui/support/test_program.h"

using namespace swimscope;
using namespace swimscope::gui;
using namespace swimscope::gui::test;

class ComparePageTest : public QObject {
    Q_OBJECT

    using Verdict = poller::LinkProbed::Verdict;
    using View = ComparePage::View;

    MemberViewsModel m_views;
    ConnectivityModel m_links;
    FindingsModel m_findings;
    SessionClock m_clock;
    EventBuilder m_events;
    std::unique_ptr<ComparePage> m_page;

    QAbstractButton& button(const char* name) {
        return *m_page->findChild<QAbstractButton*>(QLatin1String(name));
    }
    QString text(const char* name) {
        return m_page->findChild<QLabel*>(QLatin1String(name))->text();
    }
    QString matrixText() {
        QString all;
        for (const PaintedText& painted : paintedTexts(*m_page->matrix().viewport())) {
            all += painted.text;
        }
        return all;
    }
    void deliver(EventBuilder& builder) {
        const auto records = builder.take();
        m_findings.apply(records);
        m_links.apply(records);
        m_views.apply(records);
        m_views.startPendingBuild();
    }
    void poll(const std::vector<MemberViewBuilder>& views) {
        deliver(addPollRound(m_events.after(1000), views));
    }
    void pollHealthyCluster(const QString& namePattern, int count) {
        std::vector<MemberViewBuilder> views;
        for (int i = 1; i <= count; ++i) {
            views.emplace_back(namePattern.arg(i).toStdString());
            for (int k = 1; k <= count; ++k) {
                views.back().add(namePattern.arg(k).toStdString());
            }
        }
        poll(views);
    }
    void probe(const std::string& from, const std::string& to, Verdict verdict = Verdict::Reachable,
               int rttMs = 3) {
        poller::LinkProbed probed;
        probed.from = from;
        probed.to = to;
        probed.verdict = verdict;
        probed.rtt = std::chrono::milliseconds(rttMs);
        deliver(m_events.after(10).add(poller::PollerEvent{probed}));
    }

private Q_SLOTS:
    void init() {
        QLocale::setDefault(QLocale(QLocale::English, QLocale::UnitedStates));
        m_views.clear();
        m_views.setDisagreementsOnly(false);
        m_links.clear();
        m_findings.clear();
        m_events = {};
        m_page = std::make_unique<ComparePage>(m_views, m_links, m_findings, m_clock);
        m_page->resize(939, 590);
        m_page->show();
    }
    void cleanup() { m_page.reset(); }

    void showsSevenLongNamesWhole_data() {
        QTest::addColumn<QString>("pattern");
        QTest::addColumn<QString>("label");
        QTest::newRow("service") << "payment-service-0%1" << "payment-service-07";
        QTest::newRow("host") << "ip-10-12-200-3%1.eu-central-1.compute.internal"
                              << "ip-10-12-200-37";
    }
    void showsSevenLongNamesWhole() {
        QFETCH(QString, pattern);
        QFETCH(QString, label);
        pollHealthyCluster(pattern, 7);
        for (const QSize size : {QSize(939, 590), QSize(760, 355)}) {
            m_page->resize(size);
            QTRY_COMPARE(m_page->matrix().width(), size.width());
            QCOMPARE(matrixText().count(label), 2);
            QCOMPARE(m_page->matrix().horizontalScrollBar()->maximum(), 0);
            QCOMPARE(m_page->matrix().verticalScrollBar()->maximum(), 0);
        }
    }

    void labelsGeneratedNamesWithTheAddress() {
        pollHealthyCluster("01MBBVZZTW7X4C69SKC8NVVKZ%1", 1);
        QCOMPARE(
            matrixText().count(swimscope::gui::test::addressTextOf("01MBBVZZTW7X4C69SKC8NVVKZ1")),
            2);
    }

    void describesAndExportsACellOfAPartition() {
        poll(partitionedCluster());
        QVERIFY(matrixText().contains("Group 2"));
        QVERIFY(text("compareCoverage").startsWith("Member lists from 5 of 5 nodes"));
        m_page->selectNode("d");
        QCOMPARE(text("cellTitle"), "d");
        QCOMPARE(text("cellSubtitle"), "Reported by a");
        QCOMPARE(text("cellSummary"), "dead at incarnation 1");
        QVERIFY(text("cellExplanation").contains("will refute"));
        QSignalSpy requested(m_page.get(), &ComparePage::nodeRequested);
        button("cellShowNode").click();
        QCOMPARE(requested.at(0).at(0).value<NodeName>(), NodeName("d"));
        QCOMPARE(findUnnamedWidgets(*m_page).join('\n'), QString());
        QCOMPARE(m_page->exportRows(TablePage::RowScope::Selected).count, 5);
        button("disagreementsOnly").click();
        QCOMPARE(m_page->exportRows(TablePage::RowScope::Visible).count, 25);
        m_page->selectCell("x", "c");
        QCOMPARE(m_page->selectedNodes(), (NodeNames{"x", "c"}));
    }

    void onlyTheUserChangesTheCurrentItem() {
        QSignalSpy selected(&m_page->details(), &InspectorView::itemSelected);
        QSignalSpy activated(&m_page->details(), &InspectorView::itemActivated);
        QSignalSpy cleared(&m_page->details(), &InspectorView::itemCleared);
        m_page->setView(View::Links);
        probe("a", "d", Verdict::Unreachable);
        QCOMPARE(selected.size(), 0);
        m_page->selectPair("a", "d");
        poll(partitionedCluster());
        QCOMPARE(selected.size(), 1);
        button("compareView0").click();
        QCOMPARE(m_page->selectedNodes(), (NodeNames{"d", "a"}));
        QCOMPARE(text("cellSummary"), "dead at incarnation 1");
        QTest::keyClick(&m_page->matrix(), Qt::Key_Return);
        QCOMPARE(activated.size(), 1);
        m_page->setView(View::ApplicationState);
        QCOMPARE(cleared.size(), 1);
        QVERIFY(m_page->traits().filterBar != nullptr);
        m_page->selectNode("d");
        Q_EMIT m_page->details().dismissed();
        QVERIFY(m_page->selectedNodes().isEmpty());
        m_page->selectNode("d");
        cleared.clear();
        m_views.clear();
        QCOMPARE(cleared.size(), 1);
    }

    void statesEqualMetadataInOneSentence() {
        const QWidget& sentence = *m_page->findChild<QWidget*>("compareAgreement");
        pollHealthyCluster("payment-service-%1", 30);
        m_page->setView(View::Metadata);
        QVERIFY(sentence.isVisible() && !m_page->matrix().isVisible());
        QVERIFY(text("compareCoverage").startsWith("Member lists from 30 of 30 nodes"));
        m_page->setView(View::States);
        QVERIFY(!sentence.isVisible() && m_page->matrix().isVisible());
    }

    void showsTheValueOfOutdatedMetadata() {
        const auto alive = wire::NodeState::Alive;
        poll({MemberViewBuilder("a")
                  .add("a", alive, 2, R"({"role":"order","version":"1.5.0"})")
                  .add("b"),
              MemberViewBuilder("b")
                  .add("a", alive, 1, R"({"role":"order","version":"1.4.2"})")
                  .add("b")});
        m_page->selectCell("a", "b");
        m_page->setView(View::Metadata);
        QVERIFY(m_page->matrix().isVisible());
        QCOMPARE(matrixText().count("version=1.4.2"), 1);
        QCOMPARE(text("cellValue0"), "1.4.2 instead of 1.5.0");
    }

    void deadNodeHasNeitherRttsNorBrokenLinks() {
        m_page->setView(View::Links);
        probe("a", "b");
        probe("g", "a", Verdict::Reachable, 7);
        probe("b", "g", Verdict::Reachable, 7);
        const auto dead = StatusBuilder().deadWithoutAddress("g", m_events.instant());
        probe("a", "g", Verdict::Unreachable);
        QVERIFY(matrixText().contains("7.0") && matrixText().contains("unreachable"));
        deliver(m_events.add(events::StatusEvaluated{dead}));
        QVERIFY(!matrixText().contains("7.0") && !matrixText().contains("unreachable"));
        QVERIFY(matrixText().contains("3.0") && matrixText().contains("dead"));
        QVERIFY(button("failedProbes").isHidden());
        QVERIFY(text("compareCoverage").startsWith("1 of 2 links"));
        QCOMPARE(m_page->exportRows(TablePage::RowScope::Visible).count, 1);
        m_page->selectPair("g", "b");
        QCOMPARE(text("cellSummary"), "node down");
    }

    void stepsThroughFailedProbes() {
        m_page->setView(View::Links);
        probe("a", "b", Verdict::Unreachable);
        probe("c", "a", Verdict::Unreachable);
        probe("b", "c", Verdict::HelperUnresponsive);
        QCOMPARE(button("failedProbes").text(), "Failed probes (2)");
        for (const char* subtitle : {"Link from a", "Link from c", "Link from a"}) {
            button("failedProbes").click();
            QCOMPARE(text("cellSubtitle"), subtitle);
        }
    }

    void groupsLinksByPartitionAndExplainsTheMissingOnes() {
        probe("a", "c");
        probe("b", "d");
        m_page->selectPair("b", "a");
        deliver(m_events.add(
            events::StatusEvaluated{StatusBuilder().partitionGroups({{"a", "c"}, {"b", "d"}})}));
        QCOMPARE(m_page->matrix().selectedColumn(), 2);
        QVERIFY(text("cellExplanation").contains("skips a pair"));
        QVERIFY(text("compareCoverage").contains("may be skipped"));
    }

    void explainsWhyThereAreNoLinks() {
        m_page->setView(View::Links);
        m_links.beginMeasurement(3);
        QVERIFY(text("compareEmpty").startsWith("Measuring"));
        QVERIFY(!button("measureLinks").isEnabled());
        deliver(m_events.commandResult(3, /*ok=*/false, "no node responds to pings"));
        QVERIFY(text("compareEmpty").contains("responds to pings"));
        QVERIFY(button("measureLinks").isEnabled());
        m_page->setUnavailableReason("No UDP");
        QCOMPARE(text("compareEmpty"), "No UDP");
    }

    void hidesControlsThatTheSourceCannotFill() {
        m_page->setView(View::Links);
        m_page->setCapabilities(events::makeRecordingCapabilities());
        QVERIFY(button("measureLinks").isHidden());
        m_page->setCapabilities(events::makeCaptureCapabilities());
        QVERIFY(m_page->view() == View::States);
        QVERIFY(button("compareView1").isHidden() && button("pollAgain").isHidden());
    }
};

SWIMSCOPE_GUI_TEST(ComparePageTest)
#include "compare_page_test.moc"
