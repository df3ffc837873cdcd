#include "engine/monitor/session/outbox/sent_message.h"
#include "engine/monitor/session/remote/message.h"
#include "engine/monitor/session/remote/stream_follower.h"
#include "engine/monitor/session/settings/settings.h"
#include "tests/fuzz/front_ends.h"
#include "tests/fuzz/fuzz_target.h"
#include "tests/support/feed_source.h"

namespace {

using namespace swimscope;
using namespace session::remote;

/// Passes a block to a client, as its first one and again after a reconnection.
void follow(base::BytesView block, bool isAttached) {
    const base::WallTime now(std::chrono::years(55));
    StreamFollower follower({}, isAttached, nullptr, now);
    for (int connection = 0; connection < 2; ++connection) {
        follower.beginConnection(now);
        (void)follower.applyBlock(block, now);
        follower.endConnection();
    }
    fuzz::displayEvents(test::buildFeed(follower.takeEvents()));
}

/// Does what a server or a client does with a message before any network access.
void handle(const Message& message) {
    encodeMessage(message);
    if (const auto* start = std::get_if<StartRequest>(&message)) {
        (void)session::checkSettings(start->settings);
    } else if (const auto* request = std::get_if<CommandRequest>(&message)) {
        session::describeSentMessage(request->id, request->command);
    } else if (const auto* block = std::get_if<EntryBlock>(&message)) {
        follow(base::asBytes(block->data), /*isAttached=*/false);
    } else if (const auto* refusal = std::get_if<Refusal>(&message)) {
        refusal->reason.english();
    } else if (const auto* batch = std::get_if<capture::PacketBatch>(&message)) {
        fuzz::displayPackets(*batch);
    }
}

}  // namespace

/// Fuzzes both directions of the stream protocol. The first byte selects how the rest is used.
SWIMSCOPE_FUZZ_TARGET(remote) {
    if (size == 0) {
        return 0;
    }
    const base::BytesView rest(data + 1, size - 1);
    if (data[0] % 4 < 2) {
        follow(rest, /*isAttached=*/data[0] % 4 == 1);
        return 0;
    }
    StreamParser parser;
    if (data[0] % 4 == 2) {
        parser.feed(base::asText(rest));
        (void)parser.takeLine();
    } else {
        // Supply the length, which a fuzzer would rarely find.
        constexpr std::size_t kLengthBytes = 4;
        std::string frame(kLengthBytes, '\0');
        frame += base::asText(rest);
        for (std::size_t i = 0; i < kLengthBytes; ++i) {
            frame[i] =
                static_cast<char>((frame.size() - kLengthBytes) >> 8 * (kLengthBytes - 1 - i));
        }
        parser.feed(frame);
    }
    for (auto message = parser.takeMessage(); message && *message; message = parser.takeMessage()) {
        handle(**message);
    }
    return 0;
}
