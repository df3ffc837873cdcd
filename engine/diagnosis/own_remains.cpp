#include "engine/diagnosis/own_remains.h"

#include <algorithm>

#include "engine/dialect/member_role.h"

namespace swimscope::diagnosis {

namespace {

/// Where only an application's list names it, its address is not known.
bool isThere(const UnheardNode& node, const OpinionTable& opinions) {
    const auto row = opinions.findMember(node.node.name);
    const watch::Row* held = row ? opinions.newest(*row) : nullptr;
    if (!held) {
        return row && isAtHome(node, opinions);
    }
    // Another program may have its name and its place by now.
    return held->identity->address() == node.node.address &&
           (held->identity->meta().empty() || dialect::isSwimscope(held->identity->meta()));
}

}  // namespace

bool isAtHome(const UnheardNode& node, const OpinionTable& opinions) {
    return std::any_of(node.company.begin(), node.company.end(), [&](const SavedMember& other) {
        const auto row = opinions.findMember(other.name);
        const watch::Row* held = row ? opinions.newest(*row) : nullptr;
        return held && held->identity->address() == other.address;
    });
}

void OwnRemains::look(const OpinionTable& opinions) {
    m_here.clear();
    for (const Remains& one : m_all) {
        if (isThere(one.unheard, opinions)) {
            m_here.emplace(one.unheard.node.name, &one);
        }
    }
}

const OwnRemains::Remains* OwnRemains::find(std::string_view member) const {
    const auto found = m_here.find(member);
    return found == m_here.end() ? nullptr : found->second;
}

}  // namespace swimscope::diagnosis
