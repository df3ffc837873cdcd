#include "gui/models/overview/overview_tiles.h"

#include <QLocale>
#include <QStringList>
#include <algorithm>
#include <map>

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

OverviewTile OverviewTiles::nodes(const diagnosis::ClusterStatus& status) {
    OverviewTile tile{tr("Nodes alive"), TextFormat::placeholder()};
    if (status.connectionLostSince) {
        tile.detail = tr("connection lost");
        return tile;
    }
    std::map<diagnosis::Verdict, int> counts;
    const diagnosis::MemberStatus* lastDead = nullptr;
    for (const diagnosis::MemberStatus& member : status.members) {
        if (status.successors.contains(member.name())) {
            continue;
        }
        ++counts[member.verdict()];
        if (member.verdict() == diagnosis::Verdict::Dead) {
            lastDead = &member;
        }
    }
    const int dead = counts[diagnosis::Verdict::Dead];
    const int suspect = counts[diagnosis::Verdict::Suspect];
    const int unknown = counts[diagnosis::Verdict::Unknown];
    const int left = counts[diagnosis::Verdict::Left];
    const auto alive = static_cast<std::size_t>(counts[diagnosis::Verdict::Alive]);
    tile.value = formatShare(alive, alive + static_cast<std::size_t>(dead + suspect + unknown));
    if (dead + suspect > 0) {
        tile.severity = problemSeverity(status);
    }
    if (lastDead && dead == 1) {
        tile.node = TextFormat::nodeName(lastDead->name());
        tile.detail = tr("%1 is down").arg(tile.node);
    } else {
        if (dead > 0) {
            tile.detail = tr("%1 down", "nodes").arg(TextFormat::number(dead));
        } else if (suspect > 0) {
            tile.detail = tr("%1 suspect", "nodes").arg(TextFormat::number(suspect));
        } else if (unknown > 0) {
            tile.detail = tr("%1 unknown", "nodes").arg(TextFormat::number(unknown));
        } else if (!status.successors.empty()) {
            tile.detail =
                tr("%1 replaced", "nodes").arg(TextFormat::number(std::ssize(status.successors)));
        } else if (left > 0) {
            tile.detail = tr("%1 left", "nodes").arg(TextFormat::number(left));
        } else {
            tile.detail = tr("none down");
        }
    }
    return tile;
}

std::optional<OverviewTile> OverviewTiles::servers(const diagnosis::ClusterStatus& status) {
    const auto pool = std::ranges::find_if(status.pools, &diagnosis::PoolSummary::hasServers);
    if (pool == status.pools.end()) {
        return std::nullopt;
    }
    OverviewTile tile{tr("Servers"), TextFormat::placeholder()};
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

OverviewTile OverviewTiles::memberViews(const diagnosis::ClusterStatus& status) {
    OverviewTile tile{tr("Member views"), TextFormat::placeholder()};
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

std::optional<OverviewTile> OverviewTiles::rtt(const recording::Summary& summary,
                                               base::WallTime time) {
    const auto isAnswered = [](const recording::RttRollup& rollup) { return rollup.answered > 0; };
    if (std::ranges::none_of(summary.rtt, isAnswered)) {
        return std::nullopt;
    }
    OverviewTile tile{tr("RTT p50 / p99"), TextFormat::placeholder(), tr("no samples")};
    const auto last =
        std::find_if(summary.rtt.rbegin(), summary.rtt.rend(),
                     [&](const recording::RttRollup& rollup) { return rollup.time.from <= time; });
    if (last != summary.rtt.rend() && isAnswered(*last) &&
        time - last->time.until <= kMaxTileRttAge) {
        tile.value = tr("%1 / %2 ms").arg(formatTileRtt(last->p50), formatTileRtt(last->p99));
        tile.node = TextFormat::nodeName(last->slowestNode);
        tile.detail = tr("slowest: %1").arg(tile.node);
    }
    return tile;
}

OverviewTile OverviewTiles::suspicions(const recording::Summary& summary,
                                       const recording::TimeRange& range) {
    qint64 total = 0;
    std::map<std::string_view, qint64> bySuspecter;
    for (const recording::SummarySuspicion& suspicion : summary.suspicions) {
        if (range.contains(suspicion.at)) {
            ++total;
            ++bySuspecter[suspicion.suspectedBy];
        }
    }
    bySuspecter.erase(std::string_view());
    OverviewTile tile{
        tr("Suspicions"), TextFormat::number(total),
        tr("in %1").arg(TextFormat::duration(range.length(), base::DurationStyle::OneUnit))};
    const auto top =
        std::ranges::max_element(bySuspecter, {}, [](const auto& entry) { return entry.second; });
    if (top != bySuspecter.end()) {
        tile.title = tr("Suspicions in %1")
                         .arg(TextFormat::duration(range.length(), base::DurationStyle::OneUnit));
        tile.detail = tr("%1 raised by %2")
                          .arg(TextFormat::number(top->second), TextFormat::nodeName(top->first));
    }
    return tile;
}

}  // namespace swimscope::gui
