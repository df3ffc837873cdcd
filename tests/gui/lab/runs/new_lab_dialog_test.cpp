#include "gui/lab/runs/new_lab_dialog.h"

#include <QComboBox>
#include <QDoubleSpinBox>
#include <QLabel>
#include <QLineEdit>
#include <QSpinBox>
#include <QToolButton>
#include <QtTest>

#include "tests/gui/support/test_program.h"

namespace {

using swimscope::gui::LabRequest;
using swimscope::gui::NewLabDialog;

class NewLabDialogTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void requestRoundTrips() {
        LabRequest request;
        request.nodes = 128;
        request.seed = 7;
        request.timing = QStringLiteral("wan");
        request.latencyMs = 200;
        request.lossPercent = 12.5;
        request.duplicatePercent = 1;
        request.reorderPercent = 2;
        NewLabDialog dialog;
        dialog.setRequest(request);
        const LabRequest read = dialog.request();
        QCOMPARE(read.nodes, 128);
        QCOMPARE(read.seed, quint64(7));
        QCOMPARE(read.timing, QStringLiteral("wan"));
        QCOMPARE(read.latencyMs, 200);
        QCOMPARE(read.lossPercent, 12.5);
        QCOMPARE(read.duplicatePercent, 1.0);
        QCOMPARE(read.reorderPercent, 2.0);
        QVERIFY(read.options.isEmpty());
        QVERIFY(!read.live);
    }

    void liveLabCanBindToNetwork() {
        NewLabDialog dialog({{QStringLiteral("10.0.0.5"), QStringLiteral("eth0")}});
        auto* listen = dialog.findChild<QComboBox*>("newLabBind");
        QVERIFY(!listen->isEnabled());
        QTest::mouseClick(dialog.findChild<QToolButton*>("labKind1"), Qt::LeftButton);
        QVERIFY(listen->isEnabled());
        QCOMPARE(dialog.request().bind, QStringLiteral("127.0.0.1"));
        auto* description = dialog.findChild<QLabel*>("labKindText");
        QVERIFY(!description->text().contains("Anyone on this network"));
        listen->setCurrentIndex(1);
        QVERIFY(description->text().contains("Anyone on this network"));
        auto* label = dialog.findChild<QLineEdit*>("newLabLabel");
        label->setText(QStringLiteral("class"));
        const LabRequest read = dialog.request();
        QCOMPARE(read.bind, QStringLiteral("10.0.0.5"));
        QCOMPARE(read.label, QStringLiteral("class"));
        dialog.findChild<QComboBox*>("newLabExternalNodes")->setCurrentIndex(1);
        QVERIFY(!label->isEnabled());
        QVERIFY(dialog.request().label.isEmpty());
    }

    void lifeguardCanBeDisabled() {
        NewLabDialog dialog;
        dialog.findChild<QComboBox*>("newLabVariant")->setCurrentIndex(1);
        const LabRequest read = dialog.request();
        QCOMPARE(read.options.value("buddySystem"), QStringLiteral("no"));
        NewLabDialog again;
        again.setRequest(read);
        QCOMPARE(again.request().options, read.options);
    }

    void liveLabLimitsNodesAndDisablesSeed() {
        NewLabDialog dialog;
        auto* nodes = dialog.findChild<QSpinBox*>("newLabNodes");
        nodes->setValue(5000);
        QTest::mouseClick(dialog.findChild<QToolButton*>("labKind1"), Qt::LeftButton);
        QCOMPARE(nodes->value(), NewLabDialog::kMaxLiveNodes);
        QVERIFY(!dialog.findChild<QSpinBox*>("newLabSeed")->isEnabled());
        auto* appProtocol = dialog.findChild<QComboBox*>("newLabExternalNodes");
        QVERIFY(appProtocol->isEnabled());
        appProtocol->setCurrentIndex(1);
        QCOMPARE(dialog.request().app, QStringLiteral("serf"));
        QVERIFY(dialog.request().live);
    }
};

}  // namespace

SWIMSCOPE_GUI_TEST(NewLabDialogTest)
#include "new_lab_dialog_test.moc"
