#include "gui/lab/picture/scene_labels.h"

#include <QLocale>
#include <algorithm>
#include <map>

#include "gui/lab/picture/scene_layout.h"
#include "gui/models/common/text_format.h"

namespace swimscope::gui {

using DisplayItem = lab::Display::Item;

namespace {

QString joinLabelLines(const QString& title, const SceneLabels::Lines& lines) {
    QStringList texts{title.trimmed()};
    for (const SceneLabels::Line& line : lines) {
        texts << line.text;
    }
    return texts.join(QLatin1String(", "));
}

capture::PacketKind classifyCarrier(lab::Packet::Kind kind) {
    using enum lab::Packet::Kind;
    switch (kind) {
        case Ping:
        case Ack:
            return capture::PacketKind::Probe;
        case PingReq:
        case Nack:
            return capture::PacketKind::IndirectProbe;
        case PushPull:
            return capture::PacketKind::PushPull;
        case Message:
            return capture::PacketKind::User;
        case Gossip:
        case Connect:
            break;
    }
    return capture::PacketKind::Unknown;
}

capture::PacketKind classifyUpdate(swim::State state) {
    switch (state) {
        case swim::State::Alive:
            return capture::PacketKind::Alive;
        case swim::State::Suspect:
            return capture::PacketKind::Suspect;
        case swim::State::Dead:
            return capture::PacketKind::Dead;
        case swim::State::Left:
            return capture::PacketKind::Leave;
        case swim::State::Unknown:
            break;
    }
    return capture::PacketKind::Unknown;
}

}  // namespace

QString SceneLabels::nameProtocol(sim::Protocol protocol) {
    switch (protocol) {
        case sim::Protocol::Swim:
            return tr("SWIM paper");
        case sim::Protocol::Memberlist:
            return tr("memberlist");
        case sim::Protocol::Lifeguard:
            break;
    }
    return tr("memberlist with Lifeguard");
}

QString SceneLabels::formatSeconds(base::Duration time, int decimals) {
    return TextFormat::duration(time, base::DurationStyle::Seconds, decimals);
}

QString SceneLabels::formatPercent(double share) {
    return QLocale().toString(100 * share) + QLatin1Char('%');
}

QString SceneLabels::formatLatency(const sim::Latency& latency) {
    return TextFormat::duration(latency.low(), base::DurationStyle::Rounded);
}

QString SceneLabels::nameOf(lab::HostId host) const {
    if (host == lab::kNoHost || host > m_scene.nodes.size()) {
        return {};
    }
    const lab::Node& node = m_scene.node(host);
    return QString::fromStdString(node.alias.empty() ? node.name
                                                     : node.alias + " (" + node.name + ")");
}

QString SceneLabels::formatTimer(const lab::Entry& entry) const {
    // The timer of a suspended node is overdue until the node resumes.
    return entry.deadline ? formatSeconds(std::max(*entry.deadline - m_scene.at, base::Duration()))
                          : QString();
}

std::optional<double> SceneLabels::measureTimer(const lab::Entry& entry) const {
    if (!m_display.has(DisplayItem::Timer) || !entry.deadline) {
        return std::nullopt;
    }
    if (*entry.deadline <= m_scene.at) {
        return 0;
    }
    return base::toSeconds(*entry.deadline - m_scene.at) /
           base::toSeconds(*entry.deadline - entry.suspectedAt);
}

void SceneLabels::addEntry(const lab::Entry& entry, Lines& lines) const {
    lines << Line{tr("%1: %2").arg(nameOf(entry.subject), TextFormat::stateLabel(entry.state)),
                  entry.state, Mark::State};
    if (m_display.has(DisplayItem::Incarnation)) {
        lines << Line{tr("incarnation %1").arg(entry.incarnation), entry.state};
    }
    if (const std::optional<double> remaining = measureTimer(entry)) {
        lines << Line{tr("timer: %1").arg(formatTimer(entry)), entry.state, Mark::Timer,
                      *remaining};
        if (entry.confirmations > 0 && m_scene.protocol == sim::Protocol::Lifeguard) {
            lines << Line{tr("confirmations: %1").arg(entry.confirmations), entry.state};
        }
    }
    if (m_display.has(DisplayItem::Meta) && !entry.meta.empty()) {
        lines << Line{QString::fromStdString(entry.meta), entry.state};
    }
}

void SceneLabels::addTransmissions(lab::HostId host, lab::HostId subject, Lines& lines) const {
    const std::optional<lab::Spread>& spread = m_scene.node(subject).spread;
    if (!spread || !spread->entry || !spread->receipts.contains(host)) {
        return;
    }
    const auto sent = spread->transmissions.find(host);
    lines << Line{tr("sent %1 of %2 times")
                      .arg(sent == spread->transmissions.end() ? 0 : sent->second)
                      .arg(m_scene.node(host).transmitLimit)};
}

SceneLabels::Line SceneLabels::describeRecord(const lab::DataRecord& record) const {
    QString text = QString::fromStdString(record.pair);
    if (record.version > 0 && m_display.has(DisplayItem::Versions)) {
        text = tr("%1 (version %2)").arg(text, QString::number(record.version));
    }
    return {.text = text, .isUserData = true};
}

void SceneLabels::addData(const lab::Node& node, Lines& lines) const {
    for (const lab::DataRecord& record : node.data) {
        lines << describeRecord(record);
        if (m_display.has(DisplayItem::Queue)) {
            lines << Line{record.transmissions > 0
                              ? tr("transmissions left: %1").arg(record.transmissions)
                              : tr("queue empty")};
        }
    }
    if (node.data.empty()) {
        lines << Line{tr("no data")};
    }
}

SceneLabels::Lines SceneLabels::describeNode(lab::HostId host) const {
    const lab::Node& node = m_scene.node(host);
    Lines lines;
    if (!node.hasProcess()) {
        return lines;
    }
    for (lab::HostId subject = 1; subject <= m_scene.nodes.size(); ++subject) {
        const bool isSubject = m_display.subjects.contains(subject);
        if (const auto entry = node.entries.find(subject); entry == node.entries.end()) {
            if (isSubject) {
                lines << Line{tr("%1: not listed").arg(nameOf(subject))};
            }
        } else if (isSubject || m_display.has(DisplayItem::Lists)) {
            addEntry(entry->second, lines);
        }
        if (isSubject && m_display.has(DisplayItem::Queue) && !m_display.has(DisplayItem::Data)) {
            addTransmissions(host, subject, lines);
        }
    }
    if (m_display.has(DisplayItem::Health)) {
        lines << Line{tr("health score %1").arg(node.health),
                      node.health > 0 ? std::optional(swim::State::Suspect) : std::nullopt};
    }
    if (m_display.has(DisplayItem::Keys)) {
        for (const std::uint32_t key : std::set(node.keys.begin(), node.keys.end())) {
            lines << Line{
                (key == node.keys.front() ? tr("key %1 (primary)") : tr("key %1")).arg(key)};
        }
    }
    if (m_display.has(DisplayItem::Data)) {
        addData(node, lines);
    }
    if (m_display.has(DisplayItem::Messages) && !node.message.empty()) {
        lines << Line{.text = tr("received: %1").arg(QString::fromStdString(node.message)),
                      .isUserData = true};
    }
    if (m_display.has(DisplayItem::Messages) && lines.isEmpty()) {
        lines << Line{tr("nothing received")};
    }
    if (node.unreadPackets > 0) {
        lines << Line{tr("unread packets: %1").arg(node.unreadPackets)};
    }
    const bool isUdpBlocked = !m_scene.network.canReach(host, host, sim::Transport::Datagram);
    if (m_display.has(DisplayItem::Links) && isUdpBlocked) {
        lines << Line{tr("UDP blocked"), swim::State::Dead};
    }
    for (const QString& text : describeLink(m_scene.network.hostLink(host))) {
        lines << Line{text, swim::State::Dead};
    }
    return lines;
}

QStringList SceneLabels::describeLink(const sim::Link& link) const {
    const sim::Link& usual = m_scene.network.defaultLink();
    QStringList parts;
    if (m_display.has(DisplayItem::Links) && link.loss != usual.loss) {
        parts << tr("packet loss %1").arg(formatPercent(link.loss));
    }
    if (m_display.has(DisplayItem::Links) && link.latency != usual.latency) {
        parts << tr("latency %1").arg(formatLatency(link.latency));
    }
    return parts;
}

QString SceneLabels::nameKind(const lab::Packet& packet) const {
    using enum lab::Packet::Kind;
    switch (packet.kind) {
        case Ping:
            return tr("ping");
        case PingReq:
            return tr("ping-req for %1").arg(nameOf(packet.target));
        case Ack:
            return packet.target == lab::kNoHost ? tr("ack")
                                                 : tr("ack from %1").arg(nameOf(packet.target));
        case Nack:
            return tr("nack");
        case Gossip:
            return tr("gossip");
        case Message:
            return packet.isTcp ? tr("message") : tr("message (UDP)");
        case Connect:
            return tr("connect");
        case PushPull:
            break;
    }
    return tr("push/pull");
}

QString SceneLabels::describeKind(const lab::Packet& packet) const {
    return packet.isTcp ? tr("%1 (TCP)").arg(nameKind(packet)) : nameKind(packet);
}

SceneLabels::Lines SceneLabels::describePacket(const lab::Packet& packet) const {
    Lines lines{{packet.lostAt ? tr("%1: lost").arg(describeKind(packet)) : describeKind(packet)}};
    if (packet.isRetransmission) {
        lines << Line{tr("retransmitted"), swim::State::Suspect};
    }
    if (packet.kind == lab::Packet::Kind::PushPull) {
        lines << Line{tr("member list")};
    }
    // The buddy system can repeat an update that is also piggybacked.
    std::set<lab::HostId> subjects = m_display.subjects;
    for (const lab::Entry& update : packet.updates) {
        if (subjects.erase(update.subject) > 0) {
            addEntry(update, lines);
        }
    }
    for (const lab::DataRecord& record : packet.data) {
        if (isDisplayed(record)) {
            lines << describeRecord(record);
        }
    }
    if (m_display.has(DisplayItem::AckPayload) && !packet.ackPayload.empty()) {
        lines << Line{QString::fromStdString(packet.ackPayload)};
    }
    if (m_display.has(DisplayItem::Keys) && packet.key != 0) {
        lines << Line{tr("key %1").arg(packet.key)};
        const lab::Node& receiver = m_scene.node(packet.to);
        if (receiver.hasProcess() && std::ranges::count(receiver.keys, packet.key) == 0) {
            lines << Line{tr("unknown to %1").arg(nameOf(packet.to)), swim::State::Dead};
        }
    }
    return lines;
}

bool SceneLabels::isDisplayed(const lab::DataRecord& record) const {
    return record.version == 0 || m_display.has(DisplayItem::Data);
}

capture::PacketKind SceneLabels::classifyPacket(const lab::Packet& packet) const {
    capture::PacketKind kind = classifyCarrier(packet.kind);
    if (packet.isTcp) {
        return kind;
    }
    for (const lab::Entry& update : packet.updates) {
        if (m_display.subjects.contains(update.subject)) {
            kind = std::max(kind, classifyUpdate(update.state));
        }
    }
    for (const lab::DataRecord& record : packet.data) {
        if (isDisplayed(record)) {
            kind = std::max(kind, capture::PacketKind::User);
        }
    }
    return kind;
}

QString SceneLabels::describeStatus(lab::HostId host) const {
    const lab::Node& node = m_scene.node(host);
    switch (node.process) {
        case lab::ProcessState::Killed:
            return tr("crashed");
        case lab::ProcessState::Left:
            return tr("stopped");
        case lab::ProcessState::Suspended:
            return tr("suspended");
        case lab::ProcessState::Slow:
            return tr("slow");
        case lab::ProcessState::NotStarted:
        case lab::ProcessState::Running:
            break;
    }
    if (!node.alias.empty()) {
        return tr("named %1").arg(QString::fromStdString(node.alias));
    }
    return isCrowded() ? describeLink(m_scene.network.hostLink(host)).value(0) : QString();
}

QString SceneLabels::describeProbe(base::Instant now) const {
    if (m_display.prober == lab::kNoHost || m_display.prober > m_scene.nodes.size()) {
        return {};
    }
    const lab::Node& node = m_scene.node(m_display.prober);
    if (!node.probe || node.process == lab::ProcessState::Suspended || now > node.probe->end) {
        return {};
    }
    const lab::Probe& probe = *node.probe;
    QString text = tr("%1 probes %2: waiting for the ack");
    if (probe.ackedAt && now >= *probe.ackedAt) {
        text = probe.helpers > 0 ? tr("%1 probes %2: ack received after the timeout")
                                 : tr("%1 probes %2: ack received");
    } else if (now == probe.end) {
        text = tr("%1 probes %2: no ack in time");
    } else if (now >= probe.timeout) {
        text = probe.helpers > 0 ? tr("%1 probes %2: timeout, ping-req sent")
                                 : tr("%1 probes %2: timeout");
    }
    return text.arg(nameOf(m_display.prober), nameOf(probe.target));
}

bool SceneLabels::isCrowded() const {
    return m_scene.nodes.size() > SceneLayout::kMaxNodesWithValues;
}

const lab::Entry* SceneLabels::findEntry(const lab::Node& node) const {
    if (m_display.subjects.empty()) {
        return nullptr;
    }
    const auto entry = node.entries.find(*m_display.subjects.begin());
    return entry == node.entries.end() ? nullptr : &entry->second;
}

const lab::Spread* SceneLabels::findBroadcast() const {
    const bool showsUserData =
        m_display.has(DisplayItem::Messages) || m_display.has(DisplayItem::Data);
    if (!showsUserData || m_display.subjects.empty()) {
        return nullptr;
    }
    const lab::HostId subject = *m_display.subjects.begin();
    if (subject > m_scene.nodes.size()) {
        return nullptr;
    }
    const std::optional<lab::Spread>& spread = m_scene.node(subject).spread;
    return spread && !spread->entry ? &*spread : nullptr;
}

void SceneLabels::addLegend(Lines& lines) const {
    if (const lab::Spread* broadcast = findBroadcast()) {
        lines << Line{tr("Broadcast “%1”").arg(QString::fromStdString(broadcast->text))}
              << Line{.text = tr("on %1 of %2 nodes")
                                  .arg(broadcast->receipts.size())
                                  .arg(broadcast->nodeCount),
                      .mark = Mark::Receipt};
        return;
    }
    // The legend counts the same nodes as the caption and the chart of the spread.
    const lab::HostId subject = *m_display.subjects.begin();
    const bool hasSpread = subject <= m_scene.nodes.size() && m_scene.node(subject).spread;
    const bool includesSubject = !hasSpread || m_scene.node(subject).spread->includesSubject();
    std::map<std::optional<swim::State>, int> counts;
    int total = 0;
    for (lab::HostId host = 1; host <= m_scene.nodes.size(); ++host) {
        const lab::Node& node = m_scene.node(host);
        if (node.hasProcess() && (host != subject || includesSubject)) {
            const lab::Entry* entry = findEntry(node);
            const auto state = entry ? std::optional(entry->state) : std::nullopt;
            ++counts[state];
            ++total;
        }
    }
    lines << Line{includesSubject ? tr("Member lists") : tr("Member lists of peers")};
    for (const auto& [state, count] : counts) {
        const QString label = state ? TextFormat::stateLabel(*state) : tr("not listed");
        lines << Line{
            tr("%1: %2 in %3 of %4")
                .arg(nameOf(subject), label, QString::number(count), QString::number(total)),
            state, Mark::State};
    }
}

SceneLabels::Lines SceneLabels::describeCluster() const {
    Lines lines;
    const auto count = std::ranges::count_if(m_scene.nodes, &lab::Node::hasProcess);
    if (m_display.has(DisplayItem::Time)) {
        lines << Line{tr("Time: %1").arg(formatSeconds(m_scene.at.time_since_epoch()))};
    }
    if (isCrowded() && !m_display.subjects.empty()) {
        addLegend(lines);
    }
    if (m_display.has(DisplayItem::Heartbeats)) {
        lines << Line{tr("Heartbeats per second: %1").arg(count * (count - 1))};
    }
    if (m_display.has(DisplayItem::Probes)) {
        lines << Line{tr("Probes per second: %1").arg(count)};
    }
    if (m_display.has(DisplayItem::Suspicions)) {
        lines << Line{tr("Arrows: failed probes")};
    }
    if (m_display.has(DisplayItem::Sources)) {
        lines << Line{tr("Arrows: deliveries")};
    }
    if (const double loss = m_scene.network.defaultLink().loss; loss > 0) {
        lines << Line{tr("Packet loss: %1").arg(formatPercent(loss))};
    }
    return lines;
}

QStringList SceneLabels::describeSettings() const {
    QStringList lines;
    if (!m_display.settings) {
        return lines;
    }
    const lab::GossipSettings& settings = *m_display.settings;
    const auto addLine = [&lines](const char* name, const QString& value) {
        lines << tr("%1: %2").arg(QLatin1String(name), value);
    };
    if (settings.interval > base::Duration()) {
        addLine("GossipNodes", QString::number(settings.nodes));
        addLine("GossipInterval",
                tr("%1 ms").arg(settings.interval / std::chrono::milliseconds(1)));
    }
    addLine("RetransmitMult", QString::number(settings.retransmitMult));
    return lines;
}

QString SceneLabels::summarizeNode(lab::HostId host) const {
    return joinLabelLines(
        QString::fromStdString(m_scene.node(host).name + " ") + describeStatus(host),
        describeNode(host));
}

QString SceneLabels::summarizePacket(const lab::Packet& packet) const {
    return joinLabelLines(tr("From %1 to %2").arg(nameOf(packet.from), nameOf(packet.to)),
                          describePacket(packet));
}

QString SceneLabels::summarizePicture() const {
    QStringList parts;
    for (const Line& line : describeCluster()) {
        parts << line.text;
    }
    for (lab::HostId host = 1; host <= m_scene.nodes.size() && !isCrowded(); ++host) {
        parts << summarizeNode(host);
    }
    for (const std::uint64_t id : m_scene.focus) {
        parts << summarizePacket(*m_scene.findPacket(id));
    }
    parts << describeProbe(m_scene.at);
    parts.removeAll(QString());
    return parts.join(QLatin1String("; "));
}

}  // namespace swimscope::gui
