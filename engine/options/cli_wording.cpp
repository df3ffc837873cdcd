#include "engine/options/cli_wording.h"

#include <optional>
#include <string_view>

#include "engine/session/settings/setting_table.h"

namespace swimscope::options {

namespace {

struct CliWording {
    /// A part of the template of a base::Phrase. The lint checks that the template exists.
    std::string_view from;
    std::string_view to;
    /// True if `to` names a console command or one of its options.
    bool needsConsole = false;
};

constexpr bool kConsole = true;

/// For each template, the first row that is valid for the command applies.
constexpr CliWording kCliWordings[] = {
    // Keys and labels
    {"Add the gossip key of that node.", "Add the gossip key of that node with --key-file."},
    {"The capture is encrypted. Set the gossip key.",
     "The capture is encrypted. Set the gossip key with --key-file."},
    {"Set the gossip key in the connection settings",
     "Set the gossip key with --key-file or --remote-key-file"},
    {"Set the gossip key in the connection settings", "Set the gossip key with --key-file"},
    {"set the key in the connection settings", "set the key with --key-file or --remote-key-file"},
    {"set the key in the connection settings", "set the key with --key-file"},
    {"as Base64, in the connection settings", "as Base64, with --key-file or --remote-key-file"},
    {"as Base64, in the connection settings", "as Base64, with --key-file"},
    {"Set that name as the key file.", "Use --key-file for a file."},
    {"local.keyring), or set the label", "local.keyring), or set --label"},
    {"Remove the label from the connection settings", "Remove --label"},
    {"Set that label in the connection settings", "Set that label with --label"},
    {"so a key would isolate the local node",
     "so a key would isolate the local node. Run \"verify both off\" first", kConsole},
    // Connection
    {"connect through a host or pod of the cluster",
     "connect through a host or pod of the cluster with --via or --kube"},
    {"connect through a pod from elsewhere", "connect through a pod with --kube from elsewhere"},
    {"To check the other pods, connect to one of them",
     "To check the other pods, set --kube to NAMESPACE/pod/NAME"},
    {"Run Swimscope on a cluster host if this host is behind NAT",
     "Connect through a cluster host with --via if this host is behind NAT"},
    {"inbound UDP on Swimscope's own port",
     "inbound UDP on Swimscope's own port, which --bind sets"},
    {"If not, connect through a host that can",
     "If not, use --via to connect through a host that can"},
    {"connect through an agent's host or set the Raft API",
     "connect through an agent's host with --via, or set --raft-api"},
    {"Set the application to auto-detect", "Set --app to auto"},
    {"Set an image with a shell that", "Set --kube-image to an image with a shell that"},
    {"use a Kubernetes target instead of a command", "use --kube instead of --via"},
    // Monitoring
    {"If not, select Forget.", "If not, run \"acknowledge\".", kConsole},
    {" If not, select Forget.", ""},
    {"Check whether the condition lasts for {0} more",
     "Check with --watch 5s whether the condition lasts for {0} more"},
    {"Run the same command for longer", "Run the same command with --watch 5s --for 10m"},
    {"set the expected nodes to 1", "set --expect to 1"},
    {"Resume the pings to test UDP again", "Set --always-ping to test UDP again"},
    {"unless the pings are resumed", "without --always-ping"},
    {"The kernel dropped {0} incoming UDP packets.",
     "The kernel dropped {0} incoming UDP packets. Run \"health\" for the current count.",
     kConsole},
    // Messages
    {"names no format. Select the format", "names no format. Set --format"},
    {"names no format. Select the format", "names no format. Add --format", kConsole},
    {"select the text format", "add --format text"},
    {"select the text format", "add --format text", kConsole},
    {"Send a user event instead.", "Send a user event instead (event NAME [PAYLOAD]).", kConsole},
    {"Send a user event instead.", "Send a user event with --event NAME instead."},
    {"without the types of a received message",
     "without the types of a received message. Set --sample to the hex of such a message."},
    {"without the types of a received message",
     "without the types of a received message. Add --sample with the hex of such a message.",
     kConsole},
    {"Use the Swimscope envelope.", "Add --envelope."},
    {"Use the Swimscope envelope.", "Add --envelope.", kConsole},
    // Risks of a join
    {"Swimscope has no value for {0}.",
     "Swimscope has no value for {0}. Set the metadata with --meta."},
    {"lose the name conflict and stop gossiping.",
     "lose the name conflict and stop gossiping. Set another --name, or add --reuse-name."},
    {"query for its owner timed out.",
     "query for its owner timed out. Set another --name, or add --reuse-name."},
    {"but the local node lacks {0}.", "but the local node lacks {0}. Set tags with --tag."},
    {"ack payload in the program's format, so the program may fail to parse that of the local "
     "node.",
     "ack payload in the program's format, so the program may fail to parse that of the local "
     "node. Set one with --ack-payload."},
    {"metadata in the program's format, so the program may fail to parse that of the local node.",
     "metadata in the program's format, so the program may fail to parse that of the local node. "
     "Set it with --meta."},
    {"are named by an address such as {0}.",
     "are named by an address such as {0}. Set the name with --name."},
    {"on all interfaces and relays gossip.",
     "on all interfaces and relays gossip. Set --bind to a loopback address."},
    {"would merge them permanently.", "would merge them permanently. Add --merge to allow that."},
    {"Behind NAT, join from a cluster host.", "Behind NAT, join from a cluster host with --via."},
    {"It must be confirmed before connecting.", "To use the tag anyway, add --allow-server-tags."},
    {"Cannot change the metadata without confirmation.",
     "Cannot change the metadata without --yes.", kConsole},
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
