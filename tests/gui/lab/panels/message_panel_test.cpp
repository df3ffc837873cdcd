#include "gui/lab/panels/message_panel.h"

#include <QLabel>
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
using swimscope::gui::MessagePanel;
using swimscope::gui::test::findUnnamedWidgets;
using swimscope::gui::test::labFrame;
namespace base = swimscope::base;
namespace sim = swimscope::sim;
using std::chrono::milliseconds;

/// Builds a frame in which the message selected for inspection is a ping from node 1 to node 2 that
/// arrives in 20 ms.
std::shared_ptr<sim::LabFrame> frameWithInspection(bool inFlight) {
    auto frame = labFrame(3);
    auto inspection = std::make_shared<sim::LabInspection>();
    inspection->serial = 88;
    inspection->message = {88,
                           sim::MessageKind::Ping,
                           1,
                           2,
                           base::Instant(milliseconds(1000)),
                           base::Instant(milliseconds(1060)),
                           44};
    inspection->parts = {{base::verbatim("ping"),
                          {{base::verbatim("seqNo"), base::verbatim("88")},
                           {base::verbatim("node"), base::verbatim("n-02")}}}};
    frame->now = base::Instant(milliseconds(1040));
    frame->inspection = inspection;
    if (inFlight) {
        frame->messages.push_back(inspection->message);
    }
    return frame;
}

class MessagePanelTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void init() { QLocale::setDefault(QLocale::c()); }

    void showsRouteTimeAndContent() {
        LabModel model;
        MessagePanel panel(model);
        QVERIFY(panel.isHidden());
        model.setFrame(frameWithInspection(true));
        QVERIFY(!panel.isHidden());
        QCOMPARE(panel.findChild<QLabel*>("messageRoute")->text(), QStringLiteral("n-01 → n-02"));
        QCOMPARE(panel.findChild<QLabel*>("messageFlight")->text(),
                 QStringLiteral("Sent at 1.000 s, arrives in 20.0 ms (44 B)"));
        QVERIFY(panel.findChild<QLabel*>("messageContent")
                    ->text()
                    .contains(QLatin1String("seqNo  88")));
        QCOMPARE(findUnnamedWidgets(panel), QStringList());
        model.setFrame(labFrame(3));
        QVERIFY(panel.isHidden());
    }

    void dropsAndDelaysMessageInFlight() {
        LabModel model;
        MessagePanel panel(model);
        model.setFrame(frameWithInspection(true));
        QSignalSpy requested(&model, &LabModel::commandRequested);
        panel.findChild<QPushButton*>("messageDrop")->click();
        panel.findChild<QPushButton*>("messageDelayLong")->click();
        panel.findChild<QToolButton*>("messageClose")->click();
        const auto at = [&](int i) { return requested.at(i).at(0).value<sim::LabCommand>(); };
        QCOMPARE(std::get<sim::DropMessage>(std::get<sim::ApplyAction>(at(0)).action).serial,
                 std::uint64_t(88));
        QVERIFY(std::get<sim::DelayMessage>(std::get<sim::ApplyAction>(at(1)).action).delay ==
                std::chrono::seconds(1));
        QCOMPARE(std::get<sim::InspectPacket>(at(2)).serial, std::uint64_t(0));
    }

    void selectingNodeClosesPanel() {
        LabModel model;
        MessagePanel panel(model);
        QSignalSpy opened(&panel, &MessagePanel::openChanged);
        model.setFrame(frameWithInspection(true));
        QCOMPARE(opened.at(0).at(0).toBool(), true);
        QSignalSpy requested(&model, &LabModel::commandRequested);
        model.select({3});
        const auto command = requested.at(0).at(0).value<sim::LabCommand>();
        QCOMPARE(std::get<sim::InspectPacket>(command).serial, std::uint64_t(0));
    }

    void deliveredMessageCannotBeDropped() {
        LabModel model;
        MessagePanel panel(model);
        model.setFrame(frameWithInspection(false));
        QVERIFY(!panel.findChild<QPushButton*>("messageDrop")->isEnabled());
        QVERIFY(panel.findChild<QLabel*>("messageFlight")
                    ->text()
                    .contains(QLatin1String("no longer in flight")));
    }
};

}  // namespace

SWIMSCOPE_GUI_TEST(MessagePanelTest)
#include "message_panel_test.moc"
