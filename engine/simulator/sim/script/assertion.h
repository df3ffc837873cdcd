#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <variant>
#include <vector>

#include "engine/node/swim/member.h"
#include "engine/simulator/sim/ids.h"

/// Assertions that a script can make about its run.
namespace swimscope::sim {

/// Asserts that the cluster has converged: all hosts that are running and not leaving list exactly
/// that set of hosts. If `expected` is false, asserts that the cluster has not converged.
struct ConvergedAssertion {
    bool expected = true;
};
/// Asserts that the observers report `subject` in the given state. If `observers` is empty, all
/// running hosts except `subject` are checked. If `state` is unset, the observers must not list the
/// subject.
struct StateAssertion {
    HostId subject = kNoHost;
    std::optional<swim::State> state;
    std::vector<HostId> observers;
};
/// Asserts whether any of the observers has ever reported this state for a host.
struct PastStateAssertion {
    HostId subject = kNoHost;
    swim::State state = swim::State::Suspect;
    bool expected = true;
    std::vector<HostId> observers;
};
/// Asserts that the observers have this metadata for a host.
struct MetaAssertion {
    HostId subject = kNoHost;
    std::string meta;
    std::vector<HostId> observers;
};
/// These two assertions set an upper and a lower bound on how often running hosts were declared
/// dead.
struct MaxFalseDeathsAssertion {
    std::uint64_t count = 0;
};
struct MinFalseDeathsAssertion {
    std::uint64_t count = 0;
};
/// Asserts that the observers list a host with this incarnation.
struct IncarnationAssertion {
    HostId subject = kNoHost;
    std::uint32_t incarnation = 0;
    std::vector<HostId> observers;
};
/// Asserts that `by` was the first node whose probe of the subject failed.
struct FirstSuspicionAssertion {
    HostId subject = kNoHost;
    HostId by = kNoHost;
};
/// Asserts the number of nacks received and expected in the last failed probe of the subject.
struct NackCountAssertion {
    HostId subject = kNoHost;
    std::uint32_t received = 0;
    std::uint32_t expected = 0;
};
/// Asserts that the host's health score (0 is healthy) is between `min` and `max`, inclusive.
struct HealthScoreAssertion {
    HostId subject = kNoHost;
    std::uint32_t min = 0;
    std::uint32_t max = 0;
};
/// Asserts that the host's process is running and not paused.
struct RunningAssertion {
    HostId subject = kNoHost;
};
/// Asserts that the hosts received this user message. Empty `hosts` means all running hosts.
struct ReceivedAssertion {
    std::string text;
    std::vector<HostId> hosts;
};
/// Asserts that the key-value store of a host contains "KEY=VALUE".
struct StoredAssertion {
    HostId subject = kNoHost;
    std::string pair;
};

using ScriptAssertion =
    std::variant<ConvergedAssertion, StateAssertion, PastStateAssertion, MetaAssertion,
                 MaxFalseDeathsAssertion, MinFalseDeathsAssertion, IncarnationAssertion,
                 FirstSuspicionAssertion, NackCountAssertion, HealthScoreAssertion,
                 RunningAssertion, ReceivedAssertion, StoredAssertion>;

}  // namespace swimscope::sim
