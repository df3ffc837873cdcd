#pragma once

#include <chrono>
#include <cstdint>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <variant>
#include <vector>

#include "engine/common/base/address.h"
#include "engine/common/base/bytes.h"
#include "engine/common/base/shared.h"
#include "engine/common/base/time.h"
#include "engine/common/base/variant.h"
#include "engine/node/app_protocols/serf/serf_status.h"
#include "engine/node/swim/event.h"

/// Application-level events decoded from memberlist user messages and state.
namespace swimscope::app_protocols {

using Tags = std::map<std::string, std::string>;

/// A received user message: either a Swimscope envelope or another program's raw bytes.
struct AppMessage {
    base::Endpoint from;
    swim::MessageTransport via = swim::MessageTransport::Packet;
    /// True if the message came in Swimscope's own wrapper format. If false, `bytes` is the
    /// complete raw message, and the ID, timestamp and content type are empty.
    bool hasEnvelope = false;
    /// True if the message was piggybacked on an ack to a non-member, which misses most broadcasts.
    bool isSample = false;
    /// Unique message ID, used for deduplication.
    std::string id;
    /// The name in the envelope.
    std::string sender;
    std::optional<base::WallTime> sentAt;
    std::string contentType;
    base::Bytes bytes;
    /// Short description of the content, such as "text", "Alertmanager silence" or "Serf query".
    std::string kind;
    /// Number of payload bytes that were truncated, or withheld because they contain gossip keys.
    std::size_t omitted = 0;
};

/// The fields of a product's event envelope other than the name and the payload.
struct EventEnvelope {
    /// The name of the product, such as "Consul".
    std::string product;
    std::string id;
    /// The options that select the receiving agents, such as "-node=web.*". Empty selects all.
    std::string filters = {};
};

/// A Serf user event. Emitted only on first receipt.
struct UserEvent {
    std::string name;
    base::Bytes payload;
    std::uint64_t lamport = 0;
    bool coalesce = false;
    /// Number of payload bytes truncated because the event queue was not drained in time.
    std::size_t omitted = 0;
    /// True if the event predates the local node's join and was recovered from a peer's push/pull
    /// state.
    bool historical = false;
    /// Set if `name` and `payload` were decoded from a product's envelope.
    std::shared_ptr<const EventEnvelope> envelope{};
    /// See AppMessage::isSample.
    bool isSample = false;
};

/// A Serf query received by the local node. The payload of a key query is withheld.
struct QueryReceived {
    std::string name;
    std::string from;
    base::Bytes payload;
    /// Address of another node that claims the local node's name. Set only if the query is a vote
    /// on that name conflict.
    std::optional<base::Endpoint> conflictsWith = std::nullopt;
    /// True if the query selects the local node and requests an ack, which has been sent.
    bool isAcked = false;
    /// Number of payload bytes that were truncated or withheld.
    std::size_t omitted = 0;
};

/// A member's Serf status changed.
struct StatusChanged {
    std::string node;
    SerfStatus status = SerfStatus::Alive;
};

/// A Serf query that the user sends. Agents handle it only if they match `nodes` and `tags`.
struct UserQuery {
    std::string name;
    base::Bytes payload{};
    /// Node names. Empty selects all nodes.
    std::vector<std::string> nodes{};
    /// Exact tag values. An empty value selects the nodes without that tag.
    Tags tags{};
    /// Time to wait for responses. Positive and at most kMaxQueryTimeout.
    base::Duration timeout = std::chrono::seconds(5);
};

/// An ack or a response to the query that the command `id` sent.
struct QueryResponse {
    swim::CommandId id = 0;
    std::string node{};
    bool isAck = false;
    /// Time since the query was sent.
    base::Duration elapsed{};
    base::Bytes payload{};
    /// Number of payload bytes that were truncated or withheld.
    std::size_t omitted = 0;
};

/// The query that the command `id` sent has timed out, or all expected nodes have responded.
struct QueryFinished {
    swim::CommandId id = 0;
    /// Number of nodes that responded.
    std::size_t responses = 0;
    /// Nodes that sent an ack but no response, as agents without a matching handler do. Sorted.
    std::vector<std::string> ackOnly{};
    /// Expected nodes that sent neither an ack nor a response. Sorted.
    std::vector<std::string> noReply{};
};

struct AppEvent : std::variant<AppMessage, UserEvent, QueryReceived, StatusChanged, QueryResponse,
                               QueryFinished> {
    SWIMSCOPE_DECLARE_VARIANT(AppEvent);
};

}  // namespace swimscope::app_protocols
