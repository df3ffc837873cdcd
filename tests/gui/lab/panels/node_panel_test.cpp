#include "gui/lab/panels/node_panel.h"

#include <QLabel>
#include <QMenu>
#include <QPushButton>
#include <QSignalSpy>
#include <QToolButton>
#include <QtTest>

#include "gui/models/lab/lab_model.h"
#include "tests/gui/support/images.h"
#include "tests/gui/support/lab_frames.h"
#include "tests/gui/support/test_program.h"

namespace {

using swimscope::gui::LabModel;
using swimscope::gui::NodePanel;
using swimscope::gui::test::findUnnamedWidgets;
using swimscope::gui::test::labFrame;
namespace sim = swimscope::sim;
namespace swim = swimscope::swim;

class NodePanelTest : public QObject {
    Q_OBJECT

    static QString text(NodePanel& panel, const char* name) {
        const auto* label = panel.findChild<QLabel*>(QLatin1String(name));
        return label->isHidden() ? QString() : label->text();
    }
    static QPushButton& button(NodePanel& panel, const char* name) {
        return *panel.findChild<QPushButton*>(QLatin1String(name));
    }
    static sim::Fault requestedFault(const QSignalSpy& requested, int at) {
        const auto command = requested.at(at).at(0).value<sim::LabCommand>();
        return std::get<sim::Fault>(std::get<sim::ApplyAction>(command).action);
    }

private Q_SLOTS:
    void init() { QLocale::setDefault(QLocale::c()); }

    void showsReportedAndActualState() {
        LabModel model;
        NodePanel panel(model);
        auto frame = labFrame(3);
        frame->nodes[1].reportedState = swim::State::Suspect;
        frame->nodes[1].truth = sim::HostStatus::Isolated;
        frame->nodes[1].suspicion = sim::LabSuspicion{};
        model.setFrame(frame);
        QCOMPARE(text(panel, "nodeName"), QStringLiteral("n-01"));
        QCOMPARE(text(panel, "nodeState"), QStringLiteral("viewpoint"));
        QVERIFY(panel.findChild<QWidget*>("deadlineCard")->isHidden());
        model.select({2});
        QCOMPARE(text(panel, "nodeName"), QStringLiteral("n-02"));
        QCOMPARE(text(panel, "nodeState"), QStringLiteral("suspect"));
        QCOMPARE(text(panel, "nodeActualState"), QStringLiteral("actual: isolated"));
        QVERIFY(!panel.findChild<QWidget*>("deadlineCard")->isHidden());
        QCOMPARE(findUnnamedWidgets(panel), QStringList());
    }

    void showsNodeKeys() {
        LabModel model;
        NodePanel panel(model);
        auto frame = labFrame(3);
        for (auto& node : frame->nodes) {
            node.keys = {1, {1}};
        }
        model.setFrame(frame);
        model.select({2});
        QVERIFY2(!text(panel, "nodeHealth").contains("key"),
                 "the keyring must be hidden when the lab has only one key");
        const auto with = [&](const sim::LabKeys& keys) {
            auto next = std::make_shared<sim::LabFrame>(*frame);
            next->nodes[1].keys = keys;
            next->nodes[2].keys = {2, {1, 2}};
            model.setFrame(next);
            return text(panel, "nodeHealth").section(QLatin1Char('\n'), 1);
        };
        QCOMPARE(with({2, {1, 2}}),
                 QStringLiteral("Keyring: key 2 is primary, keys 1 and 2 installed"));
        QCOMPARE(with({2, {1, 2, 3}}),
                 QStringLiteral("Keyring: key 2 is primary, keys 1, 2 and 3 installed"));
        QCOMPARE(with({1, {1}}),
                 QStringLiteral("Keyring: key 1 is primary, no other keys installed"));
        QCOMPARE(with({}), QString());
    }

    void buttonsMatchNodeState() {
        LabModel model;
        NodePanel panel(model);
        panel.show();
        auto frame = labFrame(3);
        frame->nodes[1].truth = sim::HostStatus::Killed;
        model.setFrame(frame);
        model.select({2});
        QSignalSpy requested(&model, &LabModel::commandRequested);
        QCOMPARE(button(panel, "nodeFirstFault").text(), QStringLiteral("Restart"));
        QTest::mouseClick(&button(panel, "nodeFirstFault"), Qt::LeftButton);
        QCOMPARE(std::get<sim::Restart>(requestedFault(requested, 0)).host, sim::HostId(2));
        QVERIFY(button(panel, "nodeSecondFault").isHidden());
        model.select({3});
        QCOMPARE(button(panel, "nodeFirstFault").text(), QStringLiteral("Suspend"));
        QTest::mouseClick(&button(panel, "nodeSecondFault"), Qt::LeftButton);
        QCOMPARE(std::get<sim::Kill>(requestedFault(requested, 1)).host, sim::HostId(3));
    }

    void externalNodesCanOnlyBeCutOff() {
        LabModel model;
        NodePanel panel(model);
        auto frame = labFrame(3);
        frame->nodes[2].external = true;
        model.setFrame(frame);
        model.select({3});
        QVERIFY(!button(panel, "nodeSecondFault").isEnabled());
        QVERIFY(button(panel, "nodeSecondFault")
                    .toolTip()
                    .contains(QLatin1String("cannot control its process")));
        QVERIFY(button(panel, "nodeCut").isEnabled());
    }

    void faultAppliesToAllSelectedNodes() {
        LabModel model;
        NodePanel panel(model);
        panel.show();
        model.setFrame(labFrame(4));
        model.select({2, 3});
        QSignalSpy requested(&model, &LabModel::commandRequested);
        QTest::mouseClick(&button(panel, "nodeSecondFault"), Qt::LeftButton);
        QCOMPARE(requested.size(), 2);
    }

    void moreButtonOpensFaultMenu() {
        LabModel model;
        NodePanel panel(model);
        panel.show();
        model.setFrame(labFrame(3));
        model.select({2});
        QTest::mouseClick(panel.findChild<QToolButton*>("nodeMore"), Qt::LeftButton);
        auto* menu = panel.findChild<QMenu*>("nodeFaultMenu");
        QVERIFY(menu->isVisible());
        QVERIFY(menu->findChild<QAction*>("faultKill")->isEnabled());
        menu->close();
    }
};

}  // namespace

SWIMSCOPE_GUI_TEST(NodePanelTest)
#include "node_panel_test.moc"
