#include "gui/pages/console/delivery_policy.h"

#include <algorithm>

namespace swimscope::gui {
namespace {

/// Serf agents parse every user message as a Serf message.
bool acceptsDirectMessages(const diagnosis::Recipient& peer) {
    return peer.acceptsAnyPayload() || !peer.product->traits().usesSerfProtocol();
}

}  // namespace

bool hasRecipientList(events::Delivery method) {
    return isDirectDelivery(method) || method == events::Delivery::Query;
}

bool hasSerfName(events::Delivery method) {
    return method == events::Delivery::UserEvent || method == events::Delivery::Query;
}

QList<events::Delivery> DeliveryPolicy::offeredDeliveries() const {
    using events::Delivery;
    if (!context.usesSerfProtocol()) {
        return {Delivery::Reliable, Delivery::BestEffort, Delivery::Broadcast};
    }
    const auto acceptsEvents = [](const diagnosis::Recipient& peer) {
        return bool(peer.checkUserEvent());
    };
    QList<Delivery> methods;
    if (std::all_of(applications.begin(), applications.end(), acceptsEvents)) {
        methods << Delivery::UserEvent;
    }
    methods << Delivery::Query;
    if (std::any_of(applications.begin(), applications.end(), acceptsDirectMessages)) {
        methods << Delivery::Reliable << Delivery::BestEffort;
    }
    return methods;
}

events::Delivery DeliveryPolicy::substitute(events::Delivery method) const {
    if (method == events::Delivery::Broadcast && context.usesSerfProtocol()) {
        return events::Delivery::UserEvent;
    }
    return method;
}

events::Delivery DeliveryPolicy::chooseDeliveryTo(const NodeName& node,
                                                  events::Delivery current) const {
    if (!acceptsDirectMessages(applications.value(node))) {
        return events::Delivery::Query;
    }
    return hasRecipientList(current) ? current : events::Delivery::Reliable;
}

bool DeliveryPolicy::canSuggest(const NodeName& node, events::Delivery method) const {
    if (!applications.contains(node)) {
        return false;
    }
    return !isDirectDelivery(method) || acceptsDirectMessages(applications.value(node));
}

bool DeliveryPolicy::canUseEnvelope() const {
    return std::ranges::any_of(applications, &diagnosis::Recipient::isSwimscope);
}

bool DeliveryPolicy::usesEnvelope(const OutgoingMessage& message,
                                  std::optional<bool> choice) const {
    if (choice) {
        return *choice && canUseEnvelope();
    }
    if (message.delivery == events::Delivery::Broadcast) {
        return diagnosis::prefersEnvelope({applications.begin(), applications.end()});
    }
    std::vector<diagnosis::Recipient> recipients;
    for (const NodeName& node : message.nodes) {
        recipients.push_back(applications.value(node));
    }
    // The recipient could not reply to the name of a non-member.
    return context.isMember && diagnosis::prefersEnvelope(recipients);
}

std::optional<bool> DeliveryPolicy::inferEnvelopeChoice(const OutgoingMessage& message) const {
    const bool lacksRecipients = isDirectDelivery(message.delivery) && message.nodes.isEmpty();
    if (lacksRecipients || message.envelope == usesEnvelope(message, std::nullopt)) {
        return std::nullopt;
    }
    return message.envelope;
}

bool DeliveryPolicy::acceptsBestEffortToAll(OutgoingMessage message) const {
    message.delivery = events::Delivery::BestEffort;
    message.nodes = applications.keys();
    return !toDraft(message).failsWith(base::ErrorCode::Rejected);
}

MessageDraft DeliveryPolicy::toDraft(const OutgoingMessage& message) const {
    return {message, {}, context, applications};
}

}  // namespace swimscope::gui
