#include "gui/app/window_layout.h"

#include <QDockWidget>
#include <QMainWindow>
#include <QMenuBar>
#include <QShortcut>
#include <QStackedWidget>
#include <QStatusBar>
#include <QToolBar>

#include "gui/app/window_menus.h"
#include "gui/app/window_parts.h"
#include "gui/lab/lab_page.h"
#include "gui/views/console_view.h"
#include "gui/views/selection_summary.h"
#include "gui/views/session_pages.h"
#include "gui/views/state_counts.h"
#include "gui/views/theme.h"
#include "gui/views/view_rail.h"
#include "gui/views/zoom.h"

namespace swimscope::gui {
namespace {

/// In pixels at normal zoom; narrower windows drop the details dock and long labels.
constexpr int kCompactBelow = 1100;
constexpr int kProjectorZoom = 150;

}  // namespace

WindowLayout::WindowLayout(const WindowParts& parts, const WindowMenus& menus, QMainWindow& window)
    : QObject(&window),
      m_parts(parts),
      m_menus(menus),
      m_window(window),
      m_leaveProjector(new QShortcut(Qt::Key_Escape, &window)) {
    m_leaveProjector->setObjectName(QStringLiteral("leaveProjector"));
    m_leaveProjector->setEnabled(false);
    connect(m_leaveProjector, &QShortcut::activated, this, [this] { setProjector(false); });
    connectMenus(menus);
    connectDocks();
    connect(&Zoom::instance(), &Zoom::changed, this, &WindowLayout::fitToWidth);
}

void WindowLayout::connectMenus(const WindowMenus& menus) {
    connect(menus.details, &QAction::triggered, this, &WindowLayout::setDetailsShown);
    connect(menus.console, &QAction::triggered, this, &WindowLayout::setConsoleShown);
    connect(menus.projector, &QAction::triggered, this, &WindowLayout::setProjector);
    connect(menus.resetLayout, &QAction::triggered, this, &WindowLayout::reset);
    connect(menus.fullScreen, &QAction::triggered, &m_window,
            [this](bool full) { full ? m_window.showFullScreen() : m_window.showNormal(); });
}

void WindowLayout::connectDocks() {
    connect(m_parts.detailsDock, &QDockWidget::visibilityChanged, this, [this] {
        m_menus.details->setChecked(m_parts.detailsDock->isVisible());
        fitSummary();
    });
    connect(m_parts.consoleDock, &QDockWidget::visibilityChanged, this, [this] {
        m_menus.console->setChecked(m_parts.consoleDock->isVisible());
        m_parts.pages->setConsoleOpen(m_parts.consoleDock->isVisible());
    });
    connect(m_parts.pages, &SessionPages::consoleRequested, this,
            [this] { setConsoleShown(true); });
    connect(&m_parts.pages->summary(), &SelectionSummary::detailsRequested, this,
            [this] { setDetailsShown(true); });
}

void WindowLayout::setOpen(bool open) {
    m_open = open;
    m_parts.middle->setCurrentIndex(open ? 1 : 0);
    m_parts.stripBar->setVisible(open);
    for (QWidget* bar : {m_parts.toolBar, m_parts.railBar}) {
        bar->setVisible(open && !m_zoomBefore);
    }
    arrange();
    Q_EMIT opened();
}

void WindowLayout::arrange() {
    m_parts.detailsDock->setVisible(m_open && detailsFit());
    fitSummary();
}

bool WindowLayout::detailsFit() const {
    const int view = m_parts.pages->view();
    return m_detailsWanted && !m_zoomBefore && m_window.width() >= scaled(kCompactBelow) &&
           (view == ViewRail::Nodes || view == ViewRail::Events);
}

/// A line about the chosen node, where nothing else on the page says it.
void WindowLayout::fitSummary() {
    const int view = m_parts.pages->view();
    m_parts.pages->summary().setDetailsOpen(
        m_zoomBefore || m_parts.detailsDock->isVisible() || view == ViewRail::Lab ||
        (view >= ViewRail::Beliefs && view <= ViewRail::Findings));
}

void WindowLayout::fitToWidth() {
    const bool compact = m_window.width() < scaled(kCompactBelow);
    if (m_parts.rail->isCompact() == compact) {
        return;
    }
    m_parts.rail->setCompact(compact);
    m_parts.counts->setCompact(compact);
    arrange();
}

void WindowLayout::setConsoleShown(bool shown) {
    m_parts.consoleDock->setVisible(shown);
    if (shown) {
        m_parts.console->focusInput();
    }
}

void WindowLayout::setDetailsShown(bool shown) {
    m_detailsWanted = shown;
    m_parts.detailsDock->setVisible(shown);
}

void WindowLayout::reset() {
    m_parts.detailsDock->setFloating(false);
    m_parts.consoleDock->setFloating(false);
    m_window.addDockWidget(Qt::RightDockWidgetArea, m_parts.detailsDock);
    m_window.addDockWidget(Qt::BottomDockWidgetArea, m_parts.consoleDock);
    setDetailsShown(m_open);
    setConsoleShown(false);
}

int WindowLayout::zoom() const {
    return m_zoomBefore.value_or(Zoom::instance().percent());
}

void WindowLayout::setProjector(bool on) {
    if (on == m_zoomBefore.has_value()) {
        return;
    }
    const int before = zoom();
    m_zoomBefore = on ? std::optional(before) : std::nullopt;
    Zoom::instance().set(on ? kProjectorZoom : before);
    ThemeNotifier::instance().setStrong(on);
    m_window.menuBar()->setVisible(!on);
    m_window.statusBar()->setVisible(!on);
    m_parts.pages->setBare(on);
    if (m_parts.lab != nullptr) {
        m_parts.lab->setBare(on);
    }
    m_menus.projector->setChecked(on);
    m_leaveProjector->setEnabled(on);
    setOpen(m_open);
    m_menus.fullScreen->setChecked(on);
    on ? m_window.showFullScreen() : m_window.showNormal();
}

}  // namespace swimscope::gui

#include "moc_window_layout.cpp"
