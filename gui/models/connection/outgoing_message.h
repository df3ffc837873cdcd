#pragma once

#include <QByteArray>
#include <QString>

namespace swimscope::gui {

/// What a person sends, to one node or to everybody.
struct OutgoingMessage {
    /// Empty is everybody.
    QString node;
    QByteArray payload;
    /// By stream; otherwise in one packet. Everybody is reached by gossip in any case.
    bool reliable = true;
    /// Text, and not any other bytes.
    bool isText = true;
    /// Name of the Serf user event that tells everybody; empty where there are none.
    QString eventName = {};
    /// Of several such events in quick succession handlers get the last one only.
    bool coalesce = false;
    /// Wraps the payload in the Swimscope envelope. Otherwise it is sent byte for byte.
    bool envelope = false;
};

}  // namespace swimscope::gui
