#include "engine/recording/codec/text_codec.h"
#include "tests/support/segment_replay.h"

/// Fuzzes the decoders of a recording, and the analyzer with the inputs that they accept.
extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size) {
    using namespace swimscope;
    const base::BytesView bytes(data, size);
    test::replaySegment(bytes);
    if (const auto phrase = recording::decodePhrase(bytes)) {
        phrase->english();
    }
    static_cast<void>(recording::decodeMember(bytes));
    if (const auto finding = recording::decodeFinding(bytes)) {
        base::english(finding->evidence);
    }
    return 0;
}
