#include "engine/dialect/dialect.h"
#include "engine/dialect/plain.h"
#include "engine/dialect/serf.h"

namespace swimscope::dialect {

std::unique_ptr<AppProtocol> makePlain(AppOptions options) {
    return std::make_unique<PlainProtocol>(std::move(options));
}

std::unique_ptr<AppProtocol> makeSerf(AppOptions options) {
    return std::make_unique<SerfProtocol>(std::move(options));
}

std::unique_ptr<AppProtocol> makeAppProtocol(std::string_view name, AppOptions options) {
    if (name == "plain") {
        return makePlain(std::move(options));
    }
    if (name == "serf") {
        return makeSerf(std::move(options));
    }
    return nullptr;
}

}  // namespace swimscope::dialect
