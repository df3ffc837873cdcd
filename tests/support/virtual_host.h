#pragma once

#include <cstdint>
#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <utility>
#include <variant>
#include <vector>

#include "engine/node/swim/node.h"

namespace swimscope::test {

using namespace std::chrono_literals;

/// Delegate whose return values are set through public fields.
class FakeDelegate : public swim::Delegate {
public:
    base::Bytes meta;
    base::Bytes state;
    std::optional<base::Bytes> ack;
    std::vector<base::Bytes> pending;
    std::vector<std::pair<base::Bytes, bool>> merged;

    base::Bytes nodeMeta(std::size_t) override { return meta; }
    void broadcasts(std::size_t overhead, std::size_t limit,
                    std::vector<base::Bytes>& out) override {
        while (!pending.empty() && pending.front().size() + overhead <= limit) {
            limit -= pending.front().size() + overhead;
            out.push_back(std::move(pending.front()));
            pending.erase(pending.begin());
        }
    }
    bool hasBroadcasts() const override { return !pending.empty(); }
    base::Bytes localState(bool) override { return state; }
    void mergeRemoteState(base::BytesView bytes, bool join) override {
        merged.emplace_back(base::toBytes(bytes), join);
    }
    std::optional<base::Bytes> ackPayload() override { return ack; }
};

/// Configuration of a test node.
struct HostConfig {
    std::string name;
    swim::Options options = swim::Options::preset(swim::Timing::Local);
    std::vector<base::Bytes> keys;
    std::string label;
    std::string meta;
    std::uint64_t seed = 1;
    /// Overrides the address that the network would assign.
    std::optional<base::Endpoint> address;
};

/// A test node with a log of all its events.
class Host {
public:
    FakeDelegate delegate;
    std::unique_ptr<swim::Node> node;
    base::Endpoint address;
    std::vector<std::pair<base::Instant, swim::Event>> log;
    bool up = true;

    template <typename T>
    std::vector<T> all() const {
        std::vector<T> found;
        for (const auto& [when, event] : log) {
            if (const T* match = std::get_if<T>(&event)) {
                found.push_back(*match);
            }
        }
        return found;
    }
    template <typename T>
    bool hasEvent() const {
        return !all<T>().empty();
    }
    std::optional<swim::CommandResult> result(swim::CommandId id) const {
        for (const auto& event : all<swim::CommandResult>()) {
            if (event.id == id && event.final) {
                return event;
            }
        }
        return std::nullopt;
    }
    std::optional<swim::State> stateOf(const std::string& name) const {
        const auto member = node->find(name);
        return !member ? std::nullopt : std::optional(member->state);
    }
};

}  // namespace swimscope::test
