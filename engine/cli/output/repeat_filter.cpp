#include "engine/cli/output/repeat_filter.h"

#include <functional>
#include <string_view>
#include <utility>
#include <variant>

#include "engine/json/json.h"

namespace swimscope::cli {

namespace {

/// Maximum number of series (groups of similar lines with the same topic and source) that are
/// tracked separately. Above this limit, lines from all new sources share one series per topic.
constexpr std::size_t kMaxSeries = 256;
/// Exceeds the nesting of every JSON line.
constexpr std::size_t kMaxLineDepth = 16;

/// Returns the template of a phrase, without the names and numbers in its arguments.
std::string templateKey(const base::Phrase& phrase) {
    std::string text = phrase.key();
    for (const base::Argument& argument : phrase.arguments()) {
        if (!argument.nested.empty()) {
            text += "\n" + templateKey(argument.nested);
        }
    }
    return text;
}

/// Number of identical messages from one sender that are printed before further copies are
/// suppressed. The limit is high because a script may send the same message repeatedly and wait for
/// each copy in the output.
constexpr std::uint64_t kMaxIdenticalMessages = 100;

/// Identifies a series of repeated lines by their topic and source. An empty topic means that the
/// line is always printed.
struct SeriesKey {
    std::string topic;
    std::string source;
    /// Number of lines printed before suppression starts.
    std::uint64_t limit = 1;
};

/// Number of nodes that get a line of their own in a mass failure.
constexpr std::uint64_t kMaxSimilarChanges = 10;

struct SeriesKeyVisitor {
    bool isJson = false;

    /// Scripts need the change of every node.
    SeriesKey operator()(const diagnosis::Change& e) const {
        using enum diagnosis::Change::Kind;
        if (isJson) {
            return {};
        }
        switch (e.kind) {
            case Suspected:
            case Died:
            case Disputed:
            case Returned:
                return {diagnosis::changeName(e.kind), "", kMaxSimilarChanges};
            default:
                return {};
        }
    }
    template <typename Event>
    SeriesKey operator()(const Event&) const {
        return {};
    }
    SeriesKey operator()(const swim::Event& event) const { return std::visit(*this, event); }
    SeriesKey operator()(const poller::PollerEvent& event) const {
        return std::visit(*this, event);
    }
    SeriesKey operator()(const app_protocols::AppEvent& event) const {
        return std::visit(*this, event);
    }
    SeriesKey operator()(const swim::PeerInputRejected& e) const {
        return {templateKey(e.reason.phrase()), e.from.ip.toString()};
    }
    SeriesKey operator()(const poller::InputRejected& e) const {
        return {templateKey(e.reason.phrase()), e.from.ip.toString()};
    }
    SeriesKey operator()(const swim::NodeNameConflict& e) const {
        return {"conflict", std::string(e.existing.name())};
    }
    /// Groups user messages for rate limiting. Only empty or identical messages count as repeats,
    /// so that no distinct message is suppressed.
    SeriesKey operator()(const app_protocols::AppMessage& e) const {
        if (e.bytes.empty() && e.omitted == 0) {
            return {"empty message", e.from.ip.toString()};
        }
        const std::size_t hash = std::hash<std::string_view>()(base::asText(e.bytes));
        return e.hasEnvelope ? SeriesKey{}
                             : SeriesKey{"message " + std::to_string(hash), e.from.ip.toString(),
                                         kMaxIdenticalMessages};
    }
    SeriesKey operator()(const swim::SelfRefuted& e) const { return {"refuted", e.suspectedBy}; }
};

}  // namespace

std::string RepeatFilter::filter(const events::EventRecord& report, std::string line,
                                 Clock::time_point now) {
    const SeriesKey kind = std::visit(SeriesKeyVisitor{m_json}, report.event);
    if (kind.topic.empty() || line.empty()) {
        return line;
    }
    const bool isFull = m_series.size() >= kMaxSeries;
    auto found = m_series.find(kind.topic + "\n\n" + kind.source);
    if (found == m_series.end() && isFull && kind.limit > 1) {
        return line;
    }
    if (found == m_series.end()) {
        const auto [added, isNew] =
            m_series.try_emplace(kind.topic + "\n\n" + (isFull ? "" : kind.source));
        if (isNew) {
            m_next = m_next.value_or(now + kSummaryInterval);
            return line;
        }
        found = added;
    }
    ++found->second.printed;
    if (found->second.printed < kind.limit) {
        return line;
    }
    found->second.last = std::move(line);
    ++found->second.suppressed;
    return {};
}

std::string RepeatFilter::takeDue(Clock::time_point now) {
    if (!m_next || now < *m_next) {
        return {};
    }
    std::string text = takeAll();
    m_next = m_series.empty() ? std::nullopt : std::optional(now + kSummaryInterval);
    return text;
}

/// Returns a summary for each series (group of similar lines) in which lines were suppressed. A
/// series without suppressed lines has stopped repeating and is removed, so its next line is
/// printed immediately.
std::string RepeatFilter::takeAll() {
    std::string text;
    for (auto series = m_series.begin(); series != m_series.end();) {
        if (series->second.suppressed == 0) {
            series = m_series.erase(series);
            continue;
        }
        text += formatSummary(series->second);
        series->second = {};
        ++series;
    }
    return text;
}

std::string RepeatFilter::formatSummary(Series& series) const {
    if (series.suppressed == 1) {
        return std::move(series.last);
    }
    const std::string omitted = std::to_string(series.suppressed - 1);
    if (!m_json) {
        series.last.pop_back();
        return series.last + " (similar lines suppressed: " + omitted + ")\n";
    }
    json::Value line =
        json::parse(series.last, kMaxLineDepth).value_or(json::Value{json::Type::Object});
    line.add("suppressed", json::makeNumber(omitted));
    return json::write(line) + "\n";
}

}  // namespace swimscope::cli
