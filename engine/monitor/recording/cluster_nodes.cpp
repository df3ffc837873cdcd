#include "engine/monitor/recording/cluster_nodes.h"

#include <algorithm>
#include <chrono>

#include "engine/monitor/diagnosis/limits.h"
#include "engine/monitor/diagnosis/status/cluster_status.h"
#include "engine/node/app_protocols/member_role.h"

namespace swimscope::recording {

namespace {

/// Longer than several poll rounds, so that a cluster that still runs has sent a list.
constexpr auto kSilenceTime = std::chrono::minutes(1);

/// Returns true for session::defaultNodeName() of any host, also with the prefix that sorts last.
bool isDefaultNodeName(std::string_view name) {
    if (name.starts_with('~')) {
        name.remove_prefix(1);
    }
    return name == "swimscope" || name.starts_with("swimscope-");
}

bool isProgramNode(std::string_view name, base::BytesView meta) {
    return !isDefaultNodeName(name) && !app_protocols::isSwimscope(meta);
}

bool isProgramRow(const poller::ViewRow& row) {
    return !isDefaultNodeName(row.name()) && !app_protocols::isSwimscope(*row.identity);
}

bool hasStopped(diagnosis::Verdict verdict) {
    return verdict == diagnosis::Verdict::Dead || verdict == diagnosis::Verdict::Left;
}

IdentifyingNodes toLiveRows(std::span<const RunningNode> nodes) {
    IdentifyingNodes rows;
    for (const RunningNode& node : nodes) {
        rows.push_back({.identity = wire::Identity::create(node.name, node.address, {}, {}),
                        .state = wire::NodeState::Alive});
    }
    return rows;
}

}  // namespace

IdentifyingNodes listIdentifyingNodes(const poller::MemberView& view, std::string_view localName) {
    IdentifyingNodes programNodes;
    IdentifyingNodes swimscopeNodes;
    for (const poller::ViewRow& row : view.rows) {
        if (row.name() != localName) {
            (isProgramRow(row) ? programNodes : swimscopeNodes).push_back(row);
        }
    }
    if (programNodes.empty()) {
        return swimscopeNodes;
    }
    return programNodes;
}

bool hasProgramNodes(const IdentifyingNodes& list) {
    return std::ranges::any_of(list, isProgramRow);
}

std::vector<RunningNode> listRunningNodes(const diagnosis::ClusterStatus& status,
                                          std::string_view localName) {
    poller::MemberView running;
    for (const diagnosis::MemberStatus& member : status.members) {
        if (!hasStopped(member.verdict()) && !member.address().ip.empty()) {
            running.rows.edit().push_back({.identity = member.identity()});
        }
    }
    std::vector<RunningNode> nodes;
    for (const poller::ViewRow& row : listIdentifyingNodes(running, localName)) {
        const base::Endpoint address = row.identity->address();
        nodes.push_back({std::string(row.name()), {address.ip.unmapped(), address.port}});
    }
    return nodes;
}

bool isSameCluster(std::span<const RunningNode> known, std::span<const RunningNode> current) {
    ClusterNodes cluster;
    cluster.add(toLiveRows(known));
    return cluster.checkIdentity(toLiveRows(current), /*comparesAddresses=*/true) > 0;
}

ClusterNodes::ClusterNodes(std::span<const diagnosis::SavedMember> saved) {
    const auto runsProgram = [](const diagnosis::SavedMember& member) {
        return isProgramNode(member.name, member.meta);
    };
    const bool hasProgram = std::ranges::any_of(saved, runsProgram);
    for (const diagnosis::SavedMember& member : saved) {
        if (hasProgram && !runsProgram(member)) {
            continue;
        }
        m_nodes[member.name] = {.address = member.address,
                                .isRunning = !hasStopped(member.verdict),
                                .hadLeft = member.verdict == diagnosis::Verdict::Left};
    }
}

bool ClusterNodes::Overlap::passesIdentityCheck() const {
    return shared > added || (shared > 1 && missing == 0);
}

bool ClusterNodes::Overlap::isContinuation() const {
    return passesIdentityCheck() || shared - returned > std::min(added, missing);
}

const ClusterNodes::Node* ClusterNodes::find(const poller::ViewRow& row,
                                             bool comparesAddresses) const {
    const auto node = m_nodes.find(row.name());
    if (node == m_nodes.end()) {
        return nullptr;
    }
    const bool isElsewhere = comparesAddresses && node->second.address != row.identity->address();
    return isElsewhere ? nullptr : &node->second;
}

ClusterNodes::Overlap ClusterNodes::compare(const IdentifyingNodes& list,
                                            bool comparesAddresses) const {
    const auto runningCount = static_cast<std::size_t>(
        std::ranges::count_if(m_nodes, [](const auto& entry) { return entry.second.isRunning; }));
    Overlap overlap{.missing = runningCount > 0 ? runningCount : m_nodes.size()};
    for (const poller::ViewRow& row : list) {
        const Node* node = find(row, comparesAddresses);
        const bool isLive = wire::isLiveState(row.state);
        if (node == nullptr) {
            overlap.added += isLive ? 1 : 0;
            continue;
        }
        if (node->hadLeft && runningCount > 0) {
            continue;
        }
        // A running node that the list has as dead or left may have come from that list's cluster.
        if (isLive || !node->isRunning) {
            ++overlap.shared;
        }
        if (isLive && !node->isRunning) {
            ++overlap.returned;
        }
        if (node->isRunning || runningCount == 0) {
            --overlap.missing;
        }
    }
    return overlap;
}

std::size_t ClusterNodes::checkIdentity(const IdentifyingNodes& list,
                                        bool comparesAddresses) const {
    const Overlap overlap = compare(list, comparesAddresses);
    return overlap.passesIdentityCheck() ? overlap.shared : 0;
}

void ClusterNodes::add(const IdentifyingNodes& list) {
    m_silentSince.reset();
    for (const poller::ViewRow& row : list) {
        const Node listed{row.identity->address(), wire::isLiveState(row.state)};
        const auto foreign = m_foreign.find(row.name());
        const bool isForeign = foreign != m_foreign.end() && foreign->second == listed.address;
        if (isForeign && !listed.isRunning) {
            // The node has moved from this cluster to another one.
            continue;
        }
        if (isForeign) {
            m_foreign.erase(foreign);
        }
        const auto known = m_nodes.find(row.name());
        if (known == m_nodes.end() && m_nodes.size() < diagnosis::kMaxTracked) {
            m_nodes.emplace(row.name(), listed);
        } else if (known != m_nodes.end() && listed.isRunning) {
            known->second = listed;
        }
    }
}

bool ClusterNodes::handleList(base::Instant now, const IdentifyingNodes& list) {
    if (compare(list, /*comparesAddresses=*/true).isContinuation() ||
        (isSilent(now) && checkIdentity(list, /*comparesAddresses=*/false) > 0)) {
        add(list);
        return true;
    }
    m_silentSince = m_silentSince.value_or(now);
    for (const poller::ViewRow& row : list) {
        if (!wire::isLiveState(row.state) || m_foreign.size() >= diagnosis::kMaxTracked) {
            continue;
        }
        const std::string name(row.name());
        // The node has moved. Serf keeps only the name of a node that has left.
        const Node* known = find(row, /*comparesAddresses=*/false);
        if (known && (known->address.ip.empty() || known->address == row.identity->address())) {
            m_nodes.erase(name);
        }
        m_foreign[name] = row.identity->address();
    }
    return false;
}

bool ClusterNodes::isSilent(base::Instant now) const {
    return m_silentSince && now - *m_silentSince >= kSilenceTime;
}

void ClusterNodes::replaceWith(const IdentifyingNodes& list) {
    for (const auto& [name, node] : m_nodes) {
        m_foreign.try_emplace(name, node.address);
    }
    m_nodes.clear();
    add(list);
}

void ClusterNodes::handleStatus(const diagnosis::ClusterStatus& status) {
    // The status of a remote engine is empty after a reconnection.
    if (status.members.empty()) {
        return;
    }
    for (auto node = m_nodes.begin(); node != m_nodes.end();) {
        const diagnosis::MemberStatus* member = status.find(node->first);
        if (member == nullptr) {
            node = m_nodes.erase(node);
            continue;
        }
        if (hasStopped(member->verdict())) {
            node->second.isRunning = false;
        }
        ++node;
    }
    std::erase_if(m_foreign, [&](const auto& node) { return status.find(node.first) == nullptr; });
}

ClusterNodes::Exceptions ClusterNodes::listExceptions(
    const diagnosis::ClusterStatus& status) const {
    Exceptions exceptions;
    if (m_foreign.empty()) {
        return exceptions;
    }
    for (const diagnosis::MemberStatus& member : status.members) {
        const auto node = m_nodes.find(member.name());
        if (node == m_nodes.end()) {
            exceptions.emplace(member.name(), std::nullopt);
        } else if (node->second.address != member.address()) {
            exceptions.emplace(member.name(), node->second.address);
        }
    }
    return exceptions;
}

}  // namespace swimscope::recording
