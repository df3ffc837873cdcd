#include <QFile>
#include <QtTest>
#include <chrono>

#include "gui/models/connection/profile_store.h"
#include "gui/models/connection/saved_messages.h"
#include "tests/gui/support/test_program.h"

using namespace swimscope::gui;

/// Opens the files that release 0.8.0 has written.
class EarlierReleaseTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void opensAWholeProfile() {
        QFile file(SWIMSCOPE_VECTORS "/profile_0.8.0.json");
        QVERIFY(file.open(QIODevice::ReadOnly));
        QString error;
        const ClusterProfile profile = profileFromJson(file.readAll(), error);
        QCOMPARE(error, "");
        QCOMPARE(profile.name, "Payments <staging> 支付");
        QCOMPARE(profile.color, "#c0392b");
        QVERIFY(!profile.production && !profile.settings.encrypted);

        swimscope::session::LiveSettings expected = makeDefaultProfile().settings;
        expected.mode = AccessMode::Join;
        expected.seeds = {"127.0.0.2:7001", "127.0.0.3:7002"};
        expected.bind = "127.0.0.9:7950";
        expected.advertise = "127.0.0.9:7950";
        expected.app = "serf";
        expected.name = "monitor";
        expected.tags = {{"rack", "a 1"}, {"team", "支付"}};
        expected.timing = swimscope::swim::Timing::Lan;
        expected.expectedNodes = 3;
        expected.raftApi = "off";
        expected.rateLimit = 128'000;
        expected.alwaysPing = true;
        const swimscope::session::LiveSettings& loaded = profile.settings;
        QVERIFY2(loaded == expected, profileToJson(profile).constData());
    }

    void opensWholeMessages() {
        const SavedMessages::Listing listing =
            SavedMessages(SWIMSCOPE_VECTORS "/messages_0.8.0").list();
        QCOMPARE(listing.damagedFiles, QStringList());
        QCOMPARE(listing.messages.size(), 2);

        const SavedMessage& event = listing.messages.front();
        QCOMPARE(event.name, "deploy v42/");
        QVERIFY(event.message.delivery == swimscope::events::Delivery::UserEvent);
        QCOMPARE(event.message.name, "deploy");
        QCOMPARE(event.message.payload, R"({"version":"v42","note":"<b>发布</b>"})");
        QVERIFY(!event.message.coalesce && event.recipients.isEmpty());

        const SavedMessage& query = listing.messages.back();
        QCOMPARE(query.name, "load of <web>");
        QVERIFY(query.message.delivery == swimscope::events::Delivery::Query);
        QCOMPARE(query.message.name, "load");
        QCOMPARE(query.message.payload, "1m");
        QVERIFY(query.message.timeout == std::chrono::seconds(7));
        const QList<RecipientEntry> recipients{{RecipientEntry::Kind::Node, "db-1"},
                                               {RecipientEntry::Kind::Filter, "role:web"}};
        QVERIFY(query.recipients == recipients);
        QCOMPARE(query.scope.profile, "7d1f0c52-3b7e-4a39-9c55-0e6a2f1b8d44");
    }
};

SWIMSCOPE_GUI_TEST(EarlierReleaseTest)
#include "earlier_release_test.moc"
