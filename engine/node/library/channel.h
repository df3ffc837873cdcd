#pragma once

#include <cstddef>
#include <functional>
#include <memory>
#include <mutex>
#include <optional>
#include <string>
#include <string_view>

#include "engine/node/library/cluster.h"

namespace swimscope {

/// The application data that a Channel replicates. The merges must tolerate duplicates, any order
/// and invalid input. All nodes converge if the result of a merge does not depend on the order.
///
/// The functions run like the handlers of Config, inside Cluster::run() or dispatch(), with these
/// exceptions:
/// - Channel::create() and Cluster::leave() call `localState`, never while another thread is in a
///   handler. Do not call them while holding a lock that `localState` takes. Its exceptions
///   propagate out of them.
/// - Channel::publish() calls `nameMessage`.
struct Replica {
    /// Merges a message of Channel::publish(). Returns true if it has changed the data. Returning
    /// true for a duplicate would relay the message forever.
    std::function<bool(const std::string& message)> mergeMessage;
    /// Merges the result of a peer's `localState`.
    std::function<void(const std::string& state)> mergeState;
    /// Returns all data, at most 20 MiB. Config::onNotice reports a larger state.
    std::function<std::string()> localState;
    /// Optional. Returns the name of a message, such as its key. A published or relayed message
    /// replaces a queued one with the same name, so it must supersede that message. See
    /// Cluster::broadcastNamed().
    std::function<std::string(std::string_view message)> nameMessage{};
};

/// A cluster member that gets the application's data to every node, as Alertmanager does:
///
/// - A *small* message has at most half of Config::udpBufferSize, which is 700 bytes by default. It
///   is gossiped, and each node relays it if it was new.
/// - A larger message is sent to every member over TCP, and is not relayed.
/// - Push/pull carries the whole state, for a node that joins late or has missed a message.
///
/// The channel adds no envelope, so its peers may be Go programs that follow the same pattern. It
/// treats every user message as its own. To converge after a long partition, set
/// Config::rejoinInterval.
///
/// One thread must call Cluster::run() or dispatch(), also in a program that only publishes.
/// Otherwise push/pull carries an outdated state. The rules of Cluster for threads apply.
class Channel {
public:
    /// Creates a Cluster whose user messages and push/pull state belong to `replica`. Fails like
    /// Cluster::create(), and with ErrorCode::InvalidArgument if a required function is empty or if
    /// Config::onMessage, Config::onRemoteState or Config::state is set.
    static std::unique_ptr<Channel> create(Config config, Replica replica, Error& error);
    Channel(const Channel&) = delete;
    Channel& operator=(const Channel&) = delete;

    /// Returns the node, which the channel owns. Do not call Cluster::setState().
    Cluster& cluster() const { return *m_cluster; }

    /// Sends a change to all peers. Apply the change to the local data first, because the channel
    /// does not pass it to Replica::mergeMessage. Push/pull carries it after about 100 ms.
    ///
    /// The result is that of Cluster::broadcast() or Cluster::sendToPeers(), so a large message
    /// fails if there are no peers. A failure needs no retry, because push/pull repairs it. Check
    /// the result of Cluster::leave() before the program exits. It hands the current state to a
    /// peer, and fails for an unsent message only if no peer has received that state.
    void publish(Cluster::Payload message, Cluster::Completion callback = {});

private:
    explicit Channel(Replica replica);

    bool isSmall(std::string_view message) const { return message.size() <= m_smallLimit; }
    /// Returns the name under which `message` is gossiped, which may be empty.
    std::string findName(std::string_view message) const;
    void handleMessage(const std::string& message);
    /// Makes push/pull carry the new state soon. Reading it after each change of a burst would take
    /// quadratic time.
    void scheduleRefresh();
    void refreshState();

    const Replica m_replica;
    std::size_t m_smallLimit = 0;
    std::mutex m_mutex;
    /// The pending call of refreshState(), if any. Protected by `m_mutex`.
    std::optional<Timer> m_refresh;
    std::unique_ptr<Cluster> m_cluster;
};

}  // namespace swimscope
