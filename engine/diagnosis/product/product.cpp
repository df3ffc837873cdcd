#include "engine/diagnosis/product/product.h"

#include "engine/diagnosis/product/product_tracker.h"
#include "engine/diagnosis/rules/rule.h"

namespace swimscope::diagnosis {

std::optional<apps::MemberRole> Product::describeMember(base::BytesView) const {
    return std::nullopt;
}

bool Product::decodeState(const poller::MemberView&, StateBuilder&) const {
    return false;
}

apps::Tags Product::decodeTags(base::BytesView) const {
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

std::vector<Rule> Product::makeRules() const {
    return {};
}

std::string Product::formatForceLeave(std::string_view, const apps::MemberRole&) const {
    return {};
}

std::string Product::formatJoin(std::string_view) const {
    return {};
}

bool Product::isInServerPool(std::string_view, const apps::MemberRole&) const {
    return false;
}

std::optional<Elections> Product::readElections(const poller::DecodedState&) const {
    return std::nullopt;
}

std::vector<std::string_view> Product::listMemberNames(const poller::DecodedState&) const {
    return {};
}

std::optional<std::uint64_t> Product::findLookupClock(const poller::DecodedState&,
                                                      std::string_view) const {
    return std::nullopt;
}

std::unique_ptr<apps::AppProtocol> Product::makeProtocol(apps::AppOptions options) const {
    return apps::makePlainProtocol(std::move(options));
}

std::optional<base::Phrase> Product::checkTags(const apps::Tags&, const apps::MemberRole&) const {
    return std::nullopt;
}

std::optional<base::Phrase> Product::describeTagRisk(const apps::Tags&) const {
    return std::nullopt;
}

void Product::wrapEvent(apps::UserEvent&, std::uint64_t) const {}

void Product::unwrapEvent(apps::UserEvent&) const {}

}  // namespace swimscope::diagnosis
