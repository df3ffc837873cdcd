#include <QAbstractButton>
#include <QMenu>
#include <QMenuBar>

#include "gui/app/window/main_window.h"
#include "gui/pages/connect/connection_dialog.h"
#include "tests/gui/support/test_program.h"
#include "tests/gui/support/window_fixture.h"

using namespace swimscope::gui;
using namespace swimscope::gui::test;

/// Verifies that every disabled action and button has a tool tip with the reason.
class DisabledReasonsTest : public QObject {
    Q_OBJECT

    std::unique_ptr<WindowFixture> m_fixture;

    /// Opens `menu` and its submenus, and collects the disabled actions that give no reason.
    static void checkMenu(QMenu& menu, QStringList& found) {
        Q_EMIT menu.aboutToShow();
        for (const QAction* action : menu.actions()) {
            // QAction::toolTip() returns the action's text if no tool tip is set. Menu section
            // titles need no tool tip.
            const bool lacksToolTip = action->toolTip() == QAction(action->text()).toolTip();
            if (!action->isEnabled() && action->isVisible() && !action->isSeparator() &&
                action->objectName() != "faultTitle" && (lacksToolTip || !menu.toolTipsVisible())) {
                found << menu.objectName() + ": " + action->text();
            }
            if (action->menu() != nullptr) {
                checkMenu(*action->menu(), found);
            }
        }
    }
    static QString actionsWithoutReason(const QMainWindow& window) {
        QStringList found;
        for (const QAction* action : window.menuBar()->actions()) {
            checkMenu(*action->menu(), found);
        }
        return found.join('\n');
    }

    static QString buttonsWithoutReason(const QWidget& root) {
        QStringList found;
        for (const QAbstractButton* button : root.findChildren<QAbstractButton*>()) {
            if (button->isVisibleTo(&root) && !button->isEnabled() &&
                (button->toolTip().isEmpty() || button->toolTip() == button->text())) {
                found << button->parentWidget()->objectName() + ": " + button->objectName();
            }
        }
        return found.join('\n');
    }

    void checkEveryPage() {
        m_fixture->visitPages([this](const QString&) {
            QCOMPARE(actionsWithoutReason(*m_fixture->window), QString());
            QCOMPARE(buttonsWithoutReason(*m_fixture->window), QString());
        });
    }

private Q_SLOTS:
    void init() { m_fixture = std::make_unique<WindowFixture>(); }
    void cleanup() { m_fixture.reset(); }

    void onTheStartPage() {
        QCOMPARE(actionsWithoutReason(*m_fixture->window), QString());
        QCOMPARE(buttonsWithoutReason(*m_fixture->window), QString());
    }

    void duringAndAfterObserveSession() {
        ConnectionSettings settings;
        settings.mode = AccessMode::ObserveTcp;
        settings.seeds = {SimulatedCluster::spareAddress(1).toStdString()};
        QCOMPARE(m_fixture->window->startSession(settings), QString());
        checkEveryPage();
        m_fixture->bridge->stop();
        m_fixture->cluster.drain();
        QCOMPARE(m_fixture->bridge->status().phase(), SessionStatus::Phase::Ended);
        checkEveryPage();
    }

    void toolBarButtonsDoNotCoverTheStatusBar() {
        const auto& button = m_fixture->find<QAbstractButton>("actionDisconnectButton");
        QCOMPARE(button.toolTip(), QStringLiteral("Not connected"));
        QCOMPARE(button.statusTip(), QString());
    }

    void inTheDemo() {
        QCOMPARE(m_fixture->joinDemo(), kDemoMembers);
        for (const NodeName& node :
             {m_fixture->peer(), m_fixture->bridge->status().nodeName().value()}) {
            m_fixture->window->selectNode(node);
            checkEveryPage();
        }
    }

    void inTheDialogs() {
        ConnectionDialog connection(*m_fixture->profiles, *m_fixture->vault);
        connection.show();
        QCOMPARE(buttonsWithoutReason(connection), QString());
    }
};

SWIMSCOPE_GUI_TEST(DisabledReasonsTest)
#include "disabled_reasons_test.moc"
