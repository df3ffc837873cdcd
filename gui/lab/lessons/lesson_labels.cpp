#include "gui/lab/lessons/lesson_labels.h"

#include <QLocale>
#include <algorithm>

#include "gui/models/common/text_format.h"

namespace swimscope::gui {

using DisplayItem = sim::LessonDisplay::Item;

QString LessonLabels::nameOf(sim::HostId host) const {
    if (host == sim::kNoHost || host > m_scene.nodes.size()) {
        return {};
    }
    const sim::LessonNode& node = m_scene.nodes[host - 1];
    return QString::fromStdString(node.alias.empty() ? node.name
                                                     : node.alias + " (" + node.name + ")");
}

void LessonLabels::addEntry(const sim::LessonEntry& entry, QList<Line>& lines) const {
    lines << Line{tr("%1: %2").arg(nameOf(entry.subject), TextFormat::stateLabel(entry.state)),
                  entry.state};
    if (m_display.has(DisplayItem::Incarnation)) {
        lines << Line{tr("incarnation %1").arg(entry.incarnation), entry.state};
    }
    if (m_display.has(DisplayItem::Timer) && entry.deadline) {
        lines << Line{
            tr("timer: %1 s").arg(base::toSeconds(*entry.deadline - m_scene.at), 0, 'f', 1),
            entry.state};
    }
    if (m_display.has(DisplayItem::Meta) && !entry.meta.empty()) {
        lines << Line{QString::fromStdString(entry.meta), entry.state};
    }
}

QList<LessonLabels::Line> LessonLabels::describeNode(const sim::LessonNode& node) const {
    QList<Line> lines;
    if (node.entries.empty() || isCrowded()) {
        return lines;
    }
    for (sim::HostId host = 1; host <= m_scene.nodes.size(); ++host) {
        const auto entry = node.entries.find(host);
        const bool isSubject = m_display.subjects.contains(host);
        if (entry != node.entries.end() && (isSubject || m_display.has(DisplayItem::Lists))) {
            addEntry(entry->second, lines);
        } else if (isSubject) {
            lines << Line{tr("%1: not listed").arg(nameOf(host))};
        }
    }
    if (m_display.has(DisplayItem::Health)) {
        lines << Line{tr("health score %1").arg(node.health),
                      node.health > 0 ? std::optional(swim::State::Suspect) : std::nullopt};
    }
    if (m_display.has(DisplayItem::Keys)) {
        for (const std::uint32_t key : node.keys.installed) {
            lines << Line{
                (key == node.keys.primary ? tr("key %1 (primary)") : tr("key %1")).arg(key)};
        }
    }
    if (!m_display.has(DisplayItem::Data)) {
        return lines;
    }
    for (const auto& [pair, transmissions] : node.data) {
        lines << Line{QString::fromStdString(pair), swim::State::Alive};
        if (m_display.has(DisplayItem::Queue)) {
            lines << Line{transmissions > 0 ? tr("transmissions left: %1").arg(transmissions)
                                            : tr("queue empty")};
        }
    }
    if (node.data.empty()) {
        lines << Line{tr("no data")};
    }
    return lines;
}

QString LessonLabels::describeKind(const sim::LessonPacket& packet) const {
    using enum sim::LessonPacket::Kind;
    switch (packet.kind) {
        case Ping:
            return tr("ping");
        case PingReq:
            return tr("ping-req for %1").arg(nameOf(packet.target));
        case Ack:
            return tr("ack");
        case Nack:
            return tr("nack");
        case Gossip:
            return tr("gossip");
        case Message:
            return packet.isTcp ? tr("message") : tr("message (UDP)");
        case PushPull:
            break;
    }
    return tr("push/pull");
}

QList<LessonLabels::Line> LessonLabels::describePacket(const sim::LessonPacket& packet) const {
    const QString kind =
        packet.isTcp ? tr("%1 (TCP)").arg(describeKind(packet)) : describeKind(packet);
    QList<Line> lines{{packet.isLost ? tr("%1 (lost)").arg(kind) : kind}};
    if (packet.kind == sim::LessonPacket::Kind::PushPull) {
        lines << Line{tr("member list")};
    }
    // The buddy system can repeat an update that is also piggybacked.
    std::set<sim::HostId> subjects = m_display.subjects;
    for (const sim::LessonEntry& update : packet.updates) {
        if (subjects.erase(update.subject) > 0) {
            addEntry(update, lines);
        }
    }
    if (m_display.has(DisplayItem::Data)) {
        for (const std::string& pair : packet.data) {
            lines << Line{QString::fromStdString(pair), swim::State::Alive};
        }
    }
    if (m_display.has(DisplayItem::AckPayload)) {
        lines << Line{QString::fromStdString(packet.ackPayload)};
    }
    if (m_display.has(DisplayItem::Keys)) {
        lines << Line{tr("key %1").arg(packet.key)};
        if (std::ranges::count(m_scene.nodes.at(packet.to - 1).keys.installed, packet.key) == 0) {
            lines << Line{tr("unknown to %1").arg(nameOf(packet.to)), swim::State::Dead};
        }
    }
    return lines;
}

QString LessonLabels::describeStatus(const sim::LessonNode& node) {
    switch (node.status) {
        case sim::HostStatus::Killed:
            return tr("crashed");
        case sim::HostStatus::Left:
            return tr("stopped");
        case sim::HostStatus::Paused:
            return tr("suspended");
        case sim::HostStatus::Slow:
            return tr("slow");
        case sim::HostStatus::NotStarted:
        case sim::HostStatus::Running:
        case sim::HostStatus::Isolated:
            break;
    }
    return node.alias.empty() ? QString() : tr("named %1").arg(QString::fromStdString(node.alias));
}

bool LessonLabels::isInformed(const sim::LessonNode& node) const {
    return isCrowded() && !m_display.subjects.empty() &&
           node.entries.contains(*m_display.subjects.begin());
}

QStringList LessonLabels::describeCluster() const {
    QStringList lines;
    const std::size_t count = m_scene.nodes.size();
    if (m_display.has(DisplayItem::Time)) {
        lines << tr("Time: %1 s").arg(base::toSeconds(m_scene.at.time_since_epoch()), 0, 'f', 1);
    }
    if (isCrowded() && !m_display.subjects.empty()) {
        const auto informed =
            std::ranges::count_if(m_scene.nodes, [this](auto& node) { return isInformed(node); });
        lines << tr("%1 of %2 nodes list %3")
                     .arg(informed)
                     .arg(count)
                     .arg(nameOf(*m_display.subjects.begin()));
    }
    if (m_display.has(DisplayItem::Heartbeats)) {
        lines << tr("Heartbeats per second: %1").arg(count * (count - 1));
    }
    if (m_display.has(DisplayItem::Probes)) {
        lines << tr("Probes per second: %1").arg(count);
    }
    if (m_display.has(DisplayItem::Suspicions)) {
        lines << tr("Arrows: failed probes");
    }
    if (const auto& link = m_scene.links.defaultLink; link && link->loss > 0) {
        lines << tr("Packet loss: %1%").arg(100 * link->loss);
    }
    return lines;
}

QString LessonLabels::describePicture() const {
    QStringList parts = describeCluster();
    const auto add = [&parts](const QString& title, const QList<Line>& lines) {
        QStringList texts{title.trimmed()};
        for (const Line& line : lines) {
            texts << line.text;
        }
        parts << texts.join(QLatin1String(", "));
    };
    for (const sim::LessonNode& node : m_scene.nodes) {
        if (!isCrowded() && !node.name.empty()) {
            add(QString::fromStdString(node.name + " ") + describeStatus(node), describeNode(node));
        }
    }
    if (const auto& packet = m_scene.focus) {
        add(tr("From %1 to %2").arg(nameOf(packet->from), nameOf(packet->to)),
            describePacket(*packet));
    }
    return parts.join(QLatin1String("; "));
}

}  // namespace swimscope::gui
