#include "gui/models/connection/message_draft.h"

#include <QLocale>
#include <algorithm>
#include <set>

#include "engine/apps/consul/consul_event.h"
#include "engine/apps/limits.h"
#include "engine/apps/serf/serf_codec.h"
#include "gui/models/common/engine_text.h"
#include "gui/models/common/text_format.h"

namespace swimscope::gui {

MessageDraft::DeliveryMode MessageDraft::deliveryMode() const {
    if (isBroadcast) {
        return limits.broadcastIsUserEvent ? DeliveryMode::Event : DeliveryMode::Gossip;
    }
    return reliable ? DeliveryMode::Stream : DeliveryMode::Packet;
}

bool MessageDraft::isConsulEvent() const {
    return deliveryMode() == DeliveryMode::Event &&
           std::find(applications.begin(), applications.end(), apps::Application::Consul) !=
               applications.end();
}

QString MessageDraft::error() const {
    const DeliveryMode delivery = deliveryMode();
    if (!isBroadcast && node.isEmpty()) {
        return tr("There are no other nodes to send to.");
    }
    if (QString refusal = recipientError(); !refusal.isEmpty()) {
        return refusal;
    }
    if (delivery == DeliveryMode::Event && eventName.isEmpty()) {
        return tr("Enter a name for the user event.");
    }
    if (!payload) {
        return tr("Invalid hex payload: expected pairs of digits (0-9, a-f).");
    }
    if (payload->isEmpty() && delivery != DeliveryMode::Event) {
        return tr("The message is empty.");
    }
    return isTooLong() ? tooLongError() : QString();
}

QString MessageDraft::recipientError() const {
    using apps::Application;
    const std::set<Application> recipients =
        isBroadcast ? std::set<Application>(applications.begin(), applications.end())
                    : std::set{applications.value(node)};
    const QByteArray bytes = payload.value_or(QByteArray());
    for (const Application application : recipients) {
        // Do not report an empty message as a recipient error if the recipient accepts text.
        // error() has a separate message for an empty payload.
        const bool acceptsText = application == Application::Unknown ||
                                 application == Application::Swimscope ||
                                 application == Application::SwimscopeOnSerf;
        if (deliveryMode() != DeliveryMode::Event && acceptsText && bytes.isEmpty()) {
            continue;
        }
        const base::Status status =
            deliveryMode() == DeliveryMode::Event
                ? apps::checkUserEvent(application)
                : apps::checkMessage(application, toBytesView(bytes), envelope);
        if (!status) {
            return translatePhrase(status.error().phrase());
        }
    }
    return {};
}

int MessageDraft::encodedSize() const {
    if (!payload) {
        return 0;
    }
    if (deliveryMode() != DeliveryMode::Event) {
        return static_cast<int>(payload->size());
    }
    apps::SerfSlotEvent event{eventName.toStdString(), base::toBytes(toBytesView(*payload))};
    if (isConsulEvent()) {
        // The event is encoded only to measure its size. Every event ID has the same length, so any
        // random seed will do.
        base::Random random(1);
        event = apps::encodeConsulEvent(apps::makeConsulEventId(random), event.name, event.payload);
    }
    return static_cast<int>(apps::userEventSize(event.name, event.payload.size()));
}

int MessageDraft::sizeLimit() const {
    switch (deliveryMode()) {
        case DeliveryMode::Gossip:
            return limits.broadcast;
        case DeliveryMode::Event:
            return static_cast<int>(apps::kUserEventLimit);
        case DeliveryMode::Packet:
            return limits.bestEffort;
        case DeliveryMode::Stream:
            break;
    }
    return limits.reliable;
}

QString MessageDraft::tooLongError() const {
    switch (deliveryMode()) {
        case DeliveryMode::Gossip:
            return tr(
                "The message is too large to broadcast. Shorten it or send it to individual "
                "nodes.");
        case DeliveryMode::Event:
            return tr("The user event exceeds Serf's size limit. Shorten the name or payload.");
        case DeliveryMode::Packet:
            return tr(
                "The message is too large for a UDP packet. Shorten it or use reliable delivery.");
        case DeliveryMode::Stream:
            break;
    }
    return tr("The message is too large to send over TCP. Shorten it.");
}

QString MessageDraft::sizeText() const {
    const int bytes = encodedSize();
    const QString size = QLocale().toString(bytes);
    const DeliveryMode delivery = deliveryMode();
    if (delivery == DeliveryMode::Event) {
        return tr("%1 of %2 B (including name and header)")
            .arg(size, QLocale().toString(sizeLimit()));
    }
    if (limits.bestEffort == 0) {
        return tr("%1 B").arg(size);
    }
    if (delivery == DeliveryMode::Packet || delivery == DeliveryMode::Gossip) {
        return tr("%1 of %2 B (packet limit)").arg(size, QLocale().toString(sizeLimit()));
    }
    const QString maximum = QLocale().toString(limits.bestEffort);
    return bytes <= limits.bestEffort
               ? tr("%1 B (UDP limit: %2 B)").arg(size, maximum)
               : tr("%1 B (exceeds the UDP limit of %2 B)").arg(size, maximum);
}

}  // namespace swimscope::gui
