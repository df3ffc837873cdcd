#include <QComboBox>
#include <QContextMenuEvent>
#include <QDialog>
#include <QLabel>
#include <QLineEdit>
#include <QListView>
#include <QMenu>
#include <QMenuBar>
#include <QPushButton>
#include <QRadioButton>
#include <QRegularExpression>
#include <QTimer>
#include <functional>

#include "engine/monitor/session/live/join/join_planner.h"
#include "engine/node/app_protocols/tags.h"
#include "gui/app/controllers/confirmations.h"
#include "gui/app/window/help_dialogs.h"
#include "gui/app/window/main_window.h"
#include "gui/app/window/window_menus.h"
#include "gui/pages/connect/connection_dialog.h"
#include "gui/pages/connect/join_dialog.h"
#include "gui/pages/nodes/node_details_view.h"
#include "gui/pages/timeline/timeline_page.h"
#include "gui/widgets/confirm_dialog.h"
#include "gui/widgets/style/eliding_proxy_style.h"
#include "gui/widgets/style/motion_settings.h"
#include "gui/widgets/style/theme.h"
#include "gui/widgets/style/type_scale.h"
#include "gui/widgets/style/zoom.h"
#include "gui/widgets/tables/filter_bar.h"
#include "tests/gui/support/member_view_builder.h"
#include "tests/gui/support/session_settings.h"
#include "tests/gui/support/status_builder.h"
#include "tests/gui/support/test_language.h"
#include "tests/gui/support/test_program.h"
#include "tests/gui/support/truncated_text.h"
#include "tests/gui/support/window_fixture.h"
#include "tests/support/diagnosis_builder.h"

using namespace swimscope;
using namespace swimscope::gui;
using namespace swimscope::gui::test;

/// Checks every page, dialog, menu and drop-down for clipped text. It covers both languages and an
/// artificially long one, a small and a typical screen, and realistic node names. Set
/// QT_SCALE_FACTOR to test a high-DPI screen.
class TextClippingTest : public QObject {
    Q_OBJECT

    std::unique_ptr<TestLanguage> m_language;
    std::unique_ptr<WindowFixture> m_fixture;
    QSize m_screen;
    QStringList m_violations;
    Tooltips m_tooltips = Tooltips::Allowed;

    MainWindow& window() { return *m_fixture->window; }

    /// Returns a node name for the test. Normally the name has almost 70 characters, with `number`
    /// in the middle. If the test requires all text to fit without tool tips, the name is short.
    std::string nodeName(int number) const {
        return m_tooltips == Tooltips::NotAllowed
                   ? "web-" + std::to_string(number)
                   : "mimir-store-gateway-production-" + std::to_string(number) +
                         ".mimir-headless.eu-west.cluster.local";
    }

    static void processEvents() {
        for (int i = 0; i < 4; ++i) {
            QCoreApplication::sendPostedEvents();
            QCoreApplication::processEvents();
        }
    }

    /// Records one violation. QtTest prefixes the output with the test name and language.
    void addViolation(const QString& context, const QSize& size, const QString& message) {
        m_violations << QStringLiteral("%1x%2 %3: %4")
                            .arg(size.width())
                            .arg(size.height())
                            .arg(context, message);
    }

    void checkWidget(const QString& context, QWidget& root) {
        processEvents();
        measureWidget(context, root);
    }

    void measureWidget(const QString& context, QWidget& root) {
        const QSize available = root.isWindow() ? m_screen : root.size();
        if (root.width() > available.width() || root.height() > available.height()) {
            addViolation(context, root.size(), QStringLiteral("is larger than the screen"));
        }
        for (const QString& violation : findTruncatedText(root, m_tooltips)) {
            addViolation(context, root.size(), violation);
        }
    }

    void verifyNoViolations() {
        for (const QString& violation : std::as_const(m_violations)) {
            qWarning("%s", qPrintable(violation));
        }
        QCOMPARE(m_violations.size(), 0);
    }

    /// Applies the events to all models, as a session would.
    void applyEvents(EventBuilder& events) {
        const auto reports = events.take();
        SessionBridge& bridge = *m_fixture->bridge;
        bridge.nodes().apply(reports);
        bridge.console().apply(reports);
        bridge.memberViews().apply(reports);
        bridge.findings().apply(reports);
        bridge.connectivity().apply(reports);
        bridge.status().apply(reports);
    }

    void populateCluster(AccessMode mode) {
        SessionBridge& bridge = *m_fixture->bridge;
        bridge.status().setStarting(
            swimscope::gui::test::sessionSettings(QString::fromStdString(nodeName(1)), mode));
        EventBuilder events;
        events.started(nodeName(1));
        for (int node = 1; node <= 12; ++node) {
            events.joined(nodeName(node), 4, "tier=frontend");
        }
        events.after(2000).suspected(nodeName(3), nodeName(4)).died(nodeName(5), nodeName(6));
        events.probeAcked(nodeName(2), 12.5)
            .message(nodeName(7), "a text that is longer than most");
        events.userEvent("deploy-" + nodeName(8), "v42");
        std::vector<MemberViewBuilder> tables;
        for (int observer = 1; observer <= 6; ++observer) {
            MemberViewBuilder table(nodeName(observer));
            for (int node = 1; node <= 12; ++node) {
                table.add(nodeName(node), node == observer % 4 + 3 ? wire::NodeState::Dead
                                                                   : wire::NodeState::Alive);
            }
            tables.push_back(table);
        }
        gui::test::addPollRound(events, tables);
        for (int node = 2; node <= 6; ++node) {
            poller::LinkProbed probed;
            probed.from = nodeName(1);
            probed.to = nodeName(node);
            probed.rtt = std::chrono::milliseconds(node);
            probed.verdict = node % 2 == 0 ? poller::LinkProbed::Verdict::Reachable
                                           : poller::LinkProbed::Verdict::Unreachable;
            events.add(poller::PollerEvent{probed});
            std::swap(probed.from, probed.to);
            probed.verdict = poller::LinkProbed::Verdict::Reachable;
            events.add(poller::PollerEvent{probed});
        }
        poller::PollProgress progress;
        progress.known = progress.answered = 240;
        progress.elapsed = std::chrono::milliseconds(12400);
        progress.done = true;
        events.add(poller::PollerEvent{progress});
        events.add(poller::PollerEvent{poller::FetchFailed{}});
        auto status = std::make_shared<diagnosis::ClusterStatus>(*events.lastStatus);
        const diagnosis::ClusterStatusRef findings =
            StatusBuilder().dead(nodeName(5)).deadWithoutAddress(nodeName(6)).build();
        status->findings = findings->findings;
        status->findings[0].candidates = {
            {diagnosis::CauseCode::Hung, base::verbatim("a TCP ping")}};
        status->pools = {{"Consul", "LAN", {"eu-west-1"}, 240, 3, 3, nodeName(1), 2}};
        events.add(events::PollingState{false, std::chrono::seconds(5), 256'000});
        status->headline.health = diagnosis::Health::Warning;
        status->headline.text = base::phrase(
            "{0} is marked dead, but {1} still reports it as alive", nodeName(5), nodeName(6));
        events.add(events::StatusEvaluated{status});
        applyEvents(events);
        Q_EMIT bridge.started();
        processEvents();
        window().selectNode(NodeName(nodeName(3)));
    }

    void checkDialog(const QString& context, const std::function<void()>& open) {
        QTimer::singleShot(0, this, [this, context] {
            auto* dialog = qobject_cast<QDialog*>(QApplication::activeModalWidget());
            checkDialog(context, *dialog);
            dialog->reject();
        });
        open();
    }

    /// Limits the dialog to the screen size, as a window manager would, and checks it.
    void checkDialog(const QString& context, QDialog& dialog) {
        constexpr int kTitleBar = 32;
        // Until the dialog is exposed, the display server may still report sizes from before the
        // layout.
        QVERIFY(QTest::qWaitForWindowExposed(&dialog, kTimeoutMs));
        dialog.resize(dialog.size().boundedTo(m_screen - QSize(0, kTitleBar)));
        checkWidget(context, dialog);
        checkComboBoxes(context, dialog);
    }

    void checkComboBoxes(const QString& context, QWidget& root) {
        for (QComboBox* choice : root.findChildren<QComboBox*>()) {
            if (!choice->isVisible() || choice->count() == 0) {
                continue;
            }
            choice->showPopup();
            processEvents();
            const QAbstractItemView& list = *choice->view();
            const int last = qMin(choice->count(), choice->maxVisibleItems()) - 1;
            const auto row = [&](int number) {
                return list.visualRect(choice->model()->index(number, choice->modelColumn()));
            };
            if (row(last).bottom() - row(0).top() >= list.viewport()->height()) {
                addViolation(
                    context, list.size(),
                    widgetPath(*choice) + QStringLiteral(" opens without all of its rows"));
            }
            for (const QWidget* part : list.window()->findChildren<QWidget*>()) {
                if (part->inherits("QComboBoxPrivateScroller") && part->isVisible()) {
                    addViolation(context, list.size(),
                                 widgetPath(*choice) + QStringLiteral(" hides a row"));
                }
            }
            checkWidget(context + QStringLiteral(" list"), *list.window());
            choice->hidePopup();
        }
    }

    /// Does not process events, because a focus change would close the menu and may delete it.
    void checkMenu(QMenu& menu) {
        if (menu.sizeHint().height() > m_screen.height()) {
            addViolation(menu.objectName(), menu.sizeHint(), QStringLiteral("scrolls"));
        }
        measureWidget(menu.objectName(), menu);
        menu.close();
    }

    /// Opens the widget's context menu as the Menu key would, and checks it.
    void checkContextMenu(QWidget& widget) {
        bool checked = false;
        QTimer::singleShot(0, this, [this, &checked] {
            if (auto* menu = qobject_cast<QMenu*>(QApplication::activePopupWidget())) {
                checkMenu(*menu);
                checked = true;
            }
        });
        QContextMenuEvent event(QContextMenuEvent::Keyboard, widget.rect().center(),
                                widget.mapToGlobal(widget.rect().center()));
        QApplication::sendEvent(&widget, &event);
        processEvents();
        QVERIFY2(checked, qPrintable(widgetPath(widget)));
    }

    void saveProfiles() {
        for (int number = 1; number <= 3; ++number) {
            ClusterProfile profile;
            profile.name = QString::fromStdString(nodeName(number));
            profile.production = number == 1;
            profile.settings.seeds.push_back(profile.name.toStdString() + ":7946");
            QCOMPARE(m_fixture->profiles->save(profile), QString());
        }
    }

    void checkStartPage() {
        checkWidget(QStringLiteral("start page"), window());
        saveProfiles();
        checkWidget(QStringLiteral("start page with recent clusters"), window());
    }

    void checkMessageBox() {
        const QString path = QStringLiteral("/nowhere/") + QString::fromStdString(nodeName(1));
        checkDialog(QStringLiteral("error"),
                    [&] { ConfirmDialog::showError(window(), QStringLiteral("Error"), path); });
    }

    void checkDialogs() {
        ConnectionDialog remote(*m_fixture->profiles, *m_fixture->vault, &window());
        ClusterProfile attached;
        attached.settings.source = swimscope::session::AttachSource{.via = "ssh bastion"};
        remote.editProfile(attached);
        remote.show();
        checkDialog(QStringLiteral("connection, attach"), remote);
        remote.hide();
        ConnectionDialog connection(*m_fixture->profiles, *m_fixture->vault, &window());
        connection.show();
        checkDialog(QStringLiteral("connection"), connection);
        connection.findChild<QPushButton*>("moreButton")->click();
        checkDialog(QStringLiteral("connection, more"), connection);
        connection.hide();
        checkDialog(QStringLiteral("shortcuts"),
                    [this] { m_fixture->action("actionShortcuts").trigger(); });
        checkDialog(QStringLiteral("diagnostics"),
                    [this] { m_fixture->action("actionCopyDiagnostics").trigger(); });
        checkDialog(QStringLiteral("about"),
                    [this] { m_fixture->action("actionAbout").trigger(); });
        ClusterProfile cluster;
        cluster.name = QString::fromStdString(nodeName(1));
        cluster.production = true;
        const ConfirmationContext context(cluster, 240);
        checkDialog(QStringLiteral("allow sending"),
                    [&] { confirmAllowSending(context, &window()); });
        checkDialog(QStringLiteral("join"), [&] {
            const auto view = MemberViewBuilder("n1").add("n1").build({});
            const auto planned =
                swimscope::session::planJoin({}, {.view = view, .mergesClusters = true});
            JoinDialog dialog(planned.plan, context.name, /*isProduction=*/true, &window());
            dialog.findChild<QPushButton*>("joinDetailsButton")->click();
            dialog.exec();
        });
        checkDialog(QStringLiteral("broadcast"), [&] { confirmBroadcast(context, &window()); });
    }

    void checkJoinModePages() {
        m_fixture->visitPages([this](const QString& page) {
            checkWidget(page, window());
            checkComboBoxes(page, window());
        });
        m_fixture->action("actionShowMap").trigger();
        window().selectNode(std::nullopt);
        checkWidget(QStringLiteral("map and overview"), window());
    }

    void checkClusterPanes() {
        m_fixture->action("actionShowNodes").trigger();
        checkWidget(QStringLiteral("nodes"), window());
        m_fixture->action("actionShowMessages").trigger();
        checkWidget(QStringLiteral("console"), window());
        m_fixture->find<FilterBar>("messageFilterBar").setText("dir:in | dir:out");
        m_fixture->find<QTableView>("messageTable").selectRow(0);
        m_fixture->find<QPushButton>("payloadOptionsButton").click();
        checkWidget(QStringLiteral("messages"), window());
        checkComboBoxes(QStringLiteral("messages"), window());
    }

    void checkCompletionPopups() {
        m_fixture->action("actionShowNodes").trigger();
        m_fixture->action("actionFind").trigger();
        for (const char* prefix : {"s", "state:", "name:"}) {
            auto* field = qobject_cast<QLineEdit*>(window().focusWidget());
            QVERIFY(field != nullptr);
            field->clear();
            QTest::keyClicks(field, QLatin1String(prefix));
            processEvents();
            QWidget* popup = QApplication::activePopupWidget();
            QVERIFY2(popup != nullptr, prefix);
            checkWidget(QStringLiteral("completions of %1").arg(QLatin1String(prefix)), *popup);
            popup->hide();
            field->clear();
        }
    }

    void checkMenus() {
        checkWidget(QStringLiteral("menu bar"), *window().menuBar());
        for (QMenu* menu : window().menuBar()->findChildren<QMenu*>()) {
            menu->popup({0, 0});
            checkMenu(*menu);
        }
        m_fixture->action("actionShowNodes").trigger();
        checkContextMenu(m_fixture->find<QWidget>("nodeTable"));
    }

private Q_SLOTS:
    void initTestCase() {
        ElidingProxyStyle::install(QStringLiteral("Fusion"));
        applyBodyFont();
        MotionSettings::instance().setPreference(MotionSettings::Preference::Reduced);
        ThemeNotifier::instance().apply(ThemeChoice::Light);
    }

    void init() {
        QFETCH_GLOBAL(QString, language);
        QFETCH_GLOBAL(bool, longer);
        QFETCH_GLOBAL(QSize, screen);
        m_violations.clear();
        m_tooltips = longer ? Tooltips::AllowedForShortText : Tooltips::Allowed;
        m_screen = screen;
        m_fixture = std::make_unique<WindowFixture>(WindowFixture::Closed{});
        m_fixture->translator.setLanguage(language);
        m_language = std::make_unique<TestLanguage>(
            language, longer ? TestLanguage::Longer : TestLanguage::AsTranslated);
        QCoreApplication::installTranslator(m_language.get());
        m_fixture->open();
        window().resize(screen);
        processEvents();
        QCOMPARE(window().size(), screen);
    }
    void cleanup() {
        m_fixture.reset();
        m_language.reset();
    }

    void initTestCase_data() {
        QTest::addColumn<QString>("language");
        QTest::addColumn<bool>("longer");
        QTest::addColumn<QSize>("screen");
        for (const QSize screen : {QSize(1024, 600), QSize(1280, 800)}) {
            const auto add = [&screen](const char* name, const char* language, bool longer) {
                QTest::addRow("%s %d", name, screen.width())
                    << QString::fromLatin1(language) << longer << screen;
            };
            add("English", "en", false);
            add("Chinese", "zh_CN", false);
            add("longer", "en", true);
        }
    }

    // Opening a window takes longer than most checks, so the checks of one state share a window.
    void startPageAndDialogsFit() {
        checkStartPage();
        checkMessageBox();
        checkDialogs();
        verifyNoViolations();
    }

    void joinModeFits() {
        populateCluster(AccessMode::Join);
        checkMenus();
        checkCompletionPopups();
        checkJoinModePages();
        window().selectNode(NodeName(nodeName(3)));
        checkClusterPanes();
        verifyNoViolations();
    }

    void observeModePagesFit() {
        populateCluster(AccessMode::ObserveTcp);
        m_fixture->visitPages([this](const QString& page) { checkWidget(page, window()); });
        verifyNoViolations();
    }

    void demoToolBarFits() {
        m_tooltips = Tooltips::NotAllowed;
        QCOMPARE(m_fixture->startDemo(), QString());
        checkWidget(QStringLiteral("demo toolbar"), m_fixture->find<QWidget>("mainToolBar"));
        verifyNoViolations();
    }

    void connectionFailureFits() {
        m_tooltips = Tooltips::NotAllowed;
        populateCluster(AccessMode::ObserveTcp);
        auto failure = swimscope::test::makeEndpointDiagnosis(
            "10.0.0.1:7946", diagnosis::CauseCode::NothingListens,
            "The configured gossip key does not match the cluster at 10.0.0.1:7946.");
        failure.advice = base::verbatim(
            "Enter the current gossip key. To list the keys, run 'serf keys -list' or 'consul "
            "keyring -list' on a node. A wrong label also causes decryption to fail.");
        failure.bytes.assign(111, 0xA5);
        m_fixture->bridge->status().notices().setFailure(failure);
        m_fixture->find<QAbstractButton>("noticeToggle").click();
        m_fixture->find<QWidget>("connectionBanner")
            .findChild<QPushButton*>("bannerToggle")
            ->click();
        const QRegularExpression pattern(QStringLiteral("is cut"));
        const auto checkFailurePanel = [this, &pattern](const char* context) {
            processEvents();
            const QStringList found =
                findTruncatedText(m_fixture->find<QWidget>("connectionBanner"), m_tooltips);
            for (const QString& violation : found.filter(pattern)) {
                addViolation(QLatin1String(context), window().size(), violation);
            }
        };
        checkFailurePanel("connection error");
        Zoom::instance().setPercent(150);
        checkFailurePanel("connection error, zoomed");
        Zoom::instance().setPercent(100);
        verifyNoViolations();
    }

    /// With short node names, as in most clusters, all text must be readable without tool tips.
    void typicalPagesFitWithoutToolTips() {
        QFETCH_GLOBAL(bool, longer);
        if (longer) {
            return;
        }
        m_tooltips = Tooltips::NotAllowed;
        for (const AccessMode mode :
             {AccessMode::ObserveTcp, AccessMode::Observe, AccessMode::Join}) {
            populateCluster(mode);
            window().tick();
            m_fixture->visitPages([this](const QString& page) { checkWidget(page, window()); });
            window().showTab(Tab::Timeline);
            auto& list = m_fixture->find<TimelinePage>("timelinePage").list();
            for (int row = 0; row < list.model()->rowCount(); ++row) {
                list.setCurrentIndex(list.model()->index(row, 0));

                checkWidget(QStringLiteral("finding %1").arg(row), window());
            }
        }
        verifyNoViolations();
    }

    /// Covers the columns of Consul and the widest contents of the details.
    void nodeTableAndDetailsFitWithoutToolTips() {
        QFETCH_GLOBAL(bool, longer);
        if (longer) {
            return;
        }
        m_tooltips = Tooltips::NotAllowed;
        SessionBridge& bridge = *m_fixture->bridge;
        bridge.status().setStarting(sessionSettings({}, AccessMode::Observe));
        const base::Bytes tags = app_protocols::encodeTagMap({{"role", "consul"},
                                                              {"dc", "dc1"},
                                                              {"build", "1.17.2:4"},
                                                              {"id", std::string(96, 'f')}});
        MemberViewBuilder view("web-1");
        view.add("web-1", wire::NodeState::Alive, 1, {tags.begin(), tags.end()});
        EventBuilder events;
        applyEvents(gui::test::addPollRound(events, {view}));
        Q_EMIT bridge.started();
        m_fixture->action("actionShowNodes").trigger();
        checkWidget(QStringLiteral("Consul columns"), window());
        auto& details = m_fixture->find<NodeDetailsView>("nodeDetails");
        window().selectNode("web-1");
        checkWidget(QStringLiteral("Consul details"), details);
        verifyNoViolations();
    }
};

SWIMSCOPE_GUI_TEST(TextClippingTest)
#include "text_clipping_test.moc"
