#include "tests/fuzz/front_ends.h"

#include <algorithm>
#include <iterator>
#include <utility>

#include "engine/monitor/recording/codec/segment_codec.h"
#include "engine/programs/cli/output/feed_printer.h"
#include "engine/programs/cli/output/packet_output.h"
#include "engine/programs/cli/output/poll_report.h"
#include "tests/support/feed_source.h"

namespace swimscope::fuzz {
namespace {

using Records = std::vector<events::FeedRecord>;

void printStream(const Records& records, const cli::FeedPrinterOptions& options) {
    cli::FeedPrinter printer(options);
    printer.markReported();
    for (const events::FeedRecord& record : records) {
        printer.format(record);
    }
    printer.finish();
}

void printReport(const Records& records, cli::PollSubcommand subcommand) {
    cli::PollProgramOptions options;
    options.subcommand = subcommand;
    cli::PollReport report(options);
    for (const events::FeedRecord& record : records) {
        report.add(record);
        if (const auto* diagnosed = record.as<events::EndpointDiagnosed>()) {
            report.reportDiagnosis(*diagnosed->finding);
        }
    }
    report.formatText();
    report.formatJson(report.isHealthy());
}

}  // namespace

void displayEvents(const Records& records) {
    using enum cli::PollSubcommand;
    for (const bool isJson : {false, true}) {
        printStream(records, {.json = isJson, .hasConsole = true});
        printStream(
            records,
            {.json = isJson, .showAll = true, .printsGossip = true, .startsWithReport = true});
    }
    for (const cli::PollSubcommand subcommand : {Members, Connectivity, Status}) {
        printReport(records, subcommand);
    }
#ifdef SWIMSCOPE_HAS_MODELS
    showInModels(records);
#endif
}

void displayPackets(const capture::PacketBatch& batch) {
    for (const bool isJson : {false, true}) {
        cli::formatPackets(batch, isJson, "serf", {});
    }
#ifdef SWIMSCOPE_HAS_MODELS
    showInModels(batch);
#endif
}

std::size_t displaySegment(base::BytesView bytes) {
    recording::SegmentDecoder decoder;
    std::vector<events::EventRecord> records;
    for (auto next = decoder.decode(bytes); next && *next; next = decoder.decode(bytes)) {
        recording::Entry& entry = **next;
        if (auto* event = std::get_if<events::SessionEvent>(&entry.content)) {
            records.push_back({0, entry.at, entry.wallTime, std::move(*event)});
        } else if (auto* keyframe = std::get_if<recording::Keyframe>(&entry.content)) {
            std::ranges::move(recording::listStartEvents(std::move(*keyframe)),
                              std::back_inserter(records));
        } else if (auto input =
                       recording::toSessionEvent(std::get<diagnosis::Input>(entry.content))) {
            records.push_back({0, entry.at, entry.wallTime, *std::move(input)});
        }
    }
    if (!records.empty()) {
        displayEvents(test::buildFeed(records));
    }
    return records.size();
}

}  // namespace swimscope::fuzz
