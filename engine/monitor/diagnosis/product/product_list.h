#pragma once

#include <memory>
#include <optional>
#include <span>
#include <string_view>
#include <vector>

#include "engine/monitor/diagnosis/product/product.h"
#include "engine/monitor/diagnosis/status/cause_code.h"

namespace swimscope::diagnosis {

/// The value of `--app` that selects detection.
inline constexpr std::string_view kDetectApplication = "auto";

/// The known products and their rules. Immutable, and callable from any thread.
class ProductList {
public:
    /// `products` are in the order of detection. The last one is plain memberlist.
    explicit ProductList(std::vector<const Product*> products);
    ~ProductList();
    ProductList(const ProductList&) = delete;
    ProductList& operator=(const ProductList&) = delete;

    auto begin() const { return m_products.begin(); }
    auto end() const { return m_products.end(); }
    const Product& plain() const { return *m_products.back(); }
    /// Returns the product with this ID or `--app` value, or plain() if there is none.
    const Product& find(std::string_view id) const;
    /// Returns the products whose ID is a value of `--app`, plain() first.
    std::vector<const Product*> listApplications() const;
    /// Returns the values of `--app` in the form "auto|plain|serf".
    std::string formatApplications() const;

    /// Derives a node's product and role from its metadata.
    app_protocols::MemberRole describeMember(base::BytesView meta) const;
    /// Also recognizes a node of a Swimscope cluster, whatever its metadata.
    app_protocols::MemberRole describeMember(const wire::Identity& node) const;
    /// Returns the records of the first product that recognizes the response, or null. Unless
    /// `application` is kDetectApplication, only its products are tried. `budget` is in bytes.
    poller::DecodedStateRef decodeState(const poller::MemberView& view,
                                        std::string_view application = kDetectApplication,
                                        std::size_t budget = kMaxDecodedStateBytes) const;
    /// Returns `view.state`. If the configured application has prevented the decoding, detects the
    /// product anyway, so that a wrong setting cannot bypass the checks before a join.
    poller::DecodedStateRef detectState(const poller::MemberView& view) const;
    /// Returns the application that a user message identifies, or null.
    const Product* findByMessage(base::BytesView bytes) const;
    /// Returns the product of a state, or plain() for null.
    const Product& findProduct(const poller::DecodedStateRef& state) const;

    /// Returns the reason why a local node cannot join, if all alive `members` belong to a pool
    /// that admits only servers.
    std::optional<base::Phrase> describeJoinRestriction(
        const std::vector<poller::ViewRow>& members) const;

    /// Looks up a port among the documented defaults. Returns null for an unknown port.
    const ProductPort* findPort(std::uint16_t port) const;
    /// Returns a list such as "Serf 7946, Nomad 4648".
    std::string formatGossipPorts() const;

    /// Returns the built-in codes and those of the products, in order of precedence.
    std::span<const CauseCode> causes() const { return m_causes; }
    std::optional<CauseCode> parseCause(std::string_view name) const;
    /// Returns the product that defines the code, or null for a built-in or shared code.
    const Product* findOwner(CauseCode code) const;

private:
    struct OwnedRule;

    std::vector<const Product*> m_products;
    std::vector<std::unique_ptr<const OwnedRule>> m_rules;
    std::vector<CauseCode> m_causes;
};

using ProductSource = const ProductList& (*)();

/// Passes the products to the monitor, for the whole process. A program calls this before it uses
/// the monitor or starts a thread. The list must never be destroyed before the program ends.
void useProducts(ProductSource source);
/// Returns the list of useProducts(), and aborts if there is none. Callable from any thread.
const ProductList& knownProducts();

}  // namespace swimscope::diagnosis
