#include "gui/models/member_views/member_views_text.h"

#include <QLocale>
#include <algorithm>

#include "gui/models/common/member_state.h"
#include "gui/models/common/text_format.h"

namespace swimscope::gui {

namespace {

bool isSuspectOrDead(wire::NodeState state) {
    return state == wire::NodeState::Suspect || state == wire::NodeState::Dead;
}

}  // namespace

QString MemberViewsText::describeCell(const diagnosis::ViewCell& cell) {
    return cell.listed ? tr("%1 at incarnation %2")
                             .arg(TextFormat::stateLabel(cell.state))
                             .arg(cell.incarnation)
                       : tr("not listed");
}

QString MemberViewsText::describeOldView(base::WallTime responseTime) {
    return tr("This member view is from %1 and does not count toward the verdict.")
        .arg(TextFormat::shortTime(responseTime));
}

QString MemberViewsText::stateExplanation(const ViewCellDetails& details) {
    if (details.isStale) {
        return describeOldView(details.responseTime);
    }
    if (!details.cell.listed) {
        return tr("%1 does not list %2. The entry was either never added or has been reaped.")
            .arg(details.observer.escaped(), details.node.escaped());
    }
    if (isSuspectOrDead(details.cell.state) && details.selfReported &&
        details.selfReported->state == wire::NodeState::Alive) {
        if (details.selfReported->incarnation > details.cell.incarnation) {
            return tr("%1 reports itself as alive at incarnation %2. That state will override this "
                      "entry (%3 at incarnation %4) when the two nodes sync.")
                .arg(details.node.escaped())
                .arg(details.selfReported->incarnation)
                .arg(TextFormat::stateLabel(details.cell.state))
                .arg(details.cell.incarnation);
        }
        return tr("%1 reports itself as alive. When it receives this suspect or dead entry, it "
                  "will refute the entry with a higher incarnation.")
            .arg(details.node.escaped());
    }
    if (details.cell.hasMinorityMeta) {
        return tr("The metadata differs from what most nodes report at the same incarnation.");
    }
    if (details.cell.changed) {
        return tr("This entry has changed since the previous poll.");
    }
    if (details.agreeing == details.observers) {
        return tr("All nodes agree.");
    }
    const MemberState verdictState = toMemberState(toNodeState(details.verdict.verdict));
    return toMemberState(details.cell.state) == verdictState
               ? tr("This entry matches the state that most nodes report.")
               : tr("Most nodes report this node as %1.").arg(TextFormat::stateLabel(verdictState));
}

QString MemberViewsText::describeFirstReport(const ViewCellDetails& details) {
    if (!details.firstReport) {
        return {};
    }
    const ViewCellDetails::FirstReport& report = *details.firstReport;
    const QString time = TextFormat::timeOfDay(report.at);
    return report.viaGossip ? tr("%1 at %2 (via gossip)").arg(report.reporter.escaped(), time)
                            : tr("%1 at %2 (via push/pull)").arg(report.reporter.escaped(), time);
}

QString MemberViewsText::pollSummary(const diagnosis::ResponseCount& responses,
                                     const events::PollRound& progress) {
    const QString answered = tr("%1/%2 responding")
                                 .arg(TextFormat::number(static_cast<qint64>(responses.responding)),
                                      TextFormat::number(static_cast<qint64>(responses.expected)));
    if (!progress.done) {
        return tr("%1 · polling…").arg(answered);
    }
    return tr("%1 · polled in %2")
        .arg(answered, TextFormat::duration(progress.elapsed, base::DurationStyle::Seconds));
}

QString MemberViewsText::formatShortAge(base::Duration age) {
    using namespace std::chrono_literals;
    if (age < 10s) {
        return QLocale().toString(std::max(base::toSeconds(age), 0.0), 'f', 1);
    }
    if (age < 100s) {
        return QString::number(age / 1s);
    }
    return age < 100min ? tr("%1m").arg(age / 1min) : tr("%1h").arg(age / 1h);
}

}  // namespace swimscope::gui
