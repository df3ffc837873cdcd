#include "engine/monitor/recording/codec/payload_insertion.h"

#include <memory>
#include <utility>

#include "engine/monitor/recording/codec/segment_codec.h"

namespace swimscope::recording {

namespace {

/// Returns true if `entry` is a message that has received its payload.
bool insertPayload(Entry& entry, const events::MessagePayloads& payloads) {
    auto* message =
        std::get_if<events::MessageRef>(std::get_if<events::SessionEvent>(&entry.content));
    if (message == nullptr) {
        return false;
    }
    const auto found = payloads.find((*message)->id);
    if (found == payloads.end()) {
        return false;
    }
    const std::size_t size = found->second->size();
    if (size <= (*message)->payload->size() || size > (*message)->size()) {
        return false;
    }
    auto whole = std::make_shared<events::MessageRecord>(**message);
    whole->omitted = whole->size() - size;
    whole->payload = found->second;
    *message = std::move(whole);
    return true;
}

}  // namespace

base::Result<std::optional<base::Bytes>> insertPayloads(base::BytesView segment,
                                                        const events::MessagePayloads& payloads) {
    SegmentDecoder decoder;
    SegmentEncoder encoder(/*includePayloads=*/true);
    base::Bytes result;
    bool hasInserted = false;
    while (true) {
        base::Result<std::optional<Entry>> decoded = decoder.decode(segment);
        if (!decoded) {
            return decoded.error();
        }
        std::optional<Entry>& entry = *decoded;
        if (!entry) {
            return hasInserted ? std::optional(std::move(result)) : std::nullopt;
        }
        if (insertPayload(*entry, payloads)) {
            hasInserted = true;
        }
        if (!encoder.encode(*entry, result)) {
            return base::Error{base::phrase("an entry exceeds the limits of a recording")};
        }
    }
}

}  // namespace swimscope::recording
