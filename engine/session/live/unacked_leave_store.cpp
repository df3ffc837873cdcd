#include "engine/session/live/unacked_leave_store.h"

#include <algorithm>
#include <filesystem>

#include <unistd.h>

#include "engine/diagnosis/state/stale_self_entry_tracker.h"
#include "engine/session/limits.h"
#include "engine/session/live/state_file.h"

namespace swimscope::session {

namespace {

using diagnosis::UnconfirmedLeave;
using diagnosis::Verdict;

constexpr const char* kExtension = ".identity";

/// Returns false if the node is listed as left, has been reaped or is alive again.
bool isStillFailed(const UnconfirmedLeave& node, const diagnosis::ClusterStatus& status) {
    const diagnosis::MemberStatus* member = status.find(node.node.name);
    return member && member->verdict() != Verdict::Left &&
           (member->verdict() != Verdict::Alive || member->nodeVerdict().indirect);
}

}  // namespace

UnackedLeaveStore::UnackedLeaveStore(std::string folder) : m_folder(std::move(folder)) {
    std::error_code missing;
    for (auto file = std::filesystem::directory_iterator(m_folder, missing);
         !missing && file != std::filesystem::directory_iterator() &&
         m_nodes.size() < kMaxUnackedLeaves;
         file.increment(missing)) {
        const std::string path = file->path().string();
        // Skip temporary files that are still being written. They have a different extension.
        const bool isComplete = file->path().extension() == kExtension;
        auto members = StateFile(isComplete ? path : std::string()).read();
        if (members && !members->empty()) {
            UnconfirmedLeave node{members->front(), {}};
            members->erase(members->begin());
            node.peers = *std::move(members);
            m_nodes.emplace_back(path, std::move(node));
        }
    }
}

std::vector<UnconfirmedLeave> UnackedLeaveStore::all() const {
    std::vector<UnconfirmedLeave> all;
    for (const auto& [path, node] : m_nodes) {
        all.push_back(node);
    }
    return all;
}

bool UnackedLeaveStore::contains(std::string_view name, const base::Endpoint& address) const {
    return std::any_of(m_nodes.begin(), m_nodes.end(), [&](const auto& entry) {
        return entry.second.node.name == name && entry.second.node.address == address;
    });
}

base::Status UnackedLeaveStore::add(UnconfirmedLeave node) {
    if (m_folder.empty()) {
        return {};
    }
    removeIf([&node](const UnconfirmedLeave& other) {
        return other.node.name == node.node.name && other.node.address == node.node.address;
    });
    const auto number = node.node.since.time_since_epoch().count();
    const std::string path =
        (std::filesystem::path(m_folder) /
         (std::to_string(number) + "-" + std::to_string(::getpid()) + kExtension))
            .string();
    std::vector<diagnosis::SavedMember> members{node.node};
    members.insert(members.end(), node.peers.begin(), node.peers.end());
    m_nodes.emplace_back(path, std::move(node));
    return StateFile(path).write(members);
}

void UnackedLeaveStore::prune(const diagnosis::ClusterStatus& status) {
    if (!m_nodes.empty() && status.matrix.responderCount() > 0) {
        removeIf([&status](const UnconfirmedLeave& node) {
            return diagnosis::isSameCluster(node, status.matrix) && !isStillFailed(node, status);
        });
    }
}

template <typename Predicate>
void UnackedLeaveStore::removeIf(Predicate predicate) {
    std::erase_if(m_nodes, [&predicate](const auto& entry) {
        std::error_code ignored;
        return predicate(entry.second) && (std::filesystem::remove(entry.first, ignored), true);
    });
}

}  // namespace swimscope::session
