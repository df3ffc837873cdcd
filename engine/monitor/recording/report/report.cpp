#include "engine/monitor/recording/report/report.h"

#include <algorithm>
#include <chrono>
#include <iterator>
#include <map>
#include <span>

#include "engine/common/base/format.h"
#include "engine/common/base/output_file.h"
#include "engine/common/base/text_list.h"
#include "engine/monitor/diagnosis/input/raft_timing.h"
#include "engine/monitor/diagnosis/status/formatting.h"
#include "engine/monitor/diagnosis/thresholds.h"
#include "engine/monitor/recording/report/style_sheet.h"
#include "engine/monitor/recording/report/timeline_svg.h"
#include "engine/monitor/recording/timeline/incident_bands.h"
#include "engine/monitor/recording/timeline/lane_layout.h"
#include "engine/monitor/recording/timeline/leader_periods.h"
#include "engine/monitor/recording/timeline/wall_time_scale.h"

namespace swimscope::recording {

namespace report {
namespace {

using base::counted;
using base::phrase;
using base::Phrase;
using diagnosis::Severity;

/// Limits on the lists in one table cell or finding.
constexpr std::size_t kMaxListedItems = 8;
constexpr std::size_t kMaxListedNames = 20;
constexpr std::size_t kMaxTagBytes = 300;
/// Maximum length of a range across midnight whose times need no date.
constexpr std::chrono::hours kMaxUndatedRange{12};

Phrase describeDuration(const FindingSpan& span, const ObservationGaps& gaps) {
    const base::Duration unobserved = gaps.measureWithin(span.time, span.finding.cause);
    const Phrase length =
        base::formatDuration(span.time.length() - unobserved, base::DurationStyle::TwoUnits);
    const bool isExact =
        span.isEndObserved() && span.finding.isStartObserved() && unobserved == base::Duration();
    return isExact ? length : phrase("at least {0}", length);
}

Phrase describeEnd(const FindingSpan& span) {
    if (span.isResolved) {
        return span.finding.isNoLongerChecked() ? phrase("No longer checked") : phrase("Resolved");
    }
    return phrase("Active when last observed");
}

/// Returns the findings that are visible without a click, in order of their starts: the lead, and a
/// few for each repetition.
std::vector<const FindingSpan*> listMainFindings(const RecordedIncident& incident) {
    std::vector<const FindingSpan*> spans{incident.lead};
    std::vector<const FindingSpan*> remaining = incident.spans;
    std::ranges::stable_sort(remaining, std::greater(), [](const FindingSpan* span) {
        return std::pair(span->finding.nodes.size(), !isSymptom(span->finding.cause));
    });
    for (const FindingSpan* span : remaining) {
        const diagnosis::CauseCode cause = span->finding.cause;
        const auto isAlike = [&](const FindingSpan* listed) {
            return (listed->finding.cause == cause || isSymptom(cause)) &&
                   std::chrono::abs(listed->time.from - span->time.from) <=
                       diagnosis::kGroupingWindow;
        };
        const auto represents = [&](const FindingSpan* listed) {
            return isAlike(listed) &&
                   std::ranges::all_of(span->finding.nodes, [listed](const std::string& node) {
                       return std::ranges::count(listed->finding.nodes, node) > 0;
                   });
        };
        constexpr std::ptrdiff_t kMaxAlike = 3;
        if (spans.size() < kMaxFindingsPerIncident && std::ranges::none_of(spans, represents) &&
            std::ranges::count_if(spans, isAlike) < kMaxAlike) {
            spans.push_back(span);
        }
    }
    std::ranges::stable_sort(spans, {}, [](const FindingSpan* span) { return span->time.from; });
    return spans;
}

/// Returns true if the finding of an outage in `site` covers `time`. The finding and the leader
/// lane start and end with different polls.
bool isCoveredByOutage(const std::vector<RecordedIncident>& incidents, const std::string& site,
                       TimeRange time) {
    const auto covers = [&](const FindingSpan* span) {
        const TimeRange reach{span->time.from - diagnosis::kRaftSilenceTime,
                              span->time.until + diagnosis::kRaftSilenceTime};
        const bool isAboutSite = isOutage(span->finding.cause) && span->finding.subject == site;
        const bool isWithinReach = reach.contains(time.from) && reach.contains(time.until);
        return isAboutSite && isWithinReach && overlaps(span->time, time);
    };
    return std::ranges::any_of(incidents, [&covers](const RecordedIncident& incident) {
        return std::ranges::any_of(incident.spans, covers);
    });
}

bool isLeaderChange(const SummaryEvent& event) {
    return event.kind == diagnosis::Change::Kind::LeaderChanged;
}

/// Returns true for a change of a node that no finding describes.
bool isNodeEvent(const SummaryEvent& event) {
    using enum diagnosis::Change::Kind;
    switch (event.kind) {
        case Restarted:
        case TagsChanged:
        case Replaced:
        case Moved:
        case Joined:
        case Left:
            return true;
        default:
            return false;
    }
}

Phrase describeSeverity(Severity severity) {
    switch (severity) {
        case Severity::Critical:
            return phrase("Critical");
        case Severity::Warning:
            return phrase("Warning");
        default:
            return phrase("Info");
    }
}

Markup makeCell(const char* style, const Markup& content) {
    return element("td", {{"class", style}}, content);
}

/// Returns one row of a chronological list.
Markup makeListEntry(const Markup& time, const Markup& content) {
    return element("div", {{"class", "entry"}},
                   element("div", {{"class", "note"}}, time) + element("div", content));
}

Markup linkToIncident(std::size_t number, const Markup& content) {
    return element("a", {{"href", "#" + incidentAnchor(number)}}, content);
}

class ReportWriter {
public:
    ReportWriter(const Summary& summary, const ReportLanguage& language)
        : m_summary(summary), m_contents(summary), m_language(language) {}

    Markup write(const RecordingInfo& info) const;

private:
    Markup text(const Phrase& content) const { return Markup(m_language.render(content)); }
    Markup note(const Phrase& content) const {
        return element("p", {{"class", "note"}}, text(content));
    }
    /// Omits the date and the time zone if the range of the report implies them.
    std::string formatTime(base::WallTime time) const;
    Phrase describePeriod(TimeRange time) const;
    /// The last state of a node has no end, because no other state was observed after it.
    Phrase describeState(const StatePeriod& period, bool isLast) const;
    Markup writeBadge(Severity severity) const;
    Markup writeTable(const std::vector<Phrase>& titles, const Markup& rows) const;
    /// Returns the first kMaxListedItems items in elements of this type, and the number of others.
    template <typename Item, typename Format>
    Markup writeItems(const char* tag, const std::vector<Item>& items, Format format) const;
    Markup writeTile(const Phrase& title, const Phrase& value, const Phrase& detail) const;
    Markup writeRttTile() const;
    Markup writeTiles() const;
    /// Returns nothing if `content` is empty.
    Markup writeSection(const Phrase& title, const Markup& content,
                        const Markup& caveat = {}) const;
    /// Lists the last `limit` events of one kind.
    Markup writeEvents(bool (*isListed)(const SummaryEvent&), std::size_t limit) const;
    Markup writeStoryEntry(const Markup& title, const FindingSpan& span) const;
    Markup writeStoryEntries(std::size_t number, const RecordedIncident& incident) const;
    /// Lists `incidents` and the other periods without a known leader, in order of their starts.
    Markup writeOutages(std::multimap<base::WallTime, Markup> incidents) const;
    /// Lists the outages, the leader changes, and then the other warnings and critical incidents.
    Markup writeStory() const;
    /// Collapses the lines beyond kVisibleEvidenceLines.
    Markup writeLines(std::span<const Phrase> lines) const;
    Markup writeFields(const FindingSpan& span) const;
    Markup writeIncident(std::size_t number, const RecordedIncident& incident) const;
    Markup writeNode(const NodeHistory& node) const;
    Markup writeNodes() const;

    const Summary& m_summary;
    const ReportContents m_contents;
    const ReportLanguage& m_language;
};

std::string ReportWriter::formatTime(base::WallTime time) const {
    const auto isConstant = [&](auto read) {
        return read(time) == read(m_summary.range.from) &&
               read(time) == read(m_summary.range.until);
    };
    if (!isConstant(base::utcOffsetAt)) {
        return base::formatTime(time, base::TimeStyle::Zoned);
    }
    const bool isOneDay =
        isConstant([](base::WallTime at) { return base::formatTime(at, base::TimeStyle::Date); });
    const bool isInShortRange =
        m_summary.range.contains(time) && m_summary.range.length() <= kMaxUndatedRange;
    return base::formatTime(
        time, isOneDay || isInShortRange ? base::TimeStyle::Second : base::TimeStyle::DateAndTime);
}

Phrase ReportWriter::describePeriod(TimeRange time) const {
    return phrase("{0} to {1} ({2})", formatTime(time.from), formatTime(time.until),
                  base::formatDuration(time.length(), base::DurationStyle::TwoUnits));
}

Phrase ReportWriter::describeState(const StatePeriod& period, bool isLast) const {
    if (isLast) {
        return phrase("since {0} (at least {1})", formatTime(period.time.from),
                      base::formatDuration(period.observed, base::DurationStyle::TwoUnits));
    }
    return phrase("{0} to {1} ({2})", formatTime(period.time.from), formatTime(period.time.until),
                  formatObservedDuration(period));
}

Markup ReportWriter::writeBadge(Severity severity) const {
    return element("span", {{"class", std::string("badge ") + severityName(severity)}},
                   text(describeSeverity(severity)));
}

Markup ReportWriter::writeTable(const std::vector<Phrase>& titles, const Markup& rows) const {
    Markup header;
    for (const Phrase& title : titles) {
        header += element("th", text(title));
    }
    return element("table", element("thead", element("tr", header)) + element("tbody", rows));
}

template <typename Item, typename Format>
Markup ReportWriter::writeItems(const char* tag, const std::vector<Item>& items,
                                Format format) const {
    Markup list;
    for (std::size_t i = 0; i < std::min(items.size(), kMaxListedItems); ++i) {
        list += element(tag, format(items[i])) + Markup(" ");
    }
    if (items.size() <= kMaxListedItems) {
        return list;
    }
    return list + element(tag, text(phrase("{0} more", items.size() - kMaxListedItems)));
}

Markup ReportWriter::writeTile(const Phrase& title, const Phrase& value,
                               const Phrase& detail) const {
    return element("div", element("dt", text(title)) +
                              element("dd", {{"class", "value"}}, text(value)) +
                              element("dd", {{"class", "note"}}, text(detail)));
}

Markup ReportWriter::writeRttTile() const {
    std::vector<base::Duration> medians;
    base::Duration highest{};
    for (const RttRollup& bucket : m_summary.rtt) {
        if (bucket.answered > 0) {
            medians.push_back(bucket.p50);
            highest = std::max(highest, bucket.p99);
        }
    }
    if (medians.empty()) {
        return {};
    }
    std::ranges::sort(medians);
    return writeTile(
        phrase("Median RTT"),
        base::formatDuration(medians[medians.size() / 2], base::DurationStyle::Milliseconds),
        phrase("highest p99: {0}",
               base::formatDuration(highest, base::DurationStyle::Milliseconds)));
}

Markup ReportWriter::writeTiles() const {
    const auto critical = std::ranges::count(m_contents.severities, Severity::Critical);
    const auto warning = std::ranges::count(m_contents.severities, Severity::Warning);
    const base::Duration observed = measureObservedTime(m_summary.range, m_contents.gaps);
    const auto suspected = std::ranges::count_if(
        m_contents.nodes, [](const NodeHistory& node) { return !node.suspicions.empty(); });
    return element("dl", {{"class", "tiles"}},
                   writeTile(phrase("Incidents"), phrase("{0}", m_contents.severities.size()),
                             phrase("{0} critical, {1} warning", critical, warning)) +
                       writeTile(phrase("Affected nodes"), phrase("{0}", m_contents.affectedCount),
                                 counted(m_contents.nodes.size(), "of {0} node", "of {0} nodes")) +
                       writeTile(phrase("Suspicions"), phrase("{0}", m_summary.suspicions.size()),
                                 counted(static_cast<std::size_t>(suspected), "{0} suspected node",
                                         "{0} suspected nodes")) +
                       writeRttTile() +
                       writeTile(phrase("Observed time"),
                                 base::formatDuration(observed, base::DurationStyle::TwoUnits),
                                 counted(m_contents.gaps.size(), "{0} gap", "{0} gaps")));
}

Markup ReportWriter::writeSection(const Phrase& title, const Markup& content,
                                  const Markup& caveat) const {
    return content.empty() ? content : element("h2", text(title)) + caveat + content;
}

Markup ReportWriter::writeEvents(bool (*isListed)(const SummaryEvent&), std::size_t limit) const {
    std::vector<SummaryEvent> events;
    std::ranges::copy_if(m_summary.events, std::back_inserter(events), isListed);
    Markup list;
    for (const SummaryEvent& event : std::span(events).last(std::min(events.size(), limit))) {
        list += makeListEntry(Markup(formatTime(event.at)), text(event.text));
    }
    if (events.size() > limit) {
        list += note(phrase("The report lists the last {0} of {1} events.", limit, events.size()));
    }
    return list;
}

Markup ReportWriter::writeStoryEntry(const Markup& title, const FindingSpan& span) const {
    const diagnosis::Finding& finding = span.finding;
    const auto format = [this](base::WallTime time) { return formatTime(time); };
    const Markup start =
        finding.isStartObserved()
            ? Markup(format(span.time.from))
            : text(diagnosis::formatStart(span.time.from, finding.startMargin, format));
    const Markup duration = element("b", text(describeDuration(span, m_contents.findingGaps)));
    return makeListEntry(
        start, title + element("div", duration + Markup(" · ") + text(describeEnd(span))));
}

Markup ReportWriter::writeStoryEntries(std::size_t number, const RecordedIncident& incident) const {
    const Markup heading =
        linkToIncident(number, text(phrase("[{0}] {1}", number, incident.heading))) + Markup(" ") +
        writeBadge(incident.severity);
    std::vector<const FindingSpan*> spans = listMainFindings(incident);
    // The consequences of an outage, such as its lost servers, would repeat its times.
    if (isOutage(incident.lead->finding.cause)) {
        std::erase_if(spans,
                      [](const FindingSpan* span) { return !isOutage(span->finding.cause); });
    }
    if (spans.size() == 1 && !incident.hasOwnHeading()) {
        return writeStoryEntry(heading, *incident.lead);
    }
    Markup entries =
        makeListEntry(text(counted(incident.spans.size(), "{0} finding", "{0} findings")), heading);
    for (const FindingSpan* span : spans) {
        Markup title = text(span->finding.text);
        if (span->finding.severity != incident.severity) {
            title += Markup(" ") + writeBadge(span->finding.severity);
        }
        entries += writeStoryEntry(title, *span);
    }
    return element("div", {{"class", "incident"}}, entries);
}

Markup ReportWriter::writeOutages(std::multimap<base::WallTime, Markup> incidents) const {
    std::multimap<base::WallTime, Markup> entries;
    for (const LeaderLane& lane : m_summary.leaders) {
        for (const LeaderInterval& interval : lane.intervals) {
            const bool lacksLeader = interval.isOutage || isProlongedUnknown(interval);
            if (!lacksLeader || isCoveredByOutage(m_contents.incidents, lane.site, interval.time)) {
                continue;
            }
            const Phrase title = interval.isOutage ? phrase("No leader in {0}", lane.site)
                                                   : phrase("Leader unknown in {0}", lane.site);
            const Markup duration = element("b", text(formatPolledDuration(interval)));
            entries.emplace(interval.time.from,
                            makeListEntry(Markup(formatTime(interval.time.from)),
                                          text(title) + element("div", duration)));
        }
    }
    const std::size_t total = entries.size();
    while (entries.size() > kMaxReportedLeaderChanges) {
        entries.erase(entries.begin());
    }
    const std::size_t listed = entries.size();
    incidents.merge(entries);
    Markup list;
    for (const auto& [start, entry] : incidents) {
        list += entry;
    }
    if (listed < total) {
        list += note(phrase("The report lists the last {0} of {1} events.", listed, total));
    }
    return list;
}

Markup ReportWriter::writeStory() const {
    std::multimap<base::WallTime, Markup> outageIncidents;
    Markup faults;
    for (std::size_t i = 0; i < m_contents.incidents.size(); ++i) {
        const RecordedIncident& incident = m_contents.incidents[i];
        if (incident.severity == Severity::Info) {
            continue;
        }
        if (isOutage(incident.lead->finding.cause)) {
            outageIncidents.emplace(incident.lead->time.from, writeStoryEntries(i + 1, incident));
        } else {
            faults += writeStoryEntries(i + 1, incident);
        }
    }
    Markup story;
    if (m_summary.observed.empty()) {
        story = element("p", text(phrase("The cluster was not observed in this time range.")));
    } else if (outageIncidents.empty() && faults.empty()) {
        story = element(
            "p", text(phrase("No warning or critical finding was active in the observed time.")));
    }
    const Markup outages = writeOutages(std::move(outageIncidents));
    story += writeSection(
        phrase("Outages"), outages,
        note(phrase(
            "Covers only the losses of a leader, quorum or ring that polls detected. An unknown "
            "leader may or may not be an outage. Swimscope does not test writes, which can fail "
            "for longer or at other times.")));
    story += writeSection(phrase("Leader changes"),
                          writeEvents(isLeaderChange, kMaxReportedLeaderChanges),
                          note(phrase("Each time is that of the detection. The election can be "
                                      "earlier, especially after a gap.")));
    // A fault in the same time range need not be a cause of an outage.
    story += writeSection(outages.empty() ? phrase("Faults") : phrase("Causes and other faults"),
                          faults);
    if (m_contents.incidents.size() < m_contents.severities.size()) {
        story += note(phrase("The report lists the {0} most severe of {1} incidents.",
                             m_contents.incidents.size(), m_contents.severities.size()));
    }
    return story;
}

Markup ReportWriter::writeLines(std::span<const Phrase> lines) const {
    const auto list = [this](std::span<const Phrase> part) {
        Markup items;
        for (const Phrase& line : part) {
            items += element("li", text(line));
        }
        return items.empty() ? items : element("ul", items);
    };
    if (lines.size() <= kVisibleEvidenceLines) {
        return list(lines);
    }
    const std::span<const Phrase> rest = lines.subspan(kVisibleEvidenceLines);
    return list(lines.first(kVisibleEvidenceLines)) +
           element("details",
                   element("summary", text(phrase("{0} more", rest.size()))) + list(rest));
}

Markup ReportWriter::writeFields(const FindingSpan& span) const {
    const diagnosis::Finding& finding = span.finding;
    Markup fields;
    const auto add = [&](const Phrase& title, const Markup& value) {
        if (!value.empty()) {
            fields += element("dt", text(title)) + element("dd", value);
        }
    };
    const auto format = [this](base::WallTime time) { return formatTime(time); };
    add(phrase("ID"), Markup(finding.id));
    add(phrase("Start"), text(diagnosis::formatStart(span.time.from, finding.startMargin, format)));
    if (span.isResolved && !finding.isNoLongerChecked()) {
        add(phrase("End"), text(diagnosis::formatEnd(span.time.until, finding.endMargin, format)));
    } else {
        add(phrase("End"),
            text(phrase("{0} ({1})", describeEnd(span), formatTime(span.time.until))));
    }
    add(phrase("Duration"), text(describeDuration(span, m_contents.findingGaps)));
    add(phrase("Nodes"), text(base::formatList(finding.nodes, kMaxListedNames)));
    if (span.time.until - kEvidenceTolerance > m_summary.range.until) {
        return element("dl", fields) +
               note(phrase("The finding continued after this time range. Its title and nodes are "
                           "the last recorded ones, and its evidence and advice are omitted."));
    }
    add(span.isResolved ? phrase("Evidence at the time") : phrase("Evidence"),
        writeLines(finding.evidence));
    add(phrase("Possible causes"), writeLines(diagnosis::formatCandidates(finding.candidates)));
    add(span.isResolved ? phrase("Advice at the time") : phrase("Advice"), text(finding.advice));
    return element("dl", fields);
}

Markup ReportWriter::writeIncident(std::size_t number, const RecordedIncident& incident) const {
    const auto writeTitle = [this](const FindingSpan* span) {
        return element("h4", text(span->finding.text));
    };
    const Markup heading = element("h3", text(phrase("[{0}] {1}", number, incident.heading)) +
                                             Markup(" ") + writeBadge(incident.severity));
    Markup content;
    const std::vector<const FindingSpan*> visible = listMainFindings(incident);
    std::vector<const FindingSpan*> remaining = incident.spans;
    for (const FindingSpan* span : visible) {
        if (visible.size() > 1 || incident.hasOwnHeading()) {
            content += writeTitle(span);
        }
        content += writeFields(*span);
        std::erase(remaining, span);
    }
    if (!remaining.empty()) {
        const std::size_t count = std::min({remaining.size(), kMaxFindingsPerIncident,
                                            kMaxCollapsedFindings / m_contents.incidents.size()});
        Markup details = element(
            "summary", text(counted(remaining.size(), "{0} more finding", "{0} more findings")));
        for (const FindingSpan* span : std::span(remaining).first(count)) {
            details += writeTitle(span) + writeFields(*span);
        }
        if (count < remaining.size()) {
            details += note(
                phrase("The report lists the first {0} of {1} findings.", count, remaining.size()));
        }
        content += element("details", details);
    }
    // The first sections have the times of a resolved incident, and its advice no longer applies.
    if (incident.isResolved()) {
        content = element("details", element("summary", text(phrase("Details"))) + content);
    }
    return element("article",
                   {{"id", incidentAnchor(number)}, {"class", severityName(incident.severity)}},
                   heading + content);
}

Markup ReportWriter::writeNode(const NodeHistory& node) const {
    std::string tags;
    for (const char* key : kPlacementTags) {
        if (const auto tag = node.lane->tags.find(key); tag != node.lane->tags.end()) {
            base::appendItem(tags, ", ", tag->first + "=" + tag->second);
        }
    }
    const std::vector<StatePeriod> periods = listStatePeriods(node.lane->intervals);
    const Markup states = writeItems("div", node.problems, [&](const StatePeriod& period) {
        // The history has the peers' verdict, which a node behind a partition gets too.
        const bool isDead = period.state == diagnosis::MemberState::Dead;
        return text(phrase("{0}: {1}",
                           isDead ? phrase("marked dead") : diagnosis::formatState(period.state),
                           describeState(period, /*isLast=*/period == periods.back())));
    });
    const Markup incidents = writeItems("span", node.incidents, [](std::size_t number) {
        return linkToIncident(number, Markup(std::to_string(number)));
    });
    return element("tr",
                   makeCell("name", element("b", Markup(base::printableName(node.lane->name))) +
                                        element("div", Markup(node.lane->address)) +
                                        element("div", {{"class", "tags"}},
                                                Markup(base::truncateText(tags, kMaxTagBytes)))) +
                       makeCell("states", states) +
                       makeCell("", Markup(std::to_string(node.suspicions.size()))) +
                       makeCell("", incidents));
}

Markup ReportWriter::writeNodes() const {
    const std::size_t count = std::min(m_contents.affectedCount, kMaxReportedNodes);
    if (count == 0) {
        return {};
    }
    Markup rows;
    for (const NodeHistory& node : std::span(m_contents.nodes).first(count)) {
        rows += writeNode(node);
    }
    Markup section =
        element("h2", text(phrase("Affected nodes"))) +
        writeTable({phrase("Node"), phrase("States"), phrase("Suspicions"), phrase("Incidents")},
                   rows);
    if (count == m_contents.affectedCount) {
        return section;
    }
    return section + note(phrase("The table lists the {0} most affected of {1} nodes.", count,
                                 m_contents.affectedCount));
}

Markup ReportWriter::write(const RecordingInfo& info) const {
    const Markup title =
        text(info.clusterName.empty() ? phrase("Incident report")
                                      : phrase("Incident report: {0}", info.clusterName));
    const TimeRange range = m_summary.range;
    Markup body =
        element("h1", title) +
        note(phrase("{0} to {1} ({2})", base::formatTime(range.from, base::TimeStyle::Zoned),
                    base::formatTime(range.until, base::TimeStyle::Zoned),
                    base::formatDuration(range.length(), base::DurationStyle::TwoUnits))) +
        note(phrase("This report contains node names, addresses and tag values. Check it "
                    "before you share it.")) +
        writeStory();
    body += element("h2", text(phrase("Timeline"))) + writeTiles() +
            drawTimeline(m_contents, m_language) +
            element("div", {{"class", "note"}},
                    writeItems("div", m_contents.gaps, [this](TimeRange gap) {
                        return text(phrase("Not observed: {0}", describePeriod(gap)));
                    }));
    if (m_summary.isTruncated) {
        body += note(phrase("The time range has too many entries, so the oldest are omitted."));
    }
    if (!m_contents.incidents.empty()) {
        body += element("h2", text(phrase("Incidents")));
    }
    for (std::size_t i = 0; i < m_contents.incidents.size(); ++i) {
        body += writeIncident(i + 1, m_contents.incidents[i]);
    }
    body += writeSection(phrase("Node events"), writeEvents(isNodeEvent, kMaxReportedEvents));
    body += writeNodes() +
            element("footer", text(phrase("Recorded with Swimscope {0}.", info.writerVersion)));
    const Markup head =
        Markup::literal(R"(<meta charset="utf-8">)"
                        R"(<meta name="viewport" content="width=device-width,initial-scale=1">)"
                        R"(<meta http-equiv="Content-Security-Policy" )"
                        R"(content="default-src 'none'; style-src 'unsafe-inline'">)") +
        element("title", title) + element("style", Markup::literal(kStyleSheet));
    return element("html", {{"lang", m_language.tag}},
                   element("head", head) + element("body", body));
}

}  // namespace
}  // namespace report

std::string renderReport(const RecordingInfo& info, const Summary& summary,
                         const ReportLanguage& language) {
    return "<!DOCTYPE html>\n" + report::ReportWriter(summary, language).write(info).source() +
           "\n";
}

base::Status saveReport(const std::string& path, const std::string& html) {
    return base::writeFile(path, html, base::NewFileMode::Private);
}

}  // namespace swimscope::recording
