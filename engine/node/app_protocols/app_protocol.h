#pragma once

#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "engine/common/base/result.h"
#include "engine/common/base/time.h"
#include "engine/node/app_protocols/display_tags.h"
#include "engine/node/app_protocols/event.h"
#include "engine/node/swim/command.h"
#include "engine/node/swim/delegate.h"
#include "engine/node/swim/payload_limits.h"
#include "engine/node/swim/queue_sample.h"
#include "engine/node/wire/keyring.h"

namespace swimscope::app_protocols {

/// Commands and events that an AppProtocol produces in response to an input.
struct AppOutput {
    /// Commands to run on the node. Their results are not reported to the caller.
    std::vector<swim::Command> commands;
    std::vector<AppEvent> events;
};

/// The parameters of a query that the session supplies.
struct QueryContext {
    /// Identifies the query in QueryResponse and QueryFinished.
    swim::CommandId id = 0;
    /// Advertised address of the local node.
    base::Endpoint replyTo{};
    std::vector<std::string> expectedNodes{};
};

/// The values of Serf's three Lamport clocks (protocol.md 8.3).
struct LamportTimes {
    std::uint64_t member = 0;
    std::uint64_t event = 0;
    std::uint64_t query = 0;
};

/// Application layer on top of memberlist. It is either Serf or "plain", which works with any
/// memberlist program and adds only Swimscope's own message wrapper. Implements the node's delegate
/// and processes its events. The caller supplies the time and the thread.
class AppProtocol : public swim::Delegate {
public:
    /// Returns "plain" or "serf".
    virtual std::string_view name() const = 0;
    /// Returns the delegate protocol version that the node must advertise to be admitted.
    virtual std::uint8_t delegateVersion() const = 0;

    /// Handles the next event of the local node. Decodes MessageReceived into application events.
    virtual void handleEvent(base::Instant now, const swim::Event& event, AppOutput& out) = 0;

    /// Encodes a payload as a user message for a single node, with `wallClock` as its timestamp.
    /// Returns an error if the protocol cannot carry it.
    virtual base::Result<base::Bytes> wrapMessage(base::BytesView payload,
                                                  std::string_view contentType,
                                                  base::WallTime wallClock) = 0;
    /// Encodes a payload as a broadcast that each receiver rebroadcasts once. The local node
    /// ignores the copies that are gossiped back to it.
    virtual base::Result<swim::Broadcast> wrapBroadcast(base::BytesView payload,
                                                        std::string_view contentType,
                                                        base::WallTime wallClock) = 0;
    /// Returns the largest payloads that wrapMessage() and wrapBroadcast() can fit into messages of
    /// the sizes in `capacity`.
    virtual swim::PayloadLimits payloadLimit(const swim::PayloadLimits& capacity,
                                             std::string_view contentType) const = 0;
    /// Encodes a Serf user event. Fails if the protocol has no user events or the event is too
    /// large. With `coalesce`, handlers see only the last of several same-named events sent in
    /// quick succession.
    virtual base::Result<swim::Broadcast> wrapEvent(std::string_view name, base::BytesView payload,
                                                    bool coalesce) = 0;
    /// Encodes a Serf query and starts collecting its acks and responses. Fails if the protocol has
    /// no queries, checkQuery() fails, no node is expected to reply or the query is too large.
    virtual base::Result<swim::Broadcast> startQuery(base::Instant now, const UserQuery& query,
                                                     const QueryContext& context) = 0;
    /// Stores tags in the node metadata; the plain protocol uses AppOptions::formats. Fails
    /// without changes if the result would exceed kMaxMetaBytes or overwrite raw metadata.
    virtual base::Status setTags(Tags tags) = 0;
    virtual Tags tags() const = 0;
    /// Replaces the tags with metadata that is sent unchanged. Empty metadata restores the default.
    /// Returns an error above kMaxMetaBytes.
    virtual base::Status setMeta(base::BytesView meta) = 0;

    /// Returns zeros if the protocol has no Lamport clocks.
    virtual LamportTimes lamportTimes() const { return {}; }
    /// Advances each clock that is behind `times`, to continue the clocks of a replaced node.
    virtual void advanceLamportTimes(const LamportTimes& /*times*/) {}
    /// Returns up to `maxEntries` of the user messages that are queued for broadcasts().
    virtual swim::QueueSample sampleQueue(std::size_t /*maxEntries*/) const { return {}; }

    /// Gives the protocol read access to the local node's keyring for answering key queries. The
    /// keyring must stay valid while in use. Not called if there is no local node.
    virtual void setKeyring(const wire::Keyring&) {}

    /// Starts a graceful leave. Returns true if the node may leave immediately. Otherwise the
    /// caller must wait until isReadyToLeave() returns true. The Serf protocol first broadcasts a
    /// leave intent and waits for it to spread, unless no peer is alive. Set `hasReachablePeers` to
    /// force that broadcast if a peer is known to be reachable although the member list shows no
    /// live peer.
    virtual bool beginLeave(base::Instant now, bool hasReachablePeers) = 0;
    virtual bool isReadyToLeave() const = 0;
    virtual std::optional<base::Instant> deadline() const = 0;
    virtual void expire(base::Instant now, AppOutput& out) = 0;
};

/// Decodes a node's metadata into tags for display. Returns no tags for an unknown format.
Tags readTags(base::BytesView meta);

/// Returns the tags that a Serf agent reads: the tag map, or any other metadata as the `role` tag.
Tags readTagsAsSerf(base::BytesView meta);

/// Returns a view of `meta` for display as raw bytes, or an empty view if `meta` is Serf's empty
/// tag map (ff 80).
base::BytesView displayableMeta(base::BytesView meta);

/// The formats in which the plain protocol encodes its tags for the peers' delegates.
struct PayloadFormats {
    PayloadFormat meta = PayloadFormat::TagText;
    /// The ack payload contains only kSwimscopeTag.
    PayloadFormat ack = PayloadFormat::Empty;

    bool operator==(const PayloadFormats&) const = default;
};

struct AppOptions {
    std::string nodeName;
    Tags tags;
    /// Raw node metadata to advertise instead of tags. It is sent unchanged, even if empty, and
    /// must not be combined with `tags`.
    std::optional<base::Bytes> meta;
    /// Retransmit multiplier for queued Serf messages (memberlist's RetransmitMult).
    std::uint32_t retransmitMult = 4;
    /// Seed for generating message IDs.
    std::uint64_t seed = 0;
    /// Swimscope version that the node advertises in the kSwimscopeTag tag, which identifies it as
    /// a Swimscope node. Leave it empty for a node that emulates another program. The tag is not
    /// added if `tags` already contains it, if raw metadata is set, or if the metadata would become
    /// too large.
    std::string swimscopeVersion;
    /// Used by the plain protocol only.
    PayloadFormats formats = {};
    /// Raw ack payload of the plain protocol, which replaces the default of `formats`.
    std::optional<base::Bytes> ackPayload = std::nullopt;
    /// Delegate protocol version of the plain protocol.
    std::uint8_t delegateVersion = 0;
};

std::unique_ptr<AppProtocol> makePlainProtocol(AppOptions options);
std::unique_ptr<AppProtocol> makeSerfProtocol(AppOptions options);

}  // namespace swimscope::app_protocols
