#pragma once

#include <functional>
#include <memory>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "engine/events/event_record.h"
#include "engine/net/driver.h"
#include "engine/net/loop.h"
#include "engine/poller/poller.h"
#include "engine/session/live/address_lookup.h"
#include "engine/session/live/live_analyzer.h"
#include "engine/session/settings.h"

namespace swimscope::session {

/// How a live session reads its cluster, on the engine thread: a watcher on sockets of its own, and
/// the record of what it hears. A watching session is this and little else; a member has one beside
/// its node, so that it knows what a watcher knows. One class because what is asked next depends on
/// what was answered and on what the record concluded.
class ClusterMonitor {
public:
    using EventHandler = LiveAnalyzer::EventHandler;
    using GossipHandler = std::function<void(const poller::GossipMessage&)>;
    /// Our node's table as an answer from `asked`; nothing when it has none.
    using LocalViewProvider =
        std::function<poller::MemberViewRef(base::Instant, const base::Endpoint& target)>;
    /// Ids from here on are our own requests; their outcomes are not shown.
    static constexpr poller::PollerCommandId kInternalIds = poller::PollerCommandId{1} << 63;

    ClusterMonitor(net::Loop& loop, SessionConfig settings, EventHandler onEvent);
    ~ClusterMonitor();

    /// Sockets; before the engine thread runs. An error is one sentence.
    base::Status bind();
    /// Where members can ping us; known once it is bound.
    const base::Endpoint& address() const { return m_self; }
    void start();
    /// About once a second from the start on, and less often while it rests.
    void tick();
    /// The next round comes late, because nothing happens and nothing is wrong.
    bool isIdle() const;
    /// What may be sent from now on.
    void setMode(AccessMode mode);
    /// What is sent at this moment, while there is no node of ours.
    void reportConnectionState();
    /// Members that are alive or suspect.
    std::size_t liveCount() const;
    /// A node of ours runs beside the watcher: it is one more observer, and its cluster is looked
    /// at from its table on, and it gets the gossip that members tell the watcher.
    void attachLocalNode(const std::string& name, const base::Endpoint& bound,
                         const base::Endpoint& advertised, GossipHandler onGossip,
                         LocalViewProvider localView);
    /// The node runs at another address by now: nobody is missed at the old one.
    void onLocalNodeMoved(const std::string& name, const base::Endpoint& bound,
                          const base::Endpoint& advertised);
    void detachLocalNode();
    /// The same while it runs on, because nobody takes it in: what it answers is no member's word.
    void excludeLocalNode(const std::string& name);
    bool hasLocalNode() const { return !m_localNodeAddress.empty(); }
    /// Everybody's table now, and then in the usual rhythm. Where many wait for their turn it comes
    /// anyway.
    void requestPoll();
    /// Our node has heard something about a member, and may be the first.
    void wake();
    /// The outcome is told as one of swim's, like that of any command.
    void submit(poller::PollerCommandId id, poller::PollerCommand command);
    /// What nobody waits for.
    void submitInternal(poller::PollerCommand command);
    /// The cluster's keys have changed while we read it.
    void setSecurity(wire::Security security);
    /// Whether a stream that somebody here accepted is the watcher's own.
    bool hasDialedFrom(const base::Endpoint& from) const { return m_driver->hasOutboundFrom(from); }
    LiveAnalyzer& analyzer() { return m_analyzer; }
    const LiveAnalyzer& analyzer() const { return m_analyzer; }
    /// Somebody who is gone is neither shown nor looked for, until somebody lists it again.
    /// As LocateFailedCommand; the answer is one sentence.
    base::Phrase enableAddressLookup();
    /// Asks nobody any more.
    void close();

private:
    base::Result<std::unique_ptr<net::Sockets>> bindSockets();
    base::Endpoint selectSelfAddress(base::Endpoint bound) const;
    std::optional<base::Endpoint> secondarySelfAddress() const;
    void updateSelfAddress();
    /// Rounds read our node where `place` says, and without a stream; "" is no node.
    void setLocalNodeAddress(std::string address);
    void addRestoredSeeds();
    void restartPolling();
    void startPolling();
    void startSampling();
    void drain(base::Instant now);
    void onEvent(base::Instant now, poller::PollerEvent event);
    void onEndpointChecked(const poller::EndpointChecked& checked);
    void switchKey();
    void onResult(const poller::PollerResult& result);
    void onResponse(const poller::MemberView& view);
    bool isForeign(const poller::MemberView& view) const;
    void onNoResponse(const base::Endpoint& at);
    void onProgress(const poller::PollProgress& progress);
    void reportTraffic();
    /// Where members doubt each other, their links tell whom to believe.
    void autoMeasureConnectivity();
    void lookUpAddresses();
    void schedule(base::Duration delay, std::function<void(ClusterMonitor&)> work);

    net::Loop& m_loop;
    SessionConfig m_settings;
    EventHandler m_report;
    LiveAnalyzer m_analyzer;
    std::unique_ptr<poller::Poller> m_poller;
    std::unique_ptr<net::Driver> m_driver;
    poller::Poller::Counters m_lastCounters;
    base::Endpoint m_bound;
    base::Endpoint m_self;
    /// Where those were who are known from an earlier start.
    std::vector<std::string> m_restoredSeeds;
    AddressLookup m_addressLookup;
    bool m_lookupEnabled = false;
    /// Where our own node is read; "" while there is none.
    std::string m_localNodeAddress;
    /// Our node's name while nobody takes it in.
    std::string m_excludedName;
    GossipHandler m_onGossip;
    LocalViewProvider m_localView;
    std::vector<poller::GossipMessage> m_gossip;
    bool m_started = false;
    /// Since when the contact level is this.
    base::Instant m_modeSince{};
    /// The next round comes late, because nothing happens.
    bool m_idle = false;
    /// It would, but something is wrong or undecided.
    bool m_idleSuppressed = false;
    /// The round of now has not come to everybody yet.
    bool m_hasBacklog = false;
    bool m_hasResponse = false;
    /// Told last.
    std::size_t m_skippedCount = 0;
    bool m_tcpOnly = false;
    std::optional<base::Instant> m_lastMeasurement;
    /// The last command to measure links, and whether that goes on.
    poller::PollerCommandId m_measurementId = 0;
    bool m_measuring = false;
    /// Members of the pairs of which it found no way.
    std::set<std::string> m_failedLinkNodes;
    /// Open ones; keys stay as they are meanwhile, because findings name them by their places.
    std::set<poller::PollerCommandId> m_pendingChecks;
    /// Who reads another one of our keys than the first, until that one is the first.
    std::optional<diagnosis::EndpointDiagnosis> m_keyMismatch;
    std::size_t m_keyChanges = 0;
    /// Seeds whose present silence has been examined; the empty one stands for those by name.
    std::set<base::Endpoint> m_diagnosed;
    /// What the last examination led to, and whose: its outcome follows at once.
    events::EndpointDiagnosed m_lastDiagnosis;
    /// The last table that came, and the last peek that a person asked for.
    poller::MemberViewRef m_lastView;
    poller::PollerCommandId m_fetchId = 0;
    poller::PollerCommandId m_lastInternalId = kInternalIds;
    std::vector<poller::PollerEvent> m_events;
    /// Expires with the watch, for what is still planned then.
    std::shared_ptr<ClusterMonitor*> m_alive = std::make_shared<ClusterMonitor*>(this);
};

}  // namespace swimscope::session
