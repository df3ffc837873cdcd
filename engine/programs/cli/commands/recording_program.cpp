#include "engine/programs/cli/commands/recording_program.h"

#include <algorithm>
#include <cstdlib>
#include <filesystem>
#include <memory>
#include <utility>

#include "engine/common/base/format.h"
#include "engine/common/base/output_file.h"
#include "engine/common/platform/terminal.h"
#include "engine/monitor/capture/pcap/pcap_reader.h"
#include "engine/monitor/recording/replayer.h"
#include "engine/monitor/recording/report/report.h"
#include "engine/programs/cli/commands/capture_program.h"
#include "engine/programs/cli/commands/subcommands.h"
#include "engine/programs/cli/output/feed_printer.h"
#include "engine/programs/cli/output/feed_text.h"
#include "engine/programs/cli/output/message_selector.h"
#include "engine/programs/cli/output/poll_json.h"
#include "engine/programs/cli/output/poll_report.h"
#include "engine/programs/options/field_options.h"
#include "engine/programs/options/shared_options.h"

namespace swimscope::cli {

namespace {

using recording::TimeRange;

constexpr const char* kRecordingFooter =
    "A TIME is a date and time (2026-01-31T12:00:00Z), a time of day (12:00:00), or an offset\n"
    "from the start (+90s) or the end (-5m) of the recording. A time without a zone is local.\n"
    "\nExit status: 0 success, 1 error, 2 invalid arguments.";

void addRecordingFile(CLI::App& app, std::string& file, const std::string& help) {
    app.add_option("recording", file, help)->type_name("FILE")->required();
    app.footer(kRecordingFooter);
}

void addTime(CLI::App& app, const std::string& name, std::optional<TimeArgument>& time,
             const std::string& help) {
    const auto store = [name, &time](const std::string& text) {
        time = TimeArgument::parse(text);
        if (!time) {
            options::reject("Invalid " + name + " \"" + base::printable(text) +
                            "\": expected a time such as 2026-01-31T12:00:00Z, 12:00:00, "
                            "+90s or -5m");
        }
    };
    app.add_option_function<std::string>(name, store, help)->type_name("TIME");
}

struct OpenRecording {
    std::unique_ptr<recording::StoreReader> store;
    recording::RecordingInfo info;
    /// Never empty.
    std::vector<TimeRange> observed;

    TimeRange extent() const { return {observed.front().from, observed.back().until}; }
};

base::Error makeError(const std::string& text) {
    return {base::verbatim(text)};
}

std::string formatRange(TimeRange range) {
    return base::formatTime(range.from, base::TimeStyle::Zoned) + " to " +
           base::formatTime(range.until, base::TimeStyle::Zoned);
}

base::Result<OpenRecording> openRecording(const std::string& file) {
    auto store = recording::StoreReader::open(file);
    auto info = store ? (*store)->readInfo() : store.error();
    auto outline = info ? (*store)->readOutline(info->extent.value_or(TimeRange{})) : info.error();
    if (!outline) {
        return outline.error();
    }
    if (outline->observed.empty()) {
        return makeError("Cannot read " + file + ": the recording is empty");
    }
    return OpenRecording{*std::move(store), *std::move(info), std::move(outline->observed)};
}

/// Returns `time` if it was observed. Messages omit the milliseconds, so the second in which a
/// period starts selects that start.
base::Result<base::WallTime> findObservedTime(const OpenRecording& source, base::WallTime time) {
    const auto period = std::ranges::partition_point(
        source.observed, [time](const TimeRange& range) { return range.until < time; });
    if (period != source.observed.end() &&
        time >= std::chrono::floor<std::chrono::seconds>(period->from)) {
        return std::max(time, period->from);
    }
    const bool isOutside = period == source.observed.begin() || period == source.observed.end();
    return makeError("Cannot show the status at " + base::formatTime(time, base::TimeStyle::Zoned) +
                     ": " +
                     (isOutside ? "the recording covers " + formatRange(source.extent())
                                : "the cluster was not observed from " +
                                      formatRange({period[-1].until, period->from})));
}

/// Writes to standard output until a write fails.
struct OutputWriter {
    int descriptor = 1;
    int error = 0;

    void write(const std::string& text) {
        if (error == 0 && !text.empty()) {
            error = platform::writeAll(descriptor, text);
        }
    }
};

PollProgramOptions makeStatusOptions(const ReplayOptions& replay) {
    PollProgramOptions options;
    options.subcommand = PollSubcommand::Status;
    options.showAll = replay.showAll;
    // The text of a single run would advise --watch.
    if (!replay.json || !replay.at) {
        options.interval = base::Duration{};
    }
    return options;
}

std::string formatDateLine(base::WallTime time) {
    return "Date: " + base::formatTime(time, base::TimeStyle::ZonedDate) + "\n";
}

/// Adds the gaps to the feed of a recording and, in text, the dates and a report for each session.
class RecordingPlayback {
public:
    RecordingPlayback(const OpenRecording& source, const ReplayOptions& options,
                      const TextStyle& style)
        : m_options(options),
          m_style(style),
          m_start(source.info.extent.value_or(TimeRange{}).from),
          m_periods(source.observed) {}

    std::string format(const events::FeedRecord& record) {
        const base::WallTime time = std::chrono::floor<std::chrono::milliseconds>(record.wallTime);
        std::string text = formatGapsBefore(time);
        const std::string lines = formatInSession(record);
        // The first keyframe of an exported range repeats records from before that range.
        if (lines.empty() || time < m_start) {
            return text;
        }
        if (!m_options.json && formatDateLine(time) != m_date) {
            m_date = formatDateLine(time);
            text += m_date;
        }
        return text + lines;
    }

    /// Returns the final output of a session. The next record starts a new session.
    std::string finishSession() {
        if (!m_session) {
            return {};
        }
        std::string text = m_session->printer.awaitsReport() ? m_session->report.formatText()
                                                             : m_session->printer.finish();
        if (m_options.json) {
            text += trafficJson(m_session->report.results().traffic, m_session->end).finish();
        }
        m_session.reset();
        return text;
    }

private:
    struct PlayedSession {
        FeedPrinter printer;
        PollReport report;
        base::WallTime end{};
        bool hasFinishedRound = false;
    };

    std::string formatGapsBefore(base::WallTime time) {
        std::string text;
        for (; m_periods.size() > 1 && time > m_periods[0].until;
             m_periods = m_periods.subspan(1)) {
            const TimeRange gap{m_periods[0].until, m_periods[1].from};
            if (m_options.json) {
                text += beginLine("gap", gap.from).addTime("until", gap.until).finish();
            } else {
                text += formatLogLine(
                    gap.from, "gap",
                    "Not observed until " + base::formatTime(gap.until, base::TimeStyle::Zoned));
            }
        }
        return text;
    }

    std::string formatInSession(const events::FeedRecord& record) {
        if (!m_session) {
            m_session.emplace(PlayedSession{FeedPrinter({.json = m_options.json,
                                                         .style = m_style,
                                                         .showAll = m_options.showAll,
                                                         .startsWithReport = true}),
                                            PollReport(makeStatusOptions(m_options), m_style)});
        }
        auto& [printer, report, end, hasFinishedRound] = *m_session;
        end = record.wallTime;
        report.add(record);
        std::string text = printer.format(record);
        if (!printer.awaitsReport()) {
            report.startRound();
        } else if (const auto* round = record.as<events::PollRound>(); round && round->done) {
            hasFinishedRound = true;
        } else if (const auto* diagnosed = record.as<events::EndpointDiagnosed>()) {
            text += report.reportDiagnosis(*diagnosed->finding);
        } else if (record.as<events::StatusUpdate>() && hasFinishedRound &&
                   !printer.status().members.empty()) {
            text += report.formatText();
            printer.markReported();
        }
        return text;
    }

    const ReplayOptions& m_options;
    const TextStyle m_style;
    const base::WallTime m_start;
    /// The observed period that is being replayed, followed by the periods after it.
    std::span<const TimeRange> m_periods;
    std::optional<PlayedSession> m_session;
    std::string m_date;
};

base::Status printStatusAt(const OpenRecording& source, const ReplayOptions& options,
                           const Stdio& stdio, OutputWriter& output) {
    const auto time = findObservedTime(source, options.at->resolve(source.extent()));
    recording::Replayer replayer(*source.store);
    const auto step = time ? replayer.seek(*time) : time.error();
    if (!step) {
        return step.error();
    }
    if (!step->damage.empty()) {
        return base::Error{step->damage};
    }
    if (!replayer.status() || replayer.status()->members.empty()) {
        return makeError("Cannot show the status at " +
                         base::formatTime(*time, base::TimeStyle::Zoned) +
                         ": no node had responded yet");
    }
    PollReport report(makeStatusOptions(options), detectTextStyle(stdio.output, options.schema));
    for (const events::FeedRecord& record : step->records) {
        report.add(record);
        if (const events::JournalEntry* notice = findNotice(record)) {
            writeText(stdio.errors, entryText(*notice));
        }
    }
    output.write(options.json ? report.formatJson(/*isOk=*/true)
                              : formatDateLine(*time) + report.formatText());
    return {};
}

base::Status printWholeRecording(const OpenRecording& source, const ReplayOptions& options,
                                 const Stdio& stdio, OutputWriter& output) {
    const auto segments = source.store->listSegments();
    if (!segments) {
        return segments.error();
    }
    recording::Replayer replayer(*source.store);
    RecordingPlayback playback(source, options, detectTextStyle(output.descriptor, options.schema));
    MessageSelector selector(options.messageFilter);
    const auto print = [&](const auto& record) {
        if (selector.admit(record, options.schema)) {
            output.write(playback.format(record));
        }
    };
    for (auto segment = segments->begin(); segment != segments->end() && output.error == 0;) {
        const base::WallTime until = segment->time.until;
        const bool isLast = ++segment == segments->end();
        if (base::Status played = replayer.play(
                isLast ? until : segment->time.from - std::chrono::milliseconds(1), print);
            !played) {
            return played;
        }
        if (isLast || segment->startsSession) {
            output.write(playback.finishSession());
        }
    }
    writeText(stdio.errors, selector.summarize());
    return {};
}

base::Status writeReport(const OpenRecording& source, const ReportOptions& options,
                         OutputWriter& output) {
    const TimeRange extent = source.extent();
    const base::WallTime from = options.from ? options.from->resolve(extent) : extent.from;
    const base::WallTime until = options.until ? options.until->resolve(extent) : extent.until;
    if (from > extent.until || until < extent.from) {
        return makeError("Cannot report on this time range: the recording covers " +
                         formatRange(extent));
    }
    if (from > until) {
        return makeError("Invalid time range: --from is after --until");
    }
    const auto summary =
        source.store->readSummary({std::max(from, extent.from), std::min(until, extent.until)});
    if (!summary) {
        return summary.error();
    }
    const std::string html = recording::renderReport(source.info, *summary);
    if (!options.output.empty()) {
        return recording::saveReport(options.output, html);
    }
    output.write(html);
    return {};
}

/// Opens the recording, runs `work` and returns the exit code.
template <typename Work>
int runOnRecording(const std::string& file, const Stdio& stdio, Work work) {
    OutputWriter output{stdio.output};
    const auto source = openRecording(file);
    const base::Status done = source ? work(*source, output) : source.error();
    if (!done) {
        const bool isOtherFile = !source &&
                                 source.error().code == base::ErrorCode::InvalidContent &&
                                 !base::hasRecordingSignature(file);
        const char* advice =
            isOtherFile ? ". To create one, run: swimscope-node status ADDRESS --record NEW_FILE"
                        : "";
        printError(stdio.errors, done.error().phrase().english() + advice);
    }
    return exitCodeAfterWrite(output.error, stdio.errors, done ? EXIT_SUCCESS : EXIT_FAILURE);
}

}  // namespace

options::Parsed<ReplayOptions> parseReplayOptions(options::Arguments arguments,
                                                  const options::EnvironmentKeys& keys) {
    CLI::App app(kReplay.description, kReplay.programName());
    ReplayOptions options;
    addRecordingFile(app, options.file,
                     "Read this recording, history database, pcap or pcapng file; - reads a "
                     "capture from standard input");
    addTime(app, "--at", options.at,
            "Print the status at this time (default: print all findings and changes)");
    app.add_flag("--all", options.showAll,
                 "List every node, finding and evidence line; for a capture, each transmission of "
                 "a message");
    options::addJson(app, options.json);
    app.add_flag("--packets", options.printsPackets,
                 "Print each packet of a capture; with --json, also its layers and fields");
    options::addMessageFilter(app, options.messageFilter);
    options::GivenSettings given{session::SettingRoute::Replay, keys};
    options::addSettingOptions(app, given);
    const options::CommandHelp help{
        .examples = {"night.swimscope", "night.swimscope --at 03:15:00",
                     "gossip.pcap --key-file gossip.key"},
        .commonOptions = {"--at", "--all", "--packets", "--filter", "--proto", "--proto-type",
                          "--key-file", "--label", "--app", "--json"}};
    return options::parse(app, help, std::move(arguments), options, [&] {
        options::rejectCombination(app, "--at", {"--filter"});
        options.schema = options::loadGivenSchema(given).schema;
        if (!capture::isCaptureFile(options.file)) {
            std::error_code ignored;
            for (const std::string name :
                 {"--packets", "--key", "--key-file", "--label", "--app"}) {
                if (app.count(name) > 0 && std::filesystem::exists(options.file, ignored)) {
                    options::reject("Invalid " + name + ": expected a pcap or pcapng file");
                }
            }
            return;
        }
        if (options.at) {
            options::reject("Invalid --at: expected a recording, not a packet capture");
        }
        session::LiveSettings settings;
        options::rejectIfFailed(given.applyTo(settings));
        options.keys = settings.keys;
        options.label = settings.label;
        options.app = settings.app;
    });
}

int runReplay(const ReplayOptions& options, const Stdio& stdio) {
    if (capture::isCaptureFile(options.file)) {
        return replayCapture(options, stdio);
    }
    return runOnRecording(options.file, stdio, [&](const auto& source, OutputWriter& output) {
        return options.at ? printStatusAt(source, options, stdio, output)
                          : printWholeRecording(source, options, stdio, output);
    });
}

options::Parsed<ReportOptions> parseReportOptions(options::Arguments arguments) {
    CLI::App app(kReport.description, kReport.programName());
    ReportOptions options;
    addRecordingFile(app, options.file, "Read this recording or history database");
    addTime(app, "--from", options.from,
            "Start at this time (default: the start of the recording)");
    addTime(app, "--until", options.until, "End at this time (default: the end of the recording)");
    app.add_option("-o,--output", options.output,
                   "Write the report to this file (default: standard output)")
        ->type_name("FILE");
    const options::CommandHelp help{
        .examples = {"night.swimscope --output incident.html",
                     "night.swimscope --from 03:00:00 --until 03:30:00"},
        .commonOptions = {"--from", "--until", "--output"}};
    return options::parse(app, help, std::move(arguments), options, [] {});
}

int runReport(const ReportOptions& options, const Stdio& stdio) {
    return runOnRecording(options.file, stdio, [&](const auto& source, OutputWriter& output) {
        return writeReport(source, options, output);
    });
}

}  // namespace swimscope::cli
