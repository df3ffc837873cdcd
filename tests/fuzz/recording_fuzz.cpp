#include "engine/monitor/recording/codec/text_codec.h"
#include "tests/fuzz/front_ends.h"
#include "tests/fuzz/fuzz_target.h"
#include "tests/support/segment_replay.h"

/// Fuzzes the decoders of a recording, and the analyzer and the front ends with what they accept.
SWIMSCOPE_FUZZ_TARGET(recording) {
    using namespace swimscope;
    const base::BytesView bytes(data, size);
    test::replaySegment(bytes);
    fuzz::displaySegment(bytes);
    if (const auto phrase = recording::decodePhrase(bytes)) {
        phrase->english();
    }
    static_cast<void>(recording::decodeMember(bytes));
    if (const auto finding = recording::decodeFinding(bytes)) {
        base::english(finding->evidence);
    }
    return 0;
}
