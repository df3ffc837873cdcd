#include "gui/models/lab/lab_history.h"

#include <algorithm>
#include <map>
#include <utility>

namespace swimscope::gui {

namespace {

constexpr base::Duration kMinInterval = std::chrono::milliseconds(500);
/// Index in Row::states for nodes that are unknown to the viewpoint (the node whose member list is
/// displayed).
constexpr std::size_t kUnknown = 4;

QByteArray formatNumber(std::uint64_t value) {
    return QByteArray::number(qulonglong(value));
}

QByteArray kindColumnName(std::size_t kind) {
    QByteArray name = sim::messageKindName(static_cast<sim::MessageKind>(kind));
    return name.replace(' ', '_');
}

}  // namespace

LabHistory::LabHistory(LabModel& model, QObject* parent)
    : QObject(parent), m_model(model), m_interval(kMinInterval) {
    connect(&model, &LabModel::frameChanged, this, &LabHistory::recordSample);
}

void LabHistory::recordSample() {
    const sim::LabFrame& frame = m_model.frame();
    if (frame.nodes.empty()) {
        m_rows.clear();
        m_interval = kMinInterval;
        return;
    }
    dropRewoundRows();
    if (!m_rows.empty() && frame.now - m_rows.back().at < m_interval) {
        return;
    }
    Row row;
    row.at = frame.now;
    row.branch = frame.branch;
    row.viewpoint = frame.viewpoint;
    for (const sim::LabNode& node : frame.nodes) {
        ++row.states[node.reportedState ? static_cast<std::size_t>(*node.reportedState) : kUnknown];
    }
    row.counts = frame.counts;
    row.traffic = frame.traffic;
    row.falseDeaths = frame.falseDeaths;
    row.suspicions = frame.suspicions;
    row.refutations = frame.refutations;
    m_rows.push_back(row);
    if (m_rows.size() > kMaxRows) {
        downsample();
    }
}

void LabHistory::dropRewoundRows() {
    const sim::LabFrame& frame = m_model.frame();
    // Rewinding a simulation and then changing it forks a new timeline branch. This maps the
    // current branch and each of its ancestors to a cutoff time. Rows that a branch recorded after
    // its cutoff belong to an abandoned history.
    std::map<sim::BranchId, base::Instant> limits;
    base::Instant limit = frame.now;
    limits[frame.branch] = limit;
    for (sim::BranchId id = frame.branch; id != sim::kNoBranch && frame.branches != nullptr;) {
        const auto branch =
            std::find_if(frame.branches->begin(), frame.branches->end(),
                         [id](const sim::LabBranch& candidate) { return candidate.id == id; });
        if (branch == frame.branches->end()) {
            break;
        }
        limit = std::min(limit, branch->fork);
        id = branch->parent;
        limits[id] = limit;
    }
    while (!m_rows.empty()) {
        const auto ancestor = limits.find(m_rows.back().branch);
        if (ancestor != limits.end() && m_rows.back().at <= ancestor->second) {
            break;
        }
        m_rows.pop_back();
    }
}

void LabHistory::downsample() {
    std::deque<Row> retained;
    for (std::size_t i = 0; i < m_rows.size(); i += 2) {
        retained.push_back(m_rows[i]);
    }
    m_rows = std::move(retained);
    m_interval *= 2;
}

QByteArray LabHistory::toCsv() const {
    QByteArray text =
        "virtual_seconds,branch,viewpoint,alive,suspect,dead,left,unknown,false_deaths,suspicions,"
        "refutations,"
        "datagrams,datagram_bytes,stream_messages,stream_bytes";
    for (std::size_t kind = 0; kind < sim::kMessageKinds; ++kind) {
        text += ",sent_" + kindColumnName(kind) + ",lost_" + kindColumnName(kind);
    }
    text += '\n';
    for (const Row& row : m_rows) {
        text += QByteArray::number(base::toSeconds(row.at.time_since_epoch()), 'f', 6);
        text += ',' + formatNumber(row.branch) + ',' +
                (row.viewpoint == sim::kNoHost ? QByteArrayLiteral("all")
                                               : m_model.nodeName(row.viewpoint).toUtf8());
        for (const std::uint32_t count : row.states) {
            text += ',' + formatNumber(count);
        }
        for (const std::uint64_t value :
             {row.falseDeaths, row.suspicions, row.refutations, row.traffic.datagrams,
              row.traffic.datagramBytes, row.traffic.streamMessages, row.traffic.streamBytes}) {
            text += ',' + formatNumber(value);
        }
        for (std::size_t kind = 0; kind < sim::kMessageKinds; ++kind) {
            text += ',' + formatNumber(row.counts.sent[kind]) + ',' +
                    formatNumber(row.counts.lost[kind]);
        }
        text += '\n';
    }
    return text;
}

}  // namespace swimscope::gui

#include "moc_lab_history.cpp"
