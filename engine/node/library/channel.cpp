#include "engine/node/library/channel.h"

#include <algorithm>
#include <utility>

#include "engine/node/library/cluster_impl.h"
#include "engine/node/library/limits.h"

namespace swimscope {

Channel::Channel(Replica replica) : m_replica(std::move(replica)) {}

std::unique_ptr<Channel> Channel::create(Config config, Replica replica, Error& error) {
    if (!replica.mergeMessage || !replica.mergeState || !replica.localState) {
        error = {ErrorCode::InvalidArgument,
                 "Invalid replica: expected mergeMessage, mergeState and localState"};
        return nullptr;
    }
    if (config.onMessage || config.onRemoteState || !config.state.empty()) {
        error = {ErrorCode::InvalidArgument,
                 "Invalid configuration: a channel sets onMessage, onRemoteState and state itself"};
        return nullptr;
    }
    std::unique_ptr<Channel> channel(new Channel(std::move(replica)));
    Channel* self = channel.get();
    config.state = self->m_replica.localState();
    config.onMessage = [self](const Message& message) { self->handleMessage(message.bytes); };
    config.onRemoteState = [self](const std::string& state, bool /*join*/) {
        self->scheduleRefresh();
        self->m_replica.mergeState(state);
    };
    // A broadcast that fills a packet never fits beside a membership update.
    const std::size_t halfPacket = config.udpBufferSize / 2;
    self->m_cluster = Cluster::create(std::move(config), error);
    if (!self->m_cluster) {
        return nullptr;
    }
    self->m_smallLimit = std::min(halfPacket, self->m_cluster->broadcastLimit());
    self->m_cluster->m_impl->readState = [self] { return self->m_replica.localState(); };
    return channel;
}

void Channel::publish(Cluster::Payload message, Cluster::Completion callback) {
    const std::string_view bytes = message.view();
    scheduleRefresh();
    Cluster::Impl& impl = *m_cluster->m_impl;
    impl.hasPublishedState = true;
    if (!isSmall(bytes)) {
        impl.sendToPeers(bytes, callback.release(), library::Origin::Published);
        return;
    }
    // The application's function may throw, so it runs before the message is tracked.
    std::string name = findName(bytes);
    impl.node().broadcast(std::move(name), base::toBytes(bytes),
                          impl.trackMessage(callback.release(), library::Origin::Published));
}

std::string Channel::findName(std::string_view message) const {
    if (!m_replica.nameMessage) {
        return {};
    }
    std::string name = m_replica.nameMessage(message);
    // The name only saves traffic, so a long key must not make the message fail.
    if (name.size() > library::kMaxBroadcastName) {
        name.clear();
    }
    return name;
}

void Channel::handleMessage(const std::string& message) {
    const bool isNew = m_replica.mergeMessage(message);
    if (!isNew) {
        return;
    }
    scheduleRefresh();
    if (isSmall(message)) {
        // The sender still has the message, so the result of a relay does not matter.
        m_cluster->m_impl->node().broadcast(findName(message), base::toBytes(message),
                                            [](const swim::CommandResult&) {});
    }
}

void Channel::scheduleRefresh() {
    const std::lock_guard lock(m_mutex);
    if (!m_refresh) {
        m_refresh = m_cluster->every(library::kStateRefreshDelay, [this] { refreshState(); });
    }
}

void Channel::refreshState() {
    {
        const std::lock_guard lock(m_mutex);
        m_refresh->cancel();
        m_refresh.reset();
    }
    m_cluster->m_impl->refreshState();
}

}  // namespace swimscope
