#include "gui/pages/frame/side_bar.h"

#include <QSignalSpy>

#include "tests/gui/support/images.h"
#include "tests/gui/support/test_program.h"

using namespace swimscope::gui;
using namespace swimscope::gui::test;

class SideBarTest : public QObject {
    Q_OBJECT

    std::unique_ptr<SideBar> m_sideBar;

    SideBarItem& item(const char* name) { return *m_sideBar->findChild<SideBarItem*>(name); }

private Q_SLOTS:
    void init() {
        m_sideBar = std::make_unique<SideBar>();
        m_sideBar->resize(m_sideBar->width(), 400);
        m_sideBar->show();
    }

    void selectsPageByMouse() {
        QSignalSpy selected(m_sideBar.get(), &SideBar::viewSelected);
        QTest::mouseClick(&item("sideBarState"), Qt::LeftButton);
        QCOMPARE(selected.at(0).at(0).toInt(), int(SideBar::State));
        QCOMPARE(m_sideBar->view(), int(SideBar::State));
    }

    void selectsPageByKeyboard() {
        QSignalSpy selected(m_sideBar.get(), &SideBar::viewSelected);
        for (const char* name : {"sideBarCluster", "sideBarMemberViews", "sideBarConnectivity",
                                 "sideBarFindings", "sideBarState", "sideBarPackets"}) {
            QVERIFY(item(name).focusPolicy() & Qt::TabFocus);
        }
        QTest::keyClick(&item("sideBarPackets"), Qt::Key_Space);
        QCOMPARE(selected.at(0).at(0).toInt(), int(SideBar::Packets));
        QCOMPARE(m_sideBar->view(), int(SideBar::Packets));
    }

    void selectionIsExclusive() {
        m_sideBar->setView(SideBar::Packets);
        QVERIFY(!item("sideBarCluster").isChecked());
        QVERIFY(item("sideBarPackets").isChecked());
        QVERIFY(item("sideBarPackets").toolTip().contains("Ctrl+7"));
    }

    void showsBadges() {
        const QImage without = grabImage(*m_sideBar);
        m_sideBar->setBadge(SideBar::Packets, 12);
        QCOMPARE(item("sideBarPackets").badge(), 12);
        const QImage plain = grabImage(*m_sideBar);
        QVERIFY(plain != without);
        m_sideBar->setBadge(SideBar::Packets, 12, Glyph::Error);
        QVERIFY(grabImage(*m_sideBar) != plain);
    }

    void shrinksToIconsButKeepsNames() {
        const int wide = m_sideBar->width();
        m_sideBar->setCompact(true);
        QVERIFY(m_sideBar->isCompact());
        QVERIFY(m_sideBar->maximumWidth() < wide);
        QVERIFY(!item("sideBarCluster").toolTip().isEmpty());
        QCOMPARE(findUnnamedWidgets(*m_sideBar).join('\n'), QString());
    }
};

SWIMSCOPE_GUI_TEST(SideBarTest)
#include "side_bar_test.moc"
