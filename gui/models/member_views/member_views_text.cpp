#include "gui/models/member_views/member_views_text.h"

#include "gui/models/common/member_state.h"
#include "gui/models/common/node_label.h"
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

QString MemberViewsText::stateExplanation(const ViewCellDetails& details,
                                          const diagnosis::ClusterStatus* status) {
    if (details.isStale) {
        return describeOldView(details.responseTime);
    }
    if (!details.cell.listed && details.partialResponseReason) {
        return tr("The response was incomplete, so the member list may still contain this node.");
    }
    if (!details.cell.listed) {
        return tr("%1 does not list %2. The entry was either never added or has been reaped.")
            .arg(labelNode(details.observer, status), labelNode(details.node, status));
    }
    if (isSuspectOrDead(details.cell.state) && details.selfReported &&
        details.selfReported->state == wire::NodeState::Alive) {
        if (details.selfReported->incarnation > details.cell.incarnation) {
            return tr("%1 reports itself as alive at incarnation %2. That state will override this "
                      "entry (%3 at incarnation %4) when the two nodes sync.")
                .arg(labelNode(details.node, status))
                .arg(details.selfReported->incarnation)
                .arg(TextFormat::stateLabel(details.cell.state))
                .arg(details.cell.incarnation);
        }
        return tr("%1 reports itself as alive. When it receives this suspect or dead entry, it "
                  "will refute the entry with a higher incarnation.")
            .arg(labelNode(details.node, status));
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

QString MemberViewsText::describeFirstReport(const ViewCellDetails& details,
                                             const diagnosis::ClusterStatus* status) {
    if (!details.firstReport) {
        return {};
    }
    const ViewCellDetails::FirstReport& report = *details.firstReport;
    const QString time = TextFormat::timeOfDay(report.at);
    return report.viaGossip
               ? tr("%1 at %2 (via gossip)").arg(labelNode(report.reporter, status), time)
               : tr("%1 at %2 (via push/pull)").arg(labelNode(report.reporter, status), time);
}

}  // namespace swimscope::gui
