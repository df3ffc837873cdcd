#include <QAbstractButton>
#include <QPainter>
#include <QPlainTextEdit>
#include <QTableView>

#include "gui/pages/cluster/cluster_page.h"
#include "gui/pages/inspector/inspector.h"
#include "gui/pages/map/cluster_map.h"
#include "gui/pages/map/map_painter.h"
#include "gui/widgets/tables/filter_bar.h"
#include "tests/gui/support/event_builder.h"
#include "tests/gui/support/painted_text.h"
#include "tests/gui/support/scripted_session.h"
#include "tests/gui/support/test_program.h"
#include "tests/gui/support/window_fixture.h"

using namespace swimscope::gui;
using namespace swimscope::gui::test;

/// The views, keys and panes that only the user changes.
class ChosenLayoutTest : public QObject {
    Q_OBJECT

    Script m_script;
    std::unique_ptr<WindowFixture> m_app;

    QWidget& widget(const char* name) const { return m_app->find<QWidget>(name); }
    void click(const char* name) const { m_app->find<QAbstractButton>(name).click(); }
    SessionPages& pages() const { return m_app->find<SessionPages>("sessionPages"); }
    QString shownViews() const {
        QStringList views;
        for (const char* name : {"nodeTable", "mapView"}) {
            if (widget(name).isVisible()) {
                views << name;
            }
        }
        return views.join(' ');
    }
    QRect findArea(const char* name) const {
        return {widget(name).mapTo(m_app->window.get(), QPoint()), widget(name).size()};
    }
    QStringList listTexts(QWidget& painted) const {
        QStringList texts;
        for (const PaintedText& line : paintedTexts(painted)) {
            texts << line.text;
        }
        return texts;
    }
    void resize(const QSize& size) {
        m_app->window->resize(size);
        QTRY_COMPARE(pages().width(), size.width());
        m_app->cluster.drain();
    }
    void start(const swimscope::session::Source& source = {}) {
        ConnectionSettings settings;
        settings.mode = AccessMode::ObserveTcp;
        settings.seeds = {m_app->cluster.seed()};
        settings.source = source;
        QCOMPARE(m_app->window->startSession(settings), QString());
        m_app->advance();
    }
    void startScript() {
        m_app->bridge->setSessionFactory(
            [this](const ConnectionSettings&) -> std::unique_ptr<swimscope::session::Session> {
                return std::make_unique<ScriptedSession>(m_script);
            });
        start();
    }
    void play(EventBuilder& builder) {
        m_script.records = builder.take();
        m_app->cluster.drain();
    }

private Q_SLOTS:
    void init() {
        m_script = {};
        m_app = std::make_unique<WindowFixture>();
        m_app->window->resize(1280, 720);
    }
    void cleanup() {
        m_app->window->close();
        m_app->advance();
        m_app.reset();
    }

    void keepsTheChosenView_data() {
        QTest::addColumn<QByteArray>("button");
        QTest::addColumn<QString>("views");
        QTest::newRow("table") << QByteArray("nodeViewSwitch0") << "nodeTable";
        QTest::newRow("map") << QByteArray("nodeViewSwitch1") << "mapView";
        QTest::newRow("both") << QByteArray("nodeViewSwitch2") << "nodeTable mapView";
    }

    void keepsTheChosenView() {
        QFETCH(QByteArray, button);
        QFETCH(QString, views);
        start();
        click(button);
        for (const QSize size : {QSize(760, 480), QSize(1920, 1000), QSize(1280, 720)}) {
            resize(size);
            QCOMPARE(shownViews(), views);
            QCOMPARE(m_app->window->childAt(findArea(button).center()), &widget(button));
        }
        start();
        QCOMPARE(shownViews(), views);
        m_app->window->close();
        m_app->advance();
        m_app->restartIn("en");
        start(swimscope::session::DemoSource{});
        QCOMPARE(shownViews(), views);
    }

    void suggestsAViewUntilTheUserChooses() {
        start(swimscope::session::DemoSource{});
        QCOMPARE(shownViews(), "mapView");
        m_app->cluster.reset({});
        start();
        QCOMPARE(shownViews(), "nodeTable");
    }

    void keysFocusOneOfBothViews() {
        start();
        click("nodeViewSwitch2");
        for (const auto& [action, view] :
             {std::pair("actionShowMap", "mapView"), {"actionShowNodes", "nodeTable"}}) {
            m_app->action(action).trigger();
            QCOMPARE(m_app->window->focusWidget(), &widget(view));
            QCOMPARE(shownViews(), "nodeTable mapView");
        }
    }

    void arrowKeysMoveInTheTableAfterItsShortcut() {
        start();
        for (const char* before : {"actionShowMap", "actionShowMessages", "actionView1"}) {
            m_app->action(before).trigger();
            m_app->action("actionShowNodes").trigger();
            const auto& table = m_app->find<QTableView>("nodeTable");
            const int row = table.currentIndex().row();
            QTest::keyClick(m_app->window->focusWidget(), Qt::Key_Down);
            QCOMPARE(table.currentIndex().row(), row + 1);
            QVERIFY(table.selectionModel()->isRowSelected(row + 1));
        }
    }

    void labelsThirtyLongNames() {
        startScript();
        EventBuilder builder;
        QStringList labels;
        for (int i = 0; i < 30; ++i) {
            const QString role = QStringList{"distributor", "ingester", "querier"}[i % 3];
            const QString name = QString("prod-%1-7f9c6d5b8-%2.cn-hangzhou-%3");
            builder.joined(name.arg(role).arg(10 + i).arg(i / 10).toStdString());
            labels << QString("%1…%2").arg(role).arg(10 + i);
        }
        play(builder);
        for (const char* button : {"nodeViewSwitch1", "nodeViewSwitch2"}) {
            click(button);
            m_app->cluster.drain();
            // The view itself paints a cached image.
            ClusterMap& map = pages().cluster().map();
            map.refresh();
            TextCaptureDevice device(*map.viewport());
            QPainter painter(&device);
            paintMap(painter, map.scene());
            QStringList texts;
            for (const PaintedText& line : device.texts()) {
                texts << line.text;
            }
            for (const QString& label : std::as_const(labels)) {
                QVERIFY2(texts.contains(label), qPrintable(label + " in " + texts.join(' ')));
            }
        }
    }

    void theInspectorLeavesTheComposerFree() {
        QCOMPARE(m_app->joinDemo(), kDemoMembers);
        for (const QSize size : {QSize(760, 480), QSize(958, 515), QSize(1000, 600)}) {
            resize(size);
            pages().inspector().open();
            for (const char* button : {"payloadOptionsButton", "expandEditorButton",
                                       "payloadOptionsButton", "expandEditorButton"}) {
                click(button);
                m_app->advance();
                QVERIFY(widget("inspector").isVisible());
                QTRY_VERIFY(!findArea("inspector").intersects(findArea("messageComposer")));
                QTRY_COMPARE(m_app->window->childAt(findArea("sendButton").center()),
                             &widget("sendButton"));
            }
        }
    }

    void theTimelineDropsTheInspectedMessage() {
        QCOMPARE(m_app->joinDemo(), kDemoMembers);
        m_app->bridge->send({{NodeName("db-1")}, "hello"});
        m_app->advance();
        auto& console = m_app->find<QTableView>("messageTable");
        console.selectRow(console.model()->rowCount() - 1);
        m_app->window->showTab(Tab::Packets);
        m_app->window->showTab(Tab::Cluster);
        QVERIFY(pages().isInspectingMessage());
        m_app->window->showTab(Tab::Timeline);
        QVERIFY(pages().isInspectingOverview());
    }

    void theProjectorShowsTheLatestMessagesWithTheirSenders() {
        startScript();
        EventBuilder builder;
        builder.started("teacher");
        for (const std::string sender : {"alice", "bob", "carol", "小明"}) {
            builder.joined(sender).after(1000).message(sender, "from " + sender);
        }
        play(builder.after(1000).died("alice").died("bob").died("carol"));
        m_app->find<FilterBar>("messageFilterBar").setText("node:none");
        click("nodeViewSwitch1");
        m_app->action("actionProjector").trigger();
        QVERIFY(widget("latestMessages").isVisible());
        QString shown = listTexts(widget("latestMessages")).join(' ');
        QVERIFY2(shown.startsWith("bob from bob") && shown.contains("carol from carol"),
                 qPrintable(shown));

        play(builder.after(1000).addMessage(
            {.id = 99,
             .time = kStart,
             .direction = swimscope::events::MessageDirection::Outgoing,
             .hasCallback = true,
             .addressees = {"carol"}}));
        shown = listTexts(widget("latestMessages")).join(' ');
        QVERIFY2(
            shown.startsWith("carol") && shown.contains("teacher") && shown.endsWith("→ carol"),
            qPrintable(shown));
    }

    void theProjectorKeepsTheSendKey() {
        QCOMPARE(m_app->joinDemo(), kDemoMembers);
        click("expandEditorButton");
        m_app->action("actionProjector").trigger();
        auto& editor = m_app->find<QPlainTextEdit>("payloadText");
        QTest::keyClick(&editor, Qt::Key_Return);
        QCOMPARE(editor.toPlainText(), "\n");
    }
};

SWIMSCOPE_GUI_TEST(ChosenLayoutTest)
#include "chosen_layout_test.moc"
