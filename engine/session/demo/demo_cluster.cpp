#include "engine/session/demo/demo_cluster.h"

#include <algorithm>
#include <future>
#include <initializer_list>
#include <stdexcept>
#include <thread>
#include <utility>

#include "engine/platform/process.h"
#include "engine/session/demo/demo_echo.h"
#include "engine/session/demo/demo_host.h"
#include "engine/session/demo/demo_identity.h"
#include "engine/session/demo/example_programs.h"
#include "engine/session/limits.h"
#include "engine/session/settings.h"

namespace swimscope::session {

namespace {

base::Status listenOnFreePort(DemoHost& host) {
    const base::IpAddress loopback = base::IpAddress::v4(127, 0, 0, 1);
    for (int i = 0; i < kDemoPortCount; ++i) {
        if (host.listen({loopback, static_cast<std::uint16_t>(kFirstDemoPort + i)})) {
            return {};
        }
    }
    return host.listen({loopback, 0});
}

struct DemoNetwork {
    explicit DemoNetwork(const LiveSettings& liveSettings)
        : settings(liveSettings),
          options(swim::Options::preset(settings.timing.value_or(swim::Timing::Lan))),
          echo(options.gossipInterval * kDemoCopyIntervals) {}

    base::Status startHosts();
    DemoHost* findHost(std::string_view name) const;
    /// Joins each running peer directly, so that the result does not depend on gossip.
    void joinPeers(DemoHost& host) const;
    base::Status reconnect(DemoHost& host) const;
    std::vector<base::Endpoint> findSenders(const app_protocols::AppMessage& message) const;
    void echoMessage(const std::string& receiver, const app_protocols::AppMessage& message);

    /// Runs `work` on the cluster's thread and returns its result.
    template <typename Work>
    auto call(Work work) {
        const auto task = std::make_shared<std::packaged_task<decltype(work())()>>(std::move(work));
        auto result = task->get_future();
        loop.post([task] { (*task)(); });
        return result.get();
    }
    /// Calls `change` with the named host on the cluster's thread.
    base::Status changeHost(const std::string& name,
                            const std::function<base::Status(DemoHost&)>& change) {
        return call([&]() -> base::Status {
            DemoHost* host = findHost(name);
            if (host == nullptr) {
                return base::Error{base::phrase("The demo cluster has no node named {0}", name)};
            }
            return change(*host);
        });
    }

    const LiveSettings settings;
    const swim::Options options;
    net::Loop loop;
    std::vector<std::unique_ptr<DemoHost>> hosts;
    DemoEcho echo;
    std::thread thread;
};

base::Status DemoNetwork::startHosts() {
    for (const DemoIdentity& identity : kDemoIdentities) {
        DemoHost::Config config{options, settings, identity.tags()};
        config.options.name = identity.name;
        const auto onMessage = [this, name = identity.name](app_protocols::AppMessage message) {
            loop.post([this, name, message = std::move(message)] { echoMessage(name, message); });
        };
        hosts.push_back(std::make_unique<DemoHost>(loop, std::move(config), onMessage));
        if (base::Status status = listenOnFreePort(*hosts.back()); !status) {
            return status;
        }
        joinPeers(*hosts.back());
    }
    // If nodes joined after a session's first poll, the diagnosis would report a merge.
    const auto isFormed = [this] {
        return std::all_of(hosts.begin(), hosts.end(), [this](const auto& host) {
            return !host->isJoining() && host->members().size() >= hosts.size();
        });
    };
    loop.runUntil(isFormed, kDemoStartTimeout);
    if (!isFormed()) {
        return base::Error{base::phrase("Cannot start the demo cluster: the nodes did not join")};
    }
    return {};
}

DemoHost* DemoNetwork::findHost(std::string_view name) const {
    for (const auto& host : hosts) {
        if (host->name() == name) {
            return host.get();
        }
    }
    return nullptr;
}

void DemoNetwork::joinPeers(DemoHost& host) const {
    std::vector<std::string> seeds;
    for (const auto& peer : hosts) {
        if (peer.get() != &host && peer->isRunning()) {
            seeds.push_back(peer->address().toString());
        }
    }
    if (!seeds.empty()) {
        host.join(std::move(seeds));
    }
}

base::Status DemoNetwork::reconnect(DemoHost& host) const {
    base::Status status = host.listen(host.address());
    if (status) {
        joinPeers(host);
    }
    return status;
}

/// Returns the address of the message's sender. A raw TCP message comes from an ephemeral port and
/// names no sender, so all live members outside the demo are candidates.
std::vector<base::Endpoint> DemoNetwork::findSenders(
    const app_protocols::AppMessage& message) const {
    if (!message.hasEnvelope && message.via == swim::MessageTransport::Packet) {
        return {message.from};
    }
    // A message can arrive before the gossip that adds its sender to the receiver's member list.
    std::vector<base::Endpoint> senders;
    for (const auto& host : hosts) {
        if (!host->isRunning()) {
            continue;
        }
        for (const swim::Member& member : host->members()) {
            const bool isLive =
                member.state == swim::State::Alive || member.state == swim::State::Suspect;
            const bool isCandidate = message.hasEnvelope ? member.name() == message.sender
                                                         : findHost(member.name()) == nullptr;
            const base::Endpoint address = member.identity->address();
            if (isLive && isCandidate && std::ranges::count(senders, address) == 0) {
                senders.push_back(address);
            }
        }
    }
    return senders;
}

void DemoNetwork::echoMessage(const std::string& receiver,
                              const app_protocols::AppMessage& message) {
    const DemoEcho::Decision decision = echo.handleMessage(loop.now(), receiver, message);
    if (decision.responders == DemoEcho::Responders::None) {
        return;
    }
    base::Bytes text = base::toBytes(kEchoPrefix);
    text.insert(text.end(), message.bytes.begin(), message.bytes.end());
    const bool isFromReceiver = decision.responders == DemoEcho::Responders::Receiver;
    for (const base::Endpoint& sender : findSenders(message)) {
        for (const auto& host : hosts) {
            const bool isReceiver = host->name() == decision.firstReceiver;
            if (host->isRunning() && isReceiver == isFromReceiver) {
                host->reply(sender, text, message.hasEnvelope);
            }
        }
    }
}

class LoopbackCluster final : public DemoCluster {
public:
    explicit LoopbackCluster(std::unique_ptr<DemoNetwork> network)
        : m_network(std::move(network)) {}
    ~LoopbackCluster() override;

    std::vector<DemoNode> nodes() const override;
    std::vector<ExampleProgram> examplePrograms() const override;
    base::Status kill(const std::string& name) override;
    base::Status restart(const std::string& name) override;
    base::Status isolate(const std::string& name) override;
    base::Status heal(const std::string& name) override;

private:
    const std::unique_ptr<DemoNetwork> m_network;
};

LoopbackCluster::~LoopbackCluster() {
    m_network->loop.stop();
    m_network->thread.join();
}

std::vector<DemoNode> LoopbackCluster::nodes() const {
    return m_network->call([this] {
        std::vector<DemoNode> all;
        for (const auto& host : m_network->hosts) {
            all.push_back({host->name(), host->address(), host->state()});
        }
        return all;
    });
}

std::vector<ExampleProgram> LoopbackCluster::examplePrograms() const {
    return makeExamplePrograms(m_network->settings, joinAddress());
}

base::Status LoopbackCluster::kill(const std::string& name) {
    return m_network->changeHost(name, [](DemoHost& host) -> base::Status {
        if (host.state() == DemoNode::State::Killed) {
            return base::Error{
                base::phrase("Cannot kill {0}: the node is not running", host.name())};
        }
        host.kill();
        return {};
    });
}

base::Status LoopbackCluster::restart(const std::string& name) {
    return m_network->changeHost(name, [this](DemoHost& host) -> base::Status {
        if (host.state() != DemoNode::State::Killed) {
            return base::Error{
                base::phrase("Cannot restart {0}: the node is still running", host.name())};
        }
        return m_network->reconnect(host);
    });
}

base::Status LoopbackCluster::isolate(const std::string& name) {
    return m_network->changeHost(name, [](DemoHost& host) -> base::Status {
        if (!host.isRunning()) {
            return base::Error{base::phrase(
                "Cannot isolate {0}: the node is killed or already isolated", host.name())};
        }
        host.isolate();
        return {};
    });
}

base::Status LoopbackCluster::heal(const std::string& name) {
    return m_network->changeHost(name, [this](DemoHost& host) -> base::Status {
        if (host.state() != DemoNode::State::Isolated) {
            return base::Error{
                base::phrase("Cannot heal {0}: the node is not isolated", host.name())};
        }
        return m_network->reconnect(host);
    });
}

}  // namespace

base::Result<std::unique_ptr<DemoCluster>> DemoCluster::start(const LiveSettings& settings) {
    try {
        auto network = std::make_unique<DemoNetwork>(settings);
        if (const base::Status status = network->startHosts(); !status) {
            return base::Error{status.error()};
        }
        network->thread =
            platform::startThreadWithoutSignals([loop = &network->loop] { loop->run(); });
        return std::unique_ptr<DemoCluster>(std::make_unique<LoopbackCluster>(std::move(network)));
    } catch (const std::runtime_error& error) {
        return base::Error{
            base::phrase("Cannot start the demo cluster: {0}", std::string(error.what()))};
    }
}

LiveSettings DemoCluster::sessionSettings(LiveSettings settings) const {
    settings.seeds.clear();
    for (const DemoNode& node : nodes()) {
        settings.seeds.push_back(node.address.toString());
    }
    if (settings.bind.empty()) {
        settings.bind = "127.0.0.1:0";
    }
    return settings;
}

base::Endpoint DemoCluster::joinAddress() const {
    const std::vector<DemoNode> all = nodes();
    const auto running = std::ranges::find(all, DemoNode::State::Running, &DemoNode::state);
    return running != all.end() ? running->address : all.front().address;
}

}  // namespace swimscope::session
