#pragma once

#include <span>

#include "engine/node/swim/gossip/gossip.h"
#include "engine/node/swim/membership/state_updater.h"
#include "engine/node/swim/node_core.h"
#include "engine/node/swim/probe/prober.h"
#include "engine/node/wire/packet_codec.h"

namespace swimscope::swim {

/// Decodes incoming packets and dispatches their messages (protocol.md 4.1, 4.2).
class PacketHandler final : public wire::PacketSink {
public:
    PacketHandler(NodeCore& core, Gossip& gossip, StateUpdater& updater, Prober& prober)
        : m_core(core), m_gossip(gossip), m_updater(updater), m_prober(prober) {}

    void handlePacket(const base::Endpoint& from, base::BytesView bytes);

    void onMessage(wire::MessageType type, base::BytesView body) override;
    /// Like onMessage(), but does not update the message counters. Also used for gossip that did
    /// not arrive in a packet.
    void dispatch(wire::MessageType type, base::BytesView body);
    void prefetchMessages(std::span<const base::BytesView> messages) override;
    void onPacketFault(wire::PacketFault fault, const base::LocalizedText& reason,
                       base::BytesView bytes) override;

private:
    /// Applies Options::peerFilter to a message from the current source.
    bool passesFilter(wire::MessageType type, base::BytesView body) const;
    void onPing(base::BytesView body);
    void onIndirectPing(base::BytesView body);
    void onAck(base::BytesView body);
    void onNack(base::BytesView body);
    void onSuspect(base::BytesView body);
    void onAlive(base::BytesView body);
    void onDead(base::BytesView body);
    /// Emits a rejection and returns false if node names are required and the sender gave none.
    bool checkSourceName(std::string_view sourceName);
    /// Returns the decoded alive message if prefetchMessages() has already decoded `body`, and null
    /// otherwise.
    const PredecodedAlive* takePredecoded(base::BytesView body);
    void processAlive(const wire::Alive& alive, Slot row);
    /// Fast path for the common case: a stale alive message about a peer at its known address.
    /// Equivalent to evaluateAlive() returning Ignore, but copies nothing. The benchmark
    /// duplicateAlive takes 26% longer without it.
    bool isStaleAlive(const wire::Alive& alive, Slot row) const;
    void reportUndecodable(wire::MessageType type, const base::LocalizedText& reason);

    NodeCore& m_core;
    Gossip& m_gossip;
    StateUpdater& m_updater;
    Prober& m_prober;
};

}  // namespace swimscope::swim
