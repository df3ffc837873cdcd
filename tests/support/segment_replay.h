#pragma once

#include "engine/diagnosis/analyzer.h"
#include "engine/diagnosis/endpoint/endpoint_diagnosis.h"
#include "engine/events/event_description.h"
#include "engine/recording/codec/segment_codec.h"

namespace swimscope::test {

/// Decodes a segment up to its first error, and passes the entries to the code that consumes them
/// in a replay. Returns true if the whole segment is valid.
inline bool replaySegment(base::BytesView bytes) {
    recording::SegmentDecoder decoder;
    diagnosis::Analyzer analyzer;
    base::Instant now{};
    auto next = decoder.decode(bytes);
    for (; next && *next; next = decoder.decode(bytes)) {
        const recording::Entry& entry = **next;
        if (const auto* input = std::get_if<diagnosis::Input>(&entry.content)) {
            now = entry.at;
            analyzer.apply(now, *input);
            if (const auto* checked = std::get_if<poller::EndpointChecked>(input)) {
                diagnosis::diagnoseEndpoint(*checked->result);
            }
        } else if (const auto* event = std::get_if<events::SessionEvent>(&entry.content)) {
            if (const auto description =
                    events::describeEvent({0, entry.at, entry.wallTime, *event}, "")) {
                description->text().english();
            }
        } else if (std::holds_alternative<recording::Evaluation>(entry.content)) {
            now = entry.at;
            analyzer.evaluate(now);
        }
    }
    analyzer.evaluate(now);
    return static_cast<bool>(next);
}

}  // namespace swimscope::test
