#include "engine/capture/copy_detector.h"

#include <algorithm>
#include <string_view>

namespace swimscope::capture {

namespace {

std::size_t hashContent(base::BytesView bytes) {
    return std::hash<std::string_view>()(base::asText(bytes));
}

}  // namespace

std::uint64_t CopyDetector::findOrAddGroup(base::Instant now, base::WallTime wallTime,
                                           base::BytesView bytes) {
    while (!m_arrivals.empty() &&
           (m_arrivals.size() >= kMaxMessages || now > m_arrivals.front().first + kCopyWindow)) {
        m_groups.erase(m_arrivals.front().second);
        m_arrivals.pop_front();
    }
    const std::size_t hash = hashContent(bytes);
    const auto [group, isNew] = m_groups.try_emplace(hash);
    if (isNew) {
        group->second.id = makeGroup(wallTime);
        m_arrivals.emplace_back(now, hash);
    }
    return group->second.id;
}

std::optional<std::uint64_t> CopyDetector::countCopy(base::BytesView bytes) {
    const auto group = m_groups.find(hashContent(bytes));
    if (group == m_groups.end() || group->second.countedCopies >= kMaxCountedCopies) {
        return std::nullopt;
    }
    ++group->second.countedCopies;
    return group->second.id;
}

std::uint64_t CopyDetector::makeGroup(base::WallTime wallTime) {
    const auto time = wallTime.time_since_epoch() / std::chrono::microseconds(1);
    m_lastGroup = std::max(m_lastGroup + 1, static_cast<std::uint64_t>(time));
    return m_lastGroup;
}

void CopyDetector::endGroup(base::BytesView bytes) {
    const std::size_t hash = hashContent(bytes);
    if (m_groups.erase(hash) > 0) {
        std::erase_if(m_arrivals, [hash](const auto& arrival) { return arrival.second == hash; });
    }
}

void CopyDetector::endGroupsUpTo(std::uint64_t group) {
    while (!m_arrivals.empty() && m_groups.at(m_arrivals.front().second).id <= group) {
        m_groups.erase(m_arrivals.front().second);
        m_arrivals.pop_front();
    }
}

CopyDetector::Content CopyDetector::recordContent(base::BytesView bytes) {
    m_knownContent.resize(kContentBits);
    const std::size_t hash = hashContent(bytes);
    const bool isNew = !m_knownContent[hash % kContentBits];
    m_knownContent[hash % kContentBits] = true;
    return {hash, isNew};
}

}  // namespace swimscope::capture
