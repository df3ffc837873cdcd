#pragma once

#include <cstdint>
#include <string_view>

#include "engine/apps/event.h"
#include "engine/apps/member_role.h"
#include "engine/base/bytes.h"
#include "engine/base/result.h"

/// Checks whether a peer's application accepts a message (protocol.md 9.1). The CLI and the GUI
/// refuse a message that the peer is known to discard or to misread. All functions are pure.
namespace swimscope::apps {

/// The application that receives a node's user messages.
enum class Application : std::uint8_t {
    /// Any other memberlist program. It is assumed to accept every payload.
    Unknown,
    Swimscope,
    /// A Swimscope node in a Serf cluster.
    SwimscopeOnSerf,
    Serf,
    /// A Consul agent in a LAN pool.
    Consul,
    ConsulWan,
    Nomad,
    /// Alertmanager or Grafana.
    Alertmanager,
    Dskit,
};

/// Returns the application that runs on the node `name`. `stateName` names the format of the
/// cluster's push/pull user state, as returned by userStateName(). An unrecognized format is
/// treated as plain memberlist.
Application detectApplication(std::string_view name, const MemberRole& role,
                              std::string_view stateName);

/// Returns an error if `application` would discard or misread a user message with this payload.
/// `envelope` is true if the payload will be sent in Swimscope's wrapper, which adds the sender,
/// timestamp and content type.
base::Status checkMessage(Application application, base::BytesView payload, bool envelope);

/// Returns an error unless `application` is a plain memberlist program or a Swimscope node. Only
/// those receive messages from a non-member.
base::Status checkNonMemberMessage(Application application);

/// Returns an error if `application` ignores Serf user events.
base::Status checkUserEvent(Application application);

/// Returns an error if the name or the timeout of `query` is invalid. Names that start with
/// "_serf_" are refused, because they select Serf's internal queries, such as key removal.
base::Status checkQuery(const UserQuery& query);

}  // namespace swimscope::apps
