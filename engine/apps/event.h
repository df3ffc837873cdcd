#pragma once

#include <chrono>
#include <cstdint>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <variant>

#include "engine/base/address.h"
#include "engine/base/bytes.h"
#include "engine/swim/event.h"

/// What an application says over memberlist, once its dialect has read it.
namespace swimscope::apps {

using Tags = std::map<std::string, std::string>;

/// Our own envelope, or bytes of another program shown as they are.
struct AppMessage {
    base::Endpoint from;
    swim::Via via = swim::Via::Packet;
    /// False: `bytes` is the whole foreign message and the fields below are empty.
    bool hasEnvelope = false;
    /// Unique per message; the same id twice is the same message heard twice.
    std::string id;
    std::string sender;
    std::optional<std::chrono::system_clock::time_point> sentAt;
    std::string contentType;
    base::Bytes bytes;
    /// What it is, in a word or two: "text", "Alertmanager silence", "serf query".
    std::string kind;
    /// How many bytes more the message had; they were let go because nobody read the reports.
    std::size_t omitted = 0;
};

/// The fields of Consul's event envelope other than the name and the payload.
struct ConsulEventFields {
    std::string id;
    /// Regular expressions that select the agents that handle the event. Empty selects all.
    std::string nodeFilter;
    std::string serviceFilter;
    std::string tagFilter;

    /// Returns the filters as `consul event` options, for example "-node=web.*", or "".
    std::string formatFilters() const;
};

/// A Serf user event, first sight only.
struct UserEvent {
    std::string name;
    base::Bytes payload;
    std::uint64_t lamport = 0;
    bool coalesce = false;
    /// As in Message.
    std::size_t omitted = 0;
    /// Learnt from a member's memory when we joined: it was sent before we came.
    bool historical = false;
    /// Set if `name` and `payload` were decoded from Consul's envelope.
    std::shared_ptr<const ConsulEventFields> consul{};
};

/// A Serf query seen by us; keys in it are masked.
struct QueryReceived {
    std::string name;
    std::string from;
    std::string summary;
    /// Set for a name conflict vote on the local node's name: the address of the other claimant.
    std::optional<base::Endpoint> conflictsWith = std::nullopt;
};

/// Serf's word for a member changed: alive, leaving, left, failed.
struct StatusChanged {
    std::string node;
    std::string status;
};

using AppEvent = std::variant<AppMessage, UserEvent, QueryReceived, StatusChanged>;

}  // namespace swimscope::apps
