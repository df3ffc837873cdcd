#include "engine/lab/scene/narration_text.h"

#include <string>
#include <variant>

#include "engine/base/format.h"

namespace swimscope::lab {

using base::phrase;
using base::Phrase;

namespace {

struct ActionDescriber {
    const sim::Cluster& cluster;
    const std::string& subject;

    const std::string& name(HostId host) const { return cluster.host(host).name(); }

    Phrase operator()(const sim::Kill&) const {
        return phrase("{0} crashes without notifying any node. Only a probe can detect the crash.",
                      subject);
    }
    Phrase operator()(const sim::Pause&) const {
        return phrase("{0} is suspended. Its packets wait unread, so it sends no acks.", subject);
    }
    Phrase operator()(const sim::Resume&) const {
        return phrase("{0} resumes and reads any waiting packets.", subject);
    }
    Phrase operator()(const sim::Restart&) const {
        return phrase("{0} starts, and lists only itself until it has joined.", subject);
    }
    Phrase operator()(const sim::AddHost&) const { return (*this)(sim::Restart{}); }
    Phrase operator()(const sim::JoinHosts&) const {
        return phrase("{0} opens a TCP connection to join.", subject);
    }
    Phrase operator()(const sim::LeaveGracefully&) const {
        return phrase("{0} leaves gracefully. It announces the leave before it stops.", subject);
    }
    Phrase operator()(const sim::Slow& fault) const {
        if (fault.delay == sim::Latency()) {
            return phrase("{0} handles packets without a delay again.", subject);
        }
        return phrase("{0} now handles each packet {1} late. A ping times out after {2}.", subject,
                      base::formatDuration(fault.delay.low()),
                      base::formatDuration(cluster.options().node.probeTimeout));
    }
    Phrase operator()(const sim::Cut& fault) const {
        return phrase(
            "The link between {0} and {1} is cut. Only a probe over this link can detect the cut.",
            subject, name(fault.to));
    }
    Phrase operator()(const sim::RestoreLink&) const { return phrase("The link is restored."); }
    Phrase operator()(const sim::Partition&) const {
        return phrase(
            "The network is partitioned. No packet passes between {0} and the other side.",
            subject);
    }
    Phrase operator()(const sim::Heal&) const {
        return phrase("All links work, and no node is slow or suspended.");
    }
    Phrase operator()(const sim::SetLoss& fault) const {
        return phrase("The affected links of {0} now lose {1}% of their packets.", subject,
                      base::formatFixed(100 * fault.probability, 0));
    }
    Phrase operator()(const sim::SetLatency& fault) const {
        return phrase("A round trip to {0} now takes {1}. A ping times out after {2}.", subject,
                      base::formatDuration(2 * fault.latency.low()),
                      base::formatDuration(cluster.options().node.probeTimeout));
    }
    Phrase operator()(const sim::DropPacket&) const {
        return phrase("The packet is lost. UDP does not retransmit it or notify the sender.");
    }
    Phrase operator()(const sim::BroadcastText& fault) const {
        const bool hasStore = cluster.options().hasKeyValueStore;
        if (hasStore && sim::KeyValueStore::isOversized(base::asText(fault.bytes))) {
            return phrase("{0} sends “{1}” to each node over TCP. No node relays it.", subject,
                          base::asText(fault.bytes));
        }
        return phrase(
            "{0} queues the broadcast “{1}”. The application on each receiver will queue it again.",
            subject, base::asText(fault.bytes));
    }
    Phrase operator()(const sim::SendText& fault) const {
        return phrase("{0} has the message “{1}” for {2} only. No node relays it.", subject,
                      base::asText(fault.bytes), name(fault.to));
    }
    template <typename Other>
    Phrase operator()(const Other&) const {
        return phrase("The action is applied. The captions now follow {0}.", subject);
    }
};

}  // namespace

Phrase describeAction(const sim::Cluster& cluster, const sim::Fault& fault, HostId subject) {
    return std::visit(ActionDescriber{cluster, cluster.host(subject).name()}, fault);
}

Phrase nameUpdate(const sim::Cluster& cluster, const Spread& spread) {
    if (!spread.entry) {
        return base::verbatim(spread.text);
    }
    const std::string& name = cluster.host(spread.entry->subject).name();
    if (spread.entry->state == swim::State::Alive) {
        return phrase("{0}: alive", name);
    }
    if (spread.entry->state == swim::State::Suspect) {
        return phrase("{0}: suspect", name);
    }
    if (spread.entry->state == swim::State::Dead) {
        return phrase("{0}: dead", name);
    }
    return phrase("{0}: left", name);
}

Phrase describeTransmission(const sim::Cluster& cluster, const Packet& packet,
                            const Spread& spread) {
    const std::string& from = cluster.host(packet.from).name();
    const std::string& to = cluster.host(packet.to).name();
    const Phrase update = nameUpdate(cluster, spread);
    if (packet.kind == Packet::Kind::Gossip) {
        return phrase("{0} sends “{1}” to {2} in a gossip packet, without waiting for a probe.",
                      from, update, to);
    }
    return phrase(
        "{0} piggybacks “{1}” on a probe packet to {2}. The update needs no packet of its own.",
        from, update, to);
}

}  // namespace swimscope::lab
