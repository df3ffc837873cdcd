#include "gui/app/controllers/confirmations.h"

#include <QApplication>
#include <QLabel>
#include <QLineEdit>
#include <QPushButton>
#include <functional>

#include "tests/gui/support/test_program.h"

using namespace swimscope::gui;

class ConfirmationsTest : public QObject {
    Q_OBJECT

    static void onNextDialog(std::function<void(QWidget&)> act) {
        QTimer::singleShot(0, qApp,
                           [act = std::move(act)] { act(*QApplication::activeModalWidget()); });
    }
    static void press(QWidget& dialog, const char* button) {
        dialog.findChild<QPushButton*>(QLatin1String(button))->click();
    }

    static ConfirmationContext cluster(const char* name, bool production, int livePeers) {
        ClusterProfile profile;
        profile.name = QLatin1String(name);
        profile.production = production;
        return ConfirmationContext(profile, livePeers);
    }

private Q_SLOTS:
    void unnamedClusterGetsFallbackName() {
        ClusterProfile profile;
        QVERIFY(!ConfirmationContext(profile).name.isEmpty());
        profile.settings.seeds = {"10.0.0.1"};
        QCOMPARE(ConfirmationContext(profile).name, QStringLiteral("10.0.0.1"));
    }

    void productionNeedsConfirmation() {
        onNextDialog([](QWidget& dialog) { press(dialog, "confirmCancel"); });
        QVERIFY(!confirmAllowSending(cluster("prod-eu", true, 3), nullptr));
        onNextDialog([](QWidget& dialog) { press(dialog, "confirmDo"); });
        QVERIFY(confirmAllowSending(cluster("prod-eu", true, 3), nullptr));
    }

    void everySendShowsItsRecipientCount() {
        QStringList questions;
        const auto answer = [&questions](QWidget& dialog) {
            // Without a translation, the plural marker stays in the text.
            questions << dialog.findChild<QLabel*>("confirmMessage")->text().replace("(s)", "s");
            press(dialog, "confirmDo");
        };
        const ConfirmationContext lab = cluster("lab", false, 240);
        onNextDialog(answer);
        QVERIFY(confirmBroadcast(lab, nullptr));
        for (const int count : {2, 239, 241}) {
            onNextDialog(answer);
            QVERIFY(confirmSendToNodes(lab, count, nullptr));
        }
        QCOMPARE(questions, (QStringList{"Send this message to 240 nodes in lab?",
                                         "Send this message to 2 nodes in lab?",
                                         "Send this message to 239 nodes in lab?",
                                         "Send this message to 241 nodes in lab?"}));
    }

    void broadcastExplainsRelaying() {
        QString detail;
        const auto answer = [&detail](QWidget& dialog) {
            detail = dialog.findChild<QLabel*>("confirmDetail")->text();
            press(dialog, "confirmCancel");
        };
        onNextDialog(answer);
        QVERIFY(!confirmBroadcast(cluster("lab", false, 240), nullptr));
        QVERIFY2(detail.contains("does not relay user messages"), qPrintable(detail));
        ConfirmationContext serf = cluster("lab", false, 240);
        serf.usesSerfProtocol = true;
        onNextDialog(answer);
        QVERIFY(!confirmBroadcast(serf, nullptr));
        QVERIFY2(detail.contains("gossip the message to the entire cluster"), qPrintable(detail));
    }

    void measurementShowsPacketAndNodeCounts() {
        QString text;
        onNextDialog([&text](QWidget& dialog) {
            text = dialog.findChild<QLabel*>("confirmMessage")->text() +
                   dialog.findChild<QLabel*>("confirmDetail")->text();
            press(dialog, "confirmDo");
        });
        QVERIFY(confirmMeasureConnectivity(cluster("lab", false, 6), nullptr));
        QVERIFY2(text.contains("36 UDP packet") && text.contains("will ping 6 node"),
                 qPrintable(text));
    }

    void productionBroadcastRequiresTypedName() {
        onNextDialog([](QWidget& dialog) {
            QVERIFY(!dialog.findChild<QPushButton*>("confirmDo")->isEnabled());
            dialog.findChild<QLineEdit*>("confirmTyped")->setText("prod-eu");
            press(dialog, "confirmDo");
        });
        QVERIFY(confirmBroadcast(cluster("prod-eu", true, 240), nullptr));
    }
};

SWIMSCOPE_GUI_TEST(ConfirmationsTest)
#include "confirmations_test.moc"
