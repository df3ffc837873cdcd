#include "engine/monitor/session/settings/raft_url.h"

#include <algorithm>

#include "engine/common/base/redactor.h"
#include "engine/common/base/seed.h"

namespace swimscope::session {

namespace {

bool isPlainUrlCharacter(char character) {
    const bool isVisible = character > ' ' && character <= '~';
    return isVisible && !std::string_view("@?#").contains(character);
}

}  // namespace

std::optional<RaftTarget> parseRaftUrl(std::string_view url) {
    constexpr std::string_view kScheme = "http://";
    constexpr std::uint16_t kHttpPort = 80;
    if (!url.starts_with(kScheme) || !std::ranges::all_of(url, isPlainUrlCharacter)) {
        return std::nullopt;
    }
    url.remove_prefix(kScheme.size());
    if (url.ends_with('/')) {
        url.remove_suffix(1);
    }
    const std::string_view authority = url.substr(0, url.find('/'));
    const auto host = base::parseSeed(authority, kHttpPort);
    // A key that contains a slash extends into the path.
    if (!host || base::hasKeyAsHost(authority) || base::hasKeyAsHost(url)) {
        return std::nullopt;
    }
    RaftTarget target{.pathPrefix = std::string(url.substr(authority.size()))};
    if (host->ip) {
        target.addresses.push_back({*host->ip, host->port});
    } else {
        target.hostName = host->host;
        target.port = host->port;
    }
    return target;
}

}  // namespace swimscope::session
