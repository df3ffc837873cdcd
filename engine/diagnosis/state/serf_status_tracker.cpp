#include "engine/diagnosis/state/serf_status_tracker.h"

#include "engine/diagnosis/limits.h"

namespace swimscope::diagnosis {

void SerfStatusTracker::handleView(const poller::MemberView& view,
                                   const apps::SerfPushPull& state) {
    if (view.partial || view.observer.empty() ||
        (m_agents.size() >= kMaxTracked && m_agents.count(view.observer) == 0)) {
        return;
    }
    const auto isLive = [&view](std::string_view name) {
        const poller::ViewRow* row = view.find(name);
        return row && wire::isLiveState(row->state);
    };
    DepartedMembers departed;
    for (apps::SerfListEntry& member : apps::buildSerfMemberList(state, isLive)) {
        const bool isDeparted =
            member.status == apps::SerfStatus::Failed || member.status == apps::SerfStatus::Left;
        if (isDeparted && departed.size() < kMaxStateRecords) {
            departed.emplace_back(std::move(member.name), member.status);
        }
    }
    remove(view.observer);
    const auto list = m_lists.emplace(std::move(departed), 0).first;
    ++list->second;
    m_agents.emplace(view.observer, &list->first);
}

void SerfStatusTracker::remove(std::string_view agent) {
    if (const auto known = m_agents.find(agent); known != m_agents.end()) {
        const auto list = m_lists.find(*known->second);
        m_agents.erase(known);
        if (--list->second == 0) {
            m_lists.erase(list);
        }
    }
}

SerfStatusTracker::StatusCounts SerfStatusTracker::statusCounts(
    const std::function<bool(const std::string& agent)>& isResponding) const {
    std::map<const DepartedMembers*, std::uint32_t> reporters;
    for (const auto& [agent, list] : m_agents) {
        if (isResponding(agent)) {
            ++reporters[list];
        }
    }
    StatusCounts counts;
    for (const auto& [list, agents] : reporters) {
        for (const auto& [name, status] : *list) {
            StatusCount& count = counts[name];
            (status == apps::SerfStatus::Left ? count.left : count.failed) += agents;
        }
    }
    return counts;
}

}  // namespace swimscope::diagnosis
