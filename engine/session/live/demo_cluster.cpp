#include "engine/session/live/demo_cluster.h"

#include <array>
#include <utility>

namespace swimscope::session {

namespace {

constexpr base::Duration kFormTimeout = std::chrono::seconds(5);
constexpr std::array kRoles{"web", "db", "cache", "queue"};
constexpr std::array kZones{"north", "south", "west"};

apps::Tags makeTags(sim::HostId id) {
    const std::size_t index = sim::indexOf(id);
    return {{"role", kRoles[index % kRoles.size()]}, {"zone", kZones[index % kZones.size()]}};
}

LiveClusterOptions makeClusterOptions(const LiveSettings& settings) {
    LiveClusterOptions options;
    options.cluster.nodes = settings.demoNodes;
    options.cluster.node = swim::Options::preset(settings.timing);
    options.cluster.security = {settings.keys, settings.label};
    options.app = effectiveApp(settings);
    options.name = [](sim::HostId id) { return "demo-" + std::to_string(id); };
    options.tags = makeTags;
    options.maxNodes = kMaxDemoNodes;
    return options;
}

}  // namespace

DemoCluster::DemoCluster(net::Loop& loop, const LiveSettings& settings, ChangeHandler onChange)
    : m_loop(loop),
      m_cluster(loop, makeClusterOptions(settings),
                [](sim::HostId, base::Instant, const apps::AppNode::AnyEvent&) {}),
      m_onChange(std::move(onChange)) {}

base::Status DemoCluster::startNodes() {
    if (const base::Status status = m_cluster.bind(); !status) {
        return base::Error{
            base::phrase("Cannot start the demo cluster: {0}", status.error().phrase())};
    }
    m_cluster.start();
    // Wait until all nodes have joined. If nodes joined after the first poll, the diagnosis would
    // report a merge of two clusters.
    m_loop.runUntil([this] { return m_cluster.node(1)->liveCount() >= m_cluster.truth().size(); },
                    kFormTimeout);
    return {};
}

void DemoCluster::reportNodes() {
    for (sim::HostId id = 1; id <= m_cluster.truth().size(); ++id) {
        reportNode(id);
    }
}

void DemoCluster::reportNode(sim::HostId id) {
    const sim::ActualHostState& host = m_cluster.truth().host(id);
    m_onChange({host.name, m_cluster.addressOf(id), host.running});
}

base::Result<sim::HostId> DemoCluster::find(const std::string& name) const {
    const sim::HostId id = m_cluster.truth().find(name);
    if (id == sim::kNoHost || m_cluster.findLabHost(id) == nullptr) {
        return base::Error{base::phrase("The demo cluster has no node named {0}", name)};
    }
    return id;
}

base::Status DemoCluster::kill(const std::string& name) {
    const auto id = find(name);
    if (!id) {
        return base::Error{id.error()};
    }
    if (!m_cluster.truth().host(*id).running) {
        return base::Error{base::phrase("{0} is not running", name)};
    }
    base::Status status = m_cluster.applyAction(sim::Fault(sim::Kill{*id}));
    reportNode(*id);
    return status;
}

base::Status DemoCluster::restart(const std::string& name) {
    const auto id = find(name);
    if (!id) {
        return base::Error{id.error()};
    }
    if (m_cluster.truth().host(*id).running) {
        return base::Error{base::phrase("{0} is already running", name)};
    }
    base::Status status = m_cluster.applyAction(sim::Fault(sim::Restart{*id}));
    reportNode(*id);
    return status;
}

}  // namespace swimscope::session
