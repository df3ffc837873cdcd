#pragma once

#include <QList>
#include <optional>

#include "gui/models/connection/message_draft.h"

namespace swimscope::gui {

/// Returns true if the user selects the recipients of a message with this delivery method.
bool hasRecipientList(events::Delivery method);
/// Returns true for a user event and a query, whose name selects the agents' handlers.
bool hasSerfName(events::Delivery method);

/// Decides which delivery methods the composer offers and preselects in the current cluster. A
/// method is offered only if a peer accepts it. In a Serf cluster, user events and queries replace
/// broadcasts. MessageDraft decides whether a particular message can be sent.
struct DeliveryPolicy {
    events::SendContext context;
    /// The possible recipients.
    NodeApplicationMap applications;

    /// Returns at least one method, starting with the application's usual one.
    QList<events::Delivery> offeredDeliveries() const;
    /// Returns `method`, or the method that replaces it in this cluster.
    events::Delivery substitute(events::Delivery method) const;
    /// Returns a method that can address `node`, and prefers `current`.
    events::Delivery chooseDeliveryTo(const NodeName& node, events::Delivery current) const;
    /// Returns false for an unknown node, and for one that would reject a direct `method`.
    bool canSuggest(const NodeName& node, events::Delivery method) const;
    /// Returns true if a peer can decode the envelope.
    bool canUseEnvelope() const;
    /// `choice` is the user's choice, or nullopt for the default.
    bool usesEnvelope(const OutgoingMessage& message, std::optional<bool> choice) const;
    /// Returns the choice that reproduces a loaded message, or nullopt if the default does. The
    /// default must not become a choice, which would also apply to the next recipient.
    std::optional<bool> inferEnvelopeChoice(const OutgoingMessage& message) const;
    /// Returns true if the nodes would accept `message` as a best-effort message to all of them.
    bool acceptsBestEffortToAll(OutgoingMessage message) const;
    MessageDraft toDraft(const OutgoingMessage& message) const;
};

}  // namespace swimscope::gui
