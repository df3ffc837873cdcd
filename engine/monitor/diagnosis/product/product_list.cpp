#include "engine/monitor/diagnosis/product/product_list.h"

#include <algorithm>

#include "engine/common/base/check.h"
#include "engine/common/base/text_list.h"
#include "engine/monitor/diagnosis/rules/registry.h"

namespace swimscope::diagnosis {

namespace {

/// Returns true if the rule only calls the trackers, so that several products can declare it.
bool isSharedRule(const Rule& rule) {
    return rule.cluster.report == reportProductFindings;
}

constinit ProductSource productSource = nullptr;

}  // namespace

struct ProductList::OwnedRule {
    Rule rule;
    /// Null for a shared rule.
    const Product* owner;
};

ProductList::ProductList(std::vector<const Product*> products) : m_products(std::move(products)) {
    for (std::size_t i = 0; i < kBuiltinCauseCount; ++i) {
        m_causes.emplace_back(static_cast<CauseCode::Builtin>(i));
    }
    for (const Product* product : m_products) {
        for (Rule& rule : product->makeRules()) {
            const std::optional<CauseCode> known = parseCause(rule.code);
            const Product* owner = known ? findOwner(*known) : nullptr;
            // A product that builds on another one inherits its rules.
            if (owner && owner->traits().application == product->traits().application) {
                continue;
            }
            if (known && isSharedRule(rule) && isSharedRule(findRule(*known))) {
                continue;
            }
            base::check(!known);  // A finding code must be unique.
            const Product* newOwner = isSharedRule(rule) ? nullptr : product;
            m_rules.push_back(std::make_unique<OwnedRule>(OwnedRule{std::move(rule), newOwner}));
            m_causes.emplace_back(m_rules.back()->rule);
        }
    }
    std::ranges::sort(m_causes);
}

ProductList::~ProductList() = default;

const Product& ProductList::find(std::string_view id) const {
    for (const Product* product : m_products) {
        if (product->traits().id == id) {
            return *product;
        }
    }
    return plain();
}

std::vector<const Product*> ProductList::listApplications() const {
    std::vector<const Product*> applications{&plain()};
    for (const Product* product : m_products) {
        if (product != &plain() && product->traits().id == product->traits().application) {
            applications.push_back(product);
        }
    }
    return applications;
}

const Product* ProductList::findByMessage(base::BytesView bytes) const {
    for (const Product* product : listApplications()) {
        const std::optional<MessageDescription> message = product->describeMessage(bytes);
        if (message && message->identifiesProduct) {
            return product;
        }
    }
    return nullptr;
}

std::string ProductList::formatApplications() const {
    std::string text(kDetectApplication);
    for (const Product* product : listApplications()) {
        text.append("|").append(product->traits().id);
    }
    return text;
}

app_protocols::MemberRole ProductList::describeMember(base::BytesView meta) const {
    if (app_protocols::isSwimscope(meta)) {
        return app_protocols::describeSwimscope(meta);
    }
    for (const Product* product : m_products) {
        if (std::optional<app_protocols::MemberRole> role = product->describeMember(meta)) {
            role->productId = product->traits().id;
            role->product = product->traits().name;
            return *std::move(role);
        }
    }
    return {};
}

app_protocols::MemberRole ProductList::describeMember(const wire::Identity& node) const {
    if (app_protocols::isInSwimscopeCluster(node)) {
        return app_protocols::describeSwimscope(node.meta());
    }
    return describeMember(node.meta());
}

poller::DecodedStateRef ProductList::decodeState(const poller::MemberView& view,
                                                 std::string_view application,
                                                 std::size_t budget) const {
    for (const Product* product : m_products) {
        const ProductTraits& traits = product->traits();
        if (application != kDetectApplication && application != traits.application) {
            continue;
        }
        StateBuilder builder(std::min(budget, kMaxDecodedStateBytes));
        builder.setProgramName(traits.name);
        if (!product->decodeState(view, builder)) {
            continue;
        }
        auto state = std::make_shared<poller::DecodedState>(builder.finish(traits.id));
        if (state->isTruncated) {
            state->undecoded.push_back({"", view.userState.size()});
        }
        return state;
    }
    return nullptr;
}

poller::DecodedStateRef ProductList::detectState(const poller::MemberView& view) const {
    return view.state ? view.state : decodeState(view);
}

const Product& ProductList::findProduct(const poller::DecodedStateRef& state) const {
    return state ? find(state->productId) : plain();
}

std::optional<base::Phrase> ProductList::describeJoinRestriction(
    const std::vector<poller::ViewRow>& members) const {
    std::optional<base::Phrase> restriction;
    for (const poller::ViewRow& row : members) {
        const app_protocols::MemberRole role = describeMember(*row.identity);
        if (row.state != wire::NodeState::Alive || role.isSwimscope) {
            continue;
        }
        const Product& product = find(role.productId);
        if (!product.traits().servers || !product.isInServerPool(row.name(), role)) {
            return std::nullopt;
        }
        restriction = product.traits().servers->serverPoolRestriction;
    }
    return restriction;
}

const ProductPort* ProductList::findPort(std::uint16_t port) const {
    for (const Product* product : m_products) {
        const std::vector<ProductPort>& ports = product->traits().ports;
        if (const auto found = std::ranges::find(ports, port, &ProductPort::port);
            found != ports.end()) {
            return &*found;
        }
    }
    return nullptr;
}

std::string ProductList::formatGossipPorts() const {
    std::string text;
    for (const Product* product : m_products) {
        std::string ports;
        for (const ProductPort& each : product->traits().ports) {
            if (each.use == PortService::Gossip) {
                base::appendItem(ports, "/", std::to_string(each.port));
            }
        }
        if (!ports.empty()) {
            base::appendItem(text, ", ", std::string(product->traits().name) + " " + ports);
        }
    }
    return text;
}

std::optional<CauseCode> ProductList::parseCause(std::string_view name) const {
    const auto found = std::ranges::find(
        m_causes, name, [](CauseCode code) { return std::string_view(causeName(code)); });
    return found == m_causes.end() ? std::nullopt : std::optional(*found);
}

const Product* ProductList::findOwner(CauseCode code) const {
    for (const auto& owned : m_rules) {
        if (&owned->rule == code.productRule()) {
            return owned->owner;
        }
    }
    return nullptr;
}

void useProducts(ProductSource source) {
    productSource = source;
}

const ProductList& knownProducts() {
    base::check(productSource != nullptr);
    return productSource();
}

}  // namespace swimscope::diagnosis
