#include "engine/monitor/session/outbox/sent_message.h"

#include "engine/payload/gossip_keys.h"

namespace swimscope::session {

std::optional<events::MessageRecord> describeSentMessage(swim::CommandId id,
                                                         const SessionCommand& command) {
    using events::Delivery;
    events::MessageRecord sent{.direction = events::MessageDirection::Outgoing, .commandId = id};
    events::MessageHeader header;
    base::BytesView payload;
    if (const auto* send = std::get_if<SendCommand>(&command)) {
        sent.commandId = send->group == 0 ? id : send->group;
        sent.delivery = send->reliable ? Delivery::Reliable : Delivery::BestEffort;
        sent.addressees = {send->node};
        header.hasEnvelope = send->envelope.value_or(false);
        payload = send->payload;
    } else if (const auto* broadcast = std::get_if<BroadcastCommand>(&command)) {
        sent.delivery = Delivery::Broadcast;
        header.hasEnvelope = broadcast->envelope.value_or(false);
        payload = broadcast->payload;
    } else if (const auto* event = std::get_if<UserEventCommand>(&command)) {
        sent.delivery = Delivery::UserEvent;
        header.name = event->name;
        header.coalesce = event->coalesce;
        payload = event->payload;
    } else if (const auto* query = std::get_if<QueryCommand>(&command)) {
        sent.delivery = Delivery::Query;
        header.name = query->query.name;
        sent.addressees = query->query.nodes;
        header.tags = query->query.tags;
        payload = query->query.payload;
    } else {
        return std::nullopt;
    }
    sent.header = std::move(header);
    if (payload::containsKeys(payload)) {
        sent.omitted = payload.size();
    } else {
        sent.payload = base::toBytes(payload);
    }
    return sent;
}

}  // namespace swimscope::session
