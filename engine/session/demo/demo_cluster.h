#pragma once

#include <cstdint>
#include <memory>
#include <string>
#include <vector>

#include "engine/base/address.h"
#include "engine/base/result.h"
#include "engine/session/session.h"

namespace swimscope::session {

struct DemoNode {
    enum class State : std::uint8_t { Running, Killed, Isolated };

    std::string name;
    base::Endpoint address;
    State state = State::Running;
};

/// A program or command with which the user can join the demo cluster.
struct ExampleProgram {
    /// "Python", "Go" or "Serf".
    std::string language;
    /// Empty if `source` is a shell command.
    std::string fileName;
    std::string source;
};

/// Five real nodes on loopback, which run on one thread of their own. A session or any other
/// program joins them like any other cluster. The nodes return the messages that they receive; see
/// DemoEcho. Any thread may call the methods, which wait briefly for the cluster's thread.
class DemoCluster {
public:
    /// Starts the nodes with the timing, keys, label and application of `settings`. Blocks until
    /// they have joined each other, which takes a few milliseconds and fails after 5 s.
    static base::Result<std::unique_ptr<DemoCluster>> start(const LiveSettings& settings);
    /// Stops the nodes without a leave. Destroy a session first, so that its local node can leave.
    virtual ~DemoCluster() = default;

    /// Returns `settings` with the cluster's nodes as seeds. The default bind address becomes an
    /// ephemeral port on loopback, because port 7946 may belong to an agent on this host.
    LiveSettings sessionSettings(LiveSettings settings) const;

    /// Returns all nodes, always in the same order.
    virtual std::vector<DemoNode> nodes() const = 0;
    /// Returns the address of the first running node, or of the first node if none is running.
    base::Endpoint joinAddress() const;
    /// Returns the examples with joinAddress() and the label filled in. Empty if the cluster is
    /// encrypted.
    virtual std::vector<ExampleProgram> examplePrograms() const = 0;

    /// Closes the sockets of a running or isolated node without a leave, like kill -9.
    virtual base::Status kill(const std::string& name) = 0;
    /// Starts a killed node at its previous address and joins the running nodes.
    virtual base::Status restart(const std::string& name) = 0;
    /// Silently drops all UDP and TCP traffic of a running node, in both directions.
    virtual base::Status isolate(const std::string& name) = 0;
    /// Ends the isolation of a node and joins the running nodes again.
    virtual base::Status heal(const std::string& name) = 0;
};

}  // namespace swimscope::session
