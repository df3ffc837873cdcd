#include "tests/fuzz/front_ends.h"

#include <cstdio>

#include <gtest/gtest.h>

#include "engine/monitor/recording/codec/segment_codec.h"
#include "tests/support/random_values.h"
#include "tests/support/status_entry.h"

namespace swimscope::fuzz {
namespace {

diagnosis::ClusterStatus makeStatus(test::ValueGenerator& values) {
    diagnosis::ClusterStatus status;
    const auto fill = [&values]<typename... Fields>(Fields&... fields) {
        ((fields = values.make<Fields>()), ...);
    };
    fill(status.connectionLostSince, status.partitions, status.findings, status.pendingNodes,
         status.pools, status.mergedState, status.checks, status.headline);
    for (const wire::IdentityRef& identity : values.make<std::vector<wire::IdentityRef>>()) {
        const diagnosis::MemberStatus member(identity, values.make<diagnosis::NodeEvaluation>());
        status.members.append(member);
        status.counts.add(member.nodeVerdict());
        status.matrix.addMember(std::string(member.name()));
    }
    return status;
}

/// Omits an entry that the decoder rejects, because the error would hide all later entries.
void appendIfAccepted(const recording::Entry& entry, base::Bytes& segment) {
    using Encoder = recording::SegmentEncoder;
    base::Bytes bytes;
    Encoder(/*includePayloads=*/true, Encoder::Purpose::Stream).encode(entry, bytes);
    base::BytesView rest = bytes;
    if (recording::SegmentDecoder().decode(rest)) {
        segment.insert(segment.end(), bytes.begin(), bytes.end());
    }
}

/// Protobuf omits default values, so a remote engine or a file can leave out any field.
TEST(FrontEnds, DisplayEveryEventWithMissingFields) {
    for (std::uint64_t seed = 0; seed < 100; ++seed) {
        // A trace would be lost in a crash.
        std::printf("seed %d\n", static_cast<int>(seed));
        std::fflush(stdout);
        test::ValueGenerator values(seed, /*defaultShare=*/seed == 0 ? 1 : 0.1 * (1 + seed % 8));
        base::Bytes segment;
        const auto add = [&](events::SessionEvent event) {
            appendIfAccepted({values.make<base::Instant>(), {}, std::move(event)}, segment);
        };
        add(test::makeStatusEvent(makeStatus(values)));
        values.makeAlternatives<events::SessionEvent>(add);
        add(test::makeStatusEvent(makeStatus(values)));
        EXPECT_GT(displaySegment(segment), 12u);
    }
}

}  // namespace
}  // namespace swimscope::fuzz
