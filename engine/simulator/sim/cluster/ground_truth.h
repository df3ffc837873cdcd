#pragma once

#include <cstdint>
#include <map>
#include <string>
#include <string_view>
#include <vector>

#include "engine/common/base/time.h"
#include "engine/simulator/sim/ids.h"

namespace swimscope::sim {

/// The actual state of a host, regardless of what the nodes report.
struct ActualHostState {
    std::string name;
    /// Node name, if it differs from the host name.
    std::string nodeName = {};
    /// True if a process exists, even if it is paused.
    bool running = false;
    bool paused = false;
    /// True if the current process received a leave command.
    bool leaving = false;
    /// True if a fault was ever applied to the host or one of its links.
    bool affected = false;
    /// Number of processes started on the host so far.
    std::uint32_t generation = 0;
    /// Time at which the process terminated. Valid only while `running` is false.
    base::Instant diedAt{};

    /// Returns true if a process exists and has not received a leave command.
    bool isActive() const { return running && !leaving; }
    /// Records the start of a new process.
    void markStarted() {
        running = true;
        paused = false;
        leaving = false;
        ++generation;
    }
    void markStopped(base::Instant now) {
        running = false;
        paused = false;
        diedAt = now;
    }
};

/// The actual state of the cluster. The statistics compare it with what the nodes report.
class GroundTruth {
public:
    HostId add(std::string name) {
        m_hosts.push_back(ActualHostState{});
        m_hosts.back().name = std::move(name);
        const auto id = static_cast<HostId>(m_hosts.size());
        m_byName.insert_or_assign(m_hosts.back().name, id);
        return id;
    }
    ActualHostState& host(HostId id) { return m_hosts[indexOf(id)]; }
    const ActualHostState& host(HostId id) const { return m_hosts[indexOf(id)]; }
    std::size_t size() const { return m_hosts.size(); }
    /// Returns the host with this name, or kNoHost.
    HostId find(std::string_view name) const {
        const HostId parsed = parseDefaultName(name);
        if (parsed != kNoHost && parsed <= m_hosts.size() &&
            m_hosts[indexOf(parsed)].name == name) {
            return parsed;
        }
        const auto found = m_byName.find(name);
        return found == m_byName.end() ? kNoHost : found->second;
    }

    /// True if a process or link was ever paused, slowed, cut or otherwise degraded. Nodes may then
    /// gossip incorrect states. The flag is never reset.
    bool degraded = false;

private:
    /// Extracts the host ID from a default name, for example 17 from "n-0017". This lets most
    /// lookups skip the name map.
    static HostId parseDefaultName(std::string_view name) {
        constexpr std::string_view kPrefix = "n-";
        constexpr std::size_t kMaxDigits = 7;
        if (!name.starts_with(kPrefix)) {
            return kNoHost;
        }
        const std::string_view digits = name.substr(kPrefix.size());
        if (digits.empty() || digits.size() > kMaxDigits) {
            return kNoHost;
        }
        HostId number = 0;
        for (const char digit : digits) {
            if (digit < '0' || digit > '9') {
                return kNoHost;
            }
            number = number * 10 + static_cast<HostId>(digit - '0');
        }
        return number;
    }

    std::vector<ActualHostState> m_hosts;
    std::map<std::string, HostId, std::less<>> m_byName;
};

}  // namespace swimscope::sim
