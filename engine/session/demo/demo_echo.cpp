#include "engine/session/demo/demo_echo.h"

#include <algorithm>
#include <utility>

#include "engine/session/limits.h"

namespace swimscope::session {

DemoEcho::Decision DemoEcho::handleMessage(base::Instant now, const std::string& receiver,
                                           const app_protocols::AppMessage& message) {
    // The user's program may return messages too, which must not start an endless exchange.
    if (base::asText(message.bytes).starts_with(kEchoPrefix)) {
        return {};
    }
    // Gossip uses only UDP.
    if (message.via != swim::MessageTransport::Packet) {
        return {Responders::Receiver, receiver};
    }
    SeenMessage entry{message.id, base::Instant::max(), receiver};
    if (message.id.empty()) {
        entry.key = message.from.toString() + " " + std::string(base::asText(message.bytes));
        entry.expiry = now + m_copyWindow;
    }
    const auto seen = std::find_if(m_seen.begin(), m_seen.end(), [&](const SeenMessage& other) {
        return other.key == entry.key && now < other.expiry;
    });
    if (seen == m_seen.end()) {
        if (m_seen.size() == kMaxDemoMessages) {
            m_seen.pop_front();
        }
        m_seen.push_back(std::move(entry));
        return {Responders::Receiver, receiver};
    }
    if (seen->isBroadcast || seen->firstReceiver == receiver) {
        return {};
    }
    seen->isBroadcast = true;
    return {Responders::Others, seen->firstReceiver};
}

}  // namespace swimscope::session
