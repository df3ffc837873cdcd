#include "gui/models/common/shared_domain.h"

#include <algorithm>
#include <utility>

#include "engine/monitor/diagnosis/status/cluster_status.h"

namespace swimscope::gui {
namespace {

/// Returns the part of `name` from its first dot after the first character, or an empty view.
std::string_view findParentDomain(std::string_view name) {
    return name.substr(std::min(name.find('.', 1), name.size()));
}

std::vector<std::string_view> listPeerNames(const diagnosis::ClusterStatus* status) {
    std::vector<std::string_view> names;
    if (status == nullptr) {
        return names;
    }
    for (const diagnosis::MemberStatus& member : status->members) {
        if (member.isVisitor()) {
            continue;
        }
        if (findParentDomain(member.name()).empty()) {
            return {};
        }
        names.push_back(member.name());
    }
    return names;
}

}  // namespace

SharedDomain::SharedDomain(const std::vector<std::string_view>& names) {
    if (names.size() < 2) {
        return;
    }
    std::string_view suffix = findParentDomain(names.front());
    for (const std::string_view name : names) {
        while (!findParentDomain(name).ends_with(suffix)) {
            suffix = findParentDomain(suffix);
        }
    }
    // The end of an address or a version, as in "10.0.1.7:7946" or "worker-1.2", is no domain.
    const std::size_t lastDot = suffix.rfind('.');
    const bool endsInNumber = suffix.find_first_not_of("0123456789:", lastDot + 1) == suffix.npos;
    if (!endsInNumber) {
        m_suffix = suffix;
    }
}

SharedDomain::SharedDomain(const diagnosis::ClusterStatus* status)
    : SharedDomain(listPeerNames(status)) {}

std::string_view SharedDomain::removeFrom(std::string_view name) const {
    if (name.size() > m_suffix.size() && name.ends_with(m_suffix)) {
        name.remove_suffix(m_suffix.size());
    }
    return name;
}

QString SharedDomain::shorten(const NodeName& name) const {
    return NodeName(removeFrom(name.wireBytes())).escaped();
}

base::Phrase SharedDomain::shorten(const base::Phrase& text) const {
    if (m_suffix.empty() || text.empty()) {
        return text;
    }
    std::vector<base::Argument> arguments = text.arguments();
    for (base::Argument& argument : arguments) {
        const bool isOneName = argument.text.find_first_of(" =/") == std::string::npos;
        if (isOneName) {
            argument.text = std::string(removeFrom(argument.text));
        }
        argument.nested = shorten(argument.nested);
    }
    return base::Phrase::restore(text.singular(), text.key(), text.count(), std::move(arguments))
        .value_or(text);
}

}  // namespace swimscope::gui
