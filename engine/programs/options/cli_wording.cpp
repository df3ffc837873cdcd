#include "engine/programs/options/cli_wording.h"

#include <optional>
#include <string_view>

#include "engine/monitor/session/settings/setting_table.h"

namespace swimscope::options {

namespace {

struct CliWording {
    /// The whole template of a base::Phrase, which is its key, as in a translation. The lint checks
    /// that the template exists and that `to` has the same placeholders.
    std::string_view from;
    /// The CLI's text. Each "--option" in it is replaced with the running command's option name,
    /// unless the text quotes a whole command line.
    std::string_view to;
    /// True if `to` names a console command or one of its options.
    bool needsConsole = false;
};

constexpr bool kConsole = true;

/// For each template, the first row that is valid for the command applies.
constexpr CliWording kCliWordings[] = {
    // Keys and labels
    {"Cannot decrypt some packets, the first from {0}. Add the gossip key of that node.",
     "Cannot decrypt some packets, the first from {0}. Add the gossip key of that node with "
     "--key-file."},
    {"The capture is encrypted. Set the gossip key.",
     "The capture is encrypted. Set the gossip key with --key-file."},
    {"Set the gossip key in the connection settings. The cluster is partway through enabling "
     "encryption.",
     "Set the gossip key with --key-file or --remote-key-file. The cluster is partway through "
     "enabling encryption."},
    {"Set the gossip key in the connection settings. In Consul, Nomad and Serf, the key is the "
     "'encrypt' setting.",
     "Set the gossip key with --key-file or --remote-key-file. In Consul, Nomad and Serf, the key "
     "is the 'encrypt' setting."},
    {"Set the gossip key in the connection settings. The cluster is partway through enabling "
     "encryption.",
     "Set the gossip key with --key-file. The cluster is partway through enabling encryption."},
    {"Set the gossip key in the connection settings. In Consul, Nomad and Serf, the key is the "
     "'encrypt' setting.",
     "Set the gossip key with --key-file. In Consul, Nomad and Serf, the key is the 'encrypt' "
     "setting."},
    {"Install the gossip key on all nodes or on none. To poll the encrypted nodes, set the key in "
     "the connection settings.",
     "Install the gossip key on all nodes or on none. To poll the encrypted nodes, set the key "
     "with --key-file or --remote-key-file."},
    {"Install the gossip key on all nodes or on none. To poll the encrypted nodes, set the key in "
     "the connection settings.",
     "Install the gossip key on all nodes or on none. To poll the encrypted nodes, set the key "
     "with --key-file."},
    {"Set the key that 'serf keys -list' or 'consul keyring -list' shows, or a Go SecretKey as "
     "Base64, in the connection settings. A SecretKey that only resembles Base64 must be encoded "
     "too (printf %s 'TEXT' | base64).",
     "Set the key that 'serf keys -list' or 'consul keyring -list' shows, or a Go SecretKey as "
     "Base64, with --key-file or --remote-key-file. A SecretKey that only resembles Base64 must be "
     "encoded too (printf %s 'TEXT' | base64)."},
    {"Set the key that 'serf keys -list' or 'consul keyring -list' shows, or a Go SecretKey as "
     "Base64, in the connection settings. A SecretKey that only resembles Base64 must be encoded "
     "too (printf %s 'TEXT' | base64).",
     "Set the key that 'serf keys -list' or 'consul keyring -list' shows, or a Go SecretKey as "
     "Base64, with --key-file. A SecretKey that only resembles Base64 must be encoded too (printf "
     "%s 'TEXT' | base64)."},
    {"Invalid gossip key: expected a key, not the name of a file. Set that name as the key file.",
     "Invalid gossip key: expected a key, not the name of a file. Use --key-file for a file."},
    {"{0} If the key is right, check whether the agent has an older keyring file (Consul: "
     "serf/local.keyring), or set the label.",
     "{0} If the key is right, check whether the agent has an older keyring file (Consul: "
     "serf/local.keyring), or set --label."},
    {"Remove the label from the connection settings if the cluster uses none. Otherwise set the "
     "cluster's label on this node.",
     "Remove --label if the cluster uses none. Otherwise set the cluster's label on this node."},
    {"Check that the node at {0} has the -memberlist.cluster-label of its peers. Set that label in "
     "the connection settings.",
     "Check that the node at {0} has the -memberlist.cluster-label of its peers. Set that label "
     "with --label."},
    {"Check that the node at {0} has the label of its peers, which is Config.Label in a Go "
     "program, and NAMESPACE/NAME in an Alertmanager of prometheus-operator. Set that label in the "
     "connection settings.",
     "Check that the node at {0} has the label of its peers, which is Config.Label in a Go "
     "program, and NAMESPACE/NAME in an Alertmanager of prometheus-operator. Set that label with "
     "--label."},
    {"the cluster is not encrypted, so a key would isolate the local node",
     "the cluster is not encrypted, so a key would isolate the local node. Run \"verify both off\" "
     "first",
     kConsole},
    // Connection
    {"Other nodes not polled: a port forward reaches only one node. To poll all nodes, connect "
     "through a host or pod of the cluster.",
     "Other nodes not polled: a port forward reaches only one node. To poll all nodes, connect "
     "through a host or pod of the cluster with --via or --kube."},
    {"Check that the Kubernetes service exists and has a ready pod, or set "
     "publishNotReadyAddresses on it. The name resolves only inside Kubernetes, so connect through "
     "a pod from elsewhere.",
     "Check that the Kubernetes service exists and has a ready pod, or set "
     "publishNotReadyAddresses on it. The name resolves only inside Kubernetes, so connect through "
     "a pod with --kube from elsewhere."},
    {"Check the network policies and the host of {0}. To check the other pods, connect to one of "
     "them.",
     "Check the network policies and the host of {0}. To check the other pods, set --kube to "
     "NAMESPACE/pod/NAME."},
    {"Run Swimscope on a cluster host if this host is behind NAT, or else check that the firewalls "
     "allow inbound UDP.",
     "Connect through a cluster host with --via if this host is behind NAT, or else check that the "
     "firewalls allow inbound UDP."},
    {"Check that the firewalls allow inbound UDP on Swimscope's own port.",
     "Check that the firewalls allow inbound UDP on Swimscope's own port, which --bind sets."},
    {"Check whether this host can reach {0}. If not, connect through a host that can.",
     "Check whether this host can reach {0}. If not, use --via to connect through a host that "
     "can."},
    {"Raft not checked: found no HTTP API that lists these servers. To check the leader, connect "
     "through an agent's host or set the Raft API.",
     "Raft not checked: found no HTTP API that lists these servers. To check the leader, connect "
     "through an agent's host with --via, or set --raft-api."},
    {"Set the application to auto-detect.", "Set --app to auto."},
    {"The debug container cannot run {0} ({1}). Set an image with a shell that the cluster can "
     "pull.",
     "The debug container cannot run {0} ({1}). Set --kube-image to an image with a shell that the "
     "cluster can pull."},
    {"The container has no shell. For a Kubernetes pod, use a Kubernetes target instead of a "
     "command.",
     "The container has no shell. For a Kubernetes pod, use --kube instead of --via."},
    // Monitoring
    {"Check whether {0} should be running. If not, right-click its row and select Forget.",
     "Check whether {0} should be running. If not, run \"acknowledge\".", kConsole},
    {"Check whether {0} should be running. If not, right-click its row and select Forget.",
     "Check whether {0} should be running."},
    {"Check whether the condition lasts for {0} more.",
     "Check with --watch 5s whether the condition lasts for {0} more."},
    {"Run the same command for longer. A fault that recurs then becomes a warning.",
     "Run the same command with --watch 5s --for 10m. A fault that recurs then becomes a warning."},
    {"Check the node's bind, advertise and join addresses, because other hosts cannot reach {0}. "
     "If the node is meant to run alone, set the expected nodes to 1.",
     "Check the node's bind, advertise and join addresses, because other hosts cannot reach {0}. "
     "If the node is meant to run alone, set --expect to 1."},
    {"Check the node's join addresses, and give Swimscope the address of a second node. If the "
     "node is meant to run alone, set the expected nodes to 1.",
     "Check the node's join addresses, and give Swimscope the address of a second node. If the "
     "node is meant to run alone, set --expect to 1."},
    {"Run the UDP test.", "Run \"test-udp\".", kConsole},
    {"Run the UDP test.", "Run again with --test-udp."},
    {"Run the UDP test.", "Run \"swimscope-node status ADDRESS --test-udp\"."},
    {"The kernel dropped {0} incoming UDP packets.",
     "The kernel dropped {0} incoming UDP packets. Run \"health\" for the current count.",
     kConsole},
    // Messages
    {"Cannot send the payload: its notation names no format. Select the format",
     "Cannot send the payload: its notation names no format. Set --format"},
    {"Cannot send the payload: its notation names no format. Select the format",
     "Cannot send the payload: its notation names no format. Add --format", kConsole},
    {"{0}. To send the input unchanged, select the text format",
     "{0}. To send the input unchanged, add --format text"},
    {"{0}. To send the input unchanged, select the text format",
     "{0}. To send the input unchanged, add --format text", kConsole},
    {"Cannot send a masked gossip key. To send a row of asterisks, select the text format",
     "Cannot send a masked gossip key. To send a row of asterisks, add --format text"},
    {"Cannot send a masked gossip key. To send a row of asterisks, select the text format",
     "Cannot send a masked gossip key. To send a row of asterisks, add --format text", kConsole},
    {"Cannot send: {0} agents parse every message as a Serf message. Send a user event instead.",
     "Cannot send: {0} agents parse every message as a Serf message. Send a user event instead "
     "(event NAME [PAYLOAD]).",
     kConsole},
    {"Cannot send: {0} agents parse every message as a Serf message. Send a user event instead.",
     "Cannot send: {0} agents parse every message as a Serf message. Send a user event with "
     "--event NAME instead."},
    {"Cannot encode gob without the types of a received message",
     "Cannot encode gob without the types of a received message. Set --sample to the hex of such a "
     "message."},
    {"Cannot encode gob without the types of a received message",
     "Cannot encode gob without the types of a received message. Add --sample with the hex of such "
     "a message.",
     kConsole},
    {"Cannot send: the first byte would be read as a Serf message type. Use the Swimscope "
     "envelope.",
     "Cannot send: the first byte would be read as a Serf message type. Add --envelope."},
    {"Cannot send: the first byte would be read as a Serf message type. Use the Swimscope "
     "envelope.",
     "Cannot send: the first byte would be read as a Serf message type. Add --envelope.", kConsole},
    // Risks of a join
    {"The program may read missing metadata fields as zero or empty. Swimscope has no value for "
     "{0}.",
     "The program may read missing metadata fields as zero or empty. Swimscope has no value for "
     "{0}. Set the metadata with --meta."},
    {"The name {0} belongs to the agent last seen at {1}. If that agent restarts, it will lose the "
     "name conflict and stop gossiping.",
     "The name {0} belongs to the agent last seen at {1}. If that agent restarts, it will lose the "
     "name conflict and stop gossiping. Set another --name, or add --reuse-name."},
    {"The cluster lists the name {0} as failed or left, and the UDP query for its owner timed out.",
     "The cluster lists the name {0} as failed or left, and the UDP query for its owner timed out. "
     "Set another --name, or add --reuse-name."},
    {"The program may add each member to Raft or send requests to it. All nodes have an address in "
     "their tags, but the local node lacks {0}.",
     "The program may add each member to Raft or send requests to it. All nodes have an address in "
     "their tags, but the local node lacks {0}. Set tags with --tag."},
    {"Swimscope cannot generate an ack payload in the program's format, so the program may fail to "
     "parse that of the local node.",
     "Swimscope cannot generate an ack payload in the program's format, so the program may fail to "
     "parse that of the local node. Set one with --ack-payload."},
    {"Swimscope cannot generate metadata in the program's format, so the program may fail to parse "
     "that of the local node.",
     "Swimscope cannot generate metadata in the program's format, so the program may fail to parse "
     "that of the local node. Set it with --meta."},
    {"The program may send requests to the local node's name, because all its nodes are named by "
     "an address such as {0}.",
     "The program may send requests to the local node's name, because all its nodes are named by "
     "an address such as {0}. Set the name with --name."},
    {"Other hosts could reach {0}, which has a loopback address, because the local node listens on "
     "a network address and relays gossip.",
     "Other hosts could reach {0}, which has a loopback address, because the local node listens on "
     "a network address and relays gossip. Set --bind to a loopback address."},
    {"The seeds belong to different clusters, and joining would merge them permanently.",
     "The seeds belong to different clusters, and joining would merge them permanently. Add "
     "--merge to allow that."},
    {"Nodes cannot ping this host over UDP and would repeatedly suspect the local node. Behind "
     "NAT, join from a cluster host. Otherwise, check that the firewalls allow inbound UDP.",
     "Nodes cannot ping this host over UDP and would repeatedly suspect the local node. Behind "
     "NAT, join from a cluster host with --via. Otherwise, check that the firewalls allow inbound "
     "UDP."},
    {"The tag role={0} makes agents treat the local node as a server. They may count it as a voter "
     "and direct clients to it. It must be confirmed before connecting.",
     "The tag role={0} makes agents treat the local node as a server. They may count it as a voter "
     "and direct clients to it. To use the tag anyway, add --allow-server-tags."},
    {"Cannot change the metadata without confirmation. {0}",
     "Cannot change the metadata without --yes. {0}", kConsole},
    {"approval is required, because the node at {0} lists none of its former peers and may belong "
     "to another cluster",
     "the node at {0} lists none of its former peers and may belong to another cluster. Check the "
     "nodes, run \"approve\", and send the message again",
     kConsole},
    // A node that runs as a service has no input.
    {"Swimscope is observing until the risks are accepted.",
     "Swimscope is observing. To join despite these risks, run \"accept\" or start with --force.",
     kConsole},
    {"Swimscope is observing until the risks are accepted.",
     "To join despite these risks, add --force."},
    {"Swimscope is observing until the join is confirmed.",
     "Swimscope is observing. To join despite these risks, run \"accept\".", kConsole},
    // No option accepts the remaining risks together, and each has its own advice.
    {"Swimscope is observing until the join is confirmed.", ""},
    {"Direct messages need no join.", "Direct messages need no join: run \"send NODE TEXT\".",
     kConsole},
    {"Direct messages need no join.", "To send without a join, replace --broadcast with --all."},
};

/// Replaces each option in `text` with the command's name for it. Returns nullopt if there is none.
std::optional<std::string> renameOptions(std::string_view text, const Vocabulary& vocabulary) {
    if (text.contains("\"swimscope-node ")) {
        return std::string(text);
    }
    std::string renamed;
    for (std::size_t at = text.find("--"); at != text.npos; at = text.find("--")) {
        const std::size_t end = text.find_first_not_of("-abcdefghijklmnopqrstuvwxyz", at);
        const std::string option(text.substr(at, end - at));
        const auto found = vocabulary.settings.find(option);
        if (found == vocabulary.settings.end()) {
            return std::nullopt;
        }
        renamed.append(text.substr(0, at)).append(found->second);
        text.remove_prefix(at + option.size());
    }
    return renamed.append(text);
}

}  // namespace

std::vector<base::Rewording> selectRewordings(const Vocabulary& vocabulary) {
    std::vector<base::Rewording> selected;
    for (const CliWording& row : kCliWordings) {
        if (row.needsConsole) {
            if (vocabulary.hasConsole) {
                selected.push_back({std::string(row.from), std::string(row.to)});
            }
        } else if (const auto text = renameOptions(row.to, vocabulary)) {
            selected.push_back({std::string(row.from), *text});
        }
    }
    return selected;
}

Vocabulary makeServiceVocabulary() {
    Vocabulary vocabulary;
    for (const session::Setting& setting : session::settingTable()) {
        if (setting.isAcceptedBy(session::SettingRoute::Service)) {
            vocabulary.settings[setting.optionName()] = "\"" + setting.key + "\"";
        }
    }
    return vocabulary;
}

}  // namespace swimscope::options
