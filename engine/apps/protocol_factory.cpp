#include "engine/apps/app_protocol.h"
#include "engine/apps/plain_protocol.h"
#include "engine/apps/serf/serf_protocol.h"

namespace swimscope::apps {

std::unique_ptr<AppProtocol> makePlainProtocol(AppOptions options) {
    return std::make_unique<PlainProtocol>(std::move(options));
}

std::unique_ptr<AppProtocol> makeSerfProtocol(AppOptions options) {
    return std::make_unique<SerfProtocol>(std::move(options));
}

std::unique_ptr<AppProtocol> makeAppProtocol(std::string_view name, AppOptions options) {
    if (name == "plain") {
        return makePlainProtocol(std::move(options));
    }
    if (name == "serf") {
        return makeSerfProtocol(std::move(options));
    }
    return nullptr;
}

}  // namespace swimscope::apps
