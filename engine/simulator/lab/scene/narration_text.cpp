#include "engine/simulator/lab/scene/narration_text.h"

#include <string>
#include <variant>

#include "engine/common/base/format.h"
#include "engine/node/swim/captions.h"

namespace swimscope::lab {

using base::phrase;
using base::Phrase;

namespace {

struct ActionDescriber {
    const sim::Cluster& cluster;
    const std::string& subject;

    const std::string& name(HostId host) const { return cluster.host(host).name(); }

    Phrase operator()(const sim::Kill&) const { return swim::captions::describeKill(subject); }
    Phrase operator()(const sim::Pause&) const { return swim::captions::describeFreeze(subject); }
    Phrase operator()(const sim::Resume&) const { return swim::captions::describeResume(subject); }
    Phrase operator()(const sim::Restart&) const { return swim::captions::describeStart(subject); }
    Phrase operator()(const sim::AddHost&) const { return (*this)(sim::Restart{}); }
    Phrase operator()(const sim::JoinHosts&) const {
        return phrase("{0} opens a TCP connection to join.", subject);
    }
    Phrase operator()(const sim::LeaveGracefully&) const {
        return swim::captions::describeLeave(subject);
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
        return swim::captions::describePartition(subject);
    }
    Phrase operator()(const sim::Heal&) const { return swim::captions::describeHeal(); }
    Phrase operator()(const sim::SetLoss& fault) const {
        return swim::captions::describeLoss(subject, fault.probability);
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
        return swim::captions::describeBroadcast(subject, base::asText(fault.bytes),
                                                 /*isRelayed=*/true);
    }
    Phrase operator()(const sim::SendText& fault) const {
        return swim::captions::describeMessage(subject, base::asText(fault.bytes),
                                               {name(fault.to)});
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
    return swim::captions::nameUpdate(cluster.host(spread.entry->subject).name(),
                                      spread.entry->state);
}

Phrase describeTransmission(const sim::Cluster& cluster, const Packet& packet,
                            const Spread& spread) {
    return swim::captions::describeTransmission(
        cluster.host(packet.from).name(), nameUpdate(cluster, spread),
        cluster.host(packet.to).name(), packet.kind != Packet::Kind::Gossip);
}

}  // namespace swimscope::lab
