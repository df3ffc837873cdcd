#pragma once

#include "engine/common/base/random.h"
#include "engine/common/base/time.h"
#include "engine/node/app_protocols/app_protocol.h"
#include "engine/node/app_protocols/envelope/seen_ids.h"
#include "engine/node/app_protocols/tags.h"

namespace swimscope::app_protocols {

/// Protocol for plain memberlist clusters. Wraps outgoing messages in the Swimscope envelope and
/// passes other messages through unchanged. Sends no push/pull state. The metadata and the ack
/// payload have the formats in AppOptions::formats.
class PlainProtocol : public AppProtocol {
public:
    explicit PlainProtocol(AppOptions options);

    std::string_view name() const override { return "plain"; }
    std::uint8_t delegateVersion() const override { return m_delegateVersion; }
    bool hasBroadcasts() const override { return false; }
    void handleEvent(base::Instant now, const swim::Event& event, AppOutput& out) override;
    base::Result<base::Bytes> wrapMessage(base::BytesView payload, std::string_view contentType,
                                          base::WallTime wallClock) override;
    base::Result<swim::Broadcast> wrapBroadcast(base::BytesView payload,
                                                std::string_view contentType,
                                                base::WallTime wallClock) override;
    swim::PayloadLimits payloadLimit(const swim::PayloadLimits& capacity,
                                     std::string_view contentType) const override;
    base::Result<swim::Broadcast> wrapEvent(std::string_view name, base::BytesView payload,
                                            bool coalesce) override;
    base::Result<swim::Broadcast> startQuery(base::Instant now, const UserQuery& query,
                                             const QueryContext& context) override;
    base::Status setTags(Tags tags) override;
    Tags tags() const override { return m_tags.configured; }
    base::Status setMeta(base::BytesView meta) override;
    bool beginLeave(base::Instant, bool) override { return true; }
    bool isReadyToLeave() const override { return true; }
    std::optional<base::Instant> deadline() const override { return std::nullopt; }
    void expire(base::Instant, AppOutput&) override {}

    base::Bytes nodeMeta(std::size_t limit) override;
    std::optional<base::Bytes> ackPayload() override { return m_ackPayload; }

private:
    std::string m_nodeName;
    LocalTags m_tags;
    base::Bytes m_meta;
    /// True if the metadata was set as raw bytes instead of being encoded from tags.
    bool m_raw = false;
    const PayloadFormat m_metaFormat;
    std::optional<base::Bytes> m_ackPayload;
    std::uint8_t m_delegateVersion;
    base::Random m_random;
    SeenIds m_seen;
};

}  // namespace swimscope::app_protocols
