#include "engine/app_protocols/member_role.h"

#include "engine/app_protocols/display_tags.h"
#include "engine/app_protocols/json_marker.h"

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
