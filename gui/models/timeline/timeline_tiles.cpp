#include "gui/models/timeline/timeline_tiles.h"

#include <QLocale>
#include <QStringList>
#include <algorithm>

#include "engine/diagnosis/headline.h"
#include "gui/models/common/text_format.h"

namespace swimscope::gui {
namespace {

constexpr std::size_t kMaxListedGroups = 4;
/// Older RTTs do not describe the cluster at the cursor.
constexpr std::chrono::minutes kMaxTileRttAge{1};

QString formatShare(std::size_t part, std::size_t total) {
    return QStringLiteral("%1 / %2").arg(TextFormat::number(static_cast<qint64>(part)),
                                         TextFormat::number(static_cast<qint64>(total)));
}

QString formatTileRtt(base::Duration rtt) {
    const double milliseconds = std::chrono::duration<double, std::milli>(rtt).count();
    return QLocale().toString(milliseconds, 'f', milliseconds < 100 ? 1 : 0);
}

/// Returns the severity of a tile whose value shows a problem. It never differs from the status.
diagnosis::Severity problemSeverity(const diagnosis::ClusterStatus& status) {
    if (status.headline.health == diagnosis::Health::Critical) {
        return diagnosis::Severity::Critical;
    }
    return status.headline.isAlarm() ? diagnosis::Severity::Warning : diagnosis::Severity::Info;
}

}  // namespace

TimelineTile TimelineTiles::nodes(const diagnosis::ClusterStatus& status) {
    TimelineTile tile{tr("Nodes alive"), TextFormat::placeholder()};
    if (status.connectionLostSince) {
        tile.detail = tr("connection lost");
        return tile;
    }
    const diagnosis::VerdictCounts& counts = status.counts;
    tile.value = formatShare(counts.alive, counts.total());
    if (counts.disputed > 0 && counts.alive == 0) {
        // A tie in a partition disputes every node, so a count of 0 would suggest a total outage.
        tile.title = tr("Nodes responding");
        tile.value = formatShare(diagnosis::countResponses(status).responding, counts.total());
    } else if (counts.disputed > 0) {
        tile.title = tr("Nodes alive and undisputed");
    }
    if (counts.dead + counts.suspect + counts.disputed > 0) {
        tile.severity = problemSeverity(status);
    }
    if (counts.dead == 1 && counts.alive + 1 == counts.total()) {
        for (const diagnosis::MemberStatus& member : status.members) {
            if (member.nodeVerdict().state() == MemberState::Dead) {
                tile.node = NodeName::fromOptionalField(member.name());
            }
        }
        tile.detail = tr("%1 is down").arg(escapeOrEmpty(tile.node));
        return tile;
    }
    QStringList others;
    for (const MemberState state : kMemberStates) {
        if (state != MemberState::Alive && counts.of(state) > 0) {
            others << tr("%1 %2", "node count and state")
                          .arg(TextFormat::number(static_cast<qint64>(counts.of(state))),
                               TextFormat::stateLabel(state));
        }
    }
    tile.detail = others.isEmpty() ? tr("none down") : TextFormat::joinList(others);
    return tile;
}

std::optional<TimelineTile> TimelineTiles::servers(const diagnosis::ClusterStatus& status) {
    const auto pool = std::ranges::find_if(status.pools, &diagnosis::PoolSummary::hasServers);
    if (pool == status.pools.end()) {
        return std::nullopt;
    }
    TimelineTile tile{tr("Servers"), TextFormat::placeholder()};
    if (status.connectionLostSince) {
        return tile;
    }
    const std::size_t total = std::max(pool->expectedServers, pool->aliveServers);
    tile.value = formatShare(pool->aliveServers, total);
    if (pool->aliveServers < total) {
        tile.severity = problemSeverity(status);
    }
    tile.detail = tr("quorum requires %1").arg(total / 2 + 1);
    return tile;
}

TimelineTile TimelineTiles::memberViews(const diagnosis::ClusterStatus& status) {
    TimelineTile tile{tr("Member views"), TextFormat::placeholder()};
    if (status.connectionLostSince) {
        return tile;
    }
    if (!status.partitions.empty()) {
        QStringList sizes;
        for (const std::vector<std::string>& group : status.partitions) {
            sizes << TextFormat::number(static_cast<qint64>(group.size()));
        }
        if (status.partitions.size() > kMaxListedGroups) {
            sizes = sizes.first(kMaxListedGroups) << QStringLiteral("…");
        }
        tile.value = tr("%1 groups").arg(status.partitions.size());
        tile.detail = tr("%1 nodes", "sum of group sizes").arg(sizes.join(QLatin1String(" + ")));
        tile.severity = problemSeverity(status);
        return tile;
    }
    std::uint32_t views = 0;
    bool isConsistent = status.headline.health != diagnosis::Health::Converging;
    for (const diagnosis::MemberStatus& member : status.members) {
        views = std::max(views, member.observerCount());
        isConsistent &= member.verdict() != diagnosis::Verdict::Alive ||
                        member.agreeingObserverCount() == member.observerCount();
    }
    tile.detail = views > 1 ? tr("%1 views compared").arg(TextFormat::number(views))
                            : tr("too few to compare");
    if (status.counts.disputed > 0) {
        tile.value = tr("%1 disputed", "nodes")
                         .arg(TextFormat::number(static_cast<qint64>(status.counts.disputed)));
        tile.severity = problemSeverity(status);
    } else if (views > 1) {
        tile.value = isConsistent ? tr("Consistent") : tr("Converging");
    }
    return tile;
}

std::optional<TimelineTile> TimelineTiles::rtt(const recording::Summary& summary,
                                               base::WallTime time) {
    const auto isAnswered = [](const recording::RttRollup& rollup) { return rollup.answered > 0; };
    if (std::ranges::none_of(summary.rtt, isAnswered)) {
        return std::nullopt;
    }
    TimelineTile tile{tr("RTT p50 / p99"), TextFormat::placeholder(), tr("no samples")};
    const auto last =
        std::find_if(summary.rtt.rbegin(), summary.rtt.rend(),
                     [&](const recording::RttRollup& rollup) { return rollup.time.from <= time; });
    if (last != summary.rtt.rend() && isAnswered(*last) &&
        time - last->time.until <= kMaxTileRttAge) {
        tile.value = tr("%1 / %2 ms").arg(formatTileRtt(last->p50), formatTileRtt(last->p99));
        tile.node = NodeName::fromOptionalField(last->slowestNode);
        tile.detail = tr("slowest: %1").arg(escapeOrEmpty(tile.node));
    }
    return tile;
}

}  // namespace swimscope::gui
