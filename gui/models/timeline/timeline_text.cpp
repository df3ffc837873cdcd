#include "gui/models/timeline/timeline_text.h"

#include <QStringList>

#include "engine/monitor/recording/timeline/leader_periods.h"
#include "engine/monitor/recording/timeline/state_periods.h"
#include "gui/models/common/engine_text.h"
#include "gui/models/common/member_state.h"
#include "gui/models/common/text_format.h"
#include "gui/models/status/findings_model.h"

namespace swimscope::gui {

QString TimelineText::period(const recording::TimeRange& time) {
    return tr("%1 to %2 (%3)")
        .arg(TextFormat::shortTime(time.from), TextFormat::shortTime(time.until),
             TextFormat::duration(time.length()));
}

QString TimelineText::describeInterval(const recording::StateInterval& interval) {
    return tr("%1: %2", "state and period")
        .arg(TextFormat::stateLabel(interval.state), period(interval.time));
}

QString TimelineText::describeState(std::span<const recording::StateInterval> lane,
                                    const recording::StateInterval& interval) {
    for (const recording::StatePeriod& whole : recording::listStatePeriods(lane)) {
        const bool hasInterval =
            whole.state == interval.state && whole.time.contains(interval.time.from);
        if (hasInterval && whole.isInterrupted) {
            const QString time =
                tr("%1 to %2 (%3)")
                    .arg(TextFormat::shortTime(whole.time.from),
                         TextFormat::shortTime(whole.time.until),
                         translatePhrase(recording::formatObservedDuration(whole)));
            return tr("%1: %2", "state and period").arg(TextFormat::stateLabel(whole.state), time);
        }
    }
    return describeInterval(interval);
}

QString TimelineText::describeShares(const recording::StateShares& shares) {
    QStringList parts;
    for (const MemberState state : kMemberStates) {
        if (const int count = shares.counts[static_cast<std::size_t>(state)]; count > 0) {
            parts << tr("%1 %2", "node count and state")
                         .arg(TextFormat::number(count), TextFormat::stateLabel(state));
        }
    }
    return tr("%1: %2", "state and period").arg(TextFormat::joinList(parts), period(shares.time));
}

QString TimelineText::leaderLabel(const recording::LeaderInterval& interval) {
    return translatePhrase(recording::formatLeaderLabel(interval));
}

QString TimelineText::describeLeader(const recording::LeaderInterval& interval) {
    const QString time = tr("%1 to %2 (%3)")
                             .arg(TextFormat::shortTime(interval.time.from),
                                  TextFormat::shortTime(interval.time.until),
                                  translatePhrase(recording::formatPolledDuration(interval)));
    return tr("%1: %2", "state and period").arg(leaderLabel(interval), time);
}

QString TimelineText::describeGap(const recording::TimeRange& gap) {
    return tr("Not observed: %1").arg(period(gap));
}

QString TimelineText::describeSuspicion(const recording::SummarySuspicion& suspicion) {
    const QString node = TextFormat::escapeName(suspicion.node);
    const QString time = TextFormat::shortTime(suspicion.at);
    return suspicion.suspectedBy.empty()
               ? tr("%1 suspected at %2").arg(node, time)
               : tr("%1 suspected by %2 at %3")
                     .arg(node, TextFormat::escapeName(suspicion.suspectedBy), time);
}

QString TimelineText::describeRtt(const recording::RttRollup& rollup) {
    QStringList lines{period(rollup.time)};
    if (rollup.answered > 0) {
        lines << tr("p50 %1, p99 %2").arg(TextFormat::rtt(rollup.p50), TextFormat::rtt(rollup.p99))
              << tr("Slowest node: %1").arg(TextFormat::escapeName(rollup.slowestNode));
    }
    lines << tr("Pings: %1 acked, %2 lost")
                 .arg(TextFormat::number(rollup.answered), TextFormat::number(rollup.lost));
    return lines.join(QLatin1Char('\n'));
}

QString TimelineText::describeMark(const recording::SummaryEvent& event) {
    return tr("%1: %2", "time and event")
        .arg(TextFormat::shortTime(event.at), translatePhrase(event.text));
}

QString TimelineText::describeBand(const recording::IncidentBand& band, bool isLive) {
    const recording::FindingSpan& lead = *band.incident.lead;
    const diagnosis::Finding& finding = lead.finding;
    QString pattern;
    if (lead.isResolved) {
        pattern = finding.isNoLongerChecked() ? tr("%1, no longer checked") : tr("%1, resolved");
    } else if (isLive) {
        pattern = tr("%1, active");
    } else {
        pattern = tr("%1, active when last observed");
    }
    const recording::TimeRange& time = lead.time;
    QStringList lines{translateCapitalized(band.incident.heading),
                      pattern.arg(FindingsModel::severityLabel(finding.severity)),
                      tr("Began %1").arg(TextFormat::findingStart(time.from, finding.startMargin))};
    if (lead.isResolved && !finding.isNoLongerChecked()) {
        lines << tr("Ended %1").arg(TextFormat::findingEnd(time.until, finding.endMargin));
    }
    if (band.incident.hasOwnHeading()) {
        lines.insert(1, translateCapitalized(finding.text));
    }
    return lines.join(QLatin1Char('\n'));
}

QString TimelineText::rowLabel(const recording::LaneRow& row) {
    const QString count = TextFormat::number(row.nodeCount);
    switch (row.kind) {
        case recording::LaneRow::Kind::Group:
            return row.name.empty() ? tr("No tag (%1)").arg(count)
                                    : tr("%1 (%2)", "tag and node count")
                                          .arg(TextFormat::escapeName(row.name), count);
        case recording::LaneRow::Kind::Remainder:
            return (row.problemCount > 0 ? tr("%1 more", "nodes") : tr("%1 healthy", "nodes"))
                .arg(count);
        case recording::LaneRow::Kind::Leader:
            return tr("Leader of %1").arg(TextFormat::escapeName(row.name));
        case recording::LaneRow::Kind::Node:
            break;
    }
    return TextFormat::escapeName(row.name);
}

QString TimelineText::describeRow(const recording::LaneRow& row) {
    constexpr qsizetype kMaxParts = 8;
    QStringList parts{rowLabel(row)};
    if (!row.shares.empty()) {
        parts << describeShares(row.shares.back());
    }
    if (!row.findings.empty()) {
        parts << translateCapitalized(row.findings.back()->finding.text);
    }
    for (auto it = row.intervals.rbegin(); it != row.intervals.rend() && parts.size() < kMaxParts;
         ++it) {
        if (it->state != diagnosis::MemberState::Alive || it == row.intervals.rbegin()) {
            parts << describeState(row.intervals, *it);
        }
    }
    parts.removeDuplicates();
    for (auto it = row.leaders.rbegin(); it != row.leaders.rend() && parts.size() < kMaxParts;
         ++it) {
        parts << describeLeader(*it);
    }
    for (auto it = row.marks.rbegin(); it != row.marks.rend() && parts.size() < kMaxParts; ++it) {
        parts << describeMark(**it);
    }
    if (!row.suspicions.empty()) {
        parts << tr("%n suspicion(s)", nullptr, static_cast<int>(row.suspicions.size()));
    }
    return parts.join(QLatin1Char('\n'));
}

}  // namespace swimscope::gui
