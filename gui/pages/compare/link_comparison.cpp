#include "gui/pages/compare/link_comparison.h"

#include <algorithm>
#include <array>

#include "engine/monitor/diagnosis/status/cluster_status.h"
#include "gui/models/common/engine_text.h"
#include "gui/models/common/text_format.h"
#include "gui/widgets/style/theme.h"

namespace swimscope::gui {
namespace {

/// The round-trip times in milliseconds at which the cell color changes to the next level of
/// Theme::heat. They are fixed, so that a fast network always has pale cells.
constexpr std::array kHeatThresholds{2.0, 5.0, 20.0, 50.0, 150.0};

}  // namespace

MatrixContent::Structure LinkComparison::structure() const {
    const std::vector<int> breaks = m_links.groupBreaks();
    return {tr("Target"), tr("Probed by"), tr("Verdict"), breaks, breaks};
}

LinkComparison::Result LinkComparison::classify(int from, int to) const {
    if (m_links.isDown(from) || m_links.isDown(to)) {
        return Result::NodeDown;
    }
    if (from == to) {
        return Result::SameNode;
    }
    const LinkMeasurement* link = m_links.link(from, to);
    if (link == nullptr || m_links.freshness(from, to) != LinkFreshness::Current) {
        return Result::NotMeasured;
    }
    if (link->verdict == events::LinkProbe::Verdict::HelperUnresponsive) {
        return Result::NoResponse;
    }
    return link->verdict == events::LinkProbe::Verdict::Reachable ? Result::Reachable
                                                                  : Result::Unreachable;
}

QString LinkComparison::resultLabel(Result result) {
    switch (result) {
        case Result::SameNode:
            return tr("same node");
        case Result::NodeDown:
            return tr("node down");
        case Result::NotMeasured:
            return tr("not measured");
        case Result::NoResponse:
            return tr("no response");
        case Result::Unreachable:
            return tr("unreachable");
        case Result::Reachable:
            break;
    }
    return tr("reachable");
}

MatrixTile LinkComparison::makeTile(Result result) {
    switch (result) {
        case Result::SameNode:
            return {};
        case Result::NodeDown:
            return {.fill = theme().borderStrong, .isHatched = true};
        case Result::NotMeasured:
            return {.texts = {TextFormat::placeholder()}, .isDimmed = true};
        case Result::NoResponse:
            return {.fill = theme().warningTint,
                    .texts = {resultLabel(result), QStringLiteral("?")},
                    .textColor = theme().warning};
        case Result::Unreachable:
            return {.fill = theme().errorTint,
                    .glyph = Glyph::Error,
                    .texts = {resultLabel(result), tr("failed")},
                    .textColor = theme().error};
        case Result::Reachable:
            break;
    }
    return {.fill = theme().heat.front(), .textColor = theme().text};
}

MatrixTile LinkComparison::tile(int to, int from) const {
    const Result result = classify(from, to);
    MatrixTile cell = makeTile(result);
    if (result != Result::Reachable) {
        return cell;
    }
    if (const std::optional<base::Duration> rtt = m_links.link(from, to)->rtt) {
        const auto level = std::ranges::upper_bound(kHeatThresholds, 1000 * base::toSeconds(*rtt));
        cell.fill = theme().heat[static_cast<std::size_t>(level - kHeatThresholds.begin())];
        cell.texts = {TextFormat::rtt(rtt), TextFormat::rtt(rtt).remove(u' ')};
    } else {
        cell.texts << resultLabel(result);
    }
    cell.texts << QStringLiteral("•");
    return cell;
}

MatrixContent::Note LinkComparison::rowNote(int row) const {
    const diagnosis::MemberStatus* member =
        status() ? status()->find(m_links.rowName(row).wireBytes()) : nullptr;
    const MemberState state = member ? member->nodeVerdict().state() : MemberState::Unknown;
    return {TextFormat::stateLabel(state), verdictColor(state)};
}

QString LinkComparison::summarize(int from, int to) const {
    const Result result = classify(from, to);
    if (result == Result::Reachable && m_links.link(from, to)->rtt) {
        return tr("reachable (RTT %1)").arg(TextFormat::rtt(m_links.link(from, to)->rtt));
    }
    return resultLabel(result);
}

CellDescription LinkComparison::describe(int to, int from) const {
    const QString source = label(m_links.nodeNameAt(from));
    const QString target = label(m_links.nodeNameAt(to));
    const LinkMeasurement* link = m_links.link(from, to);
    CellDescription cell;
    cell.subtitle = tr("Link from %1").arg(source);
    cell.heading = tr("Indirect probe");
    cell.summary = summarize(from, to);
    cell.properties.append({tr("Reverse"), summarize(to, from)});
    switch (classify(from, to)) {
        case Result::SameNode:
            cell.properties.clear();
            return cell;
        case Result::NodeDown:
            cell.explanation = tr("%1 is down, so its links cannot be measured.")
                                   .arg(m_links.isDown(to) ? target : source);
            cell.properties.clear();
            return cell;
        case Result::NotMeasured:
            if (link != nullptr) {
                cell.explanation = tr("An outage has invalidated the last result.");
            } else if (m_links.isPartitioned()) {
                cell.explanation =
                    tr("Swimscope skips a pair unless a member list has both nodes alive, because "
                       "a probe could merge separate clusters.");
            }
            return cell;
        case Result::NoResponse:
            cell.explanation =
                tr("%1 did not respond to the request, so the link was not tested.").arg(source);
            break;
        case Result::Unreachable:
            cell.glyph = Glyph::Error;
            cell.explanation = tr("%1 pinged %2 and received no ack.").arg(source, target);
            break;
        case Result::Reachable:
            cell.glyph = Glyph::Ok;
            break;
    }
    cell.properties.append({tr("Measured"), TextFormat::shortTime(link->at)});
    if (link->probeTimeout) {
        cell.properties.append({tr("Probe timeout"), TextFormat::rtt(link->probeTimeout)});
    }
    if (link->delivers) {
        cell.properties.append(
            {tr("UDP packets"), *link->delivers ? tr("delivered") : tr("not delivered")});
    }
    return cell;
}

QList<MatrixLegendEntry> LinkComparison::legend() const {
    MatrixLegendEntry scale{{}, tr("RTT (ms)")};
    for (std::size_t level = 0; level < theme().heat.size(); ++level) {
        const double start = level == 0 ? 0 : kHeatThresholds[level - 1];
        scale.tiles << MatrixTile{.fill = theme().heat[level],
                                  .texts = {QString::number(start)},
                                  .textColor = theme().text};
    }
    QList<MatrixLegendEntry> entries{scale};
    for (const Result result :
         {Result::Unreachable, Result::NoResponse, Result::NodeDown, Result::NotMeasured}) {
        entries.append({{makeTile(result)}, resultLabel(result)});
    }
    return entries;
}

QString LinkComparison::describeCoverage(base::WallTime) const {
    if (!m_links.failureReason().empty()) {
        return translateCapitalized(m_links.failureReason());
    }
    qint64 nodes = m_links.unmeasuredNodeCount();
    for (int at = 0; at < m_links.nodeCount(); ++at) {
        nodes += m_links.isDown(at) ? 0 : 1;
    }
    const QString pairs = tr("%1 of %2 links measured with indirect probes")
                              .arg(TextFormat::number(m_links.measuredPairCount()),
                                   TextFormat::number(nodes * (nodes - 1)));
    if (m_links.isMeasuring()) {
        return tr("%1 · measuring…").arg(pairs);
    }
    return m_links.isPartitioned()
               ? tr("%1 · links between partition groups may be skipped").arg(pairs)
               : pairs;
}

}  // namespace swimscope::gui
