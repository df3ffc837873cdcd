#include "gui/app/send_flow.h"

#include <optional>
#include <utility>
#include <variant>

#include "engine/dialect/delivery.h"
#include "engine/session/console.h"
#include "gui/app/connection_flow.h"
#include "gui/app/send_questions.h"
#include "gui/app/window_parts.h"
#include "gui/bridge/session_bridge.h"
#include "gui/models/engine_text.h"
#include "gui/models/text_format.h"
#include "gui/views/console_view.h"
#include "gui/views/message_composer.h"
#include "gui/views/messages_view.h"
#include "gui/views/safety_strip.h"
#include "gui/views/session_pages.h"

namespace swimscope::gui {
namespace {

enum class Reach { Nobody, One, Everybody };

/// Read as the session will read it, quotes and tabs included; what it refuses sends nothing.
std::optional<session::Command> commandOf(const QString& line) {
    auto parsed = session::parseConsoleLine(line.toStdString());
    auto* command = parsed ? std::get_if<session::Command>(&*parsed) : nullptr;
    return command == nullptr ? std::nullopt : std::optional(std::move(*command));
}

/// Whom a command would put bytes before.
Reach reachOf(const std::optional<session::Command>& command) {
    if (!command) {
        return Reach::Nobody;
    }
    if (std::holds_alternative<session::Broadcast>(*command) ||
        std::holds_alternative<session::UserEvent>(*command)) {
        return Reach::Everybody;
    }
    return std::holds_alternative<session::Send>(*command) ? Reach::One : Reach::Nobody;
}

dialect::Application applicationOf(const NodeRecord& record, bool serf) {
    dialect::MemberRole role =
        record.told ? *record.told->role() : dialect::describeMember(record.meta);
    if (record.demo || dialect::isSwimscope(record.meta)) {
        role.product = "Swimscope";
    }
    const bool inRing = record.told && !record.told->ring()->empty();
    const char* stateName = serf ? "serf" : inRing ? "dskit" : "";
    return dialect::detectApplication(TextFormat::rawName(record.name), role, stateName);
}

}  // namespace

SendFlow::SendFlow(SessionBridge& bridge, const WindowParts& parts, ConnectionFlow& connections,
                   QWidget& window)
    : QObject(&window),
      m_bridge(bridge),
      m_parts(parts),
      m_connections(connections),
      m_window(window) {
    const MessageComposer& composer = parts.pages->messages().composer();
    connect(&composer, &MessageComposer::sendRequested, this, &SendFlow::send);
    connect(&composer, &MessageComposer::unlockRequested, this, &SendFlow::unlock);
    connect(parts.console, &ConsoleView::lineEntered, this, &SendFlow::submitLine);
    parts.console->setCompleter([&bridge](const QString& line) { return bridge.complete(line); });
    connect(parts.strip, &SafetyStrip::sendingAllowedChanged, this, &SendFlow::onAllowed);
    connect(&bridge.nodes(), &NodeTableModel::countsChanged, this, &SendFlow::offerNodes);
    // The application of the peers is detected after the node list has arrived.
    connect(&bridge, &SessionBridge::updated, this, [this, last = std::pair(false, -1)]() mutable {
        const SessionStatus& status = m_bridge.status();
        const std::pair now(status.rawLimit().everyoneIsEvent,
                            static_cast<int>(status.contactState().kind));
        if (std::exchange(last, now) != now) {
            offerNodes();
        }
    });
    connect(&bridge, &SessionBridge::started, this, [this] {
        // What is ours needs no care.
        m_parts.strip->setSendingAllowed(m_bridge.status().demo() ||
                                         m_bridge.status().lab() != LabKind::None);
    });
}

void SendFlow::refresh() {
    const SessionStatus& status = m_bridge.status();
    const bool joined = status.phase() == SessionStatus::Phase::Joined;
    const QString nobody = whyNobodyHears();
    if (status.watches() && m_parts.strip->isSendingAllowed()) {
        // Whoever joins again decides anew.
        m_parts.strip->setSendingAllowed(false);
    }
    MessageComposer& composer = m_parts.pages->messages().composer();
    composer.setPayloadLimits(status.rawLimit(), status.envelopeLimit());
    composer.setAllowed(
        joined && nobody.isEmpty() && m_parts.strip->isSendingAllowed(),
        status.watches() ? tr("This session only reads: it sends no message. Join the cluster to "
                              "send.")
        : !joined        ? tr("There is no session to send with.")
        : !nobody.isEmpty() ? nobody
                            : tr("Sending is locked. Press Allow sending in the strip above."),
        couldJoin()        ? tr("Join…")
        : !joined          ? tr("Connect…")
        : nobody.isEmpty() ? tr("Allow sending…")
                           : QString());
}

/// Joining is what it takes to send: we only read, or were not let in.
bool SendFlow::couldJoin() const {
    const SessionStatus& status = m_bridge.status();
    return m_bridge.isRunning() &&
           (status.watches() || status.contactState().kind == observe::ContactState::Kind::Refused);
}

/// Of a running member; empty when somebody would get what it sends.
QString SendFlow::whyNobodyHears() const {
    const SessionStatus& status = m_bridge.status();
    if (status.phase() != SessionStatus::Phase::Joined || status.lab() != LabKind::None) {
        return {};
    }
    const observe::ContactState& state = status.contactState();
    const QString outside =
        state.kind == observe::ContactState::Kind::Joined ? QString() : engineText(state.text);
    return !outside.isEmpty() || m_connections.asked().others > 0
               ? outside
               : tr("Nobody else is alive here who could get it.");
}

void SendFlow::offerNodes() {
    QStringList others = m_bridge.nodes().nodeNames();
    others.removeAll(m_bridge.status().nodeName());
    // Whoever has said goodbye can be shown, and not written to.
    others.removeIf([this](const QString& name) {
        const NodeRecord* record = m_bridge.nodes().record(name);
        return record == nullptr || record->state() == MemberState::Left || record->forgottenSince;
    });
    const bool serf = m_bridge.status().rawLimit().everyoneIsEvent;
    MessageComposer::Applications applications;
    for (const QString& name : std::as_const(others)) {
        applications.insert(name, applicationOf(*m_bridge.nodes().record(name), serf));
    }
    m_parts.pages->messages().composer().setNodes(others, applications);
    refresh();
}

void SendFlow::onAllowed(bool allowed) {
    if (allowed && !m_bridge.status().demo() &&
        !mayAllowSending(m_connections.asked(), &m_window)) {
        m_parts.strip->setSendingAllowed(false);
    }
    refresh();
}

void SendFlow::unlock() {
    if (couldJoin()) {
        m_connections.chooseContact(ContactLevel::Join);
    } else if (m_bridge.status().phase() == SessionStatus::Phase::Joined) {
        m_parts.strip->setSendingAllowed(true);
    } else {
        m_connections.askAgain();
    }
}

bool SendFlow::mayBroadcastNow() {
    const SessionStatus& status = m_bridge.status();
    if (status.demo() || status.lab() != LabKind::None || !m_bridge.isRunning()) {
        return true;
    }
    AskedCluster cluster = m_connections.asked();
    cluster.serf = status.rawLimit().everyoneIsEvent;
    return mayBroadcast(cluster, &m_window);
}

void SendFlow::send(const OutgoingMessage& message) {
    if (!message.node.isEmpty() || mayBroadcastNow()) {
        m_bridge.send(message);
    }
}

void SendFlow::measureLinks(bool agreed) {
    if (!agreed && !m_connections.mayMeasureLinks()) {
        return;
    }
    // What was agreed to here is said to the session as on a terminal.
    m_bridge.submitLine(QStringLiteral("links --yes"));
}

void SendFlow::submitLine(const QString& line) {
    const std::optional<session::Command> command = commandOf(line);
    if (const auto* links = command ? std::get_if<session::MeasureLinks>(&*command) : nullptr) {
        return measureLinks(links->agreed);
    }
    const auto* contact = command ? std::get_if<session::SetContact>(&*command) : nullptr;
    if (contact != nullptr && contact->level == ContactLevel::Join && m_bridge.isRunning() &&
        !mayJoin(m_connections.asked(), &m_window)) {
        return;
    }
    const Reach reach = reachOf(command);
    const QString whyNot = reach == Reach::Nobody || !m_bridge.isRunning() ? QString()
                           : !m_parts.strip->isSendingAllowed()
                               ? tr("Sending is locked. Press Allow sending in the strip above.")
                               : whyNobodyHears();
    if (!whyNot.isEmpty()) {
        m_bridge.console().add(ConsoleModel::Input, line);
        m_bridge.console().add(ConsoleModel::Failure, whyNot);
        return;
    }
    if (reach != Reach::Everybody || mayBroadcastNow()) {
        m_bridge.submitLine(line);
    }
}

}  // namespace swimscope::gui

#include "moc_send_flow.cpp"
