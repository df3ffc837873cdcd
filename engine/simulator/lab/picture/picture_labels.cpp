#include "engine/simulator/lab/picture/picture_labels.h"

#include <algorithm>
#include <utility>

#include "engine/common/base/format.h"
#include "engine/simulator/lab/picture/scene_layout.h"
#include "engine/simulator/sim/state_text.h"

namespace swimscope::lab {

using base::phrase;
using DisplayItem = Display::Item;

namespace {

/// Omits empty parts.
std::string joinLabelParts(const std::vector<std::string>& parts, std::string_view separator) {
    std::string text;
    for (const std::string& part : parts) {
        if (!text.empty() && !part.empty()) {
            text += separator;
        }
        text += part;
    }
    return text;
}

std::string joinLabelLines(std::string text, const PictureLabels::Lines& lines) {
    for (const PictureLabels::Line& line : lines) {
        text += ", " + line.text;
    }
    return text;
}

base::Phrase labelSeconds(base::Duration time) {
    return base::formatDuration(time, base::DurationStyle::Seconds);
}

/// Returns a text such as "30%" or "0.25%".
std::string labelPercent(double share) {
    std::string text = std::to_string(100 * share);
    text.erase(text.find_last_not_of('0') + 1);
    // The decimal separator depends on the C locale.
    text.erase(text.find_last_of("0123456789") + 1);
    return text + "%";
}

Color classifyCarrier(Packet::Kind kind) {
    using enum Packet::Kind;
    switch (kind) {
        case Ping:
        case Ack:
            return Color::Probe;
        case PingReq:
        case Nack:
            return Color::IndirectProbe;
        case PushPull:
            return Color::PushPull;
        case Message:
            return Color::UserData;
        case Gossip:
        case Connect:
            break;
    }
    return Color::OtherPacket;
}

Color classifyUpdate(swim::State state) {
    switch (state) {
        case swim::State::Alive:
            return Color::Alive;
        case swim::State::Suspect:
            return Color::Suspect;
        case swim::State::Dead:
            return Color::Dead;
        case swim::State::Left:
            return Color::Left;
        case swim::State::Unknown:
            break;
    }
    return Color::OtherPacket;
}

}  // namespace

PictureLabels::PictureLabels(const Scene& scene, const Display& display,
                             TranslateFunction translate)
    : m_scene(scene), m_display(display), m_translate(std::move(translate)) {}

std::string PictureLabels::nameOf(HostId host) const {
    if (host == kNoHost || host > m_scene.nodes.size()) {
        return {};
    }
    const Node& node = m_scene.node(host);
    return node.alias.empty() ? node.name : node.alias + " (" + node.name + ")";
}

std::string PictureLabels::formatTimer(const Entry& entry) const {
    // The timer of a suspended node is overdue until the node resumes.
    return entry.deadline
               ? m_translate(labelSeconds(std::max(*entry.deadline - m_scene.at, base::Duration())))
               : std::string();
}

std::optional<double> PictureLabels::measureTimer(const Entry& entry) const {
    if (!m_display.has(DisplayItem::Timer) || !entry.deadline) {
        return std::nullopt;
    }
    if (*entry.deadline <= m_scene.at) {
        return 0;
    }
    return base::toSeconds(*entry.deadline - m_scene.at) /
           base::toSeconds(*entry.deadline - entry.suspectedAt);
}

void PictureLabels::addEntry(const Entry& entry, Lines& lines) const {
    lines.push_back(
        {m_translate(phrase("{0}: {1}", nameOf(entry.subject), sim::formatState(entry.state))),
         entry.state, Mark::State});
    if (m_display.has(DisplayItem::Incarnation)) {
        lines.push_back({m_translate(phrase("incarnation {0}", entry.incarnation)), entry.state});
    }
    if (const std::optional<double> remaining = measureTimer(entry)) {
        lines.push_back({m_translate(phrase("timer: {0}", formatTimer(entry))), entry.state,
                         Mark::Timer, *remaining});
        if (entry.confirmations > 0 && m_scene.protocol == sim::Protocol::Lifeguard) {
            lines.push_back(
                {m_translate(phrase("confirmations: {0}", entry.confirmations)), entry.state});
        }
    }
    if (m_display.has(DisplayItem::Meta) && !entry.meta.empty()) {
        lines.push_back({entry.meta, entry.state});
    }
}

void PictureLabels::addTransmissions(HostId host, HostId subject, Lines& lines) const {
    const std::optional<Spread>& spread = m_scene.node(subject).spread;
    if (!spread || !spread->entry || !spread->receipts.contains(host)) {
        return;
    }
    const auto sent = spread->transmissions.find(host);
    lines.push_back({m_translate(phrase("sent {0} of {1} times",
                                        sent == spread->transmissions.end() ? 0 : sent->second,
                                        m_scene.node(host).transmitLimit))});
}

PictureLabels::Line PictureLabels::describeRecord(const DataRecord& record) const {
    std::string text = record.pair;
    if (record.version > 0 && m_display.has(DisplayItem::Versions)) {
        text = m_translate(phrase("{0} (version {1})", text, record.version));
    }
    return {.text = text, .isUserData = true};
}

void PictureLabels::addData(const Node& node, Lines& lines) const {
    for (const DataRecord& record : node.data) {
        lines.push_back(describeRecord(record));
        if (m_display.has(DisplayItem::Queue)) {
            lines.push_back(
                {record.transmissions > 0
                     ? m_translate(phrase("transmissions left: {0}", record.transmissions))
                     : m_translate(phrase("queue empty"))});
        }
    }
    if (node.data.empty()) {
        lines.push_back({m_translate(phrase("no data"))});
    }
}

void PictureLabels::addFilter(std::string_view callback, Filter filter, Lines& lines) const {
    if (filter == Filter::Idle) {
        lines.push_back({m_translate(phrase("filter: {0}", callback))});
    } else if (filter == Filter::Rejecting) {
        lines.push_back({m_translate(phrase("{0} rejected", callback)), swim::State::Dead});
    }
}

PictureLabels::Lines PictureLabels::describeNode(HostId host) const {
    const Node& node = m_scene.node(host);
    Lines lines;
    if (!node.hasProcess()) {
        return lines;
    }
    for (HostId subject = 1; subject <= m_scene.nodes.size(); ++subject) {
        const bool isSubject = m_display.subjects.contains(subject);
        if (const auto entry = node.entries.find(subject); entry == node.entries.end()) {
            if (isSubject) {
                lines.push_back({m_translate(phrase("{0}: not listed", nameOf(subject)))});
            }
        } else if (isSubject || m_display.has(DisplayItem::Lists)) {
            addEntry(entry->second, lines);
        }
        if (isSubject && m_display.has(DisplayItem::Queue) && !m_display.has(DisplayItem::Data)) {
            addTransmissions(host, subject, lines);
        }
    }
    if (m_display.has(DisplayItem::Health)) {
        lines.push_back({m_translate(phrase("health score {0}", node.health)),
                         node.health > 0 ? std::optional(swim::State::Suspect) : std::nullopt});
    }
    if (m_display.has(DisplayItem::Keys)) {
        for (const std::uint32_t key : std::set(node.keys.begin(), node.keys.end())) {
            lines.push_back({m_translate(key == node.keys.front() ? phrase("key {0} (primary)", key)
                                                                  : phrase("key {0}", key))});
        }
    }
    if (m_display.has(DisplayItem::Data)) {
        addData(node, lines);
    }
    if (m_display.has(DisplayItem::Messages) && !node.message.empty()) {
        lines.push_back(
            {.text = m_translate(phrase("received: {0}", node.message)), .isUserData = true});
    }
    if (m_display.has(DisplayItem::Messages) && lines.empty()) {
        lines.push_back({m_translate(phrase("no direct message"))});
    }
    addFilter("NotifyMerge", node.mergeFilter, lines);
    addFilter("NotifyAlive", node.aliveFilter, lines);
    if (node.unreadPackets > 0) {
        lines.push_back({m_translate(phrase("unread packets: {0}", node.unreadPackets))});
    }
    const bool isUdpBlocked = !m_scene.network.canReach(host, host, sim::Transport::Datagram);
    if (m_display.has(DisplayItem::Links) && isUdpBlocked) {
        lines.push_back({m_translate(phrase("UDP blocked")), swim::State::Dead});
    }
    const bool isTcpBlocked = !m_scene.network.canReach(host, host, sim::Transport::Stream);
    if (m_display.has(DisplayItem::Links) && isTcpBlocked) {
        lines.push_back({m_translate(phrase("TCP blocked")), swim::State::Dead});
    }
    for (const std::string& text : describeLink(m_scene.network.hostLink(host))) {
        lines.push_back({text, swim::State::Dead});
    }
    return lines;
}

std::vector<std::string> PictureLabels::describeLink(const sim::Link& link) const {
    const sim::Link& usual = m_scene.network.defaultLink();
    std::vector<std::string> parts;
    if (m_display.has(DisplayItem::Links) && link.loss != usual.loss) {
        parts.push_back(m_translate(phrase("packet loss {0}", labelPercent(link.loss))));
    }
    if (m_display.has(DisplayItem::Links) && link.latency != usual.latency) {
        parts.push_back(
            m_translate(phrase("latency {0}", base::formatDuration(link.latency.low()))));
    }
    return parts;
}

std::string PictureLabels::summarizeLink(const sim::Link& link) const {
    return joinLabelParts(describeLink(link), ", ");
}

std::string PictureLabels::nameKind(const Packet& packet) const {
    using enum Packet::Kind;
    switch (packet.kind) {
        case Ping:
            return m_translate(phrase("ping"));
        case PingReq:
            return m_translate(phrase("ping-req for {0}", nameOf(packet.target)));
        case Ack:
            return packet.target == kNoHost
                       ? m_translate(phrase("ack"))
                       : m_translate(phrase("ack from {0}", nameOf(packet.target)));
        case Nack:
            return m_translate(phrase("nack"));
        case Gossip:
            return m_translate(phrase("gossip"));
        case Message:
            return packet.isTcp ? m_translate(phrase("message"))
                                : m_translate(phrase("message (UDP)"));
        case Connect:
            return m_translate(phrase("connect"));
        case PushPull:
            break;
    }
    return m_translate(phrase("push/pull"));
}

std::string PictureLabels::describeKind(const Packet& packet) const {
    return packet.isTcp ? m_translate(phrase("{0} (TCP)", nameKind(packet))) : nameKind(packet);
}

PictureLabels::Lines PictureLabels::describePacket(const Packet& packet) const {
    Lines lines{{packet.lostAt ? m_translate(phrase("{0}: lost", describeKind(packet)))
                               : describeKind(packet)}};
    if (packet.isRetransmission) {
        lines.push_back({m_translate(phrase("retransmitted")), swim::State::Suspect});
    }
    if (packet.kind == Packet::Kind::PushPull) {
        lines.push_back({m_translate(phrase("member list"))});
    }
    // The buddy system can repeat an update that is also piggybacked.
    std::set<HostId> subjects = m_display.subjects;
    for (const Entry& update : packet.updates) {
        if (subjects.erase(update.subject) > 0) {
            addEntry(update, lines);
        }
    }
    for (const DataRecord& record : packet.data) {
        if (isDisplayed(record)) {
            lines.push_back(describeRecord(record));
        }
    }
    if (m_display.has(DisplayItem::AckPayload) && !packet.ackPayload.empty()) {
        lines.push_back({packet.ackPayload});
    }
    if (m_display.has(DisplayItem::Keys) && packet.key != 0) {
        lines.push_back({m_translate(phrase("key {0}", packet.key))});
        const Node& receiver = m_scene.node(packet.to);
        if (receiver.hasProcess() && std::ranges::count(receiver.keys, packet.key) == 0) {
            lines.push_back(
                {m_translate(phrase("unknown to {0}", nameOf(packet.to))), swim::State::Dead});
        }
    }
    return lines;
}

bool PictureLabels::isDisplayed(const DataRecord& record) const {
    return record.version == 0 || m_display.has(DisplayItem::Data);
}

Color PictureLabels::classifyPacket(const Packet& packet) const {
    Color kind = classifyCarrier(packet.kind);
    if (packet.isTcp) {
        return kind;
    }
    for (const Entry& update : packet.updates) {
        if (m_display.subjects.contains(update.subject)) {
            kind = std::max(kind, classifyUpdate(update.state));
        }
    }
    for (const DataRecord& record : packet.data) {
        if (isDisplayed(record)) {
            kind = std::max(kind, Color::UserData);
        }
    }
    return kind;
}

std::string PictureLabels::describeStatus(HostId host) const {
    const Node& node = m_scene.node(host);
    switch (node.process) {
        case ProcessState::Killed:
            return m_translate(phrase("crashed"));
        case ProcessState::Left:
            return m_translate(phrase("stopped"));
        case ProcessState::Suspended:
            return m_translate(phrase("frozen"));
        case ProcessState::Slow:
            return m_translate(phrase("slow"));
        case ProcessState::NotStarted:
        case ProcessState::Running:
            break;
    }
    if (!node.alias.empty()) {
        return m_translate(phrase("named {0}", node.alias));
    }
    const std::vector<std::string> faults = describeLink(m_scene.network.hostLink(host));
    return isCrowded() && !faults.empty() ? faults.front() : std::string();
}

std::string PictureLabels::describeProbe(base::Instant now) const {
    if (m_display.prober == kNoHost || m_display.prober > m_scene.nodes.size()) {
        return {};
    }
    const Node& node = m_scene.node(m_display.prober);
    if (!node.probe || node.process == ProcessState::Suspended || now > node.probe->end) {
        return {};
    }
    const Probe& probe = *node.probe;
    const std::string prober = nameOf(m_display.prober);
    const std::string target = nameOf(probe.target);
    base::Phrase text = phrase("{0} probes {1}: waiting for the ack", prober, target);
    if (probe.ackedAt && now >= *probe.ackedAt) {
        text = probe.helpers > 0
                   ? phrase("{0} probes {1}: ack received after the timeout", prober, target)
                   : phrase("{0} probes {1}: ack received", prober, target);
    } else if (now == probe.end) {
        text = phrase("{0} probes {1}: no ack in time", prober, target);
    } else if (now >= probe.timeout) {
        text = probe.helpers > 0 ? phrase("{0} probes {1}: timeout, ping-req sent", prober, target)
                                 : phrase("{0} probes {1}: timeout", prober, target);
    }
    return m_translate(text);
}

bool PictureLabels::isCrowded() const {
    return m_scene.nodes.size() > SceneLayout::kMaxNodesWithValues;
}

HostId PictureLabels::findSubject() const {
    const HostId subject = m_display.subjects.empty() ? kNoHost : *m_display.subjects.begin();
    return subject <= m_scene.nodes.size() ? subject : kNoHost;
}

const Spread* PictureLabels::findMarkedSpread() const {
    const HostId subject = findSubject();
    if (subject == kNoHost || !m_scene.node(subject).spread) {
        return nullptr;
    }
    const Spread& spread = *m_scene.node(subject).spread;
    const bool showsUserData =
        m_display.has(DisplayItem::Messages) || m_display.has(DisplayItem::Data);
    const bool isMarked = spread.entry ? isCrowded() : showsUserData;
    return isMarked ? &spread : nullptr;
}

std::optional<PictureLabels::Line> PictureLabels::describeSubject() const {
    const HostId subject = findSubject();
    const Spread* spread = findMarkedSpread();
    const bool followsBroadcast = spread && !spread->entry;
    if (!isCrowded() || subject == kNoHost || followsBroadcast) {
        return std::nullopt;
    }
    // The label counts the same nodes as the caption and the chart of the spread.
    const bool includesSubject = !spread || spread->includesSubject();
    std::vector<Entry> entries;
    std::size_t total = 0;
    for (HostId host = 1; host <= m_scene.nodes.size(); ++host) {
        const Node& node = m_scene.node(host);
        if (!node.hasProcess() || (host == subject && !includesSubject)) {
            continue;
        }
        ++total;
        if (const auto entry = node.entries.find(subject); entry != node.entries.end()) {
            entries.push_back(entry->second);
        }
    }
    if (entries.empty()) {
        return Line{m_translate(phrase("not listed"))};
    }
    const swim::State worst = std::ranges::max_element(entries, {}, &Entry::state)->state;
    std::erase_if(entries, [worst](const Entry& entry) { return entry.state != worst; });
    const std::optional<double> remaining =
        measureTimer(*std::ranges::min_element(entries, {}, &Entry::deadline));
    const base::Phrase text =
        base::plural(total, "{0} in {1} of {2} list", "{0} in {1} of {2} lists",
                     sim::formatState(worst), entries.size(), total);
    return Line{m_translate(text), worst, remaining ? Mark::Timer : Mark::None,
                remaining.value_or(0)};
}

void PictureLabels::addLegend(Lines& lines) const {
    const Spread* spread = findMarkedSpread();
    if (!spread) {
        return;
    }
    const base::Phrase title = spread->entry
                                   ? phrase("Update “{0}: {1}”", nameOf(spread->entry->subject),
                                            sim::formatState(spread->entry->state))
                                   : phrase("Broadcast “{0}”", spread->text);
    const base::Phrase count =
        phrase("on {0} of {1} nodes", spread->receipts.size(), spread->nodeCount);
    lines.push_back({m_translate(title)});
    lines.push_back({.text = m_translate(count), .mark = Mark::Receipt});
}

PictureLabels::Lines PictureLabels::describeCluster() const {
    Lines lines;
    const auto count = std::ranges::count_if(m_scene.nodes, &Node::hasProcess);
    if (m_display.has(DisplayItem::Time)) {
        lines.push_back(
            {m_translate(phrase("Time: {0}", labelSeconds(m_scene.at.time_since_epoch())))});
    }
    if (isCrowded()) {
        addLegend(lines);
    }
    if (m_display.has(DisplayItem::Heartbeats)) {
        lines.push_back({m_translate(phrase("Heartbeats per second: {0}", count * (count - 1)))});
    }
    if (m_display.has(DisplayItem::Probes)) {
        lines.push_back({m_translate(phrase("Probes per second: {0}", count))});
    }
    if (m_display.has(DisplayItem::Suspicions)) {
        lines.push_back({m_translate(phrase("Arrows: failed probes"))});
    }
    if (m_display.has(DisplayItem::Sources)) {
        lines.push_back({m_translate(phrase("Arrows: deliveries"))});
    }
    if (const double loss = m_scene.network.defaultLink().loss; loss > 0) {
        lines.push_back({m_translate(phrase("Packet loss: {0}", labelPercent(loss)))});
    }
    return lines;
}

std::vector<std::string> PictureLabels::describeSettings() const {
    std::vector<std::string> lines;
    if (!m_display.settings) {
        return lines;
    }
    const GossipSettings& settings = *m_display.settings;
    const auto addLine = [&](std::string_view name, const std::string& value) {
        lines.push_back(m_translate(phrase("{0}: {1}", name, value)));
    };
    if (settings.interval > base::Duration()) {
        addLine("GossipNodes", std::to_string(settings.nodes));
        addLine("GossipInterval",
                m_translate(phrase("{0} ms", settings.interval / std::chrono::milliseconds(1))));
    }
    addLine("RetransmitMult", std::to_string(settings.retransmitMult));
    return lines;
}

std::string PictureLabels::summarizeNode(HostId host) const {
    return joinLabelLines(joinLabelParts({m_scene.node(host).name, describeStatus(host)}, " "),
                          describeNode(host));
}

std::string PictureLabels::summarizePacket(const Packet& packet) const {
    return joinLabelLines(
        m_translate(phrase("From {0} to {1}", nameOf(packet.from), nameOf(packet.to))),
        describePacket(packet));
}

std::string PictureLabels::summarizePicture() const {
    std::vector<std::string> parts;
    for (const Line& line : describeCluster()) {
        parts.push_back(line.text);
    }
    for (HostId host = 1; host <= m_scene.nodes.size() && !isCrowded(); ++host) {
        parts.push_back(summarizeNode(host));
    }
    if (const std::optional<Line> line = describeSubject()) {
        parts.push_back(joinLabelLines(nameOf(findSubject()), {*line}));
    }
    for (const std::uint64_t id : m_scene.focus) {
        parts.push_back(summarizePacket(*m_scene.findPacket(id)));
    }
    parts.push_back(describeProbe(m_scene.at));
    return joinLabelParts(parts, "; ");
}

}  // namespace swimscope::lab
