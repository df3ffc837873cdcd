#include <QApplication>
#include <QJsonArray>
#include <QJsonDocument>
#include <QJsonObject>
#include <QLabel>
#include <QLineEdit>
#include <QPlainTextEdit>
#include <QPushButton>
#include <QScopeGuard>
#include <QTableView>
#include <functional>

#include "gui/bridge/settings_mapping.h"
#include "gui/pages/connect/connection_dialog.h"
#include "tests/gui/support/console_rows.h"
#include "tests/gui/support/event_builder.h"
#include "tests/gui/support/member_view_builder.h"
#include "tests/gui/support/scripted_session.h"
#include "tests/gui/support/status_builder.h"
#include "tests/gui/support/test_program.h"
#include "tests/gui/support/window_fixture.h"

using namespace swimscope::gui;
using namespace swimscope::gui::test;
namespace base = swimscope::base;
namespace diagnosis = swimscope::diagnosis;
namespace events = swimscope::events;
namespace session = swimscope::session;

/// Tests remote and attached sessions, and the approval of their commands, with a fake session.
class RemoteSessionTest : public QObject {
    Q_OBJECT

    using Kind = events::ConnectionState::Kind;
    using Approval = events::ConnectionState::Approval;
    using Handler = std::function<void(QWidget&)>;

    Script m_script;
    EventBuilder m_events;
    /// The settings that each started session received.
    std::vector<session::LiveSettings> m_started;
    /// The route that identifies the history of each started session.
    QStringList m_identities;
    /// One handler for each expected dialog. Any further dialog is closed.
    QList<Handler> m_handlers;
    /// The command that each confirmation dialog showed.
    QStringList m_questions;
    QTimer m_dialogTimer;
    std::unique_ptr<QTemporaryDir> m_files;
    std::unique_ptr<WindowFixture> m_fixture;

    static ConnectionSettings viaBastion(AccessMode mode) {
        ConnectionSettings settings;
        settings.mode = mode;
        settings.seeds = {"10.0.0.5:8301"};
        settings.source = session::ViaSource{"ssh bastion"};
        settings.approveCommand();
        return settings;
    }
    static Handler pressing(const char* button) {
        return [button](QWidget& dialog) { dialog.findChild<QAbstractButton*>(button)->click(); };
    }
    static QLineEdit& field(QWidget& dialog, const char* name) {
        return *dialog.findChild<QLineEdit*>(name);
    }
    void handleDialog() {
        QWidget* dialog = QApplication::activeModalWidget();
        if (dialog == nullptr) {
            return;
        }
        if (const auto* command = dialog->findChild<QPlainTextEdit*>("confirmCommand")) {
            m_questions << command->toPlainText();
        }
        if (m_handlers.isEmpty()) {
            dialog->close();
        } else {
            m_handlers.takeFirst()(*dialog);
        }
    }

    EventBuilder& addState(AccessMode mode, Kind kind, const std::string& text = {}) {
        return m_events.add(
            events::ConnectionState{.mode = mode, .kind = kind, .text = base::verbatim(text)});
    }
    /// Emits the added events and applies them to the models.
    void deliver() {
        m_script.records = m_events.take();
        m_fixture->cluster.drain();
    }
    void establish(AccessMode mode) {
        m_events.started("scope");
        addState(mode, mode == AccessMode::Join ? Kind::Joined : Kind::Observing);
        m_events.add(events::PollingState{});
        m_events.add(events::StatusEvaluated{
            StatusBuilder()
                .deadWithoutAddress("db")
                .headline(diagnosis::Health::Warning, base::verbatim("db is down"))
                .headlineTarget(diagnosis::Headline::Page::Nodes, {"db"})});
        deliver();
    }
    void breakConnection(AccessMode mode) {
        diagnosis::ClusterStatus paused = *m_fixture->bridge->findings().status();
        paused.isPaused = true;
        paused.connectionLostSince = paused.at;
        paused.headline.health = diagnosis::Health::Warning;
        m_events.add(events::StatusEvaluated{std::make_shared<diagnosis::ClusterStatus>(paused)});
        addState(mode, Kind::Reconnecting, "Broken pipe");
        deliver();
    }
    void requestApproval(Kind kind, Approval approval) {
        events::ConnectionState state{
            .mode = AccessMode::Observe, .kind = kind, .text = base::verbatim("Reason")};
        state.approval = approval;
        m_events.add(state);
        deliver();
    }
    auto countApprovals() const {
        return std::ranges::count_if(m_script.commands, [](const auto& command) {
            return std::holds_alternative<session::ApproveCommand>(command);
        });
    }
    QString text(const char* label) const { return m_fixture->find<QLabel>(label).text(); }
    bool isShown(const char* widget) const { return m_fixture->find<QWidget>(widget).isVisible(); }

    static void writeProfile(const QString& path, const QString& command) {
        const QJsonObject profile{{"swimscopeProfile", 1},
                                  {"name", "prod"},
                                  {"seeds", QJsonArray{"10.0.0.5:8301"}},
                                  {"via", command}};
        QFile file(path);
        QVERIFY(file.open(QIODevice::WriteOnly));
        file.write(QJsonDocument(profile).toJson());
    }
    void writeKubectl(const char* context) {
        QFile kubectl(m_files->filePath("kubectl"));
        QVERIFY(kubectl.open(QIODevice::WriteOnly,
                             QFile::ReadOwner | QFile::WriteOwner | QFile::ExeOwner));
        kubectl.write(QByteArray("#!/bin/sh\necho ") + context);
    }
    QString importProfile(const QString& command) {
        writeProfile(m_files->filePath("in.json"), command);
        QString id;
        m_fixture->profiles->importFile(m_files->filePath("in.json"), id);
        return id;
    }
    void startProfile(const QString& id) {
        if (const ClusterProfile* saved = m_fixture->profiles->find(id)) {
            ClusterProfile profile = *saved;
            profile.settings.keys = {base::Bytes(16, 'k')};
            m_fixture->window->startProfile(profile);
        }
    }
    bool needsApproval(const QString& id) const {
        return m_fixture->profiles->find(id)->settings.needsApproval();
    }

private Q_SLOTS:
    void initTestCase() {
        connect(&m_dialogTimer, &QTimer::timeout, this, &RemoteSessionTest::handleDialog);
        m_dialogTimer.start(10);
    }
    void init() {
        m_script = {};
        m_events = {};
        m_started.clear();
        m_identities.clear();
        m_handlers.clear();
        m_questions.clear();
        m_files = std::make_unique<QTemporaryDir>();
        m_fixture =
            std::make_unique<WindowFixture>([this](const ConnectionSettings& settings)
                                                -> base::Result<std::unique_ptr<session::Session>> {
                m_started.push_back(*applyConsents(settings));
                m_identities << QString::fromStdString(settings.recording->via);
                return std::unique_ptr<session::Session>(
                    std::make_unique<ScriptedSession>(m_script));
            });
    }
    void cleanup() { m_fixture.reset(); }

    void showsProgressAndDisconnectsWhileConnecting_data() {
        QTest::addColumn<AccessMode>("mode");
        QTest::newRow("observe") << AccessMode::Observe;
        QTest::newRow("join") << AccessMode::Join;
    }
    void showsProgressAndDisconnectsWhileConnecting() {
        QFETCH(AccessMode, mode);
        QCOMPARE(m_fixture->window->startSession(viaBastion(mode)), QString());
        addState(mode, Kind::Connecting, "Starting the command");
        deliver();
        QCOMPARE(m_fixture->connectionMessage().title, QString());
        QCOMPARE(m_fixture->connectionMessage().text, "Starting the command");
        QCOMPARE(text("statusRoute"), "via ssh bastion");
        QSignalSpy stopped(m_fixture->bridge.get(), &SessionBridge::stopped);
        m_fixture->action("actionDisconnect").trigger();
        m_fixture->cluster.drain();
        QCOMPARE(stopped.count(), 1);
        QVERIFY(!m_script.left);
    }

    void showsBrokenConnectionUntilRestored_data() {
        showsProgressAndDisconnectsWhileConnecting_data();
    }
    void showsBrokenConnectionUntilRestored() {
        QFETCH(AccessMode, mode);
        QCOMPARE(m_fixture->window->startSession(viaBastion(mode)), QString());
        establish(mode);
        QVERIFY(!isShown("connectionBanner"));
        breakConnection(mode);
        // A new attempt does not end the outage.
        addState(mode, Kind::Connecting, "Starting the command");
        deliver();
        QVERIFY(isShown("connectionBanner"));
        QCOMPARE(m_fixture->connectionMessage().title, "Connection lost");
        QVERIFY(m_fixture->connectionMessage().text.startsWith("Showing data as of"));
        QVERIFY(!isShown("headlineBar"));
        QVERIFY(text("statusLocalNode").startsWith("Connection lost"));
        QVERIFY(m_fixture->window->windowTitle().startsWith("Warning"));
        QVERIFY(m_fixture->bridge->nodes().connectionLostSince());
        QVERIFY(!isShown("statusHealth"));
        QVERIFY(!m_fixture->find<QWidget>("headlineAcknowledge").isEnabled());
        QCOMPARE(m_fixture->action("actionRefresh").toolTip(), "Not connected to the remote host");
        QCOMPARE(m_fixture->bridge->ping("db"), 0u);
        establish(mode);
        QVERIFY(!isShown("connectionBanner"));
        QVERIFY(isShown("headlineBar"));
        QVERIFY(!m_fixture->bridge->nodes().connectionLostSince());
        QVERIFY(m_fixture->action("actionRefresh").isEnabled());
        QVERIFY(m_fixture->find<QWidget>("headlineAcknowledge").isEnabled());
        QCOMPARE(m_fixture->bridge->status().isMember(), mode == AccessMode::Join);
    }

    void disconnectsWithoutLeaveWhileReconnecting() {
        QCOMPARE(m_fixture->window->startSession(viaBastion(AccessMode::Join)), QString());
        establish(AccessMode::Join);
        breakConnection(AccessMode::Join);
        QSignalSpy stopped(m_fixture->bridge.get(), &SessionBridge::stopped);
        m_fixture->action("actionDisconnect").trigger();
        m_fixture->cluster.drain();
        QCOMPARE(stopped.count(), 1);
        QVERIFY(!m_script.left);
    }

    void showsFailedStartInTheDialog() {
        QString failure;
        QString focusedText;
        m_handlers << [&](QWidget& dialog) {
            focusedText = dialog.focusWidget()->property("text").toString();
            failure = dialog.findChild<QLabel*>("connectionFailure")->text();
            dialog.close();
        };
        QCOMPARE(m_fixture->window->startSession(viaBastion(AccessMode::Observe)), QString());
        m_script.records =
            m_events.add(events::SessionEnded{base::verbatim("Permission denied")}).take();
        QTRY_COMPARE_WITH_TIMEOUT(failure, "Permission denied", kTimeoutMs);
        QVERIFY2(focusedText.startsWith("ssh "), qPrintable(focusedText));
        m_fixture->cluster.drain();
        QCOMPARE(m_fixture->connectionMessage().text, "Permission denied");
        QVERIFY(!isShown("noticeBanner"));
    }

    void decliningTheFirstApprovalEndsTheSession() {
        QCOMPARE(m_fixture->window->startSession(viaBastion(AccessMode::Observe)), QString());
        requestApproval(Kind::Connecting, Approval::Upload);
        QTRY_VERIFY_WITH_TIMEOUT(m_fixture->bridge->isIdle(), kTimeoutMs);
        QCOMPARE(countApprovals(), 0);
    }

    void offersADeclinedApprovalDuringAReconnection() {
        QCOMPARE(m_fixture->window->startSession(viaBastion(AccessMode::Observe)), QString());
        establish(AccessMode::Observe);
        requestApproval(Kind::Reconnecting, Approval::DebugContainer);
        QTRY_COMPARE_WITH_TIMEOUT(m_questions.size(), 1, kTimeoutMs);
        requestApproval(Kind::Reconnecting, Approval::None);
        requestApproval(Kind::Reconnecting, Approval::DebugContainer);
        QVERIFY(QApplication::activeModalWidget() == nullptr && m_questions.size() == 1);
        QCOMPARE(countApprovals(), 0);
        m_handlers << pressing("confirmDo");
        QVERIFY(isShown("reviewApprovalButton"));
        pressing("reviewApprovalButton")(*m_fixture->window);
        QTRY_COMPARE_WITH_TIMEOUT(countApprovals(), 1, kTimeoutMs);
    }

    void savesAKubernetesTargetWithoutPermissions() {
        m_handlers << [](QWidget& dialog) {
            field(dialog, "seedsEdit").setText("unused:1");
            field(dialog, "kubeEdit").setText("loki/svc/ring");
            field(dialog, "kube_contextEdit").setText("prod");
            field(dialog, "kube_imageEdit").setText("alpine");
            pressing("saveButton")(dialog);
            dialog.close();
        };
        m_fixture->action("actionConnect").trigger();
        ClusterProfile profile = m_fixture->profiles->profiles().value(0);
        QVERIFY(profile.settings.kube());
        profile.settings.allowUpload = profile.settings.kube()->allowDebugContainer = true;
        QCOMPARE(m_fixture->profiles->save(profile), QString());
        m_fixture->open();
        startProfile(profile.id);
        const session::Source expected = session::KubeSource{"loki/svc/ring", "prod", "alpine"};
        QCOMPARE(m_started.size(), 1u);
        QVERIFY(m_started[0].source == expected && !m_started[0].allowUpload);
        QVERIFY(m_fixture->window->windowTitle().contains("loki/svc/ring"));
        QCOMPARE(text("statusRoute"), "via kubectl --context prod");
    }

    void currentContextsHaveSeparateHistories() {
        const auto restore = qScopeGuard([path = qgetenv("PATH")] { qputenv("PATH", path); });
        qputenv("PATH", m_files->path().toUtf8());
        ConnectionSettings settings = makeDefaultProfile().settings;
        settings.source = session::KubeSource{"svc/ring"};
        settings.approveCommand();
        for (const char* context : {"prod", "staging"}) {
            writeKubectl(context);
            m_fixture->open();
            QCOMPARE(m_fixture->window->startSession(settings), QString());
            QCOMPARE(m_started.back().kube()->context, context);
        }
        QVERIFY(m_identities[0] != m_identities[1]);
    }

    void savesTheCurrentContextInTheProfile() {
        const auto restore = qScopeGuard([path = qgetenv("PATH")] { qputenv("PATH", path); });
        qputenv("PATH", m_files->path().toUtf8());
        writeKubectl("prod");
        m_handlers << [](QWidget& dialog) {
            field(dialog, "kubeEdit").setText("svc/ring");
            pressing("saveButton")(dialog);
            dialog.close();
        };
        m_fixture->action("actionConnect").trigger();
        writeKubectl("staging");
        startProfile(m_fixture->profiles->profiles().value(0).id);
        QCOMPARE(m_started.size(), 1u);
        QCOMPARE(m_started.back().kube()->context, "prod");
    }

    void showsKubectlAsAFootnoteOfAnApproval() {
        ConnectionSettings settings = makeDefaultProfile().settings;
        settings.source = session::KubeSource{"svc/ring", "prod"};
        settings.approveCommand();
        QString footnote;
        m_handlers << [&footnote](QWidget& dialog) {
            footnote = dialog.findChild<QLabel*>("confirmFootnote")->text();
            dialog.close();
        };
        QCOMPARE(m_fixture->window->startSession(settings), QString());
        requestApproval(Kind::Connecting, Approval::DebugContainer);
        QTRY_COMPARE_WITH_TIMEOUT(footnote, "Command: kubectl --context prod", kTimeoutMs);
        QCOMPARE(m_questions, QStringList());
    }

    void showsThePodColumnIfNamesDiffer() {
        QCOMPARE(m_fixture->window->startSession(viaBastion(AccessMode::Observe)), QString());
        establish(AccessMode::Observe);
        m_fixture->action("actionShowNodes").trigger();
        diagnosis::ClusterStatus status = *m_fixture->bridge->findings().status();
        for (const QString pod : {"db", "store-0"}) {
            status.podNames["db"] = pod.toStdString();
            m_events.add(
                events::StatusEvaluated{std::make_shared<diagnosis::ClusterStatus>(status)});
            deliver();
            QCOMPARE(rows(m_fixture->bridge->nodes(), {NodeTableModel::Pod}), QStringList{pod});
            QCOMPARE(m_fixture->find<QTableView>("nodeTable").isColumnHidden(NodeTableModel::Pod),
                     pod == "db");
        }
    }

    void uploadsInTheSameSessionAfterApproval() {
        m_handlers << pressing("confirmDo");
        QCOMPARE(m_fixture->window->startSession(viaBastion(AccessMode::Observe)), QString());
        requestApproval(Kind::Connecting, Approval::Upload);
        QTRY_COMPARE_WITH_TIMEOUT(countApprovals(), 1, kTimeoutMs);
        QCOMPARE(m_questions, QStringList{"ssh bastion"});
        QCOMPARE(m_started.size(), 1u);
        establish(AccessMode::Observe);
        addPollRound(m_events, {MemberViewBuilder("db").add("db")});
        deliver();
        // The approval of the command survives a restart, but that of the upload does not.
        RecentClusters recents(*m_fixture->profiles);
        recents.restore();
        const ConnectionSettings recent = recents.list(1).first().settings;
        QCOMPARE(recent.via(), "ssh bastion");
        QVERIFY(!recent.needsApproval() && !recent.allowUpload);
    }

    void attachedSessionIsReadOnly() {
        ConnectionSettings settings;
        settings.mode = AccessMode::Observe;
        settings.source = session::AttachSource{.cluster = "prod"};
        QCOMPARE(m_fixture->window->startSession(settings), QString());
        establish(AccessMode::Observe);
        QVERIFY(m_fixture->window->windowTitle().contains("prod"));
        QVERIFY(isShown("attachedBadge") && !isShown("modeSwitch"));
        QVERIFY(m_fixture->action("actionRefresh").toolTip().contains("read-only"));
        QVERIFY(!m_fixture->find<QWidget>("headlineAcknowledge").isEnabled());
        QCOMPARE(m_fixture->bridge->submit(session::RefreshCommand{}), 0u);
    }

    void keepsTheRowsOfARestartedService() {
        ConnectionSettings settings;
        settings.mode = AccessMode::Observe;
        settings.source = session::AttachSource{};
        QCOMPARE(m_fixture->window->startSession(settings), QString());
        establish(AccessMode::Observe);
        m_events.message("web", "before");
        breakConnection(AccessMode::Observe);
        establish(AccessMode::Observe);
        m_events.message("web", "after");
        deliver();
        QCOMPARE(listMessages(m_fixture->bridge->console()), (QStringList{"before", "after"}));
    }

    void savesAttachSettingsFromTheDialog() {
        m_handlers << [](QWidget& dialog) {
            pressing("attachBox")(dialog);
            QVERIFY(!field(dialog, "seedsEdit").isEnabled());
            field(dialog, "attachEdit").setText("prod");
            field(dialog, "socketEdit").setText("/s");
            field(dialog, "historyEdit").setText("30m");
            field(dialog, "viaEdit").setText("ssh monitor");
            pressing("saveButton")(dialog);
            dialog.close();
        };
        m_fixture->action("actionConnect").trigger();
        m_fixture->open();
        startProfile(m_fixture->profiles->profiles().value(0).id);
        const session::Source expected =
            session::AttachSource{"prod", "/s", std::chrono::minutes(30), "ssh monitor"};
        QCOMPARE(m_started.size(), 1u);
        QVERIFY(m_started[0].source == expected && !m_started[0].allowUpload);
        QCOMPARE(m_questions, QStringList());
    }

    void asksOnceBeforeRunningAnImportedCommand() {
        const QString id = importProfile("ssh bastion");
        startProfile(id);
        QCOMPARE(m_questions, QStringList{"ssh bastion"});
        QVERIFY(m_started.empty());
        m_handlers << pressing("confirmDo");
        startProfile(id);
        QCOMPARE(m_started.size(), 1u);
        m_fixture->open();
        startProfile(id);
        QCOMPARE(m_started.size(), 2u);
        QCOMPARE(m_questions.size(), 2);
    }

    void filesCarryNoApproval() {
        ClusterProfile own;
        own.name = "own";
        own.settings = viaBastion(AccessMode::Observe);
        ProfileStore& store = *m_fixture->profiles;
        QCOMPARE(store.save(own), QString());
        const QDir folder(ProfileStore::defaultDirectory());
        QCOMPARE(store.exportFile(own.id, folder.filePath("copied.json")), QString());
        QString imported;
        QCOMPARE(store.importFile(folder.filePath("copied.json"), imported), QString());
        QVERIFY(!needsApproval(own.id) && needsApproval(imported) && needsApproval("copied"));
        writeProfile(folder.filePath(own.id + ".json"), "ssh other");
        store.reload();
        QVERIFY(needsApproval(own.id));
        QVERIFY(!m_fixture->window->startSession(store.find(own.id)->settings).isEmpty());
        QVERIFY(m_started.empty());
    }

    void editingAnImportedCommandDoesNotApproveIt() {
        const QString id = importProfile("true");
        m_handlers <<
            [this, id](QWidget& dialog) {
                static_cast<ConnectionDialog&>(dialog).editProfile(*m_fixture->profiles->find(id));
                QTest::keyClicks(&field(dialog, "viaEdit"), " 2");
                pressing("saveButton")(dialog);
                // The timer cannot handle the question while this handler runs.
                QTimer::singleShot(0, &dialog, [&dialog] { pressing("testButton")(dialog); });
            } << pressing("confirmCancel")
                   << pressing("connectButton") << pressing("confirmCancel");
        m_fixture->action("actionConnect").trigger();
        QCOMPARE(m_questions, (QStringList{"true 2", "true 2"}));
        QVERIFY(needsApproval(id) && m_started.empty());
    }

    void asksBeforeEnteringAnImportedKubernetesTarget() {
        ClusterProfile own = makeDefaultProfile();
        own.name = "own";
        own.settings.source = session::KubeSource{"svc/ring", "prod"};
        ProfileStore& store = *m_fixture->profiles;
        QCOMPARE(store.save(own), QString());
        QCOMPARE(store.exportFile(own.id, m_files->filePath("kube.json")), QString());
        QString id;
        QCOMPARE(store.importFile(m_files->filePath("kube.json"), id), QString());
        QStringList texts;
        m_handlers << [&texts](QWidget& dialog) {
            for (const char* name : {"confirmMessage", "confirmFootnote"}) {
                texts << dialog.findChild<QLabel*>(name)->text();
            }
            dialog.close();
        } << pressing("confirmDo");
        startProfile(id);
        QCOMPARE(texts, (QStringList{"Connect to svc/ring?", "Command: kubectl --context prod"}));
        QVERIFY(needsApproval(id) && m_started.empty());
        startProfile(id);
        QVERIFY(!needsApproval(id) && m_started.size() == 1);
    }

    void resolvingTheKubernetesContextKeepsTheApproval_data() {
        QTest::addColumn<bool>("isImported");
        QTest::newRow("own") << false;
        QTest::newRow("imported") << true;
    }
    void resolvingTheKubernetesContextKeepsTheApproval() {
        QFETCH(bool, isImported);
        QFile kubectl(m_files->filePath("kubectl"));
        QVERIFY(kubectl.open(QIODevice::WriteOnly, QFile::ReadOwner | QFile::ExeOwner));
        kubectl.write("#!/bin/sh\necho staging\n");
        kubectl.close();
        const auto restore = qScopeGuard([path = qgetenv("PATH")] { qputenv("PATH", path); });
        qputenv("PATH", m_files->path().toUtf8());

        ClusterProfile own = makeDefaultProfile();
        own.name = "own";
        own.settings.source = session::KubeSource{"svc/ring", ""};
        own.settings.approveCommand();
        ProfileStore& store = *m_fixture->profiles;
        QCOMPARE(store.save(own), QString());
        QString id = own.id;
        if (isImported) {
            QCOMPARE(store.exportFile(own.id, m_files->filePath("kube.json")), QString());
            QCOMPARE(store.importFile(m_files->filePath("kube.json"), id), QString());
        }
        const QString error = m_fixture->window->startSession(store.find(id)->settings);
        if (isImported) {
            QVERIFY2(error.contains("has not been approved"), qPrintable(error));
            QVERIFY(m_started.empty());
            return;
        }
        QCOMPARE(error, QString());
        QCOMPARE(m_started.size(), 1u);
        QCOMPARE(m_started[0].kube()->context, "staging");
    }

    void showsHiddenPartsOfACommand() {
        startProfile(importProfile(QStringLiteral("ssh <b>a</b>\n\u202erm   x")));
        QCOMPARE(m_questions, QStringList{"ssh <b>a</b>\\x0a\\xe2\\x80\\xaerm \\x20 x"});
        QCOMPARE(importProfile(QString(session::kMaxViaLength + 1, u'x')), QString());
    }
};

SWIMSCOPE_GUI_TEST(RemoteSessionTest)
#include "remote_session_test.moc"
