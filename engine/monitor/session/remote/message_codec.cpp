#include "engine/monitor/session/remote/message_codec.h"

#include <algorithm>
#include <cmath>
#include <type_traits>
#include <utility>

#include "engine/monitor/capture/limits.h"
#include "engine/monitor/recording/codec/limits.h"
#include "engine/monitor/recording/codec/text_codec.h"
#include "engine/monitor/session/settings/setting_values.h"
#include "remote.pb.h"

// These macros map the field `field` of the message `pb` to `value.member`, as those of the
// recording codec do.
// NOLINTBEGIN(bugprone-macro-parentheses): `member` is a member name, not an expression.
#define MAP_FIELD(field, member) pb.set_##field(convert(mapper, pb.field(), value.member))
#define MAP_NESTED(field, member) map(mapper, *pb.mutable_##field(), value.member)
#define MAP_IF_PRESENT(mapField, field, member)          \
    do {                                                 \
        if (isPresent(pb.has_##field(), value.member)) { \
            mapField(field, member.value());             \
        }                                                \
    } while (false)
#define MAP_ALTERNATIVE(field, Type)                                  \
    if (auto* active = select<Type>(mapper, pb.has_##field(), value)) \
    return map(mapper, *pb.mutable_##field(), *active)
// NOLINTEND(bugprone-macro-parentheses)

/// Each mapping serves both directions. The encoder passes an empty message and a value that the
/// mapping may modify. The decoder passes a parsed message and a default value.
namespace swimscope::session::remote::mapping {

namespace {

template <typename Element>
using Repeated = google::protobuf::RepeatedPtrField<Element>;

/// Bound of a rate, which lets the engine convert it to a duration or an integer.
constexpr double kMaxRate = 1e9;

struct Mapper {
    bool isDecoding = false;
    /// Frame.data.
    std::string data{};
    /// The reason why the decoded message is invalid.
    std::optional<base::Error> error{};

    void require(bool condition) {
        if (!condition && !error) {
            error = protocolError();
        }
    }
};

template <typename Value>
bool isPresent(bool isStored, std::optional<Value>& value) {
    if (isStored) {
        value.emplace();
    }
    return value.has_value();
}

/// Returns the alternative if it is the active one. The decoder creates it if `isStored` is true.
template <typename Type, typename Variant>
Type* select(const Mapper& mapper, bool isStored, Variant& variant) {
    if (isStored) {
        return &variant.template emplace<Type>();
    }
    return mapper.isDecoding ? nullptr : std::get_if<Type>(&variant);
}

constexpr auto findLast(AccessMode) {
    return AccessMode::Join;
}
constexpr auto findLast(events::JoinRisk::Kind) {
    return events::JoinRisk::Kind::DefaultName;
}
constexpr auto findLast(KeysCommand::Action) {
    return KeysCommand::Action::Remove;
}
constexpr auto findLast(poller::PollCluster::Coverage) {
    return poller::PollCluster::Coverage::FullThenSampled;
}
constexpr auto findLast(poller::CheckScope) {
    return poller::CheckScope::Node;
}
constexpr auto findLast(capture::Part::Kind) {
    return capture::Part::Kind::Message;
}

// The encoder returns the representation of `value`. The decoder validates `stored` and assigns
// `value`.

template <typename Enum>
    requires std::is_enum_v<Enum>
std::uint32_t convert(Mapper& mapper, std::uint32_t stored, Enum& value) {
    mapper.require(stored <= static_cast<std::uint32_t>(findLast(value)));
    if (mapper.isDecoding && !mapper.error) {
        value = static_cast<Enum>(stored);
    }
    return static_cast<std::uint32_t>(value);
}

template <std::unsigned_integral Wire, std::unsigned_integral Number>
Wire convert(Mapper& mapper, Wire stored, Number& value) {
    static_assert(sizeof(Number) <= sizeof(Wire));
    if (mapper.isDecoding) {
        value = static_cast<Number>(stored);
        mapper.require(value == stored);
    }
    return value;
}

double convert(Mapper& mapper, double stored, double& value) {
    if (mapper.isDecoding) {
        mapper.require(std::abs(stored) <= kMaxRate);
        value = stored;
    }
    return value;
}

std::int64_t convert(Mapper& mapper, std::int64_t stored, base::Duration& value) {
    constexpr base::Duration kLimit = recording::codec::kMaxDuration;
    if (mapper.isDecoding) {
        value = base::Duration(stored);
        mapper.require(value >= -kLimit && value <= kLimit);
    }
    return std::clamp(value, -kLimit, kLimit).count();
}

std::int64_t convert(Mapper& mapper, std::int64_t stored, base::WallTime& value) {
    if (mapper.isDecoding) {
        value = base::WallTime(base::Duration(stored));
        mapper.require(stored >= 0);
    }
    return value.time_since_epoch().count();
}

std::string convert(Mapper& mapper, const std::string& stored, std::string& value) {
    if (mapper.isDecoding) {
        value = stored;
    }
    return value;
}

std::string convert(Mapper& mapper, const std::string& stored, base::Bytes& value) {
    if (mapper.isDecoding) {
        value = base::toBytes(std::string_view(stored));
    }
    return std::string(base::asText(value));
}

std::string convert(Mapper& mapper, const std::string& stored, base::Phrase& value) {
    if (!mapper.isDecoding) {
        return value.empty() ? "" : std::string(base::asText(recording::encodePhrase(value)));
    }
    if (!stored.empty()) {
        const auto decoded = recording::decodePhrase(base::asBytes(stored));
        mapper.require(static_cast<bool>(decoded));
        value = decoded ? *decoded : base::Phrase();
    }
    return {};
}

template <typename Input>
    requires std::is_constructible_v<diagnosis::Input, Input>
std::string convert(Mapper& mapper, const std::string& stored, Input& value) {
    if (!mapper.isDecoding) {
        return std::string(base::asText(recording::encodeInput(value)));
    }
    // The encoder omits an input that exceeds a limit of the format.
    if (!stored.empty()) {
        auto input = recording::decodeInput(base::asBytes(stored));
        Input* decoded = input ? std::get_if<Input>(&*input) : nullptr;
        mapper.require(decoded != nullptr);
        if (decoded) {
            value = std::move(*decoded);
        }
    }
    return {};
}

template <typename Value>
void mapData(Mapper& mapper, Value& value) {
    mapper.data = convert(mapper, mapper.data, value);
}

template <typename List>
void map(Mapper& mapper, Repeated<std::string>& pb, List& value) {
    if (mapper.isDecoding) {
        for (const std::string& stored : pb) {
            typename List::value_type element;
            convert(mapper, stored, element);
            value.insert(value.end(), std::move(element));
        }
        return;
    }
    for (typename List::value_type element : value) {
        *pb.Add() = convert(mapper, std::string(), element);
    }
}

void map(Mapper& mapper, Repeated<pb::Tag>& pb, app_protocols::Tags& value) {
    if (mapper.isDecoding) {
        for (const pb::Tag& tag : pb) {
            value[tag.key()] = tag.value();
        }
        return;
    }
    for (const auto& [key, text] : value) {
        pb::Tag& tag = *pb.Add();
        tag.set_key(key);
        tag.set_value(text);
    }
}

void map(Mapper& mapper, pb::JoinRisks& pb, events::JoinRiskKinds& value) {
    if (mapper.isDecoding) {
        for (const std::uint32_t stored : pb.kinds()) {
            events::JoinRisk::Kind kind{};
            convert(mapper, stored, kind);
            value.insert(kind);
        }
        return;
    }
    for (const events::JoinRisk::Kind kind : value) {
        pb.add_kinds(static_cast<std::uint32_t>(kind));
    }
}

void map(Mapper& mapper, pb::Endpoint& pb, base::Endpoint& value) {
    if (mapper.isDecoding) {
        const auto ip = base::IpAddress::fromBytes(base::asBytes(pb.ip()));
        mapper.require(ip.has_value());
        value.ip = ip.value_or(base::IpAddress()).withScopeId(pb.scope_id());
    } else {
        pb.set_ip(std::string(base::asText(value.ip.bytes())));
        pb.set_scope_id(value.ip.scopeId());
    }
    MAP_FIELD(port, port);
}

template <typename Value>
    requires std::is_empty_v<Value>
void map(Mapper&, pb::Empty&, Value&) {}

void map(Mapper& mapper, pb::FetchMembers& pb, poller::FetchMembers& value) {
    MAP_FIELD(address, address);
}

void map(Mapper& mapper, pb::PollCluster& pb, poller::PollCluster& value) {
    MAP_NESTED(seeds, seeds);
    MAP_FIELD(interval, interval);
    MAP_FIELD(any_subnet, anySubnet);
    MAP_FIELD(coverage, coverage);
}

void map(Mapper& mapper, pb::SampleGossip& pb, poller::SampleGossip& value) {
    MAP_FIELD(per_second, perSecond);
    MAP_FIELD(requires_udp, requiresUdp);
}

void map(Mapper& mapper, pb::CheckEndpoint& pb, poller::CheckEndpoint& value) {
    MAP_FIELD(address, address);
    MAP_FIELD(name, name);
    MAP_FIELD(reverse_probe, reverseProbe);
    MAP_FIELD(versions, versions);
    MAP_FIELD(scope, scope);
    MAP_IF_PRESENT(MAP_FIELD, allows_udp, allowsUdp);
}

void map(Mapper& mapper, pb::PollerCommand& pb, poller::PollerCommand& value) {
    // RemoteDriver refuses the other commands.
    MAP_ALTERNATIVE(fetch_members, poller::FetchMembers);
    MAP_ALTERNATIVE(poll_cluster, poller::PollCluster);
    MAP_ALTERNATIVE(sample_gossip, poller::SampleGossip);
    MAP_ALTERNATIVE(check_endpoint, poller::CheckEndpoint);
    MAP_ALTERNATIVE(stop_polling, poller::StopPolling);
    mapper.require(false);
}

void map(Mapper& mapper, pb::JoinCommand& pb, JoinCommand& value) {
    MAP_NESTED(seeds, seeds);
    MAP_FIELD(allow_merge, allowMerge);
}

void map(Mapper& mapper, pb::SendCommand& pb, SendCommand& value) {
    MAP_FIELD(node, node);
    MAP_FIELD(content_type, contentType);
    MAP_FIELD(reliable, reliable);
    if (mapper.isDecoding) {
        value.envelope.reset();
    }
    MAP_IF_PRESENT(MAP_FIELD, envelope, envelope);
    MAP_FIELD(group, group);
    MAP_IF_PRESENT(MAP_NESTED, address, address);
    mapData(mapper, value.payload);
}

void map(Mapper& mapper, pb::BroadcastCommand& pb, BroadcastCommand& value) {
    MAP_FIELD(content_type, contentType);
    if (mapper.isDecoding) {
        value.envelope.reset();
    }
    MAP_IF_PRESENT(MAP_FIELD, envelope, envelope);
    MAP_FIELD(was_seen, wasSeen);
    mapData(mapper, value.payload);
}

void map(Mapper& mapper, pb::UserEventCommand& pb, UserEventCommand& value) {
    MAP_FIELD(name, name);
    MAP_FIELD(coalesce, coalesce);
    mapData(mapper, value.payload);
}

void map(Mapper& mapper, pb::QueryCommand& pb, QueryCommand& value) {
    MAP_FIELD(name, query.name);
    MAP_NESTED(nodes, query.nodes);
    MAP_NESTED(tags, query.tags);
    MAP_FIELD(timeout, query.timeout);
    mapData(mapper, value.query.payload);
}

void map(Mapper& mapper, pb::PingCommand& pb, PingCommand& value) {
    MAP_FIELD(node, node);
    MAP_FIELD(address, address);
}

void map(Mapper& mapper, pb::SetMetaCommand& pb, SetMetaCommand& value) {
    MAP_FIELD(confirmed, confirmed);
    mapData(mapper, value.meta);
}

void map(Mapper& mapper, pb::SetTagsCommand& pb, SetTagsCommand& value) {
    MAP_FIELD(confirmed, confirmed);
    MAP_NESTED(tags, tags);
}

void map(Mapper& mapper, pb::KeysCommand& pb, KeysCommand& value) {
    MAP_FIELD(action, action);
    mapData(mapper, value.key);
}

void map(Mapper& mapper, pb::SetVerificationCommand& pb, SetVerificationCommand& value) {
    MAP_IF_PRESENT(MAP_FIELD, incoming, incoming);
    MAP_IF_PRESENT(MAP_FIELD, outgoing, outgoing);
}

void map(Mapper& mapper, pb::SetModeCommand& pb, SetModeCommand& value) {
    MAP_IF_PRESENT(MAP_FIELD, mode, mode);
}

void map(Mapper& mapper, pb::AcknowledgeCommand& pb, AcknowledgeCommand& value) {
    MAP_FIELD(subject, subject);
    MAP_FIELD(acknowledged, acknowledged);
}

void map(Mapper& mapper, pb::ConnectivityCommand& pb, ConnectivityCommand& value) {
    MAP_FIELD(confirmed, confirmed);
}

void map(Mapper& mapper, pb::SetPollingCommand& pb, SetPollingCommand& value) {
    MAP_IF_PRESENT(MAP_FIELD, paused, paused);
    MAP_IF_PRESENT(MAP_FIELD, interval, interval);
    MAP_IF_PRESENT(MAP_FIELD, rate_limit, rateLimit);
    MAP_IF_PRESENT(MAP_FIELD, always_ping, alwaysPing);
}

void map(Mapper& mapper, pb::AcceptJoinCommand& pb, AcceptJoinCommand& value) {
    MAP_IF_PRESENT(MAP_NESTED, risks, risks);
    MAP_IF_PRESENT(MAP_FIELD, meta, meta);
    MAP_IF_PRESENT(MAP_FIELD, ack_payload, ackPayload);
    MAP_IF_PRESENT(MAP_FIELD, name, name);
}

void map(Mapper& mapper, pb::WatchCommand& pb, WatchCommand& value) {
    MAP_FIELD(local_node, localNode);
    MAP_NESTED(unmeasured_nodes, unmeasuredNodes);
}

void mapCommand(Mapper& mapper, pb::CommandRequest& pb, SessionCommand& value) {
    // A remote session takes no CaptureCommand and no SetFaultCommand.
    static_assert(base::kAlternativeCount<SessionCommand> == 25, "Map the new command");
    MAP_ALTERNATIVE(join, JoinCommand);
    MAP_ALTERNATIVE(leave, LeaveCommand);
    MAP_ALTERNATIVE(members, MembersCommand);
    MAP_ALTERNATIVE(send, SendCommand);
    MAP_ALTERNATIVE(broadcast, BroadcastCommand);
    MAP_ALTERNATIVE(user_event, UserEventCommand);
    MAP_ALTERNATIVE(query, QueryCommand);
    MAP_ALTERNATIVE(ping, PingCommand);
    MAP_ALTERNATIVE(set_meta, SetMetaCommand);
    MAP_ALTERNATIVE(set_tags, SetTagsCommand);
    MAP_ALTERNATIVE(health, HealthCommand);
    MAP_ALTERNATIVE(keys, KeysCommand);
    MAP_ALTERNATIVE(set_verification, SetVerificationCommand);
    MAP_ALTERNATIVE(set_mode, SetModeCommand);
    MAP_ALTERNATIVE(acknowledge, AcknowledgeCommand);
    MAP_ALTERNATIVE(connectivity, ConnectivityCommand);
    MAP_ALTERNATIVE(set_polling, SetPollingCommand);
    MAP_ALTERNATIVE(refresh, RefreshCommand);
    MAP_ALTERNATIVE(approve, ApproveCommand);
    MAP_ALTERNATIVE(accept_join, AcceptJoinCommand);
    MAP_ALTERNATIVE(watch, WatchCommand);
    MAP_ALTERNATIVE(test_udp, TestUdpCommand);
    MAP_ALTERNATIVE(poller, poller::PollerCommand);
    mapper.require(false);
}

void map(Mapper& mapper, pb::CommandRequest& pb, CommandRequest& value) {
    MAP_FIELD(id, id);
    mapCommand(mapper, pb, value.command);
}

void map(Mapper& mapper, pb::StateReport& pb, StateReport& value) {
    MAP_FIELD(mode, state.mode);
    MAP_NESTED(seeds, state.seeds);
    MAP_NESTED(keys, state.keys);
    MAP_FIELD(verify_incoming, state.verifyIncoming);
    MAP_FIELD(verify_outgoing, state.verifyOutgoing);
    MAP_NESTED(tags, state.tags);
    MAP_IF_PRESENT(MAP_FIELD, meta, state.meta);
    MAP_IF_PRESENT(MAP_FIELD, ack_payload, state.ackPayload);
    MAP_NESTED(accepted_risks, state.acceptedRisks);
    MAP_NESTED(accepted_fields, state.acceptedFields);
    MAP_FIELD(poll_interval, state.pollInterval);
    MAP_FIELD(rate_limit, state.rateLimit);
    MAP_FIELD(allow_any_subnet, state.allowAnySubnet);
    MAP_FIELD(always_ping, state.alwaysPing);
    MAP_FIELD(is_polling_paused, state.isPollingPaused);
    MAP_NESTED(peers, state.peers);
    MAP_FIELD(sealed_keys, sealedKeys);
}

void map(Mapper& mapper, Repeated<pb::Setting>& pb, LiveSettings& value) {
    if (!mapper.isDecoding) {
        for (const auto& [key, texts] : listSettings(value, SettingRoute::Remote)) {
            pb::Setting& setting = *pb.Add();
            setting.set_key(key);
            setting.mutable_values()->Add(texts.begin(), texts.end());
        }
        return;
    }
    SettingValues values;
    for (const pb::Setting& setting : pb) {
        values[setting.key()].assign(setting.values().begin(), setting.values().end());
    }
    // The settings are those of a remote session, but the receiver runs the engine itself.
    value.source = ViaSource{};
    if (const base::Status status = applySettings(values, SettingRoute::Remote, value); !status) {
        mapper.error = status.error();
    }
    value.source = DirectSource{};
}

void map(Mapper& mapper, pb::StartRequest& pb, StartRequest& value) {
    MAP_NESTED(settings, settings);
    MAP_FIELD(pods, pods);
    MAP_IF_PRESENT(MAP_NESTED, previous, previous);
    MAP_FIELD(sent_at, sentAt);
    mapData(mapper, value.history);
}

void map(Mapper& mapper, pb::AttachRequest& pb, AttachRequest& value) {
    MAP_FIELD(cluster, settings.cluster);
    MAP_FIELD(socket, settings.socket);
    MAP_FIELD(history, settings.history);
}

void map(Mapper& mapper, pb::HistoryChunk& pb, HistoryChunk& value) {
    MAP_FIELD(total_bytes, totalBytes);
    mapData(mapper, value.data);
}

void map(Mapper& mapper, pb::Empty&, EntryBlock& value) {
    mapData(mapper, value.data);
}

void map(Mapper& mapper, pb::Empty&, Refusal& value) {
    mapData(mapper, value.reason);
}

void map(Mapper& mapper, pb::CaptureRequest& pb, CaptureRequest& value) {
    MAP_FIELD(is_enabled, isEnabled);
}

/// Makes both lists equally long, and calls `mapElement` for each pair of elements.
template <typename Stored, typename Element, typename MapElement>
void mapEach(Mapper& mapper, Stored& pb, std::vector<Element>& list, MapElement mapElement) {
    if (mapper.isDecoding) {
        list.resize(static_cast<std::size_t>(pb.size()));
    }
    int index = 0;
    for (Element& element : list) {
        auto& stored = mapper.isDecoding ? pb[index] : *pb.Add();
        mapElement(mapper, stored, element);
        ++index;
    }
}

void mapPart(Mapper& mapper, pb::PacketPart& pb, capture::Part& value) {
    MAP_FIELD(kind, kind);
    MAP_FIELD(depth, depth);
    MAP_FIELD(size, size);
    MAP_FIELD(content, bytes);
    MAP_FIELD(is_withheld, isWithheld);
    MAP_FIELD(error, error);
}

void mapPacket(Mapper& mapper, pb::Packet& pb, capture::Packet& value) {
    MAP_FIELD(time, time);
    MAP_FIELD(is_tcp, isTcp);
    MAP_FIELD(is_measurement, isMeasurement);
    MAP_NESTED(from, from);
    MAP_NESTED(to, to);
    const auto mapId = [](Mapper& inner, std::uint64_t& stored, std::uint64_t& id) {
        stored = convert(inner, stored, id);
    };
    mapEach(mapper, *pb.mutable_message_ids(), value.messageIds, mapId);
    mapEach(mapper, *pb.mutable_parts(), value.parts, mapPart);
    mapper.require(value.memoryUsage() <= capture::kMaxQueuedBytes);
}

void map(Mapper& mapper, pb::PacketBatch& pb, capture::PacketBatch& value) {
    MAP_FIELD(dropped, dropped);
    mapEach(mapper, *pb.mutable_packets(), value.packets, mapPacket);
}

void map(Mapper& mapper, pb::KeyList& pb, KeyList& value) {
    MAP_NESTED(keys, keys);
}

void map(Mapper& mapper, pb::Empty&, diagnosis::HistoryRestored& value) {
    mapData(mapper, value);
}

void map(Mapper& mapper, pb::Empty&, diagnosis::PodsListed& value) {
    mapData(mapper, value);
}

void map(Mapper& mapper, pb::Message& pb, Message& value) {
    static_assert(base::kAlternativeCount<Message> == 15, "Map the new message");
    MAP_ALTERNATIVE(heartbeat, Heartbeat);
    MAP_ALTERNATIVE(start_request, StartRequest);
    MAP_ALTERNATIVE(attach_request, AttachRequest);
    MAP_ALTERNATIVE(command_request, CommandRequest);
    MAP_ALTERNATIVE(chunk_request, ChunkRequest);
    MAP_ALTERNATIVE(history_chunk, HistoryChunk);
    MAP_ALTERNATIVE(entry_block, EntryBlock);
    MAP_ALTERNATIVE(refusal, Refusal);
    MAP_ALTERNATIVE(state_report, StateReport);
    MAP_ALTERNATIVE(key_request, KeyRequest);
    MAP_ALTERNATIVE(key_list, KeyList);
    MAP_ALTERNATIVE(history_restored, diagnosis::HistoryRestored);
    MAP_ALTERNATIVE(pods_listed, diagnosis::PodsListed);
    MAP_ALTERNATIVE(capture_request, CaptureRequest);
    MAP_ALTERNATIVE(packet_batch, capture::PacketBatch);
    mapper.require(false);
}

}  // namespace

}  // namespace swimscope::session::remote::mapping

#undef MAP_FIELD
#undef MAP_NESTED
#undef MAP_IF_PRESENT
#undef MAP_ALTERNATIVE

namespace swimscope::session::remote {

std::string encodeFrame(Message message) {
    mapping::Mapper mapper;
    pb::Message stored;
    mapping::map(mapper, stored, message);
    pb::Frame frame;
    frame.set_message(stored.SerializeAsString());
    frame.set_data(std::move(mapper.data));
    return frame.SerializeAsString();
}

base::Result<Message> decodeFrame(std::string_view bytes) {
    pb::Frame frame;
    pb::Message stored;
    if (!frame.ParseFromArray(bytes.data(), static_cast<int>(bytes.size())) ||
        frame.message().size() > kMaxStructuredBytes || !stored.ParseFromString(frame.message())) {
        return protocolError();
    }
    mapping::Mapper mapper{/*isDecoding=*/true, std::move(*frame.mutable_data())};
    Message message;
    mapping::map(mapper, stored, message);
    if (mapper.error) {
        return *std::move(mapper.error);
    }
    return message;
}

}  // namespace swimscope::session::remote
