#include "engine/monitor/session/live/peer_capture.h"

#include <algorithm>
#include <iterator>
#include <ranges>

#include "engine/monitor/capture/packet_description.h"
#include "engine/monitor/capture/packet_kind.h"
#include "engine/monitor/capture/packet_queue.h"
#include "engine/monitor/diagnosis/status/cluster_status.h"
#include "engine/monitor/session/demo/demo_identity.h"
#include "engine/monitor/session/host/peer_traffic.h"
#include "engine/monitor/session/limits.h"
#include "engine/node/wire/message_codec.h"

namespace swimscope::session {

namespace {

/// Minimum time between two states that differ only in their numbers.
constexpr base::Duration kCaptureReportInterval = std::chrono::seconds(1);

base::Endpoint findCapturedAddress(const diagnosis::MemberStatus& member) {
    return {member.address().ip.unmapped(), member.address().port};
}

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

void PeerCapture::startFromContext() {
    if (m_config.context.peerTraffic && m_config.context.packets) {
        setTraffic(m_config.context.peerTraffic);
        beginPaths();
    }
}

base::Status PeerCapture::start() {
    if (m_config.context.peerTraffic && m_traffic) {
        return base::Error{base::phrase("Cannot start a capture: the session already has one")};
    }
    if (!m_config.context.packets) {
        return base::Error{base::phrase("Cannot start a capture in this session")};
    }
    if (m_traffic) {
        return extend();
    }
    std::set<base::Endpoint> filter = selectAddresses();
    if (filter.empty()) {
        return base::Error{
            base::phrase("Cannot capture: no node is known yet. Check the connection.")};
    }
    auto traffic = m_environment.startCapture({filter.begin(), filter.end()});
    if (!traffic) {
        return traffic.error();
    }
    m_facts = {.filter = std::move(filter), .droppedCount = m_facts.droppedCount};
    setTraffic(*std::move(traffic));
    m_outbox.messages().meter().restart();
    m_state = {.kind = Kind::Starting, .canStop = true};
    return {};
}

void PeerCapture::setTraffic(std::shared_ptr<PeerTraffic> traffic) {
    const std::shared_ptr<capture::PacketQueue>& packets = m_config.context.packets;
    m_traffic = std::move(traffic);
    m_traffic->setFrameLog({packets, &packets->frames()});
    m_statusTime.reset();
}

base::Status PeerCapture::extend() {
    if (m_state.kind == Kind::Stopping) {
        return base::Error{base::phrase("Cannot start a capture: the last one is still stopping")};
    }
    std::set<base::Endpoint> filter = selectAddresses();
    if (m_state.kind != Kind::Running || m_successor || m_state.uncoveredNodes.empty()) {
        return {};
    }
    auto traffic = m_environment.startCapture({filter.begin(), filter.end()});
    if (!traffic) {
        return traffic.error();
    }
    m_successor = {*std::move(traffic), std::move(filter)};
    m_state.error = {};
    return {};
}

void PeerCapture::awaitSuccessor() {
    if (!m_successor || m_successor->hasTakenOver) {
        return;
    }
    const PeerTraffic::Batch batch = m_successor->traffic->take();
    if (batch.end) {
        m_state.error = *batch.end ? base::Phrase() : batch.end->error().phrase();
        discardSuccessor();
    } else if (!batch.isStarting) {
        m_traffic->drain(m_successor->traffic.get());
        m_successor->hasTakenOver = true;
    }
}

void PeerCapture::discardSuccessor() {
    if (m_successor) {
        m_successor->traffic->stop();
        m_stopping.push_back(m_successor->traffic);
        m_successor.reset();
    }
}

base::Status PeerCapture::stop(base::Instant now) {
    if (!m_traffic) {
        return {};
    }
    if (!m_state.canStop) {
        return base::Error{base::phrase("Cannot stop a capture that the session has not started")};
    }
    takeTraffic(now);
    if (!isRunning()) {
        endCapture(now, {});
        return {};
    }
    if (m_successor && m_successor->hasTakenOver) {
        m_successor->traffic->drain();
    } else {
        discardSuccessor();
        m_traffic->drain();
    }
    m_state.kind = Kind::Stopping;
    reportState(now);
    return {};
}

void PeerCapture::finish() {
    discardSuccessor();
    if (m_state.canStop) {
        m_traffic->stop();
    }
}

std::set<base::Endpoint> PeerCapture::selectAddresses() const {
    std::set<base::Endpoint> addresses;
    // A dead node is included if there is room, because it usually restarts at its address.
    for (const bool isLive : {true, false}) {
        for (const diagnosis::MemberStatus& member : m_monitor.status().members) {
            const base::Endpoint address = findCapturedAddress(member);
            const bool isValid = (address.ip.isV4() || address.ip.isV6()) && address.port != 0;
            if (isValid && isDeadOrLeftMember(member) != isLive &&
                addresses.size() < events::kMaxCapturedNodes) {
                addresses.insert(address);
            }
        }
    }
    return addresses;
}

void PeerCapture::beginPaths() {
    m_state.kind = Kind::Running;
    m_outbox.messages().setCluster(
        {[this](const base::Endpoint& address) { return findName(address); },
         [this](const base::Endpoint&, base::WallTime time) { return listNodes(time); },
         [this] { return findCaveat(); }});
}

void PeerCapture::endPaths(base::Instant now) {
    capture::MessageTracker& messages = m_outbox.messages();
    // A record with a path needs the cluster until it is closed and reported.
    if (!messages.seesTransmissions() || m_outbox.recipients().hasPendingMessages()) {
        return;
    }
    messages.expire(now + 2 * capture::kCopyWindow);
    m_outbox.flush();
    messages.setCluster({});
    m_liveNodes.clear();
    m_linkTests.clear();
}

void PeerCapture::endCapture(base::Instant now, base::Phrase error) {
    discardSuccessor();
    if (m_state.canStop) {
        m_traffic->stop();
        m_stopping.push_back(m_traffic);
    }
    m_traffic.reset();
    // The local node's packets are more recent than the last ones of the capture.
    if (m_modes.localNode()) {
        m_outbox.messages().meter().addGap();
    }
    m_state.kind = Kind::Off;
    m_state.canStop = false;
    m_state.error = std::move(error);
    endPaths(now);
    reportState(now);
}

void PeerCapture::handleEnd(base::Instant now) {
    if (m_successor && m_successor->hasTakenOver) {
        m_facts.filter = std::move(m_successor->filter);
        m_facts.end.reset();
        setTraffic(std::move(m_successor->traffic));
        m_successor.reset();
        updateNodes();
        return;
    }
    const base::Status& end = *m_facts.end;
    if (m_state.canStop) {
        endCapture(now, end ? base::Phrase() : end.error().phrase());
        return;
    }
    const base::Phrase text =
        end ? base::phrase(
                  "The capture has ended. The session continues without the packets "
                  "between other nodes.")
            : base::phrase(
                  "Cannot read the capture: {0}. The session continues without the "
                  "packets between other nodes.",
                  end.error().phrase());
    endCapture(now, text);
    m_outbox.notify(events::SessionNotice::Severity::Warning, text);
}

std::vector<std::string> PeerCapture::listUncoveredNodes() const {
    std::vector<std::string> nodes;
    if (m_facts.filter.empty()) {
        return nodes;
    }
    for (const diagnosis::MemberStatus& member : m_monitor.status().members) {
        const base::Endpoint address = findCapturedAddress(member);
        // The tap supplies the packets of the local node.
        if (!isDeadOrLeftMember(member) && !m_facts.filter.contains(address) &&
            !m_ownSockets.isListener(address)) {
            nodes.emplace_back(member.name());
        }
    }
    return nodes;
}

void PeerCapture::reportState(base::Instant now) {
    const bool isPipe = m_facts.filter.empty() && !m_config.settings.isDemo();
    if (!isPipe) {
        m_state.droppedCount = m_facts.droppedCount;
    }
    if (!m_config.settings.isDemo()) {
        m_state.traffic = m_outbox.messages().meter().summary();
    }
    m_state.isExtending = m_successor.has_value();
    const bool hasOtherCoverage = m_state.isExtending != m_reportedState.isExtending ||
                                  m_state.uncoveredNodes != m_reportedState.uncoveredNodes;
    const bool isDue =
        now >= m_nextReport || m_state.kind != m_reportedState.kind || hasOtherCoverage;
    if (m_state != m_reportedState && (isDue || !isRunning())) {
        m_nextReport = now + kCaptureReportInterval;
        m_reportedState = m_state;
        m_outbox.report(m_state);
    }
}

void PeerCapture::addGap() {
    m_facts.hasGaps = true;
    m_outbox.messages().meter().addGap();
}

void PeerCapture::addOwnConnection(base::Instant now, const base::Endpoint& source) {
    if (m_traffic) {
        m_ownSockets.addConnection(now, source);
    }
}

bool PeerCapture::inspectOwnPacket(base::Instant now, capture::Packet& packet) {
    // The waiting packets are older, and can include the cause of this one.
    takeTraffic(now);
    m_outbox.tagger().tag(now, packet);
    if (packet.isTcp || m_facts.end) {
        return true;
    }
    if (m_ownSockets.isListener(packet.peer())) {
        // The poller and the local node each have a tap. Only the poller's peer has a name.
        return packet.peer().isSameAddress(m_localAddress);
    }
    if (packet.isOutgoing() && packet.isMeasurement) {
        recordLinkTest(packet);
    }
    // The probes of the poller would make it a node of the traffic summary.
    if (m_modes.localNode() ||
        (packet.isOutgoing() && !capture::listUserPayloads(packet).empty())) {
        m_outbox.messages().addPacket(now, packet);
    }
    return true;
}

void PeerCapture::updateOwnSockets(base::Instant now) {
    m_ownSockets.addListener(now, m_monitor.poller().address());
    m_ownSockets.addListener(now, m_monitor.poller().transport().localEndpoint());
    if (const LocalNode* node = m_modes.localNode()) {
        m_localAddress = node->node().options().advertise;
        m_ownSockets.addListener(now, m_localAddress);
        m_ownSockets.addListener(now, node->boundAddress());
    }
}

void PeerCapture::updateNodes() {
    const diagnosis::ClusterStatus& status = m_monitor.status();
    if (m_statusTime == status.at && !m_names.empty()) {
        return;
    }
    m_statusTime = status.at;
    m_ownSockets.setInterfaces(m_environment.interfaces());
    m_names.clear();
    std::vector<std::string> liveNodes;
    for (const diagnosis::MemberStatus& member : status.members) {
        const base::Endpoint address = findCapturedAddress(member);
        m_decoder.addAddress(address, m_config.settings.label);
        // A node can restart at its address under another name.
        if (isDeadOrLeftMember(member)) {
            m_names.try_emplace(address, member.name());
        } else {
            m_names[address] = member.name();
            liveNodes.emplace_back(member.name());
        }
    }
    m_config.context.packets->frames().setNodes(m_names | std::views::keys |
                                                std::ranges::to<std::set<base::Endpoint>>());
    m_state.uncoveredNodes = listUncoveredNodes();
    std::ranges::sort(liveNodes);
    if (liveNodes != *m_currentLiveNodes) {
        m_currentLiveNodes = std::make_shared<std::vector<std::string>>(std::move(liveNodes));
    }
}

void PeerCapture::updateKeys() {
    const wire::Security& security = m_monitor.poller().poller().responseSecurity();
    if (std::vector<base::Bytes> keys = security.keyring.keys(); keys != m_decoderKeys) {
        m_decoderKeys = std::move(keys);
        m_decoder.setSecurity(security);
    }
}

void PeerCapture::takeTraffic(base::Instant now) {
    updateOwnSockets(now);
    updateNodes();
    PeerTraffic::Batch batch = m_traffic->take();
    if (!isRunning() && !batch.isStarting) {
        beginPaths();
    }
    for (const base::Phrase& text : batch.notices) {
        m_outbox.notify(events::SessionNotice::Severity::Info, text);
    }
    if (!batch.payloads.empty()) {
        updateKeys();
    }
    for (PeerTraffic::Payload& payload : batch.payloads) {
        payload.header.bytes = payload.bytes;
        addPayload(now, payload.header);
        if (m_facts.lossReportedAt && payload.header.time > *m_facts.lossReportedAt) {
            m_facts.lossReportedAt.reset();
            addGap();
        }
    }
    if (batch.dropped > 0) {
        m_config.context.packets->addDropped(batch.dropped);
        m_facts.droppedCount += batch.dropped;
        // Packets from before the loss can still be buffered, so the gap lasts until they are read.
        m_facts.lossReportedAt = m_environment.clocksAt(now).wall;
    }
    if (m_facts.lossReportedAt || batch.lacksFragments) {
        addGap();
    }
    if (!m_state.uncoveredNodes.empty()) {
        m_outbox.messages().meter().addGap();
    }
    m_facts.end = std::move(batch.end);
}

void PeerCapture::addPayload(base::Instant now, const capture::TransportPayload& payload) {
    using Verdict = capture::GossipDecoder::Verdict;
    const bool isListed = m_names.contains(payload.from) || m_names.contains(payload.to);
    if (m_ownSockets.isOwnTraffic(payload) || !(isListed || m_config.settings.isDemo())) {
        return;
    }
    if (payload.cutAt) {
        m_facts.hasGaps = true;
        m_outbox.messages().meter().countCutPacket(payload.kind !=
                                                   capture::TransportPayload::Kind::Udp);
        return;
    }
    capture::GossipDecoder::Result result = m_decoder.decode(payload);
    capture::Packet& packet = result.packet;
    if (packet.parts.empty()) {
        return;
    }
    m_facts.hasPeerPackets = true;
    m_facts.commonHosts.add(packet.from.ip, packet.to.ip);
    if (result.verdict == Verdict::Undecryptable) {
        m_facts.hasGaps = true;
    }
    if (packet.isTcp) {
        const bool isRequest = payload.kind == capture::TransportPayload::Kind::TcpRequest;
        base::Endpoint& dialer = isRequest ? packet.from : packet.to;
        dialer = findDialer(dialer);
        packet.messageIds = m_outbox.messages().addPacket(now, packet);
        capture::truncateTcpMessage(packet);
    } else {
        // Gossip on a link test is a real transmission between two nodes, so it is never hidden.
        const bool isLinkTest = matchLinkTest(packet);
        packet.isMeasurement = isLinkTest && capture::isRoutine(packet);
        m_outbox.tagger().tag(now, packet);
        m_outbox.messages().addPacket(now, packet);
    }
    m_outbox.messages().countIfRejected(packet);
    capture::PacketQueue& queue = *m_config.context.packets;
    // The packet is already decoded, so the rate limit of the queue would save no time.
    if (queue.isEnabled()) {
        queue.add(std::move(packet));
    }
}

base::Endpoint PeerCapture::findDialer(const base::Endpoint& source) const {
    const auto first = m_names.lower_bound({source.ip, 0});
    const auto last = m_names.upper_bound({source.ip, UINT16_MAX});
    // A connection from any loopback address can have the source 127.0.0.1.
    const bool isOnlyNode = first != last && std::next(first) == last && !source.ip.isLoopback();
    return isOnlyNode ? first->first : source;
}

void PeerCapture::recordLinkTest(const capture::Packet& packet) {
    const base::BytesView body = findMessageBody(packet, wire::MessageType::IndirectPing);
    if (body.empty()) {
        return;
    }
    if (m_linkTests.size() >= kMaxCapturedLinkTests) {
        m_linkTests.clear();
    }
    wire::Scratch scratch;
    const auto request = wire::decodeIndirectPing(body, scratch);
    if (const auto ip = base::IpAddress::fromBytes(request->target)) {
        const base::Endpoint helper{packet.to.ip.unmapped(), packet.to.port};
        m_linkTests[{helper, {ip->unmapped(), request->port}}] = std::nullopt;
    }
}

bool PeerCapture::matchLinkTest(const capture::Packet& packet) {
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

void PeerCapture::expire(base::Instant now) {
    m_nextUpdate = now + kPeerTrafficInterval;
    std::erase_if(m_stopping, [](const auto& traffic) { return traffic->take().end.has_value(); });
    if (m_traffic) {
        awaitSuccessor();
        takeTraffic(now);
    }
    if (m_traffic && m_facts.end) {
        handleEnd(now);
    } else if (!m_traffic) {
        endPaths(now);
    }
    m_ownSockets.expire(now);
    while (m_liveNodes.size() > kMaxTaggedMessages) {
        m_liveNodes.erase(m_liveNodes.begin());
    }
    reportState(now);
}

std::optional<base::Instant> PeerCapture::deadline() const {
    if (m_traffic || !m_stopping.empty() || m_outbox.messages().seesTransmissions()) {
        return m_nextUpdate;
    }
    return std::nullopt;
}

std::string PeerCapture::findName(const base::Endpoint& address) const {
    if (address.ip.empty()) {
        return m_config.settings.name;
    }
    const auto found = m_names.find({address.ip.unmapped(), address.port});
    return found == m_names.end() ? std::string() : found->second;
}

std::vector<std::string_view> PeerCapture::listNodes(base::WallTime time) {
    SortedNames& names = m_liveNodes[time];
    if (!names || names->empty()) {
        names = m_currentLiveNodes;
    }
    return {names->begin(), names->end()};
}

base::Phrase PeerCapture::findCaveat() const {
    if (m_config.settings.isDemo()) {
        return findDemoCaveat();
    }
    if (!isRunning()) {
        return base::phrase("The capture has ended");
    }
    if (!m_state.uncoveredNodes.empty()) {
        return base::phrase("The capture does not cover {0}",
                            base::formatList(m_state.uncoveredNodes));
    }
    if (!m_facts.hasPeerPackets) {
        return base::phrase("The capture has no packets between other nodes");
    }
    if (const std::optional<std::string> host = m_facts.commonHosts.findOnlyHost()) {
        return base::phrase("The capture has only the traffic of {0}", *host);
    }
    if (m_facts.droppedCount > 0) {
        return base::counted(m_facts.droppedCount,
                             "{0} packet of the capture arrived too fast and was dropped",
                             "{0} packets of the capture arrived too fast and were dropped");
    }
    return m_facts.hasGaps ? base::phrase("Some packets of the capture could not be decoded")
                           : base::Phrase();
}

base::Phrase PeerCapture::findDemoCaveat() const {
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
