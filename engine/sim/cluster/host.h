#pragma once

#include <deque>
#include <memory>
#include <optional>
#include <span>
#include <string>
#include <utility>
#include <variant>
#include <vector>

#include "engine/base/random.h"
#include "engine/sim/cluster/agent_state.h"
#include "engine/sim/cluster/fault.h"
#include "engine/sim/ids.h"
#include "engine/sim/network/latency.h"
#include "engine/sim/network/tcp_simulator.h"
#include "engine/swim/node.h"

namespace swimscope::sim {

/// Answers of a simulated application: metadata, and the state of a Serf agent if it is one.
class PlainApplication : public swim::Delegate {
public:
    base::Bytes meta;
    std::optional<AgentState> agent;

    base::Bytes nodeMeta(std::size_t) override { return meta; }
    void broadcasts(std::size_t, std::size_t, std::vector<base::Bytes>&) override {}
    bool hasBroadcasts() const override { return false; }
    base::Bytes localState(bool) override { return agent ? agent->encoded() : base::Bytes(); }
    void mergeRemoteState(base::BytesView, bool) override {}
    std::optional<base::Bytes> ackPayload() override { return std::nullopt; }
    std::optional<std::string> vetoMerge(std::span<const swim::PeerInfo>) override {
        return std::nullopt;
    }
    std::optional<std::string> vetoAlive(const swim::PeerInfo&) override { return std::nullopt; }
};

struct DatagramInput {
    base::Endpoint from;
    base::Bytes bytes;
};
struct ResolvedInput {
    io::ResolveId id;
    std::vector<base::Endpoint> addresses;
};
/// Anything that reaches a node from outside.
using Input = std::variant<DatagramInput, StreamInput, ResolvedInput>;
void dispatchInput(io::StateMachine& machine, base::Instant now, Input& input);

/// What a cluster shares: keys (the first encrypts; none: no encryption) and a label.
struct Secrets {
    std::vector<base::Bytes> keys;
    std::string label;
    /// Plaintext is accepted in spite of keys, as while a cluster begins to encrypt.
    bool acceptsPlaintext = false;

    /// Keys of a wrong length are left out.
    wire::Security security() const;
};

/// What is decided before a host exists.
struct HostConfig {
    std::string name;
    /// What its node is called, where that is not the name of the host.
    std::string nodeName;
    swim::Options options;
    Secrets secrets;
    base::Bytes meta;
    /// Its application is a Serf agent.
    bool agent = false;
    /// Announced instead of its address.
    std::optional<base::Endpoint> advertised = std::nullopt;
};

/// One computer of the simulation with one real node on it, and everything that can be wrong with
/// it: stopped, reading late, or cut off from its own network card for a while.
class Host {
public:
    Host(HostId id, HostConfig config, base::Endpoint address);

    HostId id() const { return m_id; }
    const std::string& name() const { return m_config.name; }
    const base::Endpoint& address() const { return m_address; }
    const HostConfig& config() const { return m_config; }
    /// Only while the process runs.
    const swim::Node& node() const { return *m_node; }
    swim::Node& node() { return *m_node; }
    /// A paused process runs, a killed one does not.
    bool running() const { return m_node != nullptr; }
    bool paused() const { return m_paused; }
    bool blocked() const { return m_blocked; }
    bool slow() const { return m_inputDelay != Latency{}; }
    /// Counts the processes that ran here; 0 before the first.
    std::uint32_t generation() const { return m_generation; }
    /// Told to leave in this life.
    bool leaving() const { return m_leaving; }

    /// A process with a node that has not been started yet.
    void boot(std::uint64_t seed, std::shared_ptr<swim::SharedPools> pools);
    /// The process is gone with everything that waited for it.
    void halt();
    void moveTo(base::Endpoint address) { m_address = address; }
    /// What it answers may be changed by whoever arranges a cluster.
    PlainApplication& application() const { return *m_application; }
    void setPaused(bool paused) { m_paused = paused; }
    void setBlocked(bool blocked) { m_blocked = blocked; }
    /// No latency ends it: what still waits may be handled at once.
    void setInputDelay(Latency delay);
    /// The next process calls itself so, unless that is empty, and announces this address instead
    /// of its own.
    void setIdentity(const std::string& nodeName, std::optional<base::Endpoint> address);
    void setLeaving() { m_leaving = true; }
    /// Begins to fetch from memory what the next input needs: the host, the node, and then what
    /// swim::Node::prefetch says.
    void prefetch(std::size_t step, bool toExpire) const;

    io::ExchangeId nextAccepted() { return {m_nextAccepted += 2}; }

    /// True when an input has to wait behind others or for the process.
    bool mustQueueInput() const { return m_paused || m_blocked || slow() || !m_inbox.empty(); }
    /// Keeps an input; returns when it may be handled, or nothing when the buffer is full and a
    /// datagram was dropped.
    std::optional<base::Instant> queueInput(base::Instant now, Input input, base::Random& random);
    /// The next input that may be handled at `now`.
    std::optional<Input> takeReadyInput(base::Instant now);
    std::size_t queuedCount() const { return m_inbox.size(); }
    void handle(base::Instant now, Input input);

    /// Actions that a blocked host could not perform.
    std::vector<io::Action>& outbox() { return m_outbox; }

    /// The planned deadline moment that counts, by its sequence number; 0 for none.
    std::uint64_t armedSequence = 0;
    base::Instant armedAt{};
    /// What the node's deadline was after its last input.
    std::optional<base::Instant> nextDeadline;
    /// The part of its process that does not work.
    Disable::Part disabled = Disable::Part::None;

private:
    struct QueuedInput {
        base::Instant readyAt{};
        Input input;
    };

    HostId m_id;
    HostConfig m_config;
    base::Endpoint m_address;
    std::unique_ptr<PlainApplication> m_application = std::make_unique<PlainApplication>();
    std::unique_ptr<swim::Node> m_node;
    std::deque<QueuedInput> m_inbox;
    std::size_t m_inboxBytes = 0;
    base::Instant m_lastReady{};
    std::vector<io::Action> m_outbox;
    Latency m_inputDelay;
    std::uint64_t m_nextAccepted = 0;
    std::uint32_t m_generation = 0;
    bool m_paused = false;
    bool m_blocked = false;
    bool m_leaving = false;
};

/// Its timers stand still.
inline bool areTimersStalled(const Host& host) {
    return host.paused() || host.disabled == Disable::Part::Gossip;
}
/// Whether the part of its process that works can do this.
bool canPerform(const Host& host, const io::Action& action);

}  // namespace swimscope::sim
