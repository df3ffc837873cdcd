#pragma once

#include <functional>
#include <string>

#include "engine/monitor/diagnosis/analyzer.h"
#include "engine/monitor/diagnosis/status/cluster_status.h"
#include "engine/monitor/recording/codec/segment_codec.h"
#include "engine/monitor/recording/store/store_reader.h"

namespace swimscope::test {

/// Applies the inputs of a recorded session to `analyzer`, and calls `onStatus` with the result of
/// an evaluation wherever the session evaluated. Keyframes are ignored, so the file must contain
/// one session from its start.
inline base::Status analyzeRecordedInputs(
    const std::string& path, diagnosis::Analyzer& analyzer,
    const std::function<void(const diagnosis::ClusterStatusRef&)>& onStatus) {
    const auto reader = recording::StoreReader::open(path);
    if (!reader) {
        return reader.error();
    }
    const auto segments = (*reader)->listSegments();
    if (!segments) {
        return segments.error();
    }
    for (const recording::SegmentInfo& segment : *segments) {
        const auto bytes = (*reader)->readSegment(segment.id);
        if (!bytes) {
            return bytes.error();
        }
        recording::SegmentDecoder decoder;
        base::BytesView rest = *bytes;
        auto next = decoder.decode(rest);
        for (; next && *next; next = decoder.decode(rest)) {
            const recording::Entry& entry = **next;
            if (const auto* input = std::get_if<diagnosis::Input>(&entry.content)) {
                analyzer.apply(entry.at, *input);
            } else if (const auto* updated = std::get_if<events::StatusEvaluated>(
                           std::get_if<events::SessionEvent>(&entry.content))) {
                onStatus(analyzer.evaluate(updated->status->at));
            }
        }
        if (!next) {
            return next.error();
        }
    }
    return {};
}

}  // namespace swimscope::test
