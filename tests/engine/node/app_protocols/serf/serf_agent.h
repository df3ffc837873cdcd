#pragma once

#include <memory>
#include <string>
#include <utility>
#include <vector>

#include "engine/node/app_protocols/serf/serf_protocol.h"

namespace swimscope::app_protocols {

using namespace std::chrono_literals;

inline const base::Endpoint kQuerySource{base::IpAddress::v4(10, 0, 0, 1), 7946};

/// Drives a SerfProtocol without a node and returns its output for each input.
struct TestAgent {
    SerfProtocol serf;
    base::Instant now{};

    static swim::Member member(const std::string& name) {
        return {swim::Identity::create({name}), 1, swim::State::Alive, {}};
    }
    static AppOptions localOptions(Tags tags) {
        AppOptions options;
        options.nodeName = "us";
        options.tags = std::move(tags);
        options.seed = 7;
        return options;
    }

    explicit TestAgent(Tags tags = {}) : serf(localOptions(std::move(tags))) {
        handle(swim::NodeJoined{member("us")});
        handle(swim::NodeJoined{member("x")});
    }
    AppOutput handle(swim::Event event) {
        AppOutput out;
        serf.handleEvent(now, event, out);
        return out;
    }
    AppOutput receive(const base::Bytes& message) {
        return handle(swim::MessageReceived{kQuerySource, swim::MessageTransport::Packet, message});
    }
    /// Returns the broadcasts that the protocol would send in one gossip round. The size limit is
    /// large enough for the whole queue.
    std::vector<base::Bytes> gossip() {
        std::vector<base::Bytes> out;
        serf.broadcasts(/*overhead=*/3, /*limit=*/100'000, out);
        return out;
    }
    AppOutput expire() {
        AppOutput out;
        serf.expire(now, out);
        return out;
    }
    std::string status(const std::string& name) {
        const auto status = serf.members().status(name);
        return status ? serfStatusName(*status) : "unknown";
    }
};

template <typename T>
std::vector<T> filterEvents(const AppOutput& out) {
    std::vector<T> found;
    for (const AppEvent& event : out.events) {
        if (const T* match = std::get_if<T>(&event)) {
            found.push_back(*match);
        }
    }
    return found;
}

}  // namespace swimscope::app_protocols
