#include <QAbstractButton>
#include <QComboBox>
#include <QLabel>
#include <QPlainTextEdit>
#include <QSplitter>
#include <QTableView>

#include "gui/pages/frame/notice_bar.h"
#include "tests/gui/support/test_program.h"
#include "tests/gui/support/window_fixture.h"

using namespace swimscope::gui;
using namespace swimscope::gui::test;

class StableLayoutTest : public QObject {
    Q_OBJECT

    static QRect findArea(const QWidget& widget) {
        return {widget.mapTo(widget.window(), QPoint()), widget.size()};
    }
    static bool isClickable(const QWidget& button) {
        return button.window()->childAt(findArea(button).center()) == &button;
    }

private Q_SLOTS:
    void columnsAreTheSameInEveryMode() {
        WindowFixture app;
        app.window->resize(1000, 720);
        QCOMPARE(app.joinDemo(), kDemoMembers);
        const auto listHidden = [&app] {
            app.advance();
            QList<bool> hidden;
            for (int column = 0; column < NodeTableModel::ColumnCount; ++column) {
                hidden << app.find<QTableView>("nodeTable").isColumnHidden(column);
            }
            return hidden;
        };
        const QList<bool> joined = listHidden();
        QVERIFY(!app.action("actionTcpOnly").isEnabled());
        app.find<QAbstractButton>("modeSwitch0").click();
        QCOMPARE(listHidden(), joined);
        app.action("actionTcpOnly").trigger();
        QCOMPARE(listHidden(), joined);
        QCOMPARE(app.bridge->status().connectionState().mode, AccessMode::ObserveTcp);
    }

    void aNoticeNeverHidesAnAlarm_data() {
        QTest::addColumn<Banner::Severity>("severity");
        QTest::newRow("warning") << Banner::Severity::Warning;
        QTest::newRow("error") << Banner::Severity::Error;
    }

    void aNoticeNeverHidesAnAlarm() {
        QFETCH(Banner::Severity, severity);
        WindowFixture app;
        QCOMPARE(app.joinDemo(), kDemoMembers);
        auto& bar = static_cast<NoticeBar&>(app.find<QFrame>("noticeBar"));
        const auto& headline = app.find<QWidget>("headlineBar");
        auto& toggle = app.find<QAbstractButton>("noticeToggle");
        Banner& history = *bar.addBanner("history");
        Banner& skipped = *bar.addBanner("skipped");
        history.setMessage({.severity = severity, .text = "Not saved", .isDismissible = true});
        skipped.setMessage({.severity = Banner::Severity::Warning, .text = "Nodes skipped"});
        app.cluster.kill("db-1");
        QVERIFY(app.cluster.advanceUntil([&] { return app.bridge->liveHeadline().isAlarm(); }));
        QTRY_VERIFY(isClickable(headline) && history.isVisible());

        toggle.click();
        QTRY_VERIFY(isClickable(headline) && !history.isVisible());
        QCOMPARE(toggle.text(), "2 more");

        history.setMessage({});
        QTRY_VERIFY(isClickable(headline) && !skipped.isVisible());
        QVERIFY(isClickable(toggle));
    }

    void aCriticalAlarmIsShownAboveAnUnreadWarning() {
        WindowFixture app;
        app.window->resize(760, 480);
        ConnectionSettings settings;
        settings.mode = AccessMode::ObserveTcp;
        settings.seeds = {app.cluster.seed()};
        QCOMPARE(app.window->startSession(settings), QString());
        app.advance();
        Banner& notice = *static_cast<NoticeBar&>(app.find<QFrame>("noticeBar")).addBanner("seed");
        notice.setMessage({.severity = Banner::Severity::Warning,
                           .text = QString("word ").repeated(40) + "end",
                           .isDismissible = true});
        for (const char* node : {"db-1", "api-1", "web-2"}) {
            app.cluster.kill(node);
        }
        QVERIFY(app.cluster.advanceUntil([&] {
            return app.bridge->liveHeadline().health() == swimscope::diagnosis::Health::Critical;
        }));
        const auto& headline = app.find<QWidget>("headlineBar");
        QTRY_VERIFY(headline.isVisible() && notice.isVisible());
        QTRY_VERIFY(findArea(headline).center().y() < findArea(notice).top());
        QVERIFY(notice.findChild<QLabel*>("bannerText")->text().endsWith("end"));
    }

    void findingsAndNoticesLeaveThePageInPlace_data() {
        QTest::addColumn<QSize>("size");
        QTest::newRow("normal") << QSize(1280, 720);
        QTest::newRow("small") << QSize(760, 480);
    }

    void findingsAndNoticesLeaveThePageInPlace() {
        QFETCH(QSize, size);
        WindowFixture app;
        app.window->resize(size);
        QCOMPARE(app.joinDemo(), kDemoMembers);
        const auto& page = app.find<QWidget>("viewStack");
        const auto& panel = app.find<QWidget>("noticePanel");
        const auto& resume = app.find<QWidget>("resumePollingButton");
        const QRect place = findArea(page);

        app.cluster.kill("db-1");
        QVERIFY(app.cluster.advanceUntil([&] { return app.bridge->liveHeadline().isAlarm(); }));
        app.action("actionPausePolling").trigger();
        app.advance();
        QTRY_VERIFY(isClickable(resume));
        QVERIFY(!app.find<QWidget>("headlineBar").isVisible());
        QCOMPARE(findArea(page), place);

        Banner& notice = *static_cast<NoticeBar&>(app.find<QFrame>("noticeBar")).addBanner("long");
        notice.setMessage({.text = QString("word ").repeated(80) + "end"});
        auto& toggle = app.find<QAbstractButton>("noticeToggle");
        QTRY_VERIFY(isClickable(toggle));
        QCOMPARE(toggle.text(), "2 more");
        QVERIFY2(isClickable(resume), "An info must not hide a warning");
        QVERIFY(!findArea(panel).intersects(place));

        toggle.click();
        const auto& text = *notice.findChild<QLabel*>("bannerText");
        QTRY_VERIFY(isClickable(resume) && text.heightForWidth(text.width()) <= text.height());
        QVERIFY(text.text().endsWith("end"));
        QVERIFY(isClickable(app.find<QWidget>("headlineBar")));
        QTRY_VERIFY2(!findArea(panel).intersects(findArea(page)), "A notice covers the page");

        toggle.click();
        notice.setMessage({});
        QTRY_VERIFY(isClickable(resume));
        QTRY_COMPARE(findArea(page), place);
    }

    void aShortTableLeavesTheHeightToTheConsole() {
        WindowFixture app;
        app.window->resize(1280, 720);
        QCOMPARE(app.joinDemo(), kDemoMembers);
        const auto countRows = [&app](const char* name) {
            const auto& table = app.find<QTableView>(name);
            return table.viewport()->height() / table.rowHeight(0);
        };
        QTRY_COMPARE(countRows("nodeTable"), kDemoMembers + 2);

        const auto& nodes = app.find<QWidget>("nodesView");
        const int fitted = nodes.height();
        app.find<QAbstractButton>("nodeViewSwitch1").click();
        QVERIFY2(nodes.height() > fitted, "The map keeps its share");
        app.find<QAbstractButton>("nodeViewSwitch0").click();
        QCOMPARE(nodes.height(), fitted);

        auto& options = app.find<QAbstractButton>("payloadOptionsButton");
        options.click();
        app.find<QPlainTextEdit>("payloadText").setPlainText("{\n\"a\": 1,\n\"b\": 2\n}");
        app.advance();
        // With a tall font, the window is too small for six rows beside all nodes.
        QTRY_VERIFY(countRows("messageTable") >= 6 || countRows("nodeTable") == kDemoMembers);
        QCOMPARE_GE(countRows("messageTable"), 5);
        QVERIFY(countRows("nodeTable") >= kDemoMembers);
        QCOMPARE(options.text(), "Options");
    }

    void aQueryLeavesWidthForItsPayload() {
        WindowFixture app;
        app.window->resize(1264, 720);
        app.cluster.reset({.isSerf = true});
        ConnectionSettings settings;
        settings.mode = AccessMode::Join;
        settings.name = "scope";
        settings.seeds = {app.cluster.seed()};
        QCOMPARE(app.window->startSession(settings), QString());
        app.advance();
        auto& delivery = *app.find<QWidget>("composerForm").findChild<QComboBox*>();
        QVERIFY(delivery.findText("Query") >= 0);
        delivery.setCurrentIndex(delivery.findText("Query"));
        app.find<QAbstractButton>("payloadOptionsButton").click();
        app.advance();
        QCOMPARE_GE(app.find<QWidget>("payloadText").width(), 130);
    }

    void nothingMovesWhenANodeJoins() {
        WindowFixture app;
        app.window->resize(1280, 720);
        QCOMPARE(app.joinDemo(), kDemoMembers);
        const auto& console = app.find<QWidget>("messageTable");
        const QRect place = findArea(console);
        QVERIFY(app.cluster.apply(swimscope::sim::AddHost{"payment-service-04"}));
        app.advance();
        QCOMPARE(app.aliveCount(), kDemoMembers + 1);
        QCOMPARE(findArea(console), place);
    }

    void aDraggedSplitterStaysInPlaceAcrossARestart() {
        WindowFixture app;
        app.window->resize(1280, 720);
        QCOMPARE(app.joinDemo(), kDemoMembers);
        QWidget* handle = app.find<QSplitter>("paneRows").handle(1);
        const int fitted = app.find<QWidget>("nodesView").height();
        const QPoint start = handle->rect().center();
        QTest::mousePress(handle, Qt::LeftButton, {}, start);
        QTest::mouseMove(handle, start + QPoint(0, 40));
        QTest::mouseRelease(handle, Qt::LeftButton, {}, start);
        const int dragged = app.find<QWidget>("nodesView").height();
        QVERIFY(dragged > fitted);
        app.find<QAbstractButton>("payloadOptionsButton").click();
        app.advance();
        QCOMPARE(app.find<QWidget>("nodesView").height(), dragged);

        app.window->close();
        app.advance();
        app.restartIn("en");
        app.window->resize(1280, 720);
        QCOMPARE(app.joinDemo(), kDemoMembers);
        QTRY_VERIFY(app.find<QWidget>("nodesView").height() > fitted);
    }

    void aLoweredConsoleKeepsItsHeightAsItFills() {
        WindowFixture app;
        app.window->resize(1280, 720);
        app.cluster.reset({.nodes = 30});
        ConnectionSettings settings;
        settings.mode = AccessMode::ObserveTcp;
        settings.seeds = {app.cluster.seed()};
        QCOMPARE(app.window->startSession(settings), QString());
        app.advance();
        const auto& console = app.find<QWidget>("messagesView");
        const int pageHeight = app.find<QWidget>("clusterView").height();
        QTRY_VERIFY(3 * console.height() < pageHeight);
        const int height = console.height();
        for (const char* node : {"db-1", "api-1", "web-2"}) {
            app.cluster.kill(node);
        }
        QVERIFY(app.cluster.advanceUntil([&] { return app.bridge->console().rowCount() > 4; }));
        QCOMPARE(console.height(), height);
    }
};

SWIMSCOPE_GUI_TEST(StableLayoutTest)
#include "stable_layout_test.moc"
