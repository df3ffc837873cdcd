#include "gui/pages/findings/findings_page.h"

#include <QComboBox>
#include <QLabel>
#include <QListView>
#include <QPushButton>
#include <QSignalSpy>
#include <QToolButton>

#include "gui/models/status/findings_model.h"
#include "tests/gui/support/event_builder.h"
#include "tests/gui/support/images.h"
#include "tests/gui/support/status_builder.h"
#include "tests/gui/support/test_program.h"

using namespace swimscope;
using namespace swimscope::gui;
using namespace swimscope::gui::test;

class FindingsPageTest : public QObject {
    Q_OBJECT

    /// Returns a start that puts a finding into a separate incident, above those with lower values.
    static base::Instant minute(int value) { return base::Instant(std::chrono::minutes(value)); }

    template <typename Widget>
    static Widget& find(QWidget& view, const char* name) {
        return *view.findChild<Widget*>(QLatin1String(name));
    }

private Q_SLOTS:
    void explainsEmptyState() {
        FindingsModel model;
        FindingsPage view(model);
        view.show();
        QVERIFY(find<QLabel>(view, "findingsEmpty").isVisible());
        QVERIFY(!find<QListView>(view, "findingsList").isVisible());
        const QString initialText = find<QLabel>(view, "findingsEmpty").text();
        EventBuilder builder;
        model.apply(builder.add(events::StatusUpdated{StatusBuilder().healthy()}).take());
        auto& empty = find<QLabel>(view, "findingsEmpty");
        QVERIFY(empty.text() != initialText);
    }

    void emptyStateMentionsSuspectNode() {
        FindingsModel model;
        FindingsPage view(model);
        view.show();
        auto status =
            std::make_shared<diagnosis::ClusterStatus>(*StatusBuilder().healthy().build());
        status->counts.suspect = 1;
        model.apply(EventBuilder().add(events::StatusUpdated{status}).take());
        QVERIFY(find<QLabel>(view, "findingsEmpty").text().contains("suspect"));
    }

    void buttonsFitOnANarrowPage() {
        FindingsModel model;
        FindingsPage view(model);
        model.apply(EventBuilder().add(events::StatusUpdated{StatusBuilder().dead("g")}).take());
        view.setFixedSize(592, 350);
        view.show();
        for (const char* name : {"findingShow", "findingCheck", "findingCopy"}) {
            const auto& button = find<QPushButton>(view, name);
            QTRY_VERIFY2(button.width() >= button.sizeHint().width(), name);
        }
        QTRY_COMPARE(find<QWidget>(view, "findingDetails").x(),
                     find<QListView>(view, "findingsList").width());
    }

    void showsSelectedFindingAndItsNode() {
        FindingsModel model;
        FindingsPage view(model);
        view.resize(900, 500);
        view.show();
        EventBuilder builder;
        model.apply(
            builder.add(events::StatusUpdated{StatusBuilder().dead("g", minute(1)).dead("h")})
                .take());
        QCOMPARE(find<QLabel>(view, "findingTitle").text(), QStringLiteral("Node g is down"));
        QVERIFY(find<QLabel>(view, "findingEvidence").text().contains("port is closed"));
        QCOMPARE(find<QLabel>(view, "findingAdvice").text(), QStringLiteral("Restart g."));
        QCOMPARE(find<QLabel>(view, "findingCount1").text(), QStringLiteral("2"));
        view.select(1);
        const QString id = "ID " + QString::fromStdString(model.status()->findings[1].id);
        QCOMPARE(find<QLabel>(view, "findingId").text(), id);
        QVERIFY(view.selectedText().contains(id));
        QSignalSpy requested(&view, &FindingsPage::nodesRequested);
        find<QPushButton>(view, "findingShow").click();
        QCOMPARE(requested.at(0).at(0).value<NodeNames>(), NodeNames{"h"});
        QCOMPARE(view.rowContext().members.value(0), NodeName("h"));
        QVERIFY(toJson(view.exportRows(TablePage::RowScope::Selected)).contains("\"warning\""));
        QCOMPARE(view.exportRows(TablePage::RowScope::Visible).count, 2);
        // The selection must survive the arrival of another finding.
        model.apply(builder
                        .add(events::StatusUpdated{
                            StatusBuilder().dead("f", minute(2)).dead("g", minute(1)).dead("h")})
                        .take());
        QCOMPARE(find<QLabel>(view, "findingTitle").text(), QStringLiteral("Node h is down"));
        QCOMPARE(findUnnamedWidgets(view).join('\n'), QString());
    }

    void showsCandidatesAndFiveLinesOfEvidence() {
        FindingsModel model;
        FindingsPage view(model);
        view.show();
        auto status = std::make_shared<diagnosis::ClusterStatus>(
            *StatusBuilder().dead("g", minute(1)).dead("h").build());
        status->findings[0].candidates = {{diagnosis::CauseCode::Mtu, base::verbatim("pings")}};
        status->findings[0].evidence.assign(8, base::verbatim("line"));
        EventBuilder builder;
        model.apply(builder.add(events::StatusUpdated{status}).take());
        const auto& candidates = find<QLabel>(view, "findingCandidates");
        QVERIFY(candidates.isVisible());
        QVERIFY(candidates.text().contains("pings"));
        QCOMPARE(find<QLabel>(view, "findingEvidence").text().count("line"), 5);
        find<QPushButton>(view, "findingMoreEvidence").click();
        model.apply(builder.add(events::StatusUpdated{status}).take());
        QCOMPARE(find<QLabel>(view, "findingEvidence").text().count("line"), 8);
        QVERIFY(view.selectedText().contains("Possible cause: "));
        view.select(1);
        QVERIFY(!candidates.isVisible());
    }

    void showsTheFindingsOfAnIncidentOneAtATime() {
        FindingsModel model;
        FindingsPage view(model);
        view.show();
        auto status = std::make_shared<diagnosis::ClusterStatus>(
            *StatusBuilder().dead("g").dead("h").dead("i", minute(1)).build());
        status->findings[2].cause = diagnosis::CauseCode::Suspected;
        status->findings[2].explainedBy = "id-h";
        status->findings[2].nodes = {"h"};
        EventBuilder builder;
        model.apply(builder.add(events::StatusUpdated{status}).take());
        QCOMPARE(model.activeCount(), 1);
        QCOMPARE(model.index(0).data().toString(), "2 nodes down: g and h");
        const QString summary = model.index(0).data(FindingsModel::SummaryRole).toString();
        QVERIFY(summary.startsWith("Node g is down\nWarning"));
        QCOMPARE(find<QLabel>(view, "findingAdvice").text(), "Restart g.");

        QTest::keyClick(&find<QComboBox>(view, "incidentFindings"), Qt::Key_Down);
        model.apply(builder.add(events::StatusUpdated{status}).take());
        QCOMPARE(find<QLabel>(view, "findingTitle").text(), "Node h is down");
        QCOMPARE(find<QLabel>(view, "findingAdvice").text(), "Restart h.");
        QSignalSpy started(&view, &FindingsPage::startRequested);
        find<QPushButton>(view, "findingStart").click();
        QCOMPARE(started.at(0).at(0).toString(), "id-h");
        QCOMPARE(view.rowContext().members, NodeNames({"g", "h"}));
        QCOMPARE(view.exportRows(TablePage::RowScope::Selected).count, 3);
    }

    void listsChecksWithoutFindingsAndOnRequest() {
        using Check = diagnosis::Check;
        FindingsModel model;
        FindingsPage view(model);
        view.show();
        EventBuilder builder;
        const auto show = [&](const StatusBuilder& from) {
            auto status = std::make_shared<diagnosis::ClusterStatus>(*from.build());
            status->checks = {
                {Check::Kind::Raft, Check::State::NotChecked, base::verbatim("Raft")}};
            status->pools = {{"Consul", "LAN", {"dc1"}, 5, 3, 3, "s1", 2}};
            model.apply(builder.add(events::StatusUpdated{status}).take());
        };
        show(StatusBuilder().healthy());
        const auto& state = find<QLabel>(view, "checkState0");
        QVERIFY(state.isVisible());
        QCOMPARE(state.text(), QStringLiteral("Not checked"));
        QVERIFY(find<QLabel>(view, "poolsText").text().contains("last announced leader s1"));
        show(StatusBuilder().dead("g"));
        QVERIFY(!state.isVisible());
        view.showChecks();
        QVERIFY(state.isVisible());
        QVERIFY(!find<QLabel>(view, "findingsEmpty").isVisible());
        QCOMPARE(findUnnamedWidgets(view).join('\n'), QString());
    }

    void acknowledgesAnyActiveFinding() {
        FindingsModel model;
        FindingsPage view(model);
        view.resize(900, 500);
        view.show();
        EventBuilder builder;
        model.apply(
            builder
                .add(events::StatusUpdated{StatusBuilder().reaped({"g", "h"}, minute(1)).dead("i")})
                .take());
        auto& button = find<QPushButton>(view, "findingAcknowledge");
        QVERIFY(button.isVisible());
        QSignalSpy requested(&view, &FindingsPage::acknowledgeRequested);
        button.click();
        QCOMPARE(requested.at(0).at(0).value<std::string>(), model.keyAt(0).value().toStdString());
        QVERIFY(requested.at(0).at(1).toBool());
        model.apply(builder
                        .add(events::StatusUpdated{
                            StatusBuilder().reaped({"g", "h"}, minute(1)).acknowledged().dead("i")})
                        .take());
        QVERIFY(
            model.index(0, 0).data(FindingsModel::SummaryRole).toString().contains("Acknowledged"));
        QCOMPARE(button.text(), QStringLiteral("Undo acknowledgment"));
        button.click();
        QVERIFY(!requested.at(1).at(1).toBool());
        view.select(1);
        QCOMPARE(button.text(), QStringLiteral("Acknowledge"));
    }

    void emittedNameSurvivesCardRefresh() {
        FindingsModel model;
        FindingsPage view(model);
        EventBuilder builder;
        model.apply(
            builder.add(events::StatusUpdated{StatusBuilder().dead("g", minute(1)).dead("h")})
                .take());
        NodeName requestedName;
        connect(&view, &FindingsPage::nodesRequested, this, [&](const NodeNames& names) {
            view.select(1);
            requestedName = names.first();
        });
        find<QPushButton>(view, "findingShow").click();
        QCOMPARE(requestedName, NodeName("g"));
    }

    void resolvedFindingHasNoSeverityGlyph() {
        const auto glyphOf = [](diagnosis::Severity severity) {
            FindingsModel model;
            FindingsPage view(model);
            view.resize(900, 500);
            view.show();
            EventBuilder builder;
            model.apply(
                builder.add(events::StatusUpdated{StatusBuilder().resolved("h", {}, {}, severity)})
                    .take());
            return grabImage(find<QListView>(view, "findingsList")).copy(0, 0, 36, 100);
        };
        QVERIFY(glyphOf(diagnosis::Severity::Critical) == glyphOf(diagnosis::Severity::Warning));
    }

    void filtersActiveAndResolved() {
        FindingsModel model;
        FindingsPage view(model);
        view.resize(900, 500);
        view.show();
        EventBuilder builder;
        const base::Instant since = builder.instant();
        builder.after(60000);
        model.apply(builder
                        .add(events::StatusUpdated{StatusBuilder()
                                                       .dead("g", builder.instant())
                                                       .resolved("h", since, builder.instant())})
                        .take());
        auto& list = find<QListView>(view, "findingsList");
        QVERIFY(!list.isRowHidden(0) && !list.isRowHidden(1));
        find<QToolButton>(view, "findingsShown2").click();
        QVERIFY(list.isRowHidden(0) && !list.isRowHidden(1));
        QCOMPARE(find<QLabel>(view, "findingTitle").text(),
                 QStringLiteral("[Resolved] Node h is down"));
        QVERIFY(!find<QLabel>(view, "findingAdvice").isVisible());
        find<QToolButton>(view, "findingsShown1").click();
        QVERIFY(!list.isRowHidden(0) && list.isRowHidden(1));
        QVERIFY(find<QLabel>(view, "findingAdvice").isVisible());
        view.select(1);
        QVERIFY(!list.isRowHidden(1));
        QCOMPARE(find<QLabel>(view, "findingTitle").text(),
                 QStringLiteral("[Resolved] Node h is down"));
    }

    void rechecksLinkFindingByMeasuring() {
        FindingsModel model;
        FindingsPage view(model);
        EventBuilder builder;
        model.apply(builder
                        .add(events::StatusUpdated{StatusBuilder().finding(
                            diagnosis::CauseCode::LinkOneWay, "a", diagnosis::Severity::Warning)})
                        .take());
        view.setPollEnabled(true);
        QSignalSpy measured(&view, &FindingsPage::measureRequested);
        QSignalSpy read(&view, &FindingsPage::pollRequested);
        find<QPushButton>(view, "findingCheck").click();
        QCOMPARE(measured.count(), 1);
        QCOMPARE(read.count(), 0);
    }

    void requestsPollOnlyWhenEnabled() {
        FindingsModel model;
        FindingsPage view(model);
        view.setPollEnabled(true);
        QSignalSpy requested(&view, &FindingsPage::pollRequested);
        find<QPushButton>(view, "findingCheck").click();
        QCOMPARE(requested.count(), 1);
        view.setPollEnabled(false);
        find<QPushButton>(view, "findingCheck").click();
        QCOMPARE(requested.count(), 1);
    }
};

SWIMSCOPE_GUI_TEST(FindingsPageTest)
#include "findings_page_test.moc"
