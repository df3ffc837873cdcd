#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <variant>
#include <vector>

#include "engine/base/time.h"
#include "engine/sim/frame/host_status.h"
#include "engine/sim/frame/lab_keys.h"
#include "engine/sim/frame/lab_links.h"
#include "engine/swim/member.h"

/// The steps of a lesson. Each step names a moment of the scripted run, and stageLesson() records
/// the scene at that moment. The syntax is in docs/simulator.md.
namespace swimscope::sim {

/// A text keyed by language: "" is English and "zh_CN" is Simplified Chinese.
using Translations = std::map<std::string, std::string>;

/// One node's entry in a member list, or a message that updates the entry.
struct LessonEntry {
    HostId subject = kNoHost;
    swim::State state = swim::State::Alive;
    std::uint32_t incarnation = 0;
    std::string meta = {};
    /// The end of the suspicion timer, while the entry of a member list is suspect.
    std::optional<base::Instant> deadline = {};
};

/// A decoded UDP packet or TCP message.
struct LessonPacket {
    enum class Kind : std::uint8_t { Ping, PingReq, Ack, Nack, Gossip, Message, PushPull };
    Kind kind = Kind::Gossip;
    bool isTcp = false;
    /// True if the network dropped the packet. `arrival` is then the time that it would have had.
    bool isLost = false;
    HostId from = kNoHost;
    HostId to = kNoHost;
    /// The node that a ping-req asks about.
    HostId target = kNoHost;
    base::Instant sent{};
    base::Instant arrival{};
    /// The number of the key that encrypts the packet, or 0.
    std::uint32_t key = 0;
    std::vector<LessonEntry> updates;
    /// User messages, or the user state of a push/pull.
    std::vector<std::string> data;
    std::string ackPayload;
};

struct LessonNode {
    std::string name;
    /// The name that the node announces, if that differs from `name`.
    std::string alias;
    HostStatus status = HostStatus::NotStarted;
    std::uint32_t health = 0;
    LabKeys keys;
    /// The member list, including the node itself, by host.
    std::map<HostId, LessonEntry> entries;
    /// The pairs of the key-value application, each with its remaining transmissions.
    std::map<std::string, std::uint32_t> data;
    /// The target of the latest probe, and the targets of all failed probes.
    HostId probed = kNoHost;
    std::set<HostId> failedProbes;
};

/// The cluster at the moment of a step.
struct LessonScene {
    base::Instant at{};
    /// By host, including the hosts that the script adds later.
    std::vector<LessonNode> nodes;
    LabLinks links;
    /// The packet that the step is about, which is halfway at `at`.
    std::optional<LessonPacket> focus;
    /// The other packets that are in flight together with `focus`.
    std::vector<LessonPacket> traffic;
};

/// Waits until a time. A relative time counts from the previous step.
struct TimeMoment {
    base::Duration time{};
    bool isRelative = false;
};
/// Waits for a packet. An empty field matches any value.
struct PacketMoment {
    std::optional<LessonPacket::Kind> kind;
    bool isTcp = false;
    bool isLost = false;
    /// True if the packet must be sent when the packet of the previous step arrives.
    bool isReply = false;
    HostId from = kNoHost;
    HostId to = kNoHost;
    std::optional<LessonEntry> update;
    std::string data;
};
/// Waits until each observer lists `subject` in `state`, or does not list it if `state` is empty.
struct StateMoment {
    std::vector<HostId> observers;
    HostId subject = kNoHost;
    std::optional<swim::State> state;
};

/// What the picture of a step shows in addition to the nodes and packets.
struct LessonDisplay {
    enum class Item : std::uint8_t {
        Lists,
        Incarnation,
        Timer,
        Meta,
        Health,
        Keys,
        Data,
        Queue,
        AckPayload,
        Heartbeats,
        Probes,
        Suspicions,
        Time
    };
    std::set<Item> items;
    /// The nodes whose entries are shown on all nodes, and whose updates are shown on packets.
    std::set<HostId> subjects;

    bool has(Item item) const { return items.contains(item); }
};

/// A caption, or a question if it has choices.
struct LessonStep {
    struct Choice {
        Translations text;
        bool isCorrect = false;
    };
    /// One-based line number.
    std::size_t line = 0;
    std::variant<TimeMoment, PacketMoment, StateMoment> moment;
    LessonDisplay display;
    Translations text;
    std::vector<Choice> choices;
    /// The reason for the correct choice.
    Translations explanation;
    LessonScene scene;
};

}  // namespace swimscope::sim
