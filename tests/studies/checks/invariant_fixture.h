#pragma once

#include <cstdint>
#include <memory>
#include <string>

#include "engine/node/swim/event.h"
#include "tests/studies/checks/invariant_checker.h"

/// Helpers that feed hand-made events to an invariant checker in tests.
namespace swimscope::test {

inline swim::Member simMember(const std::string& name, std::uint32_t incarnation, swim::State state,
                              const std::string& meta = "", std::uint8_t lastByte = 1) {
    const base::Endpoint address{base::IpAddress::v4(10, 0, 0, lastByte), 7946};
    return {swim::Identity::create({name, address, base::asBytes(meta)}), incarnation, state, {}};
}

/// Three running hosts and a checker with a single invariant, to which the test feeds events.
template <typename Rule>
class InvariantFixture {
public:
    template <typename... Arguments>
    explicit InvariantFixture(Arguments... arguments) {
        checker.add(std::make_unique<Rule>(arguments...));
        for (const char* name : {"n-0001", "n-0002", "n-0003"}) {
            const sim::HostId id = truth.add(name);
            truth.host(id).running = true;
            truth.host(id).generation = 1;
            checker.onBoot(truth, id);
        }
    }

    /// Advances one second and feeds an event from host 1.
    void feed(const swim::Event& event) {
        now += std::chrono::seconds(1);
        checker.onNodeEvent(truth, 1, now, event);
    }
    std::uint64_t violations() const { return checker.violations().count(); }

    sim::GroundTruth truth;
    sim::InvariantChecker checker;
    base::Instant now{};
};

}  // namespace swimscope::test
