#include "gui/lab/map/map_text.h"

#include <QLocale>
#include <QStringList>
#include <algorithm>
#include <array>

#include "gui/lab/map/painting/key_badges.h"
#include "gui/lab/map/painting/message_glyph.h"
#include "gui/lab/panels/fault_formatter.h"
#include "gui/lab/timeline/time_text.h"
#include "gui/models/common/engine_text.h"
#include "gui/models/common/text_format.h"

namespace swimscope::gui {

namespace {

constexpr int kMaxParts = 6;
constexpr int kMaxFields = 5;

std::optional<base::Instant> findKillTime(const sim::LabFrame& frame, sim::HostId host) {
    if (frame.marks == nullptr) {
        return std::nullopt;
    }
    const auto& marks = *frame.marks;
    const auto found =
        std::find_if(marks.rbegin(), marks.rend(), [&](const sim::TimelineMark& mark) {
            return mark.host == host && mark.kind == sim::TimelineMarkKind::Killed &&
                   mark.at <= frame.now;
        });
    return found == marks.rend() ? std::nullopt : std::optional(found->at);
}

bool isProcessAlive(const sim::LabNode& node) {
    return node.truth == sim::HostStatus::Running || node.truth == sim::HostStatus::Slow ||
           node.truth == sim::HostStatus::Paused || node.truth == sim::HostStatus::Isolated;
}

}  // namespace

QString MapText::actualStateName(sim::HostStatus state) {
    switch (state) {
        case sim::HostStatus::NotStarted:
            return tr("not started");
        case sim::HostStatus::Running:
            return tr("running");
        case sim::HostStatus::Killed:
            return tr("killed");
        case sim::HostStatus::Paused:
            return tr("suspended");
        case sim::HostStatus::Slow:
            return tr("slow");
        case sim::HostStatus::Left:
            return tr("exited");
        case sim::HostStatus::Isolated:
            break;
    }
    return tr("isolated");
}

QString MapText::formatCountdown(const MapScene& scene, int index) {
    const sim::LabSuspicion* suspicion = visibleSuspicion(scene, index);
    return suspicion == nullptr
               ? QString()
               : tr("dead in %1")
                     .arg(TimeText::formatDuration(suspicion->deadline - scene.model.frame().now));
}

QString MapText::nodeSubtitle(const MapScene& scene, int index) {
    const sim::LabNode& node = scene.node(index);
    QStringList parts;
    if (node.id == scene.model.frame().viewpoint) {
        parts << tr("viewpoint");
    }
    if (node.external) {
        parts << tr("external");
    }
    if (node.truth == sim::HostStatus::Killed) {
        const auto at = findKillTime(scene.model.frame(), node.id);
        parts << (at ? tr("killed at %1").arg(TimeText::formatDuration(at->time_since_epoch()))
                     : actualStateName(node.truth));
    } else if (node.truth != sim::HostStatus::Running) {
        parts << actualStateName(node.truth);
    }
    return TextFormat::joinList(parts);
}

QString MapText::describeKeyring(const sim::LabFrame& frame, const sim::LabNode& node) {
    if (node.keys.installed.empty() || !hasMultipleKeys(frame)) {
        return {};
    }
    const QString written = QString::number(node.keys.primary);
    QStringList read;
    for (const std::uint32_t key : node.keys.installed) {
        read << QString::number(key);
    }
    if (read.size() == 1) {
        return tr("key %1 is primary, no other keys installed").arg(written);
    }
    const QString last = read.takeLast();
    return tr("key %1 is primary, keys %2 and %3 installed")
        .arg(written, TextFormat::joinList(read), last);
}

QString MapText::describeNode(const MapScene& scene, int index) {
    const sim::LabNode& node = scene.node(index);
    QStringList parts{scene.model.nodeName(node.id)};
    parts << TextFormat::stateLabel(scene.model.displayState(node));
    if (node.truth != sim::HostStatus::Running) {
        parts << tr("actual state: %1").arg(actualStateName(node.truth));
    }
    if (node.id == scene.model.frame().viewpoint) {
        parts << tr("viewpoint");
    }
    if (const QString left = formatCountdown(scene, index); !left.isEmpty()) {
        parts << left;
    }
    if (const QString keyText = describeKeyring(scene.model.frame(), node); !keyText.isEmpty()) {
        parts << keyText;
    }
    if (const QString links = FaultFormatter::formatNodeLinkFaults(scene.model, node.id);
        !links.isEmpty()) {
        parts << links;
    }
    return TextFormat::joinList(parts);
}

QString MapText::describeMessage(const MapScene& scene, const sim::LabMessage& message) {
    const LabModel& model = scene.model;
    QStringList lines;
    lines << tr("%1: %2 \u2192 %3, %4")
                 .arg(messageKindLabel(message.kind), model.nodeName(message.from),
                      model.nodeName(message.to), TextFormat::byteSize(message.size));
    lines << tr("Sent at %1, latency %2 ms")
                 .arg(TimeText::formatDuration(message.sent.time_since_epoch()),
                      QLocale().toString(base::toMilliseconds(message.arrival - message.sent), 'f',
                                         1));
    const auto& inspection = model.frame().inspection;
    if (inspection == nullptr || message.serial == 0 || inspection->serial != message.serial) {
        return lines.join(QLatin1Char('\n'));
    }
    for (std::size_t i = 0; i < inspection->parts.size() && i < kMaxParts; ++i) {
        const sim::DecodedMessage& part = inspection->parts[i];
        QStringList fields;
        for (std::size_t f = 0; f < part.fields.size() && f < kMaxFields; ++f) {
            const auto& [name, value] = part.fields[f];
            fields << translatePhrase(name) + QLatin1Char(' ') + translatePhrase(value);
        }
        lines << QStringLiteral("\u2022 %1: %2")
                     .arg(translatePhrase(part.kind), fields.join(QStringLiteral(", ")));
    }
    return lines.join(QLatin1Char('\n'));
}

QList<MapText::CounterCaption> MapText::counterCaptions(const MapScene& scene) {
    const sim::LabFrame& frame = scene.model.frame();
    const sim::HostId subject = scene.model.currentHost();
    QList<CounterCaption> lines;
    if (const sim::LabDissemination* gossip = scene.trackedGossip()) {
        lines << CounterCaption{
            tr("Update received by:"),
            tr("%1 of %2")
                .arg(QLocale().toString(gossip->informed), QLocale().toString(gossip->members)),
            std::nullopt};
    }
    if (scene.tally.suspectCount() + scene.tally.deadCount() == 0) {
        return lines;
    }
    int peers = 0;
    for (const sim::LabNode& node : frame.nodes) {
        peers += node.id != subject && isProcessAlive(node) ? 1 : 0;
    }
    const auto add = [&](const QString& parts, int count, swim::State state) {
        if (count > 0) {
            const QLocale locale;
            lines << CounterCaption{
                parts,
                tr("%1 of %2").arg(locale.toString(count), locale.toString(std::max(peers, count))),
                state};
        }
    };
    add(tr("Suspected by:"), scene.tally.suspectCount(), swim::State::Suspect);
    add(tr("Marked dead by:"), scene.tally.deadCount(), swim::State::Dead);
    return lines;
}

QString MapText::summary(const MapScene& scene) {
    std::array<int, kMemberStates.size()> counts{};
    for (int i = 0; i < scene.count(); ++i) {
        ++counts[static_cast<std::size_t>(scene.nodeStyle(i).shape)];
    }
    const QString nodes =
        tr("%1 nodes: %2 alive, %3 suspect, %4 dead, %5 left, %6 disputed, %7 unknown")
            .arg(scene.count())
            .arg(counts[0])
            .arg(counts[1])
            .arg(counts[2])
            .arg(counts[3])
            .arg(counts[4])
            .arg(counts[5]);
    const QStringList links = FaultFormatter::formatActiveFaults(scene.model);
    return (QStringList{nodes} + links).join(tr("; "));
}

}  // namespace swimscope::gui
