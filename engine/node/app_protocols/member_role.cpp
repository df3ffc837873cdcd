#include "engine/node/app_protocols/member_role.h"

#include "engine/node/app_protocols/display_tags.h"
#include "engine/node/app_protocols/json_marker.h"

namespace swimscope::app_protocols {

bool isSwimscope(base::BytesView meta) {
    if (base::asText(meta).starts_with(kSwimscopeJsonPrefix)) {
        return true;
    }
    if (!base::asText(meta).contains(kSwimscopeTag)) {
        return false;
    }
    const Tags tags = readDisplayTags(meta);
    const auto found = tags.find(std::string(kSwimscopeTag));
    return found != tags.end() && !found->second.empty();
}

ClusterRole readClusterRole(base::BytesView versions) {
    constexpr std::size_t kDelegateMaxIndex = 4;
    if (versions.size() != wire::Versions().bytes().size()) {
        return ClusterRole::None;
    }
    const ClusterRole role{versions[kDelegateMaxIndex]};
    return role == ClusterRole::Member || role == ClusterRole::Founder ? role : ClusterRole::None;
}

bool isInSwimscopeCluster(const wire::Identity& node) {
    return readClusterRole(node.versionBytes()) != ClusterRole::None;
}

bool isFounder(const wire::Identity& node) {
    return readClusterRole(node.versionBytes()) == ClusterRole::Founder;
}

bool isSwimscope(base::BytesView meta, base::BytesView versions) {
    return readClusterRole(versions) != ClusterRole::None || isSwimscope(meta);
}

bool isSwimscope(const wire::Identity& node) {
    return isSwimscope(node.meta(), node.versionBytes());
}

MemberRole describeSwimscope(base::BytesView meta) {
    Tags tags = readDisplayTags(meta);
    MemberRole member;
    member.product = "Swimscope";
    member.isSwimscope = true;
    member.role = tags["role"];
    member.datacenter = tags["dc"];
    member.version = tags[std::string(kSwimscopeTag)];
    return member;
}

}  // namespace swimscope::app_protocols
