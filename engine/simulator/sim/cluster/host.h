#pragma once

#include <deque>
#include <memory>
#include <optional>
#include <set>
#include <string>
#include <utility>
#include <variant>
#include <vector>

#include "engine/common/base/random.h"
#include "engine/node/swim/node.h"
#include "engine/simulator/sim/cluster/agent_state.h"
#include "engine/simulator/sim/cluster/fault.h"
#include "engine/simulator/sim/cluster/key_value_store.h"
#include "engine/simulator/sim/cluster/scheduler.h"
#include "engine/simulator/sim/cluster/security_config.h"
#include "engine/simulator/sim/ids.h"
#include "engine/simulator/sim/network/latency.h"
#include "engine/simulator/sim/network/tcp_simulator.h"

namespace swimscope::sim {

/// Delegate of a simulated application. Provides the metadata and the data of a Serf agent or a
/// key-value store.
class SimulatedApplication : public swim::Delegate {
public:
    base::Bytes meta;
    std::optional<AgentState> agent;
    std::optional<KeyValueStore> store;
    /// The nodes in the member lists that NotifyMerge has rejected, and the nodes that NotifyAlive
    /// has rejected, by name.
    std::set<std::string> rejectedByMerge;
    std::set<std::string> rejectedByAlive;

    base::Bytes nodeMeta(std::size_t) override { return meta; }
    void broadcasts(std::size_t overhead, std::size_t limit,
                    std::vector<base::Bytes>& out) override;
    bool hasBroadcasts() const override { return store && store->hasBroadcasts(); }
    base::Bytes localState(bool) override;
    void mergeRemoteState(base::BytesView state, bool) override;
    std::optional<base::Bytes> ackPayload() override;
};

struct DatagramInput {
    base::Endpoint from;
    base::Bytes bytes;
};
struct ResolvedInput {
    io::ResolveId id;
    std::vector<base::Endpoint> addresses;
};
/// Any network input to a node.
using Input = std::variant<DatagramInput, StreamInput, ResolvedInput>;
void dispatchInput(io::StateMachine& machine, base::Instant now, Input& input);

/// The network input that a paused, blocked or slow host has not handled yet, in arrival order.
class InputQueue {
public:
    bool empty() const { return m_inputs.empty(); }
    /// Returns the number of queued UDP packets.
    std::size_t countPackets() const;
    bool hasDelay() const { return m_delay != Latency{}; }
    /// Sets the delay of new input. A zero latency also makes queued input ready immediately.
    void setDelay(Latency delay);
    /// Returns the time at which the input may be handled, or nullopt if it is a packet that was
    /// dropped because the socket buffer is full.
    std::optional<base::Instant> push(base::Instant now, Input input, base::Random& random);
    /// Removes and returns the oldest input if it is ready at `now`.
    std::optional<Input> takeReady(base::Instant now);
    /// Discards all input and keeps the delay.
    void clear();

private:
    struct QueuedInput {
        base::Instant readyAt{};
        Input input;
    };

    std::deque<QueuedInput> m_inputs;
    std::size_t m_packetBytes = 0;
    base::Instant m_lastReady{};
    Latency m_delay;
};

/// Configuration from which a host is created.
struct HostConfig {
    std::string name;
    /// Node name, if it differs from the host name.
    std::string nodeName;
    swim::Options options;
    SecurityConfig security;
    base::Bytes meta;
    /// True if the application is a simulated Serf agent.
    bool agent = false;
    /// Address to advertise instead of the host's real address.
    std::optional<base::Endpoint> advertised = std::nullopt;
    /// The store with which each process starts, if the application is a key-value store.
    std::optional<KeyValueStore> store = std::nullopt;
};

/// A simulated host that runs one real node. It also stores the host's fault state: paused, slow to
/// handle input, or temporarily blocked from the network.
class Host {
public:
    Host(HostId id, HostConfig config, base::Endpoint address);

    HostId id() const { return m_id; }
    const std::string& name() const { return m_config.name; }
    const base::Endpoint& address() const { return m_address; }
    const HostConfig& config() const { return m_config; }
    /// Valid only while the process is running.
    const swim::Node& node() const { return *m_node; }
    swim::Node& node() { return *m_node; }
    /// Returns true if the process exists, even if it is paused.
    bool isRunning() const { return m_node != nullptr; }
    bool isPaused() const { return m_paused; }
    bool isBlocked() const { return m_blocked; }
    bool isSlow() const { return m_inbox.hasDelay(); }
    /// Returns the number of UDP packets that have arrived, but that the process has not handled.
    std::size_t countUnreadPackets() const { return m_inbox.countPackets(); }
    /// Returns the number of processes started on this host so far; 0 before the first boot.
    std::uint32_t generation() const { return m_generation; }

    /// Creates a new process. Its node is not started yet.
    void boot(std::uint64_t seed, std::shared_ptr<swim::SharedPools> pools);
    /// Terminates the process and discards its queued input and output.
    void halt();
    void setAddress(base::Endpoint address) { m_address = address; }
    /// Returns the delegate, which cluster setup code may modify.
    SimulatedApplication& application() const { return *m_application; }
    void setPaused(bool paused) { m_paused = paused; }
    void setBlocked(bool blocked) { m_blocked = blocked; }
    /// Sets the input delay. A zero latency removes the delay and makes queued input ready
    /// immediately.
    void setInputDelay(Latency delay) { m_inbox.setDelay(delay); }
    /// Sets the node name and the advertised address for the host's next process. An empty
    /// `nodeName` leaves the name unchanged.
    void setIdentity(const std::string& nodeName, std::optional<base::Endpoint> address);
    /// Loads the memory needed for the next input into the CPU cache. Step 0 loads this object,
    /// step 1 loads the node, and later steps load the node's internal data.
    void prefetch(std::size_t step, bool forTimeout) const;

    io::ExchangeId allocateInboundId() {
        m_nextInboundId += 2;
        return {m_nextInboundId};
    }

    /// Returns true if new input must be queued, because the process is not ready or earlier input
    /// is waiting.
    bool mustQueueInput() const {
        const bool isReady = !m_paused && !m_blocked && !isSlow();
        return !isReady || !m_inbox.empty();
    }
    /// Queues an input and returns the time at which it may be handled. Returns nullopt if the
    /// socket buffer is full and the packet was dropped.
    std::optional<base::Instant> queueInput(base::Instant now, Input input, base::Random& random) {
        return m_inbox.push(now, std::move(input), random);
    }
    /// Removes and returns the next input that is ready at `now`, if any.
    std::optional<Input> takeReadyInput(base::Instant now) {
        return m_paused || m_blocked ? std::nullopt : m_inbox.takeReady(now);
    }
    void handle(base::Instant now, Input input);

    /// Outgoing network actions that are deferred while a fault temporarily blocks the host's
    /// traffic.
    std::vector<io::Action>& outbox() { return m_outbox; }

    ArmedDeadline armed;
    /// The node's deadline after its most recent input.
    std::optional<base::Instant> nextDeadline;
    /// The subsystem (TCP or gossip) that an injected fault has disabled while the rest of the
    /// process keeps running.
    Disable::Subsystem disabled = Disable::Subsystem::None;

private:
    HostId m_id;
    HostConfig m_config;
    base::Endpoint m_address;
    std::unique_ptr<SimulatedApplication> m_application = std::make_unique<SimulatedApplication>();
    std::unique_ptr<swim::Node> m_node;
    InputQueue m_inbox;
    std::vector<io::Action> m_outbox;
    std::uint64_t m_nextInboundId = 0;
    std::uint32_t m_generation = 0;
    bool m_paused = false;
    bool m_blocked = false;
};

/// Returns true if the host's timers do not fire.
inline bool areTimersStalled(const Host& host) {
    return host.isPaused() || host.disabled == Disable::Subsystem::Gossip;
}
/// Returns false if `action` needs a subsystem (TCP or gossip) that an injected fault has disabled
/// on this host.
bool canPerform(const Host& host, const io::Action& action);

}  // namespace swimscope::sim
