#include <QCheckBox>
#include <QComboBox>
#include <QFile>
#include <QLabel>
#include <QLineEdit>
#include <QListWidget>
#include <QPushButton>
#include <QSignalSpy>
#include <QTemporaryDir>
#include <QToolButton>

#include "gui/models/connection/key_store.h"
#include "gui/pages/connect/connection_dialog.h"
#include "gui/widgets/banner.h"
#include "gui/widgets/confirm_dialog.h"
#include "gui/widgets/style/cluster_color.h"
#include "tests/gui/support/fake_keyring.h"
#include "tests/gui/support/images.h"
#include "tests/gui/support/test_program.h"
#include "tests/support/diagnosis_builder.h"

using namespace swimscope::gui;
using swimscope::gui::test::FakeKeyring;
using swimscope::gui::test::FakeKeyringStore;
using swimscope::gui::test::findUnnamedWidgets;
namespace base = swimscope::base;
namespace poller = swimscope::poller;

class ConnectionDialogProfilesTest : public QObject {
    Q_OBJECT

    std::unique_ptr<QTemporaryDir> m_directory;
    FakeKeyringStore m_keyring;
    std::unique_ptr<ProfileStore> m_store;
    std::unique_ptr<KeyStore> m_vault;
    std::unique_ptr<ConnectionDialog> m_dialog;

    template <typename Widget>
    Widget& find(const char* name) {
        return *m_dialog->findChild<Widget*>(QLatin1String(name));
    }
    QLineEdit& edit(const char* name) { return find<QLineEdit>(name); }
    void press(const char* name) { find<QAbstractButton>(name).click(); }
    /// Selects a row. Row 0 is the new connection; saved profiles follow, sorted by name.
    void selectRow(int row) { find<QListWidget>("profileList").setCurrentRow(row); }
    static QString key(char c = 'k') { return QString::fromLatin1(QByteArray(32, c).toBase64()); }
    void open() {
        m_dialog.reset();
        m_vault = std::make_unique<KeyStore>(std::make_unique<FakeKeyring>(m_keyring));
        m_store = std::make_unique<ProfileStore>(m_directory->path());
        m_dialog = std::make_unique<ConnectionDialog>(*m_store, *m_vault);
        m_dialog->show();
    }
    void saveNamed(const QString& name, const QString& seed, const QString& keys = {}) {
        selectRow(0);
        edit("titleEdit").setText(name);
        edit("seedsEdit").setText(seed);
        QTest::keyClicks(&edit("keysEdit"), keys);
        press("saveButton");
    }

private Q_SLOTS:
    void init() {
        m_keyring = {};
        m_directory = std::make_unique<QTemporaryDir>();
        open();
    }

    void persistsProfileAndKeys() {
        saveNamed("prod-eu", "10.0.0.5:7946", key());
        find<QCheckBox>("productionBox").setChecked(true);
        find<QComboBox>("colorChoice").setCurrentIndex(3);
        press("saveButton");
        QTRY_COMPARE(m_keyring.entries.size(), 1);
        open();
        QCOMPARE(m_store->profiles().size(), 1);
        selectRow(1);
        QCOMPARE(edit("titleEdit").text(), QStringLiteral("prod-eu"));
        QTRY_COMPARE(edit("keysEdit").text(), key());
        const ClusterProfile profile = m_dialog->profile();
        QVERIFY(profile.production);
        QCOMPARE(profile.color, clusterColors()[3]);
        QVERIFY(!find<QPushButton>("saveButton").isEnabled());
        QVERIFY(!find<QPushButton>("saveButton").toolTip().isEmpty());
        QCOMPARE(findUnnamedWidgets(*m_dialog).join('\n'), QString());
        for (const QString& name : QDir(m_directory->path()).entryList(QDir::Files)) {
            QFile file(m_directory->filePath(name));
            QVERIFY(file.open(QIODevice::ReadOnly));
            QVERIFY(!file.readAll().contains(key().toLatin1()));
        }
    }

    void newConnectionStartsEmpty() {
        saveNamed("a", "10.0.0.1:1", key('a'));
        QCOMPARE(find<QPushButton>("saveButton").text(), QStringLiteral("Save changes"));
        selectRow(0);
        QCOMPARE(find<QPushButton>("saveButton").text(), QStringLiteral("Save"));
        for (const char* field : {"titleEdit", "seedsEdit", "keysEdit"}) {
            QCOMPARE(edit(field).text(), QString());
        }
        saveNamed("b", "10.0.0.2:1", key('b'));
        QTRY_COMPARE(m_keyring.entries.size(), 2);
        QCOMPARE(m_store->profiles().size(), 2);
        selectRow(1);
        QCOMPARE(edit("seedsEdit").text(), QStringLiteral("10.0.0.1:1"));
        QTRY_COMPARE(edit("keysEdit").text(), key('a'));
    }

    void focusingListKeepsSelection() {
        saveNamed("a", "10.0.0.1:1");
        selectRow(0);
        edit("seedsEdit").setText("10.0.0.9:1");
        m_dialog->activateWindow();
        find<QListWidget>("profileList").setFocus(Qt::TabFocusReason);
        QCOMPARE(edit("seedsEdit").text(), QStringLiteral("10.0.0.9:1"));
        QCOMPARE(m_dialog->profile().id, QString());
        QTest::keyClick(&find<QListWidget>("profileList"), Qt::Key_Down);
        QCOMPARE(edit("seedsEdit").text(), QStringLiteral("10.0.0.1:1"));
        QTest::keyClick(&find<QListWidget>("profileList"), Qt::Key_Up);
        QCOMPARE(edit("seedsEdit").text(), QStringLiteral("10.0.0.9:1"));
    }

    void namesUnnamedProfileAfterSeed() {
        selectRow(0);
        edit("seedsEdit").setText("10.0.0.5:7946");
        press("saveButton");
        QCOMPARE(m_store->profiles().first().name, QStringLiteral("10.0.0.5:7946"));
        selectRow(0);
        edit("seedsEdit").setText("10.0.0.5:7946");
        press("saveButton");
        QVERIFY(!find<QLabel>("connectionFailure").isHidden());
        QCOMPARE(m_store->profiles().size(), 1);
    }

    void keepsDraftWhenSwitchingProfiles() {
        saveNamed("a", "10.0.0.1:1");
        saveNamed("b", "10.0.0.2:1");
        selectRow(1);
        edit("labelEdit").setText("draft");
        selectRow(2);
        QCOMPARE(edit("seedsEdit").text(), QStringLiteral("10.0.0.2:1"));
        QCOMPARE(edit("labelEdit").text(), QString());
        selectRow(1);
        QCOMPARE(edit("labelEdit").text(), QStringLiteral("draft"));
        QVERIFY(find<QPushButton>("saveButton").isEnabled());
        QCOMPARE(m_store->profiles().first().settings.label, "");
    }

    void copiesWithoutKeysAndConfirmsDelete() {
        saveNamed("a", "10.0.0.1:1", key());
        QTRY_COMPARE(m_keyring.entries.size(), 1);
        press("copyProfile");
        QCOMPARE(edit("titleEdit").text(), QStringLiteral("a 2"));
        QTRY_COMPARE(edit("keysEdit").text(), QString());
        selectRow(1);
        const auto answer = [](const char* button) {
            QTimer::singleShot(0, qApp, [button] {
                QApplication::activeModalWidget()->findChild<QPushButton*>(button)->click();
            });
        };
        answer("confirmCancel");
        press("deleteProfile");
        QCOMPARE(m_store->profiles().size(), 2);
        answer("confirmDo");
        press("deleteProfile");
        QCOMPARE(m_store->profiles().size(), 1);
        QTRY_VERIFY(m_keyring.entries.isEmpty());
        QCOMPARE(m_dialog->profile().id, QString());
        QCOMPARE(edit("titleEdit").text(), QString());
    }

    void warnsWhenKeysCannotBeStored() {
        m_keyring.forcedResult = SecretService::Status::NoService;
        selectRow(0);
        auto& notice = find<QLabel>("keyringNotice");
        QVERIFY(!notice.isVisible());
        saveNamed("a", "10.0.0.1:1", key());
        QTRY_VERIFY(notice.isVisible());
        QCOMPARE(notice.text(), m_vault->warning());
        QCOMPARE(edit("keysEdit").text(), key());
        edit("keysEdit").clear();
        QVERIFY(!notice.isVisible());
    }

    void lockedKeyringKeepsStoredKeys() {
        saveNamed("a", "10.0.0.1:1", key());
        QTRY_COMPARE(m_keyring.entries.size(), 1);
        open();
        m_keyring.forcedResult = SecretService::Status::Denied;
        selectRow(1);
        edit("labelEdit").setText("eu");
        press("saveButton");
        m_keyring.forcedResult = SecretService::Status::Ok;
        open();
        selectRow(1);
        QTRY_COMPARE(edit("keysEdit").text(), key());
    }

    void showsTestResultUntilEdited() {
        auto& test = find<QPushButton>("testButton");
        QVERIFY(!test.isEnabled());
        QVERIFY(!test.toolTip().isEmpty());
        edit("seedsEdit").setText("10.0.0.1:7946, 10.0.0.2:7946");
        QVERIFY(test.isEnabled());
        QSignalSpy requested(m_dialog.get(), &ConnectionDialog::testRequested);
        QSignalSpy cancelled(m_dialog.get(), &ConnectionDialog::testCancelled);
        m_dialog->activateWindow();
        test.setFocus();
        test.click();
        QCOMPARE(requested.count(), 1);
        m_dialog->showProgress(1, 2);
        QCOMPARE(m_dialog->focusWidget(), &find<QPushButton>("stopTestButton"));
        QVERIFY(find<Banner>("testBanner").isVisible());
        QVERIFY(!test.isEnabled());
        press("stopTestButton");
        QCOMPARE(cancelled.count(), 1);
        QCOMPARE(m_dialog->focusWidget(), &test);
        QVERIFY(!find<Banner>("testBanner").isVisible());
        using swimscope::test::makeEndpointDiagnosis;
        m_dialog->showDiagnoses(
            {makeEndpointDiagnosis("10.0.0.1:7946", std::nullopt, "The seed responded."),
             makeEndpointDiagnosis("10.0.0.1:7946", swimscope::diagnosis::CauseCode::NoKey,
                                   "The cluster is encrypted.")});
        QCOMPARE(find<Banner>("testBanner").message().title, QStringLiteral("The seed responded."));
        QCOMPARE(find<QLabel>("testNote").text(),
                 QStringLiteral("1 of 2 seeds responded\nThe cluster is encrypted."));
        QVERIFY(find<QAbstractButton>("fixButton").isVisible());
        m_dialog->activateWindow();
        press("fixButton");
        QCOMPARE(m_dialog->focusWidget(), &edit("keysEdit"));
        QCOMPARE(findUnnamedWidgets(*m_dialog).join('\n'), QString());
        edit("labelEdit").setText("eu");
        QVERIFY(!find<Banner>("testBanner").isVisible());
        m_dialog->showTestError("Invalid key.");
        QVERIFY(!find<QAbstractButton>("fixButton").isVisible());
    }

    void reportsSampledDskitPodsForTheSelectedMode() {
        auto pod = swimscope::test::makeEndpointDiagnosis(
            "10.0.0.1:7946", swimscope::diagnosis::CauseCode::OtherTransport, "dskit");
        pod.responds = true;
        ClusterProfile profile;
        profile.settings.source = swimscope::session::KubeSource{"svc/ring"};
        for (const bool joins : {false, true}) {
            profile.settings.mode = joins ? AccessMode::Join : AccessMode::Observe;
            m_dialog->editProfile(profile);
            m_dialog->showDiagnoses({pod, pod, pod});
            QCOMPARE(find<QLabel>("testNote").text(), "3 of 3 sampled pods responded");
            const Banner::Message message = find<Banner>("testBanner").message();
            QCOMPARE(message.severity, joins ? Banner::Severity::Warning : Banner::Severity::Ok);
            QCOMPARE(message.text.isEmpty(), !joins);
        }
    }

    void closingDialogCancelsTest() {
        edit("seedsEdit").setText("10.0.0.1:7946");
        QSignalSpy cancelled(m_dialog.get(), &ConnectionDialog::testCancelled);
        press("testButton");
        m_dialog->reject();
        QCOMPARE(cancelled.count(), 1);
    }
};

SWIMSCOPE_GUI_TEST(ConnectionDialogProfilesTest)
#include "connection_dialog_profiles_test.moc"
