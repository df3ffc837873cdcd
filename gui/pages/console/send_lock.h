#pragma once

#include <QCoreApplication>
#include <QString>
#include <cstdint>
#include <optional>

#include "gui/models/connection/message_draft.h"

namespace swimscope::gui {

/// The reason why a message cannot be sent now, and the step that the user can take.
struct SendLock {
    Q_DECLARE_TR_FUNCTIONS(SendLock)

public:
    enum class Remedy : std::uint8_t { None, Connect, Join, Allow };

    QString reason;
    Remedy remedy = Remedy::None;
    /// True if no mode can send to this cluster, so that a draft would be useless.
    bool isPermanent = false;

    /// Returns the text of the button that applies the remedy, or an empty string.
    QString labelRemedy() const;
    bool operator==(const SendLock&) const = default;
};

/// The locks of direct and of gossiped messages. Nullopt allows sending.
struct SendLocks {
    std::optional<SendLock> direct;
    std::optional<SendLock> gossip;

    const std::optional<SendLock>& find(events::Delivery method) const;
    bool isPermanent() const { return direct && direct->isPermanent; }
    /// Returns true if the reason replaces the form, because nothing can be sent or kept.
    bool hidesForm(const MessageDraft& draft) const;
    /// Returns true if only a join prevents `draft` from being broadcast.
    bool needsJoinToBroadcast(const MessageDraft& draft) const;
    bool operator==(const SendLocks&) const = default;
};

}  // namespace swimscope::gui
