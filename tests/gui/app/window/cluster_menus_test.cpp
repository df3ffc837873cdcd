#include "gui/app/window/cluster_menus.h"

#include <QApplication>
#include <QMenu>
#include <QToolButton>
#include <functional>

#include "gui/app/window/main_window.h"
#include "gui/pages/connect/connection_dialog.h"
#include "gui/pages/connect/welcome_page.h"
#include "tests/gui/support/test_program.h"
#include "tests/gui/support/window_fixture.h"

using namespace swimscope::gui;
using namespace swimscope::gui::test;

class ClusterMenusTest : public QObject {
    Q_OBJECT

    std::unique_ptr<WindowFixture> m_fixture;

    void save(const QString& name, AccessMode mode, bool production = false) {
        ClusterProfile profile;
        profile.name = name;
        profile.production = production;
        profile.settings.mode = mode;
        profile.settings.timing = swimscope::swim::Timing::Local;
        profile.settings.seeds = {SimulatedCluster::spareAddress(1).toStdString()};
        QCOMPARE(m_fixture->profiles->save(profile), QString());
    }

    /// Returns the entries that a menu shows when it opens.
    QStringList menuEntries(const char* name) {
        auto& menu = m_fixture->find<QMenu>(name);
        Q_EMIT menu.aboutToShow();
        QStringList texts;
        for (const QAction* action : menu.actions()) {
            texts << action->text().replace('\t', ": ");
        }
        return texts;
    }
    void choose(const char* menu, int entry) {
        menuEntries(menu);
        m_fixture->find<QMenu>(menu).actions()[entry]->trigger();
    }

    /// Calls `trigger` and clicks `button` in the confirmation dialog that it opens.
    void answerDialog(const char* button, const std::function<void()>& trigger) {
        bool dialogOpened = false;
        QTimer::singleShot(0, this, [&dialogOpened, button] {
            if (QWidget* question = QApplication::activeModalWidget()) {
                dialogOpened = true;
                question->findChild<QAbstractButton*>(QLatin1String(button))->click();
            }
        });
        trigger();
        QVERIFY(dialogOpened);
    }
    bool onStartPage() const { return m_fixture->find<WelcomePage>("welcomeView").isVisible(); }

private Q_SLOTS:
    void init() { m_fixture = std::make_unique<WindowFixture>(); }
    void cleanup() { m_fixture.reset(); }

    void listsClustersWithAccessMode() {
        QVERIFY(!m_fixture->find<QMenu>("recentMenu").menuAction()->isEnabled());
        QCOMPARE(menuEntries("savedMenu").size(), 4);
        save("blue", AccessMode::ObserveTcp);
        save("prod-eu", AccessMode::Join, true);
        const QStringList both{"blue: Observe (TCP only)", "prod-eu (production): Join"};
        QCOMPARE(menuEntries("savedMenu").mid(0, 2), both);
        // A profile that was saved but never used must not appear in the menu of recent clusters.
        QVERIFY(!m_fixture->find<QMenu>("recentMenu").menuAction()->isEnabled());
        choose("savedMenu", 0);
        m_fixture->cluster.drain();
        QVERIFY(m_fixture->bridge->isRunning());
        SessionBridge peer;
        m_fixture->cluster.attach(peer);
        ConnectionSettings settings;
        settings.bind = SimulatedCluster::spareAddress(1).toStdString();
        QCOMPARE(peer.start(settings), QString());
        m_fixture->bridge->pollNow();
        m_fixture->advance();
        QVERIFY(m_fixture->find<QMenu>("recentMenu").menuAction()->isEnabled());
        QCOMPARE(menuEntries("recentMenu"), both.mid(0, 1));
    }

    void singleClickObservesButNeverJoins() {
        save("blue", AccessMode::ObserveTcp);
        save("prod-eu", AccessMode::Join, true);
        SessionBridge peer;
        m_fixture->cluster.attach(peer);
        ConnectionSettings settings;
        settings.name = "peer";
        settings.bind = SimulatedCluster::spareAddress(1).toStdString();
        QCOMPARE(peer.start(settings), QString());
        choose("savedMenu", 0);
        m_fixture->cluster.drain();
        QVERIFY(m_fixture->bridge->isRunning());
        QCOMPARE(m_fixture->bridge->status().connectionState().mode, AccessMode::ObserveTcp);
        choose("savedMenu", 1);
        m_fixture->advance();
        QVERIFY(QApplication::activeModalWidget() != nullptr);
        QCOMPARE(peer.nodes().nodeNames(), NodeNames{"peer"});
    }

    void manageOpensSavedProfileAndNewOpensBlank() {
        save("blue", AccessMode::ObserveTcp);
        QString name;
        const auto readDialog = [&name] {
            auto* dialog = qobject_cast<ConnectionDialog*>(QApplication::activeModalWidget());
            name = dialog->profile().name;
            dialog->reject();
        };
        QTimer::singleShot(0, this, readDialog);
        choose("savedMenu", 3);
        QCOMPARE(name, QStringLiteral("blue"));
        QTimer::singleShot(0, this, readDialog);
        choose("savedMenu", 2);
        QCOMPARE(name, QString());
    }

    void startPageLeavesGracefully() {
        QVERIFY(onStartPage());
        QCOMPARE(m_fixture->joinDemo(), kDemoMembers);
        QVERIFY(!onStartPage());
        auto& start = m_fixture->action("actionStartPage");
        answerDialog("confirmCancel", [&start] { start.trigger(); });
        QVERIFY(m_fixture->bridge->isRunning());
        QVERIFY(!onStartPage());
        answerDialog("confirmDo", [&start] { start.trigger(); });
        QVERIFY(onStartPage());
        QCOMPARE(m_fixture->bridge->status().phase(), SessionStatus::Phase::Leaving);
        m_fixture->advance();
        QCOMPARE(m_fixture->bridge->status().phase(), SessionStatus::Phase::Ended);
        QVERIFY(onStartPage());
        QVERIFY(!start.isEnabled());
    }
};

SWIMSCOPE_GUI_TEST(ClusterMenusTest)
#include "cluster_menus_test.moc"
