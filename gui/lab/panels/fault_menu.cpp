#include "gui/lab/panels/fault_menu.h"

#include <QMenu>
#include <array>
#include <chrono>
#include <cmath>
#include <utility>

#include "engine/sim/cluster/needs_simulation.h"
#include "gui/models/lab/lab_model.h"
#include "gui/widgets/style/icons.h"
#include "gui/widgets/widget_kit.h"

namespace swimscope::gui {

namespace {

using std::chrono::milliseconds;

/// Escapes ampersands so that QMenu does not treat characters in node names as mnemonics.
QString escapeMnemonics(QString text) {
    return text.replace(QLatin1Char('&'), QLatin1String("&&"));
}

}  // namespace

FaultMenu::FaultMenu(QMenu& menu, LabModel& model) : m_menu(menu), m_model(model) {}

void FaultMenu::populate() {
    m_menu.clear();
    // QMenu::clear() does not delete submenus.
    qDeleteAll(m_menu.findChildren<QMenu*>(QString(), Qt::FindDirectChildrenOnly));
    m_menu.setToolTipsVisible(true);
    addTitle();
    addProcessFaults();
    addSlowdownMenu();
    addPartialFailureMenu();
    m_menu.addSeparator();
    addCutLinkMenu();
    addRestoreMenu();
    addPartitionAction();
    addJoinAction();
    QMenu& quality = addSubmenu(m_menu, "faultQuality", tr("Link quality"));
    addLinkMenus(quality);
    addLimitMenus(quality);
    addFirewallMenu();
    m_menu.addSeparator();
    addFaultAction(m_menu, QStringLiteral("faultHeal"), tr("Heal all"), {sim::Heal{}}, {});
    addFaultAction(m_menu, QStringLiteral("faultAdd"), tr("Add node"), {sim::AddHost{}}, {})
        ->setIcon(icon(QStringLiteral("plus")));
}

QMenu& FaultMenu::addSubmenu(QMenu& parent, const char* name, const QString& text,
                             const QString& iconName) {
    QMenu& menu = *parent.addMenu(text);
    menu.setObjectName(QLatin1String(name));
    menu.setToolTipsVisible(true);
    if (!iconName.isEmpty()) {
        menu.setIcon(icon(iconName));
    }
    return menu;
}

QAction* FaultMenu::addFaultAction(QMenu& menu, const QString& name, const QString& text,
                                   Faults faults, QString disabledReason) {
    QAction* action = menu.addAction(escapeMnemonics(text));
    action->setObjectName(name);
    if (m_model.frame().live && std::erase_if(faults, sim::needsSimulation) > 0) {
        disabledReason = tr("Available only in a simulation, not in a live lab.");
    }
    if (m_model.hasEnded()) {
        setDisabledReason(*action, tr("The lab has ended."));
    } else if (faults.empty()) {
        setDisabledReason(*action, disabledReason);
    } else {
        setDisabledReason(*action, QString());
    }
    if (action->isEnabled()) {
        // Repeat the text as a tooltip, because a menu wider than the screen truncates it.
        action->setToolTip(text);
    }
    LabModel& model = m_model;
    QObject::connect(action, &QAction::triggered, &model, [&model, faults = std::move(faults)] {
        for (const sim::Fault& fault : faults) {
            model.requestFault(fault);
        }
    });
    return action;
}

QAction* FaultMenu::addPerNodeFaultAction(QMenu& menu, ProcessFault::Kind like, const QString& name,
                                          const QString& text,
                                          const std::function<Faults(sim::HostId)>& make) {
    Faults all;
    QString disabledReason = selectionError();
    for (const sim::HostId host : m_model.selection()) {
        const QString reason = ProcessFault::unavailableReason(like, m_model, host);
        if (reason.isEmpty()) {
            const Faults faults = make(host);
            all.insert(all.end(), faults.begin(), faults.end());
        } else if (disabledReason.isEmpty()) {
            disabledReason = reason;
        }
    }
    return addFaultAction(menu, name, text, std::move(all), disabledReason);
}

QAction* FaultMenu::addProcessFault(QMenu& menu, ProcessFault::Kind kind, const QString& name,
                                    const QString& text, base::Duration by) {
    return addPerNodeFaultAction(menu, kind, name, text, [kind, by](sim::HostId host) -> Faults {
        return {ProcessFault::make(kind, host, by)};
    });
}

void FaultMenu::addTitle() {
    const auto count = static_cast<int>(m_model.selection().size());
    QString title;
    if (count == 0) {
        title = tr("No node selected");
    } else if (count == 1) {
        title = m_model.nodeName(m_model.currentHost());
    } else {
        title = tr("%n node(s)", nullptr, count);
    }
    QAction* action = m_menu.addAction(escapeMnemonics(title));
    action->setObjectName(QStringLiteral("faultTitle"));
    action->setEnabled(false);
    m_menu.addSeparator();
}

void FaultMenu::addProcessFaults() {
    struct Entry {
        ProcessFault::Kind kind;
        const char* name;
        QString text;
        const char* iconName;
    };
    const std::array entries{
        Entry{ProcessFault::Kill, "faultKill", tr("Kill"), "kill"},
        Entry{ProcessFault::Pause, "faultPause", tr("Suspend"), "pause"},
        Entry{ProcessFault::Resume, "faultResume", tr("Resume"), "run"},
        Entry{ProcessFault::Restart, "faultRestart", tr("Restart"), "restart"},
        Entry{ProcessFault::RestartAtNewAddress, "faultMove", tr("Restart with new address"), ""},
        Entry{ProcessFault::Leave, "faultLeave", tr("Leave gracefully"), "disconnect"},
    };
    for (const Entry& entry : entries) {
        QAction* action =
            addProcessFault(m_menu, entry.kind, QLatin1String(entry.name), entry.text);
        if (*entry.iconName != '\0') {
            action->setIcon(icon(QLatin1String(entry.iconName)));
        }
    }
}

void FaultMenu::addSlowdownMenu() {
    QMenu& menu = addSubmenu(m_menu, "faultSlow", tr("Slow down"));
    const std::array steps{std::pair(500, tr("Delay by 500 ms")),
                           std::pair(1000, tr("Delay by 1 s")),
                           std::pair(3000, tr("Delay by 3 s"))};
    for (const auto& [delayMs, text] : steps) {
        addProcessFault(menu, ProcessFault::Slow, QStringLiteral("faultSlow%1").arg(delayMs), text,
                        milliseconds(delayMs));
    }
    menu.addSeparator();
    addProcessFault(menu, ProcessFault::Slow, QStringLiteral("faultSlow0"),
                    tr("Restore normal speed"));
}

/// Adds faults that break part of a process while the rest keeps running.
void FaultMenu::addPartialFailureMenu() {
    using Part = sim::Disable::Subsystem;
    QMenu& menu = addSubmenu(m_menu, "faultParts", tr("Partial failure"));
    const auto offerEach = [&](const char* name, const QString& text,
                               const std::function<Faults(sim::HostId)>& make) {
        addPerNodeFaultAction(menu, ProcessFault::Pause, QLatin1String(name), text, make);
    };
    offerEach("faultStutter", tr("Stall repeatedly for 4 s"), [](sim::HostId host) -> Faults {
        return {sim::Stutter{host, std::chrono::seconds(4), milliseconds(200)}};
    });
    offerEach("faultStall", tr("Stall for 2 s of every 3 s"), [](sim::HostId host) -> Faults {
        return {sim::Stall{host, std::chrono::seconds(2), std::chrono::seconds(1)}};
    });
    offerEach("faultTcp", tr("Exhaust file descriptors (no TCP)"), [](sim::HostId host) -> Faults {
        return {sim::Disable{host, Part::Tcp}};
    });
    offerEach("faultGossip", tr("Stall gossip (only TCP pings work)"),
              [](sim::HostId host) -> Faults {
                  return {sim::Disable{host, Part::Gossip}};
              });
    menu.addSeparator();
    offerEach("faultWhole", tr("Clear the faults above"), [](sim::HostId host) -> Faults {
        return {sim::Disable{host, Part::None}, sim::Stutter{host, {}, {}}};
    });
}

void FaultMenu::addJoinAction() {
    const QList<sim::HostId>& selection = m_model.selection();
    const bool pair = selection.size() == 2;
    const QString disabledReason =
        pair ? ProcessFault::unavailableReason(ProcessFault::Leave, m_model, selection[0])
             : tr("Select two nodes first.");
    addFaultAction(
        m_menu, QStringLiteral("faultJoin"),
        pair ? tr("Join %1 to %2")
                   .arg(m_model.nodeName(selection[0]), m_model.nodeName(selection[1]))
             : tr("Join one node to another"),
        disabledReason.isEmpty() ? Faults{sim::JoinHosts{selection[0], {selection[1]}}} : Faults{},
        disabledReason);
}

void FaultMenu::addFirewallMenu() {
    using sim::Transport;
    QMenu& menu =
        addSubmenu(m_menu, "faultBlock",
                   m_model.selection().isEmpty() ? tr("Firewall (all links)") : tr("Firewall"));
    const auto block = [this](Transport transport, bool on) {
        return makeLinkFaults([transport, on](sim::LinkSelector where) -> sim::Fault {
            return sim::Block{where, transport, on, /*own=*/false};
        });
    };
    addFaultAction(menu, QStringLiteral("faultBlockUdp"), tr("Block UDP"),
                   block(Transport::Datagram, true), {});
    addFaultAction(menu, QStringLiteral("faultBlockTcp"), tr("Block TCP"),
                   block(Transport::Stream, true), {});
    Faults open = block(Transport::Datagram, false);
    const Faults streams = block(Transport::Stream, false);
    open.insert(open.end(), streams.begin(), streams.end());
    addFaultAction(menu, QStringLiteral("faultUnblock"), tr("Allow all traffic"), std::move(open),
                   {});
}

FaultMenu::Faults FaultMenu::makeViewpointFaults(
    const std::function<sim::Fault(sim::HostId, sim::HostId)>& make) const {
    Faults faults;
    const sim::HostId viewpoint = m_model.frame().viewpoint;
    for (const sim::HostId host : m_model.selection()) {
        if (viewpoint != sim::kNoHost && host != viewpoint) {
            faults.push_back(make(viewpoint, host));
        }
    }
    return faults;
}

QString FaultMenu::selectionError() const {
    return m_model.selection().isEmpty() ? tr("Select a node first.") : QString();
}

QString FaultMenu::viewpointError() const {
    if (m_model.selection().isEmpty()) {
        return selectionError();
    }
    return m_model.frame().viewpoint == sim::kNoHost
               ? tr("Choose a node in “View from” first.")
               : tr("Select a node other than the one chosen in “View from”.");
}

void FaultMenu::addCutLinkMenu() {
    QMenu& menu = addSubmenu(m_menu, "faultCut", tr("Cut link"), QStringLiteral("cut-link"));
    const auto cut = [](bool in, bool oneWay) {
        return [in, oneWay](sim::HostId viewpoint, sim::HostId host) -> sim::Fault {
            return in ? sim::Cut{viewpoint, host, oneWay} : sim::Cut{host, viewpoint, oneWay};
        };
    };
    const QString disabledReason = viewpointError();
    addFaultAction(menu, QStringLiteral("faultCutBoth"), tr("To and from the viewpoint"),
                   makeViewpointFaults(cut(true, false)), disabledReason);
    addFaultAction(menu, QStringLiteral("faultCutIn"), tr("Inbound only (from the viewpoint)"),
                   makeViewpointFaults(cut(true, true)), disabledReason);
    addFaultAction(menu, QStringLiteral("faultCutOut"), tr("Outbound only (to the viewpoint)"),
                   makeViewpointFaults(cut(false, true)), disabledReason);
    menu.addSeparator();
    const QList<sim::HostId>& selection = m_model.selection();
    if (selection.size() == 2) {
        addFaultAction(menu, QStringLiteral("faultCutPair"),
                       tr("Between %1 and %2")
                           .arg(m_model.nodeName(selection[0]), m_model.nodeName(selection[1])),
                       {sim::Cut{selection[0], selection[1], /*oneWay=*/false}}, {});
    }
    sim::Partition alone;
    for (const sim::HostId host : selection) {
        alone.groups.push_back({host});
    }
    addFaultAction(menu, QStringLiteral("faultCutAll"), tr("To and from all other nodes"),
                   selection.isEmpty() ? Faults{} : Faults{std::move(alone)}, selectionError());
}

void FaultMenu::addRestoreMenu() {
    QMenu& menu = addSubmenu(m_menu, "faultRestore", tr("Restore link"));
    addFaultAction(menu, QStringLiteral("faultRestoreViewpoint"), tr("To and from the viewpoint"),
                   makeViewpointFaults([](sim::HostId viewpoint, sim::HostId host) -> sim::Fault {
                       return sim::RestoreLink{viewpoint, host};
                   }),
                   viewpointError());
    const QList<sim::HostId>& selection = m_model.selection();
    if (selection.size() == 2) {
        addFaultAction(menu, QStringLiteral("faultRestorePair"),
                       tr("Between %1 and %2")
                           .arg(m_model.nodeName(selection[0]), m_model.nodeName(selection[1])),
                       {sim::RestoreLink{selection[0], selection[1]}}, {});
    }
    addFaultAction(menu, QStringLiteral("faultRestorePartition"), tr("Remove partition"),
                   {sim::Partition{}}, {});
}

void FaultMenu::addPartitionAction() {
    const QList<sim::HostId>& selection = m_model.selection();
    const bool splits = !selection.isEmpty() &&
                        static_cast<std::size_t>(selection.size()) < m_model.frame().nodes.size();
    Faults faults;
    if (splits) {
        faults.push_back(sim::Partition{{{selection.begin(), selection.end()}}});
    }
    addFaultAction(m_menu, QStringLiteral("faultPartition"), tr("Partition selected nodes"),
                   std::move(faults),
                   selection.isEmpty()
                       ? selectionError()
                       : tr("Deselect at least one node to form the other side of the partition."))
        ->setIcon(icon(QStringLiteral("partition")));
}

FaultMenu::Faults FaultMenu::makeLinkFaults(const LinkFaultFactory& make) const {
    if (m_model.selection().isEmpty()) {
        return {make(sim::LinkSelector{})};
    }
    Faults faults;
    for (const sim::HostId host : m_model.selection()) {
        faults.push_back(make(sim::LinkSelector{host, sim::kNoHost}));
    }
    return faults;
}

std::optional<sim::Link> FaultMenu::currentLink() const {
    const sim::LabFrame& frame = m_model.frame();
    const sim::Link initial = frame.script == nullptr ? sim::Link{} : frame.script->cluster.link;
    const sim::Link everywhere = frame.links->defaultLink.value_or(initial);
    if (m_model.selection().size() > 1) {
        return std::nullopt;
    }
    const sim::Link* hostLink = frame.links->findHostLink(m_model.currentHost());
    return hostLink != nullptr ? *hostLink : everywhere;
}

void FaultMenu::setChecked(QAction& action, bool on) {
    action.setCheckable(true);
    action.setChecked(on);
}

void FaultMenu::addPercentActions(
    QMenu& menu, const QString& name, const QList<int>& percents, double sim::Link::*field,
    const std::function<sim::Fault(sim::LinkSelector, double)>& make) {
    const std::optional<sim::Link> link = currentLink();
    for (const int percent : percents) {
        const QString text = percent == 0 ? tr("None") : tr("%1%").arg(percent);
        QAction* action = addFaultAction(
            menu, name + QString::number(percent), text,
            makeLinkFaults([&](sim::LinkSelector where) { return make(where, percent / 100.0); }),
            {});
        setChecked(*action, link && std::abs((*link).*field - percent / 100.0) < 1e-9);
    }
}

void FaultMenu::addLinkMenus(QMenu& parent) {
    const bool all = m_model.selection().isEmpty();
    addPercentActions(
        addSubmenu(parent, "faultLoss", all ? tr("Packet loss (all links)") : tr("Packet loss")),
        QStringLiteral("faultLoss"), {0, 5, 10, 20, 50}, &sim::Link::loss,
        [](sim::LinkSelector where, double fraction) -> sim::Fault {
            return sim::SetLoss{where, fraction};
        });
    const std::optional<sim::Link> link = currentLink();
    QMenu& latency =
        addSubmenu(parent, "faultLatency", all ? tr("Latency (all links)") : tr("Latency"));
    for (const int delayMs : {0, 50, 200, 1000}) {
        const QString text = delayMs == 0 ? tr("None") : tr("%1 ms").arg(delayMs);
        const auto constant = sim::Latency::constant(milliseconds(delayMs));
        QAction* action =
            addFaultAction(latency, QStringLiteral("faultLatency%1").arg(delayMs), text,
                           makeLinkFaults([constant](sim::LinkSelector where) -> sim::Fault {
                               return sim::SetLatency{where, constant};
                           }),
                           {});
        setChecked(*action, link && link->latency == constant);
    }
    addPercentActions(addSubmenu(parent, "faultDuplicate",
                                 all ? tr("Duplication (all links)") : tr("Duplication")),
                      QStringLiteral("faultDuplicate"), {0, 10, 50}, &sim::Link::duplicate,
                      [](sim::LinkSelector where, double fraction) -> sim::Fault {
                          return sim::SetDuplicate{where, fraction};
                      });
    addPercentActions(
        addSubmenu(parent, "faultReorder", all ? tr("Reordering (all links)") : tr("Reordering")),
        QStringLiteral("faultReorder"), {0, 10, 50}, &sim::Link::reorder,
        [](sim::LinkSelector where, double fraction) -> sim::Fault {
            return sim::SetReorder{where, fraction, milliseconds(20)};
        });
}

void FaultMenu::addLimitMenus(QMenu& parent) {
    const bool all = m_model.selection().isEmpty();
    const std::optional<sim::Link> link = currentLink();
    QMenu& mtu =
        addSubmenu(parent, "faultMtu", all ? tr("MTU limit (all links)") : tr("MTU limit"));
    for (const std::uint64_t bytes : {0, 1200, 576, 200}) {
        QAction* action = addFaultAction(mtu, QStringLiteral("faultMtu%1").arg(bytes),
                                         bytes == 0 ? tr("None") : tr("%1 bytes").arg(bytes),
                                         makeLinkFaults([bytes](sim::LinkSelector where) {
                                             return sim::SetMtu{where, bytes};
                                         }),
                                         {});
        setChecked(*action, link && link->mtu == bytes);
    }
    QMenu& rate =
        addSubmenu(parent, "faultRate", all ? tr("Rate limit (all links)") : tr("Rate limit"));
    for (const std::uint64_t limit : {0, 10'000, 1000, 200}) {
        QAction* action = addFaultAction(rate, QStringLiteral("faultRate%1").arg(limit),
                                         limit == 0 ? tr("None") : tr("%1 B/s").arg(limit),
                                         makeLinkFaults([limit](sim::LinkSelector where) {
                                             return sim::SetRateLimit{where, limit};
                                         }),
                                         {});
        setChecked(*action, link && link->rateLimit == limit);
    }
}

void fillFaultMenu(QMenu& menu, LabModel& model) {
    FaultMenu(menu, model).populate();
}

void openFaultMenu(QWidget& parent, LabModel& model, const QPoint& global) {
    auto* menu = makeWidget<QMenu>(&parent, QStringLiteral("mapNodeMenu"));
    menu->setAttribute(Qt::WA_DeleteOnClose);
    menu->setToolTipsVisible(true);
    fillFaultMenu(*menu, model);
    menu->popup(global);
}

}  // namespace swimscope::gui
