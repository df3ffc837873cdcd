#pragma once

#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "engine/apps/event.h"
#include "engine/base/result.h"
#include "engine/base/time.h"
#include "engine/swim/command.h"
#include "engine/swim/delegate.h"
#include "engine/swim/payload_limits.h"
#include "engine/wire/keyring.h"

namespace swimscope::apps {

/// What a dialect wants done after it was told something.
struct AppOutput {
    /// For the node; ids are the dialect's own business.
    std::vector<swim::Command> commands;
    std::vector<AppEvent> events;
};

/// How a kind of cluster talks over memberlist: plain (our envelope) or serf. Answers the node's
/// questions and reads its events. A value without clock or thread, as the node is.
class AppProtocol : public swim::Delegate {
public:
    /// "plain", "serf".
    virtual std::string_view name() const = 0;
    /// The delegate version we must speak to be admitted.
    virtual std::uint8_t delegateVersion() const = 0;

    /// One event of our node, in order. MessageReceived is turned into dialect events here.
    virtual void handleEvent(base::Instant now, const swim::Event& event, AppOutput& out) = 0;

    /// Text or bytes as one of our messages to a single node, ready for a user message. `wallClock`
    /// stamps it. An error says why this dialect cannot carry it.
    virtual base::Result<base::Bytes> wrap(base::BytesView payload, std::string_view contentType,
                                           std::chrono::system_clock::time_point wallClock) = 0;
    /// The same for everybody; whoever reads it passes it on at first sight. Heard again by
    /// ourselves it is no news.
    virtual base::Result<swim::Broadcast> wrapBroadcast(
        base::BytesView payload, std::string_view contentType,
        std::chrono::system_clock::time_point wallClock) = 0;
    /// The largest payloads that wrap() and wrapBroadcast() fit into messages of these sizes.
    virtual swim::PayloadLimits payloadLimit(const swim::PayloadLimits& capacity,
                                             std::string_view contentType) const = 0;
    /// A Serf user event; an error in a dialect that has none, or above its size limit. Of several
    /// events of one name in quick succession, `coalesce` lets handlers see the last one only.
    virtual base::Result<swim::Broadcast> wrapEvent(std::string_view name, base::BytesView payload,
                                                    bool coalesce) = 0;
    /// Tags live in the metadata; plain writes them as "k=v k=v" text. An error, and nothing
    /// changes, when the encoding would pass kMaxMetaBytes or replace metadata that is no tags.
    virtual base::Status setTags(Tags tags) = 0;
    virtual Tags tags() const = 0;
    /// Replaces the tags with metadata that is sent unchanged. Empty metadata restores the default.
    /// Returns an error above kMaxMetaBytes.
    virtual base::Status setMeta(base::BytesView meta) = 0;

    /// Lends the ring of our node, which outlives its use here: a dialect that answers questions
    /// about keys reads it. Never called when there is no node.
    virtual void setKeyring(const wire::Keyring&) {}

    /// Starts a polite exit (Serf: leave intent, spent, a pause). True when the node may leave at
    /// once; otherwise isReadyToLeave() turns true later. `heard`: somebody hears us, whatever we
    /// know of members.
    virtual bool beginLeave(base::Instant now, bool hasReachablePeers) = 0;
    virtual bool isReadyToLeave() const = 0;
    virtual std::optional<base::Instant> deadline() const = 0;
    virtual void expire(base::Instant now, AppOutput& out) = 0;
};

/// Metadata of any member read for display: tags when it is in a known form.
Tags readTags(base::BytesView meta);

/// Returns the tags that a Serf agent reads: the tag map, or any other metadata as the `role` tag.
Tags readTagsAsSerf(base::BytesView meta);

/// The metadata that is worth showing as bytes: nothing when it only says that there are no tags,
/// for which Serf writes ff 80. Borrowed from `meta`.
base::BytesView displayableMeta(base::BytesView meta);

struct AppOptions {
    std::string nodeName;
    Tags tags;
    /// Sent unchanged, even if empty. Must not be combined with `tags`.
    std::optional<base::Bytes> meta;
    /// How often a queued Serf message is retold; memberlist's RetransmitMult.
    std::uint32_t retransmitMult = 4;
    /// Decides message ids.
    std::uint64_t seed = 0;
    /// Announced as kSwimscopeTag beside the tags, or where there is no metadata at all; "" for a
    /// node that stands for somebody else's. A tag of that name in `tags` goes first, raw metadata
    /// is left as it is, and what does not fit is left out.
    std::string swimscopeVersion;
};

std::unique_ptr<AppProtocol> makePlain(AppOptions options);
std::unique_ptr<AppProtocol> makeSerf(AppOptions options);
/// "plain" or "serf"; nothing for an unknown name.
std::unique_ptr<AppProtocol> makeAppProtocol(std::string_view name, AppOptions options);

}  // namespace swimscope::apps
