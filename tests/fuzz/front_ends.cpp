#include "tests/fuzz/front_ends.h"

#include <algorithm>
#include <iterator>
#include <utility>

#include "engine/cli/output/event_json.h"
#include "engine/cli/output/event_text.h"
#include "engine/cli/output/finding_feed.h"
#include "engine/cli/output/packet_output.h"
#include "engine/cli/output/poll_printer.h"
#include "engine/cli/output/repeat_filter.h"
#include "engine/recording/codec/segment_codec.h"

namespace swimscope::fuzz {
namespace {

using Records = std::vector<events::EventRecord>;

/// Prints the events as a node does.
void printNodeEvents(const Records& records, bool isJson) {
    cli::RepeatFilter repeats(isJson);
    cli::FindingFeed findings(isJson);
    for (const events::EventRecord& record : records) {
        repeats.filter(record, isJson ? cli::eventJson(record, "self") : cli::eventText(record),
                       {});
        const cli::WallAnchor now{record.instant, record.wallTime};
        if (const auto* updated = std::get_if<events::StatusUpdated>(&record.event)) {
            findings.setStatus(updated->status, now);
            findings.finishRound(now);
        } else if (const auto* finding = std::get_if<diagnosis::FindingEvent>(&record.event)) {
            findings.add(*finding, now);
        }
    }
    repeats.takeAll();
}

void printPollEvents(const Records& records, const cli::PollProgramOptions& options) {
    cli::PollPrinter printer(options);
    for (const events::EventRecord& record : records) {
        printer.handle(record);
        if (const auto* diagnosed = std::get_if<events::EndpointDiagnosed>(&record.event)) {
            printer.reportDiagnosis(*diagnosed->finding);
        } else if (options.interval &&
                   std::holds_alternative<events::StatusUpdated>(record.event)) {
            printer.finishRound();
        }
    }
    printer.finish();
}

}  // namespace

void displayEvents(const Records& records) {
    using enum cli::PollSubcommand;
    for (const bool isJson : {false, true}) {
        printNodeEvents(records, isJson);
        cli::PollProgramOptions options;
        options.json = isJson;
        options.printGossip = true;
        for (const cli::PollSubcommand subcommand : {Members, Connectivity, Doctor, Status}) {
            options.subcommand = subcommand;
            printPollEvents(records, options);
        }
        options.interval = std::chrono::seconds(1);
        printPollEvents(records, options);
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
    Records records;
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
        displayEvents(records);
    }
    return records.size();
}

}  // namespace swimscope::fuzz
