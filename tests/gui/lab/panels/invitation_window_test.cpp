#include "gui/lab/panels/invitation_window.h"

#include <QClipboard>
#include <QGuiApplication>
#include <QLabel>
#include <QPushButton>
#include <QSignalSpy>
#include <QtTest>

#include "gui/lab/panels/invitation_button.h"
#include "gui/models/lab/lab_model.h"
#include "tests/gui/support/images.h"
#include "tests/gui/support/lab_frames.h"
#include "tests/gui/support/test_program.h"

namespace {

using namespace swimscope::gui;
using swimscope::gui::test::findUnnamedWidgets;
using swimscope::gui::test::labFrame;
namespace base = swimscope::base;
namespace diagnosis = swimscope::diagnosis;
namespace sim = swimscope::sim;

/// Builds a live frame with two lab nodes and two external nodes, one of which has left.
std::shared_ptr<sim::LabFrame> liveLabFrame(bool toNetwork) {
    auto frame = labFrame(4);
    frame->live = true;
    sim::LabJoinInfo invitation;
    invitation.address = *base::Endpoint::parse(toNetwork ? "10.0.0.5:7946" : "127.0.0.1:17946");
    invitation.label = "class";
    invitation.openToNetwork = toNetwork;
    invitation.programs = {{"Python", "external_node.py", "print('here')\n"},
                           {"Go", "external_node.go", "go"}};
    frame->joinInfo = std::make_shared<const sim::LabJoinInfo>(invitation);
    frame->externalNodes = std::make_shared<const sim::LabExternalNodes>();
    for (const int index : {2, 3}) {
        frame->nodes[static_cast<std::size_t>(index)].external = true;
    }
    frame->nodes[2].verdict.verdict = diagnosis::Verdict::Alive;
    frame->nodes[3].verdict.verdict = diagnosis::Verdict::Left;
    return frame;
}

class InvitationWindowTest : public QObject {
    Q_OBJECT

    LabModel m_model;
    InvitationWindow m_window{m_model};

    QString text(const char* name) const { return m_window.findChild<QLabel*>(name)->text(); }

private Q_SLOTS:
    void cleanup() { m_model.clear(); }

    void showsAddressAndExternalNodeCount() {
        m_model.setFrame(liveLabFrame(/*toNetwork=*/true));
        QCOMPARE(text("invitationAddress"), QStringLiteral("10.0.0.5:7946"));
        QVERIFY(text("invitationLabel").contains("class"));
        QVERIFY(text("invitationExternalNodes").contains("1"));
        QVERIFY(text("invitationNodes").contains("network"));
        QVERIFY(m_window.findChild<QPushButton*>("invitationOpen")->isHidden());
        QCOMPARE(findUnnamedWidgets(m_window), QStringList());
    }

    void copiesSampleProgram() {
        m_model.setFrame(liveLabFrame(/*toNetwork=*/false));
        QTest::mouseClick(m_window.findChild<QPushButton*>("invitationPython"), Qt::LeftButton);
        QCOMPARE(QGuiApplication::clipboard()->text(), QStringLiteral("print('here')\n"));
        QVERIFY(text("invitationCopied").contains("external_node.py"));
    }

    void loopbackLabCanOpenToNetwork() {
        QSignalSpy requested(&m_model, &LabModel::networkAccessRequested);
        m_model.setFrame(liveLabFrame(/*toNetwork=*/false));
        QTest::mouseClick(m_window.findChild<QPushButton*>("invitationOpen"), Qt::LeftButton);
        QCOMPARE(requested.count(), 1);
    }

    void warnsWhenExternalNodesAreIsolated() {
        auto frame = liveLabFrame(/*toNetwork=*/true);
        sim::LabExternalNodes externalNodes;
        externalNodes.reachability = base::verbatim("nodes are isolated");
        externalNodes.separated = true;
        frame->externalNodes = std::make_shared<const sim::LabExternalNodes>(externalNodes);
        m_model.setFrame(frame);
        QCOMPARE(text("invitationReach"), QStringLiteral("nodes are isolated"));
        QCOMPARE(m_window.findChild<QLabel*>("invitationReach")->property("tone").toString(),
                 QStringLiteral("error"));
    }

    void buttonAutoOpensForNetworkLab() {
        InvitationButton button(m_model);
        auto* window = button.findChild<InvitationWindow*>();
        QVERIFY(button.isHidden());
        m_model.setFrame(liveLabFrame(/*toNetwork=*/false));
        QVERIFY(!button.isHidden());
        QVERIFY(button.text().contains("1"));
        QVERIFY(window->isHidden());
        m_model.setFrame(liveLabFrame(/*toNetwork=*/true));
        QVERIFY(!window->isHidden());
        m_model.markEnded();
        QVERIFY(button.isHidden());
    }
};

}  // namespace

SWIMSCOPE_GUI_TEST(InvitationWindowTest)
#include "invitation_window_test.moc"
