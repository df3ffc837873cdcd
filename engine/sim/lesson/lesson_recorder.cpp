#include "engine/sim/lesson/lesson_recorder.h"

#include "engine/wire/message_codec.h"
#include "engine/wire/packet_codec.h"

namespace swimscope::sim {

namespace {

using PacketKind = LessonPacket::Kind;

/// Fills a LessonPacket from the messages of a UDP packet.
class LessonPacketSink final : public wire::PacketSink {
public:
    LessonPacketSink(const Cluster& cluster, LessonPacket& packet)
        : m_cluster(cluster), m_packet(packet) {}

    void onMessage(wire::MessageType type, base::BytesView body) override {
        using enum wire::MessageType;
        wire::Scratch scratch;
        if (type == Ping) {
            m_packet.kind = PacketKind::Ping;
        } else if (type == Nack) {
            m_packet.kind = PacketKind::Nack;
        } else if (type == IndirectPing) {
            m_packet.kind = PacketKind::PingReq;
            m_packet.target = m_cluster.find(wire::decodeIndirectPing(body, scratch)->node);
        } else if (type == Ack) {
            m_packet.kind = PacketKind::Ack;
            m_packet.ackPayload =
                base::asText(wire::decodeAck(body, scratch)->payload.value_or(base::BytesView()));
        } else if (type == User) {
            addUserMessage(base::asText(body));
        } else if (type == Alive) {
            const auto alive = wire::decodeAlive(body, scratch);
            addUpdate(*alive, swim::State::Alive).meta = base::asText(alive->meta);
        } else if (type == Suspect) {
            addUpdate(*wire::decodeSuspect(body, scratch), swim::State::Suspect);
        } else if (type == Dead) {
            const auto dead = wire::decodeDead(body, scratch);
            addUpdate(*dead, dead->node == dead->from ? swim::State::Left : swim::State::Dead);
        }
    }
    /// Only simulated nodes send these packets, so they are always valid.
    void onPacketFault(wire::PacketFault, const base::LocalizedText&, base::BytesView) override {}

private:
    template <typename Message>
    LessonEntry& addUpdate(const Message& message, swim::State state) {
        return m_packet.updates.emplace_back(
            LessonEntry{m_cluster.find(message.node), state, message.incarnation});
    }
    void addUserMessage(std::string_view text) {
        const std::string_view pair = KeyValueStore::stripVersion(text);
        m_packet.data.emplace_back(pair);
        if (pair == text && m_packet.kind == PacketKind::Gossip) {
            m_packet.kind = PacketKind::Message;
        }
    }

    const Cluster& m_cluster;
    LessonPacket& m_packet;
};

/// An encrypted stream and a push/pull that is passed in memory both count as a push/pull.
PacketKind classifyTcpMessage(base::BytesView bytes) {
    using enum wire::MessageType;
    const auto type = bytes.empty() ? PushPull : static_cast<wire::MessageType>(bytes[0]);
    if (type == Ping) {
        return PacketKind::Ping;
    }
    if (type == Ack) {
        return PacketKind::Ack;
    }
    return type == User ? PacketKind::Message : PacketKind::PushPull;
}

}  // namespace

LessonRecorder::LessonRecorder(Cluster& cluster) : m_cluster(cluster) {
    cluster.addListener(this);
}

LessonRecorder::~LessonRecorder() {
    m_cluster.removeListener(this);
}

void LessonRecorder::onMessageLost(const MessageView& message) {
    // A packet with a serial number was reported as sent, and has reached a stopped process.
    if (message.serial == 0) {
        addPacket(message, /*isLost=*/true);
    }
}

void LessonRecorder::collectTcpMessages() {
    m_cluster.forEachMessage([this](const MessageView& message) {
        if (message.kind == MessageKind::Stream && message.size > 0 &&
            m_tcpMessages.emplace(message.from, message.sent).second) {
            addPacket(message, /*isLost=*/false);
        }
    });
}

void LessonRecorder::addPacket(const MessageView& message, bool isLost) {
    const swim::Node* sender = m_cluster.node(message.from);
    if (!sender || message.to == kNoHost) {
        return;
    }
    LessonPacket& packet = m_packets.emplace_back();
    packet.isTcp = message.kind == MessageKind::Stream;
    packet.isLost = isLost;
    packet.from = message.from;
    packet.to = message.to;
    packet.sent = message.sent;
    packet.arrival = message.arrival;
    if (isLost) {
        base::Random random(0);
        packet.arrival =
            message.sent + m_cluster.network().link(message.from, message.to).latency.draw(random);
    }
    packet.key = m_keys.assignNumbers(sender->security().keyring).primary;
    if (!packet.isTcp) {
        LessonPacketSink sink(m_cluster, packet);
        wire::PacketDecoder().decode(message.bytes, sender->security(), sink);
        return;
    }
    packet.kind = classifyTcpMessage(message.bytes);
    const auto& store = m_cluster.host(message.from).application().store;
    if (store && packet.kind == PacketKind::PushPull) {
        for (const auto& [pair, transmissions] : store->listPairs()) {
            packet.data.push_back(pair);
        }
    }
}

void LessonRecorder::onEvent(const events::EventRecord& record) {
    const auto* event = std::get_if<swim::Event>(&record.event);
    const HostId host = record.observer;
    if (const auto* suspected = std::get_if<swim::NodeSuspected>(event)) {
        m_deadlines[{host, std::string(suspected->member.name())}] = suspected->deadline;
    } else if (const auto* confirmed = std::get_if<swim::SuspicionConfirmed>(event)) {
        m_deadlines[{host, std::string(confirmed->member.name())}] = confirmed->deadline;
    } else if (const auto* answered = std::get_if<swim::ProbeAnswered>(event)) {
        m_probed[host] = m_cluster.find(answered->node);
    } else if (const auto* failed = std::get_if<swim::ProbeFailed>(event)) {
        m_probed[host] = m_cluster.find(failed->node);
        m_failedProbes[host].insert(m_probed[host]);
    }
}

std::optional<LessonEntry> LessonRecorder::findEntry(HostId observer, HostId subject) const {
    if (observer > m_cluster.size() || subject > m_cluster.size() || !m_cluster.node(observer)) {
        return std::nullopt;
    }
    const HostConfig& config = m_cluster.host(subject).config();
    const std::string& name = config.nodeName.empty() ? config.name : config.nodeName;
    const auto member = m_cluster.node(observer)->find(name);
    if (!member || resolveHost(m_cluster, name, member->identity->address()) != subject) {
        return std::nullopt;
    }
    LessonEntry entry{subject, member->state, member->incarnation,
                      std::string(base::asText(member->identity->meta()))};
    if (const auto deadline = m_deadlines.find({observer, name});
        deadline != m_deadlines.end() && entry.state == swim::State::Suspect) {
        entry.deadline = deadline->second;
    }
    return entry;
}

LessonScene LessonRecorder::captureScene() {
    LessonScene scene;
    scene.at = m_cluster.now();
    scene.links =
        collectLinkChanges(m_cluster.network(), m_cluster.options().link, m_cluster.size());
    for (HostId id = 1; id <= m_cluster.size(); ++id) {
        const Host& host = m_cluster.host(id);
        LessonNode& node = scene.nodes.emplace_back();
        node.name = host.name();
        node.alias = host.config().nodeName;
        node.status = hostStatus(m_cluster, id);
        if (!host.isRunning()) {
            continue;
        }
        node.health = host.node().timerSnapshot().health;
        node.keys = m_keys.assignNumbers(host.node().security().keyring);
        node.probed = m_probed[id];
        node.failedProbes = m_failedProbes[id];
        if (const auto& store = host.application().store) {
            node.data = store->listPairs();
        }
        for (HostId subject = 1; subject <= m_cluster.size(); ++subject) {
            if (auto entry = findEntry(id, subject)) {
                node.entries[subject] = *std::move(entry);
            }
        }
    }
    return scene;
}

}  // namespace swimscope::sim
