#include "gui/lab/panels/fault_formatter.h"

#include <QLocale>
#include <QStringList>
#include <map>

#include "gui/models/common/text_format.h"
#include "gui/models/lab/lab_model.h"

namespace swimscope::gui {

namespace {

constexpr int kMaxNames = 3;

QString formatPercent(double value) {
    return QLocale().toString(value * 100, 'g', 3);
}

QString formatLoss(double probability) {
    return probability > 0 ? FaultFormatter::tr("%1% packet loss").arg(formatPercent(probability))
                           : FaultFormatter::tr("no packet loss");
}

QString formatDuplication(double probability) {
    return probability > 0 ? FaultFormatter::tr("%1% duplication").arg(formatPercent(probability))
                           : FaultFormatter::tr("no duplication");
}

QString formatReordering(double probability) {
    return probability > 0 ? FaultFormatter::tr("%1% reordering").arg(formatPercent(probability))
                           : FaultFormatter::tr("no reordering");
}

QString formatMtu(std::uint64_t bytes) {
    return bytes > 0 ? FaultFormatter::tr("MTU %1 bytes").arg(bytes)
                     : FaultFormatter::tr("no MTU limit");
}

QString formatRateLimit(std::uint64_t bytesPerSecond) {
    return bytesPerSecond > 0 ? FaultFormatter::tr("rate limit %1 B/s").arg(bytesPerSecond)
                              : FaultFormatter::tr("no rate limit");
}

/// Formats the sizes of the partition groups, largest first, for example "12 | 8".
QString formatGroupSizes(const std::vector<std::uint32_t>& sides) {
    std::map<std::uint32_t, int> counts;
    for (const std::uint32_t side : sides) {
        ++counts[side];
    }
    QList<int> sizes;
    for (const auto& [side, count] : counts) {
        sizes << count;
    }
    std::sort(sizes.rbegin(), sizes.rend());
    QStringList parts;
    for (const int size : sizes) {
        parts << QLocale().toString(size);
    }
    return parts.join(QStringLiteral(" | "));
}

sim::Link initialLink(const LabModel& model) {
    const auto& script = model.frame().script;
    return script == nullptr ? sim::Link{} : script->cluster.link;
}

/// Visitor that returns the description of a single fault.
class FaultTextVisitor {
    Q_DECLARE_TR_FUNCTIONS(FaultFormatter)

public:
    explicit FaultTextVisitor(const LabModel& model) : m_model(model) {}

    QString operator()(const sim::Kill& fault) const {
        return tr("%1 killed").arg(name(fault.host));
    }
    QString operator()(const sim::Pause& fault) const {
        return tr("%1 suspended").arg(name(fault.host));
    }
    QString operator()(const sim::Resume& fault) const {
        return tr("%1 resumed").arg(name(fault.host));
    }
    QString operator()(const sim::Restart& fault) const {
        return fault.newAddress ? tr("%1 restarted with a new address").arg(name(fault.host))
                                : tr("%1 restarted").arg(name(fault.host));
    }
    QString operator()(const sim::LeaveGracefully& fault) const {
        return tr("%1 left gracefully").arg(name(fault.host));
    }
    QString operator()(const sim::Block& fault) const {
        if (fault.rejectLocally) {
            return prefixWithLinkScope(fault.links, fault.enabled ? tr("outbound traffic blocked")
                                                                  : tr("outbound traffic allowed"));
        }
        const bool datagrams = fault.transport == sim::Transport::Datagram;
        if (datagrams) {
            return prefixWithLinkScope(fault.links,
                                       fault.enabled ? tr("UDP blocked") : tr("UDP allowed"));
        }
        return prefixWithLinkScope(fault.links,
                                   fault.enabled ? tr("TCP blocked") : tr("TCP allowed"));
    }
    QString operator()(const sim::Disable& fault) const {
        switch (fault.subsystem) {
            case sim::Disable::Subsystem::Tcp:
                return tr("file descriptors exhausted on %1").arg(name(fault.host));
            case sim::Disable::Subsystem::Gossip:
                return tr("gossip stalled on %1").arg(name(fault.host));
            case sim::Disable::Subsystem::None:
                break;
        }
        return tr("partial failure cleared on %1").arg(name(fault.host));
    }
    QString operator()(const sim::Slow& fault) const {
        const bool slow =
            fault.delay.low() > base::Duration{} || fault.delay.high() > base::Duration{};
        return slow ? tr("%1 slowed down").arg(name(fault.host))
                    : tr("%1 restored to normal speed").arg(name(fault.host));
    }
    QString operator()(const sim::Stutter& fault) const {
        return fault.blocked > base::Duration{}
                   ? tr("periodic stalls started on %1").arg(name(fault.host))
                   : tr("periodic stalls stopped on %1").arg(name(fault.host));
    }
    QString operator()(const sim::Stall& fault) const {
        return fault.paused > base::Duration{}
                   ? tr("periodic stalls started on %1").arg(name(fault.host))
                   : tr("periodic stalls stopped on %1").arg(name(fault.host));
    }
    QString operator()(const sim::Cut& fault) const {
        return (fault.oneWay ? tr("link cut from %1 to %2 (one-way)")
                             : tr("link cut between %1 and %2"))
            .arg(name(fault.from), name(fault.to));
    }
    QString operator()(const sim::RestoreLink& fault) const {
        return tr("link restored between %1 and %2").arg(name(fault.from), name(fault.to));
    }
    QString operator()(const sim::Partition& fault) const {
        return fault.groups.empty() ? tr("partition removed") : tr("partition created");
    }
    QString operator()(const sim::Heal&) const { return tr("network and nodes healed"); }
    QString operator()(const sim::SetLoss& fault) const {
        return prefixWithLinkScope(fault.links, formatLoss(fault.probability));
    }
    QString operator()(const sim::SetLatency& fault) const {
        return prefixWithLinkScope(fault.links, tr("latency changed"));
    }
    QString operator()(const sim::SetDuplicate& fault) const {
        return prefixWithLinkScope(fault.links, formatDuplication(fault.probability));
    }
    QString operator()(const sim::SetReorder& fault) const {
        return prefixWithLinkScope(fault.links, formatReordering(fault.probability));
    }
    QString operator()(const sim::SetMtu& fault) const {
        return prefixWithLinkScope(fault.links, formatMtu(fault.bytes));
    }
    QString operator()(const sim::SetRateLimit& fault) const {
        return prefixWithLinkScope(fault.links, formatRateLimit(fault.bytesPerSecond));
    }
    QString operator()(const sim::AddHost& fault) const {
        const QString name = TextFormat::escapeForDisplay(fault.name);
        return name.isEmpty() ? tr("node added") : tr("%1 added").arg(name);
    }
    QString operator()(const sim::JoinHosts& fault) const {
        return tr("join started by %1").arg(name(fault.host));
    }
    QString operator()(const sim::BroadcastText& fault) const {
        return tr("broadcast from %1: %2")
            .arg(name(fault.host), TextFormat::preview(fault.bytes, kMaxPreviewLength));
    }
    QString operator()(const sim::SendText& fault) const {
        return tr("message sent from %1 to %2").arg(name(fault.host), name(fault.to));
    }
    QString operator()(const sim::SetMeta& fault) const {
        return tr("metadata changed on %1").arg(name(fault.host));
    }
    QString operator()(const sim::RotateKey& fault) const {
        switch (fault.step) {
            case sim::RotateKey::Step::Add:
                return tr("key installed on %1").arg(name(fault.host));
            case sim::RotateKey::Step::Use:
                return tr("primary key changed on %1").arg(name(fault.host));
            case sim::RotateKey::Step::Remove:
                break;
        }
        return tr("key removed from %1").arg(name(fault.host));
    }

private:
    static constexpr int kMaxPreviewLength = 40;

    /// Returns the node's name, or its number if the node has not been added yet.
    QString name(sim::HostId host) const {
        const QString name = m_model.nodeName(host);
        return name.isEmpty() ? tr("node %1").arg(host) : name;
    }
    QString prefixWithLinkScope(const sim::LinkSelector& where, const QString& text) const {
        if (where.from == sim::kNoHost) {
            return tr("all links: %1").arg(text);
        }
        return where.to == sim::kNoHost
                   ? tr("all links of %1: %2").arg(name(where.from), text)
                   : tr("link between %1 and %2: %3").arg(name(where.from), name(where.to), text);
    }

    const LabModel& m_model;
};

}  // namespace

QString FaultFormatter::formatFault(const LabModel& model, const sim::Fault& fault) {
    return std::visit(FaultTextVisitor(model), fault);
}

QString FaultFormatter::formatAction(const LabModel& model, const sim::LabAction& action) {
    if (const auto* delay = std::get_if<sim::DelayMessage>(&action)) {
        return tr("message delayed by %1 ms")
            .arg(QLocale().toString(base::toMilliseconds(delay->delay), 'f', 0));
    }
    const auto* done = std::get_if<sim::Fault>(&action);
    return done != nullptr ? formatFault(model, *done) : tr("message dropped");
}

QString FaultFormatter::formatActionsAt(const LabModel& model, base::Instant at) {
    const sim::LabFrame& frame = model.frame();
    QStringList done;
    if (frame.branches != nullptr && frame.branch > 0 && frame.branch <= frame.branches->size()) {
        for (const sim::RecordedAction& placed : (*frame.branches)[frame.branch - 1].actions) {
            if (placed.position.at == at) {
                done << formatAction(model, placed.action);
            }
        }
    }
    if (frame.script != nullptr) {
        for (const sim::ScriptEntry& entry : frame.script->entries) {
            const auto* played = std::get_if<sim::Fault>(&entry.content);
            if (played != nullptr && entry.at == at) {
                done << formatFault(model, *played);
            }
        }
    }
    if (done.size() > kMaxNames) {
        const auto more = static_cast<int>(done.size()) - kMaxNames;
        done.resize(kMaxNames);
        done << tr("and %n more", nullptr, more);
    }
    return done.join(tr("; "));
}

QString FaultFormatter::formatLatency(const sim::Latency& latency) {
    const auto text = [](base::Duration duration) {
        return QLocale().toString(base::toMilliseconds(duration), 'g', 4);
    };
    if (latency.shape() == sim::Latency::Shape::Uniform) {
        return tr("latency %1 to %2 ms").arg(text(latency.low()), text(latency.high()));
    }
    return tr("latency %1 ms").arg(text(latency.low()));
}

QString FaultFormatter::formatLinkChanges(const sim::Link& link, const sim::Link& before) {
    QStringList parts;
    if (link.loss != before.loss) {
        parts << formatLoss(link.loss);
    }
    if (!(link.latency == before.latency)) {
        parts << formatLatency(link.latency);
    }
    if (link.duplicate != before.duplicate) {
        parts << formatDuplication(link.duplicate);
    }
    if (link.reorder != before.reorder) {
        parts << formatReordering(link.reorder);
    }
    if (link.mtu != before.mtu) {
        parts << formatMtu(link.mtu);
    }
    if (link.rateLimit != before.rateLimit) {
        parts << formatRateLimit(link.rateLimit);
    }
    return TextFormat::joinList(parts);
}

QStringList FaultFormatter::formatActiveFaults(const LabModel& model) {
    const sim::LabLinks& links = *model.frame().links;
    QStringList lines;
    if (!links.groups.empty()) {
        lines << tr("partition: %1").arg(formatGroupSizes(links.groups));
    }
    if (links.defaultLink) {
        const QString parts = formatLinkChanges(*links.defaultLink, initialLink(model));
        if (!parts.isEmpty()) {
            lines << tr("all links: %1").arg(parts);
        }
    }
    if (links.cutCount > 0) {
        lines << tr("%n link(s) cut", nullptr, static_cast<int>(links.cutCount));
    }
    const auto modified = static_cast<int>(links.hostLinks.size() + links.pairLinks.size());
    if (modified > 0) {
        lines << tr("%n link override(s)", nullptr, modified);
    }
    return lines;
}

QString FaultFormatter::formatNodeLinkFaults(const LabModel& model, sim::HostId host) {
    const sim::LabLinks& links = *model.frame().links;
    QStringList cutPeers;
    QStringList parts;
    int more = 0;
    for (const sim::LabLinks::Cut& cut : links.cuts) {
        if (cut.from != host && cut.to != host) {
            continue;
        }
        const QString other = model.nodeName(cut.from == host ? cut.to : cut.from);
        if (cutPeers.size() + parts.size() >= kMaxNames) {
            ++more;
        } else if (!cut.oneWay) {
            cutPeers << other;
        } else {
            parts << (cut.from == host ? tr("traffic to %1 blocked").arg(other)
                                       : tr("traffic from %1 blocked").arg(other));
        }
    }
    if (!cutPeers.isEmpty()) {
        parts.prepend(tr("cut off from %1").arg(TextFormat::joinList(cutPeers)));
    }
    if (more > 0) {
        parts << tr("and %n more", nullptr, more);
    }
    const sim::Link defaultLink = links.defaultLink.value_or(initialLink(model));
    if (const sim::Link* hostLink = links.findHostLink(host)) {
        parts << formatLinkChanges(*hostLink, defaultLink);
    }
    for (const auto& [pair, link] : links.pairLinks) {
        // Both directions of a link are always set together, so list only the outgoing one.
        if (pair.first == host) {
            parts << tr("to %1: %2")
                         .arg(model.nodeName(pair.second),
                              FaultFormatter::formatLinkChanges(link, defaultLink));
        }
    }
    parts.removeAll(QString());
    return parts.join(tr("; "));
}

}  // namespace swimscope::gui
