#include "gui/bridge/connection_doctor.h"

#include <QSignalSpy>

#include "gui/bridge/session_bridge.h"
#include "gui/models/engine_text.h"
#include "tests/gui/support/addresses.h"
#include "tests/gui/support/test_program.h"

using namespace swimscope::gui;
using namespace swimscope::gui::test;
namespace diagnosis = swimscope::diagnosis;

class ConnectionDoctorTest : public QObject {
    Q_OBJECT

    static constexpr int kPatience = 60000;

    static ConnectionSettings to(const QStringList& seeds) {
        ConnectionSettings settings;
        settings.contact = ContactLevel::Peek;
        settings.seeds = seeds;
        return settings;
    }
    static diagnosis::ContactFindings examine(const ConnectionSettings& settings) {
        ConnectionDoctor doctor;
        QSignalSpy finished(&doctor, &ConnectionDoctor::finished);
        if (!doctor.examine(settings).isEmpty() ||
            (finished.isEmpty() && !finished.wait(kPatience))) {
            return {};
        }
        return finished.first().first().value<diagnosis::ContactFindings>();
    }

private Q_SLOTS:
    void saysThatNothingListensAndWhatItSaw() {
        const auto findings = examine(to({closedAddress(1)}));
        QCOMPARE(findings.size(), 1u);
        QVERIFY(findings[0].cause == diagnosis::CauseCode::NothingListens);
        QVERIFY(engineText(findings[0].text)
                    .contains(QString::fromStdString(findings[0].address.toString())));
        QVERIFY(!findings[0].evidence.empty() && !findings[0].advice.empty());
    }

    void findsAMemberHealthyAndKeepsTheOrderOfSeeds() {
        SessionBridge somebody;
        ConnectionSettings theirs;
        theirs.bind = anyPort(2);
        theirs.timing = "local";
        QCOMPARE(somebody.start(theirs), QString());
        QTRY_VERIFY_WITH_TIMEOUT(!somebody.status().address().isEmpty(), kPatience);
        const auto findings = examine(to({closedAddress(1), somebody.status().address()}));
        QCOMPARE(findings.size(), 2u);
        QVERIFY(findings[0].cause == diagnosis::CauseCode::NothingListens);
        QVERIFY(findings[1].healthy());
        QCOMPARE(somebody.nodes().nodeNames().size(), 1);
    }

    void refusesWhatCannotBeTested() {
        ConnectionDoctor doctor;
        QVERIFY(!doctor.examine(to({})).isEmpty());
        ConnectionSettings wrong = to({"127.0.0.1:1"});
        wrong.keys = {QByteArray(7, 'k')};
        QVERIFY(!doctor.examine(wrong).isEmpty());
        QVERIFY(!doctor.busy());
    }

    void saysNothingOnceCancelled() {
        ConnectionDoctor doctor;
        QSignalSpy finished(&doctor, &ConnectionDoctor::finished);
        QSignalSpy progress(&doctor, &ConnectionDoctor::progress);
        QCOMPARE(doctor.examine(to({closedAddress(1)})), QString());
        QCOMPARE(progress.count(), 1);
        QVERIFY(doctor.busy());
        doctor.cancel();
        QVERIFY(!doctor.busy());
        // A whole examination afterwards shows that the first one is silent.
        QCOMPARE(examine(to({closedAddress(1)})).size(), 1u);
        QVERIFY(finished.isEmpty());
    }
};

SWIMSCOPE_GUI_TEST(ConnectionDoctorTest)
#include "connection_doctor_test.moc"
