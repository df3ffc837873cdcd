#include "engine/session/live/copy_detector.h"

#include <algorithm>
#include <string_view>

namespace swimscope::session {

std::uint64_t CopyDetector::findGroup(base::Instant now, base::WallTime wallTime,
                                      const app_protocols::AppMessage& message) {
    if (message.via != swim::MessageTransport::Packet) {
        return 0;
    }
    while (!m_arrivals.empty() &&
           (m_arrivals.size() >= kMaxMessages || now > m_arrivals.front().first + kCopyWindow)) {
        m_groups.erase(m_arrivals.front().second);
        m_arrivals.pop_front();
    }
    const std::size_t hash = std::hash<std::string_view>()(
        message.id.empty() ? base::asText(message.bytes) : message.id);
    const auto [group, isNew] = m_groups.try_emplace(hash);
    if (isNew) {
        const auto time = wallTime.time_since_epoch() / std::chrono::microseconds(1);
        m_lastGroup = std::max(m_lastGroup + 1, static_cast<std::uint64_t>(time));
        group->second = m_lastGroup;
        m_arrivals.emplace_back(now, hash);
    }
    return group->second;
}

CopyDetector::Content CopyDetector::recordContent(base::BytesView bytes) {
    m_knownContent.resize(kContentBits);
    const std::size_t hash = std::hash<std::string_view>()(base::asText(bytes));
    const bool isNew = !m_knownContent[hash % kContentBits];
    m_knownContent[hash % kContentBits] = true;
    return {hash, isNew};
}

}  // namespace swimscope::session
