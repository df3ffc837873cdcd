#include "engine/simulator/lab/play/action_text.h"

#include <variant>
#include <vector>

#include "engine/common/base/format.h"
#include "engine/simulator/sim/script/fault_text.h"

namespace swimscope::lab {

namespace {

/// Returns an empty phrase for a fault without words of its own.
struct ActionNamer {
    const Scene& scene;

    std::string name(HostId host) const {
        const bool exists = host != kNoHost && host <= scene.nodes.size();
        return exists ? scene.node(host).name : std::string("n").append(std::to_string(host));
    }
    std::string nameLinks(const sim::LinkSelector& links) const {
        return links.to == kNoHost ? name(links.from) : name(links.from) + "–" + name(links.to);
    }

    base::Phrase operator()(const sim::Kill& fault) const {
        return base::phrase("Kill {0}", name(fault.host));
    }
    base::Phrase operator()(const sim::LeaveGracefully& fault) const {
        return base::phrase("Make {0} leave", name(fault.host));
    }
    base::Phrase operator()(const sim::Restart& fault) const {
        if (!fault.nodeName.empty()) {
            return base::phrase("Restart {0} with the name {1}", name(fault.host), fault.nodeName);
        }
        if (fault.newAddress) {
            return base::phrase("Restart {0} at a new address", name(fault.host));
        }
        return base::phrase("Restart {0}", name(fault.host));
    }
    base::Phrase operator()(const sim::Pause& fault) const {
        return base::phrase("Freeze {0}", name(fault.host));
    }
    base::Phrase operator()(const sim::Resume& fault) const {
        return base::phrase("Resume {0}", name(fault.host));
    }
    base::Phrase operator()(const sim::Slow& fault) const {
        if (fault.delay == sim::Latency()) {
            return base::phrase("Restore the speed of {0}", name(fault.host));
        }
        return base::phrase("Slow {0} down by {1}", name(fault.host),
                            base::formatDuration(fault.delay.low(), base::DurationStyle::Seconds));
    }
    base::Phrase operator()(const sim::AddHost&) const { return base::phrase("Add a node"); }
    base::Phrase operator()(const sim::JoinHosts& fault) const {
        if (fault.seeds.size() != 1) {
            return {};
        }
        return base::phrase("Join {0} through {1}", name(fault.host), name(fault.seeds.front()));
    }
    base::Phrase operator()(const sim::Cut& fault) const {
        return base::phrase("Cut link {0}–{1}", name(fault.from), name(fault.to));
    }
    base::Phrase operator()(const sim::RestoreLink& fault) const {
        return base::phrase("Restore link {0}–{1}", name(fault.from), name(fault.to));
    }
    base::Phrase operator()(const sim::Partition& fault) const {
        const std::vector<HostId>& group = fault.groups.back();
        std::vector<std::string> names;
        for (const HostId host : group) {
            names.push_back(name(host));
        }
        if (group.size() > 3 && group.back() - group.front() + 1 == group.size()) {
            names = {names.front() + "–" + names.back()};
        }
        return base::phrase("Partition {0} from the rest", base::formatList(names, names.size()));
    }
    base::Phrase operator()(const sim::Heal&) const { return base::phrase("Heal"); }
    base::Phrase operator()(const sim::SetLoss& fault) const {
        std::string share = base::formatFixed(100 * fault.probability, 1);
        if (share.ends_with(".0")) {
            share.resize(share.size() - 2);
        }
        share += '%';
        if (fault.links.from == kNoHost) {
            return base::phrase("Set packet loss to {0}", share);
        }
        return base::phrase("Set packet loss of {0} to {1}", nameLinks(fault.links), share);
    }
    base::Phrase operator()(const sim::SetLatency& fault) const {
        const base::Phrase latency = base::formatDuration(fault.latency.low());
        if (fault.links.from == kNoHost) {
            return base::phrase("Set latency to {0}", latency);
        }
        return base::phrase("Set latency of {0} to {1}", nameLinks(fault.links), latency);
    }
    base::Phrase operator()(const sim::DropPacket&) const {
        return base::phrase("Drop the packet");
    }
    base::Phrase operator()(const sim::BroadcastText& fault) const {
        return base::phrase("Broadcast “{0}” from {1}", base::asText(fault.bytes),
                            name(fault.host));
    }
    base::Phrase operator()(const sim::SendText& fault) const {
        const std::string_view text = base::asText(fault.bytes);
        if (fault.reliable) {
            return base::phrase("Send “{0}” from {1} to {2} over TCP", text, name(fault.host),
                                name(fault.to));
        }
        return base::phrase("Send “{0}” from {1} to {2} over UDP", text, name(fault.host),
                            name(fault.to));
    }
    base::Phrase operator()(const sim::SetMeta& fault) const {
        return base::phrase("Set metadata of {0} to “{1}”", name(fault.host),
                            base::asText(fault.meta));
    }
    template <typename Other>
    base::Phrase operator()(const Other&) const {
        return {};
    }
};

}  // namespace

std::string nameAction(const sim::Fault& fault, const Scene& scene,
                       const TranslateFunction& translate) {
    const ActionNamer namer{scene};
    if (const base::Phrase text = std::visit(namer, fault); !text.empty()) {
        return translate(text);
    }
    return sim::formatFault(fault, [&namer](HostId host) { return namer.name(host); });
}

base::Phrase nameProtocol(sim::Protocol protocol) {
    switch (protocol) {
        case sim::Protocol::Swim:
            return base::phrase("SWIM subset");
        case sim::Protocol::Memberlist:
            return base::phrase("memberlist");
        case sim::Protocol::Lifeguard:
            break;
    }
    return base::phrase("memberlist with Lifeguard");
}

}  // namespace swimscope::lab
