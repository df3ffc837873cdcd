#include "engine/monitor/capture/file/capture_reader.h"
#include "engine/programs/cli/output/capture_output.h"
#include "engine/programs/cli/output/feed_printer.h"
#include "tests/fuzz/front_ends.h"
#include "tests/fuzz/fuzz_security.h"
#include "tests/fuzz/fuzz_target.h"
#include "tests/support/capture_builder.h"

SWIMSCOPE_FUZZ_TARGET(pcap) {
    using namespace swimscope;
    // With a key and without a label, the reader decodes plaintext and every label.
    const wire::Security& security = fuzz::securities()[2];
    cli::FeedPrinter text({.showAll = true, .printsGossip = true});
    cli::FeedPrinter json({.json = true, .printsGossip = true});
    bool isFinished = false;
    std::uint64_t lastNumber = 0;
    capture::CaptureReader reader(security, [&](capture::CaptureStep step) {
        fuzz::require(!isFinished);
        isFinished = step.summary.isFinished;
        if (step.summary.notice) {
            fuzz::touch(step.summary.notice->text.english());
        }
        for (const capture::Packet& packet : step.packets) {
            fuzz::require(packet.number > lastNumber && packet.isBetweenPeers());
            lastNumber = packet.number;
        }
        for (const events::FeedRecord& record : step.records) {
            fuzz::touch(text.format(record) + json.format(record));
        }
        fuzz::touch(cli::captureText(step.summary, text.status(), {}) +
                    cli::captureJson(step.summary, json.status()));
        fuzz::displayPackets({std::move(step.packets)});
        return true;
    });
    reader.read(test::TemporaryCapture(base::asText({data, size})).path());
    fuzz::require(isFinished);
    return 0;
}
