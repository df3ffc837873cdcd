#pragma once

#include <cstdint>
#include <deque>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "engine/monitor/session/demo/demo_caption.h"
#include "engine/monitor/session/demo/packet_contents.h"
#include "engine/node/swim/node.h"

namespace swimscope::session {

/// A member of the demo cluster, as DemoNarrator needs it.
struct NarratedNode {
    std::string name;
    base::Endpoint address;
    /// Null for a stopped demo node, and for a guest such as the session's local node.
    const swim::Node* node = nullptr;
    bool isGuest = false;
    /// False for a node that is frozen or has stopped.
    bool isResponsive = true;
    /// The side of a partition.
    bool isCutOff = false;
};

/// Describes the consequences of the user's latest action in the demo cluster, with the sentences
/// of swim::captions. Performs no I/O.
///
/// An action starts a *story* about a node, its *subject*, or about a message. A story is *open*
/// while another caption is certain. It closes when all reachable nodes have its message or an
/// update that will last, or else with a summary after a quiet time.
///
/// The narrator sees the events of the demo nodes, but only the packets of a guest. A caption
/// appears kCaptionDelay after its event and after the previous caption.
class DemoNarrator {
public:
    /// The session needs part of this time to show the packets that a caption describes.
    static constexpr base::Duration kCaptionDelay = std::chrono::milliseconds(200);

    /// What a story about a node follows.
    enum class Plot : std::uint8_t { Fault, Start, Repair, Leave };

    /// The arguments are those of the nodes.
    DemoNarrator(base::Duration probeInterval, base::Duration probeTimeout)
        : m_probeInterval(probeInterval), m_probeTimeout(probeTimeout) {}

    /// These start a story. Call update() next.
    void followNode(base::Instant now, const std::string& subject, Plot plot, DemoCaption action);
    void followMessage(base::Instant now, DemoMessage message, bool isRelayed);

    /// `node` is the name of the demo node that has emitted the event or received the message.
    void handleEvent(base::Instant now, const std::string& node, const swim::Event& event);
    void handleMessage(base::Instant now, const std::string& node, base::BytesView bytes);
    void handlePacket(base::Instant now, const base::Endpoint& from, const base::Endpoint& to,
                      const PacketContents& packet);
    /// Reads the member lists and shows the next caption if it is due. Call this several times per
    /// kCaptionDelay while hasNextCaption().
    void update(base::Instant now, std::vector<NarratedNode> nodes);

    bool isOpen() const { return m_story.has_value(); }
    bool hasNextCaption() const { return isOpen() || !m_queue.empty(); }
    /// Returns the captions of the latest story that have appeared, oldest first.
    const std::vector<DemoCaption>& captions() const { return m_captions; }

private:
    enum class Step : std::uint8_t {
        Ping,
        MissedAck,
        Suspicion,
        Confirmation,
        Death,
        Refutation,
        Join,
        Transmission,
    };
    using Entry = std::pair<swim::State, std::uint32_t>;

    /// The progress of a message, or of an update about the subject.
    struct Spread {
        base::Instant start{};
        std::string origin{};
        /// Empty for a message.
        std::optional<Entry> entry{};
        std::set<std::string> receivers{};
    };
    struct Story {
        Plot plot = Plot::Fault;
        /// The sender in the story of a message.
        std::string subject{};
        std::optional<DemoMessage> message{};
        base::Instant start{};
        base::Instant lastCaptionAt{};
        /// The steps so far, each with the incarnation that it concerns.
        std::set<std::pair<Step, std::uint32_t>> steps{};
        /// The node whose probe has missed its ack, until that probe ends.
        std::string prober{};
        /// The receivers of its ping-reqs, until a caption names them.
        std::vector<std::string> helpers{};
        std::set<std::string> failedProbers{};
        /// The last update about the subject that each guest has sent or been sent.
        std::map<std::string, Entry> guestEntries{};
        std::optional<Spread> spread{};
    };
    struct QueuedCaption {
        base::Instant dueAt;
        DemoCaption caption;
    };

    void begin(base::Instant now, Story story, DemoCaption action);
    /// Returns true for the first call with these arguments in a story.
    bool isFirst(Step step, std::uint32_t incarnation = 0);
    void add(base::Instant now, DemoCaption::Topic topic, base::Phrase text);
    void narrateProbeResult(base::Instant now, const std::string& node, const swim::Event& event);
    void narrateSuspicion(base::Instant now, const std::string& node, const swim::Event& event);
    void narrateUpdate(base::Instant now, const std::string& node, const swim::Event& event);
    void narratePing(base::Instant now);
    void narratePingReqs(base::Instant now);
    void narrateSpread(base::Instant now);
    void summarize(base::Instant now);
    /// Returns true if `node` has the story's message or update.
    bool hasReceived(const NarratedNode& node) const;
    /// Returns the numbers of other nodes that have received the spread, and that have a process.
    std::pair<std::size_t, std::size_t> countReceivers() const;
    bool isFollowedMessage(base::BytesView bytes) const;
    const NarratedNode* findNode(const base::Endpoint& address) const;
    const NarratedNode* findNode(const std::string& name) const;
    bool isSubjectResponsive() const;

    const base::Duration m_probeInterval;
    const base::Duration m_probeTimeout;
    /// The argument of the last update(). NarratedNode::node is valid only during that call.
    std::vector<NarratedNode> m_nodes;
    std::optional<Story> m_story;
    std::deque<QueuedCaption> m_queue;
    std::vector<DemoCaption> m_captions;
    base::Instant m_lastDueAt{};
};

}  // namespace swimscope::session
