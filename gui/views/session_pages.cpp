#include "gui/views/session_pages.h"

#include <QFrame>
#include <QHBoxLayout>
#include <QListView>
#include <QPushButton>
#include <QStackedWidget>
#include <QTableView>
#include <QVBoxLayout>

#include "gui/models/event_log_model.h"
#include "gui/models/message_log_model.h"
#include "gui/models/node_table_model.h"
#include "gui/models/session_status.h"
#include "gui/views/beliefs_matrix.h"
#include "gui/views/beliefs_view.h"
#include "gui/views/events_view.h"
#include "gui/views/failure_strip.h"
#include "gui/views/findings_view.h"
#include "gui/views/links_matrix.h"
#include "gui/views/links_view.h"
#include "gui/views/matrix_view.h"
#include "gui/views/message_composer.h"
#include "gui/views/messages_view.h"
#include "gui/views/node_table_view.h"
#include "gui/views/nodes_view.h"
#include "gui/views/notice_banner.h"
#include "gui/views/row_menu.h"
#include "gui/views/selection_summary.h"
#include "gui/views/view_rail.h"
#include "gui/views/widget_kit.h"
#include "gui/views/zoom.h"

namespace swimscope::gui {
namespace {

constexpr int kConsoleBarHeight = 30;

/// To the first of its kind that one sees.
template <typename View>
bool focusFirstVisible(const QWidget& page) {
    for (View* view : page.findChildren<View*>()) {
        if (view->isVisible()) {
            view->setFocus();
            return true;
        }
    }
    return false;
}

}  // namespace

SessionPages::SessionPages(const PageModels& models, QWidget* parent) : QWidget(parent) {
    setObjectName(QStringLiteral("sessionPages"));
    m_stack = new QStackedWidget(this);
    m_stack->setObjectName(QStringLiteral("viewStack"));
    m_nodes = new NodesPage(models.nodes, m_stack);
    m_memberViews = new MemberViewsPage(models.memberViews, m_stack);
    m_connectivity = new ConnectivityPage(models.connectivity, m_stack);
    m_findings = new FindingsPage(models.findings, m_stack);
    m_events = new EventsPage(models.events, m_stack);
    m_messages = new MessagesPage(models.messages, m_stack);
    m_rowMenu = new RowMenu(models.nodes, models.memberViews, models.status, this);
    m_rowMenu->attach(m_nodes->table(), *m_nodes, SideBar::Nodes);
    m_rowMenu->attach(m_memberViews->matrix(), *m_memberViews, SideBar::MemberViews);
    m_rowMenu->attach(m_connectivity->matrix(), *m_connectivity, SideBar::Connectivity);
    m_rowMenu->attach(m_findings->list(), *m_findings, SideBar::Findings);
    m_rowMenu->attach(m_events->table(), *m_events, SideBar::Events);
    m_rowMenu->attach(m_messages->table(), *m_messages, SideBar::Messages);
    m_failure = new FailureBanner(models.status, this);
    m_summary = new SelectionSummary(models.nodes, this);
    m_stack->addWidget(m_nodes);
    m_stack->addWidget(m_memberViews);
    m_stack->addWidget(m_connectivity);
    m_stack->addWidget(m_findings);
    m_stack->addWidget(m_events);
    m_stack->addWidget(m_messages);
    auto* column = makeColumn(this);
    column->addWidget(m_failure);
    column->addWidget(new NoticeBanner(models.status, this));
    column->addWidget(m_stack, 1);
    column->addWidget(m_summary);
    column->addWidget(makeConsoleBar());
    onLanguageChange(*this, [this] { retranslate(); });
}

QWidget* SessionPages::makeConsoleBar() {
    m_consoleBar = makePanel(this, QStringLiteral("consoleBar"), "chrome");
    setScaledHeight(*m_consoleBar, kConsoleBarHeight);
    m_consoleButton = makeButton(m_consoleBar, QStringLiteral("openConsole"), "flat");
    m_consoleButton->setFont(typeFont(TypeRole::Small));
    m_consoleOpen = makeButton(m_consoleBar, QStringLiteral("openConsoleChevron"), "flat",
                               QStringLiteral("chevron-up"));
    m_consoleOpen->setIconSize({16, 16});
    m_consoleOpen->setFocusPolicy(Qt::NoFocus);
    auto* row = new QHBoxLayout(m_consoleBar);
    row->setContentsMargins(4, 1, 4, 1);
    row->addWidget(m_consoleButton);
    row->addStretch(1);
    row->addWidget(m_consoleOpen);
    connect(m_consoleButton, &QPushButton::clicked, this, &SessionPages::consoleRequested);
    connect(m_consoleOpen, &QPushButton::clicked, this, &SessionPages::consoleRequested);
    return m_consoleBar;
}

void SessionPages::addView(QWidget* view) {
    m_stack->addWidget(view);
}

void SessionPages::setView(int view) {
    m_stack->setCurrentIndex(view);
}

int SessionPages::view() const {
    return m_stack->currentIndex();
}

void SessionPages::focusView() {
    const QWidget& page = *m_stack->currentWidget();
    if (&page == m_messages) {
        m_messages->composer().focusPayload();
    } else if (!focusFirstVisible<MatrixView>(page) && !focusFirstVisible<QListView>(page)) {
        focusFirstVisible<QTableView>(page);
    }
}

QWidget* SessionPages::current() const {
    return m_stack->currentWidget();
}

TablePage* SessionPages::table() const {
    return dynamic_cast<TablePage*>(m_stack->currentWidget());
}

void SessionPages::setFooterHidden(bool hidden) {
    m_footerHidden = hidden;
    setConsoleOpen(m_consoleIsOpen);
}

void SessionPages::setConsoleOpen(bool open) {
    m_consoleIsOpen = open;
    m_consoleBar->setVisible(!open && !m_footerHidden);
}

void SessionPages::retranslate() {
    m_stack->setAccessibleName(tr("Views"));
    m_consoleButton->setText(tr("Console"));
    m_consoleButton->setToolTip(tr("Open the console (Ctrl+`)"));
    m_consoleButton->setAccessibleName(tr("Open the console"));
    m_consoleOpen->setToolTip(m_consoleButton->toolTip());
    m_consoleOpen->setAccessibleName(tr("Open the console"));
}

}  // namespace swimscope::gui

#include "moc_session_pages.cpp"
