#pragma once

#include <span>

#include "engine/swim/gossip/gossip.h"
#include "engine/swim/membership/state_updater.h"
#include "engine/swim/node_core.h"
#include "engine/swim/probe/prober.h"
#include "engine/wire/packet_codec.h"

namespace swimscope::swim {

/// What each message of a datagram does (protocol.md 4.1, 4.2).
class PacketHandler final : public wire::PacketSink {
public:
    PacketHandler(NodeCore& core, Gossip& gossip, StateUpdater& updater, Prober& prober)
        : m_core(core), m_gossip(gossip), m_updater(updater), m_prober(prober) {}

    void handlePacket(const base::Endpoint& from, base::BytesView bytes);

    void message(wire::MessageType type, base::BytesView body) override;
    /// As message(), of something that came another way than by a datagram to us: it is not counted
    /// as one.
    void dispatch(wire::MessageType type, base::BytesView body);
    void prefetchMessages(std::span<const base::BytesView> messages) override;
    void fault(wire::PacketFault fault, const base::LocalizedText& reason,
               base::BytesView bytes) override;

private:
    void onPing(base::BytesView body);
    void onIndirectPing(base::BytesView body);
    void onAck(base::BytesView body);
    void onNack(base::BytesView body);
    void onSuspect(base::BytesView body);
    void onAlive(base::BytesView body);
    void onDead(base::BytesView body);
    /// False, and said, when names are required and whoever asks gave none.
    bool checkSourceName(std::string_view sourceName);
    /// The message as it was read ahead; nothing when it was not.
    const PredecodedAlive* takePredecoded(base::BytesView body);
    void processAlive(const wire::Alive& alive, Slot row);
    /// What most messages are: one about somebody else that says nothing new, from where we know
    /// it to be. The same verdict as evaluateAlive, before anything is copied.
    bool isStale(const wire::Alive& alive, Slot row) const;
    void reportUndecodable(wire::MessageType type, const base::LocalizedText& reason);

    NodeCore& m_core;
    Gossip& m_gossip;
    StateUpdater& m_updater;
    Prober& m_prober;
};

}  // namespace swimscope::swim
