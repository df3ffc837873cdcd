#include "engine/monitor/session/demo/demo_messenger.h"

#include <utility>

#include "engine/monitor/session/demo/demo_identity.h"
#include "engine/monitor/session/limits.h"
#include "engine/node/app_protocols/envelope/envelope.h"

namespace swimscope::session {

namespace {

constexpr std::string_view kEchoPrefix = "echo: ";

bool mayBeBroadcast(const swim::MessageReceived& received) {
    if (const auto envelope = app_protocols::decodeEnvelope(received.bytes)) {
        return envelope->rebroadcast;
    }
    return received.via == swim::MessageTransport::Packet;
}

}  // namespace

void DemoMessenger::handleMessage(base::Instant now,
                                  const app_protocols::AppNode::RawMessage& message,
                                  bool isFromGuest) {
    const bool isDirect =
        !mayBeBroadcast(message.received) ||
        (isFromGuest &&
         m_relays.takeDirectMessage(now, m_node.node().options().name, message.received.bytes));
    for (const app_protocols::AppEvent& event : message.decoded) {
        const auto* decoded = std::get_if<app_protocols::AppMessage>(&event);
        if (decoded && isDirect) {
            echo(now, *decoded);
        } else if (decoded && !decoded->hasEnvelope) {
            relay(now, message.received.bytes, isFromGuest);
        }
    }
}

void DemoMessenger::broadcast(base::Instant now, std::string_view eventName,
                              base::BytesView payload) {
    const auto event = m_node.protocol().wrapEvent(eventName, payload, /*coalesce=*/false);
    const base::Bytes bytes = event ? event->bytes : base::toBytes(payload);
    m_relays.addCopy(now, m_node.node().options().name, bytes, /*isFromGuest=*/false);
    submit(now, swim::Broadcast{bytes});
}

std::vector<swim::Member> DemoMessenger::listGuests() const {
    std::vector<swim::Member> guests;
    for (const swim::Member& member : m_node.node().members()) {
        const bool isLive =
            member.state == swim::State::Alive || member.state == swim::State::Suspect;
        const bool isGuest = isLive && !hasDemoIdentity(member.name(), member.identity->meta());
        if (isGuest && guests.size() < kMaxDemoGuests) {
            guests.push_back(member);
        }
    }
    return guests;
}

void DemoMessenger::relay(base::Instant now, const base::Bytes& bytes, bool isFromGuest) {
    if (bytes.size() > m_node.node().payloadLimits().broadcast) {
        return;
    }
    const bool isNew = m_relays.addCopy(now, m_node.node().options().name, bytes, isFromGuest);
    if (isNew && m_relays.isEnabled()) {
        submit(now, swim::Broadcast{bytes});
    }
}

void DemoMessenger::echo(base::Instant now, const app_protocols::AppMessage& message) {
    // The user's program may return messages too, which must not start an endless exchange.
    if (base::asText(message.bytes).starts_with(kEchoPrefix)) {
        return;
    }
    base::Bytes text = base::toBytes(kEchoPrefix);
    text.insert(text.end(), message.bytes.begin(), message.bytes.end());
    // The source port of a packet identifies this node. Over TCP, only an envelope does.
    if (!message.hasEnvelope && text.size() <= m_node.node().payloadLimits().bestEffort) {
        for (const swim::Member& guest : listGuests()) {
            submit(now, swim::SendToAddress{guest.identity->address(), text});
        }
        return;
    }
    const auto wrapped = m_node.protocol().wrapMessage(text, "text/plain", m_wallTime());
    if (!wrapped) {
        return;
    }
    for (const swim::Member& guest : listGuests()) {
        if (!message.hasEnvelope || guest.name() == message.sender) {
            submit(now, swim::SendReliable{{}, *wrapped, guest.identity->address()});
        }
    }
}

void DemoMessenger::submit(base::Instant now, swim::Command command) {
    m_node.submitCommand(now, /*id=*/0, std::move(command));
}

}  // namespace swimscope::session
