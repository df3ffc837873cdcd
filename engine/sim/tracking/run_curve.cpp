#include "engine/sim/tracking/run_curve.h"

#include <algorithm>
#include <variant>

#include "engine/sim/limits.h"

namespace swimscope::sim {

RunCurve::RunCurve(Cluster& cluster) : m_cluster(cluster), m_interval(kCurveInterval) {
    m_cluster.addListener(this);
    addPoint();
}

RunCurve::~RunCurve() {
    m_cluster.removeListener(this);
}

CurvePoint RunCurve::currentPoint() const {
    const Statistics& statistics = m_cluster.statistics();
    const Traffic traffic = m_cluster.traffic();
    CurvePoint point;
    point.at = m_cluster.now();
    point.falseDeaths = statistics.falseDeaths();
    point.healthyNodeFalseDeaths = statistics.healthyNodeFalseDeaths();
    point.suspicions = statistics.suspicions();
    point.refutations = statistics.refutations();
    point.datagrams = traffic.datagrams;
    point.bytes = traffic.bytes();
    std::size_t running = 0;
    std::uint64_t scores = 0;
    for (std::size_t i = 0; i < m_cluster.size(); ++i) {
        if (m_cluster.truth().host(static_cast<HostId>(i + 1)).running) {
            ++running;
            scores += i < m_scores.size() ? m_scores[i] : 0;
        }
    }
    const auto count = static_cast<double>(running);
    point.healthLow = running == 0 ? 0 : static_cast<double>(scores) / count;
    point.healthHigh = point.healthLow;
    if (!m_points.empty()) {
        point.nodeSeconds =
            m_points.back().nodeSeconds + count * base::toSeconds(point.at - m_points.back().at);
    }
    return point;
}

void RunCurve::addPoint() {
    m_points.push_back(currentPoint());
    if (m_points.size() >= kMaxCurvePoints) {
        downsample();
    }
    m_next = m_points.back().at + m_interval;
}

void RunCurve::downsample() {
    // Keep the first point, because it is the baseline for all rates.
    std::size_t count = 1;
    for (std::size_t i = 1; i < m_points.size(); i += 2) {
        CurvePoint point = m_points[std::min(i + 1, m_points.size() - 1)];
        point.healthLow = std::min(point.healthLow, m_points[i].healthLow);
        point.healthHigh = std::max(point.healthHigh, m_points[i].healthHigh);
        m_points[count++] = point;
    }
    m_points.resize(count);
    m_interval *= 2;
}

void RunCurve::onEvent(const events::EventRecord& record) {
    const auto* event = std::get_if<swim::Event>(&record.event);
    if (event == nullptr || m_cluster.truth().host(record.observer).leaving) {
        return;
    }
    if (const auto* health = std::get_if<swim::HealthChanged>(event)) {
        m_scores.resize(std::max<std::size_t>(m_scores.size(), record.observer));
        m_scores[indexOf(record.observer)] = health->score;
    } else if (const auto* suspected = std::get_if<swim::NodeSuspected>(event)) {
        KillDetection* detection = findOpenDetection(suspected->member.name());
        if (detection != nullptr && !detection->suspected) {
            detection->suspected = record.instant - detection->killed;
        }
    } else if (const auto* died = std::get_if<swim::NodeDied>(event)) {
        if (KillDetection* detection = findOpenDetection(died->member.name())) {
            detection->lastDead = record.instant - detection->killed;
            detection->firstDead = detection->firstDead.value_or(*detection->lastDead);
            ++detection->detectedBy;
        }
    }
}

KillDetection* RunCurve::findOpenDetection(std::string_view name) {
    const HostId host = m_cluster.find(name);
    if (host == kNoHost || m_cluster.truth().host(host).running) {
        return nullptr;
    }
    const auto found = std::find_if(
        m_detections.rbegin(), m_detections.rend(),
        [host](const KillDetection& item) { return item.host == host && !item.restarted; });
    return found == m_detections.rend() ? nullptr : &*found;
}

void RunCurve::onFaultApplied(base::Instant now, const Fault& fault) {
    if (const auto* kill = std::get_if<Kill>(&fault)) {
        handleKill(kill->host, now);
    } else if (const auto* restart = std::get_if<Restart>(&fault)) {
        handleRestart(restart->host);
    }
}

void RunCurve::handleRestart(HostId host) {
    if (indexOf(host) < m_scores.size()) {
        m_scores[indexOf(host)] = 0;
    }
    for (KillDetection& item : m_detections) {
        item.restarted = item.restarted || item.host == host;
    }
}

void RunCurve::handleKill(HostId host, base::Instant now) {
    if (m_detections.size() >= kMaxTrackedKills) {
        return;
    }
    KillDetection detection;
    detection.host = host;
    detection.killed = now;
    for (std::size_t i = 0; i < m_cluster.size(); ++i) {
        detection.peerCount += m_cluster.truth().host(static_cast<HostId>(i + 1)).running ? 1 : 0;
    }
    m_detections.push_back(detection);
}

}  // namespace swimscope::sim
