#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "engine/common/base/time.h"
#include "engine/node/swim/member.h"
#include "engine/simulator/sim/cluster/key_value_store.h"
#include "engine/simulator/sim/cluster/protocol.h"
#include "engine/simulator/sim/ids.h"
#include "engine/simulator/sim/network/link.h"
#include "engine/simulator/sim/network/network.h"

/// The values that the picture of a simulated cluster is drawn from.
namespace swimscope::lab {

using sim::HostId;
using sim::kNoHost;
/// A pair of the key-value store, or a user message with version 0.
using DataRecord = sim::KeyValueStore::Record;

/// One node's entry in a member list, or a message that updates the entry.
struct Entry {
    HostId subject = kNoHost;
    swim::State state = swim::State::Alive;
    std::uint32_t incarnation = 0;
    std::string meta = {};
    /// The end of the suspicion timer, while the entry of a member list is suspect.
    std::optional<base::Instant> deadline = {};
    /// The number of other nodes that have confirmed the suspicion. Only Lifeguard counts them.
    std::uint32_t confirmations = 0;
    /// The start of the suspicion timer. Valid if `deadline` is set.
    base::Instant suspectedAt{};
    /// In a suspect message, the node whose probe has failed.
    HostId suspectedBy = kNoHost;

    bool isSameUpdate(const Entry& other) const {
        return subject == other.subject && state == other.state && incarnation == other.incarnation;
    }
};

/// A decoded UDP packet or TCP message.
struct Packet {
    /// Connect is a failed TCP handshake, or other TCP data that is not a message, such as a label.
    enum class Kind : std::uint8_t { Ping, PingReq, Ack, Nack, Gossip, Message, PushPull, Connect };

    /// Numbers the packets of a run from 1, in the order in which they were sent.
    std::uint64_t id = 0;
    /// The argument of sim::DropPacket, or 0 if the packet cannot be dropped.
    std::uint64_t serial = 0;
    Kind kind = Kind::Gossip;
    bool isTcp = false;
    bool isRetransmission = false;
    HostId from = kNoHost;
    HostId to = kNoHost;
    /// The node that a ping-req asks about, or whose ack a helper relays.
    HostId target = kNoHost;
    base::Instant sent{};
    /// For a lost packet, the time at which it would have arrived.
    base::Instant arrival{};
    /// The time at which a lost packet stops on its way.
    std::optional<base::Instant> lostAt;
    /// The payload size in bytes.
    std::size_t size = 0;
    /// The number of the key that encrypts the packet, or 0.
    std::uint32_t key = 0;
    std::vector<Entry> updates;
    /// User messages, or the user state of a push/pull.
    std::vector<DataRecord> data;
    std::string ackPayload;

    base::Instant halfway() const { return sent + (arrival - sent) / 2; }
};

/// One protocol period of a node.
struct Probe {
    HostId target = kNoHost;
    /// The time of the ping, of its timeout, and of the end of the period.
    base::Instant start{};
    base::Instant timeout{};
    base::Instant end{};
    /// The number of ping-reqs that the node has sent.
    std::uint32_t helpers = 0;
    std::optional<base::Instant> ackedAt = {};
};

/// The measured spread of one update: a change of a member list entry, or a broadcast.
struct Spread {
    struct Receipt {
        base::Instant at{};
        /// The sender of the packet that delivered the update, or kNoHost at its origin.
        HostId from = kNoHost;
    };

    base::Instant start{};
    /// Empty for a broadcast, which has `text` instead.
    std::optional<Entry> entry = {};
    std::string text = {};
    /// The running nodes that have received the update.
    std::map<HostId, Receipt> receipts = {};
    /// The number of packets in which each node has sent the update. The count starts again with
    /// each confirmation of a suspicion, which replaces the queued message.
    std::map<HostId, std::uint32_t> transmissions = {};
    /// The number of running nodes, without the subject of an update that is not "alive".
    std::size_t nodeCount = 0;

    bool includesSubject() const { return !entry || entry->state == swim::State::Alive; }
};

/// The actual state of a process, regardless of the member lists.
enum class ProcessState : std::uint8_t { NotStarted, Running, Slow, Suspended, Killed, Left };

/// The state of a callback that can reject peers. Rejecting means that it has rejected a node which
/// the member list still lacks.
enum class Filter : std::uint8_t { None, Idle, Rejecting };

struct Node {
    std::string name;
    /// The name that the node announces, if that differs from `name`.
    std::string alias;
    ProcessState process = ProcessState::NotStarted;
    std::uint32_t health = 0;
    /// The number of UDP packets that wait for a slow or suspended process.
    std::size_t unreadPackets = 0;
    /// The callbacks NotifyMerge and NotifyAlive.
    Filter mergeFilter = Filter::None;
    Filter aliveFilter = Filter::None;
    /// The numbers of the node's keys, primary key first. A number is the same on all nodes.
    std::vector<std::uint32_t> keys;
    /// The member list, including the node itself, by host.
    std::map<HostId, Entry> entries;
    /// The contents of the key-value store.
    std::vector<DataRecord> data;
    /// The latest user message that was not for the key-value store.
    std::string message;
    /// The number of times that the node sends each update.
    std::uint32_t transmitLimit = 0;
    /// The current protocol period. At the instant between two periods, this is the earlier one.
    std::optional<Probe> probe;
    /// The targets of all failed probes.
    std::set<HostId> failedProbes;
    /// The latest update about this node, or its latest broadcast.
    std::optional<Spread> spread;

    bool hasProcess() const {
        return process == ProcessState::Running || process == ProcessState::Slow ||
               process == ProcessState::Suspended;
    }
};

/// A cluster at one instant.
struct Scene {
    base::Instant at{};
    sim::Protocol protocol = sim::Protocol::Lifeguard;
    /// The protocol period of a healthy node.
    base::Duration period{};
    /// By host.
    std::vector<Node> nodes;
    /// The cuts, the partition and the links.
    sim::Network network{sim::Link{}};
    /// The packets in flight, in the order in which they were sent.
    std::vector<Packet> packets;
    /// The IDs of the packets that get a label, the most important one first.
    std::vector<std::uint64_t> focus;

    /// `host` is from 1 to the number of nodes.
    const Node& node(HostId host) const { return nodes[sim::indexOf(host)]; }
    /// Returns null if no such packet is in flight.
    const Packet* findPacket(std::uint64_t id) const {
        for (const Packet& packet : packets) {
            if (packet.id == id) {
                return &packet;
            }
        }
        return nullptr;
    }
};

/// The options that an experiment varies. The interval is 0 if the protocol only piggybacks.
struct GossipSettings {
    std::size_t nodes = 0;
    base::Duration interval{};
    std::size_t retransmitMult = 0;
};

/// What a picture shows in addition to the nodes and packets. See "show" in scripts.md.
struct Display {
    enum class Item : std::uint8_t {
        Lists,
        Incarnation,
        Timer,
        Meta,
        Health,
        Keys,
        Data,
        Versions,
        Queue,
        Messages,
        AckPayload,
        Heartbeats,
        Probes,
        Suspicions,
        Sources,
        Links,
        Time
    };
    std::set<Item> items;
    /// The nodes whose entries are shown on all nodes, and whose updates are shown on packets.
    std::set<HostId> subjects;
    /// The node whose protocol period is drawn, or kNoHost.
    HostId prober = kNoHost;
    /// The node whose member list is shown. It has a name even in a large cluster. Can be kNoHost.
    HostId inspected = kNoHost;
    std::optional<GossipSettings> settings = {};

    bool has(Item item) const { return items.contains(item); }
};

}  // namespace swimscope::lab
