#include "engine/monitor/session/demo/demo_identity.h"

#include <algorithm>

#include "engine/node/app_protocols/app_protocol.h"

namespace swimscope::session {

bool hasDemoIdentity(std::string_view name, base::BytesView meta) {
    return std::ranges::any_of(kDemoIdentities, [&](const DemoIdentity& identity) {
        return name == identity.name && app_protocols::readTags(meta) == identity.tags();
    });
}

}  // namespace swimscope::session
