#include "engine/monitor/poller/gossip/app_query_activity.h"

#include <algorithm>
#include <utility>

#include "engine/monitor/poller/limits.h"

namespace swimscope::poller {

bool AppQueryActivity::handleCommand(base::Instant now, PollerCommandId id,
                                     const PollerCommand& command) {
    const auto* query = std::get_if<SendAppQuery>(&command);
    if (query == nullptr) {
        return false;
    }
    if (m_pending.size() == kMaxAppQueries) {
        m_pending.pop_front();
    }
    m_pending.push_back({query->address, query->responseType, now + kAppQueryTimeout});
    context().sender.sendUserPacket(query->address, query->payload);
    context().completeCommand(id, /*ok=*/true,
                              base::phrase("Query sent to {0}", query->address.toString()));
    return true;
}

bool AppQueryActivity::handleGossip(base::Instant now, const base::Endpoint& from,
                                    wire::MessageType type, base::BytesView body) {
    std::erase_if(m_pending, [now](const PendingQuery& pending) { return pending.until < now; });
    const bool isResponse =
        type == wire::MessageType::User && !body.empty() &&
        std::any_of(m_pending.begin(), m_pending.end(), [&](const PendingQuery& pending) {
            return pending.address.isSameAddress(from) && pending.responseType == body.front();
        });
    if (isResponse) {
        GossipReceived answer;
        answer.kind = GossipKind::User;
        answer.senderAddress = from;
        answer.bytes.assign(body.begin(), body.end());
        context().emitEvent(std::move(answer));
    }
    return isResponse;
}

}  // namespace swimscope::poller
