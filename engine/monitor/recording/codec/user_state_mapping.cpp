#include <algorithm>

#include "engine/common/base/redactor.h"
#include "engine/monitor/recording/codec/list_mapping.h"
#include "engine/monitor/recording/codec/mapping.h"
#include "engine/node/wire/limits.h"
#include "engine/payload/comparison.h"
#include "engine/payload/gossip_keys.h"

namespace swimscope::recording::codec {

namespace {

/// The decoder's memory and time per record, apart from its content.
constexpr std::size_t kStateRecordCost = sizeof(pb::StateRecord) + sizeof(poller::StateRecord);

void encodeRecords(Mapper& mapper, pb::List& pb, ListKind kind, std::size_t slot,
                   const poller::RecordList& records) {
    mapper.charge(records.size(), kStateRecordCost);
    mapper.charge(records.byteSize());
    std::vector<ListItem> items;
    items.reserve(records.size());
    pb::StateRecord message;
    std::string bytes;
    for (const poller::StateRecord record : records) {
        const bool isOmitted =
            mapper.omitsPayloads() || payload::containsKeys(base::asBytes(record.payload));
        message.set_key(base::maskKnownKeys(record.key));
        message.set_value(base::maskKnownKeys(record.value));
        message.set_payload(isOmitted ? std::string() : base::maskKnownKeys(record.payload));
        bytes = message.SerializeAsString();
        mapper.require(bytes.size() <= kMaxMessageBytes);
        items.push_back({mapper.define(bytes), record.version});
    }
    encodeList(mapper, pb, kind, std::move(items), slot);
}

poller::RecordList decodeRecords(Mapper& mapper, const pb::List& pb, ListKind kind,
                                 std::size_t slot) {
    RecentList& list = decodeList(mapper, pb, kind, slot);
    if (!list.decoded.has_value()) {
        poller::RecordList records;
        pb::StateRecord message;
        for (const ListItem& item : list.items) {
            if (!mapper.charge(kStateRecordCost) ||
                !mapper.parse(message, mapper.resolve(item.key))) {
                break;
            }
            records.add({message.key(), item.value, message.value(), message.payload()});
        }
        records.sort();
        list.decoded = std::move(records);
    }
    const auto& records = std::any_cast<const poller::RecordList&>(list.decoded);
    return mapper.charge(records.byteSize()) ? records : poller::RecordList();
}

void encodeTables(Mapper& mapper, pb::DecodedState& pb, ListKind kind,
                  const std::vector<poller::RecordTable>& tables) {
    mapper.charge(tables.size(), sizeof(poller::RecordTable));
    // Masking can change the order of the scopes, which the decoder requires to be ascending.
    std::map<std::pair<std::string, std::string>, const poller::RecordList*> sorted;
    for (const poller::RecordTable& table : tables) {
        sorted.try_emplace({table.kind, base::maskKnownKeys(table.scope)}, &table.records);
    }
    for (const auto& [id, records] : sorted) {
        const std::size_t slot = static_cast<std::size_t>(pb.tables_size()) % kRecordListSlots;
        pb::RecordTable& stored = *pb.add_tables();
        stored.set_kind(mapper.define(id.first));
        stored.set_scope(mapper.define(id.second));
        encodeRecords(mapper, *stored.mutable_records(), kind, slot, *records);
    }
}

std::vector<poller::RecordTable> decodeTables(Mapper& mapper, const pb::DecodedState& pb,
                                              ListKind kind) {
    std::vector<poller::RecordTable> tables;
    for (const pb::RecordTable& stored : pb.tables()) {
        if (!mapper.charge(sizeof(poller::RecordTable))) {
            break;
        }
        poller::RecordTable table{
            std::string(mapper.resolve(stored.kind())), std::string(mapper.resolve(stored.scope())),
            decodeRecords(mapper, stored.records(), kind, tables.size() % kRecordListSlots)};
        mapper.require(tables.empty() || std::tie(tables.back().kind, tables.back().scope) <
                                             std::tie(table.kind, table.scope));
        tables.push_back(std::move(table));
    }
    return tables;
}

void decodeUserState(Mapper& mapper, pb::UserState& pb, poller::MemberView& view) {
    mapper.require(pb.omitted() <= wire::kMaxStream);
    view.omitted = {pb.omitted(), pb.omitted_digest(), pb.is_redacted(), pb.is_restored()};
    if (pb.has_decoded()) {
        mapDecodedState(mapper, *pb.mutable_decoded(), ListKind::Records, view.state);
    } else {
        convert(mapper, pb.bytes(), view.userState);
    }
}

void encodeUserState(Mapper& mapper, pb::UserState& pb, poller::MemberView& view) {
    base::Bytes& bytes = view.userState;
    pb.set_is_restored(view.omitted.isRestored);
    if (view.state) {
        mapDecodedState(mapper, *pb.mutable_decoded(), ListKind::Records, view.state);
        pb.set_is_redacted(view.omitted.isRedacted || mapper.omitsPayloads());
    } else if (view.omitted.size > 0) {
        pb.set_omitted(std::min(view.omitted.size, wire::kMaxStream));
        pb.set_omitted_digest(view.omitted.digest);
    } else if (bytes.empty()) {
        return;
    } else if (!mapper.omitsPayloads() && !payload::containsKeys(bytes)) {
        pb.set_bytes(convert(mapper, 0, bytes));
    } else if (!view.partial) {
        pb.set_omitted(std::min(bytes.size(), wire::kMaxStream));
        pb.set_omitted_digest(payload::digestByValue(bytes));
    }
}

}  // namespace

void map(Mapper& mapper, pb::UndecodedPart& pb, poller::UndecodedPart& value) {
    PB_FIELD(name, name);
    PB_FIELD(size, size);
}

void mapDecodedState(Mapper& mapper, pb::DecodedState& pb, ListKind kind,
                     poller::DecodedStateRef& state) {
    // The tables are large, so the encoder does not copy them.
    poller::DecodedState value;
    if (mapper.isEncoding()) {
        value = {state->productId, state->programName, {},
                 state->undecoded, state->namesPeer,   state->isTruncated};
    }
    PB_FIELD(product_id, productId);
    PB_FIELD(program_name, programName);
    PB_REPEATED_MESSAGE(undecoded, undecoded);
    PB_FIELD(names_peer, namesPeer);
    PB_FIELD(is_truncated, isTruncated);
    if (mapper.isEncoding()) {
        encodeTables(mapper, pb, kind, state->tables);
    } else {
        value.tables = decodeTables(mapper, pb, kind);
        state = std::make_shared<poller::DecodedState>(std::move(value));
    }
}

void map(Mapper& mapper, pb::UserState& pb, poller::MemberView& value) {
    if (mapper.isEncoding()) {
        encodeUserState(mapper, pb, value);
    } else {
        decodeUserState(mapper, pb, value);
    }
}

}  // namespace swimscope::recording::codec
