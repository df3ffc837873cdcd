#pragma once

#include <QCoreApplication>
#include <QHash>
#include <optional>

#include "engine/monitor/events/prepared_message.h"
#include "gui/models/common/node_name.h"
#include "gui/models/connection/outgoing_message.h"

namespace swimscope::gui {

/// The application protocol of each node, by node name. A missing node counts as
/// Application::Unknown.
using NodeApplicationMap = QHash<NodeName, diagnosis::Recipient>;

/// A message that the user is composing.
struct MessageDraft {
    Q_DECLARE_TR_FUNCTIONS(MessageDraft)

public:
    /// Limits for a direct message, which is sent to all its recipients at the same time.
    static constexpr qsizetype kMaxRecipients = 256;
    static constexpr qsizetype kMaxTotalBytes = 64 << 20;

    OutgoingMessage message;
    /// Why the payload could not be read from the editor.
    std::optional<QString> payloadError;
    events::SendContext context;
    NodeApplicationMap applications;

    /// Returns the answer that the engine would give for the message.
    events::PreparedMessage prepare() const;
    /// Returns true if prepare() fails with `code`.
    bool failsWith(base::ErrorCode code) const;
    /// Returns why the message cannot be sent, or an empty string if it can.
    QString error() const;
    /// Returns true if the user has entered a payload, even an invalid one, or a name.
    bool hasInput() const {
        return !message.payload.isEmpty() || !message.name.isEmpty() || payloadError;
    }
    /// Returns why the message may not arrive although it can be sent, or an empty string.
    QString warning() const;
    /// Returns the size together with the limit that applies, as in "12 of 1,300 B".
    QString sizeText() const;
};

}  // namespace swimscope::gui
