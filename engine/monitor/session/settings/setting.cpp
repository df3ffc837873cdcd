#include "engine/monitor/session/settings/setting.h"

#include <algorithm>
#include <variant>

namespace swimscope::session {

namespace {

/// Visits a Source, so that a new alternative does not compile without a kind.
struct SourceClassifier {
    SourceKind operator()(const DirectSource&) const { return SourceKind::Direct; }
    SourceKind operator()(const ViaSource&) const { return SourceKind::Via; }
    SourceKind operator()(const KubeSource&) const { return SourceKind::Kube; }
    SourceKind operator()(const FileSource&) const { return SourceKind::File; }
    SourceKind operator()(const DemoSource&) const { return SourceKind::Demo; }
    SourceKind operator()(const AttachSource& attach) const {
        return attach.via.empty() ? SourceKind::Attach : SourceKind::AttachVia;
    }
};

}  // namespace

SourceKind classifySource(const Source& source) {
    return std::visit(SourceClassifier(), source);
}

bool Setting::appliesTo(const Source& source) const {
    return sources.contains(classifySource(source));
}

std::string Setting::optionName() const {
    if (!option.empty()) {
        return option;
    }
    std::string name = "--" + key;
    std::ranges::replace(name, '_', '-');
    return name;
}

}  // namespace swimscope::session
