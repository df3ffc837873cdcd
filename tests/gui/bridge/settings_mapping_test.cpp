#include "gui/bridge/settings_mapping.h"

#include <QtTest>

#include "tests/gui/support/test_program.h"

using namespace swimscope::gui;
namespace base = swimscope::base;
namespace swim = swimscope::swim;

class SettingsMappingTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void mapsAllFields() {
        ConnectionSettings settings;
        settings.seeds = {" 10.0.0.5:7946 ", "", "node/host:1"};
        settings.name = " scope ";
        settings.bind = "10.0.0.7:0";
        settings.advertise = "10.0.9.9";
        settings.label = "eu";
        settings.keys = {QByteArray(16, '\0'), QByteArray(32, 'k')};
        settings.timing = "wan";
        settings.app = "serf";
        settings.tags = {{"role", "scope"}, {"zone", "a"}};
        settings.meta = "héllo";
        const auto mapped = toLiveSettings(settings);
        QVERIFY(bool(mapped));
        QCOMPARE(mapped->seeds, (std::vector<std::string>{"10.0.0.5:7946", "node/host:1"}));
        QCOMPARE(mapped->name, std::string("scope"));
        QCOMPARE(mapped->bind, std::string("10.0.0.7:0"));
        QCOMPARE(mapped->advertise, std::string("10.0.9.9"));
        QCOMPARE(mapped->label, std::string("eu"));
        QCOMPARE(mapped->keys.size(), std::size_t(2));
        QCOMPARE(mapped->keys[0], base::Bytes(16, 0));
        QCOMPARE(mapped->keys[1].size(), std::size_t(32));
        QCOMPARE(mapped->timing, swim::Timing::Wan);
        QCOMPARE(mapped->app, std::string("serf"));
        QCOMPARE(mapped->tags, (swimscope::apps::Tags{{"role", "scope"}, {"zone", "a"}}));
        QCOMPARE(mapped->meta.value(), base::toBytes(std::string_view("h\xc3\xa9llo")));
    }

    void mapsDefaults() {
        const auto mapped = toLiveSettings({});
        QVERIFY(bool(mapped));
        QVERIFY(!mapped->timing);
        QCOMPARE(mapped->app, std::string("auto"));
        QVERIFY(mapped->seeds.empty() && mapped->keys.empty() && !mapped->meta);
    }

    void mapsObserveSettings() {
        ConnectionSettings settings;
        settings.mode = AccessMode::Observe;
        settings.seeds = QStringList{" 10.0.0.1 ", "", "10.0.0.2:7000"};
        settings.label = "eu";
        settings.keys = {QByteArray(16, 'k')};
        const auto mapped = *toLiveSettings(settings);
        QCOMPARE(mapped.mode, swimscope::session::AccessMode::Observe);
        QCOMPARE(mapped.seeds.size(), std::size_t(2));
        QCOMPARE(mapped.seeds.front(), std::string("10.0.0.1"));
        QCOMPARE(mapped.keys.size(), std::size_t(1));
        QCOMPARE(mapped.bind, swimscope::session::LiveSettings{}.bind);
        QCOMPARE(mapped.app, std::string("auto"));
        settings.app = "serf";
        QCOMPARE(toLiveSettings(settings)->app, std::string("serf"));
        settings.mode = AccessMode::ObserveTcp;
        QCOMPARE(toLiveSettings(settings)->mode, swimscope::session::AccessMode::ObserveTcp);
    }

    void errorNamesUnknownTiming() {
        ConnectionSettings settings;
        settings.timing = "fast";
        QVERIFY(toLiveSettings(settings).error().find("fast") != std::string::npos);
    }
};

SWIMSCOPE_GUI_TEST(SettingsMappingTest)
#include "settings_mapping_test.moc"
