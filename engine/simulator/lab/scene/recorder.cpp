#include "engine/simulator/lab/scene/recorder.h"

#include <algorithm>

#include "engine/node/swim/membership/member_table.h"
#include "engine/simulator/lab/limits.h"
#include "engine/simulator/lab/scene/explain.h"
#include "engine/simulator/lab/scene/member_entries.h"
#include "engine/simulator/lab/scene/packet_decoder.h"

namespace swimscope::lab {

namespace {

ProcessState findProcessState(const sim::Cluster& cluster, HostId id) {
    const sim::ActualHostState& host = cluster.truth().host(id);
    if (host.generation == 0) {
        return ProcessState::NotStarted;
    }
    if (!host.running) {
        return host.leaving ? ProcessState::Left : ProcessState::Killed;
    }
    if (host.paused) {
        return ProcessState::Suspended;
    }
    return cluster.isDelayed(id) ? ProcessState::Slow : ProcessState::Running;
}

Filter findFilterState(const swim::Node& node, const std::set<std::string>& rejected) {
    const auto isUnlisted = [&node](const std::string& name) {
        return node.table().find(name) == swim::MemberTable::kNone;
    };
    return std::ranges::any_of(rejected, isUnlisted) ? Filter::Rejecting : Filter::Idle;
}

/// Marks the packet that `send` has just caused. On the wire, it equals a gossiped broadcast.
void markAsDirectMessage(std::vector<Packet>& packets, const sim::SendText& send,
                         base::Instant now) {
    const auto packet = std::find_if(packets.rbegin(), packets.rend(), [&](const Packet& sent) {
        return sent.sent == now && sent.from == send.host && sent.to == send.to;
    });
    if (packet != packets.rend() && !packet->data.empty()) {
        packet->kind = Packet::Kind::Message;
    }
}

/// Returns true if `packet` is part of the join, the message or the broadcast that `fault` starts.
bool belongsTo(const Packet& packet, const sim::Fault& fault) {
    if (const auto* join = std::get_if<sim::JoinHosts>(&fault)) {
        return packet.isTcp && packet.from == join->host;
    }
    if (const auto* send = std::get_if<sim::SendText>(&fault)) {
        return packet.kind == Packet::Kind::Message && packet.from == send->host;
    }
    const auto* broadcast = std::get_if<sim::BroadcastText>(&fault);
    if (broadcast && sim::KeyValueStore::isOversized(base::asText(broadcast->bytes))) {
        return packet.isTcp && packet.from == broadcast->host;
    }
    return broadcast && !packet.isTcp && !packet.data.empty();
}

}  // namespace

Recorder::Recorder(sim::Cluster& cluster)
    : m_cluster(cluster), m_keys(cluster.options().security.keys), m_spreads(cluster) {
    cluster.addListener(this);
}

Recorder::~Recorder() {
    m_cluster.removeListener(this);
}

void Recorder::update() {
    for (const Packet& packet : m_packets) {
        if (packet.arrival <= m_cluster.now()) {
            trackDelivery(packet);
        }
    }
    std::erase_if(m_packets,
                  [this](const Packet& packet) { return packet.arrival < m_cluster.now(); });
    m_spreads.update(m_packets);
}

void Recorder::trackDelivery(const Packet& packet) {
    if (!m_attempt || packet.sent < m_attempt->start || !belongsTo(packet, m_attempt->fault)) {
        return;
    }
    if (!packet.lostAt) {
        m_attempt->reached.insert(packet.to);
    } else if (!m_attempt->reached.contains(packet.to)) {
        m_attempt->lost = packet;
    }
}

std::optional<Packet> Recorder::findUndeliveredPacket() const {
    if (!m_attempt || !m_attempt->lost || m_attempt->reached.contains(m_attempt->lost->to)) {
        return std::nullopt;
    }
    return m_attempt->lost;
}

void Recorder::onMessageSent(const sim::MessageView& message) {
    addPacket(message);
}

void Recorder::onMessageLost(const sim::MessageView& message) {
    // A packet with a serial number was already reported as sent.
    Packet* packet = message.serial == 0 ? addPacket(message) : nullptr;
    if (packet) {
        // The cluster's own generator would change the run.
        base::Random random(packet->id);
        packet->arrival =
            packet->sent + m_cluster.network().link(packet->from, packet->to).latency.draw(random);
        packet->lostAt = packet->halfway();
    }
}

Packet* Recorder::addPacket(const sim::MessageView& message) {
    const swim::Node* sender = m_cluster.node(message.from);
    if (!sender || message.to == kNoHost) {
        return nullptr;
    }
    Packet& packet = m_packets.emplace_back(decodePacket(m_cluster, message));
    packet.id = ++m_lastPacketId;
    packet.key = findKeyNumber(sender->security().keyring.primary());
    trackProbe(packet);
    return &packet;
}

void Recorder::trackProbe(Packet& packet) {
    const std::optional<Probe>& requested = findLog(packet.to).probe;
    const bool isProbingIndirectly = requested && requested->helpers > 0;
    if (packet.kind == Packet::Kind::Ack && isProbingIndirectly &&
        requested->target != packet.from) {
        packet.target = requested->target;
    }
    HostLog& log = m_logs[packet.from];
    if (packet.kind == Packet::Kind::PingReq && log.probe) {
        ++log.probe->helpers;
    }
    const swim::Node& node = *m_cluster.node(packet.from);
    const swim::TimerSnapshot timers = node.timerSnapshot();
    const bool isNew =
        !timers.probeTarget.empty() && (!log.probe || log.probe->start != timers.probeSentAt);
    if (isNew && packet.kind == Packet::Kind::Ping) {
        log.previousProbe = log.probe;
        log.probe = Probe{packet.to, timers.probeSentAt,
                          timers.probeSentAt + node.options().probeTimeout, timers.probeDeadline};
    }
}

bool Recorder::isBetweenPeriods(const HostLog& log) const {
    return log.previousProbe && log.probe->start == m_cluster.now();
}

void Recorder::onFaultApplied(base::Instant now, const sim::Fault& fault) {
    m_attempt = Attempt{fault, now};
    if (const auto* broadcast = std::get_if<sim::BroadcastText>(&fault)) {
        m_spreads.handleBroadcast(*broadcast);
    } else if (const auto* send = std::get_if<sim::SendText>(&fault); send && !send->reliable) {
        markAsDirectMessage(m_packets, *send, now);
    } else if (const auto* rotate = std::get_if<sim::RotateKey>(&fault)) {
        if (findKeyNumber(rotate->key) == 0) {
            m_keys.push_back(rotate->key);
        }
    } else if (const auto* restart = std::get_if<sim::Restart>(&fault)) {
        HostLog& log = m_logs[restart->host];
        log = {.decisions = std::move(log.decisions)};
    } else if (const auto* drop = std::get_if<sim::DropPacket>(&fault)) {
        const auto packet = std::ranges::find(m_packets, drop->serial, &Packet::serial);
        if (packet != m_packets.end()) {
            packet->serial = 0;
            packet->lostAt = now;
        }
    }
}

void Recorder::onEvent(const sim::HostEvent& record) {
    m_spreads.handleEvent(record.observer, record.event);
    HostLog& log = m_logs[record.observer];
    // A node sends the ping of its next probe before it reports the result of the previous one.
    std::optional<Probe>& probe = isBetweenPeriods(log) ? log.previousProbe : log.probe;
    if (const auto* message = std::get_if<swim::MessageReceived>(&record.event)) {
        if (const DataRecord data = DataRecord::decode(base::asText(message->bytes));
            data.version == 0) {
            log.message = data.pair;
        }
    } else if (probe && std::holds_alternative<swim::ProbeAnswered>(record.event)) {
        probe->ackedAt = record.instant;
    } else if (probe && std::holds_alternative<swim::ProbeFailed>(record.event)) {
        log.failedProbes.insert(probe->target);
        log.failedAt = record.instant;
    }
    std::optional<std::uint32_t> helpers;
    if (log.failedAt == record.instant && probe) {
        helpers = probe->helpers;
    }
    addDecision(record.observer, record.event, helpers);
}

void Recorder::addDecision(HostId id, const swim::Event& event,
                           std::optional<std::uint32_t> helpers) {
    const sim::Host& host = m_cluster.host(id);
    const auto findName = [this](const base::Endpoint& address) {
        const HostId sender = m_cluster.findSender(address);
        return sender == kNoHost ? std::string() : m_cluster.host(sender).name();
    };
    auto text = explain(event, {host.name(), host.config().options, host.node().table().size(),
                                m_cluster.now(), findName, helpers, host.config().nodeName});
    if (!text) {
        return;
    }
    const bool isRoutine = std::holds_alternative<swim::ProbeAnswered>(event) ||
                           std::holds_alternative<swim::PushPullDone>(event);
    std::deque<Decision>& decisions = m_logs[id].decisions;
    decisions.push_back({m_cluster.now(), *std::move(text), isRoutine});
    if (std::ranges::count(decisions, true, &Decision::isRoutine) >
        std::ptrdiff_t{kMaxRoutineDecisions}) {
        decisions.erase(std::ranges::find(decisions, true, &Decision::isRoutine));
    } else if (decisions.size() > kMaxDecisions) {
        decisions.pop_front();
    }
}

const Recorder::HostLog& Recorder::findLog(HostId host) const {
    static const HostLog kEmpty;
    const auto found = m_logs.find(host);
    return found == m_logs.end() ? kEmpty : found->second;
}

/// Returns 0 for an unknown or empty key.
std::uint32_t Recorder::findKeyNumber(base::BytesView key) const {
    for (std::uint32_t i = 0; i < m_keys.size(); ++i) {
        if (std::ranges::equal(m_keys[i], key)) {
            return i + 1;
        }
    }
    return 0;
}

Node Recorder::captureNode(HostId id) const {
    const sim::Host& host = m_cluster.host(id);
    Node node;
    node.name = host.name();
    node.alias = host.config().nodeName;
    node.process = findProcessState(m_cluster, id);
    node.spread = m_spreads.findSpread(id);
    if (!host.isRunning()) {
        return node;
    }
    node.health = host.node().timerSnapshot().health;
    if (host.config().options.vetoMerge) {
        node.mergeFilter = findFilterState(host.node(), host.application().rejectedByMerge);
    }
    if (host.config().options.vetoAlive) {
        node.aliveFilter = findFilterState(host.node(), host.application().rejectedByAlive);
    }
    node.unreadPackets = host.countUnreadPackets();
    for (const base::Bytes& key : host.node().security().keyring.keys()) {
        node.keys.push_back(findKeyNumber(key));
    }
    for (HostId subject = 1; subject <= m_cluster.size(); ++subject) {
        if (auto entry = findEntry(m_cluster, id, subject)) {
            node.entries.emplace_hint(node.entries.end(), subject, *std::move(entry));
        }
    }
    if (const auto& store = host.application().store) {
        node.data = store->listRecords();
    }
    node.transmitLimit =
        swim::retransmitLimit(host.config().options.retransmitMult, host.node().table().size());
    const HostLog& log = findLog(id);
    node.message = log.message;
    node.probe = isBetweenPeriods(log) ? log.previousProbe : log.probe;
    node.failedProbes = log.failedProbes;
    return node;
}

Scene Recorder::captureScene() const {
    Scene scene;
    scene.at = m_cluster.now();
    scene.protocol = m_cluster.options().protocol;
    scene.period = m_cluster.options().node.probeInterval;
    scene.network = m_cluster.network();
    for (HostId id = 1; id <= m_cluster.size(); ++id) {
        scene.nodes.push_back(captureNode(id));
    }
    for (const Packet& packet : m_packets) {
        if (packet.arrival > scene.at) {
            scene.packets.push_back(packet);
        }
    }
    return scene;
}

}  // namespace swimscope::lab
