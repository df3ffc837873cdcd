#include "engine/sim/tracking/recent_decisions.h"

#include <algorithm>
#include <utility>

#include "engine/sim/cluster/lab_world.h"
#include "engine/sim/frame/host_status.h"
#include "engine/sim/limits.h"

namespace swimscope::sim {

namespace {

/// Finds the hosts that an event is about. Uses the address in the observer's member list, because
/// two hosts may share a name.
struct SubjectFinder {
    const LabWorld& world;
    HostId observer;

    using Subjects = std::array<HostId, 2>;

    HostId resolveName(std::string_view name) const {
        const swim::Node* node = world.truth().hasRenamedNodes ? world.node(observer) : nullptr;
        const swim::Slot row =
            node != nullptr ? node->table().find(name) : swim::MemberTable::kNone;
        return row == swim::MemberTable::kNone
                   ? world.truth().find(name)
                   : resolveHost(world, name, node->table().identity(row).address());
    }
    HostId resolveMember(const swim::Member& member) const {
        return resolveHost(world, member.name(), member.identity->address());
    }

    template <typename AboutMember>
    requires requires(const AboutMember& event) { event.member.name(); }
    Subjects operator()(const AboutMember& event) const { return {resolveMember(event.member)}; }
    template <typename AboutNode>
    requires requires(const AboutNode& event) { std::string(event.node); }
    Subjects operator()(const AboutNode& event) const { return {resolveName(event.node)}; }
    Subjects operator()(const swim::NodeNameConflict& event) const {
        return {resolveMember(event.existing), world.findSender(event.other)};
    }
    Subjects operator()(const swim::NodeReaped& event) const {
        return {resolveHost(world, event.name, event.address)};
    }
    template <typename Other>
    Subjects operator()(const Other&) const {
        return {};
    }
};

}  // namespace

Decision makeDecision(const LabWorld& world, HostId observer, const swim::Event& event) {
    const swim::Node* node = world.node(observer);
    Decision decision{0, world.now(), observer, node != nullptr ? node->table().size() : 1, event};
    decision.subjects = std::visit(SubjectFinder{world, observer}, event);
    return decision;
}

bool isRoutine(const swim::Event& event) {
    return std::holds_alternative<swim::ProbeAnswered>(event) ||
           std::holds_alternative<swim::PushPullDone>(event);
}

bool isDecision(const swim::Event& event) {
    return !std::holds_alternative<swim::MessageReceived>(event) &&
           !std::holds_alternative<swim::CommandResult>(event) &&
           !std::holds_alternative<swim::PeerInputRejected>(event);
}

std::optional<std::uint32_t> indirectProbeCount(const Decision* before, const Decision& now) {
    const auto* failed =
        before == nullptr ? nullptr : std::get_if<swim::ProbeFailed>(&before->event);
    const auto* suspected = std::get_if<swim::NodeSuspected>(&now.event);
    const bool causedByProbe = failed != nullptr && suspected != nullptr &&
                               before->observer == now.observer &&
                               failed->node == suspected->member.name();
    return causedByProbe ? std::optional(failed->nacksExpected) : std::nullopt;
}

RecentDecisions::RecentDecisions(std::size_t hosts)
    : m_maxRoutine(std::clamp<std::size_t>(kMaxDecisions / 4 / std::max<std::size_t>(hosts, 1), 1,
                                           kMaxDecisionsPerNode / 4)),
      m_maxRare(std::clamp<std::size_t>(kMaxDecisions / std::max<std::size_t>(hosts, 1), 2,
                                        kMaxDecisionsPerNode)) {}

void RecentDecisions::addDecision(Decision decision) {
    const HostId observer = decision.observer;
    if (observer == kNoHost || isAttachedMachine(observer) || !isDecision(decision.event)) {
        return;
    }
    if (m_histories.size() <= indexOf(observer)) {
        m_histories.resize(indexOf(observer) + 1);
    }
    const bool routine = isRoutine(decision.event);
    NodeHistory& history = m_histories[indexOf(observer)];
    std::deque<Decision>& queue = routine ? history.routine : history.rare;
    decision.number = ++m_lastNumber;
    decision.indirectProbes = indirectProbeCount(queue.empty() ? nullptr : &queue.back(), decision);
    if (queue.size() >= (routine ? m_maxRoutine : m_maxRare)) {
        queue.pop_front();
    }
    queue.push_back(std::move(decision));
}

std::vector<Decision> RecentDecisions::forObserver(HostId observer) const {
    std::vector<Decision> found;
    const auto take = [&found](const NodeHistory& history) {
        found.insert(found.end(), history.routine.begin(), history.routine.end());
        found.insert(found.end(), history.rare.begin(), history.rare.end());
    };
    if (observer == kNoHost) {
        std::for_each(m_histories.begin(), m_histories.end(), take);
    } else if (indexOf(observer) < m_histories.size()) {
        take(m_histories[indexOf(observer)]);
    }
    std::sort(found.begin(), found.end(),
              [](const Decision& a, const Decision& b) { return a.number < b.number; });
    return found;
}

}  // namespace swimscope::sim
