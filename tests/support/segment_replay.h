#pragma once

#include "engine/monitor/diagnosis/analyzer.h"
#include "engine/monitor/diagnosis/endpoint_diagnosis.h"
#include "engine/monitor/diagnosis/status/cluster_status.h"
#include "engine/monitor/diagnosis/status/formatting.h"
#include "engine/monitor/recording/codec/segment_codec.h"
#include "engine/products/products.h"

namespace swimscope::test {

/// Reads a status as the front ends do, which index the matrix with the rows of the members.
inline void readStatus(const diagnosis::ClusterStatus& status) {
    for (std::size_t row = 0; row < status.members.size(); ++row) {
        status.matrix.tally(row);
        for (std::size_t column = 0; column < status.matrix.observers().size(); ++column) {
            status.matrix.cell(row, column);
        }
    }
    for (const diagnosis::Finding& finding : status.findings) {
        diagnosis::formatCandidates(finding.candidates);
    }
}

/// Decodes a segment up to its first error, and passes the entries to the code that consumes them:
/// the events to a replay, and the inputs to an analyzer. Returns true if the whole segment is
/// valid.
inline bool replaySegment(base::BytesView bytes) {
    recording::SegmentDecoder decoder;
    diagnosis::Analyzer analyzer{products::all()};
    base::Instant now{};
    auto next = decoder.decode(bytes);
    for (; next && *next; next = decoder.decode(bytes)) {
        const recording::Entry& entry = **next;
        if (const auto* input = std::get_if<diagnosis::Input>(&entry.content)) {
            now = std::max(now, entry.at);
            analyzer.apply(now, *input);
            if (const auto* checked = std::get_if<poller::EndpointChecked>(input)) {
                diagnosis::diagnoseEndpoint(*checked->result, products::all());
            }
        } else if (const auto* event = std::get_if<events::SessionEvent>(&entry.content)) {
            if (const auto* journal = std::get_if<events::JournalEntry>(event)) {
                journal->text.english();
            }
            if (const auto* updated = std::get_if<events::StatusEvaluated>(event)) {
                readStatus(*updated->status);
                now = std::max(now, entry.at);
                analyzer.evaluate(now);
            }
        }
    }
    analyzer.evaluate(now);
    return static_cast<bool>(next);
}

}  // namespace swimscope::test
