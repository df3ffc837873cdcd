#pragma once

#include <deque>
#include <string>
#include <vector>

#include "engine/io/state_machine.h"
#include "engine/net/gated_machine.h"

namespace swimscope::net {

/// Records each input as a short string and returns the actions that the test puts in `actions`.
struct RecordingMachine final : io::StateMachine {
    void datagram(base::Instant, const base::Endpoint&, base::BytesView bytes) override {
        record("datagram " + std::string(base::asText(bytes)));
    }
    void datagramFailed(base::Instant, const base::Endpoint&,
                        const io::NetworkError& error) override {
        record("unsent " + error.reason);
    }
    void streamOpened(base::Instant, io::ExchangeId) override { record("opened"); }
    void streamAccepted(base::Instant, io::ExchangeId, const base::Endpoint&) override {
        record("accepted");
    }
    void streamData(base::Instant, io::ExchangeId, base::BytesView bytes) override {
        record("data " + std::string(base::asText(bytes)));
    }
    void streamEnded(base::Instant, io::ExchangeId) override { record("ended"); }
    void streamFailed(base::Instant, io::ExchangeId, const io::NetworkError& error) override {
        record("failed " + error.reason);
    }
    void resolved(base::Instant, io::ResolveId, std::span<const base::Endpoint>,
                  const base::LocalizedText&) override {
        record("resolved");
    }
    void expire(base::Instant now) override {
        if (due && now >= *due) {
            due.reset();
            record("expired");
        }
    }
    std::optional<base::Instant> deadline() const override { return due; }
    void takeActions(std::vector<io::Action>& out) override {
        out.clear();
        std::swap(out, actions);
    }
    void record(std::string entry) { inputs.push_back(std::move(entry)); }

    std::vector<std::string> inputs;
    std::vector<io::Action> actions;
    std::optional<base::Instant> due;
};

/// Gate whose decisions are set through public fields.
struct FakeGate final : TrafficGate {
    PacketDecision filterOutgoing(base::Instant, const base::Endpoint&, base::BytesView) override {
        return decision;
    }
    PacketDecision filterIncoming(base::Instant, const base::Endpoint&, base::BytesView) override {
        return decision;
    }
    StreamPeerId identifyPeer(const base::Endpoint&, bool dialed) override {
        return dialed ? 1 : 2;
    }
    std::optional<base::Duration> segmentDelay(base::Instant, StreamPeerId, bool,
                                               std::size_t) override {
        return streamDelay;
    }
    base::Duration inputDelay() override { return processingDelay; }

    PacketDecision decision;
    std::optional<base::Duration> streamDelay = base::Duration{};
    base::Duration processingDelay{};
};

/// A gated state machine with a virtual clock.
struct GateFixture {
    base::Instant now{std::chrono::hours(1)};
    RecordingMachine inner;
    FakeGate gate;
    GatedStateMachine machine{inner, gate};
    /// The actions that reached the sockets, each as a short string.
    std::vector<std::string> sockets;

    void perform(io::Action action) {
        machine.setCurrentTime(now);
        inner.actions.push_back(std::move(action));
        drain();
    }
    void datagram(const std::string& text) {
        machine.datagram(now, peer, base::toBytes(text));
        drain();
    }
    void data(io::ExchangeId id, const std::string& text) {
        machine.streamData(now, id, base::toBytes(text));
        drain();
    }
    /// Advances the clock, calling expire() at each deadline.
    void advance(base::Duration duration) {
        const base::Instant end = now + duration;
        for (int turns = 0; turns < 10'000; ++turns) {
            const auto due = machine.deadline();
            if (!due || *due > end) {
                break;
            }
            now = std::max(now, *due);
            machine.expire(now);
            drain();
        }
        now = end;
    }
    void drain() {
        std::vector<io::Action> actions;
        machine.takeActions(actions);
        for (const io::Action& action : actions) {
            sockets.push_back(describe(action));
        }
    }
    static std::string describe(const io::Action& action) {
        if (const auto* datagram = std::get_if<io::SendDatagram>(&action)) {
            return "send " + std::string(base::asText(datagram->bytes));
        }
        if (const auto* bytes = std::get_if<io::SendOnStream>(&action)) {
            return "write " + std::string(base::asText(bytes->bytes));
        }
        if (std::holds_alternative<io::OpenStream>(action)) {
            return "dial";
        }
        return std::holds_alternative<io::CloseStream>(action) ? "close" : "resolve";
    }

    const base::Endpoint peer{base::IpAddress::v4(127, 0, 0, 1), 7946};
};

using Log = std::vector<std::string>;

}  // namespace swimscope::net
