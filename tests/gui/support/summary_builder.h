#pragma once

#include <algorithm>
#include <memory>
#include <string>

#include "gui/models/history/history_model.h"

namespace swimscope::gui::test {

/// Fluent builder for a recording's summary. Times are seconds since the start of the recording.
class SummaryBuilder {
public:
    static base::WallTime at(int second) {
        return base::WallTime(std::chrono::seconds(1'800'000'000 + second));
    }

    explicit SummaryBuilder(int length = 600) {
        m_summary.range = {at(0), at(length)};
        m_summary.observed = {m_summary.range};
    }

    /// Adds a node that is alive throughout.
    SummaryBuilder& node(const std::string& name, const app_protocols::Tags& tags = {}) {
        m_summary.nodes.push_back({name, {}, tags, {{m_summary.range}}});
        return *this;
    }
    /// Adds the nodes `prefix`1 to `prefix``count`.
    SummaryBuilder& nodes(const std::string& prefix, int count,
                          const app_protocols::Tags& tags = {}) {
        for (int i = 1; i <= count; ++i) {
            node(prefix + std::to_string(i), tags);
        }
        return *this;
    }
    /// Interrupts the node's last interval with another state.
    SummaryBuilder& state(const std::string& name, diagnosis::MemberState laneState, int from,
                          int until) {
        auto& intervals =
            std::ranges::find(m_summary.nodes, name, &recording::NodeLane::name)->intervals;
        intervals.back().time.until = at(from);
        intervals.push_back({{at(from), at(until)}, laneState});
        if (at(until) < m_summary.range.until) {
            intervals.push_back({{at(until), m_summary.range.until}});
        }
        return *this;
    }
    /// Adds a finding, which is resolved unless it lasts until the end.
    SummaryBuilder& finding(diagnosis::CauseCode cause, const std::string& subject,
                            diagnosis::Severity severity, int from, int until) {
        recording::FindingSpan& span = m_summary.findings.emplace_back();
        span.time = {at(from), at(until)};
        span.isResolved = at(until) < m_summary.range.until;
        span.detectedAt = at(from);
        span.finding.id = "id-" + subject;
        span.finding.cause = cause;
        span.finding.subject = subject;
        span.finding.severity = severity;
        span.finding.text = base::phrase("node {0} is down", subject);
        span.finding.nodes = {subject};
        return *this;
    }
    SummaryBuilder& change(diagnosis::Change::Kind kind, const std::string& name, int second) {
        m_summary.events.push_back({at(second), kind, {}, name, base::verbatim(changeName(kind))});
        return *this;
    }
    SummaryBuilder& suspicion(const std::string& name, const std::string& by, int second) {
        m_summary.suspicions.push_back({at(second), name, by});
        return *this;
    }
    /// Adds ten answered pings. The RTTs are in microseconds.
    SummaryBuilder& rtt(int from, int until, int p50, int p99, const std::string& slowest = "n1") {
        m_summary.rtt.push_back({{at(from), at(until)},
                                 10,
                                 0,
                                 std::chrono::microseconds(p50),
                                 std::chrono::microseconds(p99),
                                 slowest});
        return *this;
    }
    /// Ends the observation at `from` and resumes it at `until`. Findings that end at `from` become
    /// unresolved.
    SummaryBuilder& gap(int from, int until) {
        m_summary.observed.back().until = at(from);
        m_summary.observed.push_back({at(until), m_summary.range.until});
        for (recording::FindingSpan& span : m_summary.findings) {
            span.isResolved = span.isResolved && span.time.until != at(from);
        }
        for (recording::NodeLane& lane : m_summary.nodes) {
            const recording::StateInterval last = lane.intervals.back();
            lane.intervals.back().time.until = at(from);
            lane.intervals.push_back({{at(until), last.time.until}, last.state});
        }
        return *this;
    }

    const recording::Summary& build() const { return m_summary; }
    /// Loads the summary as the whole recording. Its RTTs also become those of the focused node.
    void load(HistoryModel& history) const {
        const auto summary = std::make_shared<const recording::Summary>(m_summary);
        recording::RecordingInfo info;
        info.extent = summary->range;
        history.setInfo(info, summary);
        history.setSummary(summary, summary->rtt);
    }

private:
    recording::Summary m_summary;
};

}  // namespace swimscope::gui::test
