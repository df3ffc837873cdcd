#pragma once

#include <QString>
#include <string>
#include <string_view>
#include <vector>

#include "engine/common/base/phrase.h"
#include "engine/monitor/diagnosis/status/cluster_status_ref.h"
#include "gui/models/common/node_name.h"

namespace swimscope::gui {

/// The domain in which the names of all nodes end, such as ".eu-central-1.compute.internal". Lists
/// and sentences omit it. Headings, recipients, tooltips, filters, commands and copied text do not.
class SharedDomain {
public:
    SharedDomain() = default;
    /// Finds no domain for a single name, or for names that are IP addresses.
    explicit SharedDomain(const std::vector<std::string_view>& names);
    /// Ignores Swimscope's nodes. `status` may be null. Linear in the number of nodes.
    explicit SharedDomain(const diagnosis::ClusterStatus* status);

    /// Returns the escaped name without the domain.
    QString shorten(const NodeName& name) const;
    /// Shortens the arguments of `text` that are node names. A command is one argument, and so
    /// keeps its names.
    base::Phrase shorten(const base::Phrase& text) const;

    bool operator==(const SharedDomain&) const = default;

private:
    std::string_view removeFrom(std::string_view name) const;

    /// Starts with a dot, or is empty.
    std::string m_suffix;
};

}  // namespace swimscope::gui
