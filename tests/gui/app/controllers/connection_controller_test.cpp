#include "gui/app/controllers/connection_controller.h"

#include <QApplication>
#include <QLabel>
#include <QLineEdit>
#include <QListWidget>
#include <QMenu>
#include <QPushButton>
#include <QSignalSpy>
#include <QTemporaryDir>
#include <functional>
#include <vector>

#include <sys/stat.h>

#include "gui/pages/connect/connection_dialog.h"
#include "gui/pages/frame/session_pages.h"
#include "tests/gui/support/images.h"
#include "tests/gui/support/test_program.h"
#include "tests/gui/support/window_fixture.h"

using namespace swimscope::gui;
using namespace swimscope::gui::test;
namespace swim = swimscope::swim;

class ConnectionControllerTest : public QObject {
    Q_OBJECT

    std::unique_ptr<WindowFixture> m_fixture;
    std::unique_ptr<SessionBridge> m_peer;

    static QString spareAddress(int number) { return SimulatedCluster::spareAddress(number); }
    static QString key() { return QString::fromLatin1(QByteArray(32, 'k').toBase64()); }

    /// Starts an independent node that listens on `address`.
    void startPeer(const QString& address, const QVector<QByteArray>& keys = {}) {
        m_peer = std::make_unique<SessionBridge>();
        m_fixture->cluster.attach(*m_peer);
        ConnectionSettings peerSettings;
        peerSettings.name = "peer";
        peerSettings.bind = address.toStdString();
        peerSettings.timing = swimscope::swim::Timing::Local;
        peerSettings.keys = toSessionKeys(keys);
        QCOMPARE(m_peer->start(peerSettings), QString());
        m_fixture->cluster.drain();
        QCOMPARE(m_peer->status().address(), address);
    }

    /// Opens the connection dialog with the action or button named `open`, calls `act`, and closes
    /// the dialog if it is still open.
    void withConnectionDialog(std::function<void(ConnectionDialog&)> act,
                              const char* open = "actionConnect") {
        bool acted = false;
        QTimer::singleShot(0, this, [&acted, act = std::move(act)] {
            auto* dialog = qobject_cast<ConnectionDialog*>(QApplication::activeModalWidget());
            if (dialog != nullptr) {
                acted = true;
                act(*dialog);
                if (dialog->isVisible()) {
                    dialog->reject();
                }
            }
        });
        m_fixture->action(open).trigger();
        QVERIFY(acted);
    }

    static void type(ConnectionDialog& dialog, const char* field, const QString& text) {
        auto* edit = dialog.findChild<QLineEdit*>(QLatin1String(field));
        edit->clear();
        QTest::keyClicks(edit, text);
    }
    static void press(QWidget& parent, const char* button) {
        parent.findChild<QAbstractButton*>(QLatin1String(button))->click();
    }
    /// Calls `act` on the next modal dialog with this object name.
    void onNextDialog(const char* name, std::function<void(QWidget&)> act) {
        auto* timer = new QTimer(this);
        connect(timer, &QTimer::timeout, this, [timer, name, act = std::move(act)] {
            QWidget* modal = QApplication::activeModalWidget();
            if (modal != nullptr && modal->objectName() == QLatin1String(name)) {
                timer->stop();
                timer->deleteLater();
                act(*modal);
            }
        });
        timer->start(0);
    }
    QString labelText(const char* label) { return m_fixture->find<QLabel>(label).text(); }
    Banner& strip() { return m_fixture->find<Banner>("connectionBanner"); }
    QWidget& explanation() { return m_fixture->find<QWidget>("noResponseView"); }
    QString failureText() { return m_fixture->connectionMessage().title; }
    QString adviceText() { return m_fixture->connectionMessage().text; }
    bool showsFailure() { return m_fixture->find<QWidget>("noResponseDiagnose").isVisible(); }
    bool advanceToFailure() {
        return m_fixture->cluster.advanceUntil([this] { return showsFailure(); });
    }
    bool hasRecentClusters() {
        return m_fixture->find<QMenu>("recentMenu").menuAction()->isEnabled();
    }
    void observe(const QString& address) {
        ConnectionSettings settings;
        settings.mode = AccessMode::ObserveTcp;
        settings.seeds = {address.toStdString()};
        QCOMPARE(m_fixture->window->startSession(settings), QString());
    }
    static ConnectionSettings makeInvalidSettings() {
        ConnectionSettings settings;
        settings.seeds = {spareAddress(2).toStdString()};
        settings.keys = toSessionKeys({"too short"});
        return settings;
    }
    /// Confirms the question if it appears.
    bool asksBeforeMeasuring() {
        bool hasAsked = false;
        const QObject context;
        QTimer::singleShot(0, &context, [&hasAsked] {
            hasAsked = true;
            press(*QApplication::activeModalWidget(), "confirmDo");
        });
        m_fixture->window->connections().confirmMeasurement();
        return hasAsked;
    }
    void verifyPeerIsPolled() {
        m_fixture->advance();
        QVERIFY(m_fixture->bridge->isRunning() &&
                m_fixture->bridge->status().metrics().observerCount() > 0);
    }
    void disconnectFromPeer() {
        QSignalSpy stopped(m_fixture->bridge.get(), &SessionBridge::stopped);
        m_fixture->action("actionDisconnect").trigger();
        m_fixture->cluster.drain();
        QCOMPARE(stopped.count(), 1);
    }

private Q_SLOTS:
    void init() { m_fixture = std::make_unique<WindowFixture>(); }
    void cleanup() {
        m_peer.reset();
        m_fixture.reset();
    }

    void asksBeforeJoiningWithTheConsulClientRole() {
        startPeer(spareAddress(1));
        onNextDialog("connectionDialog", [&](QWidget& widget) {
            auto& dialog = static_cast<ConnectionDialog&>(widget);
            ClusterProfile cluster;
            cluster.settings.mode = AccessMode::Join;
            cluster.settings.seeds = {m_peer->status().address().toStdString()};
            cluster.settings.tags = {{"role", "node"}};
            dialog.editProfile(cluster);
            press(dialog, "connectButton");
        });
        m_fixture->action("actionConnect").trigger();
        m_fixture->advance();
        QVERIFY(QApplication::activeModalWidget() != nullptr);
        QCOMPARE(labelText("joinMainRisk"),
                 "Consul adds any node tagged role=node to its catalog.");
        QCOMPARE(m_peer->nodes().nodeNames(), NodeNames{"peer"});
    }

    void createsProfileDiagnosesAndConnects() {
        const QString address = spareAddress(1);
        withConnectionDialog([&](ConnectionDialog& dialog) {
            type(dialog, "titleEdit", "prod-eu");
            type(dialog, "seedsEdit", address);
            type(dialog, "keysEdit", key());
            dialog.findChild<QAbstractButton*>("productionBox")->click();
            press(dialog, "saveButton");
        });
        m_fixture->cluster.drain();
        QCOMPARE(m_fixture->keyring.entries.size(), 1);
        QVERIFY(m_fixture->window->close());
        m_fixture->close();

        m_fixture->open();
        auto& recent = m_fixture->find<QListWidget>("recentList");
        QCOMPARE(recent.count(), 1);
        withConnectionDialog([&](ConnectionDialog& dialog) {
            dialog.findChild<QListWidget*>("profileList")->setCurrentRow(1);
            auto* keys = dialog.findChild<QLineEdit*>("keysEdit");
            m_fixture->cluster.drain();
            QCOMPARE(keys->text(), key());
            press(dialog, "testButton");
            const auto& result = *dialog.findChild<Banner*>();
            m_fixture->advance();
            QCOMPARE(result.message().title,
                     QStringLiteral("Connection refused at %1.").arg(address));
            QVERIFY(result.isVisible() && !result.message().details.isEmpty());
        });

        QTest::mouseClick(recent.viewport(), Qt::LeftButton, {},
                          recent.visualItemRect(recent.item(0)).center());
        QVERIFY(advanceToFailure());
        QVERIFY2(failureText().contains(address), qPrintable(failureText()));
        QVERIFY(m_fixture->window->windowTitle().endsWith("prod-eu (production) - Swimscope"));
        QVERIFY(m_fixture->find<QLabel>("productionBadge").isVisible());
        QCOMPARE(findUnnamedWidgets(*m_fixture->window).join('\n'), QString());

        startPeer(address, {QByteArray(32, 'k')});
        press(explanation(), "noResponseRetry");
        m_fixture->advance();
        QVERIFY(m_fixture->bridge->status().metrics().observerCount() > 0);
        QVERIFY(!strip().isVisible() && !explanation().isVisible());
        QCOMPARE(m_fixture->aliveCount(), 1);
        QCOMPARE(m_peer->nodes().nodeNames().size(), 1);
    }

    void diagnosesFailedJoin() {
        ConnectionSettings settings;
        settings.mode = AccessMode::Join;
        settings.name = "scope";
        settings.timing = swimscope::swim::Timing::Local;
        settings.seeds = {spareAddress(1).toStdString()};
        QCOMPARE(m_fixture->window->startSession(settings), QString());
        QVERIFY(advanceToFailure());
        QVERIFY2(failureText().contains("Connection refused"), qPrintable(failureText()));
        startPeer(spareAddress(1));
        press(explanation(), "noResponseRetry");
        m_fixture->advance();
        QCOMPARE(m_fixture->aliveCount(), 2);
        QVERIFY(!strip().isVisible() && !explanation().isVisible());
    }

    void diagnosesAgainOnRequest() {
        ConnectionSettings settings;
        settings.mode = AccessMode::ObserveTcp;
        settings.seeds = {spareAddress(1).toStdString()};
        QCOMPARE(m_fixture->window->startSession(settings), QString());
        QVERIFY(advanceToFailure());
        auto& button = m_fixture->find<QAbstractButton>("noResponseDiagnose");
        button.click();
        QVERIFY(!button.isEnabled());
        m_fixture->advance();
        QVERIFY(button.isEnabled());
        QVERIFY(explanation().isVisible());
    }

    void failedStartKeepsTheDiagnosisOfTheRunningSession() {
        observe(spareAddress(1));
        QVERIFY(advanceToFailure());
        auto& button = m_fixture->find<QAbstractButton>("noResponseDiagnose");
        button.click();
        QVERIFY(!m_fixture->window->startSession(makeInvalidSettings()).isEmpty());
        QVERIFY(m_fixture->bridge->isRunning());
        QVERIFY(!button.isEnabled());

        observe(spareAddress(2));
        QVERIFY(!m_fixture->window->connections().isDiagnosing());
    }

    void failedStartKeepsTheConfirmationOfAMeasurement() {
        const QString seed = QString::fromStdString(m_fixture->cluster.seed());
        observe(seed);
        verifyPeerIsPolled();
        QVERIFY(asksBeforeMeasuring());
        QVERIFY(!m_fixture->window->startSession(makeInvalidSettings()).isEmpty());
        QVERIFY(!asksBeforeMeasuring());

        observe(seed);
        verifyPeerIsPolled();
        QVERIFY(asksBeforeMeasuring());
    }

    void cancelingTheWindowChoiceReturnsToTheInput() {
        observe(QString::fromStdString(m_fixture->cluster.seed()));
        verifyPeerIsPolled();
        int newWindows = 0;
        m_fixture->window->connections().setWindowOpener(
            [&newWindows](const ClusterProfile&) { ++newWindows; });
        QString keptSeeds;
        onNextDialog("connectionDialog", [&](QWidget& dialog) {
            type(static_cast<ConnectionDialog&>(dialog), "seedsEdit", spareAddress(1));
            onNextDialog("confirmDialog", [&](QWidget& question) {
                onNextDialog("connectionDialog", [&](QWidget& again) {
                    keptSeeds = again.findChild<QLineEdit*>("seedsEdit")->text();
                    onNextDialog("confirmDialog",
                                 [](QWidget& choice) { press(choice, "confirmAlternative"); });
                    press(again, "connectButton");
                });
                press(question, "confirmCancel");
            });
            press(dialog, "connectButton");
        });
        m_fixture->action("actionConnect").trigger();
        QCOMPARE(keptSeeds, spareAddress(1));
        QCOMPARE(newWindows, 1);
        verifyPeerIsPolled();
    }

    void explainsOnceAndRetriesUntilASeedResponds_data() {
        QTest::addColumn<AccessMode>("mode");
        QTest::newRow("observe") << AccessMode::Observe;
        QTest::newRow("join") << AccessMode::Join;
    }
    void explainsOnceAndRetriesUntilASeedResponds() {
        QFETCH(AccessMode, mode);
        ConnectionSettings settings;
        settings.mode = mode;
        settings.seeds = {spareAddress(1).toStdString()};
        QCOMPARE(m_fixture->window->startSession(settings), QString());
        QVERIFY(explanation().isVisible());
        QVERIFY(advanceToFailure());
        for (const char* name :
             {"nodeTable", "messageTable", "inspector", "connectionBanner", "noResponseHistory"}) {
            QVERIFY2(!m_fixture->find<QWidget>(name).isVisible(), name);
        }
        m_fixture->window->showTab(Tab::Packets);
        QVERIFY(m_fixture->find<QWidget>("packetTable").isVisible() && strip().isVisible());
        m_fixture->window->showTab(Tab::Cluster);
        startPeer(spareAddress(1));
        QVERIFY(m_fixture->cluster.advanceUntil([this] { return !explanation().isVisible(); }));
        QCOMPARE(m_fixture->window->focusWidget(), &m_fixture->find<QWidget>("nodeTable"));
    }

    void wrongAddressIsCorrectedInPlace() {
        observe(spareAddress(1));
        QVERIFY(advanceToFailure());
        m_fixture->window->showTab(Tab::Timeline);
        for (const char* name : {"headlineBar", "noResponseDetails", "timelineExport"}) {
            QVERIFY2(!m_fixture->find<QWidget>(name).isVisible(), name);
        }
        QVERIFY(!hasRecentClusters());
        // Leaving asks for no confirmation.
        m_fixture->action("actionStartPage").trigger();
        QVERIFY(!m_fixture->bridge->isRunning());

        observe(spareAddress(1));
        startPeer(spareAddress(2));
        QVERIFY(advanceToFailure());
        auto& editor = m_fixture->find<QLineEdit>("failureEditor");
        QCOMPARE(editor.text(), spareAddress(1));
        editor.selectAll();
        QTest::keyClicks(&editor, spareAddress(2) + '\r');
        verifyPeerIsPolled();
        m_fixture->window->showTab(Tab::Timeline);
        QVERIFY(!strip().isVisible() && !explanation().isVisible() &&
                m_fixture->find<QWidget>("timelineExport").isVisible());
        QVERIFY(hasRecentClusters());
    }

    void missingKeyIsEnteredOnce() {
        m_fixture->keyring.forcedResult = SecretService::Status::NoService;
        startPeer(spareAddress(1), {QByteArray(32, 'k')});
        observe(spareAddress(1));
        QVERIFY(advanceToFailure());
        QVERIFY2(!adviceText().contains("--"), qPrintable(adviceText()));
        QCOMPARE(labelText("statusCluster"), QString());
        auto& editor = m_fixture->find<QLineEdit>("failureEditor");
        QCOMPARE(m_fixture->window->focusWidget(), &editor);
        QCOMPARE(editor.echoMode(), QLineEdit::Password);
        QString focused;
        onNextDialog("connectionDialog", [&](QWidget& dialog) {
            focused = dialog.focusWidget()->objectName();
            dialog.close();
        });
        press(explanation(), "noResponseEdit");
        QCOMPARE(focused, "keysEdit");
        const QString advice = adviceText();
        QTest::keyClicks(&editor, "abc\r");
        QVERIFY(adviceText() != advice);
        editor.selectAll();
        QTest::keyClicks(&editor, key() + '\r');
        verifyPeerIsPolled();
        QCOMPARE(editor.text(), QString());

        m_fixture->window->showTab(Tab::Compare);
        HistoryModel& history = m_fixture->bridge->history();
        QVERIFY(history.info().extent.has_value());
        history.seek(history.info().extent->from);
        m_fixture->cluster.drain();
        QVERIFY(m_fixture->bridge->status().clock().isReplaying());
        disconnectFromPeer();
        // The replay marker has the row.
        m_fixture->find<QAbstractButton>("noticeToggle").click();
        QVERIFY(strip().isVisible());
        QCOMPARE(labelText("statusCluster"), QString());
        press(strip(), "reconnectButton");
        verifyPeerIsPolled();
        QCOMPARE(m_fixture->find<SessionPages>("sessionPages").currentTab(), Tab::Compare);
        disconnectFromPeer();
        auto& recent = m_fixture->find<QMenu>("recentMenu");
        Q_EMIT recent.aboutToShow();
        recent.actions().first()->trigger();
        verifyPeerIsPolled();
    }

    void connectActionOpensBlankConnection() {
        withConnectionDialog([](ConnectionDialog& dialog) {
            type(dialog, "titleEdit", "lab");
            type(dialog, "seedsEdit", spareAddress(1));
            type(dialog, "keysEdit", key());
            press(dialog, "saveButton");
            dialog.accept();
        });
        QVERIFY(m_fixture->bridge->isRunning());
        QCOMPARE(m_fixture->window->windowTitle(), QStringLiteral("lab - Swimscope"));
        withConnectionDialog([](ConnectionDialog& dialog) {
            const ClusterProfile fresh = dialog.profile();
            QCOMPARE(fresh.id + fresh.name, QString());
            QVERIFY(fresh.settings.seeds.empty());
            QVERIFY(fresh.settings.keys.empty());
        });
        Q_EMIT m_fixture->find<QMenu>("savedMenu").aboutToShow();
        withConnectionDialog(
            [](ConnectionDialog& dialog) {
                QCOMPARE(dialog.profile().name, QStringLiteral("lab"));
                QCOMPARE(dialog.profile().settings.keys.size(), 1u);
            },
            "actionEditConnection");
    }

    void editsTheConnectionInItsCurrentMode() {
        startPeer(spareAddress(1));
        ClusterProfile profile;
        profile.name = "lab";
        profile.settings.mode = AccessMode::Observe;
        profile.settings.seeds = {spareAddress(1).toStdString()};
        QCOMPARE(m_fixture->profiles->save(profile), QString());
        profile.settings.mode = AccessMode::Join;
        m_fixture->window->startProfile(profile);
        QTRY_VERIFY(m_fixture->bridge->isRunning());
        m_fixture->advance();
        Q_EMIT m_fixture->find<QMenu>("savedMenu").aboutToShow();
        withConnectionDialog(
            [](ConnectionDialog& dialog) { QCOMPARE(dialog.settings().mode, AccessMode::Join); },
            "actionEditConnection");
    }

    void keepsTheLiveCaptureUntilTheAddressChanges() {
        const QTemporaryDir folder;
        ConnectionSettings settings;
        settings.mode = AccessMode::Observe;
        settings.seeds = {spareAddress(1).toStdString()};
        settings.capture = folder.filePath("gossip").toStdString();
        QCOMPARE(::mkfifo(settings.capture.c_str(), 0600), 0);
        QCOMPARE(m_fixture->window->startSession(settings), QString());
        const auto edit = [this](const char* field, const QString& text) {
            Q_EMIT m_fixture->find<QMenu>("savedMenu").aboutToShow();
            withConnectionDialog(
                [&](ConnectionDialog& dialog) {
                    type(dialog, field, text);
                    dialog.accept();
                },
                "actionEditConnection");
            m_fixture->advance();
        };
        edit("keysEdit", key());
        QVERIFY(!m_fixture->bridge->status().captureBlockReason().isEmpty());
        edit("seedsEdit", spareAddress(2));
        QVERIFY(m_fixture->bridge->status().captureBlockReason().isEmpty());
    }

    void startsProfileWithExplicitKeys() {
        startPeer(spareAddress(1), {QByteArray(32, 'k')});
        ClusterProfile profile;
        profile.name = "lab";
        profile.settings.mode = AccessMode::ObserveTcp;
        profile.settings.seeds = {spareAddress(1).toStdString()};
        QCOMPARE(m_fixture->profiles->save(profile), QString());
        profile.settings.keys = {swimscope::base::Bytes(32, 'k')};
        m_fixture->window->startProfile(profile);
        m_fixture->advance();
        QVERIFY(m_fixture->bridge->status().metrics().observerCount() > 0);
        QVERIFY(m_fixture->keyring.entries.isEmpty());
    }

    void promptsForMissingKeyFromEveryEntryPoint() {
        const QString address = spareAddress(1);
        startPeer(address, {QByteArray(32, 'k')});
        m_fixture->keyring.forcedResult = SecretService::Status::NoService;
        withConnectionDialog([&](ConnectionDialog& dialog) {
            type(dialog, "titleEdit", "lab");
            type(dialog, "seedsEdit", address);
            type(dialog, "keysEdit", key());
            press(dialog, "saveButton");
        });
        ConnectionSettings unsaved;
        unsaved.mode = AccessMode::ObserveTcp;
        unsaved.seeds = {address.toStdString()};
        unsaved.keys = {swimscope::base::Bytes(32, 'k')};
        QCOMPARE(m_fixture->window->startSession(unsaved), QString());
        verifyPeerIsPolled();
        m_fixture->window->close();
        m_fixture->cluster.drain();
        QVERIFY(!m_fixture->window->isVisible());
        m_fixture->close();
        m_fixture->open();

        const QString saved = m_fixture->profiles->profiles().first().id;
        const auto openRecent = [this](int row) {
            auto& recent = m_fixture->find<QListWidget>("recentList");
            Q_EMIT recent.itemActivated(recent.item(row));
        };
        const auto fromTheMenu = [this] {
            auto& menu = m_fixture->find<QMenu>("savedMenu");
            Q_EMIT menu.aboutToShow();
            menu.actions().first()->trigger();
        };
        QCOMPARE(m_fixture->find<QListWidget>("recentList").count(), 2);
        const std::vector<std::function<void()>> entryPoints{
            [&] { openRecent(0); }, [&] { openRecent(1); }, fromTheMenu,
            [&] { m_fixture->window->startProfile(*m_fixture->profiles->find(saved)); }};
        for (const auto& open : entryPoints) {
            QString hint;
            QString failure;
            QString focused;
            onNextDialog("connectionDialog", [&](QWidget& dialog) {
                hint = dialog.findChild<QLabel*>("keysHint")->text();
                failure = dialog.findChild<QLabel*>("connectionFailure")->text();
                focused = dialog.focusWidget()->objectName();
                static_cast<ConnectionDialog&>(dialog).reject();
            });
            open();
            m_fixture->cluster.drain();
            QVERIFY2(hint.contains("Enter the key"), qPrintable(hint));
            QCOMPARE(focused, QStringLiteral("keysEdit"));
            // The message omits the profile name, because the user can edit the name while it is
            // shown.
            QCOMPARE(failure, QStringLiteral("Enter the encryption key for this connection"));
            QVERIFY(!m_fixture->bridge->isRunning());
        }

        // Connecting without the key requires confirmation.
        onNextDialog("connectionDialog", [this](QWidget& dialog) {
            onNextDialog("confirmDialog", [this](QWidget& question) {
                onNextDialog("connectionDialog", [](QWidget& again) {
                    type(static_cast<ConnectionDialog&>(again), "keysEdit", key());
                    press(again, "connectButton");
                });
                press(question, "confirmCancel");
            });
            press(dialog, "connectButton");
        });
        fromTheMenu();
        m_fixture->advance();
        QVERIFY(m_fixture->bridge->status().metrics().observerCount() > 0);
    }
};

SWIMSCOPE_GUI_TEST(ConnectionControllerTest)
#include "connection_controller_test.moc"
