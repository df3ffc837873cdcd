#pragma once

#include <QByteArray>

#include "engine/monitor/events/message_record.h"
#include "engine/node/app_protocols/event.h"
#include "gui/models/common/node_name.h"

namespace swimscope::gui {

/// Returns true if a message with this delivery method is sent to each recipient separately.
inline bool isDirectDelivery(events::Delivery delivery) {
    return delivery == events::Delivery::Reliable || delivery == events::Delivery::BestEffort;
}

/// A message, user event or query that the user sends.
struct OutgoingMessage {
    /// The recipients. Empty if the message is gossiped to all nodes.
    NodeNames nodes{};
    QByteArray payload{};
    events::Delivery delivery = events::Delivery::Reliable;
    /// Name of the Serf user event or query.
    QString name{};
    /// Serf's coalesce flag. If several events with this flag and the same name arrive in quick
    /// succession, handlers receive only the last one.
    bool coalesce = false;
    /// True to wrap the payload in Swimscope's own message format (the envelope). If false, the
    /// payload is sent unchanged.
    bool envelope = false;
    /// Tag filter and timeout of a query.
    app_protocols::Tags tags{};
    base::Duration timeout = app_protocols::UserQuery().timeout;
    /// True for the unedited bytes of a saved message; see session::BroadcastCommand::wasSeen.
    bool wasSeen = false;

    /// Returns a message with the content and the addressees of `record`.
    static OutgoingMessage fromRecord(const events::MessageRecord& record);
    app_protocols::UserQuery toQuery() const;
};

}  // namespace swimscope::gui
