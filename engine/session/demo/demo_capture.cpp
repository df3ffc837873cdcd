#include "engine/session/demo/demo_capture.h"

#include <algorithm>

#include "engine/capture/dissector.h"
#include "engine/capture/packet_kind.h"
#include "engine/capture/packet_queue.h"
#include "engine/diagnosis/cluster_status.h"
#include "engine/session/demo/demo_identity.h"
#include "engine/session/demo/demo_traffic.h"
#include "engine/session/limits.h"
#include "engine/wire/message_codec.h"

namespace swimscope::session {

namespace {

/// Returns the body of the first message of this type, or an empty view.
base::BytesView findMessageBody(const capture::Packet& packet, wire::MessageType type) {
    for (const capture::Part& part : packet.parts) {
        if (part.isValidMessage() && part.messageType() == type) {
            return part.messageBody();
        }
    }
    return {};
}

bool isDeadOrLeftMember(const diagnosis::MemberStatus& member) {
    return member.verdict() == diagnosis::Verdict::Dead ||
           member.verdict() == diagnosis::Verdict::Left;
}

}  // namespace

DemoCapture::DemoCapture(const SessionConfig& config, ClusterMonitor& monitor, ModeMachine& modes,
                         EventOutbox& outbox)
    : m_config(config), m_monitor(monitor), m_modes(modes), m_outbox(outbox) {
    outbox.messages().setCluster(
        {[this](const base::Endpoint& address) { return findName(address); },
         [this](const base::Endpoint&, base::WallTime time) { return listNodes(time); },
         [this] { return findCaveat(); }});
}

bool DemoCapture::inspectOwnPacket(base::Instant now, capture::Packet& packet) {
    // The waiting packets are older, and can include the cause of this one.
    takeTraffic(now);
    m_outbox.tagger().tag(now, packet);
    if (packet.isTcp) {
        return true;
    }
    if (isOwnAddress(packet.peer())) {
        // The poller and the local node each have a tap. Only the poller's peer has a name.
        return packet.peer().isSameAddress(m_localAddress);
    }
    if (packet.isOutgoing() && packet.isMeasurement) {
        recordLinkTest(packet);
    }
    if (packet.isOutgoing() || m_modes.localNode()) {
        m_outbox.messages().addPacket(now, packet);
    }
    return true;
}

void DemoCapture::takeTraffic(base::Instant now) {
    if (const LocalNode* node = m_modes.localNode()) {
        m_localAddress = node->node().options().advertise;
    }
    capture::PacketQueue& queue = *m_config.context.packets;
    const DemoTraffic::Batch batch = m_config.context.demoTraffic->take();
    for (const DemoTraffic::Datagram& datagram : batch.datagrams) {
        if (isOwnAddress(datagram.from) || isOwnAddress(datagram.to)) {
            continue;
        }
        capture::Packet packet{.time = datagram.time, .from = datagram.from, .to = datagram.to};
        packet.parts = capture::dissectDatagram(datagram.bytes,
                                                m_monitor.poller().poller().responseSecurity());
        // Gossip on a link test is a real transmission between two nodes, so it is never hidden.
        const bool isLinkTest = matchLinkTest(packet);
        packet.isMeasurement = isLinkTest && capture::isRoutine(packet);
        m_outbox.tagger().tag(now, packet);
        m_outbox.messages().addPacket(now, packet);
        if (queue.isEnabled() && queue.admit(now)) {
            queue.add(std::move(packet));
        }
    }
    if (batch.dropped > 0) {
        queue.addDropped(batch.dropped);
    }
}

bool DemoCapture::isOwnAddress(const base::Endpoint& address) {
    return address.isSameAddress(m_localAddress) ||
           address.isSameAddress(m_monitor.poller().address());
}

void DemoCapture::recordLinkTest(const capture::Packet& packet) {
    const base::BytesView body = findMessageBody(packet, wire::MessageType::IndirectPing);
    if (body.empty()) {
        return;
    }
    if (m_linkTests.size() >= kMaxDemoLinkTests) {
        m_linkTests.clear();
    }
    wire::Scratch scratch;
    const auto request = wire::decodeIndirectPing(body, scratch);
    if (const auto ip = base::IpAddress::fromBytes(request->target)) {
        const base::Endpoint helper{packet.to.ip.unmapped(), packet.to.port};
        m_linkTests[{helper, {ip->unmapped(), request->port}}] = std::nullopt;
    }
}

bool DemoCapture::matchLinkTest(const capture::Packet& packet) {
    wire::Scratch scratch;
    if (const auto body = findMessageBody(packet, wire::MessageType::Ping); !body.empty()) {
        const auto test = m_linkTests.find({packet.from, packet.to});
        const auto ping = wire::decodePing(body, scratch);
        if (ping && test != m_linkTests.end() && !test->second) {
            test->second = ping->seqNo;
            return true;
        }
    }
    if (const auto body = findMessageBody(packet, wire::MessageType::Ack); !body.empty()) {
        const auto test = m_linkTests.find({packet.to, packet.from});
        const auto ack = wire::decodeAck(body, scratch);
        if (ack && test != m_linkTests.end() && test->second == ack->seqNo) {
            m_linkTests.erase(test);
            return true;
        }
    }
    return false;
}

void DemoCapture::expire(base::Instant now) {
    m_nextUpdate = now + kDemoTrafficInterval;
    takeTraffic(now);
    while (m_liveNodes.size() > kMaxTaggedMessages) {
        m_liveNodes.erase(m_liveNodes.begin());
    }
}

std::string DemoCapture::findName(const base::Endpoint& address) const {
    if (address.ip.empty()) {
        return m_config.settings.name;
    }
    std::string name;
    for (const diagnosis::MemberStatus& member : m_monitor.status().members) {
        // A guest can restart at its address under another name.
        if (member.address().isSameAddress(address) &&
            (name.empty() || !isDeadOrLeftMember(member))) {
            name = member.name();
        }
    }
    return name;
}

std::vector<std::string_view> DemoCapture::listNodes(base::WallTime time) {
    std::vector<std::string>& names = m_liveNodes[time];
    if (names.empty()) {
        for (const diagnosis::MemberStatus& member : m_monitor.status().members) {
            if (!isDeadOrLeftMember(member)) {
                names.emplace_back(member.name());
            }
        }
        std::ranges::sort(names);
    }
    return {names.begin(), names.end()};
}

base::Phrase DemoCapture::findCaveat() const {
    std::size_t otherPrograms = 0;
    for (const diagnosis::MemberStatus& member : m_monitor.status().members) {
        const bool isDemoNode = std::ranges::any_of(
            kDemoIdentities,
            [&member](const DemoIdentity& node) { return member.name() == node.name; });
        if (!isDemoNode && member.name() != m_config.settings.name && !isDeadOrLeftMember(member)) {
            ++otherPrograms;
        }
    }
    if (otherPrograms < 2) {
        return {};
    }
    return base::phrase("Packets between programs outside the demo are not visible");
}

}  // namespace swimscope::session
