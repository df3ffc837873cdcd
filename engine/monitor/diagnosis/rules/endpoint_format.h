#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "engine/common/base/phrase.h"
#include "engine/monitor/diagnosis/input/configured_agent.h"
#include "engine/monitor/diagnosis/product/product_list.h"
#include "engine/monitor/poller/doctor/endpoint_check_result.h"

namespace swimscope::diagnosis {

/// The input of a rule's endpoint clause.
struct CheckedEndpoint : poller::EndpointCheckResult {
    const ProductList& products;
    const ConfiguredAgent& agent;

    /// Returns null unless the port is a default port of a product.
    const ProductPort* knownPort() const { return products.findPort(address.port); }
};

/// Returns untrusted text in single quotes, truncated and without control characters.
std::string quoteUntrusted(std::string_view text);

/// Returns advice for a port at which another service responds. Suggests a different port only if
/// the checked port is not known to be a gossip port.
base::Phrase formatGossipPortAdvice(const CheckedEndpoint& check);

/// Returns the advice for a node that rejects the keys, or the lack of keys, from an agent's
/// configuration. Returns `advice` if the keys are from Swimscope's own settings.
base::Phrase formatKeyAdvice(const CheckedEndpoint& check, base::Phrase advice);
/// Like formatKeyAdvice(), for the label.
base::Phrase formatLabelAdvice(const CheckedEndpoint& check, base::Phrase advice);

/// Formats each request of an endpoint check and its response as one line.
std::vector<base::Phrase> formatEvidence(const poller::EndpointCheckResult& check);

}  // namespace swimscope::diagnosis
