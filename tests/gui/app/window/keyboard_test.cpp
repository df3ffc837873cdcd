#include <QAbstractButton>
#include <QAbstractItemView>

#include "gui/app/window/main_window.h"
#include "gui/pages/connect/connection_dialog.h"
#include "gui/widgets/style/eliding_proxy_style.h"
#include "gui/widgets/style/motion_settings.h"
#include "gui/widgets/style/theme.h"
#include "gui/widgets/style/type_scale.h"
#include "tests/gui/support/images.h"
#include "tests/gui/support/member_view_builder.h"
#include "tests/gui/support/session_settings.h"
#include "tests/gui/support/status_builder.h"
#include "tests/gui/support/test_program.h"
#include "tests/gui/support/truncated_text.h"
#include "tests/gui/support/window_fixture.h"

using namespace swimscope;
using namespace swimscope::gui;
using namespace swimscope::gui::test;

/// Verifies that Tab reaches every control and that the focus is always visible.
class KeyboardTest : public QObject {
    Q_OBJECT

    std::unique_ptr<WindowFixture> m_fixture;

    MainWindow& window() { return *m_fixture->window; }

    static void processEvents() {
        for (int i = 0; i < 3; ++i) {
            QCoreApplication::sendPostedEvents();
            QCoreApplication::processEvents();
        }
    }

    static bool isTabStop(const QWidget& widget, const QWidget& root) {
        return (widget.focusPolicy() & Qt::TabFocus) && widget.isVisibleTo(&root) &&
               widget.isEnabled() && widget.window() == root.window() &&
               widget.focusProxy() == nullptr;
    }

    /// An empty item view has no current item on which to show the focus.
    static bool isEmptyView(const QWidget& stop) {
        const auto* view = qobject_cast<const QAbstractItemView*>(&stop);
        return view != nullptr && view->model()->rowCount() == 0;
    }

    /// Returns true if the widget is painted differently with and without the focus.
    static bool showsFocus(QWidget& stop) {
        QWidget& around = *stop.window();
        const QRect area = QRect(stop.mapTo(&around, QPoint()), stop.size()).adjusted(-2, -2, 2, 2);
        const QImage with = around.grab(area).toImage();
        stop.clearFocus();
        processEvents();
        const QImage without = around.grab(area).toImage();
        stop.setFocus(Qt::TabFocusReason);
        processEvents();
        return with != without;
    }

    /// Tabs once through all controls of `root` and returns the violations found.
    static QStringList checkTabChain(const QString& context, QWidget& root) {
        root.activateWindow();
        if (!QTest::qWaitForWindowActive(&root, kTimeoutMs)) {
            return {context + ": is not active"};
        }
        processEvents();
        QStringList violations;
        QList<QWidget*> stops;
        if (QApplication::focusWidget() == nullptr) {
            QTest::keyClick(&root, Qt::Key_Tab);
        }
        if (QApplication::focusWidget() == nullptr) {
            return {context + ": no widget has focus after Tab"};
        }
        while (stops.size() < 200 && !stops.contains(QApplication::focusWidget())) {
            QWidget* stop = QApplication::focusWidget();
            stops << stop;
            if (!stop->isVisible()) {
                violations << context + ": focus is on hidden widget " + widgetPath(*stop);
            }
            QTest::keyClick(stop, Qt::Key_Tab);
            processEvents();
            QWidget* next = QApplication::focusWidget();
            if (!isEmptyView(*next) && !showsFocus(*next)) {
                violations << context + ": no visible focus indicator on " + widgetPath(*next);
            }
        }
        for (QWidget* widget : root.findChildren<QWidget*>()) {
            if (isTabStop(*widget, root) && !stops.contains(widget)) {
                violations << context + ": Tab does not reach " + widgetPath(*widget);
            }
        }
        return violations;
    }

    static void verifyNoViolations(const QStringList& violations) {
        for (const QString& violation : violations) {
            qWarning("%s", qPrintable(violation));
        }
        QCOMPARE(violations.size(), 0);
    }

private Q_SLOTS:
    void initTestCase() {
        ElidingProxyStyle::install(QStringLiteral("Fusion"));
        applyBodyFont();
        MotionSettings::instance().setPreference(MotionSettings::Preference::Reduced);
        ThemeNotifier::instance().apply(ThemeChoice::Light);
    }
    void init() {
        m_fixture = std::make_unique<WindowFixture>();
        window().resize(1280, 800);
    }
    void cleanup() { m_fixture.reset(); }

    void reachesThePagesOfACluster() {
        SessionBridge& bridge = *m_fixture->bridge;
        bridge.status().setStarting(
            swimscope::gui::test::sessionSettings("scope", AccessMode::Join));
        EventBuilder events;
        events.started("scope");
        for (const char* name : {"scope", "web-1", "web-2", "db-1"}) {
            events.joined(name);
        }
        events.after(2000).suspected("web-2", "db-1").message("web-1", "hello");
        addPollRound(events, {MemberViewBuilder("web-1").add("web-1").add("db-1"),
                              MemberViewBuilder("db-1").add("web-1")});
        const auto reports = events.take();
        bridge.nodes().apply(reports);
        bridge.console().apply(reports);
        bridge.memberViews().apply(reports);
        bridge.findings().apply(reports);
        bridge.connectivity().apply(reports);
        bridge.status().apply(reports);
        Q_EMIT bridge.started();
        processEvents();
        window().selectNode("web-1");
        QStringList violations = checkTabChain("first", window());
        m_fixture->visitPages(
            [&](const QString& page) { violations << checkTabChain(page, window()); });
        verifyNoViolations(violations);
    }

    void visitsThePanesInReadingOrder() {
        QCOMPARE(m_fixture->joinDemo(), kDemoMembers);
        window().selectNode("db-1");
        m_fixture->action("actionShowNodes").trigger();
        const QStringList expected{"nodeTable", "messageTable", "payloadText", "pingButton"};
        QStringList visited;
        for (int press = 0; press < 100 && visited.size() < expected.size(); ++press) {
            if (expected.contains(window().focusWidget()->objectName())) {
                visited << window().focusWidget()->objectName();
            }
            QTest::keyClick(window().focusWidget(), Qt::Key_Tab);
        }
        QCOMPARE(visited, expected);
    }

    void reachesTheWelcomeScreen() { verifyNoViolations(checkTabChain("start page", window())); }

    void reachesTheDemoMenu() {
        QCOMPARE(m_fixture->joinDemo(), kDemoMembers);
        m_fixture->window->selectNode("db-1");
        verifyNoViolations(checkTabChain("demo", window()));
    }

    void reachesTheConnectionDialog() {
        ConnectionDialog dialog(*m_fixture->profiles, *m_fixture->vault);
        dialog.show();
        dialog.findChild<QAbstractButton*>("moreButton")->click();
        verifyNoViolations(checkTabChain("connection", dialog));
    }
};

SWIMSCOPE_GUI_TEST(KeyboardTest)
#include "keyboard_test.moc"
