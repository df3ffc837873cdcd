#include "engine/monitor/capture/file/overheard_members.h"

#include <algorithm>
#include <utility>

#include "engine/monitor/capture/file/limits.h"
#include "engine/monitor/capture/packet_description.h"
#include "engine/monitor/diagnosis/product/product_list.h"
#include "engine/monitor/diagnosis/status/cluster_status.h"
#include "engine/monitor/diagnosis/status/tag_changes.h"
#include "engine/monitor/events/journal_text.h"
#include "engine/monitor/poller/probe/reverse_probe_name.h"
#include "engine/node/swim/membership/transition.h"
#include "engine/node/wire/push_pull_reader.h"

namespace swimscope::capture {

namespace {

using wire::NodeState;

base::Endpoint readWireAddress(base::BytesView ip, std::uint16_t port) {
    return {base::IpAddress::fromBytes(ip).value_or(base::IpAddress()).unmapped(), port};
}

bool isDown(const OverheardNode& node) {
    return node.state == NodeState::Dead || node.state == NodeState::Left;
}

bool isNewerState(const OverheardNode& node, NodeState state, std::uint32_t incarnation) {
    return node.state == NodeState::Unknown ||
           std::pair(incarnation, state) > std::pair(node.incarnation, node.state);
}

/// Returns true after memberlist's GossipToTheDeadTime, when peers accept any incarnation again.
bool isReaped(const OverheardNode& node, base::WallTime time) {
    return isDown(node) && node.since + std::chrono::seconds(30) < time;
}

/// Returns true if `entry`, which is from the node's own member list, must be from a new process.
bool showsRestart(const OverheardNode& node, const wire::PushNodeState& entry, bool isAlone) {
    // Swimscope announces its leave in one push/pull per peer.
    if (wire::parseNodeState(entry.state) != NodeState::Alive) {
        return false;
    }
    if (entry.incarnation != node.incarnation) {
        return entry.incarnation < node.incarnation;
    }
    if (node.meta && !diagnosis::isSameMetadata(*node.meta, entry.meta)) {
        return true;
    }
    // A node in a partition also lists itself as alive.
    return node.state != NodeState::Alive && isAlone;
}

void resetForRestart(OverheardNode& node, base::WallTime time) {
    node.restartedAt = time;
    node.state = NodeState::Unknown;
    node.reports.clear();
}

/// Returns the node that a suspect or dead message is about, because the message has only a name:
/// the one that has been silent longest, unless an earlier failure explains that silence.
OverheardNode* selectSubject(const std::vector<OverheardNode*>& namesakes,
                             std::uint32_t incarnation, base::WallTime time) {
    const auto subject = std::ranges::min_element(namesakes, {}, [&](const OverheardNode* node) {
        const bool isEarlier = node->incarnation < incarnation || isReaped(*node, time);
        return std::pair(isDown(*node) && isEarlier, node->lastPingAt);
    });
    return subject == namesakes.end() ? nullptr : *subject;
}

/// Returns false for a copy of a known message, and for one that is older than all known ones.
bool addReport(OverheardNode& node, std::uint32_t incarnation, NodeState state,
               std::string_view author) {
    const auto [report, isNew] =
        node.reports.emplace(incarnation, state, author.substr(0, kMaxCaptureNameBytes));
    if (node.reports.size() <= kMaxKnownReports) {
        return isNew;
    }
    const bool isOldest = report == node.reports.begin();
    node.reports.erase(node.reports.begin());
    return !isOldest;
}

base::Phrase formatListedFailure(const std::string& node, NodeState state,
                                 const std::string& sender) {
    if (state == NodeState::Suspect) {
        return base::phrase("{0} is suspect in the member list of {1}", node, sender);
    }
    if (state == NodeState::Dead) {
        return base::phrase("{0} is dead in the member list of {1}", node, sender);
    }
    return events::formatDeparture(state);
}

/// Turns routine gossip into the entry for a change from the state `before`.
void markAsTransition(events::JournalEntry& entry, NodeState before) {
    using events::JournalKind;
    entry.isRoutine = false;
    if (entry.state == NodeState::Suspect) {
        entry.kind = JournalKind::Suspected;
    } else if (entry.state == NodeState::Dead) {
        entry.kind = JournalKind::Died;
    } else if (entry.state == NodeState::Left) {
        entry.kind = JournalKind::Left;
    } else if (before == NodeState::Suspect) {
        entry.kind = JournalKind::Refuted;
    } else {
        entry.kind = before == NodeState::Unknown ? JournalKind::Joined : JournalKind::Recovered;
    }
}

diagnosis::MemberStatus makeMemberStatus(const std::string& name, const OverheardNode& node) {
    using diagnosis::Verdict;
    // Indexed by NodeState.
    constexpr Verdict kVerdicts[] = {Verdict::Alive, Verdict::Suspect, Verdict::Dead, Verdict::Left,
                                     Verdict::Unknown};
    const base::Bytes meta = node.meta.value_or(base::Bytes());
    diagnosis::NodeEvaluation evaluation;
    evaluation.nodeVerdict.verdict = kVerdicts[static_cast<std::size_t>(node.state)];
    evaluation.nodeVerdict.disputed = node.isDisputed;
    evaluation.since = toCaptureInstant(node.since);
    evaluation.isStartTimeEstimated = true;
    evaluation.incarnation = node.incarnation;
    evaluation.wasEverListed = node.meta.has_value();
    const bool isInSwimscopeCluster =
        app_protocols::readClusterRole(node.versions) != app_protocols::ClusterRole::None;
    evaluation.role = isInSwimscopeCluster ? app_protocols::describeSwimscope(meta)
                                           : diagnosis::knownProducts().describeMember(meta);
    evaluation.isVisitor = evaluation.role->isSwimscope && !isInSwimscopeCluster;
    for (const auto& [incarnation, state, author] : node.reports) {
        if (incarnation == node.incarnation && state == NodeState::Suspect) {
            evaluation.suspectedBy.push_back(author);
        }
    }
    return {wire::Identity::create(name, node.address, meta, node.versions), std::move(evaluation)};
}

}  // namespace

std::vector<events::FeedValue> OverheardMembers::add(Packet& packet, TransportPayload::Kind kind) {
    if (m_productId.empty()) {
        detectProduct(packet);
    }
    if (!packet.isTcp) {
        NodeDirectory::connect(m_nodes.addAddress(packet.from), m_nodes.addAddress(packet.to));
        for (const Part& part : packet.parts) {
            if (part.isValidMessage()) {
                readPacketMessage(packet, part);
            }
        }
        return std::exchange(m_values, {});
    }

    const bool isRequest = kind == TransportPayload::Kind::TcpRequest;
    const base::Endpoint& listener = isRequest ? packet.to : packet.from;
    base::Endpoint& dialer = isRequest ? packet.from : packet.to;
    const Part& message = packet.parts.back();
    const bool isPushPull =
        message.isValidMessage() && message.messageType() == wire::MessageType::PushPull;
    // A seed address can be an alias such as 127.0.0.1, so the listener is not added as a node.
    const OverheardNode* member = m_nodes.find(listener);
    if (isPushPull) {
        member = readPushPullNames(packet, member, isRequest);
    }
    dialer = m_nodes.findDialer(dialer.ip, listener, member).value_or(dialer);
    if (isPushPull) {
        readPushPullStates(packet);
    }
    return std::exchange(m_values, {});
}

void OverheardMembers::discardStates() {
    if (m_hasStates) {
        m_hasStates = false;
        m_reportedVersion.reset();
    }
}

void OverheardMembers::readProbeSource(const Packet& packet, const auto& probe) {
    const base::Endpoint advertised = readWireAddress(probe.sourceAddr, probe.sourcePort);
    OverheardNode* const node = m_nodes.add(probe.sourceNode, advertised);
    if (node == nullptr) {
        return;
    }
    node->lastPingAt = packet.time;
    if (node->state == NodeState::Dead && !node->isDisputed) {
        node->isDisputed = true;
        m_reportedVersion.reset();
    }
    m_nodes.setSource(node, packet.from);
    NodeDirectory::connect(node, m_nodes.find(packet.to));
}

void OverheardMembers::readPingTarget(const Packet& packet, std::string_view name) {
    // The sender can be wrong about the name, so the name only replaces an address.
    const OverheardNode* const target = m_nodes.find(packet.to);
    if (target != nullptr && target->name.empty() &&
        !name.starts_with(poller::kReverseProbeToken)) {
        m_nodes.add(name, packet.to);
    }
}

void OverheardMembers::readFailure(const Packet& packet, NodeState state, const auto& message) {
    OverheardNode* const node = selectSubject(
        m_nodes.addName(message.node, m_nodes.find(packet.from)), message.incarnation, packet.time);
    if (node == nullptr) {
        return;
    }
    const NodeState before = node->state;
    const bool isNewer = isNewerState(*node, state, message.incarnation);
    if (isNewer) {
        setState(*node, state, message.incarnation, packet.time);
    }
    if (!addReport(*node, message.incarnation, state, message.from)) {
        return;
    }
    node->isDisputed = false;
    events::JournalEntry entry =
        describeReport(packet, *node, state, message.incarnation, message.from);
    if (isNewer) {
        markAsTransition(entry, before);
        // The text of an irrefutable message keeps its warning.
        if (isDown(*node) && message.incarnation != swim::kMaxIncarnation) {
            entry.text = events::formatDeparture(state);
        }
    }
    m_values.emplace_back(std::move(entry));
    reportSuspicions(*node, packet.time);
    m_reportedVersion.reset();
}

void OverheardMembers::readPacketMessage(const Packet& packet, const Part& part) {
    wire::Scratch scratch;
    const base::BytesView body = part.messageBody();
    switch (part.messageType()) {
        case wire::MessageType::Ping:
            if (const auto ping = wire::decodePing(body, scratch)) {
                readProbeSource(packet, *ping);
                readPingTarget(packet, ping->node);
            }
            break;
        case wire::MessageType::IndirectPing:
            if (const auto request = wire::decodeIndirectPing(body, scratch)) {
                readProbeSource(packet, *request);
            }
            break;
        case wire::MessageType::Alive:
            if (const auto alive = wire::decodeAlive(body, scratch)) {
                readAlive(packet, *alive);
            }
            break;
        case wire::MessageType::Suspect:
            if (const auto suspect = wire::decodeSuspect(body, scratch)) {
                readFailure(packet, NodeState::Suspect, *suspect);
            }
            break;
        case wire::MessageType::Dead:
            if (const auto dead = wire::decodeDead(body, scratch)) {
                const bool isLeave = dead->from == dead->node;
                readFailure(packet, isLeave ? NodeState::Left : NodeState::Dead, *dead);
            }
            break;
        default:
            break;
    }
}

void OverheardMembers::readAlive(const Packet& packet, const wire::Alive& alive) {
    OverheardNode* const node = m_nodes.add(alive.node, readWireAddress(alive.addr, alive.port));
    if (node == nullptr) {
        return;
    }
    NodeDirectory::connect(node, m_nodes.find(packet.from));
    if (isReaped(*node, packet.time)) {
        resetForRestart(*node, packet.time);
    }
    applyEntry(packet, *node,
               {alive.node, alive.addr, alive.port, alive.meta, alive.incarnation,
                static_cast<std::int64_t>(NodeState::Alive), alive.vsn});
}

const OverheardNode* OverheardMembers::readPushPullNames(const Packet& packet,
                                                         const OverheardNode* listener,
                                                         bool isRequest) {
    const OverheardNode* previous = listener;
    wire::PushPullReader reader(packet.parts.back().messageBody());
    while (const std::optional<wire::PushNodeState> entry = reader.next()) {
        OverheardNode* const node =
            m_nodes.add(entry->name, readWireAddress(entry->addr, entry->port));
        NodeDirectory::connect(node, previous);
        previous = node;
        const bool isFirstJoin = isRequest && reader.header().join && reader.header().nodes == 1;
        if (node != nullptr && isFirstJoin && !node->meta) {
            node->joinedAt = packet.time;
        }
    }
    return previous;
}

void OverheardMembers::readPushPullStates(const Packet& packet) {
    wire::PushPullReader reader(packet.parts.back().messageBody());
    while (const std::optional<wire::PushNodeState> entry = reader.next()) {
        OverheardNode* const node =
            m_nodes.add(entry->name, readWireAddress(entry->addr, entry->port));
        if (node == nullptr) {
            continue;
        }
        const bool isAlone = reader.header().nodes == 1;
        const bool isOwnEntry = isAlone || node == m_nodes.find(packet.from);
        if (isOwnEntry && showsRestart(*node, *entry, isAlone)) {
            resetForRestart(*node, packet.time);
        }
        // Peers list the node's previous process until its refutation has spread.
        const auto isRecent = [&packet](std::optional<base::WallTime> start) {
            return start > packet.time - std::chrono::seconds(3) && start <= packet.time;
        };
        const bool isStarting = isRecent(node->joinedAt) || isRecent(node->restartedAt);
        if (isOwnEntry || !isStarting) {
            applyEntry(packet, *node, *entry);
        }
    }
    if (m_productId.empty() && reader.isUserStateComplete()) {
        poller::MemberView view;
        view.userState = base::toBytes(reader.userState());
        if (const poller::DecodedStateRef state = diagnosis::knownProducts().decodeState(view)) {
            setProductId(state->productId);
        }
    }
}

void OverheardMembers::applyEntry(const Packet& packet, OverheardNode& node,
                                  const wire::PushNodeState& entry) {
    const NodeState state = wire::parseNodeState(entry.state);
    const bool isNewer =
        state != NodeState::Unknown && isNewerState(node, state, entry.incarnation);
    if (isNewer) {
        const NodeState before = node.state;
        setState(node, state, entry.incarnation, packet.time);
        events::JournalEntry report = describeReport(packet, node, state, entry.incarnation, {});
        if (state != NodeState::Alive) {
            report.text = formatListedFailure(report.node(), state, findName(packet.from));
        }
        // Only its own push/pull shows that a node is new, because a newcomer gossips every node.
        const bool isFirstReport = before == NodeState::Unknown && !node.meta;
        const bool isNewNode = packet.isTcp && node.joinedAt == packet.time;
        const bool wasAlive = before == NodeState::Alive || (isFirstReport && !isNewNode);
        if (state != NodeState::Alive || !wasAlive) {
            markAsTransition(report, before);
        }
        m_values.emplace_back(std::move(report));
        if (!wasAlive && !isFirstReport) {
            reportSuspicions(node, packet.time);
        }
    }
    if (isNewer || !node.meta) {
        setMetadata(node, entry);
    }
}

void OverheardMembers::setState(OverheardNode& node, NodeState state, std::uint32_t incarnation,
                                base::WallTime time) {
    if (state != node.state) {
        node.since = time;
    }
    node.state = state;
    node.isDisputed = false;
    node.incarnation = incarnation;
    m_reportedVersion.reset();
}

void OverheardMembers::setMetadata(OverheardNode& node, const wire::PushNodeState& entry) {
    const base::BytesView meta =
        entry.meta.first(std::min(entry.meta.size(), kMaxCaptureMetaBytes));
    if (node.meta && !diagnosis::isSameMetadata(*node.meta, meta)) {
        const std::string name = m_nodes.displayName(node);
        m_values.emplace_back(
            events::JournalEntry{.kind = events::JournalKind::Updated,
                                 .nodes = {name},
                                 .text = diagnosis::formatTagChanges(*node.meta, meta),
                                 .source = base::phrase("gossip"),
                                 .incarnation = entry.incarnation});
    }
    node.meta = base::toBytes(meta);
    node.versions = base::toBytes(
        entry.vsn.first(std::min(entry.vsn.size(), wire::Identity::kMaxVersionBytes)));
    const app_protocols::MemberRole role = diagnosis::knownProducts().describeMember(meta);
    if (!role.productId.empty()) {
        setProductId(role.productId);
    }
    m_reportedVersion.reset();
}

events::JournalEntry OverheardMembers::describeReport(const Packet& packet,
                                                      const OverheardNode& node, NodeState state,
                                                      std::uint32_t incarnation,
                                                      std::string_view author) const {
    events::JournalEntry entry = events::describeGossip(
        {m_nodes.displayName(node), state, incarnation,
         std::string(author.substr(0, kMaxCaptureNameBytes)), node.address, findName(packet.from)});
    entry.peer = packet.from;
    return entry;
}

void OverheardMembers::reportSuspicions(const OverheardNode& node, base::WallTime time) {
    events::Suspicion suspicion{m_nodes.displayName(node)};
    for (const auto& [incarnation, state, author] : node.reports) {
        if (incarnation == node.incarnation && state == NodeState::Suspect) {
            suspicion.suspicions.push_back({author, incarnation,
                                            diagnosis::SuspicionSource::Relayed, /*dead=*/false,
                                            /*sender=*/{}, toCaptureInstant(time)});
        }
    }
    m_values.emplace_back(std::move(suspicion));
}

std::string OverheardMembers::findName(const base::Endpoint& address) const {
    const OverheardNode* node = m_nodes.find(address);
    return node != nullptr ? m_nodes.displayName(*node) : address.toString();
}

std::string OverheardMembers::findNodeName(const base::Endpoint& address) const {
    const OverheardNode* node = m_nodes.find(address);
    return node != nullptr && !node->name.empty() ? m_nodes.displayName(*node) : std::string();
}

std::vector<std::string_view> OverheardMembers::listLiveNodes(const base::Endpoint& peer,
                                                              base::WallTime time) const {
    const OverheardNode* const member = m_nodes.find(peer);
    std::vector<std::string_view> names;
    names.reserve(m_nodes.list().size());
    for (const auto& [name, node] : m_nodes.list()) {
        const bool wasDown = isDown(*node) && !node->isDisputed && node->since <= time;
        const bool wasAbsent = wasDown || node->joinedAt > time;
        // A mere address belongs to a client, and a mere name can belong to one of the recipients.
        const bool isIdentified = !node->name.empty() && !node->address.ip.empty();
        if (!wasAbsent && isIdentified && NodeDirectory::isSameCluster(node, member)) {
            names.push_back(name);
        }
    }
    return names;
}

void OverheardMembers::detectProduct(const Packet& packet) {
    for (const base::BytesView bytes : listUserPayloads(packet)) {
        if (const diagnosis::Product* product = diagnosis::knownProducts().findByMessage(bytes)) {
            setProductId(product->traits().id);
        }
    }
}

void OverheardMembers::setApplication(std::string_view application) {
    if (application != diagnosis::kDetectApplication) {
        m_application = application;
        setProductId(application);
    }
}

void OverheardMembers::setProductId(std::string_view id) {
    const bool isAllowed =
        m_application.empty() ||
        diagnosis::knownProducts().find(id).traits().application == m_application;
    if (isAllowed && id != m_productId) {
        m_productId = id;
        m_reportedVersion.reset();
    }
}

diagnosis::ClusterStatusRef OverheardMembers::takeStatus(base::WallTime now) {
    if (m_reportedVersion == m_nodes.version()) {
        return nullptr;
    }
    m_reportedVersion = m_nodes.version();
    std::map<std::string, const OverheardNode*> sorted;
    for (const auto& [name, node] : m_nodes.list()) {
        // An address without a name can be a client. In a truncated capture, names are often not
        // linked to their addresses, so only addresses count.
        const bool isMember = m_hasStates ? !node->name.empty() : !node->address.ip.empty();
        if (isMember) {
            sorted.emplace_hint(sorted.end(), name, node);
        }
    }
    auto status = std::make_shared<diagnosis::ClusterStatus>();
    status->at = toCaptureInstant(now);
    status->productId = m_productId;
    std::vector<wire::IdentityRef> identities;
    for (const auto& [name, node] : sorted) {
        const OverheardNode withoutState{.address = node->address};
        diagnosis::MemberStatus member = makeMemberStatus(name, m_hasStates ? *node : withoutState);
        status->counts.add(member.nodeVerdict());
        identities.push_back(member.identity());
        status->members.append(std::move(member));
    }
    // The matrix has a row for each member, but no observer.
    status->matrix.addMembers(identities);
    return status;
}

}  // namespace swimscope::capture
