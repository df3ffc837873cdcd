#include "gui/lab/simulation/action_text.h"

#include "engine/sim/script/fault_text.h"
#include "gui/lab/picture/scene_labels.h"
#include "gui/models/common/text_format.h"

namespace swimscope::gui {

/// Returns an empty string for a fault without words of its own.
struct ActionText::Writer {
    const lab::Scene& scene;

    QString name(lab::HostId host) const {
        const bool exists = host != lab::kNoHost && host <= scene.nodes.size();
        return exists ? QString::fromStdString(scene.node(host).name)
                      : QStringLiteral("n%1").arg(host);
    }
    static QString text(const base::Bytes& bytes) {
        return QString::fromStdString(std::string(base::asText(bytes)));
    }

    QString operator()(const sim::Kill& fault) const {
        return ActionText::tr("Kill %1").arg(name(fault.host));
    }
    QString operator()(const sim::LeaveGracefully& fault) const {
        return ActionText::tr("Make %1 leave").arg(name(fault.host));
    }
    QString operator()(const sim::Restart& fault) const {
        if (!fault.nodeName.empty()) {
            return ActionText::tr("Restart %1 with the name %2")
                .arg(name(fault.host), QString::fromStdString(fault.nodeName));
        }
        return (fault.newAddress ? ActionText::tr("Restart %1 at a new address")
                                 : ActionText::tr("Restart %1"))
            .arg(name(fault.host));
    }
    QString operator()(const sim::Pause& fault) const {
        return ActionText::tr("Suspend %1").arg(name(fault.host));
    }
    QString operator()(const sim::Resume& fault) const {
        return ActionText::tr("Resume %1").arg(name(fault.host));
    }
    QString operator()(const sim::Slow& fault) const {
        if (fault.delay == sim::Latency()) {
            return ActionText::tr("Restore the speed of %1").arg(name(fault.host));
        }
        return ActionText::tr("Slow %1 down by %2")
            .arg(name(fault.host), SceneLabels::formatSeconds(fault.delay.low()));
    }
    QString operator()(const sim::AddHost&) const { return ActionText::tr("Add a node"); }
    QString operator()(const sim::JoinHosts& fault) const {
        if (fault.seeds.size() != 1) {
            return {};
        }
        return ActionText::tr("Join %1 through %2")
            .arg(name(fault.host), name(fault.seeds.front()));
    }
    QString operator()(const sim::Cut& fault) const {
        return ActionText::tr("Cut link %1–%2").arg(name(fault.from), name(fault.to));
    }
    QString operator()(const sim::RestoreLink& fault) const {
        return ActionText::tr("Restore link %1–%2").arg(name(fault.from), name(fault.to));
    }
    QString operator()(const sim::Partition& fault) const {
        const std::vector<lab::HostId>& group = fault.groups.back();
        QStringList names;
        for (const lab::HostId host : group) {
            names << name(host);
        }
        if (group.size() > 3 && group.back() - group.front() + 1 == group.size()) {
            names = QStringList{names.first() + QStringLiteral("–") + names.last()};
        }
        return ActionText::tr("Partition %1 from the rest").arg(TextFormat::joinList(names));
    }
    QString operator()(const sim::Heal&) const { return ActionText::tr("Heal"); }
    QString operator()(const sim::SetLoss& fault) const {
        const QString share = SceneLabels::formatPercent(fault.probability);
        if (fault.links.from == lab::kNoHost) {
            return ActionText::tr("Set packet loss to %1").arg(share);
        }
        return ActionText::tr("Set packet loss of %1 to %2").arg(nameLinks(fault.links), share);
    }
    QString operator()(const sim::SetLatency& fault) const {
        const QString latency = SceneLabels::formatLatency(fault.latency);
        if (fault.links.from == lab::kNoHost) {
            return ActionText::tr("Set latency to %1").arg(latency);
        }
        return ActionText::tr("Set latency of %1 to %2").arg(nameLinks(fault.links), latency);
    }
    QString operator()(const sim::DropPacket&) const { return ActionText::tr("Drop the packet"); }
    QString operator()(const sim::BroadcastText& fault) const {
        return ActionText::tr("Broadcast “%1” from %2").arg(text(fault.bytes), name(fault.host));
    }
    QString operator()(const sim::SendText& fault) const {
        const QString pattern = fault.reliable ? ActionText::tr("Send “%1” from %2 to %3 over TCP")
                                               : ActionText::tr("Send “%1” from %2 to %3 over UDP");
        return pattern.arg(text(fault.bytes), name(fault.host), name(fault.to));
    }
    QString operator()(const sim::SetMeta& fault) const {
        return ActionText::tr("Set metadata of %1 to “%2”").arg(name(fault.host), text(fault.meta));
    }
    template <typename Other>
    QString operator()(const Other&) const {
        return {};
    }

    QString nameLinks(const sim::LinkSelector& links) const {
        return links.to == lab::kNoHost ? name(links.from)
                                        : name(links.from) + QStringLiteral("–") + name(links.to);
    }
};

QString ActionText::describe(const sim::Fault& fault, const lab::Scene& scene) {
    const Writer writer{scene};
    QString text = std::visit(writer, fault);
    if (!text.isEmpty()) {
        return text;
    }
    return QString::fromStdString(sim::formatFault(
        fault, [&writer](lab::HostId host) { return writer.name(host).toStdString(); }));
}

}  // namespace swimscope::gui
