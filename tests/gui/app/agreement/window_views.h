#pragma once

#include <QLabel>
#include <QTableView>
#include <QTextDocumentFragment>

#include "engine/monitor/recording/report/report.h"
#include "engine/monitor/recording/timeline/state_periods.h"
#include "gui/pages/cluster/cluster_page.h"
#include "gui/pages/console/console_pane.h"
#include "gui/pages/map/cluster_map.h"
#include "gui/pages/timeline/timeline_page.h"
#include "gui/pages/timeline/timeline_view.h"
#include "tests/gui/app/agreement/feed_views.h"
#include "tests/gui/support/window_fixture.h"

namespace swimscope::gui::test::agreement {

/// Reads the views of a window. A hidden view is not updated, so a function can change the page or
/// the selection.
class WindowViews {
public:
    explicit WindowViews(WindowFixture& app) : m_app(app) {}

    Values headlineHealth() const { return {{"status", headlineText().section(':', 0, 0)}}; }
    /// Empty unless the status is healthy.
    Values headlineCounts() const {
        return matchAll(headlineText(), R"(all (?<value>\d+) nodes (?<key>alive))");
    }
    /// Empty unless the status is healthy.
    QString headlineLeader() const {
        return matchAll(headlineText(), R"(alive, (?<key>leader) (?<value>[\w-]+))")
            .value("leader");
    }
    Values toolBarCounts() const {
        return parseCounts(m_app.find<QWidget>("stateCounts").accessibleName());
    }

    Values tableStates() const {
        Values states;
        const NodeTableModel& table = bridge().nodes();
        for (int row = 0; row < table.rowCount(); ++row) {
            const auto name = table.index(row, 0).data(NodeTableModel::NodeNameRole);
            states[name.value<NodeName>().escaped()] =
                parseState(table.index(row, NodeTableModel::StateColumn).data().toString());
        }
        return states;
    }
    /// Returns the cells of the Raft column by the name of the node. Empty if the column is absent.
    Values tableRaftRoles() const {
        Values roles;
        const NodeTableModel& table = bridge().nodes();
        for (int column = 0; column < table.columnCount(); ++column) {
            if (table.headerData(column, Qt::Horizontal, Qt::DisplayRole).toString() != "Raft" ||
                !table.hasColumnData(column)) {
                continue;
            }
            for (int row = 0; row < table.rowCount(); ++row) {
                const auto name = table.index(row, 0).data(NodeTableModel::NodeNameRole);
                roles[name.value<NodeName>().escaped()] =
                    table.index(row, column).data().toString();
            }
        }
        return roles;
    }
    Values tableCounts() const {
        Values counts;
        for (const QString& state : tableStates()) {
            increment(counts[state]);
        }
        return counts;
    }

    /// Omits nodes that died or left long ago.
    Values mapStates() const {
        m_app.window->showTab(Tab::Cluster);
        pages().cluster().choosePane(ClusterPane::Map);
        pages().cluster().map().refresh();
        Values states;
        for (const MapNode& node : pages().cluster().map().scene().map.nodes) {
            states[node.name.escaped()] = memberStateName(node.state);
        }
        return states;
    }

    Values inspectorState(const QString& node) const {
        inspect(node);
        return {{node, parseState(m_app.find<QLabel>("nodeSummary").text())}};
    }
    Values inspectorSuspicions(const QString& node) const {
        inspect(node);
        const QString count = m_app.find<QLabel>("historyNumbers").text().section(' ', 0, 0);
        return count.isEmpty() ? Values() : Values{{node, count}};
    }
    /// Reads the last message. Empty if the inspector lists the only recipient instead of a result.
    Values inspectorResult() const {
        m_app.window->showTab(Tab::Cluster);
        const ConsoleModel& console = bridge().console();
        for (int row = console.rowCount() - 1; row >= 0; --row) {
            if (const events::MessageRef message = console.message(row)) {
                pages().messages().table().selectRow(row);
                const QString heading = m_app.find<QLabel>("deliveryReach").text();
                return heading.isEmpty() ? Values()
                                         : Values{{QString::number(message->id), heading}};
            }
        }
        return {};
    }

    Values consoleSuspicions(base::WallTime since, bool includesRoutine) const {
        ConsoleModel& console = bridge().console();
        console.setGroupVisible(ConsoleModel::Routine, includesRoutine);
        Values counts;
        for (int row = 0; row < console.rowCount(); ++row) {
            const events::JournalEntry* entry = console.at(row).entry();
            const bool isSuspicion =
                entry && entry->kind == events::JournalKind::Suspected && entry->count > 0;
            if (isSuspicion && entry->time >= since) {
                increment(counts[toText(entry->node())]);
            }
        }
        console.setGroupVisible(ConsoleModel::Routine, false);
        return counts;
    }
    /// Returns the last state that the rows from `since` on report for each node.
    Values consoleStates(base::WallTime since) const {
        using enum events::JournalKind;
        ConsoleModel& console = bridge().console();
        console.setGroupVisible(ConsoleModel::Routine, true);
        Values states;
        for (int row = 0; row < console.rowCount(); ++row) {
            const events::JournalEntry* entry = console.at(row).entry();
            if (!entry || entry->time < since || entry->node().empty() ||
                entry->category() != events::JournalCategory::Members) {
                continue;
            }
            if (entry->kind == Reaped || entry->kind == Replaced) {
                states.remove(toText(entry->node()));
            } else if (entry->state) {
                states[toText(entry->node())] = wire::stateName(*entry->state);
            }
        }
        console.setGroupVisible(ConsoleModel::Routine, false);
        return states;
    }
    Values consoleResults() const {
        Values results;
        const ConsoleModel& console = bridge().console();
        for (int row = 0; row < console.rowCount(); ++row) {
            if (const events::MessageRef message = console.message(row)) {
                results[QString::number(message->id)] = console.at(row).text(ConsoleRow::Note);
            }
        }
        return results;
    }

    /// The following functions read the list of incidents, which the overview also shows.
    Values listIncidents() const {
        Values incidents;
        for (int row = 0; row < findings().activeCount(); ++row) {
            incidents[toText(findings().incidentAt(row).id)] =
                describeIncident(findings().incidentAt(row));
        }
        return incidents;
    }
    /// Returns the start of the leading finding by the ID of the active incident.
    Values listLeadStarts() const {
        Values starts;
        for (int row = 0; row < findings().activeCount(); ++row) {
            const recording::RecordedIncident& incident = findings().incidentAt(row);
            starts[toText(incident.id)] = toText(incident.lead->time.from);
        }
        return starts;
    }
    Values listStarts() const { return readStarts(listRows()); }
    Values listEnds() const { return readEnds(listRows()); }
    /// Returns the IDs of the findings, and of their incidents, that start or end within a
    /// millisecond of a whole second.
    QStringList listIdsNearWholeSecond() const {
        const auto isNear = [](base::WallTime time) {
            return (time.time_since_epoch() + 1ms) % 1s <= 1ms;
        };
        QStringList ids;
        for (const recording::RecordedIncident& incident : listRows()) {
            for (const recording::FindingSpan* span : incident.spans) {
                if (isNear(span->time.from) || (span->isResolved && isNear(span->time.until))) {
                    ids << toText(span->finding.id) << toText(incident.id);
                }
            }
        }
        return ids;
    }
    /// Returns the active and the resolved incidents.
    Values listAllIncidents() const { return describeIncidents(listRows()); }

    /// The summary is not reloaded for less than a pixel, so its end can precede the present.
    base::WallTime timelineEnd() const {
        const TimelineScene& scene = showTimeline();
        return std::min(scene.scale.range.until, scene.summary->range.until);
    }
    Values timelineStates() const {
        Values states;
        const base::WallTime end = timelineEnd();
        for (const recording::LaneRow& row : showTimeline().rows) {
            if (!row.intervals.empty() && row.intervals.back().time.until >= end) {
                states[toText(row.name)] = memberStateName(row.intervals.back().state);
            }
        }
        return states;
    }
    Values timelineSuspicions(base::WallTime since = {}) const {
        Values counts;
        for (const recording::LaneRow& row : showTimeline().rows) {
            for (const base::WallTime time : row.suspicions) {
                if (row.kind == recording::LaneRow::Kind::Node && time >= since) {
                    increment(counts[toText(row.name)]);
                }
            }
        }
        return counts;
    }
    /// Returns the first periods in which each node was suspect, dead or disputed.
    Values timelinePeriods() const {
        Values periods;
        for (const recording::LaneRow& row : showTimeline().rows) {
            for (const recording::StatePeriod& period :
                 recording::listStatePeriods(row.intervals)) {
                addPeriod(periods, toText(row.name), memberStateName(period.state),
                          toText(period.time.from));
            }
        }
        return periods;
    }
    /// Returns the intervals of the first leader lane.
    std::vector<recording::LeaderInterval> timelineLeaders() const {
        const std::vector<recording::LaneRow>& rows = showTimeline().rows;
        return rows.empty() ? std::vector<recording::LeaderInterval>() : rows.front().leaders;
    }
    /// Has only the warnings and the critical incidents.
    Values timelineIncidents() const { return describeIncidents(listBands()); }
    Values timelineStarts() const { return readStarts(listBands()); }
    Values timelineEnds() const { return readEnds(listBands()); }

    Values reportSuspicions() const {
        Values counts = readReportNodes(R"(</td><td class="">(?<value>\d+)</td>)");
        counts.removeIf([](const auto& count) { return count.value() == "0"; });
        return counts;
    }
    Values reportPeriods() const {
        static const QRegularExpression period(R"(<div>(?:marked )?(\w+): (?:since )?(\S+) )");
        Values periods;
        const Values cells = readReportNodes(R"(<td class="states">(?<value>.*?)</td>)");
        for (const auto& [node, cell] : cells.asKeyValueRange()) {
            for (const QRegularExpressionMatch& match : period.globalMatch(cell)) {
                addPeriod(periods, node, match.captured(1), match.captured(2));
            }
        }
        return periods;
    }
    /// Returns true if the lane or the list of outages states that there was no leader.
    bool reportHasLeaderlessPeriod() const { return renderReport().contains(">No leader"); }
    /// Returns the severity and the heading of each incident.
    QStringList reportIncidents() const {
        static const QRegularExpression heading(
            R"re(<article [^>]*class="(\w+)"><h3>\[\d+\] (.*?) <span)re");
        QStringList incidents;
        for (const QRegularExpressionMatch& match : heading.globalMatch(renderReport())) {
            incidents << match.captured(1) + ' ' + unescape(match.captured(2)).toLower();
        }
        return incidents;
    }
    /// An uncertain start is an interval that ends at the recorded time.
    Values reportStarts() const {
        return readReportFindings(R"(<dt>Start</dt><dd>[^<]*(?<value>\d\d:\d\d:\d\d)</dd>)");
    }
    Values reportEnds() const {
        return readReportFindings(
            R"(<dt>Start</dt><dd>[^<]*</dd><dt>End</dt><dd>(?!Active)\D*(?<value>\d\d:\d\d:\d\d))");
    }

private:
    using Incidents = std::vector<recording::RecordedIncident>;

    SessionBridge& bridge() const { return *m_app.bridge; }
    const FindingsModel& findings() const { return bridge().findings(); }
    SessionPages& pages() const { return m_app.find<SessionPages>("sessionPages"); }
    QString headlineText() const { return m_app.find<QWidget>("headlineBar").accessibleName(); }

    static void increment(QString& count) { count = QString::number(count.toInt() + 1); }
    /// Returns the state with which a text starts, or the state that its first word refines.
    static QString parseState(const QString& text) {
        const QString word = text.section(QRegularExpression("\\W"), 0, 0).toLower();
        const Values refined{{"leaving", "alive"}, {"unreachable", "dead"}, {"hung", "dead"}};
        return refined.value(word, word);
    }
    /// The report shortens longer lists.
    static void addPeriod(Values& periods, const QString& node, const QString& state,
                          const QString& start) {
        constexpr int kMaxPeriods = 4;
        const bool isFault = state == "suspect" || state == "dead" || state == "disputed";
        if (isFault && periods.value(node).count(';') < kMaxPeriods) {
            periods[node] += state + " from " + start + "; ";
        }
    }

    void inspect(const QString& node) const {
        m_app.window->showTab(Tab::Cluster);
        m_app.window->selectNode(NodeName::fromUserInput(node));
        m_app.cluster.drain();
    }

    const TimelineScene& showTimeline() const {
        m_app.window->showTab(Tab::Timeline);
        return pages().timeline().timeline().scene();
    }
    Incidents listRows() const {
        Incidents incidents;
        for (int row = 0; row < findings().rowCount(); ++row) {
            incidents.push_back(findings().incidentAt(row));
        }
        return incidents;
    }
    Incidents listBands() const {
        Incidents incidents;
        for (const recording::IncidentBand& band : showTimeline().incidents.bands) {
            incidents.push_back(band.incident);
        }
        return incidents;
    }
    static QString describeIncident(const recording::RecordedIncident& incident) {
        return diagnosis::severityName(incident.severity) +
               (' ' + toText(incident.heading.english()).toLower());
    }
    static Values describeIncidents(const Incidents& incidents) {
        Values descriptions;
        for (const recording::RecordedIncident& incident : incidents) {
            descriptions[toText(incident.id)] = describeIncident(incident);
        }
        return descriptions;
    }
    static Values readStarts(const Incidents& incidents) {
        Values starts;
        for (const recording::RecordedIncident& incident : incidents) {
            for (const recording::FindingSpan* span : incident.spans) {
                starts[toText(span->finding.id)] = toText(span->time.from);
            }
        }
        return starts;
    }
    static Values readEnds(const Incidents& incidents) {
        Values ends;
        for (const recording::RecordedIncident& incident : incidents) {
            for (const recording::FindingSpan* span : incident.spans) {
                if (span->isResolved) {
                    ends[toText(span->finding.id)] = toText(span->time.until);
                }
            }
        }
        return ends;
    }

    QString renderReport() const {
        const HistoryModel& history = bridge().history();
        return toText(recording::renderReport(history.info(), *history.summary()));
    }
    static QString unescape(const QString& html) {
        return QTextDocumentFragment::fromHtml(html).toPlainText();
    }
    Values readReport(const QString& pattern) const {
        Values values;
        const Values escaped = matchAll(renderReport(), pattern);
        for (const auto& [key, value] : escaped.asKeyValueRange()) {
            values[unescape(key)] = value;
        }
        return values;
    }
    Values readReportNodes(const QString& cell) const {
        return readReport(R"(<td class="name"><b>(?<key>[^<]*)</b>.*?)" + cell);
    }
    Values readReportFindings(const QString& fields) const {
        return readReport("<dt>ID</dt><dd>(?<key>[^<]*)</dd>" + fields);
    }

    WindowFixture& m_app;
};

}  // namespace swimscope::gui::test::agreement
