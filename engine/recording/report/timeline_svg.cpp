#include "engine/recording/report/timeline_svg.h"

#include <algorithm>
#include <array>
#include <cmath>
#include <map>
#include <optional>
#include <span>

#include "engine/base/format.h"
#include "engine/recording/store/schema.h"

namespace swimscope::recording::report {

namespace {

/// Dimensions in SVG user units.
constexpr int kWidth = 1000;
constexpr int kPlotLeft = 150;
constexpr int kPlotWidth = 830;
constexpr int kPlotRight = kPlotLeft + kPlotWidth;
constexpr int kBandPitch = 23;
constexpr int kLanePitch = 17;
constexpr int kChartHeight = 80;
constexpr int kMaxTitleWidth = 480;
/// Lanes are drawn in columns of this width, which keeps a short state visible and limits the size.
constexpr int kColumnWidth = 2;
constexpr int kColumns = kPlotWidth / kColumnWidth;
constexpr std::size_t kMaxBandRows = 10;
constexpr int kMaxTicks = 9;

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
    if ((value & 0xc0) == 0x80) {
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

std::chrono::seconds chooseTickInterval(base::Duration length) {
    for (const int seconds :
         {1, 2, 5, 10, 15, 30, 60, 120, 300, 600, 900, 1800, 3600, 7200, 10800, 21600, 43200}) {
        if (std::chrono::seconds(seconds) * kMaxTicks >= length) {
            return std::chrono::seconds(seconds);
        }
    }
    return std::chrono::ceil<std::chrono::days>(length / kMaxTicks);
}

/// Draws the parts from top to bottom.
class TimelinePainter {
public:
    TimelinePainter(const Incident& incident, const ReportLanguage& language)
        : m_incident(incident), m_range(incident.summary.range), m_language(language) {}

    Markup draw();

private:
    int toX(base::WallTime time) const;
    void drawFindings();
    void drawLanes();
    void drawLane(const std::string& label, std::span<const NodeHistory> nodes);
    void drawLegend();
    void drawRtt();
    Markup drawGapsAndAxis() const;

    const Incident& m_incident;
    const TimeRange m_range;
    const ReportLanguage& m_language;
    Markup m_content;
    int m_y = 4;
};

int TimelinePainter::toX(base::WallTime time) const {
    const auto offset = std::clamp(time, m_range.from, m_range.until) - m_range.from;
    const double share = 1.0 * offset / std::max(m_range.length(), base::Duration(1));
    return kPlotLeft + static_cast<int>(share * kPlotWidth);
}

Markup TimelinePainter::draw() {
    drawFindings();
    drawLanes();
    drawRtt();
    const Markup background = drawGapsAndAxis();
    m_y += 42;
    drawLegend();
    return element("svg",
                   {{"viewBox", "0 0 " + number(kWidth) + " " + number(m_y + 8)},
                    {"aria-label", m_language.render(base::phrase("Timeline"))}},
                   background + m_content);
}

void TimelinePainter::drawFindings() {
    std::vector<std::vector<std::pair<int, int>>> rows;
    std::size_t omitted = m_incident.findingCount - m_incident.findings.size();
    // Critical findings take their rows first, and info findings have no band.
    std::vector<std::size_t> order;
    for (const auto severity : {diagnosis::Severity::Critical, diagnosis::Severity::Warning}) {
        for (std::size_t index = 0; index < m_incident.findings.size(); ++index) {
            if (m_incident.findings[index]->finding.severity == severity) {
                order.push_back(index);
            }
        }
    }
    for (const std::size_t index : order) {
        const FindingSpan& span = *m_incident.findings[index];
        const std::string title = base::printable(
            m_language.render(base::phrase("{0}. {1}", index + 1, span.finding.text)));
        const int left = std::min(toX(span.time.from), kPlotRight - 4);
        const int right = std::max(toX(span.time.until), left + 4);
        const int availableWidth = std::max({right - left, kWidth - right, left - kPlotLeft}) - 6;
        const std::string label = elide(title, std::min(availableWidth, kMaxTitleWidth));
        const int labelWidth = estimateWidth(label) + 6;
        // The label is inside the band, or else beside it where space permits.
        const bool isInside = right - left >= labelWidth;
        const bool isBefore = !isInside && right + labelWidth > kWidth;
        const int from = isBefore ? left - labelWidth : left;
        const int until = (isInside || isBefore ? right : right + labelWidth) + 4;
        auto row = std::ranges::find_if(rows, [&](const auto& used) {
            return std::ranges::none_of(
                used, [&](auto other) { return other.first < until && from < other.second; });
        });
        if (row == rows.end() && rows.size() == kMaxBandRows) {
            ++omitted;
            continue;
        }
        row = row == rows.end() ? rows.emplace(row) : row;
        row->emplace_back(from, until);
        const auto labelStart = (isInside ? left : right) + 6;
        const int y = m_y + static_cast<int>(row - rows.begin()) * kBandPitch;
        m_content += element(
            "a",
            {{"class", diagnosis::severityName(span.finding.severity)},
             {"href", "#" + findingAnchor(index + 1)}},
            element("title", Markup(title)) + drawRect("band", left, y, right - left, 19) +
                drawText(isBefore ? "end" : "", isBefore ? left - 6 : labelStart, y + 14, label));
    }
    if (!rows.empty()) {
        m_content += drawText("heading", 0, m_y + 14, m_language.render(base::phrase("Findings")));
        m_y += static_cast<int>(rows.size()) * kBandPitch + 8;
    }
    if (omitted > 0) {
        m_content += drawText("", kPlotLeft, m_y + 6,
                              m_language.render(base::counted(omitted, "{0} finding is not drawn.",
                                                              "{0} findings are not drawn.")));
        m_y += kBandPitch;
    }
}

void TimelinePainter::drawLanes() {
    const std::span<const NodeHistory> nodes = m_incident.nodes;
    const std::size_t affected = m_incident.affectedCount;
    const std::size_t separate =
        nodes.size() <= kMaxLanes ? nodes.size() : std::min(affected, kMaxLanes - 2);
    for (std::size_t i = 0; i < separate; ++i) {
        drawLane(base::printableName(nodes[i].lane->name), nodes.subspan(i, 1));
    }
    if (affected > separate) {
        drawLane(m_language.render(base::phrase("{0} more affected", affected - separate)),
                 nodes.subspan(separate, affected - separate));
    }
    if (const auto rest = nodes.subspan(std::max(affected, separate)); !rest.empty()) {
        drawLane(m_language.render(base::phrase("{0} unaffected", rest.size())), rest);
    }
    m_y += 20;
}

void TimelinePainter::drawLane(const std::string& label, std::span<const NodeHistory> nodes) {
    std::array<std::optional<MemberState>, kColumns> columns;
    const auto fill = [&](TimeRange time, MemberState state) {
        const int first = std::min((toX(time.from) - kPlotLeft) / kColumnWidth, kColumns - 1);
        const int end = std::max((toX(time.until) - kPlotLeft) / kColumnWidth, first + 1);
        for (auto column = columns.begin() + first; column != columns.begin() + end; ++column) {
            if (!*column || rankState(state) > rankState(**column)) {
                *column = state;
            }
        }
    };
    for (const NodeHistory& node : nodes) {
        for (const StateInterval& interval : node.lane->intervals) {
            // A node that left before the range must not hide the state of the other nodes.
            if (interval.state != MemberState::Left || node.isAffected() || nodes.size() == 1) {
                fill(interval.time, interval.state);
            }
        }
        for (const base::WallTime time : node.suspicions) {
            fill({time, time}, MemberState::Suspect);
        }
    }
    std::map<MemberState, std::string> paths;
    for (auto run = columns.begin(); run != columns.end();) {
        const auto end = std::find_if(run, columns.end(), [&](auto next) { return next != *run; });
        if (*run) {
            paths[**run] +=
                moveTo(kPlotLeft + static_cast<int>(run - columns.begin()) * kColumnWidth,
                       m_y + 8) +
                "h" + number(static_cast<int>(end - run) * kColumnWidth);
        }
        run = end;
    }
    Markup lane =
        element("title", Markup(label)) + drawText("", 0, m_y + 12, elide(label, kPlotLeft - 6));
    for (const auto& [state, steps] : paths) {
        lane += drawPath(std::string("lane ") + diagnosis::memberStateName(state), steps);
    }
    m_content += element("g", lane);
    m_y += kLanePitch;
}

void TimelinePainter::drawLegend() {
    int x = kPlotLeft;
    const auto add = [&](const Markup& symbol, const base::Phrase& name) {
        const std::string text = m_language.render(name);
        m_content += symbol + drawText("", x + 19, m_y + 4, text);
        x += estimateWidth(text) + 36;
    };
    for (const MemberState state : diagnosis::kMemberStates) {
        add(drawPath(std::string("lane ") + diagnosis::memberStateName(state),
                     moveTo(x, m_y) + "h14"),
            describeLaneState(state));
    }
    add(drawRect("gap", x, m_y - 6, 14, 12), base::phrase("not observed"));
}

void TimelinePainter::drawRtt() {
    base::Duration highest{};
    for (const RttRollup& bucket : m_incident.summary.rtt) {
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
    for (const RttRollup& bucket : m_incident.summary.rtt) {
        if (bucket.answered > 0) {
            const int left = toX(bucket.time.from);
            const int right = toX(bucket.time.until);
            area += moveTo(left, bottom) + "V" + number(toY(bucket.p99)) + "H" + number(right) +
                    "V" + number(bottom);
            line += left == lineEnd ? "V" + number(toY(bucket.p50)) : moveTo(left, toY(bucket.p50));
            line += "H" + number(lineEnd = right);
        }
    }
    const std::string across = "h" + number(kPlotWidth);
    m_content +=
        drawText("heading", 0, m_y + 14, m_language.render(base::phrase("RTT"))) +
        drawText("", 0, m_y + 32, m_language.render(base::phrase("p50 (line)"))) +
        drawText("", 0, m_y + 48, m_language.render(base::phrase("p99 (area)"))) +
        drawText("end", kPlotLeft - 6, m_y + 4,
                 m_language.render(base::phrase("{0} ms", std::lround(scaleMs)))) +
        drawText("end", kPlotLeft - 6, bottom + 4, "0") +
        drawPath("grid", moveTo(kPlotLeft, m_y) + across + moveTo(kPlotLeft, bottom) + across) +
        drawPath("p99", area) + drawPath("p50", line);
    m_y = bottom;
}

Markup TimelinePainter::drawGapsAndAxis() const {
    std::string gaps;
    int drawnUntil = 0;
    for (const TimeRange& gap : m_incident.gaps) {
        const int left = std::max(toX(gap.from), drawnUntil);
        if (const int right = std::max(toX(gap.until), toX(gap.from) + 1); right > left) {
            gaps += moveTo(left, 0) + "V" + number(m_y) + "H" + number(drawnUntil = right) + "V0z";
        }
    }
    const std::chrono::seconds interval = chooseTickInterval(m_range.length());
    base::TimeStyle style = base::TimeStyle::DayAndMinute;
    if (interval < std::chrono::minutes(1)) {
        style = base::TimeStyle::Second;
    } else if (m_range.length() < std::chrono::days(1)) {
        style = base::TimeStyle::Minute;
    }
    const auto sinceTick =
        (m_range.from + base::utcOffsetAt(m_range.from)).time_since_epoch() % interval;
    std::string grid;
    Markup labels;
    for (base::WallTime tick = m_range.from - sinceTick; tick <= m_range.until; tick += interval) {
        if (tick >= m_range.from) {
            grid += moveTo(toX(tick), 0) + "V" + number(m_y + 4);
            labels += drawText("middle", std::min(toX(tick), kWidth - 40), m_y + 18,
                               base::formatTime(tick, style));
        }
    }
    return Markup::literal(
               R"svg(<defs><pattern id="hatch" width="6" height="6" patternUnits="userSpaceOnUse" )svg"
               R"svg(patternTransform="rotate(45)"><path d="M3 0V6"></path></pattern></defs>)svg") +
           drawPath("gap", gaps) + drawPath("grid", grid) + labels;
}

}  // namespace

Markup drawTimeline(const Incident& incident, const ReportLanguage& language) {
    return TimelinePainter(incident, language).draw();
}

}  // namespace swimscope::recording::report
