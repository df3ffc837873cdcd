#include <algorithm>

#include "engine/common/base/redactor.h"
#include "engine/monitor/events/journal_text.h"
#include "engine/monitor/recording/codec/mapping.h"
#include "engine/monitor/recording/codec/upgrades.h"

namespace swimscope::recording::codec {

namespace {

void mapMessageHeader(Mapper& mapper, pb::MessageHeader& pb, events::MessageHeader& value) {
    PB_FIELD(name, name);
    PB_FIELD(format, format);
    PB_FIELD(product_id, productId);
    PB_FIELD(author, author);
    PB_FIELD(enveloped, hasEnvelope);
    PB_FIELD(envelope_id, envelopeId);
    PB_FIELD(content_type, contentType);
    PB_OPTIONAL(sent_at, sentAt);
    PB_FIELD(lamport, lamport);
    PB_FIELD(coalesce, coalesce);
    PB_FIELD(filters, filters);
    base::Shared<app_protocols::Tags> tags = value.tags;
    mapTags(mapper, *pb.mutable_tags(), tags);
    value.tags = *tags;
}

void mapRecipient(Mapper& mapper, pb::RecipientResult& pb, events::RecipientResult& value) {
    if (!mapper.isStream()) {
        value.reason = events::maskKeys(value.reason);
    }
    mapper.redact(value.response);
    PB_FIELD(node, node);
    PB_FIELD(evidence, evidence);
    PB_OPTIONAL(elapsed, elapsed);
    PB_FIELD(reason, reason);
    PB_FIELD(response, response);
}

void mapTransmission(Mapper& mapper, pb::Transmission& pb, events::Transmission& value) {
    PB_FIELD(elapsed, elapsed);
    PB_FIELD(from, from);
    PB_FIELD(to, to);
    PB_FIELD(is_tcp, isTcp);
    PB_FIELD(is_first_copy, isFirstCopy);
}

void map(Mapper& mapper, pb::CopySender& pb, events::CopySender& value) {
    PB_FIELD(address, address);
    PB_FIELD(node, node);
    PB_FIELD(elapsed, elapsed);
    PB_FIELD(copies, copies);
}

void map(Mapper& mapper, pb::RecipientCounts& pb, events::RecipientCounts& value) {
    PB_FIELD(confirmed, confirmed);
    PB_FIELD(sent, sent);
    PB_FIELD(failed, failed);
    PB_FIELD(unknown, unknown);
    PB_FIELD(checked, checked);
    PB_FIELD(checked_confirmed, checkedConfirmed);
}

/// Maps the time relative to the ID, which is about that time in microseconds.
void mapMessageTime(Mapper& mapper, pb::MessageRecord& pb, events::MessageRecord& value) {
    const std::uint64_t origin = value.id * 1000;
    const std::uint64_t stored = origin + static_cast<std::uint64_t>(pb.time_offset());
    const std::int64_t time = convert(mapper, static_cast<std::int64_t>(stored), value.time);
    pb.set_time_offset(static_cast<std::int64_t>(static_cast<std::uint64_t>(time) - origin));
}

void mapMessageContent(Mapper& mapper, pb::MessageRecord& pb, events::MessageRecord& value) {
    if (pb.has_header() || *value.header != events::MessageHeader()) {
        value.header.modify(
            [&](auto& header) { mapMessageHeader(mapper, *pb.mutable_header(), header); });
    }
    if (mapper.omitsPayloads()) {
        value.truncatePayload(0);
    }
    // A masked payload would look complete, and could be sent again with its asterisks.
    const std::string_view text = base::asText(*value.payload);
    const std::string masked = base::maskKnownKeys(text);
    value.truncatePayload(
        static_cast<std::size_t>(std::ranges::mismatch(text, masked).in1 - text.begin()));
    value.payload.modify([&](base::Bytes& payload) {
        value.omitted += mapper.redact(payload);
        pb.set_payload(convert(mapper, pb.payload(), payload));
    });
    PB_FIELD(omitted, omitted);
}

/// The elements of the long lists are definitions, so an update stores only the changed ones.
void mapMessageEvidence(Mapper& mapper, pb::MessageRecord& pb, events::MessageRecord& value) {
    mapper.mapEach(*pb.mutable_recipients(), value.recipients, [&](Reference& stored, auto& each) {
        stored = mapper.mapDefinition<pb::RecipientResult>(stored, each, mapRecipient);
    });
    mapper.mapEach(
        *pb.mutable_transmissions(), value.transmissions, [&](Reference& stored, auto& each) {
            stored = mapper.mapDefinition<pb::Transmission>(stored, each, mapTransmission);
        });
    if (pb.has_counts() || value.counts != events::RecipientCounts()) {
        PB_MESSAGE(counts, counts);
    }
    PB_FIELD(copy_count, copyCount);
    PB_FIELD(sender_count, senderCount);
    PB_REPEATED_MESSAGE(senders, senders);
    mapper.require(value.senders.size() <= events::kMaxListedSenders);
    PB_FIELD(caveat, caveat);
}

}  // namespace

void map(Mapper& mapper, pb::MessageRecord& pb, events::MessageRef& message) {
    auto record = copyOrDefault(message);
    events::MessageRecord& value = *record;
    mapper.charge(sizeof(value));
    if (!mapper.isStream()) {
        value.error = events::maskKeys(value.error);
    }
    PB_DELTA(id, id);
    mapMessageTime(mapper, pb, value);
    PB_FIELD(is_update, isUpdate);
    PB_FIELD(direction, direction);
    PB_FIELD(delivery, delivery);
    mapMessageContent(mapper, pb, value);
    PB_FIELD(callback, hasCallback);
    PB_FIELD(is_sample, isSample);
    PB_FIELD(is_historical, isHistorical);
    PB_FIELD(is_acked, isAcked);
    PB_FIELD(query_id, queryId);
    PB_FIELD(command_id, commandId);
    PB_REPEATED(addressees, addressees);
    PB_FIELD(is_pending, isPending);
    PB_FIELD(error, error);
    upgrade(pb);
    PB_FIELD(reach, reach);
    mapMessageEvidence(mapper, pb, value);
    message = std::move(record);
}

}  // namespace swimscope::recording::codec
