#include "engine/monitor/events/prepared_message.h"

#include <algorithm>
#include <utility>
#include <vector>

#include "engine/node/app_protocols/delivery.h"
#include "engine/node/app_protocols/limits.h"
#include "engine/node/app_protocols/serf/serf_codec.h"
#include "engine/node/app_protocols/serf/serf_query_tracker.h"

namespace swimscope::events {

namespace {

base::Status checkMessageRecipients(const MessageRequest& request, const SendContext& context) {
    std::vector<diagnosis::Recipient> recipients(request.recipients.begin(),
                                                 request.recipients.end());
    if (request.delivery == Delivery::Broadcast) {
        // A queued broadcast can also reach a node that joins later and runs the cluster's
        // application. That node comes last, because the error for a known node is more precise.
        recipients.push_back({context.cluster});
    }
    for (const diagnosis::Recipient& recipient : recipients) {
        base::Status status = context.isMember ? base::Status() : recipient.checkNonMemberMessage();
        if (status) {
            status = recipient.checkMessage(request.payload, request.envelope);
        }
        if (!status) {
            const bool acceptsOtherPayloads = bool(recipient.checkNonMemberMessage());
            return base::Error{status.error().text, acceptsOtherPayloads
                                                        ? base::ErrorCode::InvalidArgument
                                                        : base::ErrorCode::Rejected};
        }
    }
    if (request.payload.empty()) {
        return base::Error{base::phrase("Cannot send: the message is empty."),
                           base::ErrorCode::InvalidArgument};
    }
    return {};
}

base::Result<swim::Broadcast> encodeUserMessage(const MessageRequest& request,
                                                const MessageEncoder& encoder) {
    if (!request.envelope) {
        return swim::Broadcast{base::toBytes(request.payload)};
    }
    if (request.delivery != Delivery::Broadcast) {
        auto bytes =
            encoder.protocol.wrapMessage(request.payload, request.contentType, encoder.now);
        if (!bytes) {
            return bytes.error();
        }
        return swim::Broadcast{*std::move(bytes)};
    }
    auto wrapped =
        encoder.protocol.wrapBroadcast(request.payload, request.contentType, encoder.now);
    if (wrapped && std::ranges::none_of(request.recipients, &diagnosis::Recipient::isSwimscope)) {
        wrapped->relayedBy = swim::Broadcast::RelayedBy::None;
    }
    return wrapped;
}

PreparedMessage checkUserMessage(const MessageRequest& request, const SendContext& context) {
    const swim::PayloadLimits& limits =
        request.envelope ? context.limits.envelope : context.limits.raw;
    PreparedMessage prepared{.size = request.payload.size()};
    base::Status fits;
    if (request.delivery == Delivery::Broadcast) {
        prepared.limit = limits.broadcast;
        fits = limits.checkBroadcast(prepared.size);
    } else {
        const bool isReliable = request.delivery == Delivery::Reliable;
        prepared.limit = isReliable ? limits.reliable : limits.bestEffort;
        fits = limits.check(prepared.size, isReliable);
    }
    prepared.status = checkMessageRecipients(request, context);
    if (prepared.status && limits != swim::PayloadLimits()) {
        prepared.status = fits;
    }
    return prepared;
}

base::Status checkEventRecipients(const MessageRequest& request, const SendContext& context) {
    if (const base::Status status = diagnosis::Recipient{context.cluster}.checkWritable();
        !status) {
        return base::Error{status.error().text, base::ErrorCode::Rejected};
    }
    if (!context.usesSerfProtocol()) {
        return base::Error{
            base::phrase("Cannot send: user events require a Serf or Consul cluster."),
            base::ErrorCode::Rejected};
    }
    for (const diagnosis::Recipient& recipient : request.recipients) {
        if (const base::Status status = recipient.checkUserEvent(); !status) {
            return base::Error{status.error().text, base::ErrorCode::Rejected};
        }
    }
    return {};
}

/// `seed` affects the ID in a product's envelope, but not the size.
PreparedMessage checkUserEvent(const MessageRequest& request, const SendContext& context,
                               std::uint64_t seed) {
    PreparedMessage prepared{.status = checkEventRecipients(request, context),
                             .limit = app_protocols::kUserEventLimit,
                             .event = {request.eventName, base::toBytes(request.payload)}};
    for (const diagnosis::Recipient& recipient : request.recipients) {
        if (recipient.product && !prepared.event.envelope) {
            recipient.product->wrapEvent(prepared.event, seed);
        }
    }
    prepared.size =
        app_protocols::userEventSize(prepared.event.name, prepared.event.payload.size());
    if (!prepared.status) {
        return prepared;
    }
    if (request.eventName.empty()) {
        prepared.status = base::Error{base::phrase("Cannot send: the user event has no name."),
                                      base::ErrorCode::InvalidArgument};
    } else if (prepared.size > prepared.limit) {
        prepared.status = base::Error{base::phrase("Cannot send: the user event is too large for "
                                                   "Serf's gossip ({0} bytes, maximum {1}).",
                                                   prepared.size, prepared.limit),
                                      base::ErrorCode::TooLarge};
    }
    return prepared;
}

PreparedMessage checkSerfQuery(const app_protocols::UserQuery& query, const SendContext& context) {
    app_protocols::SerfQuery largest = app_protocols::toSerfQuery(query);
    largest.ltime = largest.id = UINT32_MAX;
    largest.addr.resize(16);
    largest.port = UINT16_MAX;
    largest.sourceNode = context.localName;
    PreparedMessage prepared{.status = app_protocols::checkQuery(query),
                             .size = app_protocols::encode(largest).size(),
                             .limit = app_protocols::kQueryLimit};
    if (prepared.status && prepared.size > prepared.limit) {
        prepared.status = base::Error{
            base::phrase("Cannot send: the query is too large ({0} bytes, Serf's limit is {1}).",
                         prepared.size, prepared.limit),
            base::ErrorCode::TooLarge};
    }
    return prepared;
}

}  // namespace

const char* selectContentType(base::BytesView payload) {
    return base::isPrintableUtf8(payload) ? "text/plain" : "application/octet-stream";
}

PreparedMessage prepareMessage(const MessageRequest& request, const SendContext& context,
                               const std::optional<MessageEncoder>& encoder) {
    if (request.delivery == Delivery::Query) {
        return checkSerfQuery(request.query, context);
    }
    const bool isEvent = request.delivery == Delivery::UserEvent;
    const std::uint64_t seed = encoder ? encoder->seed : 0;
    PreparedMessage prepared =
        isEvent ? checkUserEvent(request, context, seed) : checkUserMessage(request, context);
    if (!prepared.status || !encoder) {
        return prepared;
    }
    auto encoded = isEvent ? encoder->protocol.wrapEvent(prepared.event.name,
                                                         prepared.event.payload, request.coalesce)
                           : encodeUserMessage(request, *encoder);
    if (encoded) {
        prepared.encoded = *std::move(encoded);
    } else {
        prepared.status = encoded.error();
    }
    return prepared;
}

}  // namespace swimscope::events
