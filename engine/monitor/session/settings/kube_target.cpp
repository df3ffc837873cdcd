#include "engine/monitor/session/settings/kube_target.h"

#include <charconv>
#include <map>

#include "engine/common/base/bytes.h"
#include "engine/monitor/session/limits.h"

namespace swimscope::session::remote {

bool isKubeName(std::string_view text) {
    constexpr std::size_t kMaxDnsNameLength = 253;
    if (text.empty() || text.size() > kMaxDnsNameLength) {
        return false;
    }
    return text.front() != '-' &&
           text.find_first_not_of("abcdefghijklmnopqrstuvwxyz0123456789-.") == text.npos;
}

base::Result<KubeTarget> parseKubeTarget(std::string_view text) {
    static const std::map<std::string_view, const char*> kKinds{{"svc", "service"},
                                                                {"service", "service"},
                                                                {"services", "service"},
                                                                {"sts", "statefulset"},
                                                                {"statefulset", "statefulset"},
                                                                {"statefulsets", "statefulset"},
                                                                {"po", "pod"},
                                                                {"pod", "pod"},
                                                                {"pods", "pod"}};
    const base::Error error{base::phrase(
        "Invalid Kubernetes target \"{0}\": expected [NAMESPACE/]KIND/NAME[:PORT], where KIND is "
        "svc, sts or pod",
        base::truncateText(text, kMaxQuotedLength))};
    KubeTarget target;
    if (const std::size_t colon = text.find(':'); colon != text.npos) {
        const char* end = text.data() + text.size();
        if (std::from_chars(text.data() + colon + 1, end, target.port).ptr != end ||
            target.port == 0) {
            return error;
        }
        text = text.substr(0, colon);
    }
    if (const std::size_t slash = text.find('/'); slash != text.rfind('/')) {
        target.namespaceName = text.substr(0, slash);
        text.remove_prefix(slash + 1);
        if (!isKubeName(target.namespaceName)) {
            return error;
        }
    }
    const std::size_t slash = text.find('/');
    const auto kind = kKinds.find(text.substr(0, slash));
    if (slash == text.npos || kind == kKinds.end() || !isKubeName(text.substr(slash + 1))) {
        return error;
    }
    target.kind = kind->second;
    target.name = text.substr(slash + 1);
    return target;
}

}  // namespace swimscope::session::remote
