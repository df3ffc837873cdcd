#pragma once

#include <cstdint>
#include <functional>
#include <optional>
#include <span>
#include <string>
#include <utility>
#include <variant>
#include <vector>

#include "engine/monitor/poller/poller.h"
#include "engine/simulator/sim/cluster/cluster.h"

/// Test fixtures that run a poller against a simulated cluster of real nodes.
namespace swimscope::test {

inline poller::PollerOptions withSeededNonces(poller::PollerOptions options) {
    options.nonceSource = wire::NonceSource::Seeded;
    return options;
}

using namespace std::chrono_literals;

/// Wraps a poller and passes each of its actions to a callback.
class SpyPoller final : public io::StateMachine {
public:
    SpyPoller(poller::PollerOptions options, wire::Security security, std::uint64_t seed)
        : m_poller(options, std::move(security), seed) {}

    poller::Poller& poller() { return m_poller; }
    std::function<void(const io::Action&)> onAction;

    void datagram(base::Instant now, const base::Endpoint& from, base::BytesView bytes) override {
        m_poller.datagram(now, from, bytes);
    }
    void datagramFailed(base::Instant now, const base::Endpoint& to,
                        const io::NetworkError& error) override {
        m_poller.datagramFailed(now, to, error);
    }
    void streamOpened(base::Instant now, io::ExchangeId id) override {
        m_poller.streamOpened(now, id);
    }
    void streamAccepted(base::Instant now, io::ExchangeId id, const base::Endpoint& from) override {
        m_poller.streamAccepted(now, id, from);
    }
    void streamData(base::Instant now, io::ExchangeId id, base::BytesView bytes) override {
        m_poller.streamData(now, id, bytes);
    }
    void streamEnded(base::Instant now, io::ExchangeId id) override {
        m_poller.streamEnded(now, id);
    }
    void streamFailed(base::Instant now, io::ExchangeId id,
                      const io::NetworkError& error) override {
        m_poller.streamFailed(now, id, error);
    }
    void resolved(base::Instant now, io::ResolveId id, std::span<const base::Endpoint> addresses,
                  const base::LocalizedText& reason) override {
        m_poller.resolved(now, id, addresses, reason);
    }
    void expire(base::Instant now) override { m_poller.expire(now); }
    std::optional<base::Instant> deadline() const override { return m_poller.deadline(); }
    void takeActions(std::vector<io::Action>& out) override {
        m_poller.takeActions(out);
        if (onAction) {
            for (const io::Action& action : out) {
                onAction(action);
            }
        }
    }

private:
    poller::Poller m_poller;
};

/// The port differs from sim::kSimPort, which all simulated nodes use.
inline const base::Endpoint kPollerAddress{base::IpAddress::v4(192, 0, 2, 1), 7950};

/// A simulated cluster with an attached poller and a log of the poller's events.
class PolledCluster {
public:
    struct TimedEvent {
        base::Instant when{};
        poller::PollerEvent event;
    };

    explicit PolledCluster(sim::ClusterOptions clusterOptions, poller::PollerOptions options = {},
                           std::uint64_t seed = 1)
        : cluster(std::move(clusterOptions)),
          spy(withSeededNonces(options), cluster.options().security.toWireSecurity(), seed) {
        m_id = cluster.attach(spy, kPollerAddress, [this] { drainEvents(); });
    }
    PolledCluster(const PolledCluster&) = delete;
    PolledCluster& operator=(const PolledCluster&) = delete;

    poller::Poller& poller() { return spy.poller(); }
    sim::HostId id() const { return m_id; }

    poller::PollerCommandId command(poller::PollerCommand command) {
        poller().submitCommand(cluster.now(), ++m_lastCommand, std::move(command));
        cluster.drainActions(m_id);
        return m_lastCommand;
    }
    /// Waits up to `timeout` of virtual time for the final result of a command.
    std::optional<poller::PollerResult> await(poller::PollerCommandId id,
                                              base::Duration timeout = 60s) {
        cluster.runUntil([&] { return result(id).has_value(); }, timeout);
        return result(id);
    }
    std::optional<poller::PollerResult> run(poller::PollerCommand request,
                                            base::Duration timeout = 60s) {
        return await(command(std::move(request)), timeout);
    }

    std::optional<poller::PollerResult> result(poller::PollerCommandId id) const {
        for (const auto& [when, event] : eventLog) {
            const auto* found = std::get_if<poller::PollerResult>(&event);
            if (found != nullptr && found->id == id && found->final) {
                return *found;
            }
        }
        return std::nullopt;
    }
    template <typename T>
    std::vector<T> all() const {
        std::vector<T> found;
        for (const auto& [when, event] : eventLog) {
            if (const T* match = std::get_if<T>(&event)) {
                found.push_back(*match);
            }
        }
        return found;
    }
    /// Returns the latest member view from an observer, or null.
    poller::MemberViewRef view(const std::string& observer) const {
        poller::MemberViewRef found;
        for (const auto& item : all<poller::FetchSucceeded>()) {
            found = item.view->observer == observer ? item.view : found;
        }
        return found;
    }
    std::string addressOf(sim::HostId host) const {
        return cluster.host(host).address().toString();
    }

    sim::Cluster cluster;
    SpyPoller spy;
    std::vector<TimedEvent> eventLog;
    /// If true, all poller events are stored in the log. Disable this for long runs to save memory;
    /// `onEvent` is still called.
    bool recordsEvents = true;
    std::function<void(const poller::PollerEvent&)> onEvent;

private:
    void drainEvents() {
        std::vector<poller::PollerEvent> events;
        poller().takeEvents(events);
        for (poller::PollerEvent& event : events) {
            if (onEvent) {
                onEvent(event);
            }
            if (recordsEvents) {
                eventLog.push_back({cluster.now(), std::move(event)});
            }
        }
    }

    sim::HostId m_id = sim::kNoHost;
    poller::PollerCommandId m_lastCommand = 0;
};

inline sim::ClusterOptions convergedCluster(std::size_t nodes, std::uint64_t seed = 1) {
    sim::ClusterOptions options;
    options.nodes = nodes;
    options.seed = seed;
    options.converged = true;
    return options;
}

}  // namespace swimscope::test
