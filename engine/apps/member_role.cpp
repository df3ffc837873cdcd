#include "engine/apps/member_role.h"

#include <algorithm>

#include "engine/apps/app_protocol.h"
#include "engine/apps/json_marker.h"

namespace swimscope::apps {

namespace {

std::string tagValue(const Tags& tags, const std::string& key) {
    const auto found = tags.find(key);
    return found == tags.end() ? "" : found->second;
}

/// Reads the tags that Consul and Nomad agents have in common.
MemberRole roleFromAgentTags(const char* product, const char* role, const Tags& tags) {
    MemberRole member;
    member.product = product;
    member.role = role;
    member.datacenter = tagValue(tags, "dc");
    member.version = tagValue(tags, "build");
    member.nodeId = tagValue(tags, "id");
    member.expect = tagValue(tags, "expect");
    member.isBootstrap = tags.contains("bootstrap");
    member.isNonVoter = tags.contains("nonvoter") || tags.contains("read_replica");
    member.advertisesWanPort = tags.contains("wan_join_port");
    return member;
}

MemberRole roleFromGenericTags(const char* product, const Tags& tags, const std::string& version) {
    MemberRole member;
    member.product = product;
    member.role = tagValue(tags, "role");
    member.datacenter = tagValue(tags, "dc");
    member.version = tagValue(tags, version);
    return member;
}

/// Quotes `argument` for a POSIX shell. Unprintable bytes need the $'...' syntax of bash and zsh.
/// A quote is then written as \047, because dash would end the string at \'. The result never
/// contains "\x", which base::printableName() would escape when a message quotes the command.
std::string shellQuote(std::string_view argument) {
    constexpr std::string_view kPlain =
        "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789_.:-@%+/";
    if (!argument.empty() && argument.find_first_not_of(kPlain) == std::string_view::npos) {
        return std::string(argument);
    }
    const bool printable = base::isPrintableUtf8(base::asBytes(argument)) &&
                           argument.find_first_of("\t\r\n") == std::string_view::npos &&
                           argument.find("\\x") == std::string_view::npos;
    std::string text = printable ? "'" : "$'";
    for (const char c : argument) {
        if (printable && c == '\'') {
            text += "'\\''";
        } else if (printable || (c >= ' ' && c < 0x7f && c != '\'' && c != '\\')) {
            text += c;
        } else {
            const auto byte = static_cast<std::uint8_t>(c);
            text += '\\';
            for (const int shift : {6, 3, 0}) {
                text += static_cast<char>('0' + ((byte >> shift) & 7));
            }
        }
    }
    return text + "'";
}

/// Appends a quoted argument, preceded by "--" if it would otherwise be parsed as an option.
std::string appendArgument(std::string_view command, std::string_view argument) {
    return std::string(command) + (argument.starts_with('-') ? " -- " : " ") + shellQuote(argument);
}

/// Returns true if `name` ends in "." and the datacenter, as in "db-1.dc1".
bool hasDatacenterSuffix(std::string_view name, std::string_view datacenter) {
    return !datacenter.empty() && name.size() > datacenter.size() + 1 &&
           name.ends_with(datacenter) && name[name.size() - datacenter.size() - 1] == '.';
}

}  // namespace

MemberRole describeMember(base::BytesView meta) {
    constexpr std::uint8_t kTagMap = 0xff;
    if (isSwimscope(meta)) {
        return roleFromGenericTags("Swimscope", readDisplayTags(meta), std::string(kSwimscopeTag));
    }
    if (meta.empty() || meta[0] != kTagMap) {
        return {};
    }
    const Tags tags = readTags(meta);
    const std::string role = tagValue(tags, "role");
    if ((role == "consul" || role == "node") && tags.count("dc") != 0) {
        MemberRole member =
            roleFromAgentTags("Consul", role == "consul" ? "server" : "client", tags);
        // Strip the source revision that Consul appends to its version.
        member.version = member.version.substr(0, member.version.find(':'));
        member.segment = tagValue(tags, "segment");
        member.partition = tagValue(tags, "ap");
        return member;
    }
    if (role == "nomad" && tags.count("region") != 0) {
        MemberRole member = roleFromAgentTags("Nomad", "server", tags);
        member.region = tagValue(tags, "region");
        return member;
    }
    return roleFromGenericTags("Serf", tags, "version");
}

bool isSwimscope(base::BytesView meta) {
    if (base::asText(meta).starts_with(kSwimscopeJsonPrefix)) {
        return true;
    }
    if (base::asText(meta).find(kSwimscopeTag) == std::string_view::npos) {
        return false;
    }
    const Tags tags = readDisplayTags(meta);
    const auto found = tags.find(std::string(kSwimscopeTag));
    return found != tags.end() && !found->second.empty();
}

bool isInServerPool(const MemberRole& member, std::string_view name) {
    return member.product == "Nomad" ||
           (member.product == "Consul" && member.role == "server" && !member.advertisesWanPort &&
            hasDatacenterSuffix(name, member.datacenter));
}

std::string forceLeaveCommand(std::string_view product, std::string_view name,
                              std::string_view datacenter) {
    if (product == "Consul") {
        return appendArgument(hasDatacenterSuffix(name, datacenter) ? "consul force-leave -wan"
                                                                    : "consul force-leave",
                              name);
    }
    if (product == "Nomad") {
        return appendArgument("nomad server force-leave", name);
    }
    return product == "Serf" ? appendArgument("serf force-leave", name) : "";
}

std::string joinCommand(std::string_view product, std::string_view address) {
    if (product == "Consul") {
        const bool wan = address.ends_with(":8302");
        return appendArgument(wan ? "consul join -wan" : "consul join", address);
    }
    if (product == "Nomad") {
        return appendArgument("nomad server join", address);
    }
    return product == "Serf" ? appendArgument("serf join", address) : "";
}

std::string raftPeersCommand(std::string_view product) {
    return std::string(product == "Nomad" ? "nomad" : "consul") +
           " operator raft list-peers -stale";
}

}  // namespace swimscope::apps
