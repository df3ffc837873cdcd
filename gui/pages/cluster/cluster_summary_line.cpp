#include "gui/pages/cluster/cluster_summary_line.h"

#include <algorithm>
#include <utility>
#include <vector>

#include "gui/models/common/text_format.h"
#include "gui/models/map/map_snapshot.h"
#include "gui/models/nodes/node_table_model.h"
#include "gui/models/status/findings_model.h"
#include "gui/widgets/style/zoom.h"
#include "gui/widgets/widget_kit.h"

namespace swimscope::gui {
namespace {

constexpr std::chrono::seconds kSummaryLineInterval{1};
/// A refresh reads every node, but the share of nodes with a new RTT falls with the cluster size.
constexpr std::chrono::milliseconds kSummaryDelayPerNode{2};
constexpr int kSlowestNameWidth = 90;

}  // namespace

ClusterSummaryLine::ClusterSummaryLine(const NodeTableModel& nodes, const FindingsModel& findings,
                                       QWidget* parent)
    : QLabel(parent), m_nodes(nodes), m_findings(findings) {
    setObjectName(QStringLiteral("clusterSummaryLine"));
    setTextFormat(Qt::PlainText);
    setFont(fontForRole(FontRole::Small));
    setProperty("tone", "secondary");
    m_timer.setSingleShot(true);
    connect(&m_timer, &QTimer::timeout, this, &ClusterSummaryLine::refresh);
    // The maximum repeats a label of the map, so both change at the same time.
    connect(&nodes, &QAbstractItemModel::dataChanged, this, [this] {
        if (isVisible() && m_nodes.totalCount() <= kMaxLabeledMapNodes) {
            m_timer.start(0);
        }
    });
    // A jump in the history resets the model and then fills it.
    connect(&nodes, &QAbstractItemModel::modelReset, this, &ClusterSummaryLine::refresh,
            Qt::QueuedConnection);
    onWidgetEvents(*this, {QEvent::Show}, [this] { refresh(); });
}

void ClusterSummaryLine::refresh() {
    if (!isVisible()) {
        return;
    }
    const auto describe = [this](int maxNameWidth) {
        QStringList parts;
        if (m_findings.status() && !m_findings.status()->connectionLostSince) {
            parts << describeServers() << describeRtt(maxNameWidth);
            parts.removeAll(QString());
        }
        return parts.join(QStringLiteral("  ·  "));
    };
    setText(describe(scaled(kSlowestNameWidth)));
    const bool isElided = text().contains(u'…');
    setToolTip(isElided ? TextFormat::toolTip(describe(QWIDGETSIZE_MAX)) : QString());
    m_timer.start(kSummaryLineInterval + kSummaryDelayPerNode * m_nodes.totalCount());
}

QString ClusterSummaryLine::describeServers() const {
    const auto& pools = m_findings.status()->pools;
    const auto pool = std::ranges::find_if(pools, &diagnosis::PoolSummary::hasServers);
    if (pool == pools.end()) {
        return {};
    }
    const std::size_t total = std::max(pool->expectedServers, pool->aliveServers);
    return tr("Servers: %1 of %2 (quorum %3)")
        .arg(pool->aliveServers)
        .arg(total)
        .arg(total / 2 + 1);
}

QString ClusterSummaryLine::describeRtt(int maxNameWidth) const {
    if (m_findings.status()->arePingsStopped) {
        return tr("RTT: not measured");
    }
    using NodeRtt = std::pair<base::Duration, const NodeRecord*>;
    std::vector<NodeRtt> rtts;
    for (const diagnosis::MemberStatus& member : m_findings.status()->members) {
        const NodeRecord* node = m_nodes.record(NodeName(member.name()));
        if (node == nullptr || member.verdict() != diagnosis::Verdict::Alive) {
            continue;
        }
        if (const std::optional<base::Duration> rtt = node->currentRtt(); rtt && !node->isRttOld) {
            rtts.emplace_back(*rtt, node);
        }
    }
    if (rtts.empty()) {
        return tr("RTT: no samples");
    }
    const auto median = rtts.begin() + (std::ssize(rtts) - 1) / 2;
    std::ranges::nth_element(rtts, median, {}, &NodeRtt::first);
    const NodeRtt slowest = std::ranges::max(rtts, {}, &NodeRtt::first);
    return tr("RTT: median %1, max %2 (%3)")
        .arg(TextFormat::rtt(median->first), TextFormat::rtt(slowest.first),
             elideMiddle(slowest.second->name().escaped(), font(), maxNameWidth));
}

}  // namespace swimscope::gui
