// Runs a live lab in the window. A real Serf agent joins it and is then killed.

#include <QApplication>
#include <QComboBox>
#include <QDialog>
#include <QLabel>
#include <QProcess>
#include <QPushButton>
#include <QSpinBox>
#include <QTimer>
#include <QToolButton>
#include <QtTest>

#include "gui/lab/map/lab_map.h"
#include "gui/lab/map/map_text.h"
#include "gui/models/member_views/member_views_model.h"
#include "gui/pages/frame/side_bar.h"
#include "tests/gui/support/addresses.h"
#include "tests/gui/support/test_program.h"
#include "tests/gui/support/window_fixture.h"

namespace {

using swimscope::gui::LabMap;
using swimscope::gui::LabModel;
using swimscope::gui::MapText;
using swimscope::gui::MemberViewsModel;
using swimscope::gui::SideBar;
using swimscope::gui::test::kTimeoutMs;
using swimscope::gui::test::ownHost;
using swimscope::gui::test::WindowFixture;
namespace sim = swimscope::sim;
namespace swim = swimscope::swim;

class LiveLabEndToEndTest : public QObject {
    Q_OBJECT

    std::unique_ptr<WindowFixture> m_fixture;
    QProcess m_agent;

    LabModel& lab() { return m_fixture->bridge->lab(); }
    const sim::LabNode* externalNode() {
        return lab().node(lab().findHost(QStringLiteral("pupil")));
    }

    void openLiveLab() {
        QTimer::singleShot(0, this, [] {
            auto* dialog = qobject_cast<QDialog*>(QApplication::activeModalWidget());
            QTest::mouseClick(dialog->findChild<QToolButton*>("labKind1"), Qt::LeftButton);
            dialog->findChild<QSpinBox*>("newLabNodes")->setValue(3);
            for (const auto& [box, choice] :
                 {std::pair("newLabExternalNodes", "serf"), std::pair("newLabTiming", "local")}) {
                auto* combo = dialog->findChild<QComboBox*>(QLatin1String(box));
                combo->setCurrentIndex(combo->findData(QLatin1String(choice)));
            }
            QTest::mouseClick(dialog->findChild<QPushButton*>("newLabOpen"), Qt::LeftButton);
        });
        QTest::mouseClick(&m_fixture->find<QPushButton>("welcomeNewLab"), Qt::LeftButton);
        QTRY_COMPARE_WITH_TIMEOUT(lab().frame().nodes.size(), std::size_t(3), kTimeoutMs);
        QTRY_COMPARE_WITH_TIMEOUT(lab().node(3)->reportedState, swim::State::Alive, kTimeoutMs);
    }
    void startAgent(const QString& seed) {
        const QString host = ownHost(9);
        m_agent.setProcessChannelMode(QProcess::MergedChannels);
        m_agent.start(QStringLiteral("serf"),
                      {QStringLiteral("agent"), QStringLiteral("-node=pupil"),
                       QStringLiteral("-bind=%1:7946").arg(host),
                       QStringLiteral("-rpc-addr=%1:7373").arg(host),
                       QStringLiteral("-profile=local"), QStringLiteral("-join=") + seed});
        QVERIFY2(m_agent.waitForStarted(), "the package serf is not installed");
    }

private Q_SLOTS:
    void init() { m_fixture = std::make_unique<WindowFixture>(); }
    void cleanup() {
        m_fixture.reset();
        m_agent.kill();
        m_agent.waitForFinished();
    }

    void serfAgentJoinsAndFails() {
        openLiveLab();
        QCOMPARE(m_fixture->bannerMessage().title, QStringLiteral("Live lab"));
        const QString seed =
            QString::fromStdString(lab().frame().identities->front().address.toString());
        startAgent(seed);
        QTRY_VERIFY_WITH_TIMEOUT(
            externalNode() != nullptr && externalNode()->reportedState == swim::State::Alive,
            kTimeoutMs);
        QVERIFY(externalNode()->external);
        auto& map = m_fixture->find<LabMap>("labMap");
        const int index = static_cast<int>(externalNode()->id) - 1;
        QVERIFY2(MapText::describeNode(map.scene(), index).contains("pupil"),
                 qPrintable(MapText::describeNode(map.scene(), index)));

        m_agent.kill();
        QTRY_VERIFY_WITH_TIMEOUT(externalNode()->reportedState == swim::State::Suspect, kTimeoutMs);
        QTRY_VERIFY_WITH_TIMEOUT(externalNode()->reportedState == swim::State::Dead, kTimeoutMs);
        QVERIFY2(MapText::describeNode(map.scene(), index).contains("dead"),
                 qPrintable(MapText::describeNode(map.scene(), index)));
        m_fixture->window->showView(SideBar::MemberViews);
        MemberViewsModel& views = m_fixture->bridge->memberViews();
        QTRY_VERIFY_WITH_TIMEOUT(
            views.findRow(QStringLiteral("pupil")) >= 0 &&
                views.snapshot().memberStatus(views.findRow(QStringLiteral("pupil"))).verdict() ==
                    swimscope::diagnosis::Verdict::Dead,
            kTimeoutMs);
    }
};

}  // namespace

SWIMSCOPE_GUI_TEST(LiveLabEndToEndTest)
#include "live_lab_end_to_end_test.moc"
