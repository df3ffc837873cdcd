#pragma once

#include <set>

#include <gtest/gtest.h>

#include "engine/monitor/session/limits.h"
#include "engine/node/swim/membership/member_table.h"
#include "tests/support/find_event.h"
#include "tests/support/simulated_host.h"

namespace swimscope::session {

using namespace std::chrono_literals;
using StateKind = events::ConnectionState::Kind;
using Risk = events::JoinRisk::Kind;

inline base::IpAddress laptopIp(std::uint64_t network) {
    return base::IpAddress::v4(10, 9, static_cast<std::uint8_t>(network), 1);
}

inline sim::ClusterOptions smallCluster(std::uint64_t seed = 1) {
    sim::ClusterOptions options;
    options.nodes = 4;
    options.seed = seed;
    options.converged = true;
    options.inMemoryPushPull = false;
    return options;
}

/// A session on a laptop, and the cluster that it joins.
struct Laptop {
    explicit Laptop(const sim::ClusterOptions& options = smallCluster())
        : cluster(options), host(cluster, options.seed) {
        settings.mode = AccessMode::Join;
        settings.name = "laptop";
        settings.seeds = {cluster.addressOf(1).toString()};
        settings.emitMetrics = false;
        settings.acceptedRisks = events::listProgramRisks();
    }

    void start() { ASSERT_TRUE(host.start(settings)); }
    void join() {
        start();
        ASSERT_TRUE(await([this] { return isJoined(); })) << transcript();
    }
    /// Runs the simulation until `condition` is true. Returns false after `timeout`.
    bool await(const std::function<bool()>& condition, base::Duration timeout = 30s) {
        for (const base::Instant end = cluster.now() + timeout; cluster.now() < end;) {
            if (condition()) {
                return true;
            }
            cluster.runFor(100ms);
        }
        return false;
    }
    bool awaitState(StateKind kind) {
        return await([&] { return state().kind == kind; });
    }
    swim::CommandResult execute(SessionCommand command) {
        const swim::CommandId id = host.submit(std::move(command));
        EXPECT_TRUE(await([&] { return !resultsOf(id).empty(); }));
        return resultsOf(id).at(0);
    }
    /// Ends the session as a logout does and returns the reported reason.
    std::string logOut() {
        host.finish();
        EXPECT_TRUE(await([this] { return host.hasEnded(); }, kExitTimeout + kExitDrain));
        const auto ended = all<events::SessionEnded>();
        return ended.size() == 1 ? ended[0].reason.text() : "";
    }

    template <typename Event>
    std::vector<Event> all() const {
        std::vector<Event> found;
        for (const events::EventRecord& record : host.records) {
            if (const Event* event = findEvent<Event>(record)) {
                found.push_back(*event);
            }
        }
        return found;
    }
    std::vector<swim::CommandResult> resultsOf(swim::CommandId id) const {
        auto results = all<swim::CommandResult>();
        std::erase_if(results, [id](const auto& item) { return item.id != id || !item.final; });
        return results;
    }
    events::ConnectionState state() const {
        for (auto record = host.records.rbegin(); record != host.records.rend(); ++record) {
            if (const auto* found = std::get_if<events::ConnectionState>(&record->event)) {
                return *found;
            }
        }
        return {};
    }
    /// Returns the number of nodes that list the laptop in `state`, at `ip` if that is set.
    std::size_t countListing(swim::State state, std::optional<base::IpAddress> ip = {}) const {
        std::size_t count = 0;
        for (sim::HostId id = 1; id <= cluster.size(); ++id) {
            const swim::Node* node = cluster.node(id);
            const swim::Slot row = node ? node->table().find("laptop") : swim::MemberTable::kNone;
            count += row != swim::MemberTable::kNone && node->table().state(row) == state &&
                     (!ip || node->table().identity(row).address().ip == *ip);
        }
        return count;
    }
    bool isJoined() const {
        return state().kind == StateKind::Joined &&
               countListing(swim::State::Alive, host.address()) == cluster.size();
    }
    std::string transcript() const {
        std::string text;
        for (const events::EventRecord& record : host.records) {
            const std::string time = std::to_string(record.wallTime.time_since_epoch() / 1ms);
            if (const auto* notice = std::get_if<events::SessionNotice>(&record.event)) {
                text += time + " " + std::string(notice->text) + "\n";
            } else if (const auto* state = std::get_if<events::ConnectionState>(&record.event)) {
                text += time + " " + state->text.english() + "\n";
            } else if (const auto* start = std::get_if<events::SessionStarted>(&record.event)) {
                text += time + " Started at " + start->address.toString() + "\n";
            }
        }
        return text;
    }
    bool hasReported(const std::string& text) const {
        return transcript().find(text) != std::string::npos;
    }

    sim::Cluster cluster;
    SimulatedHost host;
    LiveSettings settings;
};

inline sim::ClusterOptions serfCluster() {
    sim::ClusterOptions options = smallCluster();
    options.simulateSerf = true;
    return options;
}

/// A memberlist program that forms its own cluster. It records all metadata and ack payloads that
/// its delegates would have to parse.
struct Program : swim::Delegate {
    Program(std::string_view metaText, std::string_view ackText)
        : meta(base::toBytes(metaText)), ack(base::toBytes(ackText)) {}

    void start(sim::Cluster& cluster, const std::string& name = "program") {
        swim::Options options = swim::Options::preset(swim::Timing::Lan);
        options.name = name;
        options.advertise = address;
        options.versions = versions;
        options.vetoAlive = [this](const swim::PeerInfo& peer) { return recordPeer(peer); };
        node.emplace(options, std::move(security), *this, /*seed=*/1);
        id = cluster.attach(*node, address, [this] { recordEvents(); });
        node->start(cluster.now());
        cluster.drainActions(id);
    }
    void submit(sim::Cluster& cluster, swim::Command command) {
        node->submitCommand(cluster.now(), /*id=*/1, std::move(command));
        cluster.drainActions(id);
    }
    void recordEvents() {
        std::vector<swim::Event> events;
        node->takeEvents(events);
        for (const swim::Event& event : events) {
            if (const auto* answered = std::get_if<swim::ProbeAnswered>(&event)) {
                receivedAcks.emplace(base::asText(answered->payload));
            } else if (const auto* message = std::get_if<swim::MessageReceived>(&event)) {
                messages.emplace_back(base::asText(message->bytes));
            }
        }
    }
    base::Bytes nodeMeta(std::size_t) override { return meta; }
    base::Bytes localState(bool) override { return state; }
    std::optional<base::Bytes> ackPayload() override { return ack; }
    bool hasBroadcasts() const override { return false; }
    std::optional<std::string> recordPeer(const swim::PeerInfo& peer) {
        if (peer.identity->name() != node->options().name) {
            peerNames.emplace(peer.identity->name());
            receivedMeta.emplace(base::asText(peer.identity->meta()));
        }
        return std::nullopt;
    }

    wire::Versions versions = swim::Options().versions;
    wire::Security security;
    sim::HostId id = sim::kNoHost;
    std::vector<std::string> messages;
    base::Endpoint address{base::IpAddress::v4(10, 8, 0, 1), kDefaultPort};
    base::Bytes meta;
    base::Bytes ack;
    base::Bytes state;
    std::optional<swim::Node> node;
    std::set<std::string> peerNames;
    std::set<std::string> receivedMeta;
    std::set<std::string> receivedAcks;
};

using Texts = std::set<std::string>;

}  // namespace swimscope::session
