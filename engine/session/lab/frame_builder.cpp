#include "engine/session/lab/frame_builder.h"

#include <algorithm>
#include <string>
#include <utility>

#include "engine/session/limits.h"
#include "engine/sim/frame/host_status.h"
#include "engine/sim/script/script_options.h"

namespace swimscope::session {

namespace {

VerdictCalculator makeVerdictCalculator(const sim::LabWorld& world,
                                        const sim::LabJournal& journal) {
    std::size_t running = 0;
    for (sim::HostId id = 1; id <= world.truth().size(); ++id) {
        running += world.node(id) != nullptr ? 1 : 0;
    }
    return {journal.stateTally(), journal.marks(), running, world.now()};
}

const swim::Node* viewpointNode(const sim::LabWorld& world, sim::HostId viewpoint) {
    const bool known = viewpoint != sim::kNoHost && viewpoint <= world.truth().size();
    return known ? world.node(viewpoint) : nullptr;
}

/// Returns the entry that the host's node has for itself. If there is none, returns the host's
/// entry from the first node that lists it. Searches at most 128 nodes.
std::optional<swim::Member> findMember(const sim::LabWorld& world, sim::HostId id) {
    constexpr std::size_t kMaxSearched = 128;
    const std::string& name = world.truth().host(id).name;
    std::optional<swim::Member> row;
    if (const swim::Node* hostNode = world.node(id)) {
        row = hostNode->find(name);
    }
    for (std::size_t i = 0; !row && i < std::min(kMaxSearched, world.truth().size()); ++i) {
        if (const swim::Node* node = world.node(static_cast<sim::HostId>(i + 1))) {
            row = node->find(name);
        }
    }
    return row;
}

/// Infers whether an external node (a user program that joined the lab) is really running. The lab
/// does not control that process, so the only evidence is the state that the lab's own nodes report
/// for it. A reaped node counts as dead. A node also counts as dead if some lab nodes mark it dead
/// and the rest still suspect it, because the dead message is still spreading.
HostStatus inferExternalState(const LabNode& node) {
    constexpr auto kDead = static_cast<std::size_t>(swim::State::Dead);
    switch (node.verdict.verdict) {
        case diagnosis::Verdict::Dead:
            return HostStatus::Killed;
        case diagnosis::Verdict::Left:
            return HostStatus::Left;
        case diagnosis::Verdict::Suspect:
            return node.stateCounts[kDead] > 0 ? HostStatus::Killed : node.truth;
        case diagnosis::Verdict::Alive:
        case diagnosis::Verdict::Unknown:
            break;
    }
    return node.truth;
}

/// Fills in the display state when the user views the whole cluster instead of one node's member
/// list. Each node gets the state combined from all member lists. If several peers suspect a node,
/// the suspicion that expires first is shown.
void fillCombinedView(const sim::LabWorld& world, const std::vector<LabReportedState>& states,
                      std::vector<LabNode>& nodes) {
    for (LabNode& node : nodes) {
        node.reportedState = toSwimState(node.verdict);
        if (node.external) {
            const auto row = findMember(world, node.id);
            node.incarnation = row ? row->incarnation : 0;
        }
    }
    for (const LabReportedState& entry : states) {
        const swim::Node* observer =
            entry.state == swim::State::Suspect ? world.node(entry.observer) : nullptr;
        if (observer != nullptr) {
            keepEarlierSuspicion(
                nodes[sim::indexOf(entry.subject)].suspicion,
                findSuspicion(observer->table(),
                              sim::findMemberSlot(world, observer->table(), entry.subject)));
        }
    }
}

void fillNodes(const sim::LabWorld& world, const sim::LabJournal& journal, LabFrame& frame) {
    VerdictCalculator verdicts = makeVerdictCalculator(world, journal);
    const swim::Node* viewed = viewpointNode(world, frame.viewpoint);
    const HostLookup findHost = [&world](std::string_view name) {
        return world.truth().find(name);
    };
    frame.nodes.resize(world.truth().size());
    for (std::size_t i = 0; i < frame.nodes.size(); ++i) {
        LabNode& node = frame.nodes[i];
        node.id = static_cast<sim::HostId>(i + 1);
        node.external = world.truth().host(node.id).external;
        node.truth = hostStatus(world, node.id);
        node.stateCounts = journal.stateTally().stateCounts(node.id);
        const swim::Node* hostNode = world.node(node.id);
        if (node.truth != HostStatus::NotStarted) {
            node.verdict = verdicts.computeNodeVerdict(node.id, hostNode != nullptr);
        }
        if (node.external) {
            node.truth = inferExternalState(node);
        }
        if (hostNode != nullptr) {
            fillProbeState(*hostNode, findHost, node);
        }
        if (viewed != nullptr) {
            fillReportedState(viewed->table(), sim::findMemberSlot(world, viewed->table(), node.id),
                              node);
        }
    }
}

void fillMessages(const sim::LabWorld& world, LabFrame& frame) {
    world.forEachMessage([&frame](const sim::MessageView& message) {
        if (frame.messages.size() >= kMaxFrameMessages) {
            ++frame.omittedMessages;
            return;
        }
        frame.messages.push_back(sim::toLabMessage(message));
    });
}

void fillMetrics(const sim::LabWorld& world, LabFrame& frame) {
    frame.now = world.now();
    frame.end = frame.now;
    frame.steps = world.stepCount();
    frame.traffic = world.traffic();
    frame.falseDeaths = world.statistics().falseDeaths();
    frame.suspicions = world.statistics().suspicions();
}

/// Builds a member entry from the initial configuration of a host that all running nodes have
/// reaped.
swim::Member makeReapedMember(const sim::LabWorld& world, sim::HostId id) {
    swim::Member member;
    member.identity = swim::Identity::create({world.truth().host(id).name,
                                              world.addressOf(id),
                                              {},
                                              world.options().optionsFor(id).versions});
    return member;
}

}  // namespace

std::vector<swim::Member> viewpointMembers(const sim::LabWorld& world,
                                           const sim::LabJournal& journal, sim::HostId viewpoint) {
    if (viewpoint != sim::kNoHost) {
        const swim::Node* node = viewpointNode(world, viewpoint);
        return node != nullptr ? node->members() : std::vector<swim::Member>();
    }
    VerdictCalculator verdicts = makeVerdictCalculator(world, journal);
    std::vector<swim::Member> members;
    for (sim::HostId id = 1; id <= world.truth().size(); ++id) {
        const auto state =
            world.truth().host(id).generation > 0
                ? toSwimState(verdicts.computeNodeVerdict(id, world.node(id) != nullptr))
                : std::nullopt;
        if (state) {
            auto row = findMember(world, id);
            members.push_back(row ? *std::move(row) : makeReapedMember(world, id));
            members.back().state = *state;
            // Each node learns of a state change at a different time, so a combined entry has no
            // single time. Estimate it from the host's latest event on the lab's timeline.
            const sim::TimelineMark* last = verdicts.lastTimelineMark(id);
            members.back().since = last != nullptr ? last->at : base::Instant{};
        }
    }
    return members;
}

std::shared_ptr<LabFrame> LabFrameBuilder::build(const sim::LabWorld& world,
                                                 const sim::LabJournal& journal,
                                                 sim::HostId viewpoint) {
    auto frame = std::make_shared<LabFrame>();
    frame->number = ++m_number;
    frame->viewpoint = viewpoint;
    fillMetrics(world, *frame);
    fillNodes(world, journal, *frame);
    fillKeys(world, journal, *frame);
    fillMessages(world, *frame);
    updateIdentities(world);
    // Consecutive frames share one copy while the links are unchanged.
    sim::LabLinks links =
        sim::collectLinkChanges(world.network(), world.options().link, frame->nodes.size());
    if (m_links == nullptr || *m_links != links) {
        m_links = std::make_shared<const sim::LabLinks>(std::move(links));
    }
    updateReportedStates(journal, frame->nodes.size());
    if (viewpoint == sim::kNoHost) {
        fillCombinedView(world, *m_reported.states, frame->nodes);
    }
    if (m_options == nullptr) {
        m_options = std::make_shared<const LabOptions>(sim::optionValues(world.options().node));
    }
    frame->identities = m_identities;
    frame->reportedStates = m_reported.states;
    frame->statesTruncated = m_reported.truncated;
    frame->links = m_links;
    frame->options = m_options;
    return frame;
}

void LabFrameBuilder::fillKeys(const sim::LabWorld& world, const sim::LabJournal& journal,
                               LabFrame& frame) {
    m_keys.merge(journal.keyNumbers());
    for (LabNode& node : frame.nodes) {
        if (const swim::Node* hostNode = world.node(node.id)) {
            node.keys = m_keys.assignNumbers(hostNode->security().keyring);
        }
    }
}

void LabFrameBuilder::updateIdentities(const sim::LabWorld& world) {
    const std::size_t size = world.truth().size();
    bool same = m_identities != nullptr && m_identities->size() == size;
    for (std::size_t i = 0; same && i < size; ++i) {
        const auto id = static_cast<sim::HostId>(i + 1);
        same = (*m_identities)[i].address == world.addressOf(id) &&
               (*m_identities)[i].name == world.truth().host(id).name;
    }
    if (same) {
        return;
    }
    auto identities = std::make_shared<std::vector<LabIdentity>>();
    for (sim::HostId id = 1; id <= size; ++id) {
        identities->push_back({world.truth().host(id).name, world.addressOf(id)});
    }
    m_identities = std::move(identities);
}

void LabFrameBuilder::updateReportedStates(const sim::LabJournal& journal, std::size_t hosts) {
    const sim::StateTally& tally = journal.stateTally();
    if (m_reported.states == nullptr || m_stateChanges != tally.revision()) {
        m_reported = listReportedStates(tally, hosts);
        m_stateChanges = tally.revision();
    }
}

}  // namespace swimscope::session
