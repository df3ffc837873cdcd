#include "engine/sim/tracking/recent_messages.h"

namespace swimscope::sim {

LabMessage toLabMessage(const MessageView& message) {
    return {message.serial,
            message.kind,
            message.from,
            message.to,
            message.sent,
            message.arrival,
            static_cast<std::uint32_t>(message.size)};
}

void RecentMessages::add(const LabMessage& message) {
    if (m_messages.size() < kMaxRecentMessages) {
        m_messages.push_back(message);
        return;
    }
    m_messages[m_oldest] = message;
    m_oldest = (m_oldest + 1) % kMaxRecentMessages;
}

std::vector<LabMessage> RecentMessages::all() const {
    const auto oldest = m_messages.begin() + static_cast<std::ptrdiff_t>(m_oldest);
    std::vector<LabMessage> ordered(oldest, m_messages.end());
    ordered.insert(ordered.end(), m_messages.begin(), oldest);
    return ordered;
}

}  // namespace swimscope::sim
