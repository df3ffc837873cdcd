#include "engine/session/live/unheard_nodes.h"

#include <algorithm>
#include <filesystem>

#include <unistd.h>

#include "engine/diagnosis/own_remains.h"
#include "engine/session/limits.h"
#include "engine/session/live/record_file.h"

namespace swimscope::session {

namespace {

using diagnosis::UnheardNode;
using diagnosis::Verdict;

constexpr const char* kEnding = ".identity";

/// It left after all, was forgotten, or lives anew.
bool isMissed(const UnheardNode& node, const diagnosis::ClusterStatus& status) {
    const diagnosis::MemberStatus* member = status.find(node.node.name);
    return member && member->verdict() != Verdict::Left &&
           (member->verdict() != Verdict::Alive || member->judgement().unread);
}

}  // namespace

UnheardNodes::UnheardNodes(std::string folder) : m_folder(std::move(folder)) {
    std::error_code missing;
    for (auto file = std::filesystem::directory_iterator(m_folder, missing);
         !missing && file != std::filesystem::directory_iterator() &&
         m_nodes.size() < kMaxUnheardNodes;
         file.increment(missing)) {
        const std::string path = file->path().string();
        // One that somebody is writing has another ending.
        const bool isWhole = file->path().extension() == kEnding;
        auto members = RecordFile(isWhole ? path : std::string()).read();
        if (members && !members->empty()) {
            UnheardNode node{members->front(), {}};
            members->erase(members->begin());
            node.company = *std::move(members);
            m_nodes.emplace_back(path, std::move(node));
        }
    }
}

std::vector<UnheardNode> UnheardNodes::all() const {
    std::vector<UnheardNode> all;
    for (const auto& [path, node] : m_nodes) {
        all.push_back(node);
    }
    return all;
}

bool UnheardNodes::endedAt(std::string_view name, const base::Endpoint& address) const {
    return std::any_of(m_nodes.begin(), m_nodes.end(), [&](const auto& entry) {
        return entry.second.node.name == name && entry.second.node.address == address;
    });
}

base::Status UnheardNodes::keep(UnheardNode node) {
    if (m_folder.empty()) {
        return {};
    }
    forget([&node](const UnheardNode& other) {
        return other.node.name == node.node.name && other.node.address == node.node.address;
    });
    const auto number = node.node.since.time_since_epoch().count();
    const std::string path = (std::filesystem::path(m_folder) /
                              (std::to_string(number) + "-" + std::to_string(::getpid()) + kEnding))
                                 .string();
    std::vector<diagnosis::SavedMember> members{node.node};
    members.insert(members.end(), node.company.begin(), node.company.end());
    m_nodes.emplace_back(path, std::move(node));
    return RecordFile(path).write(members);
}

void UnheardNodes::follow(const diagnosis::ClusterStatus& status) {
    if (!m_nodes.empty() && status.opinions.presentObservers() > 0) {
        forget([&status](const UnheardNode& node) {
            return diagnosis::isAtHome(node, status.opinions) && !isMissed(node, status);
        });
    }
}

template <typename Wanted>
void UnheardNodes::forget(Wanted wanted) {
    std::erase_if(m_nodes, [&wanted](const auto& entry) {
        std::error_code ignored;
        return wanted(entry.second) && (std::filesystem::remove(entry.first, ignored), true);
    });
}

}  // namespace swimscope::session
