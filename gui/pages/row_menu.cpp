#include "gui/pages/row_menu.h"

#include <QAbstractButton>
#include <QAbstractScrollArea>
#include <QClipboard>
#include <QGuiApplication>
#include <QMenu>
#include <QShortcut>
#include <algorithm>

#include "gui/models/common/text_format.h"
#include "gui/models/lab/lab_model.h"
#include "gui/models/member_views/member_views_model.h"
#include "gui/models/nodes/node_table_model.h"
#include "gui/models/status/cluster_headline.h"
#include "gui/models/status/session_status.h"
#include "gui/pages/table_page.h"
#include "gui/widgets/style/icons.h"
#include "gui/widgets/style/type_scale.h"
#include "gui/widgets/style/zoom.h"
#include "gui/widgets/widget_kit.h"

namespace swimscope::gui {

namespace {

/// Limits the number of submenus, because a finding can involve thousands of nodes.
constexpr qsizetype kMaxMenuNodes = 12;
/// In pixels at 100% zoom. Text received from peers can be long.
constexpr int kMaxMenuTextWidth = 280;

/// Prepares text received from a peer for a menu: escapes mnemonics and elides it to the maximum
/// width.
QString toMenuItemText(const QMenu& menu, const QString& text) {
    return elideMiddle(text.simplified(), menu.font(), scaled(kMaxMenuTextWidth))
        .replace(QLatin1Char('&'), QLatin1String("&&"));
}

QMenu* addMenu(QMenu& menu, const QString& member) {
    QMenu* inner = menu.addMenu(toMenuItemText(menu, member));
    inner->setToolTipsVisible(true);
    inner->menuAction()->setToolTip(TextFormat::toolTip(member));
    return inner;
}

}  // namespace

RowMenu::RowMenu(const NodeTableModel& nodes, const MemberViewsModel& memberViews,
                 const SessionStatus& status, const LabModel& lab, QObject* parent)
    : QObject(parent), m_nodes(nodes), m_memberViews(memberViews), m_status(status), m_lab(lab) {
    setObjectName(QStringLiteral("rowMenus"));
}

void RowMenu::attach(QAbstractScrollArea& view, TablePage& page, SideBar::View pageId) {
    const auto openAt = [this, &view, &page, pageId](const QPoint& at) {
        open(view, page, pageId, at);
    };
    view.setContextMenuPolicy(Qt::CustomContextMenu);
    connect(&view, &QWidget::customContextMenuRequested, this, openAt);
    // Qt handles the menu key but not Shift+F10. Make Shift+F10 open the menu at the position that
    // Qt uses for the menu key.
    connect(new QShortcut(Qt::SHIFT | Qt::Key_F10, &view, nullptr, nullptr, Qt::WidgetShortcut),
            &QShortcut::activated, this, [&view, openAt] {
                openAt(view.inputMethodQuery(Qt::ImCursorRectangle).toRect().center());
            });
    connect(new QShortcut(QKeySequence::Copy, &view, nullptr, nullptr, Qt::WidgetShortcut),
            &QShortcut::activated, this, [&page] { copyRows(page, CopyFormat::Text); });
}

void RowMenu::copyRows(const TablePage& page, CopyFormat format) {
    const QString text = format == CopyFormat::Json
                             ? toJson(page.exportRows(TablePage::RowScope::Selected))
                             : page.selectedText();
    if (!text.isEmpty()) {
        QGuiApplication::clipboard()->setText(text);
    }
}

void RowMenu::open(QAbstractScrollArea& view, TablePage& page, SideBar::View pageId,
                   const QPoint& at) {
    if (page.exportRows(TablePage::RowScope::Selected).count == 0) {
        return;
    }
    QMenu menu(&view);
    menu.setObjectName(QStringLiteral("rowMenu"));
    menu.setAccessibleName(tr("Row actions"));
    menu.setToolTipsVisible(true);
    const QStringList members = page.rowContext().members;
    if (members.size() < 2) {
        addNodeActions(menu, members.value(0), pageId);
    }
    for (qsizetype i = 0; members.size() > 1 && i < std::min(members.size(), kMaxMenuNodes); ++i) {
        QMenu& inner = *addMenu(menu, members[i]);
        addNodeActions(inner, members[i], pageId);
        addAcknowledgeActions(inner, {members[i]});
    }
    if (members.size() > kMaxMenuNodes) {
        menu.addAction(tr("and %n more", nullptr, static_cast<int>(members.size() - kMaxMenuNodes)))
            ->setEnabled(false);
    }
    addAcknowledgeActions(menu, page.selectedNodes());
    menu.addSeparator();
    addRowActions(menu, page);
    const QRect inside(QPoint(), view.viewport()->size().expandedTo({1, 1}));
    menu.exec(view.viewport()->mapToGlobal(
        QPoint(std::clamp(at.x(), 0, inside.right()), std::clamp(at.y(), 0, inside.bottom()))));
}

void RowMenu::addNodeActions(QMenu& menu, const QString& member, SideBar::View pageId) {
    const NodeRecord* node = m_nodes.record(member);
    const QString unknown = member.isEmpty()  ? tr("This row does not refer to a node")
                            : node == nullptr ? tr("This node is not listed on the Nodes page")
                                              : QString();
    const auto add = [&](const char* iconName, const QString& text, Request request,
                         const QString& disabledReason = {}) {
        QAction* action = menu.addAction(icon(QLatin1String(iconName)), text, this,
                                         [this, request, member] { (this->*request)(member); });
        setDisabledReason(*action, unknown.isEmpty() ? disabledReason : unknown);
    };
    if (pageId == SideBar::Nodes) {
        add("details", tr("Show d&etails"), &RowMenu::detailsRequested);
    } else {
        add("nodes", tr("Show in &Nodes"), &RowMenu::nodeRequested);
    }
    if (pageId != SideBar::MemberViews) {
        add("member-views", tr("Show in Member &views"), &RowMenu::memberViewsRequested,
            m_memberViews.snapshot().containsNode(member)
                ? QString()
                : tr("This node is not in any polled member list"));
    }
    add("observe", tr("Fetch member &list"), &RowMenu::fetchMemberListRequested,
        node ? fetchDisabledReason(*node) : QString());
    const QString address = node ? node->address : QString();
    setDisabledReason(
        *menu.addAction(icon(QStringLiteral("copy")), tr("Copy &address"), this,
                        [address] { QGuiApplication::clipboard()->setText(address); }),
        unknown.isEmpty() && address.isEmpty() ? unknownAddressMessage() : unknown);
    menu.addSeparator();
    add("send", tr("P&ing now"), &RowMenu::pingRequested,
        node ? pingDisabledReason(*node) : QString());
    add("messages", tr("Send &message…"), &RowMenu::messageRequested,
        node ? messageDisabledReason(*node) : QString());
    if (const std::optional<bool> isRunning = m_lab.isNodeRunning(member)) {
        *isRunning ? add("kill", tr("&Kill node"), &RowMenu::killRequested)
                   : add("restart", tr("&Restart node"), &RowMenu::restartRequested);
    }
}

void RowMenu::addAcknowledgeActions(QMenu& menu, const QStringList& members) {
    for (const bool acknowledge : {true, false}) {
        QStringList nodes = members;
        nodes.removeIf([this, acknowledge](const QString& member) {
            const NodeRecord* node = m_nodes.record(member);
            return node == nullptr || !node->memberStatus || node->isLabView ||
                   node->memberStatus->verdict() != diagnosis::Verdict::Dead ||
                   node->isAcknowledged() == acknowledge;
        });
        if (nodes.isEmpty()) {
            continue;
        }
        QAction* action = menu.addAction(
            icon(acknowledge ? QStringLiteral("check") : QStringLiteral("undo")),
            acknowledge ? tr("Ackn&owledge") : tr("&Undo acknowledgment"), this,
            [this, nodes, acknowledge] { Q_EMIT acknowledgeRequested(nodes, acknowledge); });
        setDisabledReason(*action, m_status.commandBlockReason());
        if (action->isEnabled()) {
            action->setToolTip(acknowledgeToolTip());
        }
    }
}

void RowMenu::updateAcknowledgeButton(QAbstractButton& button, const DeadNodes& nodes) {
    button.setVisible(!nodes.names.isEmpty());
    button.setText(nodes.acknowledged ? tr("Undo acknowledgment") : tr("Acknowledge"));
    if (button.isEnabled()) {
        button.setToolTip(acknowledgeToolTip());
    }
}

QString RowMenu::acknowledgeToolTip() {
    return tr("An acknowledged node is still shown as dead but no longer triggers alerts.");
}

void RowMenu::addRowActions(QMenu& menu, TablePage& page) const {
    if (const std::optional<QString> term = page.rowContext().filterTerm) {
        QAction* filter =
            menu.addAction(icon(QStringLiteral("filter")),
                           term->isEmpty() ? tr("&Filter by this value")
                                           : tr("&Filter by %1").arg(toMenuItemText(menu, *term)),
                           this, [&page, term = *term] { page.addFilterTerm(term); });
        setDisabledReason(
            *filter, term->isEmpty() ? tr("This value cannot be used as a filter") : QString());
        if (!term->isEmpty()) {
            filter->setToolTip(TextFormat::toolTip(*term));
        }
    }
    menu.addAction(icon(QStringLiteral("copy")), tr("&Copy rows"), this,
                   [&page] { copyRows(page, CopyFormat::Text); });
    menu.addAction(tr("Copy rows as &JSON"), this, [&page] { copyRows(page, CopyFormat::Json); });
}

QString RowMenu::unknownAddressMessage() {
    return tr("The node's address is unknown");
}

QString RowMenu::noSessionReason() const {
    if (QString reason = m_status.commandBlockReason(); !reason.isEmpty()) {
        return reason;
    }
    switch (m_status.phase()) {
        case SessionStatus::Phase::Offline:
        case SessionStatus::Phase::Leaving:
        case SessionStatus::Phase::Ended:
            return tr("The session has ended");
        default:
            return {};
    }
}

QString RowMenu::fetchDisabledReason(const NodeRecord& node) const {
    return node.isLabView ? tr("Not needed in a lab, where all member lists are always shown")
           : node.address.isEmpty() ? unknownAddressMessage()
                                    : noSessionReason();
}

QString RowMenu::pingDisabledReason(const NodeRecord& node) const {
    return m_status.labKind() == LabKind::Simulation
               ? tr("Manual pings are not available in a simulation")
               : messageDisabledReason(node);
}

QString RowMenu::messageDisabledReason(const NodeRecord& node) const {
    if (QString reason = m_status.remote().commandBlockReason(); !reason.isEmpty()) {
        return reason;
    }
    return node.isPolled  ? tr("Join the cluster to send pings or messages")
           : node.isLocal ? tr("Not available for the local node")
                          : noSessionReason();
}

}  // namespace swimscope::gui

#include "moc_row_menu.cpp"
