#pragma once

#include <concepts>
#include <memory>

#include "engine/monitor/recording/codec/enum_mapping.h"
#include "engine/monitor/recording/codec/mapper.h"
#include "engine/monitor/recording/entry.h"

/// Mappings between the engine's types and recording.proto. Each one serves both directions; see
/// Mapper. The encoder passes an empty message and a copy of the value, which a mapping may modify.
/// The decoder passes a parsed message and a default value.
namespace swimscope::recording::codec {

/// Convert a scalar field. The encoder returns the number that represents `value`. The decoder
/// validates `stored`, assigns `value` and returns `stored`.
template <std::unsigned_integral Wire, std::unsigned_integral Number>
Wire convert(Mapper& mapper, Wire stored, Number& value) {
    static_assert(sizeof(Number) <= sizeof(Wire));
    if (mapper.isDecoding()) {
        value = static_cast<Number>(stored);
        mapper.require(value == stored);
    }
    return value;
}
double convert(Mapper& mapper, double stored, double& value);
std::int64_t convert(Mapper& mapper, std::int64_t stored, base::Duration& value);
std::int64_t convert(Mapper& mapper, std::int64_t stored, base::Instant& value);
std::int64_t convert(Mapper& mapper, std::int64_t stored, base::WallTime& value);
/// Stores the name of a row or column unmasked, because the deltas depend on the order of names.
Reference convertNodeName(Mapper& mapper, Reference stored, std::string& value);
/// The encoder masks the known gossip keys in text and bytes.
Reference convert(Mapper& mapper, Reference stored, std::string& value);
Reference convert(Mapper& mapper, Reference stored, base::Bytes& value);
Reference convert(Mapper& mapper, Reference stored, diagnosis::ObserverKey& value);
Reference convert(Mapper& mapper, Reference stored, base::Endpoint& value);
Reference convert(Mapper& mapper, Reference stored, base::IpAddress& value);
/// Decoded identities are never null, and equal references yield the same object.
Reference convert(Mapper& mapper, Reference stored, wire::IdentityRef& value);
Reference convert(Mapper& mapper, Reference stored, base::Phrase& value);
Reference convert(Mapper& mapper, Reference stored, base::LocalizedText& value);
/// A code that this version lacks is decoded as CauseCode::Unknown.
Reference convert(Mapper& mapper, Reference stored, diagnosis::CauseCode& value);
/// Stores the name of the status. An empty or unknown name is decoded as nullopt.
Reference convert(Mapper& mapper, Reference stored,
                  std::optional<app_protocols::SerfStatus>& value);

/// Convert a field that is stored as the difference from its previous value.
std::int64_t convertDelta(Mapper& mapper, FieldId field, std::int64_t stored, std::uint64_t& value);
std::int64_t convertDelta(Mapper& mapper, FieldId field, std::int64_t stored, base::Instant& value);

void map(Mapper& mapper, pb::Candidate& pb, diagnosis::Candidate& value);
void map(Mapper& mapper, pb::Finding& pb, diagnosis::Finding& value);
void map(Mapper& mapper, pb::Member& pb, swim::Member& value);
void map(Mapper& mapper, pb::SavedMember& pb, diagnosis::SavedMember& value);
void map(Mapper& mapper, pb::HistoryRestored& pb, diagnosis::HistoryRestored& value);
void map(Mapper& mapper, pb::List& pb, poller::ViewRows& value);
void map(Mapper& mapper, pb::FetchSucceeded& pb, poller::MemberView& value);
void map(Mapper& mapper, pb::MemberRole& pb, app_protocols::MemberRole& value);
void map(Mapper& mapper, pb::UndecodedPart& pb, poller::UndecodedPart& value);
/// `kind` selects the recent lists.
void mapDecodedState(Mapper& mapper, pb::DecodedState& pb, ListKind kind,
                     poller::DecodedStateRef& state);
void mapTags(Mapper& mapper, google::protobuf::RepeatedPtrField<pb::Tag>& field,
             base::Shared<app_protocols::Tags>& tags);
/// Maps a status as the difference from Mapper::Tables::status, and replaces that status.
void map(Mapper& mapper, pb::StatusDelta& pb, events::StatusEvaluated& value);
void map(Mapper& mapper, pb::Change& pb, diagnosis::Change& value);
void map(Mapper& mapper, pb::FindingEvent& pb, diagnosis::FindingEvent& value);
void map(Mapper& mapper, pb::SuspectedNode& pb, diagnosis::SuspectedNode& value);
void map(Mapper& mapper, pb::MessageRecord& pb, events::MessageRef& message);
/// Maps the application state of a view.
void map(Mapper& mapper, pb::UserState& pb, poller::MemberView& value);
/// Return false if the type of the alternative is unknown or not on the allow-list.
bool map(Mapper& mapper, pb::Input& pb, diagnosis::Input& value);
bool map(Mapper& mapper, pb::SessionEvent& pb, events::SessionEvent& value);

/// Returns a modifiable copy of a shared value, or a default value if `shared` is null.
template <typename Value>
std::shared_ptr<Value> copyOrDefault(const std::shared_ptr<const Value>& shared) {
    return shared ? std::make_shared<Value>(*shared) : std::make_shared<Value>();
}

/// Maps Finding::startMargin. An unbounded margin exceeds kMaxDuration, so it is stored as -1.
template <typename Message>
void mapStartMargin(Mapper& mapper, Message& pb, base::Duration& margin) {
    base::Duration stored = margin == diagnosis::kUnboundedMargin ? base::Duration(-1) : margin;
    const std::int64_t number = convert(mapper, pb.start_margin(), stored);
    if (mapper.isDecoding()) {
        margin = stored < base::Duration() ? diagnosis::kUnboundedMargin : stored;
    } else {
        pb.set_start_margin(number);
    }
}

}  // namespace swimscope::recording::codec

// These macros map the field `field` of the message `pb` to `value.member`, using `mapper`. They
// are macros because the generated code has separately named accessors for each field.
#define PB_FIELD(field, member) pb.set_##field(convert(mapper, pb.field(), value.member))
#define PB_DELTA(field, member) \
    pb.set_##field(convertDelta(mapper, {typeid(pb), #field}, pb.field(), value.member))
#define PB_MESSAGE(field, member) map(mapper, *pb.mutable_##field(), value.member)
// NOLINTBEGIN(bugprone-macro-parentheses): `member` is a member name, not an expression.
#define PB_OPTIONAL(field, member)                              \
    do {                                                        \
        if (mapper.isPresent(pb.has_##field(), value.member)) { \
            PB_FIELD(field, member.value());                    \
        }                                                       \
    } while (false)
#define PB_OPTIONAL_MESSAGE(field, member)                      \
    do {                                                        \
        if (mapper.isPresent(pb.has_##field(), value.member)) { \
            PB_MESSAGE(field, member.value());                  \
        }                                                       \
    } while (false)
// NOLINTEND(bugprone-macro-parentheses)
#define PB_REPEATED(field, member)                      \
    mapper.mapEach(*pb.mutable_##field(), value.member, \
                   [&](auto& stored, auto& each) { stored = convert(mapper, stored, each); })
#define PB_REPEATED_MESSAGE(field, member)              \
    mapper.mapEach(*pb.mutable_##field(), value.member, \
                   [&](auto& stored, auto& each) { map(mapper, stored, each); })
/// Maps one field of a oneof to one alternative of the variant `value`, and returns true if it is
/// the active alternative.
#define PB_ALTERNATIVE(field, Type)                                  \
    if (auto* active = mapper.select<Type>(pb.has_##field(), value)) \
    return map(mapper, *pb.mutable_##field(), *active), true
