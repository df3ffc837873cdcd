#include "engine/monitor/session/live/local_node_sampler.h"

#include <utility>

#include "engine/common/base/format.h"
#include "engine/common/base/redactor.h"
#include "engine/node/app_protocols/envelope/envelope.h"
#include "engine/node/app_protocols/message_kind.h"
#include "engine/node/app_protocols/serf/coordinate.h"
#include "engine/node/app_protocols/serf/serf_codec.h"
#include "engine/node/wire/message_codec.h"
#include "engine/payload/gossip_keys.h"
#include "engine/payload/payload.h"

namespace swimscope::session {

namespace {

/// Half of memberlist's LAN gossip interval, so that each gossip round is visible.
constexpr base::Duration kLocalSampleInterval = std::chrono::milliseconds(100);
constexpr std::size_t kSamplePreviewChars = 120;
/// A larger payload, such as the Serf state of a large cluster, is not decoded for every sample.
constexpr std::size_t kMaxSamplePreviewBytes = 4096;

base::Phrase previewWithoutKeys(base::BytesView bytes) {
    if (bytes.empty()) {
        return {};
    }
    if (bytes.size() > kMaxSamplePreviewBytes) {
        return base::phrase("({0})", base::formatSize(bytes.size()));
    }
    if (payload::containsKeys(bytes) || base::containsKnownKey(base::asText(bytes))) {
        return base::phrase("(gossip keys, withheld)");
    }
    return payload::previewPayload(bytes, kSamplePreviewChars);
}

base::Phrase previewAckPayload(base::BytesView payload) {
    if (app_protocols::decodeAckPayload(payload)) {
        return base::phrase("Serf network coordinate");
    }
    return previewWithoutKeys(payload);
}

base::Phrase previewName(std::string_view name) {
    return base::verbatim(base::truncateText(base::maskKnownKeys(name), kSamplePreviewChars));
}

base::Phrase describeNamedPayload(const auto& message) {
    if (message.payload.empty()) {
        return previewName(message.name);
    }
    return base::phrase("{0}: {1}", previewName(message.name), previewWithoutKeys(message.payload));
}

/// `message` must satisfy looksLikeSerfMessage(), which ensures that it can be decoded.
base::Phrase describeQueuedSerfMessage(base::BytesView message) {
    using app_protocols::SerfType;
    if (payload::containsKeys(message)) {
        return previewWithoutKeys(message);
    }
    const base::BytesView body = message.subspan(1);
    switch (static_cast<SerfType>(message.front())) {
        case SerfType::Join:
            return previewName(app_protocols::decodeSerfJoin(body)->node);
        case SerfType::Leave:
            return previewName(app_protocols::decodeSerfLeave(body)->node);
        case SerfType::UserEvent:
            return describeNamedPayload(*app_protocols::decodeSerfUserEvent(body));
        case SerfType::Query:
            return describeNamedPayload(*app_protocols::decodeSerfQuery(body));
        default:
            return previewWithoutKeys(message);
    }
}

events::QueuedBroadcast describeQueuedPayload(base::BytesView payload) {
    if (app_protocols::looksLikeSerfMessage(payload)) {
        return {app_protocols::serfTypeName(payload.front()), describeQueuedSerfMessage(payload)};
    }
    if (const auto envelope = app_protocols::decodeEnvelope(payload)) {
        return {"user", previewWithoutKeys(envelope->bytes)};
    }
    return {"user", previewWithoutKeys(payload)};
}

base::Phrase describeStateUpdate(const auto& update) {
    if (!update) {
        return update.error().phrase();
    }
    return base::phrase("{0}, incarnation {1}", previewName(update->node), update->incarnation);
}

events::QueuedBroadcast describeQueuedMessage(base::BytesView message) {
    const base::BytesView body = message.subspan(1);
    wire::Scratch scratch;
    switch (static_cast<wire::MessageType>(message.front())) {
        case wire::MessageType::Alive:
            return {"alive", describeStateUpdate(wire::decodeAlive(body, scratch))};
        case wire::MessageType::Suspect:
            return {"suspect", describeStateUpdate(wire::decodeSuspect(body, scratch))};
        case wire::MessageType::Dead:
            return {"dead", describeStateUpdate(wire::decodeDead(body, scratch))};
        default:
            return describeQueuedPayload(body);
    }
}

events::LocalNodeSample takeSample(const swim::Node& node, app_protocols::AppProtocol& protocol) {
    const swim::Options& options = node.options();
    events::LocalNodeSample sample{
        .pushPullState = previewWithoutKeys(protocol.localState(/*join=*/false)),
        .ackPayload = previewAckPayload(protocol.ackPayload().value_or(base::Bytes())),
        .probeInterval = options.probeInterval,
        .gossipInterval = options.gossipInterval,
        .gossipNodes = options.gossipNodes,
        .healthScore = node.counters().health,
        .maxHealthScore = options.awarenessMaxMultiplier - 1,
        .keyCount = node.security().keyring.ciphers().size()};
    const auto append = [&sample](const swim::QueueSample& queue, auto describeMessage) {
        sample.queueSize += queue.size;
        for (const swim::QueueSample::Entry& entry : queue.entries) {
            events::QueuedBroadcast broadcast = describeMessage(entry.message);
            broadcast.transmits = entry.transmits;
            broadcast.transmitLimit = queue.transmitLimit;
            sample.queue.push_back(std::move(broadcast));
        }
    };
    append(node.sampleQueue(events::kMaxSampledBroadcasts), describeQueuedMessage);
    append(protocol.sampleQueue(events::kMaxSampledBroadcasts - sample.queue.size()),
           describeQueuedPayload);
    return sample;
}

}  // namespace

void LocalNodeSampler::setEnabled(bool isEnabled) {
    m_isEnabled = isEnabled;
    m_reported.reset();
}

void LocalNodeSampler::sample(base::Instant now) {
    LocalNode* local = m_modes.localNode();
    if (!m_isEnabled || local == nullptr) {
        m_deadline.reset();
        m_reported.reset();
        return;
    }
    m_deadline = now + kLocalSampleInterval;
    events::LocalNodeSample current = takeSample(local->node(), local->protocol());
    if (current != m_reported) {
        m_reported = current;
        m_outbox.report(std::move(current));
    }
}

}  // namespace swimscope::session
