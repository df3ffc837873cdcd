#include "engine/monitor/recording/report/timeline_svg.h"

#include <algorithm>
#include <cmath>
#include <map>
#include <span>
#include <utility>

#include "engine/common/base/address.h"
#include "engine/common/base/bytes.h"
#include "engine/common/base/format.h"
#include "engine/monitor/diagnosis/status/formatting.h"
#include "engine/monitor/recording/timeline/incident_bands.h"
#include "engine/monitor/recording/timeline/lane_layout.h"
#include "engine/monitor/recording/timeline/leader_periods.h"

namespace swimscope::recording::report {

namespace {

/// The horizontal dimensions of one drawing. Text scales with an SVG image, so the style sheet
/// selects the drawing that suits the window.
struct TimelineSize {
    const char* name;
    int width;
    int plotLeft;
    int plotRight;
};

/// Dimensions in SVG user units.
constexpr TimelineSize kWideTimeline{"wide", 1000, 150, 980};
constexpr TimelineSize kNarrowTimeline{"narrow", 480, 120, 476};
constexpr int kBandPitch = 23;
constexpr int kLanePitch = 17;
constexpr int kChartHeight = 80;
constexpr int kMinBandWidth = 24;
constexpr int kLaneHeight = 14;
/// A state is drawn at least this wide, which keeps a short one visible and limits the size.
constexpr int kMinStateWidth = 2;
constexpr int kMinLabeledWidth = 50;
constexpr int kMinTickDistance = 72;

std::string number(int value) {
    return std::to_string(value);
}

/// Estimates the width of the character that starts with this UTF-8 byte. The font is unknown, so
/// the estimate is generous.
int estimateWidth(char byte) {
    const auto value = static_cast<unsigned char>(byte);
    if (value >= 0xe0) {
        return 12;
    }
    if (!base::startsCodePoint(byte)) {
        return 0;
    }
    return value >= 'A' && value <= 'Z' ? 9 : 7;
}

int estimateWidth(std::string_view text) {
    int width = 0;
    for (const char byte : text) {
        width += estimateWidth(byte);
    }
    return width;
}

/// Shortens text in the middle, because node names often differ only at their end.
std::string elide(const std::string& text, int maxWidth) {
    if (estimateWidth(text) <= maxWidth) {
        return text;
    }
    const int half = (maxWidth - estimateWidth("…")) / 2;
    std::size_t head = 0;
    for (int width = 0; (width += estimateWidth(text[head])) <= half;) {
        ++head;
    }
    std::size_t tail = text.size();
    for (int width = 0; (width += estimateWidth(text[tail - 1])) <= half;) {
        --tail;
    }
    while (tail < text.size() && estimateWidth(text[tail]) == 0) {
        ++tail;
    }
    return text.substr(0, head) + "…" + text.substr(tail);
}

Markup drawRect(const std::string& style, int x, int y, int width, int height) {
    return element("rect", {{"class", style},
                            {"x", number(x)},
                            {"y", number(y)},
                            {"width", number(width)},
                            {"height", number(height)}});
}

Markup drawText(const char* style, int x, int y, const std::string& text) {
    return element("text", {{"class", style}, {"x", number(x)}, {"y", number(y)}}, Markup(text));
}

Markup drawPath(const std::string& style, const std::string& steps) {
    return steps.empty() ? Markup() : element("path", {{"class", style}, {"d", steps}});
}

std::string moveTo(int x, int y) {
    return "M" + number(x) + " " + number(y);
}

/// Draws the parts from top to bottom.
class TimelinePainter {
public:
    TimelinePainter(const ReportContents& contents, const ReportLanguage& language,
                    TimelineSize size)
        : m_contents(contents),
          m_size(size),
          m_scale(contents.summary.range, m_size.plotLeft, m_size.plotRight, contents.gaps),
          m_language(language) {}

    Markup draw();

private:
    int toX(base::WallTime time) const;
    void drawIncidents();
    Markup drawPeriods(const RecordedIncident& incident, int y) const;
    void drawLanes();
    std::string describeRow(const LaneRow& row) const;
    Markup drawStates(const LaneRow& row) const;
    Markup drawShares(const LaneRow& row) const;
    Markup drawLeaders(const LaneRow& row) const;
    void drawLegend();
    void drawRtt();
    Markup drawGapsAndAxis() const;

    const ReportContents& m_contents;
    const TimelineSize m_size;
    const WallTimeScale m_scale;
    const ReportLanguage& m_language;
    Markup m_content;
    int m_y = 4;
};

int TimelinePainter::toX(base::WallTime time) const {
    return static_cast<int>(std::lround(m_scale.toX(time)));
}

Markup TimelinePainter::draw() {
    drawIncidents();
    drawLanes();
    drawRtt();
    const Markup background = drawGapsAndAxis();
    m_y += 42;
    drawLegend();
    return element("svg",
                   {{"class", m_size.name},
                    {"viewBox", "0 0 " + number(m_size.width) + " " + number(m_y + 8)},
                    {"aria-label", m_language.render(base::phrase("Timeline"))}},
                   background + m_content);
}

void TimelinePainter::drawIncidents() {
    const IncidentBands incidents = layOutIncidents(m_contents.summary, m_scale, kMinBandWidth,
                                                    /*maxRows=*/kMaxNumberedIncidents);
    for (const IncidentBand& band : incidents.bands) {
        const std::string title =
            m_language.render(base::phrase("[{0}] {1}", band.number, band.incident.heading));
        const auto left = static_cast<int>(band.left);
        const int y = m_y + band.row * kBandPitch;
        m_content += element(
            "a",
            {{"class", diagnosis::severityName(band.incident.severity)},
             {"href", "#" + incidentAnchor(band.number)}},
            element("title", Markup(base::printable(title))) + drawPeriods(band.incident, y) +
                drawText("middle", left + kMinBandWidth / 2, y + 14, std::to_string(band.number)));
    }
    if (incidents.rowCount > 0) {
        m_content += drawText("heading", 0, m_y + 14, m_language.render(base::phrase("Incidents")));
        m_y += incidents.rowCount * kBandPitch + 8;
    }
}

Markup TimelinePainter::drawPeriods(const RecordedIncident& incident, int y) const {
    Markup rectangles;
    for (const TimeRange& period : incident.listPeriods()) {
        const int left = toX(period.from);
        const int width = std::max(toX(period.until) - left, 2);
        rectangles +=
            drawRect("band", left, y, width, 19) + drawRect("period", left, y + 16, width, 3);
    }
    return rectangles;
}

void TimelinePainter::drawLanes() {
    const Summary& summary = m_contents.summary;
    const int maxWidth = m_size.plotLeft - 6;
    for (const LaneRow& row : layOutLanes(summary, {.range = summary.range,
                                                    .groupTag = suggestGroupTag(summary),
                                                    .capacity = kMaxLanes})) {
        const std::string label = describeRow(row);
        // Names in one domain differ only before its first dot.
        const bool isLongName = row.kind == LaneRow::Kind::Node && estimateWidth(label) > maxWidth;
        const bool hasDomain =
            isLongName && !base::IpAddress::parse(label.substr(0, label.find(':')));
        const std::string shown = hasDomain ? label.substr(0, label.find('.', 1)) : label;
        const char* style = row.kind == LaneRow::Kind::Group ? "heading" : "";
        m_content += element("g", element("title", Markup(label)) +
                                      drawText(style, 0, m_y + 12, elide(shown, maxWidth)) +
                                      drawShares(row) + drawStates(row) + drawLeaders(row));
        m_y += kLanePitch;
    }
    m_y += 20;
}

std::string TimelinePainter::describeRow(const LaneRow& row) const {
    std::string name = base::printableName(row.name);
    switch (row.kind) {
        case LaneRow::Kind::Group:
            return m_language.render(row.name.empty()
                                         ? base::phrase("No tag ({0})", row.nodeCount)
                                         : base::phrase("{0} ({1})", name, row.nodeCount));
        case LaneRow::Kind::Remainder:
            return m_language.render(row.problemCount > 0
                                         ? base::phrase("{0} more", row.nodeCount)
                                         : base::phrase("{0} healthy", row.nodeCount));
        case LaneRow::Kind::Leader:
            return m_language.render(base::phrase("Leader of {0}", name));
        case LaneRow::Kind::Node:
            break;
    }
    return name;
}

Markup TimelinePainter::drawStates(const LaneRow& row) const {
    std::map<MemberState, std::string> paths;
    std::map<MemberState, int> drawnUntil;
    const auto add = [&](TimeRange time, MemberState state) {
        const int left = std::max(toX(time.from), drawnUntil[state]);
        const int right = std::max(toX(time.until), toX(time.from) + kMinStateWidth);
        if (right - left >= kMinStateWidth) {
            paths[state] += moveTo(left, m_y + 8) + "H" + number(right);
            drawnUntil[state] = right;
        }
    };
    for (const StateInterval& interval : row.intervals) {
        add(interval.time, interval.state);
    }
    drawnUntil.clear();
    for (const base::WallTime time : row.suspicions) {
        add({time, time}, MemberState::Suspect);
    }
    Markup lane;
    for (const auto& [state, steps] : paths) {
        lane += drawPath(std::string("lane ") + memberStateName(state), steps);
    }
    for (const FindingSpan* span :
         std::span(row.findings).last(std::min(row.findings.size(), kMaxNumberedIncidents))) {
        const int left = toX(span->time.from);
        lane += drawRect(std::string("culprit ") + severityName(span->finding.severity), left,
                         m_y + kLaneHeight - 1,
                         std::max(toX(span->time.until) - left, kMinStateWidth), 2);
    }
    return lane;
}

Markup TimelinePainter::drawShares(const LaneRow& row) const {
    std::map<MemberState, std::string> paths;
    int drawnUntil = 0;
    for (const StateShares& shares : row.shares) {
        const int left = std::max(toX(shares.time.from), drawnUntil);
        const int right = toX(shares.time.until);
        if (right <= left) {
            continue;
        }
        drawnUntil = right;
        for (const LaneSlice& slice : sliceLane(shares)) {
            const auto toY = [this](double share) {
                return m_y + 1 + static_cast<int>(std::lround(share * kLaneHeight));
            };
            paths[slice.state] += moveTo(left, toY(slice.top)) + "H" + number(right) + "V" +
                                  number(toY(slice.top + slice.height)) + "H" + number(left);
        }
    }
    Markup lane;
    for (const auto& [state, steps] : paths) {
        lane += drawPath(std::string("share ") + memberStateName(state), steps);
    }
    return lane;
}

Markup TimelinePainter::drawLeaders(const LaneRow& row) const {
    Markup leaders;
    Markup outages;
    std::map<bool, int> drawnUntil;
    for (const LeaderInterval& interval : row.leaders) {
        const int left = toX(interval.time.from);
        const int width = std::max(toX(interval.time.until) - left, kMinStateWidth);
        if (left + width <= drawnUntil[interval.isOutage]) {
            continue;
        }
        drawnUntil[interval.isOutage] = left + width;
        const std::string text = m_language.render(formatLeaderLabel(interval));
        Markup bar =
            element("title", Markup(text)) + drawRect("", left, m_y + 1, width, kLaneHeight);
        if (width >= (interval.leader.empty() ? estimateWidth(text) + 8 : kMinLabeledWidth)) {
            bar += drawText("", left + 4, m_y + 12, elide(text, width - 8));
        }
        if (interval.isOutage) {
            outages += element("g", {{"class", "no-quorum"}}, bar);
        } else {
            const char* style = interval.leader.empty() ? "leader-unknown" : "leader";
            leaders += element("g", {{"class", style}}, bar);
        }
    }
    // The next leader must not cover a short outage.
    return leaders + outages;
}

void TimelinePainter::drawLegend() {
    int x = m_size.plotLeft;
    // Returns the position of the entry's symbol.
    const auto addLabel = [&](const base::Phrase& name) {
        const std::string text = m_language.render(name);
        const int width = estimateWidth(text) + 36;
        if (x + width > m_size.width) {
            x = m_size.plotLeft;
            m_y += kBandPitch;
        }
        m_content += drawText("", x + 19, m_y + 4, text);
        return std::exchange(x, x + width);
    };
    for (const MemberState state : diagnosis::kMemberStates) {
        const int left = addLabel(diagnosis::formatState(state));
        m_content += drawPath(std::string("lane ") + diagnosis::memberStateName(state),
                              moveTo(left, m_y) + "h14");
    }
    const int left = addLabel(base::phrase("not observed"));
    m_content += drawRect("gap", left, m_y - 6, 14, 12);
}

void TimelinePainter::drawRtt() {
    base::Duration highest{};
    for (const RttRollup& bucket : m_contents.summary.rtt) {
        highest = std::max(highest, bucket.answered > 0 ? bucket.p99 : base::Duration{});
    }
    if (highest == base::Duration{}) {
        m_y -= 14;
        return;
    }
    const double highestMs = std::clamp(base::toMilliseconds(highest), 1.0, 1e9);
    const double magnitude = std::pow(10.0, std::floor(std::log10(highestMs)));
    const double scaleMs = std::ceil(highestMs / magnitude) * magnitude;
    const int bottom = m_y + kChartHeight;
    const auto toY = [&](base::Duration rtt) {
        const double fraction = std::clamp(base::toMilliseconds(rtt) / scaleMs, 0.0, 1.0);
        return bottom - static_cast<int>(std::lround(fraction * kChartHeight));
    };
    std::string area;
    std::string line;
    int lineEnd = 0;
    for (const RttRollup& bucket : m_contents.summary.rtt) {
        if (bucket.answered > 0) {
            const int left = toX(bucket.time.from);
            const int right = toX(bucket.time.until);
            area += moveTo(left, bottom) + "V" + number(toY(bucket.p99)) + "H" + number(right) +
                    "V" + number(bottom);
            line += left == lineEnd ? "V" + number(toY(bucket.p50)) : moveTo(left, toY(bucket.p50));
            line += "H" + number(lineEnd = right);
        }
    }
    const std::string across = "H" + number(m_size.plotRight);
    m_content += drawText("heading", 0, m_y + 14, m_language.render(base::phrase("RTT"))) +
                 drawText("", 0, m_y + 32, m_language.render(base::phrase("p50 (line)"))) +
                 drawText("", 0, m_y + 48, m_language.render(base::phrase("p99 (area)"))) +
                 drawText("end", m_size.plotLeft - 6, m_y + 4,
                          m_language.render(base::phrase("{0} ms", std::lround(scaleMs)))) +
                 drawText("end", m_size.plotLeft - 6, bottom + 4, "0") +
                 drawPath("grid", moveTo(m_size.plotLeft, m_y) + across +
                                      moveTo(m_size.plotLeft, bottom) + across) +
                 drawPath("p99", area) + drawPath("p50", line);
    m_y = bottom;
}

Markup TimelinePainter::drawGapsAndAxis() const {
    std::string gaps;
    int drawnUntil = 0;
    for (const TimeRange& gap : m_contents.gaps) {
        const int left = std::max(toX(gap.from), drawnUntil);
        if (const int right = std::max(toX(gap.until), toX(gap.from) + 1); right > left) {
            gaps += moveTo(left, 0) + "V" + number(m_y) + "H" + number(drawnUntil = right) + "V0z";
        }
    }
    std::string grid;
    Markup labels;
    for (const WallTimeScale::Tick& tick : m_scale.ticks(kMinTickDistance)) {
        grid += moveTo(toX(tick.time), 0) + "V" + number(m_y + 4);
        labels += drawText("middle", std::min(toX(tick.time), m_size.width - 40), m_y + 18,
                           base::formatTime(tick.time, tick.style));
    }
    const Markup hatch = element("pattern",
                                 {{"id", std::string("hatch-") + m_size.name},
                                  {"width", "6"},
                                  {"height", "6"},
                                  {"patternUnits", "userSpaceOnUse"},
                                  {"patternTransform", "rotate(45)"}},
                                 drawPath("", "M3 0V6"));
    return element("defs", hatch) + drawPath("gap", gaps) + drawPath("grid", grid) + labels;
}

}  // namespace

Markup drawTimeline(const ReportContents& contents, const ReportLanguage& language) {
    return TimelinePainter(contents, language, kWideTimeline).draw() +
           TimelinePainter(contents, language, kNarrowTimeline).draw();
}

}  // namespace swimscope::recording::report
