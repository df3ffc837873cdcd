#include "engine/monitor/capture/message_content.h"

#include <utility>

#include "engine/monitor/diagnosis/product/product.h"
#include "engine/node/app_protocols/incoming.h"
#include "engine/node/app_protocols/message_kind.h"
#include "engine/node/app_protocols/serf/serf_codec.h"

namespace swimscope::capture {

namespace {

events::MessageRecord takePlainContent(app_protocols::AppMessage& message) {
    events::MessageHeader header{.author = std::move(message.sender),
                                 .hasEnvelope = message.hasEnvelope,
                                 .envelopeId = std::move(message.id),
                                 .contentType = std::move(message.contentType),
                                 .sentAt = message.sentAt};
    if (message.omitted > 0) {
        // The kind explains why the payload is withheld.
        header.format = std::move(message.kind);
    }
    const bool isTcp = message.via == swim::MessageTransport::Stream;
    return {.delivery = isTcp ? events::Delivery::Reliable : events::Delivery::BestEffort,
            .header = std::move(header),
            .payload = std::move(message.bytes),
            .omitted = message.omitted,
            .isSample = message.isSample};
}

events::MessageRecord takeEventContent(app_protocols::UserEvent& event) {
    events::MessageHeader header{
        .name = std::move(event.name), .lamport = event.lamport, .coalesce = event.coalesce};
    if (event.envelope) {
        header.format = event.envelope->product + " event";
        header.envelopeId = event.envelope->id;
        header.filters = event.envelope->filters;
    }
    return {.delivery = events::Delivery::UserEvent,
            .header = std::move(header),
            .payload = std::move(event.payload),
            .isSample = event.isSample,
            .isHistorical = event.historical};
}

std::optional<app_protocols::AppEvent> decodeSerfContent(base::BytesView bytes) {
    const auto type = static_cast<app_protocols::SerfType>(bytes.front());
    if (type == app_protocols::SerfType::UserEvent) {
        const auto event = app_protocols::decodeSerfUserEvent(bytes.subspan(1));
        return app_protocols::UserEvent{event->name, event->payload, event->ltime, event->coalesce};
    }
    if (type == app_protocols::SerfType::Query) {
        const auto query = app_protocols::decodeSerfQuery(bytes.subspan(1));
        return app_protocols::QueryReceived{query->name, query->sourceNode, query->payload};
    }
    return std::nullopt;
}

app_protocols::AppEvent decodePlainContent(base::BytesView bytes, bool isTcp) {
    const auto via = isTcp ? swim::MessageTransport::Stream : swim::MessageTransport::Packet;
    app_protocols::SeenIds none;
    app_protocols::AppOutput out;
    app_protocols::handleUserMessage({{}, via, base::toBytes(bytes)}, none, out);
    return std::move(out.events.front());
}

}  // namespace

std::optional<events::MessageRecord> takeMessageContent(app_protocols::AppEvent& event) {
    if (auto* message = std::get_if<app_protocols::AppMessage>(&event)) {
        return takePlainContent(*message);
    }
    if (auto* userEvent = std::get_if<app_protocols::UserEvent>(&event)) {
        return takeEventContent(*userEvent);
    }
    auto* query = std::get_if<app_protocols::QueryReceived>(&event);
    if (query && !query->name.starts_with("_serf_")) {
        return events::MessageRecord{
            .delivery = events::Delivery::Query,
            .header = events::MessageHeader{.name = query->name, .author = query->from},
            .payload = std::move(query->payload),
            .omitted = query->omitted,
            .isAcked = query->isAcked};
    }
    auto* response = std::get_if<app_protocols::QueryResponse>(&event);
    if (response && !response->isAck) {
        return events::MessageRecord{.delivery = events::Delivery::Response,
                                     .header = events::MessageHeader{.author = response->node},
                                     .payload = std::move(response->payload),
                                     .omitted = response->omitted};
    }
    return std::nullopt;
}

std::optional<events::MessageRecord> decodeMessageContent(base::BytesView bytes, bool isTcp) {
    std::optional<app_protocols::AppEvent> event = app_protocols::looksLikeSerfMessage(bytes)
                                                       ? decodeSerfContent(bytes)
                                                       : decodePlainContent(bytes, isTcp);
    return event ? takeMessageContent(*event) : std::nullopt;
}

void applyProductFormat(const diagnosis::Product& product, events::MessageRecord& message) {
    const events::MessageHeader& header = *message.header;
    if (header.hasEnvelope || !header.format.empty()) {
        return;
    }
    if (message.delivery == events::Delivery::UserEvent) {
        app_protocols::UserEvent event{header.name, *message.payload, header.lamport,
                                       header.coalesce};
        product.unwrapEvent(event);
        if (event.envelope) {
            const events::MessageRecord unwrapped = takeEventContent(event);
            message.header = unwrapped.header;
            message.payload = unwrapped.payload;
        }
        return;
    }
    if (message.delivery == events::Delivery::Query ||
        message.delivery == events::Delivery::Response) {
        return;
    }
    if (const auto description = product.describeMessage(*message.payload)) {
        message.header = events::MessageHeader{.format = std::string(description->format),
                                               .productId = std::string(product.traits().id)};
    }
}

}  // namespace swimscope::capture
