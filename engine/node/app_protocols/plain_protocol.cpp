#include "engine/node/app_protocols/plain_protocol.h"

#include "engine/node/app_protocols/envelope/outgoing.h"
#include "engine/node/app_protocols/incoming.h"
#include "engine/node/app_protocols/limits.h"

namespace swimscope::app_protocols {

PlainProtocol::PlainProtocol(AppOptions options)
    : m_nodeName(std::move(options.nodeName)),
      m_tags{{}, std::move(options.swimscopeVersion)},
      m_meta(options.meta.value_or(base::Bytes())),
      m_raw(options.meta.has_value()),
      m_metaFormat(options.formats.meta),
      m_ackPayload(std::move(options.ackPayload)),
      m_delegateVersion(options.delegateVersion),
      m_random(options.seed) {
    if (!m_ackPayload && options.formats.ack != PayloadFormat::Empty) {
        if (auto payload = encodeTags(m_tags.advertisedTags(), options.formats.ack)) {
            m_ackPayload = *std::move(payload);
        }
    }
    // If the initial tags cannot be encoded, they are silently dropped. A caller that needs the
    // error can try setTags() on a temporary instance first, or check tags() afterward.
    if (!options.tags.empty()) {
        (void)setTags(std::move(options.tags));
    } else {
        m_tags.configured = decodeTagText(m_meta);
    }
}

void PlainProtocol::handleEvent(base::Instant, const swim::Event& event, AppOutput& out) {
    if (const auto* received = std::get_if<swim::MessageReceived>(&event)) {
        handleUserMessage(*received, m_seen, out);
    }
}

base::Result<base::Bytes> PlainProtocol::wrapMessage(base::BytesView payload,
                                                     std::string_view contentType,
                                                     base::WallTime wallClock) {
    return app_protocols::encode(
        makeEnvelope(m_random, m_nodeName, payload, contentType, wallClock));
}

base::Result<swim::Broadcast> PlainProtocol::wrapBroadcast(base::BytesView payload,
                                                           std::string_view contentType,
                                                           base::WallTime wallClock) {
    app_protocols::Envelope message =
        makeEnvelope(m_random, m_nodeName, payload, contentType, wallClock);
    message.rebroadcast = true;
    // Record the ID so that copies gossiped back to the local node are ignored.
    m_seen.insert(message.id);
    return swim::Broadcast{app_protocols::encode(message), swim::Broadcast::RelayedBy::Swimscope};
}

swim::PayloadLimits PlainProtocol::payloadLimit(const swim::PayloadLimits& capacity,
                                                std::string_view contentType) const {
    const auto within = [&](std::size_t bytes, bool rebroadcast) {
        return maxEnvelopePayload(bytes, m_nodeName, contentType, rebroadcast);
    };
    return {within(capacity.bestEffort, false), within(capacity.datagram, false),
            within(capacity.broadcast, true), within(capacity.reliable, false)};
}

base::Result<swim::Broadcast> PlainProtocol::wrapEvent(std::string_view, base::BytesView, bool) {
    return base::Error{base::phrase("Cannot send: user events require a Serf or Consul cluster.")};
}

base::Result<swim::Broadcast> PlainProtocol::startQuery(base::Instant, const UserQuery&,
                                                        const QueryContext&) {
    return base::Error{base::phrase("Cannot send: queries require a Serf cluster.")};
}

base::Status PlainProtocol::setTags(Tags tags) {
    if (m_raw && !m_meta.empty() && m_tags.configured.empty()) {
        return base::Error{
            base::phrase("Cannot set tags: they would overwrite the local node's raw metadata. Run "
                         "\"meta\" with no arguments to clear the metadata first.")};
    }
    auto meta = encodeTags(tags, m_metaFormat);
    if (!meta) {
        return meta.error();
    }
    if (meta->size() > kMaxMetaBytes) {
        return base::Error{
            base::phrase("Tags too large: {0} bytes (maximum {1})", meta->size(), kMaxMetaBytes)};
    }
    m_meta = *std::move(meta);
    m_raw = false;
    m_tags.configured = std::move(tags);
    return {};
}

base::Bytes PlainProtocol::nodeMeta(std::size_t limit) {
    if (m_raw || m_metaFormat == PayloadFormat::Empty) {
        return m_meta;
    }
    const auto marked = encodeTags(m_tags.advertisedTags(), m_metaFormat);
    return marked && marked->size() <= limit ? *marked : m_meta;
}

base::Status PlainProtocol::setMeta(base::BytesView meta) {
    if (meta.size() > kMaxMetaBytes) {
        return base::Error{base::phrase("Metadata too large: {0} bytes (maximum {1})", meta.size(),
                                        kMaxMetaBytes)};
    }
    m_meta = base::toBytes(meta);
    m_raw = !m_meta.empty();
    m_tags.configured = decodeTagText(meta);
    return {};
}

std::unique_ptr<AppProtocol> makePlainProtocol(AppOptions options) {
    return std::make_unique<PlainProtocol>(std::move(options));
}

}  // namespace swimscope::app_protocols
