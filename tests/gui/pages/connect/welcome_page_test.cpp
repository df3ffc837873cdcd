#include "gui/pages/connect/welcome_page.h"

#include <QLabel>
#include <QLineEdit>
#include <QListWidget>
#include <QPushButton>
#include <QSignalSpy>

#include "gui/widgets/style/style_sheet.h"
#include "gui/widgets/style/theme.h"
#include "tests/gui/support/images.h"
#include "tests/gui/support/test_program.h"
#include "tests/gui/support/times.h"
#include "tests/gui/support/truncated_text.h"

using namespace swimscope::gui;
using namespace swimscope::gui::test;

class WelcomePageTest : public QObject {
    Q_OBJECT

    std::unique_ptr<WelcomePage> m_view;

private Q_SLOTS:
    void init() {
        m_view = std::make_unique<WelcomePage>();
        m_view->resize(1000, 600);
        m_view->show();
    }

    void observesEnteredAddress() {
        QSignalSpy requested(m_view.get(), &WelcomePage::sessionRequested);
        QSignalSpy dialog(m_view.get(), &WelcomePage::connectRequested);
        auto* seed = m_view->findChild<QLineEdit*>("welcomeSeed");
        auto* problem = m_view->findChild<QLabel*>("welcomeProblem");
        QTest::keyClick(seed, Qt::Key_Return);
        QVERIFY(requested.isEmpty());
        QVERIFY(problem->isVisible());
        QTest::keyClicks(seed, " 10.0.0.1:7946 ");
        QVERIFY(!problem->isVisible());
        QTest::keyClick(seed, Qt::Key_Return);
        QCOMPARE(requested.count(), 1);
        QCOMPARE(requested.at(0).at(0).toString(), QStringLiteral("10.0.0.1:7946"));
        QCOMPARE(requested.at(0).at(1).value<AccessMode>(), AccessMode::Observe);
        m_view->findChild<QPushButton*>("welcomeJoin")->click();
        QCOMPARE(requested.at(1).at(1).value<AccessMode>(), AccessMode::Join);
        m_view->findChild<QPushButton*>("welcomeMore")->click();
        QCOMPARE(dialog.count(), 1);
        QCOMPARE(dialog.at(0).at(0).toString(), QStringLiteral("10.0.0.1:7946"));
    }

    void observesListenerWithOneClick() {
        auto* list = m_view->findChild<QListWidget*>("listenerList");
        QSignalSpy requested(m_view.get(), &WelcomePage::sessionRequested);
        QVERIFY(!list->isVisible());
        m_view->setListeners({{"127.0.0.1:7946", "a\x1b"}, {"[::1]:8301", ""}});
        QVERIFY(list->isVisible());
        QCOMPARE(list->item(0)->data(Qt::AccessibleTextRole).toString(), "a\\x1b, 127.0.0.1:7946");
        QTest::mouseClick(list->viewport(), Qt::LeftButton, {},
                          list->visualItemRect(list->item(1)).center());
        QCOMPARE(requested.count(), 1);
        QCOMPARE(requested.at(0).at(0).toString(), "[::1]:8301");
        QCOMPARE(requested.at(0).at(1).value<AccessMode>(), AccessMode::Observe);
        m_view->setListeners({});
        QVERIFY(!list->isVisible());
    }

    void reopensRecentCluster() {
        auto* list = m_view->findChild<QListWidget*>("recentList");
        QVERIFY(!list->isVisible());
        RecentCluster recent;
        recent.profile = "id";
        recent.name = "prod-eu";
        recent.settings.mode = AccessMode::Observe;
        recent.lastUsedAt = unixTime(1ms);
        m_view->setRecentClusters({recent, recent}, unixTime(120'001ms));
        QVERIFY(list->isVisible());
        QCOMPARE(list->count(), 2);
        QCOMPARE(list->item(0)->data(Qt::AccessibleTextRole).toString(),
                 QStringLiteral("prod-eu, Observe, 2 min ago"));
        QSignalSpy requested(m_view.get(), &WelcomePage::recentClusterRequested);
        QTest::mouseClick(list->viewport(), Qt::LeftButton, {},
                          list->visualItemRect(list->item(1)).center());
        QCOMPARE(requested.count(), 1);
        QCOMPARE(requested.at(0).at(0).value<RecentCluster>().profile, QStringLiteral("id"));
        auto* title = m_view->findChild<QLabel*>("recentTitle");
        QCOMPARE(title->text(), QStringLiteral("Recent"));
        recent.lastUsedAt = {};
        m_view->setRecentClusters({recent}, unixTime(120'001ms));
        QCOMPARE(title->text(), QStringLiteral("Recent and saved"));
        QCOMPARE(findUnnamedWidgets(*m_view).join('\n'), QString());
    }

    void advancesTheTimeSinceTheLastUse() {
        RecentCluster recent;
        recent.name = "prod-eu";
        recent.settings.mode = AccessMode::Observe;
        recent.lastUsedAt = unixTime(1ms);
        m_view->setRecentClusters({recent}, unixTime(61s));
        const auto* label = m_view->findChild<QLabel*>("recentTime");
        QCOMPARE(label->text(), QStringLiteral("Observe, 1 min ago"));
        m_view->tick(unixTime(7min + 13s));
        QCOMPARE(label->text(), QStringLiteral("Observe, 7 min ago"));
    }

    void distinguishesClustersWithTheSameFirstSeed() {
        RecentCluster single;
        single.name = "10.0.0.1:7946";
        single.settings.seeds = {"10.0.0.1:7946"};
        RecentCluster several = single;
        several.settings.seeds = {"10.0.0.1:7946", "10.0.0.2:7946", "10.0.0.3:7946"};
        RecentCluster named = several;
        named.name = "prod-eu";
        m_view->setRecentClusters({single, several, named}, {});
        QStringList addresses;
        for (const QLabel* label : m_view->findChildren<QLabel*>("recentAddress")) {
            addresses << label->text();
        }
        QCOMPARE(addresses, (QStringList{"", "+2", "10.0.0.1:7946 +2"}));
    }

    void fitsRecentClustersAtAnyWindowSize() {
        RecentCluster recent;
        recent.name = "consul-server-3.node.eu-west.cluster.local";
        recent.production = true;
        recent.settings.seeds = {"10.0.0.1:7946"};
        recent.lastUsedAt = unixTime(1ms);
        m_view->setStyleSheet(styleSheet(Theme::light()));
        m_view->setRecentClusters(QList<RecentCluster>(5, recent), unixTime(120'001ms));
        for (const QSize size : {QSize(1280, 770), QSize(1024, 770), QSize(1024, 570)}) {
            m_view->resize(size);
            QCoreApplication::sendPostedEvents();
            QCoreApplication::processEvents();
            QCOMPARE(m_view->size(), size);
            const auto* list = m_view->findChild<QListWidget*>("recentList");
            const auto* more = m_view->findChild<QPushButton*>("welcomeMore");
            QVERIFY(!list->parentWidget()->geometry().intersects(more->parentWidget()->geometry()));
            const QWidget* row = list->itemWidget(list->item(0));
            QTRY_VERIFY(list->viewport()->rect().contains(row->geometry()));
            QVERIFY(more->parentWidget()->rect().contains(more->geometry()));
            QCOMPARE(findTruncatedText(*m_view, Tooltips::NotAllowed).filter("is cut").join('\n'),
                     QString());
        }
    }

    void showsFocusInRecentList() {
        m_view->setStyleSheet(styleSheet(Theme::light()));
        RecentCluster recent;
        recent.name = "prod-eu";
        m_view->setRecentClusters({recent, recent}, {});
        auto* list = m_view->findChild<QListWidget*>("recentList");
        m_view->activateWindow();
        QVERIFY(QTest::qWaitForWindowActive(m_view.get(), kTimeoutMs));
        const QImage before = grabImage(*list);
        list->setFocus(Qt::TabFocusReason);
        QTRY_VERIFY(list->hasFocus());
        QVERIFY(grabImage(*list) != before);
    }

    void fitsItsSmallestWindow() {
        QVERIFY2(m_view->minimumSizeHint().width() <= 760,
                 qPrintable(QString::number(m_view->minimumSizeHint().width())));
    }

    void hasAccessibleNames() { QCOMPARE(findUnnamedWidgets(*m_view).join('\n'), QString()); }

    void showsThreeEqualIllustratedEntries() {
        const QSize size = m_view->findChild<QWidget*>("connectCard")->size();
        for (const char* name : {"connectCard", "demoCard", "learnCard"}) {
            QWidget& card = *m_view->findChild<QWidget*>(name);
            QVERIFY(qAbs(card.width() - size.width()) <= 1 && card.height() == size.height());
            QVERIFY(countPixels(grabImage(card), theme().aliveFill) > 10);
        }
    }

    void offersANewClusterWithoutAnAddress() {
        const QSignalSpy requested(m_view.get(), &WelcomePage::newClusterRequested);
        m_view->findChild<QPushButton*>("welcomeCreate")->click();
        QCOMPARE(requested.count(), 1);
    }
};

SWIMSCOPE_GUI_TEST(WelcomePageTest)
#include "welcome_page_test.moc"
