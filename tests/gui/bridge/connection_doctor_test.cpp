#include "gui/bridge/connection_doctor.h"

#include <QSignalSpy>

#include "gui/bridge/session_bridge.h"
#include "gui/models/common/engine_text.h"
#include "tests/gui/support/simulated_cluster.h"
#include "tests/gui/support/test_program.h"

using namespace swimscope::gui;
using namespace swimscope::gui::test;
namespace diagnosis = swimscope::diagnosis;

class ConnectionDoctorTest : public QObject {
    Q_OBJECT

    std::unique_ptr<SimulatedCluster> m_cluster;

    static QString refusingAddress() { return SimulatedCluster::spareAddress(1); }

    static ConnectionSettings makeSettings(const QStringList& seeds) {
        ConnectionSettings settings;
        settings.mode = AccessMode::ObserveTcp;
        for (const QString& seed : seeds) {
            settings.seeds.push_back(seed.toStdString());
        }
        return settings;
    }
    diagnosis::EndpointDiagnoses runCheck(const ConnectionSettings& settings) {
        ConnectionDoctor doctor;
        m_cluster->attach(doctor);
        QSignalSpy finished(&doctor, &ConnectionDoctor::finished);
        const QString error = doctor.checkSeeds(settings);
        m_cluster->advance();
        if (!error.isEmpty() || finished.isEmpty()) {
            return {};
        }
        return finished.first().first().value<diagnosis::EndpointDiagnoses>();
    }

private Q_SLOTS:
    void init() { m_cluster = std::make_unique<SimulatedCluster>(); }

    void reportsRefusedConnectionWithEvidence() {
        const auto findings = runCheck(makeSettings({refusingAddress()}));
        QCOMPARE(findings.size(), 1u);
        QVERIFY(findings[0].cause == diagnosis::CauseCode::NothingListens);
        QVERIFY(translatePhrase(findings[0].text)
                    .contains(QString::fromStdString(findings[0].address.toString())));
        QVERIFY(!findings[0].evidence.empty() && !findings[0].advice.empty());
    }

    void reportsResultsInSeedOrder() {
        SessionBridge peer;
        m_cluster->attach(peer);
        ConnectionSettings peerSettings;
        peerSettings.bind = SimulatedCluster::spareAddress(2).toStdString();
        peerSettings.timing = swimscope::swim::Timing::Local;
        QCOMPARE(peer.start(peerSettings), QString());
        m_cluster->advance();
        QVERIFY(!peer.status().address().isEmpty());
        const auto findings = runCheck(makeSettings({refusingAddress(), peer.status().address()}));
        QCOMPARE(findings.size(), 2u);
        QVERIFY(findings[0].cause == diagnosis::CauseCode::NothingListens);
        QVERIFY(findings[1].isHealthy());
        QCOMPARE(peer.nodes().nodeNames().size(), 1);
    }

    void rejectsInvalidSettings() {
        ConnectionDoctor doctor;
        m_cluster->attach(doctor);
        QVERIFY(!doctor.checkSeeds(makeSettings({})).isEmpty());
        ConnectionSettings wrong = makeSettings({"127.0.0.1:1"});
        wrong.keys = {swimscope::base::Bytes(7, 'k')};
        QVERIFY(!doctor.checkSeeds(wrong).isEmpty());
        QVERIFY(!doctor.isBusy());
    }

    void rejectsUnapprovedCommand() {
        ConnectionDoctor doctor;
        m_cluster->attach(doctor);
        ConnectionSettings settings = makeSettings({refusingAddress()});
        settings.source = swimscope::session::ViaSource{"false"};
        QVERIFY(doctor.checkSeeds(settings).contains("not been approved"));
        QVERIFY(!doctor.isBusy());
    }

    void emitsNothingAfterCancel() {
        ConnectionDoctor doctor;
        m_cluster->attach(doctor);
        QSignalSpy finished(&doctor, &ConnectionDoctor::finished);
        QSignalSpy progress(&doctor, &ConnectionDoctor::progress);
        QCOMPARE(doctor.checkSeeds(makeSettings({refusingAddress()})), QString());
        QCOMPARE(progress.count(), 1);
        QVERIFY(doctor.isBusy());
        doctor.cancel();
        QVERIFY(!doctor.isBusy());
        // Run a full second check, which gives the canceled one time to emit a signal.
        QCOMPARE(runCheck(makeSettings({refusingAddress()})).size(), 1u);
        QVERIFY(finished.isEmpty());
    }
};

SWIMSCOPE_GUI_TEST(ConnectionDoctorTest)
#include "connection_doctor_test.moc"
