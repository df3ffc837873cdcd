#include "engine/common/msgpack/writer.h"
#include "engine/payload/limits.h"
#include "engine/payload/msgpack_json.h"
#include "engine/products/dskit/ring_rules.h"
#include "engine/products/future_timestamp.h"
#include "engine/products/message_json.h"

namespace swimscope::products {

namespace {

using msgpack::Field;

void packInstance(msgpack::Writer& writer, const RingInstance& instance) {
    const base::WallTime heartbeat{std::chrono::seconds(instance.heartbeat)};
    writer.writeFields(Field{"id", instance.id}, Field{"address", instance.address},
                       Field{"state", instance.state}, Field{"zone", instance.zone},
                       Field{"heartbeat", formatRecordTime(heartbeat)},
                       Field{"tokens", instance.tokenCount});
}

base::Bytes transcodePair(const DskitPair& pair, std::size_t maxRecords) {
    base::Bytes out;
    msgpack::Writer writer(out);
    const auto writeValue = [&] {
        packRecords(writer,
                    pair.codec == kRingCodec ? decodeRing(pair.value, maxRecords) : std::nullopt,
                    packInstance, pair.value);
    };
    writer.writeFields(Field{"key", pair.key}, Field{"codec", pair.codec},
                       Field{"deleted", pair.deleted}, Field{"value", writeValue});
    return out;
}

/// Merges the rings of a `members` command, which has no analyzer.
RingTracker mergeFetchedRings(const StateCopies& copies, StateReport& report) {
    std::vector<poller::MemberViewRef> joined;
    for (const poller::MemberViewRef& view : copies.views) {
        if (copies.views.size() == 1 || showsPeer(*view)) {
            joined.push_back(view);
        } else if (!view->state->tables.empty()) {
            report.addNote(phrase("The rings of {0} are omitted, because that node has no peer.",
                                  view->observer));
        }
    }
    return mergeRings(joined, copies.wallTime);
}

/// Grafana's library dskit, on which Loki, Mimir, Tempo and Cortex build.
class DskitProduct final : public Product {
public:
    using Product::Product;

    /// Only dskit has the TCP-only transport, so that identifies even a node without state.
    bool decodeState(const poller::MemberView& view, StateBuilder& out) const override {
        if (decodeDskitState(view.userState, out)) {
            return true;
        }
        const bool hasNoState = !view.partial && view.userState.empty() && view.omitted.size == 0;
        return view.tcpOnly && hasNoState;
    }

    /// Decodes dskit's zone-aware routing metadata: version 1, the role and the length-prefixed
    /// zone (dskit, kv/memberlist/node_meta.go).
    app_protocols::Tags decodeTags(base::BytesView meta) const override {
        constexpr std::size_t kHead = 3;
        constexpr std::uint8_t kBridge = 2;
        if (meta.size() <= kHead || meta[0] != 1 || meta.size() != kHead + meta[2]) {
            return {};
        }
        app_protocols::Tags tags{{"zone", std::string(base::asText(meta.subspan(kHead)))}};
        if (meta[1] == kBridge) {
            tags.emplace("routing", "bridge");
        }
        return tags;
    }

    std::optional<MessageDescription> describeMessage(base::BytesView bytes) const override {
        return decodeDskitMessage(bytes) ? std::optional(MessageDescription{"dskit"})
                                         : std::nullopt;
    }

    std::optional<std::string> convertToJson(base::BytesView message) const override {
        return payload::msgpackToJson(transcodePair(
            *decodeDskitMessage(message), payload::findMaxDecodedRecords(message.size())));
    }

    void describeState(const StateCopies& copies, StateReport& report) const override {
        std::vector<PartitionRing> partitionRings;
        std::vector<RingStatus> rings;
        if (copies.merged) {
            partitionRings = readMergedPartitions(*copies.merged);
            rings = readMergedRings(*copies.merged);
        } else {
            const RingTracker tracker = mergeFetchedRings(copies, report);
            partitionRings = tracker.partitionRings();
            rings = tracker.listRings();
        }
        for (const PartitionRing& ring : partitionRings) {
            report.tables.push_back(describePartitions(ring));
        }
        for (const RingStatus& ring : rings) {
            report.tables.push_back(describeRing(ring));
        }
    }

    std::unique_ptr<ProductTracker> makeTracker() const override {
        return std::make_unique<DskitTracker>();
    }

    std::vector<Rule> makeRules() const override {
        return {makeRingUnavailableRule(), makeRingUnhealthyRule(), makeRingAddressRule(),
                makeClockSkewRule()};
    }
};

}  // namespace

const Product& getDskitProduct() {
    static const DskitProduct kProduct({
        .id = "dskit",
        .name = "dskit",
        .applicationLabel = phrase("dskit (Loki, Mimir, Tempo)"),
        .isTcpOnly = true,
        .hasRandomNames = true,
        .messages = AcceptedMessages::StateUpdates,
        .join = {.areEffectsKnown = true, .isUseful = false},
        .requiredChecks = {"member-views", "ring"},
        .mergeAdvice = phrase("Then restart the separated pods unless memberlist.rejoin_interval "
                              "is set, and keep their ring entries."),
        .isolationImpact = base::Template<1>(
            "Requests through {0} fail once the heartbeats in its copy of the ring time out"),
    });
    return kProduct;
}

}  // namespace swimscope::products
