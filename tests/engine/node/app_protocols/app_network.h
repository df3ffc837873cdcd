#pragma once

#include <algorithm>
#include <deque>
#include <functional>
#include <map>
#include <memory>
#include <string>
#include <vector>

#include "engine/node/app_protocols/app_node.h"

/// Test helpers that run AppNodes on an in-memory network and log their events.
namespace swimscope::app_protocols {

using namespace std::chrono_literals;

struct TestAppNode {
    std::unique_ptr<AppNode> appNode;
    base::Endpoint address;
    std::vector<AppNode::AnyEvent> log;

    template <typename T>
    std::vector<T> eventsOfType() const {
        std::vector<T> found;
        for (const auto& any : log) {
            if (const auto* event = std::get_if<swim::Event>(&any)) {
                collect(*event, found);
            } else {
                collect(std::get<AppEvent>(any), found);
            }
        }
        return found;
    }
    template <typename T, typename Variant>
    static void collect(const Variant& event, std::vector<T>& found) {
        std::visit(
            [&](const auto& value) {
                if constexpr (std::is_same_v<std::decay_t<decltype(value)>, T>) {
                    found.push_back(value);
                }
            },
            event);
    }
    bool isCompleted(swim::CommandId id) const {
        const auto results = eventsOfType<swim::CommandResult>();
        return std::any_of(results.begin(), results.end(),
                           [id](const auto& o) { return o.id == id && o.final; });
    }
};

/// In-memory network of AppNodes that runs in virtual time. The caller selects each node's
/// protocol. Each node has another port, so that a message with the wrong node's port is lost.
class AppNetwork {
public:
    TestAppNode& add(const std::string& name, std::string_view protocol,
                     std::vector<base::Bytes> keys = {}) {
        auto testNode = std::make_unique<TestAppNode>();
        const auto number = static_cast<std::uint8_t>(m_nodes.size() + 1);
        testNode->address = {base::IpAddress::v4(10, 0, 0, number),
                             static_cast<std::uint16_t>(7946 + number)};
        swim::Options options = swim::Options::preset(swim::Timing::Local);
        options.name = name;
        options.advertise = testNode->address;
        AppOptions appOptions;
        appOptions.nodeName = name;
        appOptions.seed = number;
        wire::Security security;
        if (!keys.empty()) {
            security.keyring = *wire::Keyring::create(keys, keys.front());
        }
        testNode->appNode = std::make_unique<AppNode>(
            options, std::move(security),
            protocol == "serf" ? makeSerfProtocol(appOptions) : makePlainProtocol(appOptions),
            /*seed=*/number);
        m_nodes.push_back(std::move(testNode));
        TestAppNode& added = *m_nodes.back();
        added.appNode->start(m_now);
        drain(added);
        return added;
    }

    swim::CommandId submit(TestAppNode& testNode, swim::Command command) {
        testNode.appNode->submitCommand(m_now, ++m_lastId, std::move(command));
        drain(testNode);
        return m_lastId;
    }
    void join(TestAppNode& testNode, const TestAppNode& seed) {
        const auto id = submit(testNode, swim::Join{{seed.address.toString()}});
        runUntil([&] { return testNode.isCompleted(id); });
    }
    bool runUntil(const std::function<bool()>& done, base::Duration timeout = 60s) {
        const base::Instant end = m_now + timeout;
        while (!done() && m_now < end) {
            step();
        }
        return done();
    }
    void run(base::Duration duration) {
        runUntil([] { return false; }, duration);
    }
    base::Instant now() const { return m_now; }

private:
    using StreamKey = std::pair<TestAppNode*, io::ExchangeId>;

    void step() {
        if (!m_queue.empty()) {
            const auto value = std::move(m_queue.front());
            m_queue.pop_front();
            value();
            return;
        }
        m_now += 1ms;
        for (const auto& testNode : m_nodes) {
            const auto deadline = testNode->appNode->deadline();
            if (deadline && *deadline <= m_now) {
                testNode->appNode->expire(m_now);
                drain(*testNode);
            }
        }
    }
    void drain(TestAppNode& testNode) {
        std::vector<io::Action> actions;
        testNode.appNode->takeActions(actions);
        for (auto& action : actions) {
            std::visit([&](auto& entry) { perform(testNode, entry); }, action);
        }
        std::vector<AppNode::AnyEvent> events;
        testNode.appNode->takeEvents(events);
        std::move(events.begin(), events.end(), std::back_inserter(testNode.log));
    }
    TestAppNode* findNode(const base::Endpoint& address) {
        for (const auto& testNode : m_nodes) {
            if (testNode->address.isSameAddress(address)) {
                return testNode.get();
            }
        }
        return nullptr;
    }
    void post(TestAppNode& testNode, std::function<void(AppNode&)> value) {
        m_queue.push_back([this, &testNode, value = std::move(value)] {
            value(*testNode.appNode);
            drain(testNode);
        });
    }

    void perform(TestAppNode& from, io::SendDatagram& send) {
        if (TestAppNode* to = findNode(send.to)) {
            post(*to, [this, source = from.address, bytes = send.bytes](AppNode& appNode) {
                appNode.datagram(m_now, source, bytes);
            });
        }
    }
    void perform(TestAppNode& from, io::OpenStream& open) {
        TestAppNode* to = findNode(open.to);
        if (to == nullptr) {
            post(from, [this, id = open.id](AppNode& appNode) {
                appNode.streamFailed(m_now, id,
                                     {io::Failure::Refused, base::verbatim("connection refused")});
            });
            return;
        }
        const io::ExchangeId accepted{m_lastAccepted += 2};
        m_peers[{&from, open.id}] = {to, accepted};
        m_peers[{to, accepted}] = {&from, open.id};
        post(*to, [this, accepted, source = from.address](AppNode& appNode) {
            appNode.streamAccepted(m_now, accepted, source);
        });
        post(from, [this, id = open.id](AppNode& appNode) { appNode.streamOpened(m_now, id); });
    }
    void perform(TestAppNode& from, io::SendOnStream& send) {
        const auto [to, id] = m_peers[{&from, send.id}];
        if (to != nullptr) {
            post(*to, [this, peer = id, bytes = send.bytes](AppNode& appNode) {
                appNode.streamData(m_now, peer, bytes);
            });
        }
    }
    void perform(TestAppNode& from, io::CloseStream& close) {
        const auto [to, id] = m_peers[{&from, close.id}];
        if (to != nullptr) {
            post(*to, [this, peer = id](AppNode& appNode) { appNode.streamEnded(m_now, peer); });
        }
    }
    void perform(TestAppNode&, io::Resolve&) {}

    base::Instant m_now{};
    std::vector<std::unique_ptr<TestAppNode>> m_nodes;
    std::deque<std::function<void()>> m_queue;
    std::map<StreamKey, StreamKey> m_peers;
    std::uint64_t m_lastAccepted = 0;
    swim::CommandId m_lastId = 0;
};

}  // namespace swimscope::app_protocols
