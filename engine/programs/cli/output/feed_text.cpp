#include "engine/programs/cli/output/feed_text.h"

#include <algorithm>

#include "engine/common/base/format.h"
#include "engine/monitor/diagnosis/findings/node_label.h"
#include "engine/programs/cli/output/metrics.h"

namespace swimscope::cli {

namespace {

Color entryColor(events::JournalSeverity severity) {
    if (severity == events::JournalSeverity::Error) {
        return Color::Red;
    }
    return severity == events::JournalSeverity::Warning ? Color::Yellow : Color::Default;
}

std::string formatSessionStart(const events::SessionStarted& started) {
    const std::string subject = started.name.empty() ? "" : printableName(started.name) + ": ";
    if (!started.name.empty() && started.app == "auto") {
        return subject + "Checking the cluster before joining";
    }
    return subject + "Started; listening on " + started.address.toString() + " (application " +
           printable(started.app) + (started.encrypted ? ", encrypted)" : ")");
}

bool isConcatenation(const base::Phrase& text) {
    const auto isNested = [](const base::Argument& argument) { return !argument.nested.empty(); };
    return std::string_view(text.key()) == "{0} {1}" &&
           std::ranges::all_of(text.arguments(), isNested);
}

std::string formatConnectionState(const events::ConnectionState& state) {
    std::string text = events::connectionStateName(state.kind);
    // "Connection refused" is the system's error for a closed port.
    if (state.kind == events::ConnectionState::Kind::Refused) {
        if (state.plan->needsConsent()) {
            return "waiting for confirmation:" + formatSentenceLines(state.text);
        }
        text = "not joined";
    }
    return state.text.empty() ? text : text + ": " + printable(state.text.english());
}

}  // namespace

std::string formatSentenceLines(const base::Phrase& text) {
    if (isConcatenation(text)) {
        return formatSentenceLines(text.arguments()[0].nested) +
               formatSentenceLines(text.arguments()[1].nested);
    }
    const std::string line = printable(text.english());
    return line.empty() ? line : "\n    " + line;
}

std::string explainStalledJoin(const events::ConnectionState& state,
                               const base::Phrase& seedFailure) {
    if (state.kind != events::ConnectionState::Kind::Connecting) {
        return state.text.english();
    }
    return seedFailure.empty() ? "no seed has responded. To find the cause, run swimscope-node "
                                 "doctor with the same address."
                               : seedFailure.english();
}

std::string formatLogLine(base::WallTime time, std::string label, const std::string& text) {
    constexpr std::size_t kLabelWidth = 10;
    label.resize(std::max(label.size(), kLabelWidth), ' ');
    return base::formatTime(time, base::TimeStyle::Millisecond) + " " + label + " " + text + "\n";
}

std::string entryText(const events::JournalEntry& entry, const TextStyle& style) {
    using Kind = events::JournalKind;
    std::string text = printable(entry.text.english());
    std::string subject = entry.kind == Kind::ClusterJoined ? "" : entry.subject();
    if (entry.identity && entry.callback.empty() && diagnosis::isGeneratedName(entry.node())) {
        subject = diagnosis::labelNode(entry.node(), entry.identity->address());
    }
    if (!subject.empty() && !text.starts_with(subject + " ")) {
        text = subject + ": " + text;
    }
    if (entry.kind == Kind::Joined && entry.identity) {
        const std::string metadata = events::formatMetadata(entry.identity->meta(), style.schema);
        text += metadata.empty() ? "" : " [" + metadata + "]";
    } else if (entry.kind == Kind::Gossip) {
        text += " (" + printable(entry.source.english()) + ")";
    }
    std::string label = events::describeKind(entry.kind).label.english();
    if (entry.kind == Kind::Notice && entry.severity >= events::JournalSeverity::Warning) {
        label = events::journalSeverityName(entry.severity);
    }
    return formatLogLine(entry.time, label, style.colored(text, entryColor(entry.severity)));
}

std::string resultText(const events::CommandResult& result, base::WallTime time) {
    std::string lines;
    if (result.metrics) {
        for (const NamedMetric& metric : listMetrics(*result.metrics)) {
            const std::string value =
                metric.fractional ? base::formatFixed(metric.value, 2)
                                  : std::to_string(static_cast<std::uint64_t>(metric.value));
            lines += formatLogLine(time, "metric", metric.name + " " + value);
        }
    }
    const char* label = "failed";
    if (result.ok) {
        label = result.final ? "done" : "progress";
    }
    std::string text = "#" + std::to_string(result.id) + " " + printable(result.text);
    if (!result.ok && isConcatenation(result.text.phrase())) {
        text = "#" + std::to_string(result.id) + formatSentenceLines(result.text.phrase());
    } else if (result.elapsed) {
        text +=
            " (" +
            base::formatDuration(*result.elapsed, base::DurationStyle::Milliseconds, /*decimals=*/2)
                .english() +
            ")";
    }
    return lines + formatLogLine(time, label, text);
}

std::string sessionText(const events::SessionUpdate& update, base::WallTime time) {
    switch (update.changed) {
        case events::SessionUpdate::Part::Start:
            return formatLogLine(time, "session", formatSessionStart(*update.started));
        case events::SessionUpdate::Part::Connection:
            return formatLogLine(time, "connection", formatConnectionState(update.connection));
        case events::SessionUpdate::Part::End:
            return formatLogLine(time, "session",
                                 update.endReason->empty()
                                     ? "Session ended"
                                     : printable(update.endReason->english()));
        case events::SessionUpdate::Part::Polling:
        case events::SessionUpdate::Part::Capture:
            break;
    }
    return {};
}

}  // namespace swimscope::cli
