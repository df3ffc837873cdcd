#include "gui/app/send_questions.h"

#include <QApplication>
#include <QLabel>
#include <QLineEdit>
#include <QPushButton>
#include <functional>

#include "tests/gui/support/test_program.h"

using namespace swimscope::gui;

class SendQuestionsTest : public QObject {
    Q_OBJECT

    static void whenAsked(std::function<void(QWidget&)> act) {
        QTimer::singleShot(0, qApp,
                           [act = std::move(act)] { act(*QApplication::activeModalWidget()); });
    }
    static void press(QWidget& dialog, const char* button) {
        dialog.findChild<QPushButton*>(QLatin1String(button))->click();
    }

    static AskedCluster cluster(const char* name, bool production, int others) {
        ClusterProfile profile;
        profile.name = QLatin1String(name);
        profile.production = production;
        return AskedCluster(profile, others);
    }

private Q_SLOTS:
    void whatHasNoNameIsNamedByWhatIsKnownOfIt() {
        ClusterProfile profile;
        QVERIFY(!AskedCluster(profile).name.isEmpty());
        profile.settings.seeds = {"10.0.0.1"};
        QCOMPARE(AskedCluster(profile).name, QStringLiteral("10.0.0.1"));
    }

    void aTestClusterNeedsNoDecision() {
        QVERIFY(mayAllowSending(cluster("lab", false, 3), nullptr));
    }

    void productionNeedsOne() {
        whenAsked([](QWidget& dialog) { press(dialog, "confirmCancel"); });
        QVERIFY(!mayAllowSending(cluster("prod-eu", true, 3), nullptr));
        whenAsked([](QWidget& dialog) { press(dialog, "confirmDo"); });
        QVERIFY(mayAllowSending(cluster("prod-eu", true, 3), nullptr));
    }

    void aBroadcastSaysHowManyItReaches() {
        QString sentence;
        whenAsked([&sentence](QWidget& dialog) {
            sentence = dialog.findChild<QLabel*>("confirmSentence")->text();
            press(dialog, "confirmDo");
        });
        QVERIFY(mayBroadcast(cluster("lab", false, 240), nullptr));
        QVERIFY2(sentence.contains("240") && sentence.contains("lab"), qPrintable(sentence));
    }

    void aBroadcastSaysWhoPassesItOn() {
        QString detail;
        const auto answer = [&detail](QWidget& dialog) {
            detail = dialog.findChild<QLabel*>("confirmDetail")->text();
            press(dialog, "confirmCancel");
        };
        whenAsked(answer);
        QVERIFY(!mayBroadcast(cluster("lab", false, 240), nullptr));
        QVERIFY2(detail.contains("does not forward user messages"), qPrintable(detail));
        AskedCluster serf = cluster("lab", false, 240);
        serf.serf = true;
        whenAsked(answer);
        QVERIFY(!mayBroadcast(serf, nullptr));
        QVERIFY2(detail.contains("until every one has it"), qPrintable(detail));
    }

    void measuringLinksSaysHowManyDatagramsGoToWhom() {
        QString asked;
        whenAsked([&asked](QWidget& dialog) {
            asked = dialog.findChild<QLabel*>("confirmSentence")->text() +
                    dialog.findChild<QLabel*>("confirmDetail")->text();
            press(dialog, "confirmDo");
        });
        QVERIFY(mayMeasureLinks(cluster("lab", false, 6), nullptr));
        QVERIFY2(asked.contains("36 datagram") && asked.contains("Each of 6 member"),
                 qPrintable(asked));
    }

    void toProductionItsNameIsTyped() {
        whenAsked([](QWidget& dialog) {
            QVERIFY(!dialog.findChild<QPushButton*>("confirmDo")->isEnabled());
            dialog.findChild<QLineEdit*>("confirmTyped")->setText("prod-eu");
            press(dialog, "confirmDo");
        });
        QVERIFY(mayBroadcast(cluster("prod-eu", true, 240), nullptr));
    }
};

SWIMSCOPE_GUI_TEST(SendQuestionsTest)
#include "send_questions_test.moc"
