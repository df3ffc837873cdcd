#include <QAbstractButton>
#include <QAbstractItemView>

#include "gui/app/main_window.h"
#include "gui/lab/lab_page.h"
#include "gui/lab/runs/new_lab_dialog.h"
#include "gui/views/connection_dialog.h"
#include "gui/views/motion.h"
#include "gui/views/theme.h"
#include "gui/views/type_scale.h"
#include "gui/views/view_rail.h"
#include "gui/views/whole_text_style.h"
#include "tests/gui/support/cut_off.h"
#include "tests/gui/support/lab_frames.h"
#include "tests/gui/support/pictures.h"
#include "tests/gui/support/statuses.h"
#include "tests/gui/support/tables.h"
#include "tests/gui/support/test_program.h"
#include "tests/gui/support/window_fixture.h"

using namespace swimscope;
using namespace swimscope::gui;
using namespace swimscope::gui::test;

/// Who has no mouse reaches everything by Tab, and sees where the focus is.
class KeyboardTest : public QObject {
    Q_OBJECT

    std::unique_ptr<WindowFixture> m_it;

    MainWindow& window() { return *m_it->window; }

    static void settle() {
        for (int i = 0; i < 3; ++i) {
            QCoreApplication::sendPostedEvents();
            QCoreApplication::processEvents();
        }
    }

    static bool isStop(const QWidget& widget, const QWidget& root) {
        return (widget.focusPolicy() & Qt::TabFocus) && widget.isVisibleTo(&root) &&
               widget.isEnabled() && widget.window() == root.window() &&
               widget.focusProxy() == nullptr;
    }

    /// Keys have nothing to move in there.
    static bool isEmptyView(const QWidget& stop) {
        const auto* view = qobject_cast<const QAbstractItemView*>(&stop);
        return view != nullptr && view->model()->rowCount() == 0;
    }

    /// What is painted where the focus is shows it.
    static bool showsFocus(QWidget& stop) {
        QWidget& around = *stop.window();
        const QRect place =
            QRect(stop.mapTo(&around, QPoint()), stop.size()).adjusted(-2, -2, 2, 2);
        const QImage with = around.grab(place).toImage();
        stop.clearFocus();
        settle();
        const QImage without = around.grab(place).toImage();
        stop.setFocus(Qt::TabFocusReason);
        settle();
        return with != without;
    }

    /// Tab by Tab, once around.
    static QStringList walk(const QString& place, QWidget& root) {
        root.activateWindow();
        if (!QTest::qWaitForWindowActive(&root)) {
            return {place + ": is not active"};
        }
        settle();
        QStringList offences;
        QList<QWidget*> stops;
        if (QApplication::focusWidget() == nullptr) {
            QTest::keyClick(&root, Qt::Key_Tab);
        }
        if (QApplication::focusWidget() == nullptr) {
            return {place + ": Tab leads nowhere"};
        }
        while (stops.size() < 200 && !stops.contains(QApplication::focusWidget())) {
            QWidget* stop = QApplication::focusWidget();
            stops << stop;
            if (!stop->isVisible()) {
                offences << place + ": the focus is on hidden " + pathOf(*stop);
            }
            QTest::keyClick(stop, Qt::Key_Tab);
            settle();
            QWidget* next = QApplication::focusWidget();
            if (!isEmptyView(*next) && !showsFocus(*next)) {
                offences << place + ": no focus to be seen on " + pathOf(*next);
            }
        }
        for (QWidget* widget : root.findChildren<QWidget*>()) {
            if (isStop(*widget, root) && !stops.contains(widget)) {
                offences << place + ": Tab does not reach " + pathOf(*widget);
            }
        }
        return offences;
    }

    static void judge(const QStringList& offences) {
        for (const QString& offence : offences) {
            qWarning("%s", qPrintable(offence));
        }
        QCOMPARE(offences.size(), 0);
    }

private Q_SLOTS:
    void initTestCase() {
        WholeTextStyle::install(QStringLiteral("Fusion"));
        applyBodyFont();
        Motion::instance().choose(Motion::Choice::Reduced);
        ThemeNotifier::instance().apply(ThemeChoice::Light);
    }
    void init() {
        m_it = std::make_unique<WindowFixture>();
        window().resize(1280, 800);
    }
    void cleanup() { m_it.reset(); }

    void reachesThePagesOfACluster() {
        SessionBridge& bridge = *m_it->bridge;
        bridge.status().starting("scope", /*demo=*/false, ContactLevel::Join);
        Story story;
        story.started("scope");
        for (const char* name : {"scope", "web-1", "web-2", "db-1"}) {
            story.joined(name);
        }
        story.after(2000).suspected("web-2", "db-1").message("web-1", "hello");
        answered(story,
                 {Table("web-1").holds("web-1").holds("db-1"), Table("db-1").holds("web-1")});
        const auto reports = story.take();
        bridge.nodes().apply(reports);
        bridge.events().apply(reports);
        bridge.messages().apply(reports);
        bridge.beliefs().apply(reports);
        bridge.findings().apply(reports);
        bridge.links().apply(reports);
        bridge.status().apply(reports);
        Q_EMIT bridge.started();
        settle();
        window().selectNode("web-1");
        QStringList offences = walk("first", window());
        for (int view = ViewRail::Nodes; view <= ViewRail::Messages; ++view) {
            window().showView(view);
            settle();
            offences << walk(QStringLiteral("page %1").arg(view), window());
        }
        judge(offences);
    }

    void reachesTheFirstScreen() { judge(walk("first screen", window())); }

    void reachesTheLab() {
        SessionBridge& bridge = *m_it->bridge;
        bridge.status().starting({}, /*demo=*/false, ContactLevel::Join, LabKind::Simulation);
        Q_EMIT bridge.labBegins();
        bridge.lab().show(labFrame(6));
        Q_EMIT bridge.started();
        settle();
        bridge.lab().select({2});
        QStringList offences;
        for (int view = 0; view < LabPage::ViewCount; ++view) {
            window().showLabView(view);
            settle();
            offences << walk(QStringLiteral("lab %1").arg(view), window());
        }
        judge(offences);
    }

    void reachesTheConnectionDialog() {
        ConnectionDialog dialog(*m_it->profiles, *m_it->vault);
        dialog.show();
        dialog.findChild<QAbstractButton*>("advancedButton")->click();
        judge(walk("connection", dialog));
    }

    void reachesTheDialogForALab() {
        NewLabDialog dialog;
        dialog.show();
        judge(walk("new lab", dialog));
    }
};

SWIMSCOPE_GUI_TEST(KeyboardTest)
#include "keyboard_test.moc"
