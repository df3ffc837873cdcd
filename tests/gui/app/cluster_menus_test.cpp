#include "gui/app/cluster_menus.h"

#include <QApplication>
#include <QMenu>
#include <QToolButton>
#include <functional>

#include "gui/app/main_window.h"
#include "gui/views/connection_dialog.h"
#include "gui/views/welcome_view.h"
#include "tests/gui/support/addresses.h"
#include "tests/gui/support/test_program.h"
#include "tests/gui/support/window_fixture.h"

using namespace swimscope::gui;
using namespace swimscope::gui::test;

class ClusterMenusTest : public QObject {
    Q_OBJECT

    std::unique_ptr<WindowFixture> m_it;

    void save(const QString& name, ContactLevel contact, bool production = false) {
        ClusterProfile profile;
        profile.name = name;
        profile.production = production;
        profile.settings.contact = contact;
        profile.settings.timing = "local";
        profile.settings.bind = anyPort(41);
        profile.settings.seeds = QStringList{closedAddress(42)};
        QCOMPARE(m_it->profiles->save(profile), QString());
    }

    /// The entries of a menu as it is when it opens.
    QStringList offered(const char* name) {
        auto& menu = m_it->find<QMenu>(name);
        Q_EMIT menu.aboutToShow();
        QStringList texts;
        for (const QAction* action : menu.actions()) {
            texts << action->text().replace('\t', ": ");
        }
        return texts;
    }
    void choose(const char* menu, int entry) {
        offered(menu);
        m_it->find<QMenu>(menu).actions()[entry]->trigger();
    }

    /// Presses a button of the question that `ask` brings up.
    void answering(const char* button, const std::function<void()>& ask) {
        bool asked = false;
        QTimer::singleShot(0, this, [&asked, button] {
            if (QWidget* question = QApplication::activeModalWidget()) {
                asked = true;
                question->findChild<QAbstractButton*>(QLatin1String(button))->click();
            }
        });
        ask();
        QVERIFY(asked);
    }
    bool onStartPage() const { return m_it->find<WelcomeView>("welcomeView").isVisible(); }

private Q_SLOTS:
    void init() { m_it = std::make_unique<WindowFixture>(); }
    void cleanup() { m_it.reset(); }

    void offerWhereOneCanGoAndHow() {
        QVERIFY(!m_it->find<QMenu>("recentMenu").menuAction()->isEnabled());
        QCOMPARE(offered("savedMenu").size(), 3);
        save("blue", ContactLevel::Peek);
        save("prod-eu", ContactLevel::Join, true);
        const QStringList both{"blue: Peek", "prod-eu (production): Join"};
        QCOMPARE(offered("savedMenu").mid(0, 2), both);
        // Nobody has been there yet.
        QVERIFY(!m_it->find<QMenu>("recentMenu").menuAction()->isEnabled());
        choose("savedMenu", 0);
        QTRY_VERIFY_WITH_TIMEOUT(m_it->bridge->isRunning(), kCeiling);
        QVERIFY(m_it->find<QMenu>("recentMenu").menuAction()->isEnabled());
        QCOMPARE(offered("recentMenu"), both.mid(0, 1));
    }

    void oneClickReadsButNeverJoins() {
        save("blue", ContactLevel::Peek);
        save("prod-eu", ContactLevel::Join, true);
        answering("confirmCancel", [this] { choose("savedMenu", 1); });
        QVERIFY(!m_it->bridge->isRunning());
        choose("savedMenu", 0);
        QTRY_VERIFY_WITH_TIMEOUT(m_it->bridge->isRunning(), kCeiling);
        QCOMPARE(m_it->bridge->status().contactState().level, ContactLevel::Peek);
    }

    void manageOpensASavedOneAndNewNone() {
        save("blue", ContactLevel::Peek);
        QString name;
        const auto look = [&name] {
            auto* dialog = qobject_cast<ConnectionDialog*>(QApplication::activeModalWidget());
            name = dialog->profile().name;
            dialog->reject();
        };
        QTimer::singleShot(0, this, look);
        choose("savedMenu", 3);
        QCOMPARE(name, QStringLiteral("blue"));
        QTimer::singleShot(0, this, look);
        choose("savedMenu", 2);
        QCOMPARE(name, QString());
    }

    void theStartPageIsReachedByLeavingProperly() {
        QVERIFY(onStartPage());
        QCOMPARE(m_it->startDemo(1), QString());
        QTRY_COMPARE_WITH_TIMEOUT(m_it->alive(), 2, kCeiling);
        QVERIFY(!onStartPage());
        auto& start = m_it->action("actionStartPage");
        answering("confirmCancel", [&start] { start.trigger(); });
        QVERIFY(m_it->bridge->isRunning());
        QVERIFY(!onStartPage());
        answering("confirmDo", [&start] { start.trigger(); });
        QVERIFY(onStartPage());
        QCOMPARE(m_it->bridge->status().phase(), SessionStatus::Phase::Leaving);
        QTRY_COMPARE_WITH_TIMEOUT(m_it->bridge->status().phase(), SessionStatus::Phase::Ended,
                                  kCeiling);
        QVERIFY(onStartPage());
        QVERIFY(!start.isEnabled());
    }
};

SWIMSCOPE_GUI_TEST(ClusterMenusTest)
#include "cluster_menus_test.moc"
