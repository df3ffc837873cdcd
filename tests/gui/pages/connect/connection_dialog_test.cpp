#include "gui/pages/connect/connection_dialog.h"

#include <QComboBox>
#include <QLabel>
#include <QLineEdit>
#include <QPushButton>
#include <QTemporaryDir>
#include <QToolButton>

#include "engine/monitor/session/settings/setting_values.h"
#include "gui/models/connection/key_store.h"
#include "gui/models/storage/files.h"
#include "gui/pages/connect/mode_selector.h"
#include "gui/pages/connect/profile_list.h"
#include "tests/gui/support/fake_keyring.h"
#include "tests/gui/support/images.h"
#include "tests/gui/support/test_program.h"
#include "tests/support/random_settings.h"

using namespace swimscope::gui;
using swimscope::gui::test::FakeKeyring;
using swimscope::gui::test::FakeKeyringStore;
using swimscope::gui::test::findUnnamedWidgets;

class ConnectionDialogTest : public QObject {
    Q_OBJECT

    QTemporaryDir m_directory;
    FakeKeyringStore m_keyring;
    ProfileStore m_store{m_directory.path()};
    KeyStore m_vault{std::make_unique<FakeKeyring>(m_keyring)};
    std::unique_ptr<ConnectionDialog> m_dialog;

    QLineEdit& edit(const char* name) { return *m_dialog->findChild<QLineEdit*>(name); }
    QPushButton& connectButton() { return *m_dialog->findChild<QPushButton*>("connectButton"); }
    static QString key(int bytes) { return QString::fromLatin1(QByteArray(bytes, 'k').toBase64()); }

private Q_SLOTS:
    void init() {
        m_dialog = std::make_unique<ConnectionDialog>(m_store, m_vault);
        m_dialog->editProfile({});
        m_dialog->show();
    }

    void observeModeRequiresSeedButNoName() {
        auto& selector = *m_dialog->findChild<ModeSelector*>();
        selector.setMode(AccessMode::ObserveTcp);
        QVERIFY(!connectButton().isEnabled());
        QVERIFY(!m_dialog->validationError().isEmpty());
        QVERIFY(!edit("nameEdit").isEnabled());
        QVERIFY(!edit("nameEdit").accessibleDescription().isEmpty());
        edit("seedsEdit").setText("10.0.0.1:7946");
        QVERIFY(connectButton().isEnabled());
        QCOMPARE(m_dialog->settings().mode, AccessMode::ObserveTcp);
        selector.setMode(AccessMode::Join);
        QVERIFY(edit("nameEdit").isEnabled());
        QCOMPARE(m_dialog->settings().mode, AccessMode::Join);
    }

    void showsTheDefaultBindAddressOfTheMode() {
        auto& selector = *m_dialog->findChild<ModeSelector*>();
        selector.setMode(AccessMode::Observe);
        QCOMPARE(edit("bindEdit").placeholderText(), "Any address and port");
        selector.setMode(AccessMode::Join);
        QCOMPARE(edit("bindEdit").placeholderText(), "Automatic, port 7946");
    }

    void readsAnAgentConfiguration() {
        auto& form = *m_dialog->findChild<ConnectionForm*>();
        const QString path = m_directory.filePath("consul.hcl");
        QCOMPARE(writeFile(path, "retry_join = [\"a\"]\nencrypt = \"" + key(32).toLatin1() + '"'),
                 "");
        form.loadAgentConfig(path);
        QCOMPARE(m_dialog->settings().keys.size(), 1U);
        QVERIFY(form.findChild<QLabel*>("agentSummary")->text().contains("a:8301"));
        form.loadAgentConfig(path + ".absent");
        QVERIFY(form.findChild<QLabel*>("agentError")->isVisible());
        // The agent's address follows, which depends on the listeners of this host.
        QVERIFY(edit("seedsEdit").text().startsWith("a:8301, "));
    }

    void keepsTheAgentUntilTheAddressIsEdited() {
        const QString path = m_directory.filePath("loki.yaml");
        QCOMPARE(writeFile(path,
                           "memberlist:\n  bind_addr: [192.0.2.3]\n  cluster_label: logs\n"
                           "  join_members: [a]\ncommon:\n  replication_factor: 2\n"),
                 "");
        m_dialog->findChild<ConnectionForm*>()->loadAgentConfig(path);
        QCOMPARE(m_dialog->settings().seeds,
                 (std::vector<std::string>{"a:7946", "192.0.2.3:7946"}));
        QCOMPARE(m_dialog->settings().label, "logs");
        QCOMPARE(m_dialog->settings().agent.replicationFactor, 2);
        QTest::keyClicks(&edit("seedsEdit"), "0");
        QCOMPARE(m_dialog->settings().agent.replicationFactor, 0);
    }

    void readsTheExpectedNodeCount() {
        edit("expectEdit").setText("-1");
        QVERIFY(m_dialog->validationError().startsWith("Invalid Expected nodes"));
        edit("expectEdit").setText("7");
        QVERIFY(connectButton().isEnabled());
        QCOMPARE(m_dialog->settings().expectedNodes, 7U);
    }

    void editsTheRateLimit() {
        ClusterProfile profile;
        profile.settings.rateLimit = 20'000;
        m_dialog->editProfile(profile);
        QVERIFY(edit("rate_limitEdit").isVisible());
        QCOMPARE(edit("rate_limitEdit").text(), "20k");
        edit("rate_limitEdit").setText("1");
        QVERIFY(!connectButton().isEnabled());
        edit("rate_limitEdit").clear();
        QCOMPARE(m_dialog->settings().rateLimit, ConnectionSettings().rateLimit);
    }

    void rejectsInvalidKeyWithReason() {
        edit("keysEdit").setText(key(15));
        QVERIFY(!connectButton().isEnabled());
        const QString reason = m_dialog->validationError();
        QVERIFY2(reason.contains("15"), qPrintable(reason));
        QCOMPARE(connectButton().toolTip(), reason);
        QCOMPARE(connectButton().accessibleDescription(), reason);
        QCOMPARE(edit("keysEdit").property("validity").toString(), QStringLiteral("wrong"));
        QCOMPARE(edit("keysEdit").accessibleDescription(), reason);
        edit("keysEdit").setText(key(16));
        QVERIFY(connectButton().isEnabled());
        QCOMPARE(m_dialog->validationError(), QString());
        QCOMPARE(connectButton().toolTip(), QString());
    }

    void rejectsInvalidField_data() {
        QTest::addColumn<QString>("field");
        QTest::addColumn<QString>("text");
        QTest::newRow("seeds") << "seedsEdit"
                               << "host:x";
        QTest::newRow("bind") << "bindEdit"
                              << "1.2.3.4:99999";
        QTest::newRow("advertise") << "advertiseEdit"
                                   << "a:1 b:2";
        QTest::newRow("key as address") << "seedsEdit" << key(32);
        QTest::newRow("wildcard") << "advertiseEdit" << "0.0.0.0";
        QTest::newRow("kube") << "kubeEdit" << "job/a";
        QTest::newRow("via") << "viaEdit" << QString(1001, 'x');
        QTest::newRow("name") << "nameEdit" << QString(256, 'x');
        QTest::newRow("label") << "labelEdit" << QString(256, 'x');
        QTest::newRow("tags") << "tagsEdit"
                              << "novalue";
        QTest::newRow("metadata") << "metaEdit" << QString(513, 'x');
    }
    void rejectsInvalidField() {
        QFETCH(QString, field);
        QFETCH(QString, text);
        edit(qPrintable(field)).setText(text);
        QVERIFY(edit(qPrintable(field)).isVisible());
        QCOMPARE(edit(qPrintable(field)).accessibleDescription(), m_dialog->validationError());
        QVERIFY(!connectButton().isEnabled());
        QVERIFY(!m_dialog->validationError().isEmpty());
    }

    void returnsEnteredSettings() {
        edit("seedsEdit").setText("10.0.0.1:7946, b:1");
        edit("nameEdit").setText("scope");
        edit("keysEdit").setText(key(32));
        edit("labelEdit").setText("blue");
        edit("bindEdit").setText("10.0.0.7:0");
        edit("tagsEdit").setText("role=scope");
        auto& app = *m_dialog->findChild<QComboBox*>("appChoice");
        app.setCurrentIndex(app.findData("serf"));
        m_dialog->findChild<QComboBox*>("timingChoice")->setCurrentIndex(3);
        QVERIFY(connectButton().isEnabled());
        connectButton().click();
        QCOMPARE(m_dialog->result(), int(QDialog::Accepted));
        const ConnectionSettings settings = m_dialog->settings();
        QCOMPARE(settings.seeds, (std::vector<std::string>{"10.0.0.1:7946", "b:1"}));
        QCOMPARE(settings.name, "scope");
        QCOMPARE(settings.keys, toSessionKeys({QByteArray(32, 'k')}));
        QCOMPARE(settings.label, "blue");
        QCOMPARE(settings.bind, "10.0.0.7:0");
        QCOMPARE(settings.tags.at("role"), "scope");
        QCOMPARE(settings.app, "serf");
        QCOMPARE(settings.timing, swimscope::swim::Timing::Local);
        QVERIFY(!settings.isDemo());
    }

    void savingRestoredDraftKeepsKeysInLockedKeyring() {
        FakeKeyringStore keyring;
        ClusterProfile profile;
        profile.name = "locked";
        profile.settings.seeds = {"a:1"};
        QTemporaryDir directory;
        ProfileStore store(directory.path());
        QCOMPARE(store.save(profile), QString());
        KeyStore writer(std::make_unique<FakeKeyring>(keyring));
        writer.store(profile.id, {QByteArray(16, 'k')});
        QTRY_COMPARE(keyring.entries.size(), 1);
        keyring.forcedResult = SecretService::Status::Denied;

        KeyStore locked(std::make_unique<FakeKeyring>(keyring));
        ConnectionDialog dialog(store, locked);
        dialog.editProfile(profile);
        dialog.findChild<QLineEdit*>("seedsEdit")->setText("b:1");
        auto& profiles = *dialog.findChild<ProfileList*>();
        Q_EMIT profiles.profileSelected(QString());
        Q_EMIT profiles.profileSelected(profile.id);
        dialog.findChild<QPushButton*>("saveButton")->click();
        QCOMPARE(store.find(profile.id)->settings.seeds, std::vector<std::string>{"b:1"});
        QCOMPARE(keyring.entries.size(), 1);
    }

    void typingAfterSaveDoesNotConnect() {
        QTemporaryDir directory;
        ProfileStore store(directory.path());
        ConnectionDialog dialog(store, m_vault);
        dialog.editProfile({});
        dialog.show();
        QVERIFY(QTest::qWaitForWindowExposed(&dialog));
        dialog.findChild<QLineEdit*>("seedsEdit")->setText("a:1");
        auto* save = dialog.findChild<QPushButton*>("saveButton");
        save->setFocus();
        save->click();
        QTest::keyClick(dialog.focusWidget(), Qt::Key_Space);
        QVERIFY(dialog.isVisible());
    }

    void loadsGivenProfile() {
        ClusterProfile profile;
        ConnectionSettings& settings = profile.settings;
        settings.seeds = {"a:1"};
        settings.keys = {swimscope::base::Bytes(16, 'x')};
        settings.timing = swimscope::swim::Timing::Wan;
        ConnectionDialog dialog(m_store, m_vault);
        QCOMPARE(dialog.settings().mode, AccessMode::Observe);
        dialog.editProfile(profile);
        QCOMPARE(dialog.settings().seeds, settings.seeds);
        QCOMPARE(dialog.settings().keys, settings.keys);
        QCOMPARE(dialog.settings().timing, settings.timing);
    }

    void keepsEverySettingOfAProfile() {
        using namespace swimscope::session;
        const Source sources[] = {DirectSource{}, ViaSource{"ssh a"}, KubeSource{"svc/a"},
                                  AttachSource{}};
        for (unsigned seed = 1; seed <= 40; ++seed) {
            swimscope::base::Random random(seed);
            ClusterProfile profile;
            profile.settings.source = sources[seed % std::size(sources)];
            swimscope::test::randomizeSettings(profile.settings, SettingRoute::Profile, random);
            // Join mode does not offer every application.
            profile.settings.mode = AccessMode::Observe;
            m_dialog->editProfile(profile);
            QVERIFY2(listSettings(m_dialog->settings(), SettingRoute::Profile) ==
                         listSettings(profile.settings, SettingRoute::Profile),
                     qPrintable(QStringLiteral("seed %1").arg(seed)));
        }
    }

    void keepsATagThatCannotBeTyped() {
        ClusterProfile profile;
        profile.settings.app = "serf";
        profile.settings.tags = {{"note", "a b,c"}};
        m_dialog->editProfile(profile);
        QCOMPARE(m_dialog->validationError(), QString());
        QVERIFY(m_dialog->settings().tags == profile.settings.tags);
    }

    void masksKeysUntilRevealed() {
        QCOMPARE(edit("keysEdit").echoMode(), QLineEdit::Password);
        m_dialog->findChild<QToolButton*>("showKeysButton")->click();
        QCOMPARE(edit("keysEdit").echoMode(), QLineEdit::Normal);
    }

    void labelsConnectButtonWithAction() {
        QCOMPARE(connectButton().text(), QStringLiteral("Start new cluster"));
        edit("seedsEdit").setText("a:1");
        QCOMPARE(connectButton().text(), QStringLiteral("Join cluster"));
    }

    void showsFailureUntilEdited() {
        auto* failure = m_dialog->findChild<QLabel*>("connectionFailure");
        QVERIFY(failure->isHidden());
        m_dialog->showConnectionError("No seed responded.");
        QVERIFY(!failure->isHidden());
        QCOMPARE(failure->text(), QStringLiteral("No seed responded."));
        edit("nameEdit").setText("x");
        QVERIFY(failure->isHidden());
    }

    void remembersAppChoiceAcrossModes() {
        auto& selector = *m_dialog->findChild<ModeSelector*>();
        auto& app = *m_dialog->findChild<QComboBox*>("appChoice");
        QCOMPARE(app.count(), 3);
        selector.setMode(AccessMode::ObserveTcp);
        QCOMPARE(m_dialog->settings().app, "auto");
        app.setCurrentIndex(app.findData("alertmanager"));
        selector.setMode(AccessMode::Join);
        QCOMPARE(m_dialog->settings().app, "auto");
        selector.setMode(AccessMode::Observe);
        QCOMPARE(m_dialog->settings().app, "alertmanager");
    }

    void showsMoreSettingsOnRequestOrIfSet() {
        QVERIFY(!edit("bindEdit").isVisible());
        m_dialog->findChild<QPushButton*>("moreButton")->click();
        QVERIFY(edit("bindEdit").isVisible());
        ClusterProfile profile;
        profile.settings.mode = AccessMode::ObserveTcp;
        m_dialog->editProfile(profile);
        QVERIFY(!edit("bindEdit").isVisible());
        profile.settings.bind = "10.0.0.7:0";
        m_dialog->editProfile(profile);
        QVERIFY(edit("bindEdit").isVisible());
    }

    void fitsASmallScreen() {
        QVERIFY2(m_dialog->minimumSizeHint().width() <= 920,
                 qPrintable(QString::number(m_dialog->minimumSizeHint().width())));
        QVERIFY2(m_dialog->minimumSizeHint().height() <= 560,
                 qPrintable(QString::number(m_dialog->minimumSizeHint().height())));
    }

    void hasAccessibleNames() { QCOMPARE(findUnnamedWidgets(*m_dialog).join('\n'), QString()); }

    void startsWithTheAddressAndShowsTheLastLink() {
        QCoreApplication::processEvents();
        const auto top = [this](const QWidget& widget) {
            return widget.mapTo(m_dialog.get(), QPoint()).y();
        };
        QVERIFY(top(edit("seedsEdit")) < top(*m_dialog->findChild<ModeSelector*>()));
        QStringList visible;
        for (const QLineEdit* field : m_dialog->findChildren<QLineEdit*>()) {
            if (field->isVisible()) {
                visible << field->accessibleName();
            }
        }
        QCOMPARE(visible, (QStringList{"Address", "Key", "Label"}));
        const auto& link = *m_dialog->findChild<QPushButton*>("moreButton");
        QCOMPARE(link.visibleRegion().boundingRect(), link.rect());
    }
};

SWIMSCOPE_GUI_TEST(ConnectionDialogTest)
#include "connection_dialog_test.moc"
