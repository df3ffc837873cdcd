#include "engine/monitor/session/agent/agent_schema.h"

#include <algorithm>

namespace swimscope::session {

bool AgentSchema::hasSetting(const std::string& setting) const {
    for (const Names* names : {&binds, &advertises, &joins, &discoveries, &aloneSettings,
                               &replicationFactors, &ringStores, &markers}) {
        if (std::ranges::count(*names, setting) > 0) {
            return true;
        }
    }
    const Names single{name, port, key, keyring, label, httpPort};
    return !setting.empty() && std::ranges::count(single, setting) > 0;
}

std::span<const AgentSchema> listAgentSchemas() {
    static const std::vector<AgentSchema> kSchemas{
        {.product = base::verbatim("Consul"),
         .name = "node_name",
         .defaultPort = 8301,
         .port = "ports.serf_lan",
         .binds = {"serf_lan", "bind_addr"},
         .advertises = {"advertise_addr"},
         .joins = {"retry_join", "start_join"},
         .extendedLists = {"retry_join", "start_join"},
         .key = "encrypt",
         .keyring = "data_dir",
         .keyringSuffix = "/serf/local.keyring",
         .httpPort = "ports.http",
         .aloneSettings = {"bootstrap_expect", "bootstrap"},
         .markers = {"datacenter", "server", "client_addr", "retry_join_wan", "ports.serf_wan",
                     "ui_config.", "connect."}},
        {.product = base::verbatim("Nomad"),
         .ignoresZeroValues = true,
         .name = "name",
         .defaultPort = 4648,
         .port = "ports.serf",
         .binds = {"addresses.serf", "bind_addr"},
         .advertises = {"advertise.serf"},
         .joins = {"server.server_join.retry_join", "server.server_join.start_join",
                   "server.retry_join", "server.start_join"},
         .extendedLists = {"server.retry_join", "server.start_join"},
         .key = "server.encrypt",
         .keyring = "data_dir",
         .keyringSuffix = "/server/serf.keyring",
         .httpPort = "ports.http",
         .aloneSettings = {"server.bootstrap_expect"},
         .markers = {"datacenter", "region", "server.", "client.", "consul."}},
        {.product = base::verbatim("Serf"),
         .ignoresZeroValues = true,
         .name = "node_name",
         .defaultPort = 7946,
         .port = "bind",
         .binds = {"bind"},
         .advertises = {"advertise"},
         .joins = {"retry_join", "start_join"},
         .discoveries = {"discover"},
         .extendedLists = {"retry_join", "start_join"},
         .key = "encrypt_key",
         .keyring = "keyring_file",
         .markers = {"rpc_addr", "snapshot_path", "event_handlers", "profile", "tags.", "tags_file",
                     "rpc_auth", "replay_on_join", "reconnect_interval", "tombstone_timeout",
                     "broadcast_timeout", "retry_max_attempts", "disable_name_resolution",
                     "query_size_limit", "query_response_size_limit"}},
        {.product = base::phrase("Loki, Mimir or Tempo"),
         .isYaml = true,
         .app = "dskit",
         .name = "memberlist.node_name",
         .defaultPort = 7946,
         .port = "memberlist.bind_port",
         .binds = {"memberlist.bind_addr"},
         .advertises = {"memberlist.advertise_addr"},
         .joins = {"memberlist.join_members"},
         .label = "memberlist.cluster_label",
         // Loki ignores common.ring.replication_factor for the ingesters (config_wrapper.go).
         .replicationFactors = {"ingester.lifecycler.ring.replication_factor",
                                "ingester.ring.replication_factor", "common.replication_factor"},
         .ringStores = {"ingester.lifecycler.ring.kvstore.store", "ingester.ring.kvstore.store",
                        "common.ring.kvstore.store"},
         // Other programs, such as Olric, also have a section named memberlist.
         .markers = {"ingester.", "distributor.", "common.ring.", "common.storage.",
                     "common.path_prefix", "auth_enabled", "multitenancy_enabled"}},
    };
    return kSchemas;
}

}  // namespace swimscope::session
