#include "engine/monitor/diagnosis/product/product.h"

#include "engine/monitor/diagnosis/product/product_tracker.h"
#include "engine/monitor/diagnosis/rules/rule.h"

namespace swimscope::diagnosis {

std::optional<app_protocols::MemberRole> Product::describeMember(base::BytesView) const {
    return std::nullopt;
}

bool Product::decodeState(const poller::MemberView&, StateBuilder&) const {
    return false;
}

app_protocols::Tags Product::decodeTags(base::BytesView) const {
    return {};
}

std::optional<MessageDescription> Product::describeMessage(base::BytesView) const {
    return std::nullopt;
}

std::optional<std::string> Product::convertToJson(base::BytesView) const {
    return std::nullopt;
}

void Product::describeState(const StateCopies&, StateReport&) const {}

std::unique_ptr<ProductTracker> Product::makeTracker() const {
    return nullptr;
}

std::unique_ptr<ProductTracker> Product::makeServerTracker() const {
    return nullptr;
}

std::vector<Rule> Product::makeRules() const {
    return {};
}

std::string Product::formatForceLeave(std::string_view, const app_protocols::MemberRole&) const {
    return {};
}

std::string Product::formatJoin(std::string_view) const {
    return {};
}

bool Product::isInServerPool(std::string_view, const app_protocols::MemberRole&) const {
    return false;
}

std::vector<std::string_view> Product::listMemberNames(const poller::DecodedState&) const {
    return {};
}

std::optional<std::uint64_t> Product::findLookupClock(const poller::DecodedState&,
                                                      std::string_view) const {
    return std::nullopt;
}

std::unique_ptr<app_protocols::AppProtocol> Product::makeProtocol(
    app_protocols::AppOptions options) const {
    return app_protocols::makePlainProtocol(std::move(options));
}

std::optional<base::Phrase> Product::checkTags(const app_protocols::Tags&,
                                               const app_protocols::MemberRole&) const {
    return std::nullopt;
}

std::optional<base::Phrase> Product::describeTagRisk(const app_protocols::Tags&) const {
    return std::nullopt;
}

void Product::wrapEvent(app_protocols::UserEvent&, std::uint64_t) const {}

void Product::unwrapEvent(app_protocols::UserEvent&) const {}

}  // namespace swimscope::diagnosis
