#include "engine/session/sent_message.h"

#include "engine/app_protocols/message_kind.h"

namespace swimscope::session {

std::optional<events::MessageSent> describeSentMessage(swim::CommandId id,
                                                       const SessionCommand& command) {
    using events::Delivery;
    events::MessageSent sent{.id = id, .group = id};
    base::BytesView payload;
    if (const auto* send = std::get_if<SendCommand>(&command)) {
        sent.group = send->group == 0 ? id : send->group;
        sent.delivery = send->reliable ? Delivery::Reliable : Delivery::BestEffort;
        sent.nodes = {send->node};
        sent.envelope = send->envelope;
        payload = send->payload;
    } else if (const auto* broadcast = std::get_if<BroadcastCommand>(&command)) {
        sent.delivery = Delivery::Broadcast;
        sent.envelope = broadcast->envelope;
        payload = broadcast->payload;
    } else if (const auto* event = std::get_if<UserEventCommand>(&command)) {
        sent.delivery = Delivery::UserEvent;
        sent.name = event->name;
        sent.coalesce = event->coalesce;
        payload = event->payload;
    } else if (const auto* query = std::get_if<QueryCommand>(&command)) {
        sent.delivery = Delivery::Query;
        sent.name = query->query.name;
        sent.nodes = query->query.nodes;
        sent.tags = query->query.tags;
        payload = query->query.payload;
    } else {
        return std::nullopt;
    }
    if (sent.group != id || app_protocols::containsKeys(payload)) {
        sent.omitted = payload.size();
    } else {
        sent.payload = base::toBytes(payload);
    }
    return sent;
}

}  // namespace swimscope::session
