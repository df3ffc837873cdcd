#pragma once

#include <QByteArray>
#include <QString>

namespace swimscope::gui {

/// A message that the user sends to one node or broadcasts.
struct OutgoingMessage {
    /// Recipient. Empty for a broadcast.
    QString node;
    QByteArray payload;
    /// True to send over TCP, false for a single UDP packet. Broadcasts always use gossip.
    bool reliable = true;
    /// True if the payload is text rather than binary data.
    bool isText = true;
    /// Name of the Serf user event used for a broadcast. Empty in clusters without user events.
    QString eventName = {};
    /// Serf's coalesce flag. If several events with this flag and the same name arrive in quick
    /// succession, handlers receive only the last one.
    bool coalesce = false;
    /// True to wrap the payload in Swimscope's own message format (the envelope). If false, the
    /// payload is sent unchanged.
    bool envelope = false;
};

}  // namespace swimscope::gui
