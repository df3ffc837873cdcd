#include "gui/pages/console/send_lock.h"

namespace swimscope::gui {

QString SendLock::labelRemedy() const {
    switch (remedy) {
        case Remedy::None:
            break;
        case Remedy::Connect:
            return tr("Connect…");
        case Remedy::Join:
            return tr("Join");
        case Remedy::Allow:
            return tr("Allow sending…");
    }
    return {};
}

const std::optional<SendLock>& SendLocks::find(events::Delivery method) const {
    return isDirectDelivery(method) ? direct : gossip;
}

bool SendLocks::hidesForm(const MessageDraft& draft) const {
    const bool keepsDraft = draft.hasInput() && !isPermanent();
    return direct && gossip && !keepsDraft;
}

bool SendLocks::needsJoinToBroadcast(const MessageDraft& draft) const {
    const bool needsJoin = gossip && gossip->remedy == SendLock::Remedy::Join;
    return needsJoin && draft.message.delivery == events::Delivery::Broadcast;
}

}  // namespace swimscope::gui
